//! WebAssembly exports of the engine. The planner has its own, in `planner_bindings`.
//!
//! Results are plain objects, with 64-bit integers as numbers. An error in a story is thrown as a plain `StoryError`.

mod compare;
mod console;
mod editing;
mod explanation;
#[cfg(test)]
mod in_browser;
mod lesson;
mod narration;
mod opening;
mod request;

pub use opening::{open, start_opening};
use replication::base::time::Micros;
use serde::Serialize;
use simulation::workload::{Shape, Workload, fast_forward};
use view::lane::Columns;
use view::session_view::{self, SessionView};
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

#[cfg(target_arch = "wasm32")]
#[global_allocator]
static ALLOCATOR: talc::wasm::WasmDynamicTalc = talc::wasm::new_wasm_dynamic_allocator();

/// Runs once, when the module is instantiated: a panic then says where it happened in the browser's console.
#[wasm_bindgen(start)]
pub fn start() {
    console_error_panic_hook::set_once();
}

/// The version of the engine. Stored in links, so that the page can warn when a link comes from another version.
#[wasm_bindgen(js_name = engineVersion)]
#[must_use]
pub fn engine_version() -> String {
    env!("CARGO_PKG_VERSION").to_owned()
}

/// The commands of the story language.
#[wasm_bindgen]
#[must_use]
pub fn commands() -> JsValue {
    out(&view::command::commands())
}

/// Kafka's safety rules that a run may switch off.
#[wasm_bindgen]
#[must_use]
pub fn rules() -> JsValue {
    out(&view::rule::rules())
}

/// The rules that events follow.
#[wasm_bindgen(js_name = eventRules)]
#[must_use]
pub fn event_rules() -> JsValue {
    out(&view::event_rule::event_rules())
}

/// Every setting of the model.
#[wasm_bindgen]
#[must_use]
pub fn configs() -> JsValue {
    out(&view::config::configs())
}

/// Every error in a story that can be found without running it.
#[wasm_bindgen]
#[must_use]
pub fn mistakes(text: &str) -> JsValue {
    out(&session_view::mistakes(text))
}

/// Runs a story with its expectations and all invariants, and returns its recorded output. Throws a `StoryError`.
#[wasm_bindgen(js_name = checkStory)]
pub fn check_story(text: &str) -> Result<String, JsValue> {
    view::check::check_story(text).map_err(|mistake| out(&mistake))
}

/// A story with another setting of the process `whose`, of all when that is empty. Throws a `StoryError`.
#[wasm_bindgen(js_name = withSetting)]
pub fn with_setting(text: &str, whose: &str, name: &str, value: &str) -> Result<String, JsValue> {
    session_view::with_setting(text, whose, name, value).map_err(|mistake| out(&mistake))
}

/// A story with its `expect` lines commented out.
#[wasm_bindgen(js_name = withoutExpectations)]
#[must_use]
pub fn without_expectations(text: &str) -> String {
    session_view::without_expectations(text)
}

/// Every kind of moment, in the order by which a time line speaks of them.
#[wasm_bindgen(js_name = momentKinds)]
#[must_use]
pub fn moment_kinds() -> JsValue {
    out(&view::read_timeline::moment_kinds())
}

/// What a connection may be narrowed to.
#[wasm_bindgen]
#[must_use]
pub fn purposes() -> JsValue {
    out(&view::command::purposes())
}

/// The load that the engine is measured by: steady produce for so many model seconds. Returns the steps it took.
#[wasm_bindgen(js_name = steadyProduce)]
#[must_use]
pub fn steady_produce(brokers: i32, partitions: i32, seconds: u32) -> f64 {
    let workload = Workload::start(Shape { brokers, partitions, ..Shape::default() });
    let (mut world, mut load) = (workload.history.world().clone(), workload.load);
    fast_forward(&mut world, &mut load, Micros(1_000_000 * u64::from(seconds))).steps as f64
}

/// One run.
#[wasm_bindgen]
#[derive(Debug)]
pub struct Session {
    showing: SessionView,
}

#[wasm_bindgen]
impl Session {
    #[must_use]
    pub fn configs(&self) -> JsValue {
        out(&self.showing.configs())
    }

    #[wasm_bindgen(js_name = partitionFor)]
    #[must_use]
    pub fn partition_for(&self, topic: &str, key: &str) -> Option<i32> {
        self.showing.partition_for(topic, key)
    }

    pub fn timeline(&mut self, from: f64) -> JsValue {
        out(&self.showing.timeline(whole(from)))
    }

    /// `edges` are pairs of time and position.
    #[must_use]
    pub fn lanes(&self, edges: &[f64], per_mark: u32, full: &[u32], others: &[u32]) -> JsValue {
        let edges = edges.chunks_exact(2).map(|edge| (edge[0] as i64, whole(edge[1])));
        let columns = Columns { edges: edges.collect(), per_mark };
        out(&self.showing.lanes(&columns, full, others))
    }

    #[must_use]
    pub fn scheduled(&self) -> JsValue {
        out(&self.showing.scheduled())
    }

    /// An independent clone of the run.
    #[must_use]
    pub fn fork(&self) -> Session {
        Session { showing: self.showing.clone() }
    }

    /// Seeks to a position and returns the part of its state that is in the viewport. Throws if that is malformed.
    pub fn board(&mut self, position: f64, viewport: JsValue) -> Result<JsValue, JsValue> {
        Ok(out(&self.showing.board(whole(position), &request::viewport(viewport)?)))
    }

    #[wasm_bindgen(js_name = positionAt)]
    pub fn position_at(&mut self, time: f64) -> JsValue {
        out(&self.showing.position_at(time as i64))
    }

    pub fn happened(&mut self, position: f64, count: u32) -> JsValue {
        out(&self.showing.happened(whole(position), count as usize))
    }

    /// The chain of causes. Empty if the question is malformed.
    pub fn why(&mut self, question: JsValue) -> JsValue {
        let question = request::question(question);
        out(&question.map_or_else(Vec::new, |question| self.showing.why(&question)))
    }

    /// A row for each of the `newest` records, and for those that are lost or there twice.
    #[must_use]
    pub fn ledger(&self, newest: u32) -> JsValue {
        out(&self.showing.ledger(newest as usize))
    }

    /// The JMX metrics of one broker or controller.
    #[must_use]
    pub fn metrics(&self, process: &str) -> JsValue {
        out(&self.showing.metrics(process))
    }

    pub fn print(&mut self, line: &str, in_full: Option<bool>) -> Result<JsValue, JsValue> {
        let printed = if in_full == Some(true) { self.showing.print_in_full(line) } else { self.showing.print(line) };
        match printed {
            Ok(printed) => Ok(out(&Vec::from_iter(printed.into_iter().map(explain::console::explain)))),
            Err(mistake) => Err(out(&mistake)),
        }
    }

    pub fn act(&mut self, position: f64, line: &str) -> Result<JsValue, JsValue> {
        match self.showing.act(whole(position), line) {
            Ok(end) => Ok(out(&end)),
            Err(mistake) => Err(out(&mistake)),
        }
    }

    #[wasm_bindgen(js_name = undoTo)]
    pub fn undo_to(&mut self, position: f64) -> JsValue {
        out(&self.showing.undo_to(whole(position)))
    }

    #[wasm_bindgen(js_name = runOn)]
    pub fn run_on(&mut self, micros: f64) -> JsValue {
        out(&self.showing.run_on(whole(micros)))
    }

    pub fn reach(&mut self, position: f64) -> JsValue {
        out(&self.showing.reach(whole(position)))
    }

    pub fn text(&mut self) -> String {
        self.showing.text()
    }

    #[wasm_bindgen(js_name = byHand)]
    pub fn by_hand(&mut self) -> String {
        self.showing.by_hand()
    }

    pub fn travelled(&mut self, from: f64, to: f64, idle: bool, most: u32) -> JsValue {
        out(&self.showing.travelled(whole(from), whole(to), idle, most as usize))
    }

    /// 16 hex digits.
    #[must_use]
    pub fn digest(&self) -> String {
        format!("{:016x}", self.showing.state_digest())
    }

    /// 16 hex digits.
    #[wasm_bindgen(js_name = outcomeDigest)]
    #[must_use]
    pub fn outcome_digest(&self) -> String {
        format!("{:016x}", self.showing.outcome_digest())
    }
}

/// Converts a JavaScript number to an integer, saturating; NaN becomes 0.
fn whole(number: f64) -> u64 {
    number as u64
}

/// Through JSON text: one call of the browser's parser is faster than a call into JavaScript for every field.
fn out(value: &impl Serialize) -> JsValue {
    let json = serde_json::to_string(value).expect("view types are plain data");
    js_sys::JSON::parse(&json).expect("it was just written")
}
