//! The inputs of a simulation step: the next scheduled event, or an operation by a user, a story or the fuzzer.
//!
//! `StepInput::Due` is the default, so a history stores only the other inputs. A crash is `kill -9`, a stop is SIGTERM,
//! and a pause is a long GC or SIGSTOP. An operation that does not apply, such as crashing a process that is down,
//! changes nothing and its step reports why.

use std::hash::{Hash, Hasher};
use std::sync::Arc;

use replication::base::config::{BrokerConfig, ConsumerConfig, ControllerConfig, ProducerConfig};
use replication::base::id::{BrokerId, ClientId, ControllerId, NodeId, TopicPartition};
use replication::base::offset::Offset;
use replication::base::rule::Rule;
use replication::base::time::{Micros, SimTime};
use replication::log::metadata_record::MetadataRecord;
use replication::message::application::Command;
use replication::message::{Connection, Purpose};

use crate::feed::Feed;
use crate::raft::{DiskFault, Setup};

/// The input of one step. A cluster changes only by applying one.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[allow(clippy::large_enum_variant, reason = "inputs are passed by reference, and the usual `Due` is never stored")]
pub enum StepInput {
    /// Runs the earliest event of the schedule.
    Due,
    /// Delivers the oldest message in this direction of a connection now, before it is due.
    Deliver(Connection, Direction),
    Operate(Operation),
    /// Advances the clock to this time, but never past the next scheduled event.
    Wait(SimTime),
}

/// Which way a message travels on a connection.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Direction {
    /// From the process that opened the connection.
    Request,
    /// To the process that opened the connection.
    Response,
}

/// An operation on the cluster, by a user, a story or the fuzzer.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[expect(clippy::large_enum_variant, reason = "only the lines of a story make operations, so there are few")]
pub enum Operation {
    /// Adds a controller and starts it.
    AddController {
        id: ControllerId,
        config: ControllerConfig,
    },
    /// Adds a broker with an empty disk and starts it.
    AddBroker {
        id: BrokerId,
        config: BrokerConfig,
    },
    /// Adds a client and starts it. Clients get their `ClientId` in the order in which they are added, from 0.
    AddClient {
        name: Arc<str>,
        kind: ClientKind,
    },
    /// An API call by the client's application, such as `send()`.
    Command {
        client: ClientId,
        command: Command,
    },
    /// The client's application starts to send records at a fixed rate.
    Feed {
        client: ClientId,
        feed: Feed,
    },
    /// Changes the interval between the records that a `Feed` still has to send. `None` pauses it.
    Rate {
        client: ClientId,
        every: Option<Micros>,
    },
    /// Restarts a process that is down, with the contents of its disk.
    Start(NodeId),
    /// SIGTERM.
    Stop(NodeId),
    /// SIGKILL: the process is gone, its files and the page cache stay.
    Crash(NodeId),
    /// The process stops running but keeps its memory and its connections.
    Pause(NodeId),
    Resume(NodeId),
    /// The machine goes silent without closing its connections, and loses what was only in memory. By default each log is cut
    /// at `Log::on_disk_below`; the `Chooser`, which makes the simulation's random decisions, may let more batches survive.
    /// If the process is already down, only its disk changes.
    PowerLoss(BrokerId),
    /// A crash that also empties the disk.
    LoseDisk(BrokerId),
    /// Deletes the records of one replica below an offset, as if they had exceeded `retention.ms`.
    Retention {
        broker: BrokerId,
        partition: TopicPartition,
        below: Offset,
    },
    /// A broker stops fetching these partitions (`held`), or resumes. Its other replicas are not affected.
    HoldReplicas {
        broker: BrokerId,
        partitions: Vec<TopicPartition>,
        held: bool,
    },
    /// Makes the controller write these records, to restore a state that was observed on a real cluster.
    WriteMetadata(Vec<MetadataRecord>),
    /// Adds latency to every message that makes this broker append. Zero removes it.
    SlowDisk {
        broker: BrokerId,
        per_append: Micros,
    },
    /// Blocks the links silently. Messages arrive after `Heal`, unless their connection is closed first.
    Cut(LinkSelector),
    /// Undoes `Cut` and `Slow`.
    Heal(LinkSelector),
    /// Adds one-way latency. Zero removes it.
    Slow {
        links: LinkSelector,
        latency: Micros,
        place: DelayPlace,
    },
    /// Holds messages just before delivery.
    Hold(LinkSelector),
    /// Like `Hold`, but responses are still delivered.
    HoldRequests(LinkSelector),
    /// Delivers the held messages and stops holding.
    Release(LinkSelector),
    /// Delivers one held message on each of these links.
    StepLink(LinkSelector),
    /// The next message that would arrive is dropped, and its connection is reset.
    Lose(LinkSelector),
    /// Resets the connections: messages in flight are lost and both sides are notified. The next request reconnects.
    Reset(LinkSelector),
    /// Changes a static setting of a process. It takes effect the next time the process reads it.
    Configure {
        node: NodeId,
        name: Arc<str>,
        value: Arc<str>,
    },
    /// Switches one of Kafka's safety rules off or on in every process. Stories do so to show what a rule prevents.
    SwitchRule {
        rule: Rule,
        on: bool,
    },
    /// Makes the controllers that are added later a KRaft quorum. It must come before any process is added.
    FormatQuorum(Box<Setup>),
    /// A power loss, a lost disk or a slow disk on a controller.
    ControllerDisk {
        id: ControllerId,
        fault: DiskFault,
    },
    /// Gives a controller of a quorum a second name.
    AliasController {
        name: Arc<str>,
        id: ControllerId,
    },
    /// Limits a broker's network or disk to a rate in bytes per second. `None` removes the limit.
    Bandwidth {
        broker: BrokerId,
        /// `None` means both.
        device: Option<Device>,
        rate: Option<u64>,
    },
    /// Sets the size of each of a broker's disks. `None` removes the limit.
    Capacity {
        broker: BrokerId,
        bytes: Option<u64>,
    },
    /// Does something to the disk of one log directory.
    Directory {
        broker: BrokerId,
        path: Arc<str>,
        act: DirectoryAct,
    },
    /// Begins a rolling restart of these processes, the first of which has just been told to stop.
    Roll {
        nodes: Vec<NodeId>,
        /// Each broker must be back in its ISRs before the next one is stopped.
        awaits_isr: bool,
    },
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum DirectoryAct {
    /// Every write fails from now on.
    Fail,
    /// It works again, with its contents. A broker that has taken it offline uses it only after a restart.
    Repair,
    /// A crash if the broker runs, and an empty disk in its place.
    Replace,
    /// `None` removes the limit.
    Resize(Option<u64>),
}

impl Operation {
    /// The operation for a disk fault of any process. A client has no disk, so it only crashes.
    pub fn on_disk(node: NodeId, fault: DiskFault) -> Self {
        match (node, fault) {
            (NodeId::Broker(id), DiskFault::PowerLoss) => Operation::PowerLoss(id),
            (NodeId::Broker(id), DiskFault::Lost) => Operation::LoseDisk(id),
            (NodeId::Broker(broker), DiskFault::Slow(per_append)) => Operation::SlowDisk { broker, per_append },
            (NodeId::Controller(id), _) => Operation::ControllerDisk { id, fault },
            (NodeId::Client(_), _) => Operation::Crash(node),
        }
    }
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum ClientKind {
    Producer(ProducerConfig),
    /// A producer that sends for another one's application, with other acks. It shares the faults of that producer's links,
    /// and pauses with it.
    CopyOf(ClientId, ProducerConfig),
    Consumer(ConsumerConfig),
    Admin,
}

/// Where a message spends a delay, which decides whether it outlives its sender.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum DelayPlace {
    /// Inside the sender, so the message dies with it.
    #[default]
    Sender,
    /// After the message has left, so it arrives even if the sender crashes or loses power.
    Wire,
}

/// `Sender` adds nothing, so only a delay on the wire shows in a digest.
impl Hash for DelayPlace {
    fn hash<H: Hasher>(&self, state: &mut H) {
        if *self == DelayPlace::Wire {
            state.write_u8(1);
        }
    }
}

/// Selects the messages that travel from one process to another, on all their connections, whichever of the two opened
/// them.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct LinkSelector {
    pub from: NodeId,
    pub to: NodeId,
    /// The kind of traffic, such as fetches. `None` means every kind.
    pub purpose: Option<Purpose>,
    /// Includes the opposite direction.
    pub both_ways: bool,
}

impl LinkSelector {
    pub fn both(a: NodeId, b: NodeId) -> Self {
        LinkSelector { from: a, to: b, purpose: None, both_ways: true }
    }

    pub fn one_way(from: NodeId, to: NodeId) -> Self {
        LinkSelector { from, to, purpose: None, both_ways: false }
    }

    #[must_use]
    pub fn only(self, purpose: Purpose) -> Self {
        LinkSelector { purpose: Some(purpose), ..self }
    }
}

/// The part of a broker that an operation limits.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Device {
    Network,
    Disk,
}
