//! The order in which Java goes through a `HashMap` or `HashSet`: by bucket, and within one in the order of insertion.
//!
//! Source: java.util.HashMap of Java 17.

use super::id::{BrokerId, java_hash};
use super::sort::sort_by_key;

/// Buckets of a set that was made without a size.
pub const DEFAULT_BUCKETS: usize = 16;

/// Reorders entries as a `HashMap` has them whose keys are their topics and partitions. Source: TopicPartition.hashCode.
pub fn sort_by_partition<T>(entries: &mut [T], key: impl Fn(&T) -> (&str, i32)) {
    sort_into_buckets(entries, buckets(entries.len()).max(DEFAULT_BUCKETS), &key);
}

/// Like `sort_by_partition`, after `putAll` has copied that map into an empty one, which it sizes for these entries.
/// Source: HashMap.putMapEntries.
pub fn sort_by_copied_partition<T>(entries: &mut [T], key: impl Fn(&T) -> (&str, i32)) {
    sort_by_partition(entries, &key);
    sort_into_buckets(entries, (entries.len() * 4 / 3 + 1).next_power_of_two(), &key);
}

fn sort_into_buckets<T>(entries: &mut [T], buckets: usize, key: &dyn Fn(&T) -> (&str, i32)) {
    sort_by_key(entries, |entry| {
        let (topic, partition) = key(entry);
        bucket(partition.wrapping_add(31).wrapping_mul(31).wrapping_add(java_hash(topic)) as u32, buckets)
    });
}

/// Reorders brokers as an immutable Scala `Set` has them that was made from `earlier`. Up to four stay in the order of
/// insertion. More are in a hash trie, which takes five bits at a time. Source: scala.collection.Hashing.improve.
pub fn sort_as_scala_set<T>(members: &mut [(BrokerId, T)], earlier: &[BrokerId]) {
    if members.len().max(earlier.len()) <= 4 {
        return sort_by_key(members, |(id, _)| earlier.iter().position(|known| known == id).unwrap_or(usize::MAX));
    }
    sort_by_key(members, |(id, _)| {
        let mut hash = (id.0 as u32).wrapping_add(!((id.0 as u32) << 9));
        hash ^= hash >> 14;
        hash = hash.wrapping_add(hash << 4);
        (hash ^ (hash >> 10)) % 32
    });
}

/// The number of buckets for `size` entries. A table doubles when it is more than three quarters full.
pub fn buckets(size: usize) -> usize {
    (size * 4).div_ceil(3).next_power_of_two()
}

/// The index of a hash code's bucket. Like `HashMap.hash`, it first mixes the high half into the low one.
pub fn bucket(hash: u32, buckets: usize) -> usize {
    (hash ^ (hash >> 16)) as usize % buckets
}
