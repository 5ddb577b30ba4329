//! The user's actions in a story, as a separate text. A shared link holds this text beside the story.
//!
//! The first line is an anchor such as `run to 3.2s steps=2`: the model time at which the user first acted. It is a
//! time and not a line number, so that a link stays valid when the story gets another caption. `steps` counts the steps
//! taken at exactly that microsecond. The user's lines follow, in the story language.

use replication::base::time::SimTime;
use simulation::history::Position;

use crate::language::command::Command;
use crate::language::error::{Code, SourceLocation, StoryError};
use crate::language::line;
use crate::language::value::print_duration;
use crate::runner::Mark;
use crate::session::Session;
use crate::session::loader::SessionLoader;
use crate::story::check_line_number;
use crate::tools::Tools;

/// What to play after the story itself, and the limit on work.
#[derive(Clone, Copy, Default, Debug)]
pub struct OpenOptions<'a> {
    /// The user's actions, as `Session::user_actions` returns them.
    pub user_actions: &'a str,
    /// The run is extended to this time, in µs since the story's `begin`.
    pub until: u64,
    /// The limit in units of `WorkBudget`; unlimited if `None`.
    pub work_limit: Option<u64>,
    /// A shipped story is trusted, so only what comes after it counts towards `work_limit`.
    pub is_shipped: bool,
}

impl Session {
    /// Plays a story, replays the user's actions and extends the run, all within the work limit.
    pub fn open_with(text: &str, options: OpenOptions<'_>, tools: Tools) -> Result<Session, StoryError> {
        SessionLoader::new(text, options, tools)?.finish()
    }

    /// The user's actions as text. Opening the story with that text reproduces this run up to the last action.
    pub fn user_actions(&mut self) -> String {
        let first = self.runner.executed.iter().position(|executed| executed.is_user_action);
        let Some(first) = first else { return String::new() };
        let executed = &self.runner.executed[first];
        // If the user's first line is a `run to` that ends on a step, the anchor replaces it. Without `steps`, the line
        // moves the clock to a time between two steps, which the story's own run does not have.
        let is_run_to = matches!(executed.line.command, Command::RunTo { steps: Some(_), .. });
        let (at, skipped) = if is_run_to { (executed.to, 1) } else { (executed.from, 0) };
        let mut lines = vec![self.anchor(at)];
        lines.extend(self.user_lines_from(first + skipped).map(String::from));
        lines.join("\n")
    }

    /// The anchor line that leads to this point.
    fn anchor(&mut self, at: Mark) -> String {
        let steps = at.position - self.last_before(at.time);
        let since_begin = at.time.saturating_sub(self.begin().time);
        format!("run to {} steps={steps}", print_duration(since_begin))
    }

    /// The last position whose time is before `time`, or 0 if there is none.
    fn last_before(&mut self, time: u64) -> Position {
        let Some(before) = time.checked_sub(1) else { return 0 };
        let history = &mut self.runner.history;
        let original_position = history.position();
        history.seek_time(SimTime(before));
        let found = history.position();
        history.seek(original_position);
        found
    }

    /// The time of an anchor line, in µs since the run began, and its `steps`.
    pub(super) fn parse_anchor(&self, number: u32, text: &str) -> Result<(u64, u64), StoryError> {
        let anchor = line(number, text, &mut self.declared.clone())?;
        if let Some(Command::RunTo { time, steps }) = anchor.map(|anchor| anchor.command) {
            return Ok((self.begin().time + time, steps.unwrap_or(1)));
        }
        let expected = "recorded actions begin with a line such as run to 3.2s steps=1";
        Err(StoryError::new(Code::NotPossible, SourceLocation::new(number, 1), format!("replay {text}"), expected))
    }

    /// Whether these actions begin within what has been played.
    pub(super) fn contains_anchor(&mut self, user_actions: &str) -> bool {
        let anchor = self.parse_anchor(1, user_actions.lines().next().unwrap_or_default());
        let Ok((time, steps)) = anchor else { return false };
        let end = self.end();
        let is_within = time < end.time || self.last_before(time).saturating_add(steps) <= end.position;
        self.runner.begin.is_some() && time <= end.time && is_within
    }

    /// Goes to the point that the anchor line `text` names, and drops the rest of the story. `number` is the line
    /// number for errors.
    pub(super) fn go_to_anchor(&mut self, number: u32, text: &str) -> Result<(), StoryError> {
        let (time, steps) = self.parse_anchor(number, text)?;
        let end = self.end();
        // The anchor's `steps` count from the last position before its time.
        let base = if time > end.time { end.position } else { self.last_before(time) };
        let position = base.saturating_add(steps);
        // No step has the anchor's time, so the user acted between two steps. Version 0.1.0 wrote such anchors, and a
        // correction of the model can move a step away.
        if steps > 0 && time > self.begin().time && self.has_no_step_at(time, base) {
            self.go_back(self.between_lines(base));
            return self.replay_line(number, &format!("run to {}us", time - self.begin().time));
        }
        if position <= end.position {
            // Stay at the anchor's time, even if the link is from another version of the engine that took more steps
            // then.
            let last = self.last_before(time + 1);
            self.go_back(self.between_lines(position.min(last).max(self.begin().position)));
            return Ok(());
        }
        // The anchor lies beyond the story's end, so run on to it.
        self.go_back(end.position);
        let more = position - end.position;
        let place = format!("run to {} steps={more}", print_duration(time - self.begin().time));
        self.replay_line(number, &place)
    }

    /// Whether the step after the position `before` comes later than `time`, or never.
    fn has_no_step_at(&mut self, time: u64, before: Position) -> bool {
        let history = &mut self.runner.history;
        if before < history.end() {
            return history.world_at(before + 1).cluster.now.0 > time;
        }
        history.world_at(before).cluster.next_due_at().is_none_or(|due| due.0 > time)
    }

    /// Starts to replay one of the user's lines.
    pub(super) fn replay_line(&mut self, number: u32, text: &str) -> Result<(), StoryError> {
        check_line_number(number)?;
        let Some(line) = line(number, text, &mut self.declared)? else {
            self.comments.push((self.runner.executed.len(), text.into()));
            return Ok(());
        };
        Session::check_user_action(&line)?;
        self.runner.start_line(line.into(), true)
    }
}
