//! The planner as a WebAssembly module of its own, which the page loads when somebody opens *Your cluster*.
//!
//! Values cross as JSON text: the reader has a JSON parser anyway, and the module runs in a worker.

use wasm_bindgen::prelude::*;

#[wasm_bindgen]
#[derive(Debug)]
pub struct Planner(planner::Planner);

#[wasm_bindgen]
impl Planner {
    /// Like the methods, it throws a string that is meant for the user.
    #[wasm_bindgen(constructor)]
    pub fn new(text: &str, choices: &str) -> Result<Planner, String> {
        console_error_panic_hook::set_once();
        planner::Planner::new(text, &serde_json::from_str(choices).map_err(message)?).map(Planner)
    }

    pub fn overview(&self) -> Result<String, String> {
        serde_json::to_string(&self.0.overview()?).map_err(message)
    }

    /// A pair: the answer, and the same as the text that `highwater plan` prints.
    pub fn answer(&self, question: &str) -> Result<String, String> {
        let answer = self.0.answer(&serde_json::from_str(question).map_err(message)?)?;
        serde_json::to_string(&(&answer, answer.to_string())).map_err(message)
    }
}

fn message(error: serde_json::Error) -> String {
    error.to_string()
}
