//! Lists the commands of the story language, with their arguments and settings, for the editor and for programs.
//!
//! Everything comes from the language's registry, its table of commands, so a new command needs no change here. The
//! fields that serde renames keep the names that they were released with.

use replication::base::config::Setting;
use scenario::language::command::Group;
use scenario::language::registry::COMMANDS;
use scenario::language::spec::{Arg, Presence, Spec};
use scenario::language::value::{Kind, PURPOSES};
use serde::Serialize;

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct CommandListing {
    /// The command's first words, such as `crash` or `config topic`.
    pub name: String,
    /// The chapter of the story reference, such as `Processes and disks`.
    pub chapter: String,
    /// The menus that offer it, if any.
    pub menus: Vec<MenuListing>,
    pub help: String,
    /// The first sentence of the help.
    pub summary: String,
    /// The id of that message, by which the page translates it.
    pub summary_id: &'static str,
    /// `crash PROCESS`
    pub usage: String,
    #[serde(rename = "words")]
    pub positional: Vec<ArgListing>,
    /// The `key=value` arguments.
    #[serde(rename = "keys")]
    pub named: Vec<ArgListing>,
    /// Kafka settings it takes as `key=value`s.
    pub settings: Vec<SettingListing>,
}

/// One menu that offers a command.
#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct MenuListing {
    /// `broker`, `connection`, `partition`, `topic`, `producer`, `consumer` or `cluster`.
    pub of: String,
    pub label: String,
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ArgListing {
    pub name: String,
    pub kind: ArgKind,
    #[serde(rename = "must")]
    pub is_required: bool,
    /// It accepts one or more values.
    #[serde(rename = "many")]
    pub is_repeated: bool,
    /// A description of the expected value.
    pub describe: String,
    /// Further help; may be empty.
    pub help: String,
    /// The allowed values, if they are a fixed set.
    pub choices: Vec<String>,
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

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SettingListing {
    /// Kafka's name.
    pub name: String,
    /// Kafka's default; may be empty.
    pub default: String,
    pub meaning: String,
    /// The allowed values, if they are a fixed set.
    pub choices: Vec<String>,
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
    let menus = spec.menu.targets.iter().map(|target| MenuListing {
        of: target.name().to_string(),
        label: help::menu_entry(spec.name, target.name()).english.to_string(),
    });
    let summary = help::command(spec.name);
    let chapter = Group::ALL.iter().find(|(group, _)| *group == spec.group);
    CommandListing {
        name: spec.name.to_string(),
        chapter: chapter.map_or("", |(_, title)| title).to_string(),
        menus: menus.collect(),
        help: help::command_in_full(spec.name),
        summary: summary.english.to_string(),
        summary_id: summary.id,
        usage: scenario::language::grammar::usage(spec),
        positional: spec.positional.iter().map(argument).collect(),
        named: spec.named.iter().map(argument).collect(),
        settings: spec.extra.settings().iter().map(setting).collect(),
    }
}

fn argument(arg: &Arg) -> ArgListing {
    ArgListing {
        name: arg.name.to_string(),
        kind: arg_kind(arg.kind),
        is_required: arg.presence != Presence::Optional,
        is_repeated: arg.presence == Presence::Repeated,
        describe: arg.kind.describe(),
        help: help::argument(arg.help_id).english.to_string(),
        choices: arg.kind.choices().iter().map(ToString::to_string).collect(),
    }
}

pub(crate) fn arg_kind(kind: Kind) -> ArgKind {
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

fn setting(setting: &Setting) -> SettingListing {
    let choices = kafka_settings::choices(setting.kind).iter();
    SettingListing {
        name: setting.name.to_string(),
        default: setting.default.to_string(),
        meaning: help::setting(setting.name, setting.scope).english.to_string(),
        choices: choices.map(|word| (*word).to_string()).collect(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_menu_offers_what_the_registry_says() {
        let commands = commands();
        let crash = commands.iter().find(|command| command.name == "crash").unwrap();
        assert_eq!(crash.menus[0].of, "broker");
        assert_eq!(crash.positional[0].kind, ArgKind::Server);
        let elect = commands.iter().find(|command| command.name == "elect").unwrap();
        assert_eq!(elect.positional[0].choices, ["preferred", "unclean"]);
        let config = commands.iter().find(|command| command.name == "config topic").unwrap();
        assert!(config.settings.iter().any(|setting| setting.name == "min.insync.replicas"));
    }

    #[test]
    fn story_only_commands_are_in_no_menu() {
        let commands = commands();
        let menus = |name: &str| commands.iter().find(|command| command.name == name).unwrap().menus.len();
        assert_eq!((menus("expect"), menus("say"), menus("cluster")), (0, 0, 0));
        let crash = commands.iter().find(|command| command.name == "crash").unwrap();
        assert!(crash.positional[0].is_repeated);
    }
}
