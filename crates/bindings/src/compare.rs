//! *What if …?*: a run and the same acts with one setting changed.

use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

use crate::out;

/// The settings of a run that can be changed and, unless `change` is empty, the comparison.
#[wasm_bindgen(js_name = whatIf)]
#[must_use]
pub fn what_if(text: &str, change: &str) -> JsValue {
    out(&explain::compare::what_if(text, change))
}
