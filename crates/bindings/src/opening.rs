//! Opening a story and acting in it, at once or in slices.

use js_sys::Reflect;
use view::session_view::{self, SessionView, Wanted, told};
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::Performance;

use crate::{Session, out, whole};

/// In steps of a small cluster; well under a millisecond.
const WORK_BETWEEN_CLOCK_READINGS: u32 = 200;

/// Runs a story, then optionally the user's lines and on to a time, within an optional work limit. Throws a
/// `StoryError`.
#[wasm_bindgen]
pub fn open(
    text: &str,
    by_hand: Option<String>,
    until: Option<f64>,
    most_work: Option<f64>,
    is_shipped: Option<bool>,
) -> Result<Session, JsValue> {
    start_opening(text, by_hand, until, most_work, is_shipped)?.finish()
}

/// Like `open`, but leaves it to the caller to play the story slice by slice.
#[wasm_bindgen(js_name = startOpening)]
pub fn start_opening(
    text: &str,
    by_hand: Option<String>,
    until: Option<f64>,
    most_work: Option<f64>,
    is_shipped: Option<bool>,
) -> Result<Opening, JsValue> {
    let wanted = Wanted {
        by_hand: by_hand.as_deref().unwrap_or_default(),
        until: until.map_or(0, whole),
        most_work: most_work.map(whole),
        is_shipped: is_shipped == Some(true),
    };
    session_view::Opening::new(text, wanted).map(Opening).map_err(|mistake| out(&told(&mistake)))
}

#[wasm_bindgen]
impl Session {
    /// Like `act`, but on a copy that the caller plays slice by slice.
    #[wasm_bindgen(js_name = startAct)]
    pub fn start_act(&self, position: f64, line: &str) -> Result<Opening, JsValue> {
        self.showing.start_act(whole(position), line).map(Opening).map_err(|mistake| out(&mistake))
    }

    /// Adopts and frees what `startAct` returned for this position.
    #[wasm_bindgen(js_name = finishAct)]
    pub fn finish_act(&mut self, position: f64, act: Opening) -> Result<JsValue, JsValue> {
        self.showing.finish_act(whole(position), act.0).map(|end| out(&end)).map_err(|mistake| out(&mistake))
    }
}

#[wasm_bindgen]
#[derive(Debug)]
pub struct Opening(session_view::Opening);

#[wasm_bindgen]
impl Opening {
    /// Plays about so many units of work and returns whether everything is played. Throws a `StoryError`.
    pub fn advance(&mut self, work: u32) -> Result<bool, JsValue> {
        self.0.advance(work.into()).map_err(|mistake| out(&told(&mistake)))
    }

    /// Plays until everything is played, which it returns, or until `performance.now()` reaches the deadline. It always
    /// makes progress. Throws a `StoryError`.
    #[wasm_bindgen(js_name = advanceUntil)]
    pub fn advance_until(&mut self, deadline: f64) -> Result<bool, JsValue> {
        // From the global object, because a worker and Node have no `window`.
        let clock: Performance = Reflect::get(&js_sys::global(), &"performance".into())?.unchecked_into();
        loop {
            let is_done = self.advance(WORK_BETWEEN_CLOCK_READINGS)?;
            if is_done || clock.now() >= deadline {
                return Ok(is_done);
            }
        }
    }

    /// In percent.
    #[must_use]
    pub fn progress(&self) -> u32 {
        self.0.progress()
    }

    /// Plays whatever is left, and frees this object.
    pub fn finish(self) -> Result<Session, JsValue> {
        SessionView::finish(self.0).map(|showing| Session { showing }).map_err(|mistake| out(&mistake))
    }
}
