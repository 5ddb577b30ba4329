//! *What if …?*: a run and the same acts with one setting changed.

use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

use crate::to_js;

/// The settings of a run that can be changed and, unless `change` is empty, the comparison.
#[wasm_bindgen(js_name = whatIf)]
#[must_use]
pub fn what_if(text: &str, change: &str) -> JsValue {
    to_js(&explain::compare::what_if(text, change))
}
