//! The session's explanations, as messages: ids of Fluent sentences with their arguments, which the page formats.
//! Positions (`position`, `from`, `to`) count the steps of the run.

use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

use crate::{Session, request, to_js, to_u64};

#[wasm_bindgen]
impl Session {
    /// The events of `Session::latest_events`, as lines of the event log.
    pub fn log(&mut self, position: f64, count: u32) -> JsValue {
        to_js(&explain::event::log(&self.view.latest_events(to_u64(position), count as usize)))
    }

    /// The event log and captions between two positions, as lines of text. Empty if nothing happened.
    #[wasm_bindgen(js_name = exportText)]
    pub fn export_text(&mut self, from: f64, to: f64) -> JsValue {
        to_js(&explain::export::text(&mut self.view, to_u64(from), to_u64(to)))
    }

    /// The statements of a Mermaid sequence diagram. Empty if nothing happened. `routine` adds heartbeats and the like.
    #[wasm_bindgen(js_name = exportDiagram)]
    pub fn export_diagram(&mut self, from: f64, to: f64, routine: bool) -> JsValue {
        to_js(&explain::export::diagram(&mut self.view, to_u64(from), to_u64(to), routine))
    }

    /// The causes of `Session::why`, as messages. Null if the question is malformed.
    pub fn answer(&mut self, question: JsValue) -> JsValue {
        to_js(&request::question(&question).map(|question| explain::why::ask(&mut self.view, &question)))
    }

    /// What the inspector shows about the selected item. Null if the selection is malformed.
    pub fn inspect(&mut self, position: f64, viewport: JsValue, selected: JsValue) -> Result<JsValue, JsValue> {
        let board = self.view.board(to_u64(position), &request::viewport(&viewport)?);
        Ok(to_js(&request::selection(&selected).map(|selection| explain::inspector::inspect(&board, &selection))))
    }

    /// What became of the `newest` records sent and of those lost or duplicated, with totals and the history of the
    /// `n`-th record of `producer`.
    #[wasm_bindgen(js_name = explainLedger)]
    #[must_use]
    pub fn explain_ledger(&self, newest: u32, producer: Option<String>, n: Option<u32>) -> JsValue {
        to_js(&explain::ledger::explain(self.view.ledger(newest as usize), producer.as_deref().zip(n)))
    }

    #[wasm_bindgen(js_name = explainMetrics)]
    #[must_use]
    pub fn explain_metrics(&self, process: &str) -> JsValue {
        to_js(&Vec::from_iter(self.view.metrics(process).iter().map(explain::metric::explain)))
    }

    #[wasm_bindgen(js_name = nextTimer)]
    #[must_use]
    pub fn next_timer(&self, now: f64) -> JsValue {
        to_js(&explain::timer::next(&self.view.scheduled(), now as i64))
    }
}
