//! Decides which messages have left their sender. Those arrive whatever happens to the sender afterwards.
//!
//! Only a message with a delay on the wire (`DelayPlace::Wire`) leaves before it arrives. It stays with its sender while it
//! is held, not fully transferred, or queued behind a message that is. A message that waits in its receiver's socket has
//! left its sender too, whatever its delay (see `socket`). One that a cut has held back is in its sender's kernel until it is
//! retransmitted, so it can outlive the process, but not a power loss (see `network::cut`).
//!
//! Source: observed on 4.3.1, with a delay of 240 ms at the IP level. A Fetch response that had left the leader reached the
//! follower after `kill -9`, even if no further packet left the leader's machine.

use replication::base::id::{CorrelationId, NodeId};
use replication::base::time::SimTime;
use replication::message::{Connection, Envelope};

use crate::act::{DelayPlace, Direction};
use crate::cluster::Cluster;
use crate::event::{Event, StepKind};
use crate::network::{Content, LinkId, Packet, Pipe, TransferState};

impl Cluster {
    /// Whether this request or response is in flight, and would still arrive if its sender crashed or lost power now.
    pub fn is_on_the_wire(&self, connection: Connection, direction: Direction, correlation: CorrelationId) -> bool {
        self.messages_on_the_wire(connection, direction).iter().any(|message| message.correlation == correlation)
    }

    /// The messages in one direction of a connection that have left their sender, oldest first.
    pub fn messages_on_the_wire(&self, connection: Connection, direction: Direction) -> Vec<&Envelope> {
        let Some(id) = self.network.find(connection) else { return Vec::new() };
        let packets = self.network.link(id).pipe(direction).packets.iter();
        packets.take(self.count_on_the_wire(id, direction)).filter_map(Packet::message).collect()
    }

    /// How many of a pipe's first packets have left their sender.
    pub(crate) fn count_on_the_wire(&self, id: LinkId, direction: Direction) -> usize {
        let link = self.network.link(id);
        let pipe = link.pipe(direction);
        let is_half_open = direction == Direction::Request && link.outage().is_half_open();
        if is_half_open || pipe.transfer == TransferState::Running {
            return 0;
        }
        let mut count = pipe.count_kept_of(self.count_received(id, direction));
        for (index, packet) in pipe.packets.iter().enumerate().take(pipe.count_unblocked()).skip(count) {
            let is_transferred = index == 0 && pipe.transfer == TransferState::Finished;
            let awaits_transfer = !is_transferred && packet.message().is_some_and(|it| self.needs_transfer(it));
            let awaits_retransmission = packet.retransmitted_at.is_some_and(|at| self.now < at);
            if packet.place == DelayPlace::Wire && !awaits_transfer && !awaits_retransmission {
                count = index + 1;
            } else if packet.content != Content::Closed {
                // The close of an earlier connection holds nothing up, but TCP keeps messages in order.
                break;
            }
        }
        count
    }

    /// Closes a connection from one side. See `Link::close`.
    pub(crate) fn close(&mut self, id: LinkId, by: NodeId, mut orderly: bool, sent_in_step: u64) {
        self.note_received(id);
        let link = self.network.link(id);
        let outgoing = link.direction_from(by);
        let mut kept = self.count_on_the_wire(id, outgoing);
        match outgoing {
            Direction::Request if link.is_orphan => return,
            Direction::Request => {
                let is_stalled = link.requests.is_stalled();
                orderly &= !is_stalled;
                match self.count_read_after_close(id) {
                    Some(still_read) => kept = still_read,
                    None if is_stalled => self.orphan_requests(id, kept),
                    None => {}
                }
            }
            Direction::Response if link.responses.is_stalled() => kept = link.count_orphaned_responses(kept, self.now),
            Direction::Response => {}
        }
        self.network.link_mut(id).close(by, orderly, kept, self.now, sent_in_step);
    }

    fn orphan_requests(&mut self, id: LinkId, on_the_wire: usize) {
        if let Some((orphan, given_up_at)) = self.network.orphan_requests(id, on_the_wire, self.now) {
            let seq = self.take_seq();
            self.queue.insert((given_up_at.max(self.now), seq), Event::OrphanTimeout(orphan));
            self.reschedule(orphan, Direction::Request);
        }
    }

    pub(crate) fn time_out_orphan(&mut self, id: LinkId) -> StepKind {
        let link = self.network.link_mut(id);
        if link.requests.condition.cut {
            link.give_up_orphan(Direction::Request, self.now);
            self.reschedule(id, Direction::Request);
        }
        StepKind::Waited
    }

    /// When TCP will have retransmitted all that healed cuts have held back. `None` if it has already.
    pub fn last_retransmission(&self) -> Option<SimTime> {
        let pipes = self.network.links().flat_map(|link| [&link.requests, &link.responses]);
        pipes.filter_map(Pipe::retransmits_at).max().filter(|at| self.now < *at)
    }
}
