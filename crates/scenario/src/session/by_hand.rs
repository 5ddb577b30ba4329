//! What a person did in a story, as a text of its own: what a link holds beside the story.
//!
//! Its first line is an anchor, `run to 3.2s steps=2`: the place in the story, by model time, where the person first acted. A
//! link says so and not "after line 12", so that a story may get another caption and the link still means the same moment.
//! `steps` counts what happened at that very microsecond, that step included. The lines done by hand follow as in any story.

use replication::base::time::SimTime;
use simulation::history::Position;

use crate::language::command::Command;
use crate::language::error::{Code, StoryError};
use crate::language::value::print_duration;
use crate::language::{limits, line};
use crate::runner::Mark;
use crate::session::Session;
use crate::session::opening::Opening;

/// What is asked for beside the story.
#[derive(Clone, Copy, Default, Debug)]
pub struct Wanted<'a> {
    /// What a person did in it, as `by_hand` wrote it down.
    pub by_hand: &'a str,
    /// It is played on to this time, in µs since the story's begin.
    pub until: u64,
    /// Units of work at most (see `effort`); no bound when none.
    pub most_work: Option<u64>,
    /// The story is one of ours, so only what comes after it counts towards `most_work`.
    pub is_shipped: bool,
}

impl Session {
    /// Plays a story to its end, does in it what a person did, and plays on, all within a bound.
    pub fn open_with(text: &str, wanted: Wanted<'_>) -> Result<Session, StoryError> {
        Opening::new(text, wanted)?.finish()
    }

    /// What was done by hand. Opening the story with it gives this run again, up to the last line of it.
    pub fn by_hand(&mut self) -> String {
        let first = self.runner.done.iter().position(|done| done.by_hand);
        let Some(first) = first else { return String::new() };
        let done = &self.runner.done[first];
        let is_place = matches!(done.line.command, Command::RunTo { .. });
        let (at, skipped) = if is_place { (done.to, 1) } else { (done.from, 0) };
        let mut lines = vec![self.anchor(at)];
        let done = self.runner.done[first + skipped..].iter();
        lines.extend(done.map(|done| done.line.text.clone()));
        lines.join("\n")
    }

    fn anchor(&mut self, at: Mark) -> String {
        let steps = at.position - self.last_before(at.time);
        let since_begin = at.time.saturating_sub(self.begin().time);
        format!("run to {} steps={steps}", print_duration(since_begin))
    }

    /// The last position whose time is before `time`; the first one where there is none.
    fn last_before(&mut self, time: u64) -> Position {
        let Some(before) = time.checked_sub(1) else { return 0 };
        let history = &mut self.runner.history;
        let here = history.position();
        history.seek_time(SimTime(before));
        let found = history.position();
        history.seek(here);
        found
    }

    /// Seeks to the user's first act and drops the rest of the story.
    pub(super) fn go_to_anchor(&mut self, number: u32, text: &str) -> Result<(), StoryError> {
        let anchor = line(number, text, &mut self.declared.clone())?;
        let Some((time, steps)) = anchor.as_ref().and_then(|anchor| match anchor.command {
            Command::RunTo { time, steps } => Some((self.begin().time + time, steps.unwrap_or(1))),
            _ => None,
        }) else {
            let expected = "recorded actions begin with a line such as run to 3.2s steps=1";
            return Err(StoryError::new(Code::NotPossible, (number, 1), format!("replay {text}"), expected));
        };
        let end = self.end();
        let base = if time > end.time { end.position } else { self.last_before(time) };
        let position = base.saturating_add(steps);
        if position <= end.position {
            // Another engine may take fewer steps at that moment.
            let last = self.last_before(time + 1);
            self.go_back(self.between_lines(position.min(last).max(self.begin().position)));
            return Ok(());
        }
        self.go_back(end.position);
        let more = position - end.position;
        let place = format!("run to {} steps={more}", print_duration(time - self.begin().time));
        self.start_again(number, &place)
    }

    /// Starts a line that a person did.
    pub(super) fn start_again(&mut self, number: u32, text: &str) -> Result<(), StoryError> {
        if number as usize > limits::LINES {
            let expected = format!("a story has at most {} lines", limits::LINES);
            return Err(StoryError::new(Code::TextTooLong, (number, 1), "another line", expected));
        }
        let Some(line) = line(number, text, &mut self.declared)? else {
            return Ok(());
        };
        Session::may_be_done_by_hand(&line)?;
        self.runner.start_line(line.into(), true)
    }
}
