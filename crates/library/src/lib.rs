//! The engine as a library: a WebAssembly module with one class, `Cluster`. docs/library.md is its manual.
//!
//! | file | what it does |
//! | --- | --- |
//! | `lib.rs` | the class, which only converts arguments, results and errors |
//! | `arguments.rs` | reads JavaScript's values, and names the one that is wrong |
//! | `run.rs` | the clock and the actions, in plain Rust |
//! | `state.rs` | what `state()` returns |
//! | `events.rs` | what `events()` returns |
//! | `mistake.rs` | what a call throws |
//! | `examples.rs` | the class at work, as tests in a browser |
//!
//! ```sh
//! wasm-pack build crates/library
//! wasm-pack test --headless --chrome crates/library
//! ```

mod arguments;
mod events;
#[cfg(all(test, target_arch = "wasm32"))]
mod examples;
mod mistake;
mod run;
mod state;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use std::cell::RefCell;

// Linking this crate installs its allocator.
use allocator as _;
use js_sys::{Array, JSON};
use serde::Serialize;
use wasm_bindgen::prelude::*;

use crate::arguments::{BROKER_ID, EventsOptions, ProduceOptions, StateOptions, TEXT, TIME, read};
use crate::run::Run;

/// The types of options and results, which a test in `tests.rs` generates from the Rust types.
#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = include_str!("types.d.ts");

/// A simulated Kafka cluster. Times are milliseconds of simulated time since the end of the story's set-up.
///
/// A mistake throws an `Error`, and changes nothing.
#[wasm_bindgen]
#[derive(Debug)]
pub struct Cluster(RefCell<Run>);

// Each argument is a `JsValue`, because wasm-bindgen would coerce a value of the wrong type instead of rejecting it.
// Reading an option can run a getter that calls the cluster, so the run is borrowed only after the arguments are read.
#[wasm_bindgen]
impl Cluster {
    /// Plays a story to its end. The default story has three brokers and the topic `orders`.
    #[wasm_bindgen(constructor)]
    pub fn new(#[wasm_bindgen(unchecked_optional_param_type = "string")] story: JsValue) -> Result<Cluster, JsValue> {
        console_error_panic_hook::set_once();
        let story: Option<String> = read("story", TEXT, story)?;
        Ok(Cluster(RefCell::new(Run::new(story.as_deref().unwrap_or(run::DEFAULT_STORY))?)))
    }

    /// Passes one record to a producer. It is sent as time passes, and `state().sends` has its result.
    pub fn produce(
        &self,
        #[wasm_bindgen(unchecked_param_type = "string")] topic: JsValue,
        #[wasm_bindgen(unchecked_param_type = "string")] value: JsValue,
        #[wasm_bindgen(unchecked_optional_param_type = "ProduceOptions")] options: JsValue,
    ) -> Result<(), JsValue> {
        let topic: String = read("topic", TEXT, topic)?;
        let value: String = read("value", TEXT, value)?;
        let options = ProduceOptions::read(options)?;
        Ok(self.0.borrow_mut().produce(&topic, &value, &options)?)
    }

    /// Kills a broker's process. Its logs stay on its disk.
    pub fn crash(&self, #[wasm_bindgen(unchecked_param_type = "number")] broker: JsValue) -> Result<(), JsValue> {
        let broker = read("broker", BROKER_ID, broker)?;
        Ok(self.0.borrow_mut().crash(broker)?)
    }

    /// Starts a broker that is down.
    pub fn start(&self, #[wasm_bindgen(unchecked_param_type = "number")] broker: JsValue) -> Result<(), JsValue> {
        let broker = read("broker", BROKER_ID, broker)?;
        Ok(self.0.borrow_mut().start(broker)?)
    }

    /// Runs lines of the story language, such as `isolate b1`. If one fails, none has any effect.
    pub fn act(&self, #[wasm_bindgen(unchecked_param_type = "string")] lines: JsValue) -> Result<(), JsValue> {
        let lines: String = read("lines", TEXT, lines)?;
        Ok(self.0.borrow_mut().act(&lines)?)
    }

    /// Lets exactly this much time pass.
    pub fn advance(&self, #[wasm_bindgen(unchecked_param_type = "number")] ms: JsValue) -> Result<(), JsValue> {
        let ms = read("ms", TIME, ms)?;
        Ok(self.0.borrow_mut().advance(ms)?)
    }

    /// The cluster as plain data, now or at an earlier time.
    #[wasm_bindgen(unchecked_return_type = "State")]
    pub fn state(
        &self,
        #[wasm_bindgen(unchecked_optional_param_type = "StateOptions")] options: JsValue,
    ) -> Result<JsValue, JsValue> {
        let options = StateOptions::read(options)?;
        Ok(to_js(&self.0.borrow_mut().state(&options)?))
    }

    /// What happened in a period, oldest first. The period includes `since`, and leaves out `before`.
    #[wasm_bindgen(unchecked_return_type = "ClusterEvent[]")]
    pub fn events(
        &self,
        #[wasm_bindgen(unchecked_optional_param_type = "EventsOptions")] options: JsValue,
    ) -> Result<JsValue, JsValue> {
        let options = EventsOptions::read(options)?;
        let events = Array::new();
        self.0.borrow_mut().events(&options, &mut |event| {
            events.push(&to_js(&event));
        })?;
        Ok(events.into())
    }

    /// Goes back to `state({ at })`, and forgets what followed.
    pub fn rewind(&self, #[wasm_bindgen(unchecked_param_type = "number")] at: JsValue) -> Result<(), JsValue> {
        let at = read("at", TIME, at)?;
        Ok(self.0.borrow_mut().rewind(at)?)
    }

    /// The run so far as a story, which the playground and the command line play with the same outcome.
    pub fn story(&self) -> Result<String, JsValue> {
        Ok(self.0.borrow().story()?)
    }
}

/// JavaScript's parser builds objects faster than a call into JavaScript for each field does.
fn to_js(data: &impl Serialize) -> JsValue {
    JSON::parse(&json_writer::to_string(data)).unwrap_throw()
}
