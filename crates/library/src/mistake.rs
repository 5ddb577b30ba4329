//! The errors of a run, and how they become JavaScript's.

use std::fmt;

use js_sys::{Error, Reflect};
use scenario::language::error::StoryError;
use wasm_bindgen::{JsValue, UnwrapThrowExt};

#[derive(Debug)]
pub enum Mistake {
    /// In the caller's story or lines. The `Error` also has `code`, `line` and `column`.
    InStory(StoryError),
    /// In another argument. Holds the message.
    InCall(String),
}

impl From<StoryError> for Mistake {
    fn from(error: StoryError) -> Self {
        Mistake::InStory(error)
    }
}

impl fmt::Display for Mistake {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Mistake::InStory(error) => error.fmt(f),
            Mistake::InCall(message) => f.write_str(message),
        }
    }
}

impl From<Mistake> for JsValue {
    fn from(mistake: Mistake) -> Self {
        let error = Error::new(&mistake.to_string());
        if let Mistake::InStory(found) = mistake {
            let set = |name: &str, value: JsValue| {
                // WebKit gives every error its own `line` and `column`, which would stay non-enumerable if only assigned.
                Reflect::delete_property(&error, &name.into()).unwrap_throw();
                Reflect::set(&error, &name.into(), &value).unwrap_throw()
            };
            set("code", found.code.id().into());
            set("line", found.line.into());
            set("column", found.column.into());
        }
        error.into()
    }
}
