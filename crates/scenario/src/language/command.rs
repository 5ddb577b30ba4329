//! A parsed line of a story: what the runner carries out. `docs/reference/story-language.md` describes each command.
//!
//! A `LinksName` names connections between processes. A caption is the text of a `say` line. Times of type `u64` are in
//! µs, and `max` is the longest that a command waits.

use std::sync::Arc;

use printed::Tool;
use replication::base::config::Acks;
use replication::base::config::{BrokerConfig, ConsumerConfig, ControllerConfig, Isolation, ProducerConfig};
use replication::base::id::BrokerId;
use replication::base::id::ProducerIdAndEpoch;
use replication::base::rule::Rule;
use replication::log::record_batch::EndTransactionMarker;
use replication::message::Request;
use replication::message::application::StartPosition;
use replication::message::list_offsets::OffsetSpec;
use simulation::act::{DelayPlace, DirectoryAct};
use simulation::raft::Setup;
use simulation::restore::GivenTopic;

use replication::log::record::{Payload, numbered};

use super::condition::Condition;
use super::error::SourceLocation;
use super::formula::Formula;
use super::group::GroupCommand;
use super::lesson::LessonCommand;
use super::raft::QuorumCommand;
use super::sign::Focus;
use super::sweep::SweepCommand;
use super::txn::TxnCommand;
use super::value::{LinksName, NodeName, PartitionName};
use super::verb::VerbCommand;
use crate::tools::CommandLine;

/// The chapter of the story reference that a command belongs to. It also tells whether the command changes the cluster.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Group {
    SetUp,
    Clients,
    Processes,
    Connections,
    Administration,
    Time,
    Narration,
    Checking,
    Sweeps,
    Verbs,
    Questions,
    Challenges,
    Finishing,
}

impl Group {
    /// Whether commands of this group change the cluster, other than by advancing time.
    pub fn acts(self) -> bool {
        use Group::*;
        !matches!(self, Time | Narration | Checking | Sweeps | Verbs | Questions | Challenges)
    }

    pub const ALL: &[(Group, &str)] = &[
        (Group::SetUp, "Setting up"),
        (Group::Clients, "Producing and consuming"),
        (Group::Processes, "Processes and disks"),
        (Group::Connections, "Connections"),
        (Group::Administration, "Administration"),
        (Group::Time, "Time"),
        (Group::Narration, "Narration"),
        (Group::Checking, "Checking"),
        (Group::Sweeps, "Sweeps"),
        (Group::Verbs, "Verbs"),
        (Group::Questions, "Questions"),
        (Group::Challenges, "Challenges"),
        (Group::Finishing, "Playing a challenge"),
    ];
}

/// What the lab, which runs stories on a real Kafka cluster, does with a command.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Lab {
    /// It runs the command, though it may reject particular arguments.
    Runs,
    /// It runs the story without the line, and says so in its recorded output.
    Skips,
    /// It rejects the story, for this reason.
    Rejects(&'static str),
}

/// The seed that the `cluster` line among these gives a run, or 1 if there is no such line.
pub fn seed_of<'a>(mut commands: impl Iterator<Item = &'a Command>) -> u64 {
    let seed = commands.find_map(|command| match command {
        Command::Cluster(cluster) => Some(cluster.seed),
        _ => None,
    });
    seed.unwrap_or(1)
}

/// A parsed line: its command and its location in the text.
#[derive(Clone, PartialEq, Debug)]
pub struct Line {
    /// Where it begins.
    pub at: SourceLocation,
    /// As it was written, without comment and outer blanks.
    pub text: String,
    pub group: Group,
    pub lab: Lab,
    pub command: Command,
    /// Set if the line calls one of Kafka's tools. `command` is then the story command that does the same.
    pub tool: Option<Arc<CommandLine>>,
    /// The racks that the line names. `command` has their brokers; those to which it cannot apply are skipped.
    pub racks: Vec<String>,
    /// The line's settings that Kafka has and the model lacks, each with its location. They have no effect.
    pub ignored: Vec<(String, SourceLocation)>,
}

#[derive(Clone, PartialEq, Debug)]
pub enum Command {
    Cluster(Box<ClusterLine>),
    AddBroker {
        id: BrokerId,
        config: Box<BrokerConfig>,
    },
    /// A `given` line. It does nothing itself: the parser collects these lines into the next `Restore`.
    Given,
    /// Builds the cluster that the `given` lines describe; the brokers in `down` are not running.
    Restore {
        topics: Vec<GivenTopic>,
        down: Vec<BrokerId>,
    },
    /// Keeps a replica from fetching, or lets it fetch again.
    HoldReplica {
        broker: BrokerId,
        partition: Option<PartitionName>,
        held: bool,
    },
    Admin(AdminRequest),
    Txn(TxnCommand),
    Quorum(QuorumCommand),
    Producer {
        name: String,
        config: Box<ProducerConfig>,
        /// The producer whose faults it shares.
        copy_of: Option<String>,
    },
    Consumer {
        name: String,
        config: Box<ConsumerConfig>,
    },
    Produce(Produce),
    /// Sets the interval between records in µs; `None` stops sending.
    Rate {
        producer: String,
        every: Option<u64>,
    },
    Request {
        name: String,
        to: NodeName,
        partition: PartitionName,
        request: RawRequest,
    },
    Consume {
        partition: PartitionName,
        by: ClientRef,
        from: StartPosition,
    },
    Commit {
        partition: PartitionName,
        by: String,
        offset: Option<i64>,
    },
    Group(GroupCommand),
    Crash(Vec<NodeName>),
    Stop(Vec<NodeName>),
    Start(Vec<NodeName>),
    /// Restarts brokers, one after another.
    Roll {
        brokers: Vec<NodeName>,
        wait: RollWait,
        /// The time-out of each wait in µs, per broker. `None` in the background, where the line doesn't wait.
        max: Option<u64>,
    },
    Pause(Vec<NodeName>),
    Resume(Vec<NodeName>),
    PowerLoss(Vec<NodeName>),
    LoseDisk(Vec<NodeName>),
    Retention {
        broker: NodeName,
        partition: PartitionName,
        below: i64,
    },
    SlowDisk {
        brokers: Vec<NodeName>,
        per_append: u64,
    },
    /// Sets the rate of the network, the disk or both, in bytes per second; `None` removes the limit.
    Bandwidth {
        brokers: Vec<BrokerId>,
        rate: Option<u64>,
        network: bool,
        disk: bool,
    },
    /// Sets the size of the disk; `None` removes the limit.
    Capacity {
        brokers: Vec<BrokerId>,
        bytes: Option<u64>,
    },
    /// Does something to the disk of one log directory on each of these brokers.
    Directory {
        brokers: Vec<BrokerId>,
        path: String,
        act: DirectoryAct,
    },
    /// Cuts every connection between the two sides.
    Split([Vec<NodeName>; 2]),
    /// One command for each broker or connection of a rack.
    Each(Vec<Command>),
    /// `kafka-reassign-partitions --verify`, where it may clear throttles. An empty list of replicas in `plan` means
    /// the partition's current target.
    VerifyReassignment {
        plan: Vec<(PartitionName, Vec<i32>)>,
        preserve_throttles: bool,
    },
    /// Cuts processes off from the other brokers and controllers.
    Isolate(Vec<NodeName>),
    /// Blocks all traffic, without telling either side.
    Cut(LinksName),
    /// Removes cuts and added latency.
    Heal(LinksName),
    Slow {
        links: LinksName,
        by: u64,
        place: DelayPlace,
    },
    /// Keeps messages back until `Step` or `Release`.
    Hold(LinksName),
    /// Holds the sender's requests and lets its responses pass.
    HoldRequests(LinksName),
    /// Delivers the held messages and stops holding.
    Release(LinksName),
    /// Lets held messages through one at a time.
    Step {
        links: LinksName,
        count: i64,
    },
    /// Drops the next message and closes its connection.
    Lose(LinksName),
    /// Closes the connections and drops the messages in flight.
    Reset(LinksName),
    /// Changes static settings of one running process.
    Configure {
        process: NodeName,
        settings: Vec<(String, String)>,
    },
    Rule {
        rule: Rule,
        on: bool,
    },
    /// Lets this many µs pass.
    Run(u64),
    /// Runs to a time since `begin`, then takes `steps` of the steps due at that time, or all if `None`.
    RunTo {
        time: u64,
        steps: Option<u64>,
    },
    RunUntil {
        condition: Arc<Condition>,
        max: u64,
    },
    /// Runs until nothing is in progress.
    Settle {
        max: u64,
    },
    /// Ends the set-up; times are counted from here.
    Begin,
    Say {
        id: String,
        headline: String,
        text: String,
    },
    /// Highlights parts of the stage while the preceding caption is shown.
    Focus(Focus),
    /// The layers of the stage that are drawn from here on, by their names in `layer::LAYERS`.
    Draw(Vec<String>),
    /// The page's playback for the preceding caption stops where this first holds.
    ShowUntil(Arc<Condition>),
    /// The page's playback for the preceding caption stops this many µs after this line.
    ShowFor(u64),
    Pace(Pace),
    Label(String),
    Expect(Arc<Condition>),
    /// An `expect` with `not`, `and` or `or`.
    ExpectCompound(Formula),
    /// The numbers of the invariants that must have been violated.
    ExpectFinding(Vec<&'static str>),
    /// Compares the most recent output with these lines.
    ExpectPrinted {
        lines: Vec<String>,
        among_others: bool,
    },
    Print(Tool),
    /// A call of one of Kafka's tools that no single story command stands for.
    KafkaTool,
    /// Records every step in the output, not only the notable ones.
    TraceAll,
    /// A part of a sweep.
    Sweep(Box<SweepCommand>),
    /// A part of a figure with verbs, or of a design challenge.
    Verb(Box<VerbCommand>),
    /// A part of a question or a challenge.
    Lesson(Box<LessonCommand>),
    /// Plays the ending of the challenge.
    Finish,
}

/// An administrator's request to the controller.
#[derive(Clone, PartialEq, Debug)]
pub struct AdminRequest {
    pub request: Request,
    /// The name by which `expect` and `print` refer to the answer. Only a named request may fail during set-up.
    pub name: Option<String>,
    /// `--additional` of kafka-reassign-partitions: without it the tool refuses to start a second reassignment.
    pub additional: bool,
    /// `--throttle` of kafka-reassign-partitions, in bytes per second.
    pub throttle: Option<u64>,
}

/// The cluster and its static configuration.
#[derive(Clone, PartialEq, Debug)]
pub struct ClusterLine {
    pub brokers: Vec<i32>,
    /// One per broker, or none. An empty name means no rack.
    pub racks: Vec<String>,
    pub seed: u64,
    pub broker: BrokerConfig,
    pub controller: ControllerConfig,
    /// The brokers' defaults for topics, as topic settings. They become cluster-wide defaults.
    pub topic_defaults: Vec<(String, String)>,
    /// `None` for the single controller c1.
    pub quorum: Option<Setup>,
}

/// A client that is created when a line first names it.
#[derive(Clone, PartialEq, Debug)]
pub struct ClientRef {
    pub name: String,
    /// This line is the first to name it.
    pub new: bool,
}

#[derive(Clone, PartialEq, Debug)]
pub struct Produce {
    pub topic: String,
    pub from: ClientRef,
    /// The producer's settings, used only if it is new.
    pub config: Box<ProducerConfig>,
    /// If it is a new copy with other acks, the producer that the line names.
    pub copy_of: Option<String>,
    pub records: Records,
    /// The partition that the application chose; `None` leaves it to the partitioner.
    pub partition: Option<i32>,
    /// The interval between records in µs; `None` sends all at once.
    pub every: Option<u64>,
    /// The line has `endless=true`, so the count of its records is only a limit.
    pub is_endless: bool,
}

/// Records that differ only by their number. `{n}` in key and value stands for it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Records {
    pub key: Option<String>,
    pub value: Option<String>,
    pub headers: Vec<(String, String)>,
    pub count: i64,
    /// Number of the first one.
    pub first: i64,
    /// Numbers are padded with zeros to this width.
    pub digits: u8,
    /// `{n}` is ordinary text.
    pub is_literal: bool,
    /// The size of each value in bytes, if it is not that of its text.
    pub size: Option<u64>,
}

impl Records {
    /// The payload of a record with this key and value.
    pub fn payload(&self, key: Option<&str>, value: Option<&str>) -> Payload {
        let payload = Payload::new(key, value);
        match self.size {
            Some(size) => payload.with_value_size(size as u32),
            None => payload,
        }
    }

    /// Key and value of each record.
    pub fn texts(&self) -> impl Iterator<Item = (Option<String>, Option<String>)> {
        (self.first..self.first + self.count).map(|n| {
            let filled = |text: &String| if self.is_literal { text.clone() } else { numbered(text, n, self.digits) };
            (self.key.as_ref().map(filled), self.value.as_ref().map(filled))
        })
    }
}

/// The producer id, epoch and first sequence number of an idempotent batch.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ProducerSequence {
    pub producer: ProducerIdAndEpoch,
    pub base_sequence: i32,
}

/// One request to one node, one answer, no retry. `timeout` and `max_wait` are in ms, and `epoch` is the leader epoch
/// that the sender claims to know.
#[derive(Clone, PartialEq, Debug)]
pub enum RawRequest {
    Produce {
        acks: Acks,
        timeout: i64,
        records: Records,
        numbered: Option<ProducerSequence>,
        transactional: bool,
        /// In ms; the present time when `None`.
        timestamp: Option<i64>,
        /// Its checksum does not match.
        corrupt: bool,
    },
    WriteTxnMarkers {
        producer: ProducerIdAndEpoch,
        marker: EndTransactionMarker,
        transaction_version: i16,
    },
    Fetch {
        offset: i64,
        epoch: Option<i32>,
        isolation: Isolation,
        last_fetched_epoch: Option<i32>,
        rack: Option<String>,
        debugging: bool,
        max_wait: i64,
        min_bytes: i64,
    },
    AlterReplicaLogDirs {
        path: String,
    },
    DeleteRecords {
        /// Records below this offset are deleted; -1 means the high watermark.
        before: i64,
        timeout: i64,
    },
    OffsetForLeaderEpoch {
        /// The leader epoch whose end is asked for.
        of: i32,
        epoch: Option<i32>,
    },
    ListOffsets {
        at: OffsetSpec,
        epoch: Option<i32>,
        isolation: Isolation,
    },
}

/// When a rolling restart goes on to the next broker.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RollWait {
    /// Every replica it holds is in the ISR: nothing is under-replicated because of it.
    Isr,
    /// Its process is up and unfenced, which says nothing of its replicas.
    Unfenced,
}

/// How fast the page plays from here on.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Pace {
    /// Slow enough to follow each important event.
    Event,
    /// Model µs per second of wall time.
    Steady(u64),
}
