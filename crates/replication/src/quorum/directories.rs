//! What the metadata log says about log directories: which are online, and in which one each replica is.
//!
//! A new replica on a broker with one online directory is in that one. On any other it is *unassigned* until the broker
//! reports where it has put it, and counts as online meanwhile.
//!
//! Source: BrokerRegistration.hasOnlineDir, PartitionRegistration.directories, ClusterControlManager.defaultDir; KIP-858.

use std::sync::Arc;

use super::image::MetadataImage;
use crate::base::id::{BrokerId, DirectoryId, TopicPartition};
use crate::base::map::Map;
use crate::log::metadata_record::{PartitionChange, PartitionRegistration};

/// `metadata.version` 3.7-IV2: from here on replicas are assigned to directories.
pub const DIRECTORY_ASSIGNMENT_SUPPORTED: i16 = 17;

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct BrokerDirectories {
    pub online: Vec<DirectoryId>,
    /// A replica without an entry is where a new one would be, so a broker that keeps its only directory has none.
    of_replicas: Map<TopicPartition, Option<DirectoryId>>,
}

impl BrokerDirectories {
    /// `None` if the replica is unassigned.
    fn of(&self, partition: TopicPartition) -> Option<DirectoryId> {
        let of_new_replica = self.online.first().copied().filter(|_| self.online.len() == 1);
        self.of_replicas.get(&partition).copied().unwrap_or(of_new_replica)
    }

    /// Updates `in_lost_directory` for this broker's replica.
    fn mark(&self, broker: BrokerId, id: TopicPartition, partition: &mut Arc<PartitionRegistration>) {
        let is_lost = self.of(id).is_some_and(|directory| !self.online.contains(&directory));
        match (is_lost, partition.in_lost_directory.contains(&broker)) {
            (true, false) => Arc::make_mut(partition).in_lost_directory.push(broker),
            (false, true) => Arc::make_mut(partition).in_lost_directory.retain(|other| *other != broker),
            _ => {}
        }
    }
}

impl MetadataImage {
    /// The recorded directory of a replica. `None` if it is unassigned.
    pub fn directory_of(&self, broker: BrokerId, partition: TopicPartition) -> Option<DirectoryId> {
        self.directories.get(&broker)?.of(partition)
    }

    pub fn online_directories(&self, broker: BrokerId) -> &[DirectoryId] {
        self.directories.get(&broker).map_or(&[], |known| &known.online)
    }

    pub(super) fn set_online_directories(&mut self, broker: BrokerId, online: &[DirectoryId]) {
        if self.online_directories(broker) == online {
            return;
        }
        let mut new = BrokerDirectories { online: online.to_vec(), of_replicas: Map::new() };
        if self.metadata_version() >= DIRECTORY_ASSIGNMENT_SUPPORTED
            && let Some(old) = self.directories.get(&broker)
        {
            for (id, partition) in &mut self.partitions {
                if partition.replicas.contains(&broker) {
                    new.of_replicas.insert(*id, old.of(*id));
                    new.mark(broker, *id, partition);
                }
            }
        }
        self.directories.insert(broker, Arc::new(new));
    }

    /// Follows a change that has been merged into its partition.
    pub(super) fn update_directories(&mut self, id: TopicPartition, change: &PartitionChange) {
        if let Some(replicas) = &change.replicas {
            for (broker, known) in &mut self.directories {
                if !replicas.contains(broker) && known.of_replicas.contains_key(&id) {
                    Arc::make_mut(known).of_replicas.remove(&id);
                }
            }
        }
        if let Some((broker, directory)) = change.directory
            && let (Some(known), Some(partition)) = (self.directories.get_mut(&broker), self.partitions.get_mut(&id))
        {
            Arc::make_mut(known).of_replicas.insert(id, Some(directory));
            known.mark(broker, id, partition);
        }
    }
}
