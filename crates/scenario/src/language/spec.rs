//! The shape of a command's definition (`Spec`), and the parsed arguments that its `build` function gets (`Args`).

use replication::base::config::{Acks, Isolation, Setting};
use replication::base::id::BrokerId;
use replication::base::sort::sort_by_key;
use replication::message::application::StartPosition;

use super::command::{Command, Group, Lab};
use super::condition::Condition;
use super::declared::Declarations;
use super::error::{SourceLocation, StoryError};
use super::refusable;
use super::value::{Kind, LinksName, NodeName, PartitionName, Value};

/// The kind of object whose menu offers a command.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MenuTarget {
    /// A member of a quorum.
    Controller,
    Broker,
    Rack,
    Connection,
    Partition,
    Topic,
    Producer,
    Consumer,
    Group,
    Cluster,
}

impl MenuTarget {
    pub fn name(self) -> &'static str {
        match self {
            MenuTarget::Controller => "controller",
            MenuTarget::Broker => "broker",
            MenuTarget::Rack => "rack",
            MenuTarget::Connection => "connection",
            MenuTarget::Partition => "partition",
            MenuTarget::Topic => "topic",
            MenuTarget::Producer => "producer",
            MenuTarget::Consumer => "consumer",
            MenuTarget::Group => "group",
            MenuTarget::Cluster => "cluster",
        }
    }
}

/// The definition of one argument.
#[derive(Clone, Copy, Debug)]
pub struct Arg {
    pub name: &'static str,
    pub kind: Kind,
    pub presence: Presence,
    pub help: &'static str,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Presence {
    Required,
    Optional,
    /// One or more. It takes the remaining words, except for a last one that a required argument after it needs.
    Repeated,
}

/// The `key=value` arguments that a command takes besides those in `Spec::keys`.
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
    /// The settings, each once, in the order of their names.
    pub fn settings(self) -> Vec<Setting> {
        let mut settings = match self {
            Extra::Settings(registries) => registries.concat(),
            Extra::Nothing | Extra::Facts | Extra::Plan => Vec::new(),
        };
        // The rack is set by `racks=`. A setting shared by brokers and controller is listed once.
        settings.retain(|setting| setting.name != "broker.rack");
        sort_by_key(&mut settings, |setting| setting.name);
        settings.dedup_by_key(|setting| setting.name);
        settings
    }
}

pub type BuildResult = Result<Command, StoryError>;

/// The definition of one command.
#[derive(Clone, Copy, Debug)]
pub struct Spec {
    pub name: &'static str,
    /// The chapter of the manual, which also says whether the command changes the cluster.
    pub group: Group,
    /// Positional arguments.
    pub words: &'static [Arg],
    /// `key=value` arguments.
    pub keys: &'static [Arg],
    pub extra: Extra,
    pub help: &'static str,
    /// A line that uses it. The manual shows it and a test parses it.
    pub example: &'static str,
    /// Where menus offer it, and under which label.
    pub menu: &'static [(MenuTarget, &'static str)],
    /// Whether the lab, which runs stories on a real Kafka, runs, skips or refuses the command.
    pub lab: Lab,
    /// Turns the parsed arguments into a command, and declares the names that the line introduces.
    pub build: fn(&mut Args<'_>) -> BuildResult,
}

pub const fn required(name: &'static str, kind: Kind, help: &'static str) -> Arg {
    Arg { name, kind, presence: Presence::Required, help }
}

pub const fn optional(name: &'static str, kind: Kind, help: &'static str) -> Arg {
    Arg { name, kind, presence: Presence::Optional, help }
}

pub const fn repeated(name: &'static str, kind: Kind, help: &'static str) -> Arg {
    Arg { name, kind, presence: Presence::Repeated, help }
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
    /// The arguments of `Spec::words` and `Spec::keys` that have not been taken yet: name, value and location.
    pub(super) values: Vec<(&'static str, Value, SourceLocation)>,
    /// The settings, facts or plan entries (see `Extra`): key, value, the key's location and the value's location.
    pub extra: Vec<(String, String, SourceLocation, SourceLocation)>,
    /// The names that the story has introduced so far.
    pub declared: &'a mut Declarations,
    /// It is a controller request with `as=`: the controller judges its names and settings.
    pub may_be_refused: bool,
    /// The line names a rack, which has been replaced with its brokers.
    pub names_rack: bool,
}

impl Args<'_> {
    /// Reads one argument of this line.
    pub fn read(&self, kind: Kind, text: &str, at: SourceLocation) -> Result<Value, StoryError> {
        match self.may_be_refused {
            true => refusable::read(kind, text, at, self.declared),
            false => kind.read(text, at, self.declared),
        }
    }

    /// Removes an argument and returns it with its location. `None` only for an optional or repeated argument.
    pub fn take(&mut self, name: &str) -> Option<(Value, SourceLocation)> {
        let place = self.values.iter().position(|(given, ..)| *given == name)?;
        let (_, value, at) = self.values.remove(place);
        Some((value, at))
    }

    /// Takes the argument `subject`, and makes a condition of it and the facts in `extra`.
    pub fn condition(&mut self) -> Result<Condition, StoryError> {
        let Some((Value::Text(subject), at)) = self.take("subject") else {
            unreachable!("a condition has a subject");
        };
        Condition::read((&subject, at), &self.extra, self.declared)
    }

    /// Takes an argument of `Kind::Broker`.
    pub fn broker(&mut self, name: &str) -> Option<BrokerId> {
        match self.node(name)? {
            NodeName::Broker(id) => Some(BrokerId(id)),
            NodeName::Controller(_) | NodeName::Role(_) | NodeName::Client(_) => None,
        }
    }
}

/// One method per kind of value: takes the argument of this name, if it was given.
macro_rules! accessors {
    ($($accessor:ident: $variant:ident => $type:ty),* $(,)?) => {
        impl Args<'_> {
            $(pub fn $accessor(&mut self, name: &str) -> Option<$type> {
                match self.take(name) {
                    Some((Value::$variant(value), _)) => Some(value),
                    Some(_) => unreachable!("{} of {} was read as another kind of value", name, self.command.name),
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
