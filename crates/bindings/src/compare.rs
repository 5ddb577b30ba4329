//! The export behind the What-if panel, which compares a run with a replay of its acts under one changed setting.

use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

use crate::to_js;

/// Lists the settings of the story `text` that can be changed. Unless `change` (such as `acks=all`) is empty, also
/// compares the runs with and without it, at least up to the time `shown` (µs since `begin`).
#[wasm_bindgen(js_name = whatIf, unchecked_return_type = "explain.WhatIf")]
#[must_use]
pub fn what_if(text: &str, change: &str, shown: Option<f64>) -> JsValue {
    to_js(&explain::compare::what_if(text, change, shown.map(|time| time as u64)))
}
