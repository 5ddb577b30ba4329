//! The acts that the narration tells of. They are read from the newest backwards, and only as far as needed, so that
//! the cost of one position does not grow with the number of acts before it.

use scenario::runner::ExecutedLine;
use scenario::session::Session;
use simulation::act::{Operation, StepInput};
use view::timeline::incidental::is_incidental;

/// The acts between the story's `begin` and a position.
#[derive(Clone, Copy)]
pub struct NarratedActs<'a> {
    /// All lines of the run, of which those from `first` up to `end` count.
    lines: &'a [ExecutedLine],
    first: usize,
    end: usize,
}

impl<'a> NarratedActs<'a> {
    /// The user's acts before the session's position, and the story's too if `includes_story`.
    pub fn of(session: &'a Session, includes_story: bool) -> Self {
        let lines = session.executed();
        let begin = session.begin().position;
        let first =
            lines.partition_point(|line| line.from.position < begin || !(includes_story || line.is_user_action));
        NarratedActs { lines, first, end: lines.len() }.before(session.history().position())
    }

    /// Those that begin before `position`.
    pub fn before(self, position: u64) -> Self {
        NarratedActs { end: self.lines[..self.end].partition_point(|line| line.from.position < position), ..self }
    }

    /// Without the lines that the page has added to an act.
    pub fn newest_first(self) -> impl Iterator<Item = &'a ExecutedLine> {
        let is_act = move |index: &usize| self.lines[*index].line.group.acts() && !is_incidental(self.lines, *index);
        (self.first..self.end).rev().filter(is_act).map(move |index| &self.lines[index])
    }
}

/// The last operation of an act, up to the current position.
pub fn last_operation<'a>(session: &'a Session, act: &ExecutedLine) -> Option<&'a Operation> {
    let history = session.history();
    let choices = history.choices().range(act.from.position..act.to.position.min(history.position()));
    choices
        .rev()
        .find_map(|(_, choice)| if let StepInput::Operate(operation) = &choice.act { Some(operation) } else { None })
}
