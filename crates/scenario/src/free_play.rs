//! Free play: the story in which the user does all the acting, and its variants with another topic layout.

use itertools::Itertools;
use simulation::act::DelayPlace;

use crate::language::command::Command;
use crate::language::error::StoryError;
use crate::rebuild::{parse_lines, script_lines, with_key};
use crate::session::Session;
use crate::tools::NO_TOOLS;

pub const STORY: &str = include_str!("../free_play/start.story");
/// The clusters that free play can start from, the smallest first.
pub const CLUSTERS: [&str; 3] =
    [STORY, include_str!("../free_play/partitions.story"), include_str!("../free_play/racks.story")];
const RESTARTED_CAPTION: &str = include_str!("../free_play/restarted_caption.txt");
/// The topic, the consumer and the number of brokers that the story begins with.
pub const TOPIC: &str = "orders";
pub const CONSUMER: &str = "consumer";
const BROKERS: i32 = 3;
/// One for each value of acks. To the user they are all the first, which is the default of a `produce` line.
pub const PRODUCERS: [&str; 3] = ["producer", "producer-acks-1", "producer-acks-0"];

/// Leaves only the first of `PRODUCERS` in a list of processes that has them all.
pub fn merge_producers(names: &mut Vec<String>) {
    if PRODUCERS.iter().all(|producer| names.iter().any(|name| name == producer)) {
        names.retain(|name| !PRODUCERS[1..].contains(&name.as_str()));
    }
}

/// Free play is recognised by the id of its first caption, which survives links and changed settings.
pub fn is_free_play(session: &Session) -> bool {
    session.captions().first().is_some_and(|caption| caption.id == "free-play")
}

/// The steps of the tour that the page has pressed by itself, to open a later lesson.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Preparation {
    pub lesson: u32,
    /// How many of the run's executed lines it takes up.
    pub lines: usize,
}

/// A label follows each prepared press. It is a line of the run, and so survives links, saved work and the story's text,
/// and an undo removes it together with its press.
const PREPARED_LABEL: &str = "prepared-for-lesson-";

impl Preparation {
    /// The line that marks the press before it as prepared. Its position makes the label unique.
    pub fn label_line(lesson: u32, position: u64) -> String {
        format!("label {PREPARED_LABEL}{lesson}-{position}")
    }

    pub fn of(session: &Session) -> Option<Preparation> {
        session.executed().iter().enumerate().rev().find_map(|(index, executed)| {
            let Command::Label(name) = &executed.line.command else { return None };
            let (lesson, _) = name.strip_prefix(PREPARED_LABEL)?.split_once('-')?;
            Some(Preparation { lesson: lesson.parse().ok()?, lines: index + 1 })
        })
    }
}

/// About the delay that the story sets between brokers, in µs.
pub const BROKER_DELAY: u64 = 180_000;

/// No delay of free play's own is longer than this, in µs.
pub const MAX_USUAL_DELAY: u64 = 200_000;

/// A `slow` line. `by` is a duration as a story writes it, and `place` is usually `Session::delay_place`.
pub fn slow_line(connection: &str, by: &str, place: DelayPlace) -> String {
    format!("slow {connection} by={by}{}", place_argument(place))
}

fn place_argument(place: DelayPlace) -> &'static str {
    if place == DelayPlace::Wire { " where=wire" } else { " where=sender" }
}

/// Gives `BROKER_DELAY` to a connection, or to all those of a broker.
pub fn delay_line(connection: &str, place: DelayPlace) -> String {
    slow_line(connection, &format!("{BROKER_DELAY}us"), place)
}

/// The story with these replicas for each partition of its topic, and as many brokers as they need. Its caption says
/// why the run has started again, and its delays are at `place`.
pub fn restarted(assignment: &[Vec<i32>], min_insync_replicas: i32, place: DelayPlace) -> Result<String, StoryError> {
    let brokers = assignment.iter().flatten().fold(BROKERS, |highest, id| highest.max(*id));
    let assignment = assignment.iter().map(|replicas| replicas.iter().join(",")).join("/");
    let mut added_delays = (BROKERS + 1..=brokers).map(|id| delay_line(&format!("b{id}"), place));
    let written = script_lines(STORY);
    let mut lines = Vec::new();
    for (text, line) in written.iter().zip(parse_lines(&written, NO_TOOLS)?) {
        let edited = match line.as_ref().map(|line| &line.command) {
            Some(Command::Cluster(_)) => with_key(text, "brokers", &brokers.to_string())?,
            // Its only request to the controller creates the topic.
            Some(Command::Admin(_)) => {
                let text = with_key(text, "assignment", &assignment)?;
                with_key(&text, "min.insync.replicas", &min_insync_replicas.to_string())?
            }
            Some(Command::Produce(_)) => with_key(text, "partition", "0")?,
            // The delays of the added brokers go before the first of the others, which then override them.
            Some(Command::Slow { .. }) => {
                lines.extend(&mut added_delays);
                let plain = text.trim_end_matches(place_argument(DelayPlace::Wire));
                format!("{plain}{}", place_argument(place))
            }
            Some(Command::Say { .. }) => RESTARTED_CAPTION.trim_end().to_string(),
            _ => text.clone(),
        };
        lines.push(edited);
    }
    Ok(lines.join("\n") + "\n")
}
