//! Completion, highlighting and renaming in a story's text.

use view::story::editing;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsError, JsValue};

use crate::request::read;
use crate::{strings_to_js, to_js};

/// Completions at the end of `text`, which is a story up to the caret.
#[wasm_bindgen(unchecked_return_type = "view.StoryCompletion")]
#[must_use]
pub fn complete(text: &str) -> JsValue {
    to_js(&editing::complete(text))
}

/// The styled pieces of each line. `errors` are the places to mark, flattened: line, column, line, column, …
#[wasm_bindgen(unchecked_return_type = "[style: string, text: string][][]")]
#[must_use]
pub fn highlight(text: &str, errors: &[u32]) -> JsValue {
    let errors = errors.as_chunks().0.iter().map(|&[line, column]| editing::SourceLocation { line, column });
    to_js(&editing::highlight(text, &Vec::from_iter(errors)))
}

/// Whether the story describes an existing cluster, like those made from the pasted output of Kafka's tools.
#[wasm_bindgen(js_name = isImported)]
#[must_use]
pub fn is_imported(text: &str) -> bool {
    editing::is_imported(text)
}

/// The first sentence of the story's opening comment.
#[wasm_bindgen(js_name = storySummary)]
#[must_use]
pub fn story_summary(text: &str) -> String {
    editing::summary(text)
}

/// The story, changed to have `count` controllers, which share the brokers' processes if `combined`. Throws a
/// `StoryError`.
#[wasm_bindgen(js_name = withControllers)]
pub fn with_controllers(text: &str, count: u32, combined: bool) -> Result<String, JsValue> {
    editing::with_controllers(text, count, combined).map_err(|mistake| to_js(&mistake))
}

/// Whether the story describes somebody's own cluster under its real names.
#[wasm_bindgen(js_name = hasPastedNames)]
#[must_use]
pub fn has_pasted_names(text: &str) -> bool {
    editing::has_pasted_names(text)
}

/// The story and the user's acts, as a pair, with the names from a pasted cluster replaced.
#[wasm_bindgen(js_name = withReplacedNames, unchecked_return_type = "[text: string, userActions: string]")]
#[must_use]
pub fn with_replaced_names(text: &str, user_actions: &str) -> JsValue {
    let (text, user_actions) = editing::with_replaced_names(text, user_actions);
    strings_to_js(&vec![text, user_actions])
}

/// A user's acts with the names that their story has now. Throws if the list of names is malformed.
#[wasm_bindgen(js_name = withCurrentNames)]
pub fn with_current_names(
    user_actions: &str,
    #[wasm_bindgen(unchecked_param_type = "[former: string, current: string][]")] names: JsValue,
) -> Result<String, JsError> {
    let names: Vec<(String, String)> = read("list of names", names)?;
    Ok(editing::with_current_names(user_actions, &names))
}
