//! Whether transactions have settled. An open transaction does not count as pending work; a blocked call does, and so
//! does a marker that could be written.
//!
//! *Settled* means that only periodic work is left.

use replication::base::id::{BrokerId, ClientId, TopicPartition};
use replication::base::offset::Offset;

use crate::cluster::Cluster;
use crate::settle::NotSettled;
use crate::txn::{self, reads_committed};

/// Adds to `pending` every reason why transactions have not settled.
pub(super) fn unsettled(cluster: &Cluster, pending: &mut Vec<NotSettled>) {
    for (node, slot) in &cluster.slots {
        if let Some(client) = node.client().filter(|_| !slot.paused)
            && txn::session(cluster, client).is_some_and(|session| session.is_busy())
        {
            pending.push(NotSettled::RequestOpen(client));
        }
    }
    let mut await_write = |partition: TopicPartition| {
        let leading = cluster.acting_leader(partition).and_then(|(leader, _)| cluster.leading(leader, partition));
        if leading.is_some_and(|leading| !leading.under_min_isr) {
            pending.push(NotSettled::TransactionEnds(partition));
        }
    };
    for known in txn::list(cluster) {
        // The transaction is decided, and its coordinator has not given up sending markers.
        if known.metadata.prepared().is_some() && !known.markers_cancelled {
            for partition in &known.metadata.partitions {
                await_write(*partition);
            }
            // Once all markers are written, the record that completes the transaction remains.
            if known.metadata.partitions.is_empty() {
                await_write(known.state_partition);
            }
        }
    }
}

/// Whether a read_committed consumer, whose next offset is `next`, has reached a transaction that holds back the last
/// stable offset.
pub(super) fn is_at_last_stable_offset(
    cluster: &Cluster,
    consumer: ClientId,
    leader: BrokerId,
    partition: TopicPartition,
    next: Offset,
) -> bool {
    reads_committed(cluster, consumer)
        && txn::holder(cluster, leader, partition).is_some_and(|holder| holder.first_offset <= next)
}
