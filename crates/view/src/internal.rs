//! Kafka's internal topics have 50 partitions each, of which a small cluster uses one or two. The page is spared the others.

use replication::base::coordinator::{OFFSETS_TOPIC, TRANSACTION_STATE_TOPIC};
use replication::base::id::TopicPartition;
use replication::base::set::Set;
use simulation::cluster::Cluster;

/// The internal partitions that have no record, and to which no client's group or transactional id belongs.
pub fn unused(cluster: &Cluster) -> Set<TopicPartition> {
    let has = |name: &str| cluster.metadata().is_some_and(|image| image.topic_ids.contains_key(name));
    if has(OFFSETS_TOPIC) || has(TRANSACTION_STATE_TOPIC) { coordinator::unused(cluster) } else { Set::new() }
}

/// Translates between a partition's place in the run's track and in the page's time line, which lacks the unused ones.
#[derive(Clone, Debug, Default)]
pub struct Places {
    /// Ascending places in the track.
    left_out: Vec<u32>,
}

impl Places {
    pub fn without(all: &[TopicPartition], unused: &Set<TopicPartition>) -> Places {
        Places {
            left_out: all.iter().zip(0..).filter(|(id, _)| unused.contains(*id)).map(|(_, place)| place).collect(),
        }
    }

    pub fn on_page(&self, place: u32) -> Option<u32> {
        self.left_out.binary_search(&place).err().map(|before| place - before as u32)
    }

    pub fn in_track(&self, place: u32) -> u32 {
        self.left_out.iter().fold(place, |place, gap| place.saturating_add(u32::from(*gap <= place)))
    }
}

mod coordinator {
    use replication::base::config::ProcessConfig;
    use replication::base::coordinator::CoordinatorType;
    use simulation::txn::internal_partition;

    use super::*;

    #[inline(never)]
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
        let wanted: Vec<_> = keys.filter_map(|(kind, key)| internal_partition(cluster, kind, key)).collect();
        let unused = image.partitions.iter().filter(|(id, record)| {
            let mut logs = record.replicas.iter().filter_map(|broker| cluster.log(*broker, **id));
            topics.contains(&Some(&id.topic)) && !wanted.contains(id) && logs.all(|log| log.log_end_offset().0 == 0)
        });
        unused.map(|(id, _)| *id).collect()
    }
}
