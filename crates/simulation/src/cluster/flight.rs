//! What a picture shows of a message in flight: whether it is moving, and which partitions it is about.

use replication::base::id::TopicPartition;
use replication::base::set::Set;
use replication::message::fetch::FetchResponse;
use replication::message::{Body, Connection, Envelope};

use crate::act::Direction;
use crate::cluster::Cluster;
use crate::network::{Link, Packet};

impl Cluster {
    /// Whether a message is not moving for lack of bandwidth, so that its time of arrival is unknown.
    pub fn awaits_bandwidth(&self, link: &Link, envelope: &Envelope) -> bool {
        let is_request = matches!(envelope.body, Body::Request(_));
        let direction = if is_request { Direction::Request } else { Direction::Response };
        self.has_limited_bandwidth(envelope)
            && match self.transfer(link.connection, direction) {
                // Only the first message in each direction is transferred, and the others wait behind it.
                Some(transfer) => transfer.rate == 0 || !link.is_first(direction, envelope),
                None => link.is_queued(direction, envelope) && envelope.body.record_bytes() > 0,
            }
    }

    /// Whether the network or the disk of a message's sender or receiver has a limited rate.
    pub fn has_limited_bandwidth(&self, envelope: &Envelope) -> bool {
        let ends = [envelope.sender(), envelope.receiver()];
        ends.iter().filter_map(|node| node.broker()).any(|broker| self.limits(broker) != Default::default())
    }

    /// The unchanged partitions of its fetch session that an incremental response omits. It responds for them too.
    pub fn omitted_partitions(&self, connection: Connection, response: &FetchResponse) -> Vec<TopicPartition> {
        let Some(session) = self.fetch_session(connection) else { return Vec::new() };
        let named: Set<_> = response.partitions.iter().map(|it| it.partition).collect();
        session.partitions().keys().filter(|id| !named.contains(*id)).copied().collect()
    }
}

impl Link {
    /// Whether a message is at the front of its pipe.
    pub fn is_first(&self, direction: Direction, envelope: &Envelope) -> bool {
        let first = self.pipe(direction).packets.front().and_then(Packet::message);
        first.is_some_and(|first| first.correlation == envelope.correlation)
    }

    /// Whether a message is behind another, or is a request that the receiver won't read until it has responded to one.
    pub fn is_queued(&self, direction: Direction, envelope: &Envelope) -> bool {
        direction == Direction::Request && self.is_muted() || !self.is_first(direction, envelope)
    }
}
