//! How the marks of a figure name partitions.

use replication::base::id::TopicPartition;

use super::situation::Situation;
use crate::Message;

/// More partitions than this are counted.
pub const MAX_NAMED: usize = 3;

/// A phrase for some partitions.
pub fn partitions(situation: &Situation<'_>, all: &[TopicPartition]) -> Message {
    let names = Vec::from_iter(all.iter().take(MAX_NAMED).map(|id| situation.partition_name(*id)));
    message!("figure-partitions", names, count = all.len(), is_counted = all.len() > MAX_NAMED)
}
