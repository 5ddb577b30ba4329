//! Exports the questions that a story asks the user, and the state of its challenge (a goal that the engine judges).

use view::session::lesson;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

use crate::{Session, to_js};

#[wasm_bindgen]
impl Session {
    #[wasm_bindgen(js_name = predictionQuestions, unchecked_return_type = "view.Ask[]")]
    #[must_use]
    pub fn prediction_questions(&self) -> JsValue {
        to_js(&lesson::asks(&self.view))
    }

    /// The story's challenge, or `null` if it has none.
    #[wasm_bindgen(unchecked_return_type = "view.Challenge | null")]
    #[must_use]
    pub fn challenge(&self) -> JsValue {
        to_js(&lesson::challenge(&self.view))
    }

    /// Seeks to a position and says how the challenge stands there; `null` if the story has no challenge.
    #[wasm_bindgen(unchecked_return_type = "view.Verdict | null")]
    pub fn judge(&mut self, position: f64) -> JsValue {
        to_js(&lesson::verdict(self.at(position)))
    }
}
