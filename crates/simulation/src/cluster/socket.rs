//! What has reached a paused process stays in its socket.
//!
//! A pause stops the process, but its kernel goes on receiving and acknowledging data. The process reads that data when it
//! resumes, whatever has happened to the sender or the link since. Only the receiver's own end discards it.
//!
//! Only the first packet of a pipe is scheduled, so no step marks the arrival of those behind it. They are counted
//! instead, just before anything happens that could stop or drop them.
//!
//! Simplified: the socket's buffer never fills.
//!
//! Source: observed on 4.3.1; `docs/trust.md` describes the measurement.

use crate::act::Direction;
use crate::cluster::Cluster;
use crate::network::{Content, LinkId, Packet, TransferState};
use replication::base::id::NodeId;

impl Cluster {
    /// How many of a pipe's first packets are in the socket of a receiver that is paused, or was when they got there.
    pub(crate) fn count_received(&self, id: LinkId, direction: Direction) -> usize {
        let link = self.network.link(id);
        let pipe = link.pipe(direction);
        let known = pipe.received as usize;
        let is_paused = self.slot(link.receiver(direction)).is_some_and(|slot| slot.paused);
        let is_first_still_due = known == 0 && pipe.due.is_some();
        let is_half_open = direction == Direction::Request && link.outage().is_half_open();
        // `lose` drops the next packet instead of letting it arrive, and TCP delivers nothing behind that one.
        if !is_paused || is_first_still_due || is_half_open || pipe.condition.lose {
            return known;
        }
        let has_arrived = |(index, packet): &(usize, &Packet)| {
            let is_transferred = *index == 0 && pipe.transfer == TransferState::Finished;
            let is_complete = match &packet.content {
                Content::Message(message) => is_transferred || !self.needs_transfer(message),
                Content::Closed => true,
                Content::Retransmission | Content::SetupTimeout => false,
            };
            is_complete && pipe.transfer != TransferState::Running && packet.arrives_at <= self.now
        };
        known + pipe.packets.iter().enumerate().take(pipe.count_unblocked()).skip(known).take_while(has_arrived).count()
    }

    /// Brings `Pipe::received` up to date in both directions of a link.
    pub(crate) fn note_received(&mut self, id: LinkId) {
        for direction in [Direction::Request, Direction::Response] {
            let count = self.count_received(id, direction) as u32;
            let new = count - self.network.link(id).pipe(direction).received;
            if new > 0 {
                let pipe = self.network.link_mut(id).pipe_mut(direction);
                (pipe.received, pipe.let_through) = (count, pipe.let_through.saturating_sub(new));
            }
        }
    }

    /// The same for all links of a process.
    pub(crate) fn note_received_around(&mut self, node: NodeId) {
        for id in self.network.links_of(node) {
            self.note_received(id);
        }
    }
}
