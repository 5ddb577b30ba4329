//! Bandwidth: a broker's network and disk can have a rate, so that messages with records take time.
//!
//! A *pipe* is one direction of a connection, with its queue of packets.
//! The first message of a pipe becomes a *transfer* if it carries records and needs a resource that has a rate. It is
//! delivered one latency after its last byte. Transfers progress at constant rates (`share.rs`), which are computed again
//! whenever one starts, ends or stalls, and when a limit changes. Only the earliest end is on the schedule.
//!
//! A cut or a paused process stalls a transfer, and it continues where it stopped. A hold takes effect only at delivery.
//! A connection is *muted* while its receiver reads no further request, and then no request is transferred. Closing a
//! connection discards its transfers.
//!
//! Simplified: connections share a rate evenly and at once. There are no socket buffers, no congestion control and no
//! thread pools, only record batches count as bytes, and messages without records never wait for bandwidth.
//!
//! Simplified: there is no page cache of a given size. Every append uses the disk's rate as it happens. A fetch uses it
//! only if it ends below the high watermark, that is, if the reader is catching up. A pause does not interrupt
//! the recovery of logs.

mod share;

use replication::base::id::{BrokerId, CorrelationId, NodeId};
use replication::base::map::Map;
use replication::base::time::{Micros, SimTime};
use replication::message::Connection;

use crate::act::Direction;
use crate::network::LinkId;
use crate::schedule::Due;

/// Progress is counted in millionths of a byte, so that a rate per second times a duration in µs is exact.
pub(crate) const PER_BYTE: u64 = 1_000_000;
/// Amounts above a terabyte count as one terabyte, so that their times cannot overflow.
pub(crate) const MAX_REMAINING: u64 = 1_000_000_000_000 * PER_BYTE;

/// What transfers compete for on one broker. The network is full duplex, so each direction has the whole rate.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Resource {
    NetworkIn,
    NetworkOut,
    Disk,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum TransferKind {
    Produce,
    /// A Fetch response to a follower.
    Replication,
    /// A Fetch response to a client.
    Consume,
}

/// The rates of one broker in bytes per second; `None` is unlimited.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Limits {
    pub network: Option<u64>,
    pub disk: Option<u64>,
}

/// The limits and transfers of a cluster in which some broker has had a rate.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct Bandwidth {
    /// Only brokers that have a limit.
    pub limits: Map<BrokerId, Limits>,
    pub transfers: Vec<Transfer>,
    /// The time at which each transfer's `remaining` was current.
    pub updated_at: SimTime,
    /// The schedule entry of the transfer that ends first.
    pub due: Option<Due>,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Transfer {
    pub link: LinkId,
    pub direction: Direction,
    pub route: Route,
    pub bytes: u64,
    /// In units of `1 / PER_BYTE` bytes.
    pub remaining: u64,
    /// The time from its last byte to its delivery.
    pub latency: Micros,
    pub is_stalled: bool,
    /// Bytes per second; 0 while it is stalled.
    pub rate: u64,
    /// The resource that limits its rate.
    pub bottleneck: Option<(BrokerId, Resource)>,
}

/// Who sends records to whom, which decides the resources that they need.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Route {
    pub from: NodeId,
    pub to: NodeId,
    /// The sender reads the records from its disk.
    pub is_catch_up: bool,
}

impl Resource {
    pub fn name(self) -> &'static str {
        match self {
            Resource::NetworkIn => "network-in",
            Resource::NetworkOut => "network-out",
            Resource::Disk => "disk",
        }
    }
}

impl TransferKind {
    pub fn name(self) -> &'static str {
        match self {
            TransferKind::Produce => "produce",
            TransferKind::Replication => "replication",
            TransferKind::Consume => "consume",
        }
    }
}

impl Limits {
    pub fn of(self, resource: Resource) -> Option<u64> {
        if resource == Resource::Disk { self.disk } else { self.network }
    }
}

impl Route {
    /// The resources that it uses, whether or not they have a rate. Clients have none.
    pub fn resources(self) -> [Option<(BrokerId, Resource)>; 4] {
        let on = |node: NodeId, resource| Some((node.broker()?, resource));
        [
            on(self.from, Resource::NetworkOut),
            on(self.to, Resource::NetworkIn),
            on(self.to, Resource::Disk),
            on(self.from, Resource::Disk).filter(|_| self.is_catch_up),
        ]
    }
}

impl Transfer {
    pub fn remaining_after(&self, elapsed: Micros) -> u64 {
        self.remaining.saturating_sub(self.rate.saturating_mul(elapsed.0))
    }

    /// The time from `Bandwidth::updated_at` to its last byte; `None` while it is stalled.
    pub fn time_left(&self) -> Option<Micros> {
        (self.rate > 0).then(|| Micros(self.remaining.div_ceil(self.rate)))
    }
}

impl Bandwidth {
    pub fn limit(&self, (broker, resource): (BrokerId, Resource)) -> Option<u64> {
        self.limits.get(&broker)?.of(resource)
    }

    pub fn index_of(&self, link: LinkId, direction: Direction) -> Option<usize> {
        self.transfers.iter().position(|transfer| (transfer.link, transfer.direction) == (link, direction))
    }
}

/// A message with records that is being transferred.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TransferStatus {
    pub connection: Connection,
    pub direction: Direction,
    pub correlation: CorrelationId,
    pub from: NodeId,
    pub to: NodeId,
    pub kind: TransferKind,
    /// The follower or consumer is behind, so the sender reads the records from its disk.
    pub is_catch_up: bool,
    pub bytes: u64,
    pub bytes_left: u64,
    /// Bytes per second; 0 while a cut or a pause stalls it.
    pub rate: u64,
    /// The time to its last byte at the current rate.
    pub time_left: Option<Micros>,
    /// The resource that limits its rate; `None` while it is stalled.
    pub bottleneck: Option<(BrokerId, Resource)>,
}

impl TransferStatus {
    pub fn uses(&self, broker: BrokerId, resource: Resource) -> bool {
        let route = Route { from: self.from, to: self.to, is_catch_up: self.is_catch_up };
        route.resources().contains(&Some((broker, resource)))
    }
}

/// A broker that scans its unflushed records after an unclean stop.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LogRecovery {
    pub bytes: u64,
    pub bytes_left: u64,
    /// The disk's rate in bytes per second.
    pub rate: u64,
    pub time_left: Micros,
}
