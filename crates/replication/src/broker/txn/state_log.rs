//! The coordinator's memory is a cache of `__transaction_state`: every change is an acks=all write there, and a new
//! leader of the partition rebuilds the cache from its log.
//!
//! A `Rule` is a safety rule of Kafka's. It is on unless a story switches it off to show what it prevents.
//!
//! Differs: the check for time-outs counts its interval from a broker's first load, Kafka's from the broker's start.
//!
//! Source: TransactionStateManager.appendTransactionToLog, loadTransactionsForTxnTopicPartition.

use std::sync::Arc;

use super::report;
use super::requests::RequestKind;
use super::transition::TxnEntry;
use crate::base::config::Acks;
use crate::base::error_code::ErrorCode;
use crate::base::id::TopicPartition;
use crate::base::rule::Rule;
use crate::base::timer::Timer;
use crate::base::txn::{TxnCause, TxnEvent, TxnTimer};
use crate::broker::coordinator::WriteId;
use crate::broker::delayed::Requester;
use crate::broker::{Broker, Context};
use crate::log::coordinator_record::CoordinatorRecords;
use crate::log::record_batch::RecordBatch;
use crate::log::txn_metadata::TxnMetadata;

/// A `transactional.id` and its partition of `__transaction_state`.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Key {
    pub partition: TopicPartition,
    pub id: Arc<str>,
}

/// A change that takes effect when its record is replicated.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Write {
    pub key: Key,
    pub metadata: TxnMetadata,
    pub cause: TxnCause,
    /// The request to respond to once the record is replicated; `None` if the coordinator acts by itself.
    pub asked: Option<(Requester, RequestKind)>,
}

impl Broker {
    /// Appends the change to `__transaction_state`; `finish_txn_write` applies it once it is replicated.
    pub(super) fn write_txn_state(&mut self, context: &mut Context<'_>, write: Write) {
        let partition = write.key.partition;
        let record = CoordinatorRecords::Transaction(write.key.id.clone(), write.metadata.clone());
        let batch = RecordBatch::of_coordinator(record, context.at.as_millis());
        match self.append_as_coordinator(context, partition, &batch, Acks::All) {
            Err(error) => self.finish_txn_write(context, write, error),
            Ok(_) if !context.config.rules.on(Rule::TransactionStateIsReplicatedFirst) => {
                self.finish_txn_write(context, write, ErrorCode::None);
            }
            Ok(end) => {
                let id = self.await_replication(context, partition, end, write.metadata.timeout);
                let txn = self.txn_mut();
                if let Some(entry) = txn.entries.get_mut(&write.key) {
                    entry.is_writing = true;
                }
                txn.writes.insert(id, write);
            }
        }
    }

    /// The wait for replication has ended; `ErrorCode::None` means that the record is replicated.
    pub(in crate::broker) fn complete_txn_write(&mut self, context: &mut Context<'_>, id: WriteId, error: ErrorCode) {
        if let Some(write) = self.txn_mut().writes.remove(&id) {
            self.finish_txn_write(context, write, error);
        }
    }

    /// Applies the change, responds to its request, and goes on to the markers if commit or abort is decided. After a
    /// failure the memory keeps the old state, although the record may be in the log and count for the next
    /// coordinator.
    fn finish_txn_write(&mut self, context: &mut Context<'_>, write: Write, error: ErrorCode) {
        let Write { key, metadata, cause, asked } = write;
        let Some(entry) = self.txn_mut().entries.get_mut(&key) else { return };
        entry.is_writing = false;
        let result = match error {
            ErrorCode::None => {
                let TxnMetadata { state, producer, .. } = metadata;
                report(context, TxnEvent::StateChanged { transactional_id: key.id.clone(), state, producer, cause });
                *entry = TxnEntry::new(metadata);
                Ok(&*entry)
            }
            ErrorCode::NotLeaderOrFollower | ErrorCode::KafkaStorageError => Err(ErrorCode::NotCoordinator),
            ErrorCode::MessageTooLarge => Err(ErrorCode::UnknownServerError),
            _ => Err(ErrorCode::CoordinatorNotAvailable),
        };
        if let Some((requester, asked)) = asked {
            requester.respond(context, asked.response(result));
        }
        match (entry.metadata.prepared(), error) {
            (Some(_), ErrorCode::None) => self.continue_markers(context, &[key]),
            (Some(_), _) => self.retry_markers_later(context),
            (None, _) => {}
        }
    }

    /// Rebuilds the cache from the whole log, also above the high watermark, and sends the markers of the commits and
    /// aborts that the last coordinator had decided. The first load also starts the check for time-outs.
    pub(in crate::broker) fn load_transactions(&mut self, context: &mut Context<'_>, partition: TopicPartition) {
        let txn = self.txn_mut();
        for batch in context.disk.log(partition).into_iter().flat_map(|log| log.batches()) {
            if let Some(CoordinatorRecords::Transaction(id, metadata)) = batch.coordinator.as_deref() {
                let entry = TxnEntry::new(TxnMetadata { last_epoch: None, ..metadata.clone() });
                txn.entries.insert(Key { partition, id: id.clone() }, entry);
            }
        }
        if !std::mem::replace(&mut txn.checks_timeouts, true) {
            context.repeat(Timer::Txn(TxnTimer::AbortTimedOut), context.config.broker().transaction_abort_interval);
        }
        let mut prepared = Vec::new();
        for (key, entry) in &mut txn.entries {
            if key.partition != partition || entry.metadata.prepared().is_none() {
                continue;
            }
            if context.config.rules.on(Rule::NewCoordinatorResendsMarkers) {
                let TxnMetadata { state, producer, .. } = entry.metadata;
                report(context, TxnEvent::MarkersResumed { transactional_id: key.id.clone(), producer, state });
            } else {
                // With no partitions left, the transaction completes without any marker being sent.
                entry.metadata.partitions.retain(|_| false);
            }
            prepared.push(key.clone());
        }
        self.continue_markers(context, &prepared);
    }

    pub(in crate::broker) fn unload_transactions(&mut self, partition: TopicPartition) {
        let txn = self.txn_mut();
        txn.entries.retain(|key, _| key.partition != partition);
        for sent in txn.sent_markers.values_mut() {
            sent.markers.retain(|(key, _)| key.partition != partition);
        }
    }
}
