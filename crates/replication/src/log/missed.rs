//! What a replica has missed because its leader compacted it away first: a tombstone, or a transaction's marker.
//!
//! No broker can know this, since a gap tells it nothing. The model reads it from its placeholders
//! (`RecordBatch::is_gap`), only in order to report it.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::log::Log;
use super::record_batch::RecordBatch;
use crate::base::cause::Cleaning;
use crate::base::id::TopicPartition;
use crate::base::offset::Offset;
use crate::base::why::Why;

/// A key of which a log has a value, while the tombstone that followed it is gone.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct UndeletedKey {
    pub key: Arc<str>,
    pub value_at: Offset,
    pub tombstone_at: Offset,
}

impl Log {
    /// The deleted keys that a reader of this log would find, sorted.
    pub fn undeleted_keys(&self) -> Vec<UndeletedKey> {
        // For each key, the offset of its newest value, and that of an expired tombstone after it.
        let mut values: BTreeMap<Arc<str>, (Offset, Option<Offset>)> = BTreeMap::new();
        for batch in self.batches().filter(|batch| !self.aborted.covers(batch)) {
            for (offset, record) in batch.written_records().filter(|(offset, _)| *offset >= self.log_start_offset()) {
                let Some(key) = record.key() else { continue };
                match batch.cleaning_at(offset) {
                    None if record.is_tombstone() => _ = values.remove(&key),
                    None => _ = values.insert(key, (offset, None)),
                    Some(Cleaning::Expired) => {
                        _ = values.entry(key).and_modify(|(_, tombstone)| *tombstone = Some(offset))
                    }
                    Some(_) => {}
                }
            }
        }
        let undeleted = |(key, (value_at, tombstone)): (_, (_, Option<_>))| {
            Some(UndeletedKey { key, value_at, tombstone_at: tombstone? })
        };
        values.into_iter().filter_map(undeleted).collect()
    }

    /// Reports what was missing from the batches that a follower has just appended to this log.
    pub fn missed_in(&self, partition: TopicPartition, appended: &[Arc<RecordBatch>]) -> Vec<Why> {
        let has_expired_record = |batch: &&Arc<RecordBatch>| {
            batch.cleaned.as_ref().is_some_and(|cleaned| cleaned.removed.contains(&Some(Cleaning::Expired)))
        };
        let Some(first) = appended.iter().find(has_expired_record) else { return Vec::new() };
        let keys = self.undeleted_keys().into_iter().filter(|it| it.tombstone_at >= first.base_offset);
        let mut missed =
            Vec::from_iter(keys.map(|it| Why::MissedTombstone { partition, key: it.key, offset: it.tombstone_at }));
        let mut open = Vec::new();
        for batch in self.hidden.iter().chain(self.batches()).filter(|batch| batch.is_transactional) {
            let Some(producer_id) = batch.producer.map(|producer| producer.id) else { continue };
            let is_open = open.contains(&producer_id);
            if batch.control.is_some() {
                open.retain(|id| *id != producer_id);
                if is_open && batch.is_void() && batch.base_offset >= first.base_offset {
                    missed.push(Why::MissedMarker { partition, producer_id, offset: batch.base_offset });
                }
            } else if !is_open && !batch.is_gap() {
                open.push(producer_id);
            }
        }
        missed
    }
}
