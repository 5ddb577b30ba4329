//! Which replica a leader tells a consumer to read from.
//!
//! This is off by default. With the rack-aware selector, a leader redirects a consumer to the most advanced ISR member
//! in the consumer's rack that has the fetch offset. A leader in that rack serves the consumer itself.
//!
//! Source: ReplicaManager.findPreferredReadReplica; RackAwareReplicaSelector; KIP-392.

use super::replica::Replica;
use super::{Partition, PartitionContext};
use crate::base::id::BrokerId;
use crate::base::offset::Offset;

/// The end of the class name of the one `replica.selector.class` that comes with Kafka.
const RACK_AWARE: &str = "RackAwareReplicaSelector";

impl Partition {
    /// The replica to redirect a consumer to, or `None` if the leader serves the fetch itself.
    pub fn preferred_read_replica(
        &self,
        rack: Option<&str>,
        fetch_offset: Offset,
        context: &PartitionContext<'_>,
    ) -> Option<BrokerId> {
        let leader = self.as_leader()?;
        let selector = context.config.broker().replica_selector.as_deref()?;
        let rack = rack.filter(|rack| !rack.is_empty() && selector.ends_with(RACK_AWARE))?;
        if context.config.broker().rack.as_deref() == Some(rack) {
            return None;
        }
        let in_rack = |replica: &&Replica| {
            let registration = context.brokers.get(&replica.broker);
            registration.is_some_and(|broker| !broker.fenced && broker.rack.as_deref() == Some(rack))
        };
        let has_offset =
            |replica: &&Replica| replica.log_end_offset >= fetch_offset && replica.log_start_offset <= fetch_offset;
        let members = leader.remote_replicas.iter().filter(|r| leader.isr_state.isr().contains(&r.broker));
        let candidates = members.filter(in_rack).filter(has_offset);
        // Highest log end offset wins; ties go to the latest catch-up time, then to the highest broker id.
        let best = candidates.map(|replica| (replica.log_end_offset, replica.last_caught_up, replica.broker)).max();
        best.map(|(.., broker)| broker)
    }
}
