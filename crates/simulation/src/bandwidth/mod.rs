//! Bandwidth: a broker's network and disk can have a rate, so that messages with records take time.
//!
//! A *lane* is one direction of a connection, with its queue of packets.
//! The first message of a lane becomes a *transfer* if it carries records and needs a resource that has a rate. It is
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

mod queries;
mod share;
#[cfg(test)]
mod tests;

use std::sync::Arc;

use replication::base::id::{BrokerId, NodeId};
use replication::base::map::Map;
use replication::base::time::{Micros, SimTime};
use replication::base::timer::Timer;
use replication::message::{Body, Response};
use replication::outbox::Delay;

pub use self::queries::{LogRecovery, TransferStatus};
use crate::act::Direction;
use crate::chooser::Chooser;
use crate::cluster::Cluster;
use crate::event::{Event, Rejected, StepKind};
use crate::network::{Content, LinkId, TransferState};
use crate::schedule::Due;

/// Progress is counted in millionths of a byte, so that a rate per second times a duration in µs is exact.
const PER_BYTE: u64 = 1_000_000;
/// Amounts above a terabyte count as one terabyte, so that their times cannot overflow.
const MAX_REMAINING: u64 = 1_000_000_000_000 * PER_BYTE;

/// The part of a broker that an operation limits.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Device {
    Network,
    Disk,
}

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
    limits: Map<BrokerId, Limits>,
    transfers: Vec<Transfer>,
    /// The time at which each transfer's `remaining` was current.
    updated_at: SimTime,
    /// The schedule entry of the transfer that ends first.
    due: Option<Due>,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
struct Transfer {
    link: LinkId,
    direction: Direction,
    route: Route,
    bytes: u64,
    /// In units of `1 / PER_BYTE` bytes.
    remaining: u64,
    /// The time from its last byte to its delivery.
    latency: Micros,
    is_stalled: bool,
    /// Bytes per second; 0 while it is stalled.
    rate: u64,
    /// The resource that limits its rate.
    bottleneck: Option<(BrokerId, Resource)>,
}

/// Who sends records to whom, which decides the resources that they need.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
struct Route {
    from: NodeId,
    to: NodeId,
    /// The sender reads the records from its disk.
    is_catch_up: bool,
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
    fn resources(self) -> [Option<(BrokerId, Resource)>; 4] {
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
    fn remaining_after(&self, elapsed: Micros) -> u64 {
        self.remaining.saturating_sub(self.rate.saturating_mul(elapsed.0))
    }

    /// The time from `Bandwidth::updated_at` to its last byte; `None` while it is stalled.
    fn time_left(&self) -> Option<Micros> {
        (self.rate > 0).then(|| Micros(self.remaining.div_ceil(self.rate)))
    }
}

impl Bandwidth {
    fn limit(&self, (broker, resource): (BrokerId, Resource)) -> Option<u64> {
        self.limits.get(&broker)?.of(resource)
    }

    fn index_of(&self, link: LinkId, direction: Direction) -> Option<usize> {
        self.transfers.iter().position(|transfer| (transfer.link, transfer.direction) == (link, direction))
    }
}

/// Whether a message is a Fetch response with records that end below the high watermark.
fn is_catch_up(body: &Body) -> bool {
    let Body::Response(Response::Fetch(fetch)) = body else { return false };
    fetch.partitions.iter().any(|it| it.records.last().is_some_and(|last| last.next_offset() < it.high_watermark))
}

impl Cluster {
    /// Sets the rate of one of a broker's devices, or of both. Transfers and a log recovery continue at the new rate.
    pub(crate) fn limit(
        &mut self,
        broker: BrokerId,
        device: Option<Device>,
        rate: Option<u64>,
        chooser: &mut Chooser<'_>,
    ) -> Result<(), Rejected> {
        let (node, rate, mut limits) = (NodeId::Broker(broker), rate.map(|rate| rate.max(1)), self.limits(broker));
        let slot = self.slot_mut(node)?;
        if device != Some(Device::Disk) {
            limits.network = rate;
        }
        if device != Some(Device::Network) {
            let old_rate = std::mem::replace(&mut limits.disk, rate).unwrap_or(0);
            Arc::make_mut(&mut slot.disk).bytes_per_second = rate;
            if let Some(recovered_at) = slot.timers.get(&Timer::LogRecovery).map(|timer| timer.at) {
                // The time left at the old rate gives the amount still to read. Without a limit it is read at once.
                let remaining = recovered_at.since(self.now).0.saturating_mul(old_rate).min(MAX_REMAINING);
                let time_left = Micros(rate.map_or(0, |rate| remaining.div_ceil(rate)));
                self.set_timer(node, Timer::LogRecovery, Delay::Exactly(time_left), chooser);
            }
        }
        let all = &mut Arc::make_mut(self.bandwidth.get_or_insert_default()).limits;
        all.insert(broker, limits);
        all.retain(|_, limits| *limits != Limits::default());
        // No transfer is added or removed, but all get their new rates.
        self.change_transfers(&|_| {});
        self.update_transfers_of(node);
        Ok(())
    }

    /// Starts, stalls or continues the transfers of a process that was paused, resumed or given a rate.
    pub(crate) fn update_transfers_of(&mut self, node: NodeId) {
        if self.bandwidth.is_none() {
            return;
        }
        for link in self.network.links_of(node) {
            self.reschedule_link(link);
        }
    }

    /// Makes the transfer of a lane match the lane's first packet and faults.
    pub(crate) fn update_transfer(&mut self, id: LinkId, direction: Direction) {
        let Some(bandwidth) = &self.bandwidth else { return };
        let link = self.network.link(id);
        let lane = link.lane(direction);
        let is_paused = |node| self.slot(node).is_some_and(|slot| slot.paused);
        let is_stalled = || lane.condition.cut || is_paused(link.connection.from) || is_paused(link.connection.to);
        match (bandwidth.index_of(id, direction), lane.transfer) {
            (Some(index), TransferState::Running) => {
                let is_stalled = is_stalled();
                if bandwidth.transfers[index].is_stalled != is_stalled {
                    self.change_transfers(&|transfers| transfers[index].is_stalled = is_stalled);
                }
            }
            // It has finished, or its connection was closed and the lane may hold a packet of the next one.
            (Some(index), _) => {
                self.change_transfers(&|transfers| _ = transfers.remove(index));
                self.update_transfer(id, direction);
            }
            (None, TransferState::NotStarted) => {
                let Some(transfer) = self.new_transfer(bandwidth, id, direction) else { return };
                let transfer = Transfer { is_stalled: is_stalled(), ..transfer };
                self.network.link_mut(id).lane_mut(direction).transfer = TransferState::Running;
                self.change_transfers(&|transfers| transfers.push(transfer));
            }
            (None, _) => {}
        }
    }

    /// The transfer that the first packet of a lane needs now, if any.
    fn new_transfer(&self, bandwidth: &Bandwidth, id: LinkId, direction: Direction) -> Option<Transfer> {
        let link = self.network.link(id);
        let lane = link.lane(direction);
        let packet = lane.packets.front().filter(|packet| !lane.in_socket && !link.is_muted_request(packet))?;
        let Content::Message(envelope) = &packet.content else { return None };
        let (bytes, is_catch_up) = (envelope.body.record_bytes(), is_catch_up(&envelope.body));
        let route = Route { from: envelope.sender(), to: envelope.receiver(), is_catch_up };
        let is_limited = route.resources().into_iter().flatten().any(|resource| bandwidth.limit(resource).is_some());
        // A process that is down refuses the connection before any records are sent.
        (bytes > 0 && is_limited && self.node(route.to).is_some()).then(|| Transfer {
            link: id,
            direction,
            route,
            bytes,
            remaining: bytes.saturating_mul(PER_BYTE).min(MAX_REMAINING),
            latency: Micros(packet.arrives_at.0.saturating_sub(self.now.0)),
            is_stalled: false,
            rate: 0,
            bottleneck: None,
        })
    }

    /// The last byte of a transfer has been sent, so its packet is scheduled for delivery.
    pub(crate) fn finish_transfer(&mut self, id: LinkId, direction: Direction) -> StepKind {
        self.network.link_mut(id).lane_mut(direction).transfer = TransferState::Finished;
        self.reschedule(id, direction);
        StepKind::Transferred { connection: self.network.link(id).connection, direction }
    }

    /// Accounts for the progress so far, applies a change, and computes all rates and arrival times again.
    fn change_transfers(&mut self, change: &dyn Fn(&mut Vec<Transfer>)) {
        // `seq` orders the schedule's events that are due at the same time.
        let (now, seq) = (self.now, self.take_seq());
        let Some(bandwidth) = self.bandwidth.as_mut().map(Arc::make_mut) else { return };
        let elapsed = now.since(std::mem::replace(&mut bandwidth.updated_at, now));
        for transfer in &mut bandwidth.transfers {
            transfer.remaining = transfer.remaining_after(elapsed);
        }
        change(&mut bandwidth.transfers);
        bandwidth.share();
        if let Some(due) = bandwidth.due.take() {
            self.queue.remove(due);
        }
        let mut first: Option<(SimTime, &Transfer)> = None;
        for transfer in &bandwidth.transfers {
            let Some(ends_at) = transfer.time_left().map(|left| now + left) else { continue };
            let lane = self.network.link_mut(transfer.link).lane_mut(transfer.direction);
            // The other lane of a connection that was just closed is not updated yet, and may hold another packet.
            if let Some(packet) = lane.packets.front_mut().filter(|_| lane.transfer == TransferState::Running) {
                packet.arrives_at = ends_at + transfer.latency;
            }
            if first.is_none_or(|(earliest, _)| ends_at < earliest) {
                first = Some((ends_at, transfer));
            }
        }
        if let Some((ends_at, transfer)) = first {
            bandwidth.due = Some((ends_at, seq));
            self.queue.insert((ends_at, seq), Event::Transfer(transfer.link, transfer.direction));
        }
    }
}
