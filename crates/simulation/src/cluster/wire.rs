//! Decides which messages have left their sender. Those arrive whatever happens to the sender afterwards.
//!
//! Only a message with a delay on the wire (`DelayPlace::Wire`) leaves before it arrives. It stays with its sender while it
//! is held, behind a cut, not fully transferred, or queued behind a message that is. A message that waits in its
//! receiver's socket has left its sender too, whatever its delay (see `socket`).
//!
//! Source: observed on 4.3.1, with a delay of 240 ms at the IP level. A Fetch response that had left the leader reached the
//! follower after `kill -9`, even if no further packet left the leader's machine.

use replication::base::id::{CorrelationId, NodeId};
use replication::message::{Connection, Envelope};

use crate::act::{DelayPlace, Direction};
use crate::cluster::Cluster;
use crate::network::{Content, LinkId, Packet, TransferState};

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
            if packet.place == DelayPlace::Wire && !awaits_transfer {
                count = index + 1;
            } else if packet.content != Content::Closed {
                // The close of an earlier connection holds nothing up, but TCP keeps messages in order.
                break;
            }
        }
        count
    }

    /// Closes a connection from one side. See `Link::close`.
    pub(crate) fn close(&mut self, id: LinkId, by: NodeId, orderly: bool, sent_in_step: u64) {
        self.note_received(id);
        let outgoing = self.network.link(id).direction_from(by);
        let still_read = match outgoing {
            Direction::Request => self.count_read_after_close(id),
            Direction::Response => None,
        };
        let kept = still_read.unwrap_or_else(|| self.count_on_the_wire(id, outgoing));
        self.network.link_mut(id).close(by, orderly, kept, self.now, sent_in_step);
    }
}
