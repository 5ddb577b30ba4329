//! The part of a stored run that still plays.

use view::session::OpenOptions;
use view::story::playable;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

use crate::{to_js, to_u64};

/// For a run that `open` rejects: the story and the actions, rewritten to play on after a changed result, and up to
/// any other line that fails. Throws a `StoryError` if nothing can be played, or not within `work_limit`.
#[wasm_bindgen(js_name = playablePart, unchecked_return_type = "view.PlayablePart")]
pub fn playable_part(text: &str, user_actions: &str, work_limit: Option<f64>) -> Result<JsValue, JsValue> {
    let options = OpenOptions { user_actions, work_limit: work_limit.map(to_u64), ..OpenOptions::default() };
    playable::playable_part(text, options).map(|part| to_js(&part)).map_err(|error| to_js(&error))
}
