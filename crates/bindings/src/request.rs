//! Reads the objects that the page passes to the engine. Each is a Rust type that derives `Deserialize`.

use js_sys::Array;
use serde::de::DeserializeOwned;
use view::board::viewport::Viewport;
use wasm_bindgen::{JsError, JsValue};

pub fn viewport(object: JsValue) -> Result<Viewport, JsError> {
    read("viewport", object)
}

/// `what` names the object in the error.
pub fn read<T: DeserializeOwned>(what: &str, object: JsValue) -> Result<T, JsError> {
    serde_wasm_bindgen::from_value(object).map_err(|error| {
        let reason = js_sys::Error::from(JsValue::from(error)).message();
        JsError::new(&format!("the {what} is malformed: {reason}"))
    })
}

/// Reads a question or a selection. `None` if its `kind` is unknown, or a field of that kind is missing or has the
/// wrong type.
pub fn tagged<T: DeserializeOwned>(object: JsValue) -> Option<T> {
    // serde would take an array for the kind followed by its fields.
    if Array::is_array(&object) { None } else { serde_wasm_bindgen::from_value(object).ok() }
}
