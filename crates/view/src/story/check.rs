//! Checks a story for a documentation build: its expectations, its questions, challenge or sweep, and every invariant
//! after every step.

use kafka_tools::TOOLS;
use scenario::checking::{lesson, unexpected, violation_at_step};
use scenario::language::error::{Code, SourceLocation, StoryError as LanguageError};
use scenario::recording::recording;
use scenario::runner::run;
use scenario::story::Story;

use crate::story::{StoryError, story_error};

/// Runs a story and returns its output, or the first thing that fails. A story's file keeps that output below a line
/// `---`.
pub fn check_story(text: &str) -> Result<String, StoryError> {
    output_of(text).map_err(|error| story_error(&error))
}

fn output_of(text: &str) -> Result<String, LanguageError> {
    let story = Story::parse(text, TOOLS)?;
    let sweep_checked = scenario::sweep::check_first(&story)?;
    let mut runner = run(&story)?;
    if let Some((position, violation)) = unexpected(&story, &mut runner.history).first() {
        // A broken invariant belongs to the run, not to one line, so it is reported at line 1, column 1.
        let found = format!("at {}", violation_at_step(runner.history.world(), *position, violation));
        let expected = format!("if the story means to show that, add: expect finding {}", violation.invariant);
        return Err(LanguageError::new(Code::ExpectationFailed, SourceLocation::START, found, expected));
    }
    lesson::check(&story)?;
    sweep_checked?;
    Ok(recording(&mut runner, story.traces_all()))
}
