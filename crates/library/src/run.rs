//! A run with a clock. Every action becomes a line of the story language, which is how `story` can repeat the run.

#![expect(clippy::float_arithmetic, reason = "JavaScript's times are floats, which become whole microseconds here")]

use std::fmt;

use replication::base::time::SimTime;
use scenario::language::error::{Code, StoryError};
use scenario::language::limits;
use scenario::language::token::in_quotes;
use scenario::session::Session;
use scenario::story::{Story, split_recorded};
use scenario::tools::NO_TOOLS;

use crate::arguments::{Acks, Count, Millis, ProduceOptions, StateOptions};
use crate::state::{self, State};

pub const DEFAULT_STORY: &str = "cluster brokers=3\ntopic orders assignment=1,2,3 min.insync.replicas=2";
const DEFAULT_RECORDS: Count = Count(100);
const MICROS_PER_MS: f64 = 1000.0;

#[derive(Clone, Debug)]
pub struct Run {
    /// It has taken every step that is due by `now`.
    session: Session,
    /// In µs since the run began, like all times of the session. The cluster's own clock stops at its last step.
    now: u64,
    /// The fraction of a microsecond by which `now` was rounded. It makes 60 frames of 1000 / 60 ms exactly one second.
    remainder: f64,
}

impl Run {
    pub fn new(story: &str) -> Result<Run, Mistake> {
        // Without `begin`, the whole story is the set-up.
        let has_begin = Story::parse(story, NO_TOOLS)?.declared.begun;
        let (script, _recorded_output) = split_recorded(story);
        let script = format!("{}{}", script.trim_end(), if has_begin { "" } else { "\nbegin" });
        let mut session = Session::open(&script, NO_TOOLS)?;
        let now = session.end().time;
        session.extend_to_time(now)?;
        Ok(Run { session, now, remainder: 0.0 })
    }

    pub fn produce(&mut self, topic: &str, value: &str, options: &ProduceOptions) -> Result<(), Mistake> {
        let mut line = format!("produce {}", word(topic));
        if let Some(key) = &options.key {
            line += &format!(" key={}", word(key));
        }
        line += &format!(" value={}", word(value));
        if line.contains("{n}") {
            line += " literal=true";
        }
        if let Some(partition) = options.partition {
            line += &format!(" partition={partition}");
        }
        // Without `acks=`, a line would use the acks of the first record that was ever sent.
        match options.acks.unwrap_or(Acks::ALL) {
            Acks::ALL => line += " acks=all",
            Acks(number) => line += &format!(" acks={number}"),
        }
        self.act_for_caller(&line)
    }

    pub fn crash(&mut self, broker: u32) -> Result<(), Mistake> {
        self.act_for_caller(&format!("crash b{broker}"))
    }

    pub fn start(&mut self, broker: u32) -> Result<(), Mistake> {
        self.act_for_caller(&format!("start b{broker}"))
    }

    pub fn act(&mut self, lines: &str) -> Result<(), Mistake> {
        self.now = self.session.act_at_time(self.now, lines)?;
        Ok(())
    }

    /// Runs a line that the caller has not seen, so an error has no line and column.
    fn act_for_caller(&mut self, line: &str) -> Result<(), Mistake> {
        self.now = self.session.act_at_time(self.now, line).map_err(|error| match error.code {
            Code::LineTooLong => Mistake(format!("key and value are too long for a story; {}", error.expected)),
            _ => Mistake(error.message()),
        })?;
        Ok(())
    }

    pub fn advance(&mut self, Millis(ms): Millis) -> Result<(), Mistake> {
        let exact = ms * MICROS_PER_MS + self.remainder;
        // The cast saturates.
        let micros = exact.round() as u64;
        let until = self.now.saturating_add(micros);
        let outcome = if until > limits::MODEL_TIME {
            Err(format!("this run ends at {}, one hour after its set-up began", self.in_ms(limits::MODEL_TIME)))
        } else {
            self.session.extend_to_time(until).map_err(|error| error.expected.clone())
        };
        outcome.map_err(|limit| Mistake(format!("ms is too large at the time {}; {limit}", self.in_ms(self.now))))?;
        (self.now, self.remainder) = (until, exact - micros as f64);
        Ok(())
    }

    pub fn state(&mut self, options: &StateOptions) -> Result<State, Mistake> {
        let time = options.at.map_or(Ok(self.now), |at| self.past_time(at))?;
        let history = self.session.history_mut();
        // Both are free if the history is there already. Otherwise they replay from the nearest checkpoint.
        if time == self.now {
            history.seek(history.end())
        } else {
            history.seek_time(SimTime(time))
        }
        let Count(records) = options.records.unwrap_or(DEFAULT_RECORDS);
        Ok(state::read(self.session.history(), SimTime(time), records, &|SimTime(time)| self.in_ms(time)))
    }

    pub fn rewind(&mut self, at: Millis) -> Result<(), Mistake> {
        let time = self.past_time(at)?;
        let undone = self.session.undo_to_time(time);
        undone.map_err(|error| Mistake(format!("at is in the middle of an action; {}", error.message())))?;
        (self.now, self.remainder) = (time, 0.0);
        Ok(())
    }

    pub fn story(&self) -> Result<String, Mistake> {
        Ok(self.session.text_at_time(self.now)?)
    }

    /// The session's time for the argument `at`.
    fn past_time(&self, Millis(at): Millis) -> Result<u64, Mistake> {
        let time = self.session.begin().time.saturating_add((at * MICROS_PER_MS).round() as u64);
        if time > self.now {
            return Err(Mistake(format!("at must not be in the future; the time is {}", self.in_ms(self.now))));
        }
        Ok(time)
    }

    /// The caller's time for one of the session's. It is negative during the set-up.
    fn in_ms(&self, time: u64) -> f64 {
        (time as f64 - self.session.begin().time as f64) / MICROS_PER_MS
    }
}

/// Any text as one word of a line.
fn word(text: &str) -> String {
    let is_plain = !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b".-_".contains(&byte));
    if is_plain { text.into() } else { in_quotes(text) }
}

/// The message of an error. Since this is a `std::error::Error`, `?` turns it into a `JsError`.
#[derive(Debug)]
pub struct Mistake(String);

impl From<StoryError> for Mistake {
    fn from(error: StoryError) -> Self {
        Mistake(error.to_string())
    }
}

impl fmt::Display for Mistake {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for Mistake {}
