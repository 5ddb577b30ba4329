//! The facts of a transactional producer: its own state, and what the coordinator knows of its `transactional.id`.

use replication::base::id::ClientId;
use replication::base::sort::sort;
use replication::log::txn_metadata::TxnMetadata;
use simulation::cluster::Cluster;
use simulation::names::Label;
use simulation::txn;

use crate::language::condition::Found;

#[inline(never)]
pub(super) fn producer_fact(cluster: &Cluster, client: ClientId, name: &str) -> Option<Found> {
    let id = txn::transactional_id(cluster, client)?;
    let known = || Some(txn::describe(cluster, id)?.metadata);
    Some(match name {
        "transaction" => Found::Text(txn::session(cluster, client)?.state.name().into()),
        "exception" => Found::Text(txn::session(cluster, client)?.last_thrown?.class()),
        "coordinator" => Found::Broker(txn::coordinator(cluster, id).map(|broker| broker.0)),
        "transaction-state" => Found::Text(known()?.state.name().into()),
        "transaction-epoch" => Found::Number(known()?.producer.epoch.into()),
        "transaction-partitions" => Found::list(&partition_names(cluster, known()?)),
        _ => return None,
    })
}

/// Sorted.
pub fn partition_names(cluster: &Cluster, metadata: &TxnMetadata) -> Vec<String> {
    let mut names: Vec<String> = metadata.partitions.iter().map(|partition| partition.label(cluster)).collect();
    sort(&mut names);
    names
}
