//! Opens a story, or applies an act to it: either in one call, or in slices of work so that the page stays responsive.

use js_sys::Reflect;
use view::session::{self, OpenOptions, SessionView};
use view::story::story_error;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::Performance;

use crate::{Session, to_js, to_u64};

/// A unit of work is about one step of a small cluster, so this much work takes well under a millisecond.
const WORK_BETWEEN_CLOCK_READINGS: u32 = 200;

/// Runs the story `text`, then the story lines `user_actions`, then on to the time `until` (µs), within `work_limit`
/// units of work. `is_shipped` says that the story comes with Highwater. Throws a `StoryError`.
#[wasm_bindgen]
pub fn open(
    text: &str,
    user_actions: Option<String>,
    until: Option<f64>,
    work_limit: Option<f64>,
    is_shipped: Option<bool>,
) -> Result<Session, JsValue> {
    start_opening(text, user_actions, until, work_limit, is_shipped)?.finish()
}

/// Like `open`, but leaves it to the caller to play the story slice by slice.
#[wasm_bindgen(js_name = startOpening)]
pub fn start_opening(
    text: &str,
    user_actions: Option<String>,
    until: Option<f64>,
    work_limit: Option<f64>,
    is_shipped: Option<bool>,
) -> Result<Opening, JsValue> {
    let options = OpenOptions {
        user_actions: user_actions.as_deref().unwrap_or_default(),
        until: until.map_or(0, to_u64),
        work_limit: work_limit.map(to_u64),
        is_shipped: is_shipped == Some(true),
    };
    session::start_opening(text, options).map(Opening).map_err(|mistake| to_js(&mistake))
}

/// The `work_limit` up to which a link to this story, with these actions of the user, opens without a question.
#[wasm_bindgen(js_name = linkWorkLimit)]
pub fn link_work_limit(text: &str, user_actions: &str) -> f64 {
    view::story::link::work_limit(text, user_actions) as f64
}

#[wasm_bindgen]
impl Session {
    /// Like `Session::act`, applies a story line at a position, but on a copy of the session that the caller plays
    /// slice by slice.
    #[wasm_bindgen(js_name = startAct)]
    pub fn start_act(&self, position: f64, line: &str) -> Result<Opening, JsValue> {
        self.view.start_act(to_u64(position), line).map(Opening).map_err(|mistake| to_js(&mistake))
    }

    /// Continues this session with `act`, the copy that `startAct` returned for this position, and frees that object.
    /// Returns the run's new end.
    #[wasm_bindgen(js_name = finishAct, unchecked_return_type = "view.Place")]
    pub fn finish_act(&mut self, position: f64, act: Opening) -> Result<JsValue, JsValue> {
        self.view.finish_act(to_u64(position), act.0).map(|end| to_js(&end)).map_err(|mistake| to_js(&mistake))
    }
}

/// From the global object, because a worker and Node have no `window`.
pub(crate) fn clock() -> Result<Performance, JsValue> {
    Ok(Reflect::get(&js_sys::global(), &"performance".into())?.unchecked_into())
}

/// A story or an act that is being played slice by slice.
#[wasm_bindgen]
#[derive(Debug)]
pub struct Opening(session::SessionLoader);

#[wasm_bindgen]
impl Opening {
    /// Plays about `work` units and returns whether everything is played. Throws a `StoryError`.
    pub fn advance(&mut self, work: u32) -> Result<bool, JsValue> {
        self.0.advance(work.into()).map_err(|mistake| to_js(&story_error(&mistake)))
    }

    /// Plays until `performance.now()` reaches the deadline, and returns whether everything is played. It always
    /// makes progress. Throws a `StoryError`.
    #[wasm_bindgen(js_name = advanceUntil)]
    pub fn advance_until(&mut self, deadline: f64) -> Result<bool, JsValue> {
        let clock = clock()?;
        loop {
            let is_done = self.advance(WORK_BETWEEN_CLOCK_READINGS)?;
            if is_done || clock.now() >= deadline {
                return Ok(is_done);
            }
        }
    }

    /// How much has been played, in percent.
    #[must_use]
    pub fn progress(&self) -> u32 {
        self.0.progress()
    }

    /// Plays whatever is left, and frees this object.
    pub fn finish(self) -> Result<Session, JsValue> {
        SessionView::finish(self.0).map(|view| Session { view }).map_err(|mistake| to_js(&mistake))
    }
}
