//! The engine as a library: a WebAssembly module with one class, `Cluster`. docs/library.md is its manual.
//!
//! | file | what it does |
//! | --- | --- |
//! | `lib.rs` | the class, which only converts arguments, results and errors |
//! | `arguments.rs` | reads JavaScript's values, and names the one that is wrong |
//! | `run.rs` | the clock and the actions, in plain Rust |
//! | `state.rs` | what `state()` returns |
//! | `examples.rs` | the class at work, as tests in a browser |
//!
//! ```sh
//! wasm-pack build crates/library
//! wasm-pack test --headless --chrome crates/library
//! ```

mod arguments;
#[cfg(all(test, target_arch = "wasm32"))]
mod examples;
mod run;
mod state;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

// Linking this crate installs its allocator.
use allocator as _;
use serde::Serialize;
use serde_wasm_bindgen::Serializer;
use wasm_bindgen::prelude::*;

use crate::arguments::{BROKER_ID, ProduceOptions, StateOptions, TEXT, TIME, read, read_options};
use crate::run::Run;

/// The types of options and results, which a test in `tests.rs` generates from the Rust types.
#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = include_str!("types.d.ts");

/// A simulated Kafka cluster. Times are milliseconds of simulated time since the end of the story's set-up.
///
/// A mistake throws an `Error`, and changes nothing.
#[wasm_bindgen]
#[derive(Debug)]
pub struct Cluster(Run);

// Each argument is a `JsValue`, because wasm-bindgen would coerce a value of the wrong type instead of rejecting it.
#[wasm_bindgen]
impl Cluster {
    /// Plays a story to its end. The default story has three brokers and the topic `orders`.
    #[wasm_bindgen(constructor)]
    pub fn new(#[wasm_bindgen(unchecked_optional_param_type = "string")] story: JsValue) -> Result<Cluster, JsError> {
        console_error_panic_hook::set_once();
        let story: Option<String> = read("story", TEXT, story)?;
        Ok(Cluster(Run::new(story.as_deref().unwrap_or(run::DEFAULT_STORY))?))
    }

    /// Passes one record to a producer. It is sent as time passes, and `state().sends` has its result.
    pub fn produce(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "string")] topic: JsValue,
        #[wasm_bindgen(unchecked_param_type = "string")] value: JsValue,
        #[wasm_bindgen(unchecked_optional_param_type = "ProduceOptions")] options: JsValue,
    ) -> Result<(), JsError> {
        let topic: String = read("topic", TEXT, topic)?;
        let value: String = read("value", TEXT, value)?;
        Ok(self.0.produce(&topic, &value, &read_options(ProduceOptions::EXPECTED, options)?)?)
    }

    /// Kills a broker's process. Its logs stay on its disk.
    pub fn crash(&mut self, #[wasm_bindgen(unchecked_param_type = "number")] broker: JsValue) -> Result<(), JsError> {
        Ok(self.0.crash(read("broker", BROKER_ID, broker)?)?)
    }

    /// Starts a broker that is down.
    pub fn start(&mut self, #[wasm_bindgen(unchecked_param_type = "number")] broker: JsValue) -> Result<(), JsError> {
        Ok(self.0.start(read("broker", BROKER_ID, broker)?)?)
    }

    /// Runs lines of the story language, such as `isolate b1`. If one fails, none has any effect.
    pub fn act(&mut self, #[wasm_bindgen(unchecked_param_type = "string")] lines: JsValue) -> Result<(), JsError> {
        Ok(self.0.act(&read::<String>("lines", TEXT, lines)?)?)
    }

    /// Lets exactly this much time pass.
    pub fn advance(&mut self, #[wasm_bindgen(unchecked_param_type = "number")] ms: JsValue) -> Result<(), JsError> {
        Ok(self.0.advance(read("ms", TIME, ms)?)?)
    }

    /// The cluster as plain data, now or at an earlier time.
    #[wasm_bindgen(unchecked_return_type = "State")]
    pub fn state(
        &mut self,
        #[wasm_bindgen(unchecked_optional_param_type = "StateOptions")] options: JsValue,
    ) -> Result<JsValue, JsError> {
        let state = self.0.state(&read_options(StateOptions::EXPECTED, options)?)?;
        // With this serializer `None` becomes `null`, so that a state survives `JSON.stringify`.
        Ok(state.serialize(&Serializer::json_compatible())?)
    }

    /// Goes back to `state({ at })`, and forgets what followed.
    pub fn rewind(&mut self, #[wasm_bindgen(unchecked_param_type = "number")] at: JsValue) -> Result<(), JsError> {
        Ok(self.0.rewind(read("at", TIME, at)?)?)
    }

    /// The run so far as a story, which the playground and the command line play with the same outcome.
    pub fn story(&self) -> Result<String, JsError> {
        Ok(self.0.story()?)
    }
}
