//! Aliases for exports that have been renamed since version 0.1.0. The page does not use them.

use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

use crate::Session;

#[wasm_bindgen]
#[must_use]
pub fn mistakes(text: &str) -> JsValue {
    crate::find_errors(text)
}

#[wasm_bindgen]
#[must_use]
pub fn purposes() -> JsValue {
    crate::traffic_kinds()
}

#[wasm_bindgen]
impl Session {
    pub fn happened(&mut self, position: f64, count: u32) -> JsValue {
        self.latest_events(position, count)
    }

    #[wasm_bindgen(js_name = runOn)]
    pub fn run_on(&mut self, micros: f64) -> JsValue {
        self.extend_by(micros)
    }

    pub fn reach(&mut self, position: f64) -> JsValue {
        self.extend_to_position(position)
    }

    pub fn travelled(&mut self, from: f64, to: f64, idle: bool, limit: u32) -> JsValue {
        self.trace_messages(from, to, idle, limit)
    }

    #[wasm_bindgen(js_name = byHand)]
    pub fn by_hand(&mut self) -> String {
        self.user_acts_text()
    }
}
