//! Lists the commands of the story language, for the editor and *Help*.
//!
//! Everything comes from the language's registry, its table of commands, so a new command needs no change here.

use scenario::language::registry::COMMANDS;
use scenario::language::spec::Spec;
use scenario::language::value::{Kind, PURPOSES};
use serde::Serialize;

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct CommandListing {
    /// The command's first words, such as `crash` or `config topic`.
    pub name: String,
    pub help: String,
    /// The first sentence of the help.
    pub summary: String,
    /// The id of that message, by which the page translates it.
    pub summary_id: &'static str,
    /// `crash PROCESS`
    pub usage: String,
}

/// The type of an argument, which decides the control that a form shows.
#[derive(Serialize, Clone, Copy, PartialEq, Eq, Debug)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum ArgKind {
    Broker,
    /// A broker or controller.
    Server,
    Topic,
    Partition,
    Producer,
    Consumer,
    Connection,
    Duration,
    Count,
    /// One of its choices.
    Choice,
    Text,
}

/// Every command, in the order of the registry.
pub fn commands() -> Vec<CommandListing> {
    COMMANDS.iter().map(listing).collect()
}

/// The kinds of traffic that a network fault can be limited to: `fetch`, `heartbeat`, …
pub fn traffic_kinds() -> Vec<String> {
    PURPOSES.iter().map(|(name, _)| (*name).to_string()).collect()
}

fn listing(spec: &Spec) -> CommandListing {
    let summary = help::command(spec.name);
    CommandListing {
        name: spec.name.to_string(),
        help: help::command_in_full(spec.name),
        summary: summary.english.to_string(),
        summary_id: summary.id,
        usage: scenario::language::grammar::usage(spec),
    }
}

pub fn arg_kind(kind: Kind) -> ArgKind {
    match kind {
        Kind::Broker => ArgKind::Broker,
        Kind::Server | Kind::Process => ArgKind::Server,
        Kind::Topic => ArgKind::Topic,
        Kind::Partition => ArgKind::Partition,
        Kind::Producer => ArgKind::Producer,
        Kind::Consumer => ArgKind::Consumer,
        Kind::Links => ArgKind::Connection,
        Kind::Duration => ArgKind::Duration,
        Kind::Count { .. } => ArgKind::Count,
        Kind::Acks | Kind::Isolation | Kind::Bool | Kind::Word(_) => ArgKind::Choice,
        Kind::NewTopic
        | Kind::NewClient
        | Kind::Name
        | Kind::NewLabel
        | Kind::Entity
        | Kind::Focus
        | Kind::Text
        | Kind::Headers
        | Kind::Assignment
        | Kind::Replicas
        | Kind::Ids
        | Kind::Rack
        | Kind::Racks
        | Kind::Side
        | Kind::Amount(_)
        | Kind::StartPosition
        | Kind::OffsetSpec
        | Kind::Subject => ArgKind::Text,
    }
}
