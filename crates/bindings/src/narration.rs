//! Narration and suggestions at a position.

use explain::narration::{self, Audience};
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

use crate::{Session, to_js, to_u64};

#[wasm_bindgen]
impl Session {
    /// The generated caption for a position; `null` where a caption written in the story applies instead.
    pub fn narration(&mut self, position: f64) -> JsValue {
        self.view.seek(to_u64(position));
        to_js(&narration::narrate(&mut self.view, Audience::Page))
    }

    /// What the user could try next at a position.
    pub fn suggestion(&mut self, position: f64) -> JsValue {
        self.view.seek(to_u64(position));
        to_js(&narration::suggest(&mut self.view))
    }
}
