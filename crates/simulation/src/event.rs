//! Scheduled events, and the report of one step.
//!
//! A *pipe* is one direction of a connection: a queue of packets. A *feed* is an application that sends records at a
//! rate. `caused_by_step` is the number of the step that sent the packet or set the timer.

use std::sync::Arc;

use replication::base::config::ConfigError;
use replication::base::id::BrokerId;
use replication::base::id::{ClientId, CorrelationId, NodeId};
use replication::base::time::SimTime;
use replication::base::timer::Timer;
use replication::base::why::Why;
use replication::message::application::{Command, Completion};
use replication::message::{Api, Connection};

use crate::act::Direction;
use crate::network::LinkId;

/// An entry of the schedule.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Event {
    /// The first packet of a pipe arrives.
    Arrival(LinkId, Direction),
    Timer(NodeId, Timer),
    /// A call or signal that had to wait until the process was resumed.
    Deferred(NodeId, Deferred),
    /// The application sends the next record of the feed with this id.
    Feed(u64),
    /// The last byte of a pipe's first packet is sent, at the rate of a broker's network or disk.
    Transfer(LinkId, Direction),
    /// The rolling restart that is at this process takes its next step.
    Roll(NodeId),
    /// Linux gives up on the requests that a closed connection has left behind a cut.
    OrphanTimeout(LinkId),
}

/// A call or signal that is delivered once a paused process is resumed.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Deferred {
    Command(Arc<Command>),
    Stop,
}

/// A number of steps.
pub type Position = u64;

/// What one act did.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Step {
    /// Starts at 1. The state after the step is position `number`.
    pub number: u64,
    pub at: SimTime,
    pub kind: StepKind,
    /// Reasons given by the process that acted.
    pub explained: Vec<Why>,
    /// Results that a client returned to its application.
    pub completed: Vec<Completion>,
}

impl Step {
    /// The process that acted, if it was a single one.
    pub fn actor(&self) -> Option<NodeId> {
        Some(match &self.kind {
            StepKind::Arrived { connection, direction, .. } => match direction {
                Direction::Request => connection.to,
                Direction::Response => connection.from,
            },
            StepKind::TimerFired { node, .. } | StepKind::Deferred { node } => *node,
            StepKind::FeedRecord { client } => NodeId::Client(*client),
            StepKind::Disconnected { notified, .. } => *notified,
            _ => return None,
        })
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum StepKind {
    /// A process handled a message.
    Arrived {
        connection: Connection,
        direction: Direction,
        correlation: CorrelationId,
        api: Api,
        caused_by_step: u64,
    },
    /// A process was notified that a connection has closed.
    Disconnected {
        connection: Connection,
        notified: NodeId,
        caused_by_step: u64,
    },
    /// A request reached a process that is down, or one that has forgotten the connection in a power loss. Its machine
    /// resets the connection.
    Refused {
        connection: Connection,
    },
    /// A request reached a machine without power, and was dropped.
    NoPower {
        connection: Connection,
    },
    /// A packet reached a paused process and waits in its socket buffer.
    InSocket {
        connection: Connection,
        direction: Direction,
    },
    /// A message was dropped on arrival and its connection reset.
    Lost {
        connection: Connection,
        direction: Direction,
        correlation: Option<CorrelationId>,
    },
    TimerFired {
        node: NodeId,
        timer: Timer,
        caused_by_step: u64,
    },
    /// A timer expired in a paused process. It fires after the process is resumed.
    TimerOverdue {
        node: NodeId,
        timer: Timer,
    },
    /// A process handled a call or signal that it was sent during a pause.
    Deferred {
        node: NodeId,
    },
    /// An application sent the next record of its feed.
    FeedRecord {
        client: ClientId,
    },
    /// The last byte of a message with records was sent. It arrives one latency later.
    Transferred {
        connection: Connection,
        direction: Direction,
    },
    /// An operation was carried out.
    Operated,
    /// Time passed.
    Waited,
    /// The act changed nothing.
    Rejected(Rejected),
}

/// Why an act changed nothing. A trace prints the names of these variants, so they are part of its format.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Rejected {
    /// There is nothing to act on: no scheduled event, no packet that can be delivered, or no feed whose rate could
    /// change.
    NothingDue,
    /// There is no such process.
    Unknown(NodeId),
    /// The process has been added before.
    AlreadyThere(NodeId),
    AlreadyRunning(NodeId),
    NotRunning(NodeId),
    AlreadyPaused(NodeId),
    NotPaused(NodeId),
    /// The operation needs a controller, and none has been added.
    NobodyToTalkTo,
    /// The path is not among the broker's `log.dirs`.
    NoSuchDirectory(BrokerId),
    /// The process has no such setting, or the value does not fit it.
    Config(ConfigError),
    /// The default single controller has no disk that could be lost or slowed.
    NeedsQuorum,
}
