//! Hides the unused partitions of Kafka's internal topics. Each has 50 by default, and a small cluster uses one or two.
//! Partitions whose creation was undone are hidden in the same way.

use replication::base::config::BrokerConfig;
use replication::base::coordinator::{CoordinatorType, OFFSETS_TOPIC, TRANSACTION_STATE_TOPIC};
use replication::base::id::TopicPartition;
use replication::base::set::Set;
use simulation::cluster::Cluster;
use simulation::track::Track;

/// The internal partitions that have no record, and to which no client's group or transactional id belongs.
pub fn unused(cluster: &Cluster) -> Set<TopicPartition> {
    let has = |name: &str| cluster.metadata().is_some_and(|image| image.topic_ids.contains_key(name));
    if has(OFFSETS_TOPIC) || has(TRANSACTION_STATE_TOPIC) { coordinator::unused(cluster) } else { Set::new() }
}

/// Whether the partition was created only in steps that have been discarded. The track keeps its index, with an empty
/// lane.
pub(crate) fn is_undone(track: &Track, id: &TopicPartition) -> bool {
    track.lanes().get(id).is_some_and(|lane| lane.leaders.is_empty() && lane.offsets.is_empty())
}

/// The setting that gives an internal topic its number of replicas, and its value.
pub fn replication_factor(kind: CoordinatorType, config: &BrokerConfig) -> (&'static str, i32) {
    match kind {
        CoordinatorType::Group => ("offsets.topic.replication.factor", config.offsets_topic_replication_factor),
        CoordinatorType::Transaction => {
            ("transaction.state.log.replication.factor", config.transaction_log_replication_factor)
        }
    }
}

/// Maps between a partition's two indexes: that in the track, the history's summary of all partitions, and that of its
/// lane (its row) in the page's timeline, which omits the unused partitions.
#[derive(Clone, Debug, Default)]
pub struct LaneIndexes {
    /// The track indexes of the omitted partitions, ascending.
    omitted: Vec<u32>,
}

impl LaneIndexes {
    pub fn without(all: &[TopicPartition], unused: &Set<TopicPartition>) -> LaneIndexes {
        LaneIndexes {
            omitted: all.iter().zip(0..).filter(|(id, _)| unused.contains(*id)).map(|(_, index)| index).collect(),
        }
    }

    /// The page's index for an index of the track. `None` if the page omits that partition.
    pub fn on_page(&self, index: u32) -> Option<u32> {
        self.omitted.binary_search(&index).err().map(|omitted_before| index - omitted_before as u32)
    }

    /// The inverse of `on_page`: each omitted partition at or before the index moves it up by one.
    pub fn in_track(&self, index: u32) -> u32 {
        self.omitted.iter().fold(index, |index, gap| index.saturating_add(u32::from(*gap <= index)))
    }
}

mod coordinator {
    use replication::base::config::ProcessConfig;
    use simulation::txn::internal_partition;

    use super::*;

    pub(super) fn unused(cluster: &Cluster) -> Set<TopicPartition> {
        let Some(image) = cluster.metadata() else { return Set::new() };
        let topics = CoordinatorType::ALL.map(|kind| image.topic_ids.get(kind.topic()));
        let keys = cluster.slots.values().filter_map(|slot| match &slot.config.process {
            ProcessConfig::Consumer(config) => Some((CoordinatorType::Group, config.group_id.as_deref()?)),
            ProcessConfig::Producer(config) => {
                Some((CoordinatorType::Transaction, config.transactional_id.as_deref()?))
            }
            _ => None,
        });
        let used_by_clients: Vec<_> = keys.filter_map(|(kind, key)| internal_partition(cluster, kind, key)).collect();
        let unused = image.partitions.iter().filter(|(id, registration)| {
            let mut logs = registration.replicas.iter().filter_map(|broker| cluster.log(*broker, **id));
            topics.contains(&Some(&id.topic))
                && !used_by_clients.contains(id)
                && logs.all(|log| log.log_end_offset().0 == 0)
        });
        unused.map(|(id, _)| *id).collect()
    }
}
