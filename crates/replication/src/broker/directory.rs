//! A broker that starts on a new disk tells the controller that its replicas are in a new directory.
//!
//! Until then the controller believes that these replicas are in a lost directory, and does not elect them.
//!
//! Simplified: the request uses the connection over which producer ids are requested,
//! and is repeated at a fixed interval until the broker's
//! metadata shows its effect.
//!
//! Differs: in Kafka this request races with the heartbeat that unfences the broker, and a broker that starts slowly is elected
//! at once (both orders observed on 4.3.1). Here the heartbeat always comes first.
//!
//! Source: ReplicaManager.maybeUpdateTopicAssignment, AssignmentsManager; KIP-858.

use super::{Broker, Context};
use crate::base::id::TopicPartition;
use crate::base::time::Millis;
use crate::base::timer::Timer;
use crate::message::broker_lifecycle::AssignReplicasToDirsRequest;
use crate::message::{Purpose, Request};

/// The shortest and the longest wait before a request. Source: AssignmentsManager.STANDARD_BACKOFF.
const FIRST_ATTEMPT_DELAY: Millis = Millis(100);
const RETRY_INTERVAL: Millis = Millis(10_000);

impl Broker {
    pub(super) fn schedule_directory_assignment(&self, context: &mut Context<'_>) {
        if !self.replicas_in_lost_directory().is_empty() {
            context.out.set_timer(Timer::DirectoryAssignment, FIRST_ATTEMPT_DELAY);
        }
    }

    pub(super) fn assign_directories(&mut self, context: &mut Context<'_>) {
        let partitions = self.replicas_in_lost_directory();
        if partitions.is_empty() {
            return;
        }
        let request = AssignReplicasToDirsRequest { broker: self.id, broker_epoch: self.broker_epoch(), partitions };
        self.send_to_controller(context, Purpose::Forwarding, Request::AssignReplicasToDirs(request));
        context.out.set_timer(Timer::DirectoryAssignment, RETRY_INTERVAL);
    }

    fn replicas_in_lost_directory(&self) -> Vec<TopicPartition> {
        let partitions = self.metadata.image.partitions.iter();
        partitions.filter(|(_, partition)| partition.in_lost_directory.contains(&self.id)).map(|(id, _)| *id).collect()
    }
}
