//! The shape of a command's definition (`Spec`), and the parsed arguments that its `build` function gets (`Args`).

use std::sync::Arc;

use replication::base::config::{Acks, Isolation, Setting};
use replication::base::id::BrokerId;
use replication::base::sort::sort_by_key;
use replication::message::application::StartPosition;

use super::command::{Command, Group, Lab};
use super::condition::Condition;
use super::declared::Declarations;
use super::error::{SourceLocation, StoryError};
use super::menu::Menu;
use super::rejectable;
use super::value::{Kind, LinksName, NodeName, PartitionName, Value};

/// The definition of one argument.
#[derive(Clone, Copy, Debug)]
pub struct Arg {
    pub name: &'static str,
    pub kind: Kind,
    pub presence: Presence,
    /// The id of its message for `help::argument`. Empty if its name and kind say enough.
    pub help_id: &'static str,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Presence {
    Required,
    Optional,
    /// One or more. It takes the remaining words, except for a last one that a required argument after it needs.
    Repeated,
}

/// The `key=value` arguments that a command takes besides those in `Spec::named`.
#[derive(Clone, Copy, Debug)]
pub enum Extra {
    Nothing,
    /// Kafka settings, by Kafka's names.
    Settings(&'static [&'static [Setting]]),
    /// Facts about the line's subject, such as `leader=1` in `expect orders-0 leader=1`.
    Facts,
    /// A reassignment plan: partitions with their target replicas.
    Plan,
}

impl Extra {
    /// The lists of settings; none unless this is `Settings`.
    pub fn registries(self) -> &'static [&'static [Setting]] {
        match self {
            Extra::Settings(registries) => registries,
            Extra::Nothing | Extra::Facts | Extra::Plan => &[],
        }
    }

    pub fn has_setting(self, name: &str) -> bool {
        self.registries().iter().any(|settings| settings.iter().any(|setting| setting.name == name))
    }

    /// The settings, each once, in the order of their names.
    pub fn settings(self) -> Vec<Setting> {
        let mut settings = self.registries().concat();
        // The rack is set by `racks=`. A setting shared by brokers and controller is listed once.
        settings.retain(|setting| setting.name != "broker.rack");
        sort_by_key(&mut settings, |setting| setting.name);
        settings.dedup_by_key(|setting| setting.name);
        settings
    }
}

pub type BuildResult = Result<Command, StoryError>;

/// The definition of one command. The crate `help` has its help and its labels in menus.
#[derive(Clone, Copy, Debug)]
pub struct Spec {
    pub name: &'static str,
    /// The chapter of the manual, which also says whether the command changes the cluster.
    pub group: Group,
    pub positional: &'static [Arg],
    /// The `key=value` arguments.
    pub named: &'static [Arg],
    pub extra: Extra,
    /// A line that uses it. The manual shows it and a test parses it.
    pub example: &'static str,
    pub menu: Menu,
    /// Whether the lab, which runs stories on a real Kafka, runs, skips or rejects the command.
    pub lab: Lab,
    /// Turns the parsed arguments into a command, and declares the names that the line introduces.
    pub build: fn(&mut Args<'_>) -> BuildResult,
}

pub const fn required(name: &'static str, kind: Kind, help_id: &'static str) -> Arg {
    Arg { name, kind, presence: Presence::Required, help_id }
}

pub const fn optional(name: &'static str, kind: Kind, help_id: &'static str) -> Arg {
    Arg { name, kind, presence: Presence::Optional, help_id }
}

pub const fn repeated(name: &'static str, kind: Kind, help_id: &'static str) -> Arg {
    Arg { name, kind, presence: Presence::Repeated, help_id }
}

/// An integer from `least` to `most`, both included.
pub const fn count(least: i64, most: i64) -> Kind {
    Kind::Count { least, most }
}

/// The parsed arguments of one line. A command's `build` function takes them out by the names in its `Spec`.
#[derive(Debug)]
pub struct Args<'a> {
    /// Where the command begins.
    pub at: SourceLocation,
    pub command: &'static Spec,
    /// The arguments of `Spec::positional` and `Spec::named` that have not been taken yet: name, value and location.
    pub(super) values: Vec<(&'static str, Value, SourceLocation)>,
    /// The settings, facts or plan entries (see `Extra`): key, value, the key's location and the value's location.
    pub extra: Vec<(String, String, SourceLocation, SourceLocation)>,
    /// The settings that are not modelled, each with its location.
    pub ignored: Vec<(String, SourceLocation)>,
    /// The names that the story has introduced so far.
    pub declared: &'a mut Declarations,
    /// It is a controller request with `as=`: the controller judges its names and settings.
    pub may_be_rejected: bool,
    /// The line names a rack, which has been replaced with its brokers.
    pub names_rack: bool,
}

impl Args<'_> {
    /// Reads one argument of this line.
    pub fn read(&self, kind: Kind, text: &str, at: SourceLocation) -> Result<Value, StoryError> {
        match self.may_be_rejected {
            true => rejectable::read(kind, text, at, self.declared),
            false => kind.read(text, at, self.declared),
        }
    }

    /// Removes an argument and returns it with its location. `None` only for an optional or repeated argument.
    pub fn take(&mut self, name: &str) -> Option<(Value, SourceLocation)> {
        let place = self.values.iter().position(|(given, ..)| *given == name)?;
        let (_, value, at) = self.values.remove(place);
        Some((value, at))
    }

    /// Whether an argument was given and has not been taken yet.
    pub fn has(&self, name: &str) -> bool {
        self.values.iter().any(|(given, ..)| *given == name)
    }

    /// The location of this key of `extra`, if the line has it.
    pub fn extra_at(&self, key: &str) -> Option<SourceLocation> {
        self.extra.iter().find(|(given, ..)| given == key).map(|(_, _, at, _)| *at)
    }

    /// The keys and values of `extra`.
    pub fn extra_pairs(&self) -> Vec<(String, String)> {
        self.extra.iter().map(|(key, text, ..)| (key.clone(), text.clone())).collect()
    }

    /// Takes the argument `subject`, and makes a condition of it and the facts in `extra`.
    pub fn condition(&mut self) -> Result<Arc<Condition>, StoryError> {
        let (subject, at) = self.required_text_at("subject");
        Condition::read((&subject, at), &self.extra, self.declared).map(Arc::new)
    }

    /// Takes a text with its location.
    pub fn text_at(&mut self, name: &str) -> Option<(String, SourceLocation)> {
        let (value, at) = self.take(name)?;
        let Value::Text(text) = value else { self.wrong_kind(name) };
        Some((text, at))
    }

    // The most common required arguments have methods, so that `unwrap_required` is not compiled into each caller.

    pub fn required_text_at(&mut self, name: &str) -> (String, SourceLocation) {
        unwrap_required(self.text_at(name))
    }

    pub fn required_text(&mut self, name: &str) -> String {
        self.required_text_at(name).0
    }

    pub fn required_partition(&mut self, name: &str) -> PartitionName {
        unwrap_required(self.partition(name))
    }

    pub fn required_links(&mut self, name: &str) -> LinksName {
        unwrap_required(self.links(name))
    }

    pub fn required_number(&mut self, name: &str) -> i64 {
        unwrap_required(self.number(name))
    }

    /// Takes all texts of a repeated argument, in the order of the line.
    pub fn texts(&mut self, name: &str) -> Vec<String> {
        std::iter::from_fn(|| self.text(name)).collect()
    }

    /// Takes a Boolean that is false unless it is given.
    pub fn flag(&mut self, name: &str) -> bool {
        self.bool(name).unwrap_or(false)
    }

    fn wrong_kind(&self, name: &str) -> ! {
        unreachable!("{name} of {} was read as another kind of value", self.command.name)
    }

    /// Takes an argument of `Kind::Broker`.
    pub fn broker(&mut self, name: &str) -> Option<BrokerId> {
        match self.node(name)? {
            NodeName::Broker(id) => Some(BrokerId(id)),
            NodeName::Controller(_) | NodeName::Role(_) | NodeName::Client(_) => None,
        }
    }
}

/// Unwraps a required argument, which the parser has already checked.
pub fn unwrap_required<T>(value: Option<T>) -> T {
    value.expect("the parser has refused a line without a needed argument")
}

/// One method per kind of value: takes the argument of this name, if it was given.
macro_rules! accessors {
    ($($accessor:ident: $variant:ident => $type:ty),* $(,)?) => {
        impl Args<'_> {
            $(pub fn $accessor(&mut self, name: &str) -> Option<$type> {
                match self.take(name) {
                    Some((Value::$variant(value), _)) => Some(value),
                    Some(_) => self.wrong_kind(name),
                    None => None,
                }
            })*
        }
    };
}

accessors! {
    text: Text => String,
    node: Node => NodeName,
    partition: Partition => PartitionName,
    links: Links => LinksName,
    duration: Duration => u64,
    number: Number => i64,
    amount: Amount => Option<u64>,
    side: Side => Vec<NodeName>,
    headers: Headers => Vec<(String, String)>,
    acks: Acks => Acks,
    isolation: Isolation => Isolation,
    bool: Bool => bool,
    replicas: Replicas => Vec<i32>,
    start_position: StartPosition => StartPosition,
    offset_spec: OffsetSpec => replication::message::list_offsets::OffsetSpec,
}
