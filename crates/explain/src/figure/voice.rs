//! The captions of a figure, whose reader has done nothing.

use simulation::cluster::Cluster;
use view::name;
use view::session::SessionView;

use crate::Message;
use crate::narration::{Audience, Narration, narrate};
use crate::standing::user_partitions;

/// Seeks to a position, and returns its narration.
pub fn narration_at(view: &mut SessionView, position: u64) -> Option<Narration> {
    view.seek(position);
    narrate(view, Audience::Figure)
}

/// The headline and text for a cluster to which nothing has been done yet.
pub fn opening(cluster: &Cluster) -> (Vec<Message>, Vec<Message>) {
    let partitions = user_partitions(cluster);
    if let [only] = partitions[..]
        && let Some(registration) = cluster.registration(only)
        && let Some(leader) = registration.leader
    {
        let partition = name::partition(cluster.metadata(), only);
        let isr = message!("figure-isr", brokers = name::numbers(&registration.isr));
        return (vec![message!("figure-leader", broker = leader.0, partition)], vec![isr]);
    }
    let brokers = cluster.brokers().count();
    (vec![message!("figure-cluster", partitions = partitions.len(), brokers)], Vec::new())
}
