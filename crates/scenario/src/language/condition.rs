//! Conditions for `expect` and `run until`: a subject and the expected values of its facts.
//!
//! `b1.orders.placed-0` is that replica's own state; `orders.placed-0` is the controller's record with the leader's
//! offsets. The two may disagree, which is often the point of a story. One table lists each subject's facts; the
//! parser, its errors and the reference follow from it.

use replication::base::error_code::ErrorCode;
use replication::base::set::Set;
use std::fmt;

use super::amount::bytes_per_second;
use super::declared::{Client, Declarations};
use super::error::{Code, SourceLocation, StoryError, choices};
use super::raft::QUORUM;
use super::spelling::keyword;
use super::suggest::did_you_mean;
use super::value::{NodeName, PartitionName, duration, node, partition, print_duration, quoted};

/// What a condition is about.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Subject {
    Replica {
        broker: i32,
        partition: PartitionName,
    },
    Partition(PartitionName),
    Server(NodeName),
    Quorum,
    Producer(String),
    Consumer(String),
    Group(String),
    GroupOffset {
        group: String,
        partition: PartitionName,
    },
    /// Where a consumer is in one partition.
    Position {
        consumer: String,
        partition: PartitionName,
    },
    /// A record in the log of one broker, or of the leader.
    Record {
        broker: Option<i32>,
        partition: PartitionName,
        offset: i64,
    },
    /// The answer to the request of this name: one from a `request` line, or an administrator's.
    Answer(String),
    Time,
}

/// How a fact is written.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FactKind {
    /// A whole number, or a range such as `3..5`.
    Number,
    /// A length of time, or a range such as `30s..45s`.
    Time,
    /// Bytes or bytes per second, a range such as `1MB..2MB`, or `none`.
    Bytes,
    /// A word or text.
    Text,
    /// Broker ids separated by commas, in any order; empty for none.
    Brokers,
    /// A broker id, or `none`.
    Broker,
    /// Leader epochs with the offset each begins at: `0@0,1@4`; empty for none.
    Epochs,
    /// The name of a `label` line. It is not compared, but says from when a time counts.
    Label,
    /// Controllers separated by commas, in any order, or `none`.
    Controllers,
}

/// One fact of a subject.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct FactSpec {
    pub name: &'static str,
    pub kind: FactKind,
    pub help: &'static str,
    /// The allowed values of a text fact; any text if empty. A fact named `…error` also takes Kafka's error names.
    pub words: &'static [&'static str],
}

pub(super) const fn fact(name: &'static str, kind: FactKind, help: &'static str) -> FactSpec {
    FactSpec { name, kind, help, words: &[] }
}

pub(super) const fn word_fact(name: &'static str, words: &'static [&'static str], help: &'static str) -> FactSpec {
    FactSpec { name, kind: FactKind::Text, help, words }
}

static REPLICA: &[FactSpec] = &[
    word_fact(
        "role",
        &["leader", "follower", "offline", "none"],
        "leader, follower or offline, as this replica sees itself",
    ),
    fact("epoch", FactKind::Number, "the leader epoch that it knows"),
    fact("leo", FactKind::Number, "log end offset"),
    fact("hw", FactKind::Number, "high watermark as this replica knows it"),
    fact("last-stable-offset", FactKind::Number, "the offset below which read_committed consumers may read"),
    fact(
        "last-stable-offset-held-by",
        FactKind::Text,
        "producer id of the transaction that keeps it below the high watermark, or none",
    ),
    fact(
        "log",
        FactKind::Text,
        "keys of its records in order, such as a,b,c; the value where there is no key, commit or abort for a marker",
    ),
    word_fact(
        "alter-partition-error",
        &["none"],
        "error of the last AlterPartition answer it got; NONE if accepted, none before any",
    ),
    fact("log-start", FactKind::Number, "first offset it holds"),
    fact("flushed", FactKind::Number, "the offset below which all records are flushed to disk"),
    fact("epochs", FactKind::Epochs, "leader epoch cache"),
    fact("isr", FactKind::Brokers, "committed ISR, on a leader"),
    fact(
        "leader-knows",
        FactKind::Number,
        "of a follower: its log end offset as its leader knows it; -1 before its first fetch",
    ),
    fact("read-committed", FactKind::Text, "the records of `log` that a read_committed consumer receives"),
    fact("contains", FactKind::Text, "holds if `log` has this key"),
    fact("size", FactKind::Bytes, "the size of its log"),
    fact("backlog", FactKind::Bytes, "the part of the leader's log that it has not copied yet"),
];
static PARTITION: &[FactSpec] = &[
    fact("leader", FactKind::Broker, "in the controller's metadata"),
    fact("epoch", FactKind::Number, "leader epoch, in the controller's metadata"),
    fact("partition-epoch", FactKind::Number, "in the controller's metadata"),
    fact("isr", FactKind::Brokers, "in the controller's metadata"),
    fact("elr", FactKind::Brokers, "eligible leader replicas, in the controller's metadata"),
    fact("last-known-elr", FactKind::Brokers, "last known leader, in the controller's metadata"),
    fact("replicas", FactKind::Brokers, "the assigned replicas, in the controller's metadata"),
    fact("adding", FactKind::Brokers, "the replicas that a running reassignment adds"),
    fact("removing", FactKind::Brokers, "the replicas that a running reassignment removes"),
    fact("leo", FactKind::Number, "log end offset of the leader"),
    fact("hw", FactKind::Number, "high watermark of the leader"),
    fact("last-stable-offset", FactKind::Number, "last stable offset of the leader"),
    fact(
        "last-stable-offset-held-by",
        FactKind::Text,
        "producer id of the transaction that keeps it below the high watermark, or none",
    ),
    fact("log", FactKind::Text, "the leader's log, written as for a replica"),
    word_fact(
        "recovery",
        &["recovering", "recovered"],
        "recovering from an unclean election until its leader reports back, else recovered",
    ),
    fact("read-committed", FactKind::Text, "the records of `log` that a read_committed consumer receives"),
    fact("contains", FactKind::Text, "holds if `log` has this key"),
    fact("isr-size", FactKind::Number, "the number of replicas in the ISR"),
    fact("log-start", FactKind::Number, "log start offset of the leader"),
    fact("size", FactKind::Bytes, "the size of the leader's log"),
    word_fact("reassigning", &["true", "false"], "true while a reassignment is running, else false"),
];
static SERVER: &[FactSpec] = &[
    word_fact(
        "state",
        &["starting", "running", "fenced", "stopping", "paused", "down"],
        "starting, running, fenced, stopping, paused or down",
    ),
    fact(
        "renamed-logs",
        FactKind::Text,
        "log directories renamed for deletion, sorted: orders-0-delete,orders-1-stray; or none",
    ),
    fact("restarts", FactKind::Number, "the number of times it has been restarted"),
    word_fact(
        "disk",
        &["ok", "recovering", "full"],
        "of a broker: recovering while it checks its logs after an unclean stop, full if it has halted for lack of space, else ok",
    ),
    fact(
        "disk-used",
        FactKind::Bytes,
        "the size of a broker's logs, and of deleted files that have not been removed yet",
    ),
    fact("leader-throttle", FactKind::Bytes, "a broker's leader.replication.throttled.rate, or none"),
    fact("follower-throttle", FactKind::Bytes, "a broker's follower.replication.throttled.rate, or none"),
    // Metrics of brokers.
    fact("UnderReplicatedPartitions", FactKind::Number, "partitions it leads that have replicas outside the ISR"),
    fact("UnderMinIsrPartitionCount", FactKind::Number, "partitions it leads whose ISR is below min.insync.replicas"),
    fact("AtMinIsrPartitionCount", FactKind::Number, "partitions it leads whose ISR is exactly min.insync.replicas"),
    fact("LeaderCount", FactKind::Number, "partitions it leads"),
    fact("PartitionCount", FactKind::Number, "replicas it hosts"),
    fact("ReassigningPartitions", FactKind::Number, "partitions it leads that are being reassigned"),
    fact("IsrShrinksPerSec", FactKind::Number, "shrinks confirmed by the controller since the process started"),
    fact("IsrExpandsPerSec", FactKind::Number, "expansions confirmed by the controller since the process started"),
    fact("FailedIsrUpdatesPerSec", FactKind::Number, "AlterPartition answers that were errors"),
    fact("ProducerIdCount", FactKind::Number, "producer ids in its producer state"),
    fact(
        "MaxLag",
        FactKind::Number,
        "the largest lag of a partition it follows: the leader's high watermark minus its log end offset",
    ),
    fact("FailedPartitionsCount", FactKind::Number, "followed partitions that are not fetched any more"),
    // Metrics of the controller.
    fact("OfflinePartitionsCount", FactKind::Number, "partitions without a leader"),
    fact("PreferredReplicaImbalanceCount", FactKind::Number, "partitions not led by their preferred replica"),
    fact("ActiveBrokerCount", FactKind::Number, "unfenced brokers"),
    fact("FencedBrokerCount", FactKind::Number, "fenced brokers"),
    fact("GlobalTopicCount", FactKind::Number, "topics"),
    fact("GlobalPartitionCount", FactKind::Number, "partitions"),
    fact(
        "UncleanLeaderElectionsPerSec",
        FactKind::Number,
        "leaders from outside ISR and ELR since the process started",
    ),
    fact(
        "ElectionFromEligibleLeaderReplicasPerSec",
        FactKind::Number,
        "leaders from the ELR since the process started",
    ),
    // Members of a quorum.
    fact("ActiveControllerCount", FactKind::Number, "in a quorum: 1 on a controller that considers itself active"),
    word_fact(
        "role",
        &["leader", "follower", "observer", "unattached", "prospective", "candidate", "resigned", "none"],
        "in a quorum: leader, follower, observer, unattached, prospective, candidate or resigned",
    ),
    fact("epoch", FactKind::Number, "in a quorum: the epoch that it is in"),
    fact("leader", FactKind::Controllers, "in a quorum: the leader that it knows"),
    fact("voted-for", FactKind::Controllers, "in a quorum: whom it voted for in its epoch"),
    fact("leo", FactKind::Number, "in a quorum: the end of its metadata log"),
    fact("hw", FactKind::Number, "in a quorum: the high watermark of the metadata log, as it knows it"),
    fact("uncommitted", FactKind::Number, "records in a controller's log that are not committed"),
    fact("uncommitted-topics", FactKind::Text, "the topics that its uncommitted records would create, or none"),
];
static PRODUCER: &[FactSpec] = &[
    fact("sent", FactKind::Number, "records handed to send() so far"),
    fact("acknowledged", FactKind::Number, "records acknowledged so far"),
    fact("failed", FactKind::Number, "records failed permanently so far"),
    fact("latency", FactKind::Time, "from send() to the acknowledgement, of the newest acknowledged record"),
    fact(
        "max-latency",
        FactKind::Time,
        "the longest that a record sent since `begin` has waited for its result, or is still waiting",
    ),
    fact("lost", FactKind::Number, "acknowledged records that the partition has lost"),
    fact("duplicated", FactKind::Number, "records that are in the leader's log more than once"),
    word_fact(
        "error",
        &["none", "TimeoutException", "IllegalStateException", "TransactionAbortedException"],
        "name of the last failure, or none",
    ),
    fact("producer-id", FactKind::Number, "its producer id; none without idempotence, or before it has received one"),
    fact("producer-epoch", FactKind::Number, "its current producer epoch"),
    word_fact(
        "transaction",
        &[
            "initializing",
            "ready",
            "in-transaction",
            "committing",
            "aborting",
            "abortable-error",
            "fatal-error",
            "none",
        ],
        "initializing, ready, in-transaction, committing, aborting, abortable-error or fatal-error",
    ),
    fact(
        "exception",
        FactKind::Text,
        "what its last transactional call threw, such as ProducerFencedException, or none",
    ),
    fact("coordinator", FactKind::Broker, "the coordinator of its transactional.id"),
    word_fact(
        "transaction-state",
        &["Empty", "Ongoing", "PrepareCommit", "PrepareAbort", "CompleteCommit", "CompleteAbort", "none"],
        "at the coordinator: Empty, Ongoing, PrepareCommit, PrepareAbort, CompleteCommit, CompleteAbort or none",
    ),
    fact("transaction-epoch", FactKind::Number, "producer epoch at the coordinator"),
    fact("transaction-partitions", FactKind::Text, "the partitions that still need a marker, sorted; or none"),
];
static POSITION: &[FactSpec] = &[
    fact("position", FactKind::Number, "next offset it will read"),
    fact("saved", FactKind::Number, "its group's committed offset; without a group.id the one in its own store"),
    fact(
        "lag",
        FactKind::Number,
        "high watermark of the last answer (with read_committed its last stable offset) minus position",
    ),
];
static CONSUMER: &[FactSpec] = &[
    fact("assigned", FactKind::Text, "the partitions it reads, sorted: orders-0,orders-1; or none"),
    fact("received", FactKind::Number, "records returned by poll(), including those before a restart"),
    fact("duplicated", FactKind::Number, "records given to its application more than once"),
    fact("read-then-lost", FactKind::Number, "records given to its application that the partition has lost since"),
    fact("epoch", FactKind::Number, "its generation or member epoch; -1 while it is no member"),
    word_fact(
        "commit",
        &[
            "none",
            "waiting",
            "ok",
            "CommitFailedException",
            "RebalanceInProgressException",
            "RetriableCommitFailedException",
            "StaleMemberEpochException",
            "TimeoutException",
            "KafkaException",
        ],
        "result of its last `commit`: none, waiting, ok, or the exception",
    ),
    fact("error", FactKind::Text, "what poll() throws because of its group, or none"),
];

static GROUP: &[FactSpec] = &[
    word_fact(
        "state",
        &["Empty", "PreparingRebalance", "CompletingRebalance", "Assigning", "Reconciling", "Stable", "none"],
        "as kafka-consumer-groups prints it; none if no coordinator knows the group",
    ),
    word_fact("protocol", &["classic", "consumer"], "classic or consumer"),
    fact("epoch", FactKind::Number, "its generation or group epoch"),
    fact("members", FactKind::Number, "the number of members, according to the coordinator"),
    fact("coordinator", FactKind::Broker, "the running leader of its partition of __consumer_offsets"),
];

static GROUP_OFFSET: &[FactSpec] = &[
    fact("saved", FactKind::Number, "the committed offset; -1 if there is none"),
    fact("pending", FactKind::Number, "the offset that an open transaction has committed; -1 if there is none"),
    fact("lag", FactKind::Number, "high watermark minus committed offset"),
    fact("owner", FactKind::Text, "the member to which the coordinator has assigned it, or none"),
];

static RECORD: &[FactSpec] = &[
    fact("key", FactKind::Text, "its key"),
    fact("value", FactKind::Text, "its value"),
    fact("epoch", FactKind::Number, "leader epoch of its batch"),
    fact("producer", FactKind::Text, "the name of the producer that sent it"),
    fact("batch", FactKind::Number, "offset at which its batch begins"),
    fact("producer-id", FactKind::Number, "producer id of its batch, if that is idempotent"),
    fact("producer-epoch", FactKind::Number, "producer epoch of its batch, if that is idempotent"),
    fact("sequence", FactKind::Number, "its sequence number, if its batch is idempotent"),
    word_fact("control", &["commit", "abort", "none"], "commit or abort, if a transaction coordinator wrote it"),
    word_fact(
        "transaction",
        &["open", "committed", "aborted", "none"],
        "open, committed or aborted, by the markers in this log",
    ),
];
static ANSWER: &[FactSpec] = &[
    word_fact(
        "error",
        &["none", "disconnected", "waiting", "not-expected", "not-asked"],
        "NONE, Kafka's name of the error, disconnected, waiting, not-expected (acks=0), or not-asked (refused by the tool)",
    ),
    fact("message", FactKind::Text, "Kafka's text beside the first error of an administrator's request"),
    fact("base-offset", FactKind::Number, "of a Produce"),
    fact("hw", FactKind::Number, "of a Fetch"),
    fact("last-stable-offset", FactKind::Number, "of a Fetch"),
    fact("records", FactKind::Number, "number of records of a Fetch"),
    fact("aborted", FactKind::Number, "number of aborted transactions that a Fetch with read_committed names"),
    fact("log", FactKind::Text, "the records that a Fetch returned, in whole batches, written as for a replica"),
    fact("log-start", FactKind::Number, "of a Fetch"),
    fact(
        "diverging",
        FactKind::Epochs,
        "of a Fetch with last-fetched-epoch: the last common epoch and its end offset, or none",
    ),
    fact("preferred-read-replica", FactKind::Broker, "of a Fetch with a rack"),
    fact("offset", FactKind::Number, "of a ListOffsets"),
    fact("timestamp", FactKind::Number, "of a ListOffsets, in ms; -1 for earliest and latest"),
    fact("epoch", FactKind::Number, "leader epoch in the answer to a ListOffsets or an OffsetForLeaderEpoch"),
    fact("end-offset", FactKind::Number, "of an OffsetForLeaderEpoch"),
    fact("low-watermark", FactKind::Number, "of a DeleteRecords"),
    fact("leader", FactKind::Broker, "hint beside NOT_LEADER_OR_FOLLOWER or FENCED_LEADER_EPOCH"),
];
static TIME: &[FactSpec] = &[
    fact("at", FactKind::Time, "since begin, or since a label"),
    fact("since", FactKind::Label, "the label from which `at` counts"),
];

/// Each kind of subject, how it is written, and what can be asked about it.
pub static SUBJECTS: &[(&str, &str, &[FactSpec])] = &[
    ("a replica", "b1.orders.placed-0", REPLICA),
    ("a partition", "orders.placed-0", PARTITION),
    ("a broker or controller", "b1", SERVER),
    ("the controller quorum", "quorum", QUORUM),
    ("a producer", "order-service", PRODUCER),
    ("a consumer's position", "reporting.orders.placed-0", POSITION),
    ("a consumer", "reporting", CONSUMER),
    ("a group", "billing, or group:billing if the name is taken", GROUP),
    ("a group's offset", "billing.orders.placed-0", GROUP_OFFSET),
    ("a record, on the leader or on one broker", "orders.placed-0@42, b2.orders.placed-0@42", RECORD),
    ("the answer to a raw request, or to an administrator", "answer, or its name", ANSWER),
    ("time", "time", TIME),
];

impl Subject {
    pub fn facts(&self) -> &'static [FactSpec] {
        match self {
            Subject::Replica { .. } => REPLICA,
            Subject::Partition(_) => PARTITION,
            Subject::Server(_) => SERVER,
            Subject::Quorum => QUORUM,
            Subject::Producer(_) => PRODUCER,
            Subject::Consumer(_) => CONSUMER,
            Subject::Group(_) => GROUP,
            Subject::GroupOffset { .. } => GROUP_OFFSET,
            Subject::Position { .. } => POSITION,
            Subject::Record { .. } => RECORD,
            Subject::Answer(_) => ANSWER,
            Subject::Time => TIME,
        }
    }

    /// Reads a subject. A group's name is free text, so any other reading comes first.
    pub fn read(text: &str, at: SourceLocation, declared: &Declarations) -> Result<Subject, StoryError> {
        Subject::read_other_than_group(text, at, declared).or_else(|mut error| {
            let text = text.strip_prefix("group:").unwrap_or(text);
            for group in &declared.groups {
                let rest = text.strip_prefix(group.as_str());
                match rest.and_then(|rest| rest.strip_prefix('.')).map(|rest| partition(rest, at, declared)) {
                    Some(Ok(partition)) => return Ok(Subject::GroupOffset { group: group.clone(), partition }),
                    Some(Err(partition_error)) => error = partition_error,
                    None if rest == Some("") => return Ok(Subject::Group(group.clone())),
                    None => {}
                }
            }
            Err(error)
        })
    }

    fn read_other_than_group(text: &str, at: SourceLocation, declared: &Declarations) -> Result<Subject, StoryError> {
        if text == "quorum" && declared.quorum.is_some() {
            return Ok(Subject::Quorum);
        }
        if text == "time" {
            return Ok(Subject::Time);
        }
        if let Some(server @ (NodeName::Broker(_) | NodeName::Controller(_) | NodeName::Role(_))) = node(text, declared)
        {
            return Ok(Subject::Server(server));
        }
        if matches!(declared.clients.get(text), Some(Client::Producer(_))) {
            return Ok(Subject::Producer(text.into()));
        }
        if matches!(declared.clients.get(text), Some(Client::Consumer)) {
            return Ok(Subject::Consumer(text.into()));
        }
        if declared.requests.contains(text) {
            return Ok(Subject::Answer(text.into()));
        }
        if let Some((replica, offset)) = text.split_once('@') {
            let offset = offset.parse().map_err(|_| unknown_subject(text, at, declared))?;
            return match Subject::read(replica, at, declared)? {
                Subject::Replica { broker, partition } => {
                    Ok(Subject::Record { broker: Some(broker), partition, offset })
                }
                Subject::Partition(partition) => Ok(Subject::Record { broker: None, partition, offset }),
                _ => Err(unknown_subject(text, at, declared)),
            };
        }
        let Some((head, rest)) = text.split_once('.') else {
            return match partition(text, at, declared) {
                Ok(partition) => Ok(Subject::Partition(partition)),
                Err(error) if text.contains('-') && error.code == Code::UnknownPartition => Err(error),
                Err(_) => Err(unknown_subject(text, at, declared)),
            };
        };
        match node(head, declared) {
            Some(NodeName::Broker(broker)) => {
                Ok(Subject::Replica { broker, partition: partition(rest, at, declared)? })
            }
            Some(NodeName::Client(consumer)) if declared.consumer(&consumer, at).is_ok() => {
                Ok(Subject::Position { consumer, partition: partition(rest, at, declared)? })
            }
            _ if super::value::is_server_name(head) => {
                Err(StoryError::new(Code::UnknownBroker, at, head, declared.known_brokers_hint()))
            }
            _ => partition(text, at, declared).map(Subject::Partition),
        }
    }
}

fn unknown_subject(text: &str, at: SourceLocation, declared: &Declarations) -> StoryError {
    let topics = declared.topics.keys().map(|topic| format!("{topic}-0"));
    let names =
        topics.chain(declared.clients.keys().cloned()).chain(declared.requests.iter().chain(&declared.groups).cloned());
    let expected = format!("subjects are {}", choices(names.chain(["time".into()])));
    StoryError::new(Code::UnknownSubject, at, quoted(text), expected)
}

/// The value that a condition requires of a fact.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ExpectedValue {
    /// An inclusive range.
    Numbers(i64, i64),
    /// An inclusive range in µs.
    Times(u64, u64),
    Text(String),
    Brokers(Set<i32>),
    Broker(Option<i32>),
    Epochs(Vec<(i32, i64)>),
    Label(String),
}

/// The actual value of a fact.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum FactValue {
    Number(i64),
    Time(u64),
    Text(String),
    Brokers(Set<i32>),
    Broker(Option<i32>),
    Epochs(Vec<(i32, i64)>),
    /// The fact has no value now, for example because the process is down.
    Nothing,
}

impl FactValue {
    /// Items joined by commas; `none` if there are none.
    pub fn list(items: &[String]) -> FactValue {
        if items.is_empty() { FactValue::Nothing } else { FactValue::Text(items.join(",")) }
    }
}

impl ExpectedValue {
    fn read(
        fact: &FactSpec,
        text: &str,
        at: SourceLocation,
        declared: &Declarations,
    ) -> Result<ExpectedValue, StoryError> {
        let bad = |expected: &str| StoryError::new(Code::BadValue, at, quoted(text), expected);
        let number = |text: &str| text.parse::<i64>().ok();
        // A consumer's position can lie beyond the high watermark it last heard of.
        let may_be_negative = fact.name == "lag";
        let lower = keyword(text);
        let is_empty = matches!(lower.as_str(), "" | "none" | "empty" | "[]");
        let broker = |id: &str, expected: &str| match id.strip_prefix('b').unwrap_or(id).parse::<i32>() {
            Ok(id) if declared.brokers().contains(&id) => Ok(id),
            Ok(id @ 0..) => {
                Err(StoryError::new(Code::UnknownBroker, at, format!("b{id}"), declared.known_brokers_hint()))
            }
            _ => Err(bad(expected)),
        };
        let one_of = |words: &[&str]| {
            let exact = words.iter().find(|word| **word == text);
            let word = exact.or_else(|| words.iter().find(|word| word.eq_ignore_ascii_case(&lower)));
            word.map(|word| ExpectedValue::Text(word.to_string())).ok_or_else(|| {
                bad(&did_you_mean(text, words.iter().copied())
                    .unwrap_or_else(|| format!("expected one of {}", choices(words))))
            })
        };
        match fact.kind {
            FactKind::Number => {
                let (from, to) = text.split_once("..").unwrap_or((text, text));
                let to = if to.is_empty() { Some(i64::MAX) } else { number(to) };
                let range = number(from).zip(to).filter(|(from, to)| from <= to);
                match range {
                    // -1 itself is allowed: it stands for "unknown" or "none".
                    Some((_, ..-1)) if !may_be_negative => Err(bad("no count, offset or epoch is below -1")),
                    Some((from, to)) => Ok(ExpectedValue::Numbers(from, to)),
                    None => Err(bad("expected a number or a range such as 3..5")),
                }
            }
            FactKind::Time => {
                let (from, to) = text.split_once("..").unwrap_or((text, text));
                let to = if to.is_empty() { Some(u64::MAX) } else { duration(to) };
                let range = duration(from).zip(to).filter(|(from, to)| from <= to);
                range
                    .map(|(a, b)| ExpectedValue::Times(a, b))
                    .ok_or_else(|| bad("expected a time or a range such as 30s..45s"))
            }
            FactKind::Bytes if lower == "none" => Ok(ExpectedValue::Text(lower)),
            FactKind::Bytes => {
                let amount = |text: &str| i64::try_from(bytes_per_second(text)?).ok();
                let (from, to) = text.split_once("..").unwrap_or((text, text));
                let to = if to.is_empty() { Some(i64::MAX) } else { amount(to) };
                let range = amount(from).zip(to).filter(|(from, to)| from <= to);
                range
                    .map(|(from, to)| ExpectedValue::Numbers(from, to))
                    .ok_or_else(|| bad("expected a size such as 500KB, or a range such as 1MB..2MB"))
            }
            FactKind::Text if fact.words.is_empty() => Ok(ExpectedValue::Text(text.into())),
            FactKind::Text => {
                let errors = ErrorCode::ALL.iter().map(|code| code.name()).filter(|_| fact.name.ends_with("error"));
                one_of(&Vec::from_iter(fact.words.iter().copied().chain(errors)))
            }
            FactKind::Brokers if is_empty => Ok(ExpectedValue::Brokers(Set::new())),
            FactKind::Brokers => {
                let ids = lower.trim_matches(['[', ']']).split(',');
                ids.map(|id| broker(id, "expected broker ids such as 1,2,3, or none"))
                    .collect::<Result<_, _>>()
                    .map(ExpectedValue::Brokers)
            }
            FactKind::Broker if lower == "none" => Ok(ExpectedValue::Broker(None)),
            FactKind::Broker => broker(&lower, "expected a broker id; write none for no leader")
                .map(|id| ExpectedValue::Broker(Some(id))),
            FactKind::Controllers if is_empty => Ok(ExpectedValue::Text("none".into())),
            FactKind::Controllers => {
                let id = |name: &str| {
                    name.trim_start_matches('c').parse().ok().filter(|id| declared.controllers().contains(id))
                };
                let ids: Option<Set<i32>> = lower.split(',').map(id).collect();
                let ids =
                    ids.ok_or_else(|| bad("expected controllers of this cluster by id, such as c1,c2, or none"))?;
                Ok(ExpectedValue::Text(join(ids.iter().map(|id| format!("c{id}")))))
            }
            FactKind::Epochs if is_empty => Ok(ExpectedValue::Epochs(Vec::new())),
            FactKind::Epochs => {
                let entry = |entry: &str| {
                    let (epoch, start) = entry.split_once('@')?;
                    Some((epoch.parse().ok()?, start.parse().ok()?))
                };
                let entries: Option<Vec<(i32, i64)>> = text.split(',').map(entry).collect();
                entries
                    .map(ExpectedValue::Epochs)
                    .ok_or_else(|| bad("expected epochs with their start offsets such as 0@0,1@4"))
            }
            FactKind::Label => match declared.labels.contains(text) {
                true => Ok(ExpectedValue::Label(text.into())),
                false => {
                    let expected = format!("labels so far are {}", choices(&declared.labels));
                    Err(StoryError::new(Code::UnknownLabel, at, quoted(text), expected))
                }
            },
        }
    }

    /// Whether the actual value matches.
    pub fn is_met_by(&self, found: &FactValue) -> bool {
        match (self, found) {
            (ExpectedValue::Numbers(from, to), FactValue::Number(n)) => (from..=to).contains(&n),
            (ExpectedValue::Times(from, to), FactValue::Time(t)) => (from..=to).contains(&t),
            (ExpectedValue::Text(wanted), FactValue::Text(found)) => wanted == found,
            (ExpectedValue::Brokers(wanted), FactValue::Brokers(found)) => wanted == found,
            (ExpectedValue::Broker(wanted), FactValue::Broker(found)) => wanted == found,
            (ExpectedValue::Epochs(wanted), FactValue::Epochs(found)) => wanted == found,
            (ExpectedValue::Text(wanted), FactValue::Nothing) => wanted == "none",
            _ => false,
        }
    }
}

fn join<T: fmt::Display>(items: impl IntoIterator<Item = T>) -> String {
    let items: Vec<String> = items.into_iter().map(|item| item.to_string()).collect();
    items.join(",")
}

impl fmt::Display for ExpectedValue {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ExpectedValue::Numbers(from, to) if from == to => write!(f, "{from}"),
            ExpectedValue::Numbers(from, i64::MAX) => write!(f, "{from}.."),
            ExpectedValue::Numbers(from, to) => write!(f, "{from}..{to}"),
            ExpectedValue::Times(from, to) if from == to => f.write_str(&print_duration(*from)),
            ExpectedValue::Times(from, u64::MAX) => write!(f, "{}..", print_duration(*from)),
            ExpectedValue::Times(from, to) => write!(f, "{}..{}", print_duration(*from), print_duration(*to)),
            ExpectedValue::Text(text) | ExpectedValue::Label(text) => f.write_str(text),
            ExpectedValue::Brokers(ids) => f.write_str(&join(ids)),
            ExpectedValue::Broker(id) => f.write_str(&id.map_or("none".into(), |id| id.to_string())),
            ExpectedValue::Epochs(entries) => f.write_str(&join(entries.iter().map(|(e, o)| format!("{e}@{o}")))),
        }
    }
}

impl fmt::Display for FactValue {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            FactValue::Number(n) => write!(f, "{n}"),
            FactValue::Time(t) => f.write_str(&print_duration(*t)),
            FactValue::Text(text) => f.write_str(text),
            FactValue::Brokers(ids) => f.write_str(&join(ids)),
            FactValue::Broker(id) => f.write_str(&id.map_or("none".into(), |id| id.to_string())),
            FactValue::Epochs(entries) => f.write_str(&join(entries.iter().map(|(e, o)| format!("{e}@{o}")))),
            FactValue::Nothing => f.write_str("none"),
        }
    }
}

/// A subject and the expected values of its facts.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Condition {
    pub subject: Subject,
    /// The subject as the story writes it.
    pub subject_text: String,
    pub facts: Vec<(&'static FactSpec, ExpectedValue)>,
}

impl Condition {
    /// Reads a condition from its subject and its `key=value`s, each as key, value, and the locations of both.
    pub fn read(
        (subject_text, subject_at): (&str, SourceLocation),
        facts: &[(String, String, SourceLocation, SourceLocation)],
        declared: &Declarations,
    ) -> Result<Self, StoryError> {
        let subject = Subject::read(subject_text, subject_at, declared)?;
        let known = subject.facts();
        if facts.is_empty() {
            let expected = format!(
                "expected at least one fact, such as {}",
                choices(known.iter().map(|f| format!("{}=…", f.name)))
            );
            return Err(StoryError::new(Code::MissingArgument, subject_at, subject_text, expected));
        }
        let mut read = Vec::new();
        for (key, text, key_at, text_at) in facts {
            let Some(spec) = known.iter().find(|spec| spec.name == key) else {
                let names = || known.iter().map(|fact| fact.name);
                // A fact of another subject is no typing error: `lag` does not mean `log`.
                let is_a_fact = SUBJECTS.iter().flat_map(|(_, _, facts)| *facts).any(|fact| fact.name == key);
                let expected = did_you_mean(key, names()).filter(|_| !is_a_fact).unwrap_or_else(|| {
                    format!("the facts of {subject_text} are {}", Vec::from_iter(names()).join(", "))
                });
                return Err(StoryError::new(Code::UnknownFact, *key_at, key, expected));
            };
            read.push((spec, ExpectedValue::read(spec, text, *text_at, declared)?));
        }
        Ok(Condition { subject, subject_text: subject_text.into(), facts: read })
    }
}

impl fmt::Display for Condition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.subject_text)?;
        for (spec, wanted) in &self.facts {
            write!(f, " {}={wanted}", spec.name)?;
        }
        Ok(())
    }
}
