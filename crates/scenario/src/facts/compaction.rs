//! Reads the facts about what compaction has left of a log.

use std::collections::BTreeMap;

use itertools::Itertools;
use replication::base::offset::Offset;
use replication::log::log::Log;
use replication::log::record::Record;

use super::FactValue;

fn records(log: &Log) -> impl Iterator<Item = (Offset, &Record)> {
    log.batches().flat_map(|batch| batch.kept_records()).filter(|(offset, _)| *offset >= log.log_start_offset())
}

pub(super) fn offsets(log: &Log) -> FactValue {
    FactValue::Text(records(log).map(|(offset, _)| offset.0).join(","))
}

pub(super) fn values(log: &Log) -> FactValue {
    let as_text = |record: &Record| Some((record.key()?.to_string(), record.value().as_deref().map(String::from)));
    last_values(&mut records(log).filter_map(|(_, record)| as_text(record)))
}

/// The table that a reader builds from these keys and values, in which `None` deletes a key.
pub fn last_values(records: &mut dyn Iterator<Item = (String, Option<String>)>) -> FactValue {
    let mut table = BTreeMap::new();
    table.extend(records);
    FactValue::Text(table.into_iter().filter_map(|(key, value)| Some(format!("{key}:{}", value?))).join(","))
}
