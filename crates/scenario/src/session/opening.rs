//! Opens a session in slices, so that a page can draw and answer between them.
//!
//! Three things are played in turn: the story, what a person did in it, and the time up to the moment that is to be shown.
//! New lines in an open session are played the same way.

use std::iter::Enumerate;
use std::sync::Arc;
use std::vec::IntoIter;

use super::Session;
use super::by_hand::Wanted;
use crate::effort::Effort;
use crate::language::command::{Command, Line};
use crate::language::error::{Code, StoryError};
use crate::language::limits;
use crate::story::Story;

/// In the estimate of progress, a line weighs as much as this much model time, in µs.
const LINE_WEIGHT: u64 = 1_000_000;
/// What starting a line counts for, in the units of `History::cost`. A line may take time without taking a step.
const LINE_COST: u64 = 50;

#[derive(Debug)]
pub struct Opening {
    session: Session,
    story: IntoIter<Arc<Line>>,
    /// The lines of `story` are a new act of the user.
    is_act: bool,
    /// The model time at the start, in µs.
    start_time: u64,
    by_hand: Enumerate<IntoIter<String>>,
    /// In µs since the story's begin; taken when its turn comes.
    until: Option<u64>,
    /// The bound on work for a shipped story, which applies only once the story itself is played.
    effort_after_story: Option<Effort>,
    lines: u64,
    /// The model time that the text asks for outright, in µs.
    planned_time: u64,
}

impl Opening {
    /// Parses the story. Nothing is played yet.
    pub fn new(text: &str, wanted: Wanted<'_>) -> Result<Opening, StoryError> {
        let story = Story::parse(text)?;
        if text.len() + wanted.by_hand.len() > limits::TEXT_BYTES {
            let found = format!("{} bytes", text.len() + wanted.by_hand.len());
            let expected = format!("a story has at most {} bytes", limits::TEXT_BYTES);
            return Err(StoryError::new(Code::TextTooLong, (1, 1), found, expected));
        }
        let mut session = Session::unplayed(text, &story);
        let Wanted { is_shipped, .. } = wanted;
        session.runner.effort = Effort::new(wanted.most_work.filter(|_| !is_shipped));
        let by_hand = Vec::from_iter(wanted.by_hand.lines().map(String::from));
        let opening = Opening::of_lines(session, story.lines, false);
        Ok(Opening {
            lines: opening.lines + by_hand.len() as u64,
            by_hand: by_hand.into_iter().enumerate(),
            until: Some(wanted.until),
            effort_after_story: is_shipped.then(|| Effort::new(wanted.most_work)),
            planned_time: opening.planned_time.max(wanted.until).min(limits::MODEL_TIME),
            ..opening
        })
    }

    pub(super) fn of_lines(session: Session, lines: Vec<Arc<Line>>, is_act: bool) -> Opening {
        let start_time = session.runner.mark().time;
        let planned_time = lines.iter().fold(0u64, |planned, line| match line.command {
            Command::Run(time) => planned.saturating_add(time),
            Command::RunTo { time, .. } => planned.max(time.saturating_sub(start_time)),
            _ => planned,
        });
        Opening {
            session,
            lines: lines.len() as u64,
            story: lines.into_iter(),
            is_act,
            start_time,
            by_hand: Vec::new().into_iter().enumerate(),
            until: None,
            effort_after_story: None,
            planned_time: planned_time.min(limits::MODEL_TIME),
        }
    }

    /// Plays about `work` units (see `History::cost`). Returns whether everything is played.
    pub fn advance(&mut self, work: u64) -> Result<bool, StoryError> {
        let mut left = work;
        while left > 0 {
            let before = self.session.history().cost();
            if !self.session.runner.resume(before.saturating_add(left))? {
                break;
            }
            if !self.start_next()? {
                return Ok(true);
            }
            left = left.saturating_sub(LINE_COST + self.session.history().cost().saturating_sub(before));
        }
        Ok(false)
    }

    /// Returns whether there was something left to start.
    fn start_next(&mut self) -> Result<bool, StoryError> {
        let session = &mut self.session;
        if let Some(line) = self.story.next() {
            return session.runner.start_line(line, self.is_act).map(|()| true);
        }
        if let Some(effort) = self.effort_after_story.take() {
            session.runner.effort = effort;
        }
        match self.by_hand.next() {
            Some((0, anchor)) => session.go_to_anchor(1, &anchor)?,
            Some((n, text)) => session.start_again(n as u32 + 1, &text)?,
            None => {
                let Some(until) = self.until.take() else { return Ok(false) };
                // Everything that is due up to that time, without a step that only moves the clock.
                let after = session.begin().time.saturating_add(until).saturating_add(1);
                session.runner.queue_run_to(after, Some(0))?;
            }
        }
        Ok(true)
    }

    /// An estimate in percent. A run that is heading for the limit on steps reaches 100 there.
    pub fn progress(&self) -> u32 {
        let mark = self.session.runner.mark();
        let lines_started = self.lines - (self.story.len() + self.by_hand.len()) as u64;
        let done = lines_started * LINE_WEIGHT + (mark.time - self.start_time).min(self.planned_time);
        let all = (self.lines + 1) * LINE_WEIGHT + self.planned_time;
        (100 * done / all).max(100 * mark.position / limits::STEPS) as u32
    }

    /// Plays whatever is left.
    pub fn finish(mut self) -> Result<Session, StoryError> {
        self.advance(u64::MAX)?;
        self.session.runner.effort = Effort::new(None);
        Ok(self.session)
    }
}
