//! The export behind the What-if panel, which compares a run with a replay of its acts under one changed setting.

use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

use crate::to_js;

/// The settings of a run that can be changed and, unless `change` is empty, the comparison.
#[wasm_bindgen(js_name = whatIf)]
#[must_use]
pub fn what_if(text: &str, change: &str) -> JsValue {
    to_js(&explain::compare::what_if(text, change))
}
