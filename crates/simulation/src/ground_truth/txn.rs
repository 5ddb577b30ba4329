//! The ground truth (what the simulation records beyond what any process knows) of transactions: which records belong
//! together, which outcome their producer saw, and which batches consumers skipped.
//!
//! An *exemption* is a period in which Kafka's guarantees do not hold for a partition; a *recovery* is its end
//! (`exemption.rs`).

use std::sync::Arc;

use replication::base::config::Isolation;
use replication::base::epoch::LeaderEpoch;
use replication::base::id::{ClientId, RecordId, TopicPartition};
use replication::base::map::Map;
use replication::base::offset::Offset;
use replication::base::set::Set;
use replication::base::txn::TxnEvent;
use replication::base::why::Why;
use replication::log::log::Log;
use replication::log::record_batch::RecordBatch;
use replication::message::application::Completion;
use replication::message::fetch::Reader;
use replication::message::{Body, Envelope, Request};
use replication::outbox::Effect;

use crate::ground_truth::GroundTruth;
use crate::txn::Outcome;

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct TxnTruth {
    /// By the first record of each transaction: whether it committed, once its producer knows.
    outcomes: Map<RecordId, Option<bool>>,
    /// The consumer, partition and base offset of each batch that was skipped as aborted.
    skipped: Set<(ClientId, TopicPartition, Offset)>,
    /// Producer ids for which an operator has sent a marker. Kafka promises nothing about their transactions.
    pub ended_by_operator: Set<i64>,
    /// Consumers that have fetched with read_uncommitted; a story may change the setting later.
    pub read_uncommitted: Set<ClientId>,
    /// Log ends of restarted brokers that took up their old leadership before they accepted requests.
    pub led_at_startup: Set<(TopicPartition, LeaderEpoch, Offset)>,
    /// By partition and producer id, the transactions that were open when the partition's latest exemption ended. Each
    /// has the offset of its marker, once that is committed.
    open_at_recovery: Map<(TopicPartition, i64), Option<Offset>>,
}

impl TxnTruth {
    /// Whether a batch belongs to a transaction that was open when its partition's latest exemption ended.
    pub(crate) fn was_open_at_recovery(&self, partition: TopicPartition, producer_id: i64, offset: Offset) -> bool {
        self.open_at_recovery
            .get(&(partition, producer_id))
            .is_some_and(|marker| marker.is_none_or(|marker| offset < marker))
    }

    /// Records the open transactions in the leader's log at the end of an exemption.
    pub(crate) fn on_recovery(&mut self, partition: TopicPartition, log: &Log) {
        self.open_at_recovery.retain(|(other, _), _| *other != partition);
        for (id, _) in log.producers.producers().iter().filter(|(_, entry)| entry.current_txn_first_offset.is_some()) {
            self.open_at_recovery.insert((partition, *id), None);
        }
    }

    /// The first record of a record's transaction, and the outcome that its producer knows.
    pub fn transaction_of(&self, record: RecordId) -> Option<(RecordId, Option<Outcome>)> {
        let (first, outcome) = self.outcomes.range(RecordId { n: 0, ..record }..=record).next_back()?;
        Some((*first, outcome.map(|committed| if committed { Outcome::Committed } else { Outcome::Aborted })))
    }

    pub fn has_skipped(&self, consumer: ClientId, partition: TopicPartition, base_offset: Offset) -> bool {
        self.skipped.contains(&(consumer, partition, base_offset))
    }
}

/// Records the marker's offset, if it ends a transaction that was open at the partition's latest recovery.
pub(crate) fn note_committed_marker(truth: &mut Arc<TxnTruth>, partition: TopicPartition, marker: &RecordBatch) {
    let key = (partition, marker.producer.map_or(-1, |producer| producer.id));
    // It was open then, and this is its first marker since.
    if truth.open_at_recovery.get(&key) == Some(&None) {
        Arc::make_mut(truth).open_at_recovery.insert(key, Some(marker.base_offset));
    }
}

/// Records the log end of a broker that leads before it accepts requests.
pub(crate) fn note_starting_leader(
    truth: &mut Arc<TxnTruth>,
    partition: TopicPartition,
    epoch: LeaderEpoch,
    end: Offset,
) {
    Arc::make_mut(truth).led_at_startup.insert((partition, epoch, end));
}

/// Records an effect of a client that concerns transactions.
pub(crate) fn note(truth: &mut GroundTruth, client: ClientId, effect: &Effect) {
    let truth = truth.txn.get_or_insert_default();
    match effect {
        Effect::Explain(Why::Txn(event)) => {
            let (first, outcome) = match **event {
                TxnEvent::FirstRecord(first) => (first, None),
                TxnEvent::Ended { first_record, committed } => (first_record, Some(committed)),
                _ => return,
            };
            Arc::make_mut(truth).outcomes.insert(first, outcome);
        }
        Effect::Complete(Completion::Received { partition, batches, left_out, .. }) => {
            for batch in batches.iter().filter(|batch| batch.control.is_none() && batch.kept_count() > 0) {
                if left_out.binary_search(&batch.base_offset).is_ok() {
                    Arc::make_mut(truth).skipped.insert((client, *partition, batch.base_offset));
                }
            }
        }
        Effect::Send(Envelope { body: Body::Request(Request::Fetch(fetch)), .. })
            if matches!(fetch.reader, Reader::Consumer { isolation: Isolation::ReadUncommitted, .. })
                && !truth.read_uncommitted.contains(&client) =>
        {
            Arc::make_mut(truth).read_uncommitted.insert(client);
        }
        Effect::Send(Envelope { body: Body::Request(Request::WriteTxnMarkers(request)), .. }) => {
            Arc::make_mut(truth).ended_by_operator.extend(request.markers.iter().map(|marker| marker.producer.id));
        }
        _ => {}
    }
}
