//! Carries out the lines of questions and challenges.
//!
//! A challenge's *ending* is the lines that `finish` plays after the player's moves, before the goal is judged.

use std::sync::Arc;

use replication::base::time::SimTime;
use simulation::act::StepInput;
use simulation::history::Position;

use super::waiting::Task;
use super::{Mark, Outcome, Runner};
use crate::challenge::{Attempt, Challenge};
use crate::facts::{facts_of, holds};
use crate::language::error::{Code, SourceLocation, StoryError};
use crate::language::lesson::{Answer, LessonCommand};

#[derive(Clone, PartialEq, Debug)]
pub struct Question {
    pub id: String,
    pub text: String,
    pub at: Mark,
    pub answers: Vec<Answer>,
    /// Where the run has proved the right answer; `None` until then.
    pub reveal: Option<Mark>,
}

impl Runner {
    pub(super) fn lesson(&mut self, command: &LessonCommand, at: SourceLocation) -> Outcome {
        match command.clone() {
            LessonCommand::Ask { id, question } => {
                let question = Question { id, text: question, at: self.mark(), answers: Vec::new(), reveal: None };
                self.questions.push(question);
            }
            LessonCommand::Answer(answer) => self.questions.last_mut().expect("`ask` came first").answers.push(answer),
            LessonCommand::Reveal => return self.reveal(at),
            part => return self.add_to_challenge(part, at),
        }
        Ok(())
    }

    /// Ends the last question. Fails unless its one right answer holds now, and no wrong one does.
    fn reveal(&mut self, at: SourceLocation) -> Outcome {
        let now = self.mark();
        let question = self.questions.last_mut().expect("`ask` came first");
        if question.answers.len() < 2 || question.answers.iter().filter(|answer| answer.is_right).count() != 1 {
            let expected = "a question has one right answer, and at least one wrong one";
            return Err(StoryError::new(Code::NotPossible, at, format!("reveal {}", question.id), expected));
        }
        for Answer { condition, is_right, at: answer_at, .. } in &question.answers {
            if holds(condition, &self.history, &self.context) != *is_right {
                let found =
                    format!("{} at the reveal in line {}", facts_of(condition, &self.history, &self.context), at.line);
                let expected = match is_right {
                    true => format!("the right answer needs {condition}"),
                    false => "that would make this wrong answer correct".into(),
                };
                return Err(StoryError::new(Code::ExpectationFailed, *answer_at, found, expected));
            }
        }
        question.reveal = Some(now);
        Ok(())
    }

    /// Adds a line such as `move` or `goal` to the challenge, and starts the player's attempt afresh.
    fn add_to_challenge(&mut self, part: LessonCommand, at: SourceLocation) -> Outcome {
        if self.begin != Some(self.mark()) {
            let expected = "a challenge's lines must follow `begin`, before any line that acts or waits";
            return Err(self.cannot_run(at, expected));
        }
        let mut shared = self.attempt.take().map(|attempt| attempt.challenge).unwrap_or_default();
        let challenge = Arc::make_mut(&mut shared);
        match part {
            LessonCommand::Challenge { title, text, is_shortest } => {
                *challenge = Challenge { at, title, text, is_shortest, ..Challenge::default() };
            }
            LessonCommand::Move(allowed) => challenge.moves.push(allowed),
            LessonCommand::Goal(goal) => challenge.goals.push(goal),
            LessonCommand::Hint(hint) => challenge.hints.push(hint),
            LessonCommand::Solution(lines) => challenge.solution.extend(lines),
            LessonCommand::Trap(lines) => challenge.traps.push(lines),
            LessonCommand::Ending(lines) => challenge.ending.extend(lines),
            LessonCommand::Closing(text) => challenge.closing = text,
            LessonCommand::Ask { .. } | LessonCommand::Answer(_) | LessonCommand::Reveal => {}
        }
        self.attempt = Some(Attempt::new(shared));
        self.judge_step();
        Ok(())
    }

    /// Queues the ending, whose lines are all parts of the one line `finish`.
    pub(super) fn finish(&mut self, at: SourceLocation) -> Outcome {
        // Waiting until now is a step that does nothing. Going back before it drops the ending's first caption too.
        self.advance(&StepInput::Wait(SimTime(self.mark().time)), at)?;
        if let Some(attempt) = &self.attempt {
            attempt.challenge.ending.iter().for_each(|line| self.tasks.push_back(Task::Line(line.clone())));
        }
        self.tasks.push_back(Task::CloseEnding);
        Ok(())
    }

    /// Whether an error in a challenge's ending is ignored. The player may already have crashed a broker that the
    /// ending crashes, or prevented what it waits for.
    pub(super) fn is_skipped_by_ending(&self, error: &StoryError) -> bool {
        self.attempt.as_ref().is_some_and(Attempt::is_in_ending)
            && matches!(error.code, Code::NotPossible | Code::NeverHappened | Code::NotSettled)
    }

    /// Evaluates the challenge's goals, if there is a challenge. Called after every step.
    pub(crate) fn judge_step(&mut self) {
        let now = self.mark();
        if let Some(attempt) = &mut self.attempt {
            attempt.observe(&self.history, &self.context, now);
        }
    }

    /// Forgets what was revealed and judged after a position.
    pub(crate) fn cut_lesson_at(&mut self, position: Position) {
        self.questions.retain(|question| question.reveal.is_some_and(|reveal| reveal.position <= position));
        if let Some(attempt) = &mut self.attempt {
            attempt.cut_at(position);
        }
    }
}
