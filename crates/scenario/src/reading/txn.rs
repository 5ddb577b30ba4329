//! The facts of a transactional producer: its own state, and what the coordinator knows of its `transactional.id`.

use replication::base::id::ClientId;
use simulation::cluster::Cluster;
use simulation::txn;
use tools::printed::txn::partition_names;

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
