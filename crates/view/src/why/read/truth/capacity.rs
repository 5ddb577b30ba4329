//! Checks what answers to "why?" say about bandwidth and disks against the logs, the limits and the messages in flight.

use replication::base::id::{BrokerId, NodeId};
use replication::base::offset::Offset;

use super::snapshot::Snapshot;
use crate::board::BottleneckKind;
use crate::why::capacity::CapacityFact;

/// Whether a fact is true. `None` if it is not checked here; `tests/all/capacity.rs` tests further kinds of fact.
pub fn holds(snapshot: Snapshot<'_>, fact: &CapacityFact) -> Option<bool> {
    let cluster = snapshot.cluster;
    let disk = |broker: i32| &cluster.slots[&NodeId::Broker(BrokerId(broker))].disk;
    Some(match fact {
        CapacityFact::Backlog { broker, partition, bytes, .. } => {
            let id = snapshot.partition(partition);
            let batches = cluster.log(snapshot.record(id).leader?, id)?.batches_from(Offset(snapshot.end(*broker, id)));
            batches.map(|batch| batch.size_in_bytes() as u64).sum::<u64>() == *bytes
        }
        CapacityFact::Transfer { api, from, to, bytes, bytes_left, rate, ends_in, .. } => {
            let is_in_flight = snapshot.in_flight(from, to).iter().any(|(name, _)| name == api);
            // The time left (µs) at this rate must give the bytes left, within 2 bytes, because both are rounded.
            is_in_flight && bytes_left <= bytes && (*ends_in as u64 * rate / 1_000_000).abs_diff(*bytes_left) <= 2
        }
        CapacityFact::Saturated { resource, others } => {
            let limits = cluster.limits(BrokerId(resource.broker));
            let limit = if resource.kind == BottleneckKind::Disk { limits.disk } else { limits.network };
            let node = BrokerId(resource.broker).to_string();
            limit == Some(resource.limit)
                && others.iter().map(|user| user.rate).sum::<u64>() <= resource.limit
                && others.iter().all(|user| match resource.kind {
                    BottleneckKind::NetworkIn => user.to == node,
                    BottleneckKind::NetworkOut => user.from == node,
                    _ => user.from == node || user.to == node,
                })
        }
        CapacityFact::Halted { broker } => {
            snapshot.process(*broker).is_none() && disk(*broker).dirs.all.iter().any(|dir| dir.capacity.is_some())
        }
        CapacityFact::Recovering { broker, bytes, bytes_left, .. } => {
            snapshot.process(*broker)?.partitions.is_empty()
                && bytes_left <= bytes
                && *bytes <= disk(*broker).used_bytes()
        }
        _ => return None,
    })
}
