//! The time that a busy leader takes to step down in a clean stop, a preferred election or a reassignment.
//!
//! Simplified: the delay is fitted to clean stops of Kafka 4.3.1 on one two-core machine. At 500 records a second, six of
//! them lost 0 to 4 acks=1 records, and 2 to 6 with `linger.ms=0`.

use replication::base::time::Micros;
use replication::message::{Body, Envelope, Response};
use replication::node::Node;

use crate::chooser::draw;
use crate::cluster::Cluster;

const SHORTEST: Micros = Micros(2_000);
const LONGEST: Micros = Micros(12_000);

impl Cluster {
    /// How much later than its successor the receiver of this message applies it. The pipe keeps later metadata in order.
    pub(super) fn handover_time(&self, envelope: &Envelope) -> Micros {
        if let Body::Response(response @ (Response::MetadataFetch(_) | Response::RaftFetch(_))) = &envelope.body
            && let Some(slot) = self.slot(envelope.receiver())
            && let Some(Node::Broker(broker)) = slot.node()
            && broker.hands_over(&slot.disk, self.now, response)
        {
            let about = ("handover", envelope.receiver(), broker.metadata.image.end_offset);
            return Micros(draw(self.seed, &about, SHORTEST.0, LONGEST.0));
        }
        Micros(0)
    }
}
