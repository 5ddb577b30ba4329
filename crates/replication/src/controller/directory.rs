//! AssignReplicasToDirs: a broker says that its replicas are in the directory it has registered.
//!
//! It matters for replicas still recorded in a directory that the broker has lost; those cannot be elected. The record
//! that moves such a replica also runs an election, but that election still sees the lost directory. So a partition
//! that only this broker could lead stays without a leader until the next election: the periodic preferred-leader
//! check, a command, or any broker being unfenced.
//!
//! Source: ReplicationControlManager.handleAssignReplicasToDirs; KIP-858.

use super::election::builder;
use super::partition_change::Election;
use super::{Batch, Controller, ControllerContext};
use crate::base::error_code::ErrorCode;
use crate::message::broker_lifecycle::{AssignReplicasToDirsRequest, AssignReplicasToDirsResponse};

impl Controller {
    pub(super) fn assign_replicas_to_dirs(
        &mut self,
        request: &AssignReplicasToDirsRequest,
        context: &mut ControllerContext<'_>,
    ) -> AssignReplicasToDirsResponse {
        if self.image.brokers.get(&request.broker).is_none_or(|known| known.broker_epoch != request.broker_epoch) {
            return AssignReplicasToDirsResponse { error: ErrorCode::StaleBrokerEpoch };
        }
        let mut batch = Batch::default();
        for id in &request.partitions {
            if let Some(partition) = self.image.partitions.get(id)
                && partition.in_lost_directory.contains(&request.broker)
            {
                let mut built = builder(&self.image, context.rules, *id, partition, Election::Online).build();
                built.change.get_or_insert_default().new_directory_of = Some(request.broker);
                batch.change(*id, built);
            }
        }
        self.write(batch, context);
        AssignReplicasToDirsResponse { error: ErrorCode::None }
    }
}
