//! Checks `expect printed` and `expect printed-line` against what Kafka's tool printed on the real cluster.

use lab::answer::{is_printed, output_of, quoted};
use lab::expectation::{ExpectResult, Fact, FactResult, SkipReason};
use lab::recording::Line;
use scenario::language::command::{Command, Line as StoryLine};
use scenario::language::raft::QuorumCommand;
use scenario::language::txn::TxnCommand;
use scenario::printed::Tool;
use scenario::story::Story;

/// Checks the `expect` in `line`: that the last tool printed exactly `wanted`, or with `among_others` at least those
/// lines. `recorded` is the recording so far, and `last_act` numbers its last act (an operation on the cluster).
pub fn check(
    story: &Story,
    line: &StoryLine,
    wanted: &[String],
    among_others: bool,
    recorded: &[Line],
    last_act: u32,
) -> ExpectResult {
    let about = printing_line(story, line).map_or(Vec::new(), |printing| acts_of(printing, recorded));
    let checked = match output_of(recorded, &about) {
        Some((command, printed)) => FactResult::Observed {
            holds: is_printed(&command, &printed, wanted, among_others),
            found: quoted(&printed),
            // This check does not run the engine, so the engine's value is not known.
            engine: None,
        },
        None => FactResult::Skipped {
            not_checked: SkipReason::Unobservable,
            why: Some("no tool of Kafka printed it".into()),
        },
    };
    let fact = Fact { fact: "printed".into(), wanted: quoted(wanted), checked };
    ExpectResult { n: last_act, line: line.at.line, text: line.text.clone(), about, facts: vec![fact] }
}

/// The story line whose output an `expect` checks: the last line before it that prints. If that is `print NAME`, which
/// only shows the output of an earlier request, it is the line that sent this request and named it with `as=NAME`.
fn printing_line<'a>(story: &'a Story, expectation: &StoryLine) -> Option<&'a StoryLine> {
    let mut earlier = story.lines.iter().rev().map(|line| &**line).filter(|line| line.at < expectation.at);
    let last = earlier.find(|line| match &line.command {
        Command::Group(command) => command.command_line().is_some(),
        command => line.tool.is_some() || matches!(command, Command::Print(_) | Command::VerifyReassignment { .. }),
    })?;
    match &last.command {
        Command::Print(Tool::RequestOutput(name)) => earlier.find(|line| request_name(&line.command) == Some(name)),
        _ => Some(last),
    }
}

/// The name that a command gives its request with `as=`.
fn request_name(command: &Command) -> Option<&String> {
    match command {
        Command::Admin(admin) => admin.name.as_ref(),
        Command::Quorum(QuorumCommand::ChangeVoter { name, .. }) => name.as_ref(),
        Command::Txn(TxnCommand::AbortHanging { name, .. } | TxnCommand::ForceTerminate { name, .. }) => Some(name),
        _ => None,
    }
}

/// The numbers of the acts that a story line was recorded as.
fn acts_of(line: &StoryLine, recorded: &[Line]) -> Vec<u32> {
    let numbers = recorded.iter().filter_map(|recorded| match recorded {
        Line::Act(recorded_act) if recorded_act.line == line.at.line => Some(recorded_act.n),
        _ => None,
    });
    numbers.collect()
}
