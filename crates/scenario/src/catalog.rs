//! The shipped stories. `build.rs` makes the list from `stories.json`. The WebAssembly modules do not link them.

use crate::language::error::{Code, SourceLocation, StoryError};
use crate::language::value::quoted;

/// A story that is embedded in the engine.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ShippedStory {
    /// The file name without `.story`.
    pub name: &'static str,
    /// The story's text, without its recorded output.
    pub text: &'static str,
    /// It switches one of Kafka's safety rules off.
    pub lacks_rule: bool,
}

/// Every story, in the order of `stories.json`.
pub static STORIES: &[ShippedStory] = include!(concat!(env!("OUT_DIR"), "/catalog.rs"));

/// A story by its name.
pub fn find(name: &str) -> Result<&'static ShippedStory, StoryError> {
    STORIES.iter().find(|story| story.name == name).ok_or_else(|| {
        let names: Vec<&str> = STORIES.iter().map(|story| story.name).collect();
        StoryError::new(
            Code::UnknownStory,
            SourceLocation::START,
            quoted(name),
            format!("stories are {}", names.join(", ")),
        )
    })
}
