//! An interactive run of a story, as the page holds it.
//!
//! Opening plays the whole story. Acting runs one line at a position and drops the future; clone the session first to
//! keep it. A session can always be written as text: the story's lines that ran, the user's lines, and `run to` lines
//! that place them. That text reproduces the run step for step.

use std::sync::Arc;

use simulation::act::Act;
use simulation::history::{History, Position};

use self::opening::Opening;
use crate::challenge::Attempt;
use crate::language::command::{Command, Line};
use crate::language::declared::Declared;
use crate::language::error::{Code, StoryError};
use crate::language::value::print_duration;
use crate::language::{limits, line};
use crate::printed::{Printout, Tool};
use crate::runner::{Caption, Done, Mark, Question, Runner, run};
use crate::story::{Story, split_recorded, text_lines};

pub mod by_hand;
pub mod console;
pub mod opening;

/// Steps that one call of `run_on` or `reach` takes at most.
const STEPS_AT_ONCE: u64 = 10_000;

#[derive(Clone, Debug)]
pub struct Session {
    /// The story as it was typed, with its comments and blank lines.
    script: Arc<str>,
    /// How many of its lines are commands.
    commands: usize,
    runner: Runner,
    declared: Declared,
}

impl Session {
    /// Plays a story to its end.
    pub fn open(text: &str) -> Result<Session, StoryError> {
        let story = Story::parse(text)?;
        Ok(Session { runner: run(&story)?, ..Session::unplayed(text, &story) })
    }

    fn unplayed(text: &str, story: &Story) -> Session {
        let (script, _) = split_recorded(text);
        Session {
            script: script.into(),
            commands: story.lines.len(),
            runner: Runner::for_story(story),
            declared: story.declared.clone(),
        }
    }

    pub fn history(&self) -> &History {
        &self.runner.history
    }

    /// To seek in it. Acting goes by `act`.
    pub fn history_mut(&mut self) -> &mut History {
        &mut self.runner.history
    }

    pub fn captions(&self) -> &[Caption] {
        &self.runner.captions
    }

    pub fn questions(&self) -> &[Question] {
        &self.runner.questions
    }

    /// `None` if the story is no challenge.
    pub fn attempt(&self) -> Option<&Attempt> {
        self.runner.attempt.as_ref()
    }

    /// Where the story begins to be shown; its time is time zero.
    pub fn begin(&self) -> Mark {
        self.runner.begin.unwrap_or(Mark { position: 0, time: 0 })
    }

    /// The last position played so far.
    pub fn end(&mut self) -> Mark {
        let end = self.runner.history.end();
        let time = self.runner.history.world_at(end).cluster.now.0;
        Mark { position: end, time }
    }

    /// Lines that did something to the cluster, in order.
    pub fn acts(&self) -> impl Iterator<Item = &Done> {
        self.runner.done.iter().filter(|done| done.line.group.acts())
    }

    /// What a line such as `describe` prints at the position the history is at. Nothing is done by it.
    pub fn printing(&self, text: &str) -> Result<Tool, StoryError> {
        match line(1, text, &mut self.declared.clone())? {
            Some(Line { command: Command::Print(tool), tool: None, .. }) => Ok(tool),
            _ => {
                let expected = "expected a line that prints, such as describe";
                Err(StoryError::new(Code::NotPossible, (1, 1), format!("print {text}"), expected))
            }
        }
    }

    pub fn print(&mut self, tool: &Tool) -> Printout {
        self.runner.print(tool)
    }

    /// Does story lines at a position, all or none. If that is in the past, what lay ahead is gone. Returns the new end.
    pub fn act(&mut self, position: Position, text: &str) -> Result<Mark, StoryError> {
        *self = self.start_act(position, text)?.finish()?;
        Ok(self.runner.mark())
    }

    /// Like `act`, but on a copy, which the caller plays slice by slice.
    pub fn start_act(&self, position: Position, text: &str) -> Result<Opening, StoryError> {
        let position = self.between_lines(position.clamp(self.begin().position, self.runner.history.end()));
        let mut next = self.clone();
        next.go_back(position);
        let mut lines = Vec::new();
        for text in text.trim_end_matches('\n').split('\n') {
            let Some(line) = line(1, text, &mut next.declared)? else {
                return Err(StoryError::new(Code::UnknownCommand, (1, 1), "\"\"", "expected a story line"));
            };
            Session::may_be_done_by_hand(&line)?;
            lines.push(Arc::new(line));
        }
        Ok(Opening::of_lines(next, lines, true))
    }

    fn may_be_done_by_hand(line: &Line) -> Result<(), StoryError> {
        if !matches!(line.command, Command::Begin | Command::TraceAll | Command::Lesson(_)) {
            return Ok(());
        }
        Err(StoryError::new(
            Code::NotPossible,
            line.at,
            format!("run {}", line.text),
            "it is allowed only in the story text",
        ))
    }

    /// A line of several steps is atomic: a position inside it moves to its end.
    fn between_lines(&self, position: Position) -> Position {
        let within = self.acts().find(|done| done.from.position < position && position < done.to.position);
        within.map_or(position, |done| done.to.position)
    }

    /// Plays on beyond the end, at most for so much model time and a bounded number of steps. Returns the new end.
    pub fn run_on(&mut self, micros: u64) -> Mark {
        let end = self.end();
        self.play_on(end.time.saturating_add(micros), Position::MAX)
    }

    /// Plays on until so many steps have been played, within the same bound. Returns the new end.
    pub fn reach(&mut self, position: Position) -> Mark {
        self.play_on(u64::MAX, position)
    }

    fn play_on(&mut self, until: u64, last: Position) -> Mark {
        let history = &mut self.runner.history;
        history.seek(history.end());
        let until = until.min(limits::MODEL_TIME);
        let last = last.min(history.end() + STEPS_AT_ONCE).min(limits::STEPS);
        let runner = &mut self.runner;
        let is_due = |history: &History| history.world().cluster.next_due_at().is_some_and(|due| due.0 <= until);
        while runner.history.position() < last && is_due(&runner.history) {
            runner.history.advance(&Act::Due);
            runner.judge_step();
        }
        runner.mark()
    }

    /// The run as a story: the text as it was typed, as far as the run follows it, and then what was done by hand.
    pub fn text(&mut self) -> String {
        let done = &self.runner.done;
        let (scripted, by_hand) = done.split_at(done.partition_point(|done| !done.by_hand));
        let kept = if scripted.len() == self.commands {
            usize::MAX
        } else {
            scripted.last().map_or(0, |done| done.line.at.0 as usize)
        };
        let mut lines: Vec<String> = text_lines(&self.script).take(kept).map(String::from).collect();
        lines.extend(by_hand.iter().map(|done| done.line.text.clone()));
        let end = self.runner.history.end();
        lines.extend(self.place(end));
        lines.push(String::new());
        lines.join("\n")
    }

    /// The line that goes on from the last line done to a position; none if that is where it ended.
    fn place(&mut self, position: Position) -> Option<String> {
        let last = self.runner.done.last().map_or(Mark { position: 0, time: 0 }, |done| done.to);
        if position <= last.position {
            return None;
        }
        let history = &mut self.runner.history;
        let time = history.world_at(position).cluster.now.0;
        let at_that_time = (last.position..position)
            .rev()
            .take_while(|before| *before > last.position && history.world_at(*before).cluster.now.0 == time);
        let steps = 1 + at_that_time.count();
        let since_begin = time.saturating_sub(self.begin().time);
        Some(format!("run to {} steps={steps}", print_duration(since_begin)))
    }

    /// Goes back to a position, as if nothing had been done after it. Returns the new end.
    pub fn undo_to(&mut self, position: Position) -> Mark {
        let position = position.clamp(self.begin().position, self.runner.history.end());
        self.go_back(self.between_lines(position));
        self.runner.mark()
    }

    /// Goes to a position and forgets what lies ahead.
    fn go_back(&mut self, position: Position) {
        let runner = &mut self.runner;
        runner.history.cut_at(position);
        runner.done.retain(|done| done.to.position <= position);
        runner.cut_captions_at(position);
        runner.cut_lesson_at(position);
        runner.paces.retain(|(at, _)| at.position <= position);
        self.declared = declared(&self.runner.done);
        let declared = &self.declared;
        self.runner.memory.labels.retain(|name, _| declared.labels.contains(name));
        self.runner.memory.requests.retain(|request| request.at < position);
        if let Some(text) = self.place(position) {
            let line = line(1, &text, &mut self.declared).ok().flatten().expect("it was just written");
            let from = self.runner.done.last().map_or(Mark { position: 0, time: 0 }, |done| done.to);
            let (to, by_hand, printed) = (self.runner.mark(), true, None);
            self.runner.done.push(Done { line: Arc::new(line), from, to, by_hand, printed });
        }
    }
}

/// What lines have declared, all together.
fn declared(done: &[Done]) -> Declared {
    let mut declared = Declared::default();
    for done in done {
        line(1, &done.line.text, &mut declared).expect("it was read before");
    }
    declared
}
