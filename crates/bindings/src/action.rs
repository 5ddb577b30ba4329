//! Menus, and the story lines behind the page's controls.

use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsError, JsValue};

use crate::request::read;
use crate::{Session, to_js, to_u64};

/// The story line of a menu entry, given the names and values of its form's fields. Throws for an unknown command.
#[wasm_bindgen]
pub fn line(
    #[wasm_bindgen(unchecked_param_type = "view.LineTemplate")] entry: JsValue,
    #[wasm_bindgen(unchecked_param_type = "[name: string, value: string][]")] values: JsValue,
) -> Result<String, JsError> {
    let values: Vec<(String, String)> = read("list of values", values)?;
    view::action::line(&read("entry", entry)?, &values).ok_or_else(|| JsError::new("the entry's command is unknown"))
}

#[wasm_bindgen]
impl Session {
    /// What the user can do with a target at a position. Throws if the target is malformed.
    #[wasm_bindgen(unchecked_return_type = "view.MenuView")]
    pub fn menu(
        &mut self,
        position: f64,
        #[wasm_bindgen(unchecked_param_type = "view.MenuRequest")] target: JsValue,
    ) -> Result<JsValue, JsError> {
        Ok(to_js(&self.at(position).menu(&read("target", target)?)))
    }

    /// The story lines that carry out an action at a position; `undefined` if none can. Throws if the action is
    /// malformed.
    #[wasm_bindgen(js_name = actionLines)]
    pub fn action_lines(
        &mut self,
        position: f64,
        #[wasm_bindgen(unchecked_param_type = "view.ActionRequest")] action: JsValue,
    ) -> Result<Option<String>, JsError> {
        Ok(self.at(position).action_lines(&read("action", action)?))
    }

    /// The text of free play with one partition fewer than at a position; `undefined` if none would be left.
    #[wasm_bindgen(js_name = freePlayWithoutLastPartition)]
    pub fn free_play_without_last_partition(&mut self, position: f64) -> Option<String> {
        self.at(position).free_play_without_last_partition()
    }

    /// The user's acts up to a position, followed by `lines`, which are not run. Throws a `StoryError`.
    #[wasm_bindgen(js_name = userActsTextWith)]
    pub fn user_acts_text_with(&self, position: f64, lines: &str) -> Result<String, JsValue> {
        self.view.user_acts_text_with(to_u64(position), lines).map_err(|error| to_js(&error))
    }
}
