//! Exports the search behind "Would our settings lose a record?" as a separate WebAssembly module. The search needs the
//! code that plays stories. The planner's module, which answers the other questions about a pasted cluster, leaves that
//! code out, so that only those who search download it.
//!
//! Values pass between Rust and JavaScript as JSON text, as in `planner_bindings`.

use wasm_bindgen::prelude::*;

/// A search that runs a little at a time, and then repeats its attack against the recommended settings.
#[wasm_bindgen]
#[derive(Debug)]
pub struct LossCheck(planner::loss::check::LossCheck);

#[wasm_bindgen]
impl LossCheck {
    /// `text` is the pasted text, and `request` the search's options as JSON. An error, here or in a method, is thrown in
    /// JavaScript as a string for the user.
    #[wasm_bindgen(constructor)]
    pub fn new(text: &str, request: &str) -> Result<LossCheck, String> {
        console_error_panic_hook::set_once();
        let request = serde_json::from_str(request).map_err(|error| error.to_string())?;
        let search = planner::loss::LossSearch::new(text, request)?;
        Ok(LossCheck(planner::loss::check::LossCheck::new(search)))
    }

    /// Returns the `Decision`, which needs no call of `advance`.
    pub fn decide(&self) -> Result<String, String> {
        serde_json::to_string(&self.0.search.decide()?).map_err(|error| error.to_string())
    }

    /// Takes an `Incident` as JSON, and returns its `IncidentRuns`.
    pub fn incident(&self, incident: &str) -> Result<String, String> {
        let incident = serde_json::from_str(incident).map_err(|error| error.to_string())?;
        serde_json::to_string(&self.0.search.incident(incident)?).map_err(|error| error.to_string())
    }

    /// Goes on for about this many steps of the engine, and returns the report so far.
    pub fn advance(&mut self, steps: u32) -> Result<String, String> {
        serde_json::to_string(&self.0.advance(steps.into())?).map_err(|error| error.to_string())
    }
}
