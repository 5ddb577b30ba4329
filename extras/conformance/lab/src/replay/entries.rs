//! Converts the engine's records to `Entry`, the (offset, epoch, key, value) that recordings of real Kafka store.

use replication::log::coordinator_record::CoordinatorRecords;
use replication::log::group_record::GroupEntry;
use replication::log::record_batch::{RecordBatch, TransactionResult};
use replication::message::fetch::FetchedPartition;
use simulation::names::partition_name;

use super::Replay;
use crate::internal_log::{offset_key, transaction_value};
use crate::recording::Entry;

impl Replay {
    pub(super) fn fetched_entries(&self, part: &FetchedPartition) -> Vec<Entry> {
        part.records.iter().flat_map(|batch| self.entries(batch)).collect()
    }

    pub(super) fn entries(&self, batch: &RecordBatch) -> Vec<Entry> {
        let entry = |n: usize| {
            let (key, value) = self.key_and_value(batch, n);
            (batch.base_offset.0 + n as i64, batch.leader_epoch.0, key, value)
        };
        batch.kept_records().map(|(offset, _)| entry((offset.0 - batch.base_offset.0) as usize)).collect()
    }

    /// The key and value of the batch's `n`-th record. Transaction markers, offset commits and transaction states are
    /// written as readable text. A group's other records have neither key nor value.
    fn key_and_value(&self, batch: &RecordBatch, n: usize) -> (Option<String>, Option<String>) {
        if let Some(marker) = batch.control {
            return (None, Some(if marker.result == TransactionResult::Commit { "commit" } else { "abort" }.into()));
        }
        match batch.coordinator.as_deref() {
            None => (
                batch.records[n].key().as_deref().map(String::from),
                batch.records[n].value().as_deref().map(String::from),
            ),
            Some(CoordinatorRecords::Group(records)) => match &records[n].entry {
                GroupEntry::Offset(partition, committed) => (
                    Some(offset_key(&records[n].group, &partition.topic, partition.partition)),
                    committed.map(|committed| committed.offset.0.to_string()),
                ),
                _ => (None, None),
            },
            Some(CoordinatorRecords::Transaction(id, txn)) => {
                let partitions =
                    txn.partitions.iter().map(|partition| partition_name(self.cluster(), *partition)).collect();
                (Some(id.to_string()), Some(transaction_value(txn.state.name(), txn.producer.epoch, partitions)))
            }
        }
    }
}
