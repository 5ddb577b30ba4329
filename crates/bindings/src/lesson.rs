//! A story's questions and challenge.

use view::lesson;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

use crate::{Session, out, whole};

#[wasm_bindgen]
impl Session {
    #[must_use]
    pub fn asks(&self) -> JsValue {
        out(&lesson::asks(&self.showing))
    }

    /// `null` if the story is no challenge.
    #[must_use]
    pub fn challenge(&self) -> JsValue {
        out(&lesson::challenge(&self.showing))
    }

    /// Seeks to a position and says how the challenge stands there; `null` if there is none.
    pub fn judge(&mut self, position: f64) -> JsValue {
        self.showing.seek(whole(position));
        out(&lesson::verdict(&self.showing))
    }
}
