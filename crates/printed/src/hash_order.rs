//! The order in which Kafka's tools print topics, brokers and settings: that of the hash maps in which they keep them.

use replication::base::hash_order::{DEFAULT_BUCKETS, bucket, buckets};
use replication::base::id::{BrokerId, java_hash};
use replication::base::sort::sort_by_key;

pub use replication::base::hash_order::sort_by_partition;

/// Reorders alphabetically sorted topics as `kafka-topics --describe` prints them. In Kafka they pass through two maps,
/// the first sized for one entry more than the second, so they are sorted by bucket twice.
/// Source: KafkaAdminClient.describeTopics, DescribeTopicsResult.all.
pub fn described_topics(mut names: Vec<&str>) -> Vec<&str> {
    for size in [names.len() + 1, names.len()] {
        sort_by_bucket(&mut names, string_hash, buckets(size));
    }
    names
}

/// Reorders entries as a map of their texts has them that was sized for their number.
pub fn sort_by_text<T>(entries: &mut [T], text: impl Fn(&T) -> &str) {
    let buckets = buckets(entries.len());
    sort_by_key(entries, |entry| bucket(string_hash(text(entry)), buckets));
}

/// A sort key for the settings of a topic, which Kafka keeps in one map of between 25 and 48 entries,
/// hence 64 buckets. Source: Config.entries.
pub fn topic_setting_rank(name: &str) -> (usize, bool) {
    // Only segment.bytes and retention.ms share a bucket, in this order.
    (bucket(string_hash(name), 64), name == "retention.ms")
}

/// The iteration order of a `HashSet<String>`.
pub fn string_set(names: Vec<&str>) -> Vec<&str> {
    in_set_order(names, string_hash)
}

/// The iteration order of a `HashSet<Integer>`: ascending while all ids are small.
pub fn broker_set(ids: Vec<BrokerId>) -> Vec<BrokerId> {
    in_set_order(ids, |id| id.0 as u32)
}

fn in_set_order<T: Copy + Ord>(items: Vec<T>, hash: fn(T) -> u32) -> Vec<T> {
    let mut seen = replication::base::set::Set::new();
    let mut items: Vec<_> = items.into_iter().filter(|item| seen.insert(*item)).collect();
    let buckets = buckets(items.len()).max(DEFAULT_BUCKETS);
    sort_by_bucket(&mut items, hash, buckets);
    items
}

fn sort_by_bucket<T: Copy>(items: &mut [T], hash: fn(T) -> u32, buckets: usize) {
    sort_by_key(items, |item| bucket(hash(*item), buckets));
}

fn string_hash(text: &str) -> u32 {
    java_hash(text) as u32
}
