//! Builds the transactions of the board (the snapshot that the page draws) from producers, coordinators and logs.

use replication::base::id::{BrokerId, ClientId, NodeId, TopicPartition};
use replication::base::txn::TxnState;
use replication::log::log::Log;
use replication::log::record_batch::{RecordBatch, TransactionResult};
use simulation::cluster::Cluster;
use simulation::txn::{self, Hold, Outcome};

use crate::board::{CoordinatorTxnView, HolderView, RecordNature, TransactionView};
use crate::name;

pub(super) fn transaction(cluster: &Cluster, client: ClientId, id: &str) -> TransactionView {
    let session = txn::session(cluster, client);
    let partition_name = |id: &TopicPartition| name::partition(cluster.metadata(), *id);
    TransactionView {
        id: id.into(),
        state: session.map(|session| session.state.name()),
        exception: session.and_then(|session| Some(session.last_thrown?.class().to_string())),
        coordinated: txn::describe(cluster, id).map(|known| CoordinatorTxnView {
            broker: known.coordinator.0,
            stored_in: partition_name(&known.state_partition),
            state: known.metadata.state.name(),
            producer_id: known.metadata.producer.id,
            producer_epoch: known.metadata.producer.epoch.into(),
            partitions: known.metadata.partitions.iter().map(partition_name).collect(),
        }),
    }
}

/// The open transaction that holds back a replica's last stable offset.
pub(super) fn holder(cluster: &Cluster, broker: BrokerId, partition: TopicPartition) -> Option<HolderView> {
    let holder = txn::holder(cluster, broker, partition)?;
    // Finds the producer by its transactional id, because offsets that were committed in a transaction record no
    // client. A scenario that sends hand-made requests has no such producer, and writes the markers itself.
    let has_holders_transactional_id = |client: &ClientId| {
        holder.transactional_id.as_deref().is_some_and(|id| txn::transactional_id(cluster, *client) == Some(id))
    };
    // Tries the client that wrote the records first, and then all clients from the newest on.
    let producer = holder
        .client
        .into_iter()
        .chain(cluster.slots.keys().rev().filter_map(|node| node.client()))
        .find(has_holders_transactional_id);
    Some(HolderView {
        producer_id: holder.producer_id,
        node: producer.map(|client| name::node(cluster, NodeId::Client(client))),
        // Where the scenario writes the markers, no coordinator is expected to, so nothing counts as hanging.
        hanging: holder.hold == Hold::Hanging && cluster.uses_transactions(),
    })
}

/// A batch's part in a transaction: a marker, or records that are open, committed or aborted.
pub(super) fn nature(log: &Log, batch: &RecordBatch) -> Option<RecordNature> {
    Some(match batch.control.map(|marker| marker.result) {
        Some(TransactionResult::Commit) => RecordNature::CommitMarker,
        Some(TransactionResult::Abort) => RecordNature::AbortMarker,
        None => match txn::outcome(log, batch)? {
            Outcome::Open => RecordNature::Open,
            Outcome::Committed => RecordNature::Committed,
            Outcome::Aborted => RecordNature::Aborted,
        },
    })
}

/// A short label for a record of `__transaction_state`.
pub(super) fn gist(state: TxnState) -> String {
    String::from(match state {
        TxnState::Empty => "empty",
        TxnState::Ongoing => "open",
        TxnState::PrepareCommit => "commit",
        TxnState::PrepareAbort => "abort",
        TxnState::CompleteCommit | TxnState::CompleteAbort => "done",
    })
}
