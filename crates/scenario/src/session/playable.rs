//! The part of a stored run that still plays.
//!
//! A correction of the model can make a line of an old link or of saved work fail. The run is then played up to that
//! line. The line and all that follow it become comments, so the text still runs and nothing of it is lost.

use super::Session;
use super::loader::SessionLoader;
use super::user_actions::OpenOptions;
use crate::language::error::{Code, StoryError};
use crate::story::{split_recorded, text_lines};
use crate::tools::Tools;

/// Cutting a story can expose an earlier error: one of running after one of parsing, or a question without its answers.
/// This many cuts are tried.
const MAX_CUTS: usize = 4;

/// A story and user actions that open without an error.
#[derive(Clone, PartialEq, Debug)]
pub struct PlayablePart {
    pub text: String,
    pub user_actions: String,
    /// `None` if the user's actions leave the story before the line that fails, so that the whole run plays.
    pub failed: Option<FailedLine>,
}

#[derive(Clone, PartialEq, Debug)]
pub struct FailedLine {
    /// Its number in `PlayablePart::text`, from 1.
    pub number: u32,
    /// The line as it was written.
    pub text: String,
    pub error: StoryError,
}

/// Fails if nothing can be played, or if the run exceeds the work limit.
pub fn playable_part(text: &str, options: OpenOptions<'_>, tools: Tools) -> Result<PlayablePart, StoryError> {
    let options = OpenOptions { until: 0, ..options };
    let actions = Vec::from_iter(options.user_actions.lines());
    let (mut session, story, failed) = play_story(text, options, tools)?;
    if failed.is_some() && !session.contains_anchor(options.user_actions) {
        // The actions were done in the part that is not played.
        return Ok(PlayablePart { text: story + &commented_out(&actions), user_actions: String::new(), failed });
    }

    let mut loader = SessionLoader::new(&story, options, tools)?;
    let error = match loader.advance(u64::MAX) {
        Ok(_) => return Ok(PlayablePart { text: story, user_actions: options.user_actions.into(), failed: None }),
        Err(error) if error.code == Code::TooMuchWork => return Err(error),
        Err(error) => error,
    };
    // The actions before the failed one become lines of the story, so that the text has all lines in their order.
    let (played, rest) = actions.split_at((actions.len() - loader.actions_left()).saturating_sub(1));
    let text = Session::open_with(&story, OpenOptions { user_actions: &played.join("\n"), ..options }, tools)?.text();
    let number = text_lines(&text).len() as u32 + 1;
    let failed = FailedLine { number, text: rest.first().copied().unwrap_or_default().into(), error };
    // A line may work as an action but not in a story, such as a caption's second `show`.
    let (_, text, earlier) = play_story(&(text + &commented_out(rest)), options, tools)?;
    Ok(PlayablePart { text, user_actions: String::new(), failed: earlier.or(Some(failed)) })
}

/// Plays the story alone up to its first failing line. Returns its session, and its text with the rest commented out.
fn play_story(
    text: &str,
    options: OpenOptions<'_>,
    tools: Tools,
) -> Result<(Session, String, Option<FailedLine>), StoryError> {
    let options = OpenOptions { user_actions: "", ..options };
    let lines = text_lines(split_recorded(text).0);
    let mut story = text.to_string();
    let mut failed: Option<FailedLine> = None;
    let mut cuts = 0;
    loop {
        let error = match Session::open_with(&story, options, tools) {
            Ok(session) => return Ok((session, story, failed)),
            Err(error) if error.code == Code::TooMuchWork => return Err(error),
            Err(error) => error,
        };
        let (played, rest) = lines.split_at((error.line as usize).saturating_sub(1).min(lines.len()));
        if played.is_empty() || cuts == MAX_CUTS {
            // Without its `cluster` line a story has no cluster, which is not the reason to give.
            return Err(failed.map_or(error, |failed| failed.error));
        }
        story = format!("{}\n{}", played.join("\n"), commented_out(rest));
        failed = Some(FailedLine {
            number: error.line,
            text: rest.first().copied().unwrap_or_default().trim().into(),
            error,
        });
        cuts += 1;
    }
}

fn commented_out(lines: &[&str]) -> String {
    lines.iter().map(|line| format!("# {line}").trim_end().to_string() + "\n").collect()
}
