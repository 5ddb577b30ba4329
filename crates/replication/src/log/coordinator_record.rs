//! What coordinators write into their internal topics.
//!
//! Kafka serialises these into the keys and values of ordinary records. Here a batch carries them as Rust values, and
//! its records hold a short description for display.

use std::sync::Arc;

use super::group_record::GroupRecord;
use super::record::{Payload, Record};
use super::record_batch::RecordBatch;
use super::txn_metadata::TxnMetadata;
use crate::base::id::RecordId;

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum CoordinatorRecords {
    Group(Vec<GroupRecord>),
    /// The state of one `transactional.id`.
    Transaction(Arc<str>, TxnMetadata),
}

impl CoordinatorRecords {
    /// Key and value of each record; a tombstone has no value.
    fn texts(&self) -> Vec<(String, Option<String>)> {
        match self {
            CoordinatorRecords::Group(records) => records.iter().map(GroupRecord::text).collect(),
            CoordinatorRecords::Transaction(id, metadata) => vec![(id.to_string(), Some(metadata.text()))],
        }
    }
}

impl RecordBatch {
    pub fn group_records(&self) -> &[GroupRecord] {
        match self.coordinator.as_deref() {
            Some(CoordinatorRecords::Group(records)) => records,
            _ => &[],
        }
    }

    /// A batch that carries `content`, with one displayable record for each of its entries.
    pub fn of_coordinator(content: CoordinatorRecords, timestamp: i64) -> Self {
        let mut records = Vec::new();
        for (key, value) in content.texts() {
            records.push(Record::new(RecordId::CONTROL, timestamp, Payload::new(Some(&key), value.as_deref())));
        }
        RecordBatch { coordinator: Some(Arc::new(content)), ..RecordBatch::of(records.into()) }
    }
}
