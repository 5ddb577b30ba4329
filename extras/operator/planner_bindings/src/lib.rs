//! The planner as a WebAssembly module of its own. The page loads it when somebody opens *Your cluster*, and the npm package
//! for its `plan` command.
//!
//! Values cross as JSON text: the parser of pastes needs JSON anyway, and the module runs in a worker.

use planner::answer::{Answer, Question};
use planner::report::Request;
use planner::view::AnswerView;
use wasm_bindgen::prelude::*;

#[wasm_bindgen]
#[derive(Debug)]
pub struct Planner {
    planner: planner::Planner,
    /// The latest answer, cached because the page asks for its columns (one for each partition) again whenever the user
    /// edits the filter.
    last: Option<(Question, Answer)>,
}

#[wasm_bindgen]
impl Planner {
    /// Reads a pasted `text`. On failure this and all methods throw a string that is meant for the user.
    #[wasm_bindgen(constructor)]
    pub fn new(text: &str, choices: &str) -> Result<Planner, String> {
        console_error_panic_hook::set_once();
        let planner = planner::Planner::new(text, &serde_json::from_str(choices).map_err(message)?)?;
        Ok(Planner { planner, last: None })
    }

    pub fn overview(&self) -> Result<String, String> {
        serde_json::to_string(&self.planner.overview()?).map_err(message)
    }

    pub fn answer(&mut self, question: &str) -> Result<String, String> {
        serde_json::to_string(&AnswerView::of(self.cached_answer(question)?.1)).map_err(message)
    }

    pub fn columns(&mut self, question: &str, filter: &str, limit: usize) -> Result<String, String> {
        let (planner, answer) = self.cached_answer(question)?;
        serde_json::to_string(&planner.columns(answer, filter, limit)).map_err(message)
    }
}

impl Planner {
    fn cached_answer(&mut self, question: &str) -> Result<(&planner::Planner, &Answer), String> {
        let question: Question = serde_json::from_str(question).map_err(message)?;
        let answer = match self.last.take() {
            Some((last, answer)) if last == question => answer,
            _ => self.planner.answer(&question)?,
        };
        Ok((&self.planner, &self.last.insert((question, answer)).1))
    }
}

/// Whether a paste is an ordinary story, which the page should play rather than pass to the planner.
#[wasm_bindgen(js_name = isPlainStory)]
#[must_use]
pub fn is_plain_story(text: &str) -> bool {
    planner::is_plain_story(text)
}

/// The paste as the page may store it: only what was understood. It gets the same answers.
#[wasm_bindgen]
#[must_use]
pub fn storable(text: &str) -> Option<String> {
    planner::storable(text)
}

/// The `plan` command. If the input could not be read, `text` says why.
#[wasm_bindgen]
pub fn plan(request: &str, text: &str, is_readable: bool) -> Result<String, String> {
    console_error_panic_hook::set_once();
    let request: Request = serde_json::from_str(request).map_err(message)?;
    serde_json::to_string(&request.run(if is_readable { Ok(text) } else { Err(text) })).map_err(message)
}

fn message(error: serde_json::Error) -> String {
    error.to_string()
}
