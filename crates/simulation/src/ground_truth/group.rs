//! The ground truth (what the simulation records beyond what any process knows) of consumer groups: which offset
//! commits were acknowledged.

use std::sync::Arc;

use replication::base::epoch::LeaderEpoch;
use replication::base::group_event::GroupEvent;
use replication::base::id::{NamedPartition, NodeId, TopicPartition};
use replication::base::map::Map;
use replication::base::offset::Offset;

use crate::ground_truth::GroundTruth;

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct GroupTruth {
    /// The newest commit of each group and partition that was answered with success.
    pub acknowledged: Map<(Arc<str>, NamedPartition), AcknowledgedCommit>,
}

/// The location of a commit's record in `__consumer_offsets`.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct AcknowledgedCommit {
    /// The partition of `__consumer_offsets`.
    pub offsets_partition: TopicPartition,
    pub offset: Offset,
    pub leader_epoch: LeaderEpoch,
}

impl GroundTruth {
    pub(crate) fn note_group_event(&mut self, node: NodeId, group: &Arc<str>, event: &GroupEvent) {
        let truth = Arc::make_mut(self.groups.get_or_insert_default());
        match event {
            GroupEvent::CommitAcknowledged(commit) => {
                // A commit writes one record per partition, at consecutive offsets.
                for (partition, n) in commit.partitions.iter().zip(0..) {
                    let record = AcknowledgedCommit {
                        offsets_partition: commit.log,
                        offset: commit.base_offset + n,
                        leader_epoch: commit.leader_epoch,
                    };
                    truth.acknowledged.insert((group.clone(), partition.clone()), record);
                }
            }
            // A member begins at its group's offset, so its next read need not continue its previous one.
            GroupEvent::Starts { partition, .. } => {
                self.restarted.extend(node.client().map(|client| (client, *partition)))
            }
            _ => {}
        }
    }
}
