//! Narration and suggestions at a position.

use explain::narration::{self, Audience};
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

use crate::{Session, out, whole};

#[wasm_bindgen]
impl Session {
    /// `null` while the story's own caption holds.
    pub fn narration(&mut self, position: f64) -> JsValue {
        self.showing.seek(whole(position));
        out(&narration::narrate(&mut self.showing, Audience::Page))
    }

    pub fn suggestion(&mut self, position: f64) -> JsValue {
        self.showing.seek(whole(position));
        out(&narration::suggest(&mut self.showing))
    }
}
