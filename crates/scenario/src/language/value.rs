//! The kinds of argument in a story line, and their parsers.
//!
//! Each kind has one description, shared by help, reference and errors. Names are checked against `Declarations`: what
//! the story's earlier lines have introduced.

use std::fmt;

pub use printed::PartitionName;
use replication::base::config::{Acks, Isolation};
use replication::base::offset::Offset;
use replication::message::Purpose;
use replication::message::application::StartPosition;
use replication::message::list_offsets::OffsetSpec;
pub use simulation::names::{PURPOSES, print_bytes, print_duration, purpose_name};

use super::amount::Amount;
pub use super::amount::bytes;
use super::declared::{Client, Declarations};
use super::error::{Code, SourceLocation, StoryError, choices};
use super::limits;
use super::sign::Sign;
use super::suggest::did_you_mean;

/// A process, as a story names it.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum NodeName {
    Broker(i32),
    Controller(i32),
    /// A controller of a quorum, by a role such as `active`, or by an alias.
    Role(String),
    Client(String),
}

/// Traffic between two processes: `b3-b1` (both ways), `b2>b1` (one way), `b2>b1:fetch` (one kind of request).
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct LinkName {
    pub from: NodeName,
    pub to: NodeName,
    pub purpose: Option<Purpose>,
    pub both_ways: bool,
}

/// The links that a line acts on.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum LinksName {
    One(LinkName),
    /// Every link of this process.
    Of(NodeName),
    All,
}

impl fmt::Display for NodeName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            NodeName::Broker(id) => write!(f, "b{id}"),
            NodeName::Controller(id) => write!(f, "c{id}"),
            NodeName::Client(name) | NodeName::Role(name) => f.write_str(name),
        }
    }
}

impl fmt::Display for LinkName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let way = if self.both_ways { "-" } else { ">" };
        write!(f, "{}{way}{}", self.from, self.to)?;
        match self.purpose {
            Some(purpose) => write!(f, ":{}", purpose_name(purpose)),
            None => Ok(()),
        }
    }
}

/// The type of an argument.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Kind {
    /// A broker: `b1`.
    Broker,
    /// A broker or controller.
    Server,
    /// A broker, controller or client.
    Process,
    Topic,
    /// A topic not yet declared.
    NewTopic,
    /// `orders.placed-0`
    Partition,
    /// A client not yet declared.
    NewClient,
    Producer,
    Consumer,
    /// A name of which only the form is checked here, such as a caption's id.
    Name,
    /// A name for a point in time that no other label has.
    NewLabel,
    /// A `LinksName`.
    Links,
    /// Processes separated by commas: one side of a split.
    Side,
    /// Bytes, or bytes per second: `10MB`, `10MB/s`.
    Amount(Amount),
    /// A process, a topic, a consumer group or a partition.
    Entity,
    /// An `Entity`, a record or a `Sign` (an element of the stage). A name of the story wins over a sign of the same name.
    Focus,
    Duration,
    Count {
        least: i64,
        most: i64,
    },
    Text,
    Headers,
    Acks,
    Isolation,
    Bool,
    /// Replicas per partition: `1,2,3/2,3,1`.
    Assignment,
    /// Replicas of one partition: `1,2,3`.
    Replicas,
    /// Ids of brokers or controllers that need not exist yet; may be empty.
    Ids,
    /// The name of one rack.
    Rack,
    /// Names of racks, separated by commas.
    Racks,
    StartPosition,
    OffsetSpec,
    /// One of these words.
    Word(&'static [&'static str]),
    /// What a condition is about, such as `orders-0` in `expect orders-0 leader=1`.
    Subject,
}

/// A parsed argument.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Value {
    Node(NodeName),
    Text(String),
    Sign(Sign),
    Partition(PartitionName),
    Links(LinksName),
    Side(Vec<NodeName>),
    /// Bytes, or bytes per second; `None` for `off`.
    Amount(Option<u64>),
    /// In µs.
    Duration(u64),
    Number(i64),
    Headers(Vec<(String, String)>),
    Acks(Acks),
    Isolation(Isolation),
    Bool(bool),
    Assignment(Vec<Vec<i32>>),
    /// Of `Kind::Replicas` or `Kind::Ids`.
    Replicas(Vec<i32>),
    /// Of `Kind::Racks`, or a single one of `Kind::Rack`.
    Racks(Vec<String>),
    StartPosition(StartPosition),
    OffsetSpec(OffsetSpec),
}

impl Kind {
    /// The description used in help and errors.
    pub fn describe(self) -> String {
        match self {
            Kind::Broker => "a broker such as b1".into(),
            Kind::Server => "a broker or controller such as b1 or c1".into(),
            Kind::Process => "a broker, controller or client, such as b1 or c1".into(),
            Kind::Topic => "a topic of this story".into(),
            Kind::NewTopic => "a name for the topic, such as orders.placed".into(),
            Kind::Partition => "a partition such as orders.placed-0".into(),
            Kind::NewClient => "a name for the client, such as order-service".into(),
            Kind::Producer => "a producer of this story".into(),
            Kind::Consumer => "a consumer of this story".into(),
            Kind::Name | Kind::NewLabel => "a name made of lowercase letters, digits, dashes and underscores".into(),
            Kind::Links => {
                "a connection such as b3-b1 (both ways), b2>b1 (one way) or b2>b1:fetch (one kind of traffic), \
                 a process (all its connections), or all"
                    .into()
            }
            Kind::Entity => "a process, a topic or a partition".into(),
            Kind::Focus => {
                let signs = Sign::names().join(", ");
                format!("a process, a topic, a partition, a record such as orders-0@42, or one of the signs {signs}")
            }
            Kind::Duration => "a duration such as 60ms, 1.5s or 2min".into(),
            Kind::Count { least, most: i64::MAX } => format!("an integer ≥ {least}"),
            Kind::Count { least, most } => format!("an integer from {least} to {most}"),
            Kind::Text => "text, in quotes if it has spaces".into(),
            Kind::Headers => "headers such as source:order-service,trace:7".into(),
            Kind::Acks => "0, 1 or all".into(),
            Kind::Isolation => "read_uncommitted or read_committed".into(),
            Kind::Bool => "true or false".into(),
            Kind::Assignment => {
                "the replicas of each partition with the preferred leader first, such as 1,2,3/2,3,1".into()
            }
            Kind::Replicas => "broker ids, such as 2,3,4".into(),
            Kind::Ids => "ids separated by commas, such as 2,3,4".into(),
            Kind::Side => {
                "brokers, racks, controllers and clients, separated by commas, such as b1,b2 or rack=a,c1".into()
            }
            Kind::Amount(amount) => amount.describe(),
            Kind::Rack => "a name made of letters, digits, dots, dashes and underscores".into(),
            Kind::Racks => "a rack per broker, such as a,b,c".into(),
            Kind::StartPosition => "an offset, earliest, latest or saved".into(),
            Kind::OffsetSpec => "latest, earliest, max-timestamp or a timestamp in ms".into(),
            Kind::Word(words) => match words {
                [one] => (*one).into(),
                _ if words.iter().any(|word| word.contains(',')) => words.join(" or "),
                _ => format!("one of {}", choices(words)),
            },
            Kind::Subject => {
                "a subject: b1.orders.placed-0 (a replica), orders.placed-0 (a partition), b1 (a broker), \
                 a producer, reporting.orders.placed-0 (a consumer's position), orders.placed-0@42 (a record), \
                 a request's name, or time"
                    .into()
            }
        }
    }

    /// The error for a text that is not of this kind.
    pub(super) fn error(self, code: Code, text: &str, at: SourceLocation) -> StoryError {
        StoryError::quoting(code, at, text, format!("expected {}", self.describe()))
    }

    /// All its values, if they are a fixed set.
    pub fn choices(self) -> &'static [&'static str] {
        match self {
            Kind::Acks => &["0", "1", "all"],
            Kind::Isolation => &["read_uncommitted", "read_committed"],
            Kind::Bool => &["true", "false"],
            Kind::Word(words) => words,
            _ => &[],
        }
    }

    /// Reads an argument.
    pub fn read(self, text: &str, at: SourceLocation, declared: &Declarations) -> Result<Value, StoryError> {
        let bad = || self.error(Code::BadValue, text, at);
        let as_text = |checked: Result<(), StoryError>| checked.map(|()| Value::Text(text.into()));
        match self {
            Kind::Broker => Ok(Value::Node(read_broker(text, at, declared)?)),
            Kind::Process if matches!(declared.clients.get(text), Some(Client::Producer(_) | Client::Consumer)) => {
                Ok(Value::Node(NodeName::Client(text.into())))
            }
            Kind::Server | Kind::Process => Ok(Value::Node(read_server(text, at, declared)?)),
            Kind::Topic => as_text(declared.topic(text, at).map(drop)),
            Kind::NewTopic => as_text(check_topic_name(text, at, declared)),
            Kind::Partition => partition(text, at, declared).map(Value::Partition),
            Kind::NewClient | Kind::Name | Kind::NewLabel if !is_name(text) => {
                Err(Kind::Name.error(Code::BadValue, text, at))
            }
            Kind::NewClient => as_text(declared.client_name_is_free(text, at)),
            Kind::Producer => as_text(declared.producer(text, at).map(drop)),
            Kind::Consumer => as_text(declared.consumer(text, at)),
            Kind::NewLabel if declared.labels.contains(text) => {
                Err(StoryError::new(Code::NameTaken, at, text, "another label has this name"))
            }
            Kind::Links => read_links(text, at, declared).map(Value::Links),
            Kind::Focus if text.contains('@') => read_record(text, at, declared),
            Kind::Entity | Kind::Focus if is_entity(text, declared) => Ok(Value::Text(text.into())),
            Kind::Entity | Kind::Focus => match Sign::named(text) {
                Some(sign) if self == Kind::Focus => Ok(Value::Sign(sign)),
                _ => Err(self.error(Code::UnknownSubject, text, at)),
            },
            Kind::Duration => duration(text).map(Value::Duration).ok_or_else(bad),
            Kind::Count { least, most } => match text.parse::<i64>() {
                Ok(n) if (least..=most).contains(&n) => Ok(Value::Number(n)),
                Ok(_) => Err(StoryError::new(Code::OutOfBounds, at, text, format!("expected {}", self.describe()))),
                Err(_) => Err(bad()),
            },
            Kind::Name | Kind::NewLabel | Kind::Text | Kind::Subject => Ok(Value::Text(text.into())),
            Kind::Headers => read_headers(text).map(Value::Headers).ok_or_else(bad),
            Kind::Acks => match text {
                "0" => Ok(Value::Acks(Acks::None)),
                "1" => Ok(Value::Acks(Acks::Leader)),
                "all" | "-1" => Ok(Value::Acks(Acks::All)),
                _ => Err(bad()),
            },
            Kind::Isolation => match text {
                "read_uncommitted" => Ok(Value::Isolation(Isolation::ReadUncommitted)),
                "read_committed" => Ok(Value::Isolation(Isolation::ReadCommitted)),
                _ => Err(bad()),
            },
            Kind::Bool => text.parse().map(Value::Bool).map_err(|_| bad()),
            Kind::Assignment => read_assignment(text, at, declared),
            Kind::Ids if text.is_empty() => Ok(Value::Replicas(Vec::new())),
            Kind::Replicas | Kind::Ids => read_replicas(text, self, at, declared).map(Value::Replicas),
            Kind::Amount(amount) => amount.read(text, at),
            Kind::Side => read_side(text, at, declared),
            Kind::Rack if text.contains(',') => Err(bad().with_expected("expected one rack".into())),
            Kind::Rack | Kind::Racks if text.split(',').all(is_rack_name) => {
                Ok(Value::Racks(text.split(',').map(ToString::to_string).collect()))
            }
            Kind::Rack | Kind::Racks => Err(bad()),
            Kind::StartPosition => match text {
                "earliest" => Ok(Value::StartPosition(StartPosition::Earliest)),
                "latest" => Ok(Value::StartPosition(StartPosition::Latest)),
                "saved" => Ok(Value::StartPosition(StartPosition::Saved)),
                _ => {
                    parse_unsigned(text).map(|n| Value::StartPosition(StartPosition::Offset(Offset(n)))).ok_or_else(bad)
                }
            },
            Kind::OffsetSpec => match text {
                "latest" => Ok(Value::OffsetSpec(OffsetSpec::Latest)),
                "earliest" => Ok(Value::OffsetSpec(OffsetSpec::Earliest)),
                "max-timestamp" => Ok(Value::OffsetSpec(OffsetSpec::MaxTimestamp)),
                _ => parse_unsigned(text).map(|n| Value::OffsetSpec(OffsetSpec::Timestamp(n))).ok_or_else(bad),
            },
            Kind::Word(words) if words.contains(&text) => Ok(Value::Text(text.into())),
            Kind::Word(words) => Err(match did_you_mean(text, words) {
                Some(expected) => bad().with_expected(expected),
                None => bad(),
            }),
        }
    }
}

/// Quotes a word for an error message if it is empty or has spaces. Only its first 40 characters are kept.
pub fn quoted(text: &str) -> String {
    let shown: String = text.chars().take(40).collect();
    if shown.is_empty() || shown.contains(' ') { format!("\"{shown}\"") } else { shown }
}

fn is_name(text: &str) -> bool {
    let inner = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || matches!(c, '-' | '_');
    text.len() <= limits::NAME_CHARACTERS
        && text.starts_with(|c: char| c.is_ascii_lowercase() || c.is_ascii_digit())
        && text.chars().all(inner)
}

/// Whether a word would be read as a broker or controller.
pub fn is_server_name(text: &str) -> bool {
    text.strip_prefix(['b', 'c']).is_some_and(|digits| !digits.is_empty() && digits.bytes().all(|b| b.is_ascii_digit()))
}

/// Source: Topic.LEGAL_CHARS.
pub(super) fn has_only_topic_characters(text: &str) -> bool {
    text.bytes().all(|byte| byte.is_ascii_alphanumeric() || matches!(byte, b'.' | b'-' | b'_'))
}

fn is_rack_name(text: &str) -> bool {
    text.len() <= limits::NAME_CHARACTERS && text.chars().all(|c| c.is_alphanumeric() || matches!(c, '.' | '-' | '_'))
}

/// Like `check_new_topic`, but also fails for a name that a condition would take for a replica's.
fn check_topic_name(text: &str, at: SourceLocation, declared: &Declarations) -> Result<(), StoryError> {
    if is_server_name(text.split('.').next().unwrap_or_default()) {
        let expected = "a topic name cannot start with the name of a broker or controller, because b1.orders-0 \
                        refers to a replica";
        return Err(StoryError::quoting(Code::BadValue, at, text, expected));
    }
    check_new_topic(text, at, declared)
}

/// Fails if the name is malformed or belongs to a topic that is not deleted, or if the story has no room for another
/// topic.
pub fn check_new_topic(text: &str, at: SourceLocation, declared: &Declarations) -> Result<(), StoryError> {
    if text.len() > limits::NAME_CHARACTERS {
        let expected = format!("a name has at most {} characters", limits::NAME_CHARACTERS);
        return Err(StoryError::quoting(Code::BadValue, at, text, expected));
    }
    if text.is_empty() || !has_only_topic_characters(text) {
        let expected = "expected letters, digits, dots, dashes and underscores";
        return Err(StoryError::quoting(Code::BadValue, at, text, expected));
    }
    if declared.deleted_topics.contains(text) {
        return Ok(());
    }
    if declared.topics.contains_key(text) {
        return Err(StoryError::new(Code::NameTaken, at, text, "delete the topic first, or choose another name"));
    }
    if declared.topics.len() >= limits::TOPICS {
        let expected = format!("a story has at most {} topics", limits::TOPICS);
        return Err(StoryError::new(Code::OutOfBounds, at, text, expected));
    }
    Ok(())
}

fn read_broker(text: &str, at: SourceLocation, declared: &Declarations) -> Result<NodeName, StoryError> {
    let id = text.strip_prefix('b').and_then(parse_unsigned).and_then(|id| i32::try_from(id).ok());
    match id.filter(|id| declared.brokers().contains(id)) {
        Some(id) => Ok(NodeName::Broker(id)),
        None => Err(declared.unknown_broker(&quoted(text), at)),
    }
}

fn read_server(text: &str, at: SourceLocation, declared: &Declarations) -> Result<NodeName, StoryError> {
    match text.strip_prefix('c').and_then(parse_unsigned) {
        Some(id) if declared.controllers().iter().any(|known| i64::from(*known) == id) => {
            Ok(NodeName::Controller(id as i32))
        }
        Some(_) => {
            let expected = match declared.controllers() {
                [only] => format!("this cluster has one controller, c{only}"),
                _ => format!("the controllers are {}", choices(declared.controller_names())),
            };
            Err(StoryError::quoting(Code::UnknownNode, at, text, expected))
        }
        None if declared.is_role(text) => Ok(NodeName::Role(text.into())),
        None => read_broker(text, at, declared).map_err(|error| {
            match declared.quorum.as_ref().and_then(|quorum| did_you_mean(text, &quorum.names())) {
                Some(expected) => error.with_code(Code::UnknownNode).with_expected(expected),
                None => error,
            }
        }),
    }
}

/// Any process by its name.
pub fn node(text: &str, declared: &Declarations) -> Option<NodeName> {
    // Most words name no server, and for those `read_server` would spend its time on an error message.
    let may_be_server = text.strip_prefix(['b', 'c']).and_then(parse_unsigned).is_some() || declared.is_role(text);
    if may_be_server && let Ok(server) = read_server(text, SourceLocation::default(), declared) {
        return Some(server);
    }
    declared.clients.contains_key(text).then(|| NodeName::Client(text.into()))
}

/// Reads a name such as `orders-0`. Fails unless the story has declared this partition.
pub fn partition(text: &str, at: SourceLocation, declared: &Declarations) -> Result<PartitionName, StoryError> {
    let parts = text.rsplit_once('-').and_then(|(topic, index)| Some((topic, parse_unsigned(index)?)));
    let Some((topic, index)) = parts else {
        return Err(Kind::Partition.error(Code::UnknownPartition, text, at));
    };
    let partitions = declared.topic(topic, at)?;
    match i32::try_from(index).ok().filter(|index| *index < partitions) {
        Some(partition) => Ok(PartitionName { topic: topic.into(), partition }),
        None => {
            let expected = format!("{topic} has {}", choices(partition_names(topic, partitions)));
            Err(StoryError::quoting(Code::UnknownPartition, at, text, expected))
        }
    }
}

/// `orders-0`, `orders-1` and so on.
pub(crate) fn partition_names(topic: &str, partitions: i32) -> Vec<String> {
    (0..partitions).map(|index| format!("{topic}-{index}")).collect()
}

fn is_entity(text: &str, declared: &Declarations) -> bool {
    node(text, declared).is_some()
        || declared.topics.contains_key(text)
        || declared.groups.contains(text)
        || partition(text, SourceLocation::default(), declared).is_ok()
}

/// A partition and an offset, such as `orders-0@42`.
fn read_record(text: &str, at: SourceLocation, declared: &Declarations) -> Result<Value, StoryError> {
    let Some((name, offset)) = text.split_once('@').and_then(|(name, offset)| Some((name, parse_unsigned(offset)?)))
    else {
        return Err(StoryError::quoting(Code::BadValue, at, text, "expected a record such as orders-0@42"));
    };
    Ok(Value::Text(format!("{}@{offset}", partition(name, at, declared)?)))
}

fn read_side(text: &str, at: SourceLocation, declared: &Declarations) -> Result<Value, StoryError> {
    let unknown = |name| StoryError::quoting(Code::UnknownNode, at, name, known_processes(declared));
    text.split(',')
        .map(|name| node(name, declared).ok_or_else(|| unknown(name)))
        .collect::<Result<Vec<_>, _>>()
        .map(Value::Side)
}

fn known_processes(declared: &Declarations) -> String {
    let mut names = declared.broker_names();
    names.extend(declared.controller_names());
    names.extend(declared.client_names(|_| true));
    format!("the processes are {}", choices(names))
}

fn read_links(text: &str, at: SourceLocation, declared: &Declarations) -> Result<LinksName, StoryError> {
    if text == "all" {
        return Ok(LinksName::All);
    }
    if let Some(node) = node(text, declared) {
        return Ok(LinksName::Of(node));
    }
    let unknown = |expected: String| StoryError::quoting(Code::UnknownConnection, at, text, expected);
    let (ends, purpose) = match text.split_once(':') {
        None => (text, None),
        Some((ends, purpose)) => match PURPOSES.iter().find(|(name, _)| *name == purpose) {
            Some((_, purpose)) => (ends, Some(*purpose)),
            None => {
                return Err(unknown(format!(
                    "the kind of traffic must be one of {}",
                    choices(PURPOSES.iter().map(|(name, _)| name))
                )));
            }
        },
    };
    // A client's name may hold dashes: the right dash is the one with a process on either side.
    for (place, separator) in ends.match_indices(['-', '>']) {
        if let Some(from) = node(&ends[..place], declared)
            && let Some(to) = node(&ends[place + 1..], declared)
            && from != to
        {
            return Ok(LinksName::One(LinkName { from, to, purpose, both_ways: separator == "-" }));
        }
    }
    Err(unknown(format!("write b3-b1, b2>b1 or b2>b1:fetch; {}", known_processes(declared))))
}

fn parse_unsigned(text: &str) -> Option<i64> {
    (!text.is_empty() && text.bytes().all(|b| b.is_ascii_digit())).then(|| text.parse().ok())?
}

/// `60ms`, `1.5s`, `200us`, `2min`, in µs.
pub fn duration(text: &str) -> Option<u64> {
    let digits = text.find(|c: char| !c.is_ascii_digit() && c != '.')?;
    let (number, unit) = text.split_at(digits);
    let unit: u64 = match unit.trim_start() {
        "us" => 1,
        "ms" => 1_000,
        "s" => 1_000_000,
        "min" => 60_000_000,
        _ => return None,
    };
    let (units, fraction) = number.split_once('.').unwrap_or((number, ""));
    let mut micros = u64::try_from(parse_unsigned(units)?).ok()?.checked_mul(unit)?;
    let mut scale = unit;
    for digit in fraction.bytes() {
        // A digit that is finer than one microsecond is rejected.
        if !scale.is_multiple_of(10) {
            return None;
        }
        scale /= 10;
        micros = micros.checked_add(u64::from(digit.checked_sub(b'0').filter(|d| *d < 10)?) * scale)?;
    }
    (!number.ends_with('.')).then_some(micros)
}

fn read_headers(text: &str) -> Option<Vec<(String, String)>> {
    let mut headers = Vec::new();
    for pair in text.split(',') {
        let (key, value) = pair.split_once(':').filter(|(key, _)| !key.is_empty())?;
        headers.push((key.into(), value.into()));
    }
    Some(headers)
}

/// Reads distinct ids such as `1,2,3`. Each must be a declared broker's, unless `kind` is `Kind::Ids`.
fn read_replicas(list: &str, kind: Kind, at: SourceLocation, declared: &Declarations) -> Result<Vec<i32>, StoryError> {
    let mut replicas = Vec::new();
    for id in list.split(',') {
        let id = parse_unsigned(id.trim()).and_then(|id| i32::try_from(id).ok());
        let id = id.ok_or_else(|| kind.error(Code::BadValue, list, at))?;
        if kind != Kind::Ids && !declared.brokers().contains(&id) {
            return Err(declared.unknown_broker(&format!("b{id}"), at));
        }
        if replicas.contains(&id) {
            let expected = match kind {
                Kind::Ids => "each id may appear only once",
                _ => "a broker can hold only one replica of a partition",
            };
            return Err(StoryError::quoting(Code::BadValue, at, list, expected));
        }
        replicas.push(id);
    }
    Ok(replicas)
}

fn read_assignment(text: &str, at: SourceLocation, declared: &Declarations) -> Result<Value, StoryError> {
    let partitions = text
        .split('/')
        .map(|list| read_replicas(list, Kind::Assignment, at, declared))
        .collect::<Result<Vec<_>, _>>()?;
    let same_length = partitions.iter().all(|replicas| replicas.len() == partitions[0].len());
    if !same_length {
        return Err(StoryError::quoting(
            Code::BadValue,
            at,
            text,
            "all partitions must have the same number of replicas",
        ));
    }
    if partitions.len() as i64 > limits::PARTITIONS {
        let expected = format!("a topic has at most {} partitions", limits::PARTITIONS);
        return Err(StoryError::quoting(Code::OutOfBounds, at, text, expected));
    }
    Ok(Value::Assignment(partitions))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_are_read_and_written_exactly() {
        let table = [
            ("0us", Some(0), "0us"),
            ("60ms", Some(60_000), "60ms"),
            ("1.5s", Some(1_500_000), "1.5s"),
            ("1500ms", Some(1_500_000), "1.5s"),
            ("3.204118s", Some(3_204_118), "3.204118s"),
            ("200us", Some(200), "200us"),
            ("2min", Some(120_000_000), "120s"),
            ("1.5min", Some(90_000_000), "90s"),
            ("1.5us", None, ""),
            ("3.2041187s", None, ""),
            ("1.s", None, ""),
            (".5s", None, ""),
            ("5", None, ""),
            ("s", None, ""),
            ("5 s", Some(5_000_000), "5s"),
            ("-5s", None, ""),
            ("99999999999999999999s", None, ""),
        ];
        for (text, micros, printed) in table {
            assert_eq!(duration(text), micros, "{text}");
            if let Some(micros) = micros {
                assert_eq!(print_duration(micros), printed);
                assert_eq!(duration(printed), Some(micros));
            }
        }
    }
}
