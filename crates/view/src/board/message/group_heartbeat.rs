//! Which heartbeats of a group's members are routine ("idle"), so that the page may hide them.

use replication::message::{Body, Envelope, Request, Response};
use replication::node::Node;
use simulation::cluster::Cluster;

/// A heartbeat is routine unless it joins or leaves the group. A response is routine unless it is an error or changes
/// the member's assignment.
pub(super) fn is_idle(cluster: &Cluster, envelope: &Envelope) -> bool {
    match (&envelope.body, cluster.node(envelope.receiver())) {
        (Body::Response(response), _) if response.first_error().is_error() => false,
        // Member epoch 0 joins the group, and a negative one leaves it.
        (Body::Request(Request::ConsumerGroupHeartbeat(heartbeat)), _) => heartbeat.member_epoch > 0,
        (Body::Response(Response::ConsumerGroupHeartbeat(answer)), Some(Node::Consumer(member))) => {
            member.assigned().keys().eq(answer.assignment.iter())
        }
        _ => true,
    }
}
