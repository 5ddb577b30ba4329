//! A story's questions and challenge.

use view::lesson;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

use crate::{Session, to_js, to_u64};

#[wasm_bindgen]
impl Session {
    #[must_use]
    pub fn asks(&self) -> JsValue {
        to_js(&lesson::asks(&self.view))
    }

    /// `null` if the story is no challenge.
    #[must_use]
    pub fn challenge(&self) -> JsValue {
        to_js(&lesson::challenge(&self.view))
    }

    /// Seeks to a position and says how the challenge stands there; `null` if there is none.
    pub fn judge(&mut self, position: f64) -> JsValue {
        self.view.seek(to_u64(position));
        to_js(&lesson::verdict(&self.view))
    }
}
