//! What the group coordinator and the transaction coordinator share.
//!
//! A coordinator is a role that comes with leading a partition of an internal topic. The new leader replays that
//! partition's log before it serves, and forgets everything when it is deposed. What a coordinator decides counts once
//! the high watermark of its partition has passed the record (`writes.rs`).
//!
//! A broker has none of this state until a client asks for a coordinator, or it becomes leader of a partition that
//! already holds coordinator records.
//!
//! Source: BrokerMetadataPublisher.updateCoordinator, CoordinatorRuntime, TransactionStateManager.

mod find;
mod writes;

use std::sync::Arc;

pub use self::writes::{PendingWrite, WriteId};
use super::group::GroupShard;
use super::{Broker, Context};
use crate::base::coordinator::CoordinatorType;
use crate::base::epoch::LeaderEpoch;
use crate::base::error_code::ErrorCode;
use crate::base::id::TopicPartition;
use crate::base::map::Map;
use crate::base::time::{Millis, SimTime};
use crate::base::timer::Timer;
use crate::input::Input;
use crate::message::{Body, Envelope, Purpose, Response};

/// How long a new leader takes to replay the partition.
/// Simplified: in Kafka it grows with the log, from milliseconds to minutes.
const LOAD_TIME: Millis = Millis(5);

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Coordinators {
    /// The partitions of internal topics that this broker leads.
    pub led: Map<TopicPartition, LedPartition>,
    /// The groups in each partition of `__consumer_offsets` that it leads.
    pub groups: Map<TopicPartition, Arc<GroupShard>>,
    /// Writes that wait for the high watermark, oldest first.
    pub writes: Map<WriteId, PendingWrite>,
    next_write: u64,
    /// Internal topics that the controller was asked to create, and until when its response is awaited.
    creating: Map<CoordinatorType, SimTime>,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct LedPartition {
    pub kind: CoordinatorType,
    /// The leader epoch in which this broker became the coordinator.
    epoch: LeaderEpoch,
    /// The log has been replayed, so requests can be served.
    pub is_loaded: bool,
}

impl Broker {
    /// The partition in which this broker coordinates a group or a transactional id.
    pub(super) fn coordinator_for(
        &mut self,
        context: &mut Context<'_>,
        kind: CoordinatorType,
        key: &str,
    ) -> Result<TopicPartition, ErrorCode> {
        let partition = self.coordinator_partition(context, kind, key).ok_or(ErrorCode::NotCoordinator)?;
        match self.active_coordinators(context).led.get(&partition) {
            Some(led) if led.is_loaded => Ok(partition),
            Some(_) => Err(ErrorCode::CoordinatorLoadInProgress),
            None => Err(ErrorCode::NotCoordinator),
        }
    }

    /// The partition that a group or transactional id hashes to. `None` while the internal topic does not exist.
    pub(super) fn coordinator_partition(
        &self,
        context: &Context<'_>,
        kind: CoordinatorType,
        key: &str,
    ) -> Option<TopicPartition> {
        let topic = self.metadata.image.topic_ids.get(kind.topic())?;
        Some(TopicPartition::new(*topic, kind.partition_for(key, context.config.broker())))
    }

    /// The coordinators' state. If there is none yet, creates it and starts loading the internal partitions that this
    /// broker leads.
    fn active_coordinators(&mut self, context: &mut Context<'_>) -> &mut Coordinators {
        if self.coordinators.is_none() {
            self.update_coordinators(context);
        }
        self.coordinators_mut()
    }

    pub(super) fn coordinators_mut(&mut self) -> &mut Coordinators {
        self.coordinators.get_or_insert_default()
    }

    /// Loads or unloads coordinators to match the partitions that this broker now leads.
    pub(super) fn update_coordinators(&mut self, context: &mut Context<'_>) {
        let mut now_led = Map::new();
        for kind in CoordinatorType::ALL {
            let Some(&topic) = self.metadata.image.topic_ids.get(kind.topic()) else { continue };
            let hosted = self.partitions.range(TopicPartition::new(topic, 0)..=TopicPartition::new(topic, i32::MAX));
            for (id, replica) in hosted.filter(|(_, replica)| replica.as_leader().is_some()) {
                now_led.insert(*id, LedPartition { kind, epoch: replica.leader_epoch, is_loaded: false });
            }
        }
        for (id, led) in self.coordinators_mut().led.clone() {
            // Elected again: a group coordinator keeps its state, a transaction coordinator loads it anew.
            let keeps_state = now_led
                .get(&id)
                .is_some_and(|current| led.kind == CoordinatorType::Group || current.epoch == led.epoch);
            if !keeps_state {
                self.fail_writes(context, id);
                self.coordinators_mut().led.remove(&id);
                context.out.cancel_timer(Timer::CoordinatorLoad(id));
                self.unload_coordinator(context, led.kind, id);
            }
        }
        for (id, led) in now_led {
            if self.coordinators_mut().led.contains_key(&id) {
                continue;
            }
            self.coordinators_mut().led.insert(id, led);
            match self.has_coordinator_records(context, id) {
                true => context.out.set_timer(Timer::CoordinatorLoad(id), LOAD_TIME),
                false => self.finish_loading(context, id),
            }
        }
    }

    fn finish_loading(&mut self, context: &mut Context<'_>, partition: TopicPartition) {
        let Some(led) = self.coordinators_mut().led.get_mut(&partition) else { return };
        led.is_loaded = true;
        let kind = led.kind;
        self.load_coordinator(context, kind, partition);
    }

    /// Runs the coordinators, after the rest of the broker has handled an input.
    pub(super) fn run_coordinators(&mut self, context: &mut Context<'_>, input: Input<'_>) {
        match input {
            Input::Timer(Timer::GroupDeadline(partition)) => self.expire_group_deadline(context, partition),
            Input::Timer(Timer::CoordinatorLoad(partition)) => self.finish_loading(context, partition),
            Input::Timer(Timer::CoordinatorWrite(key)) => {
                self.end_write(context, WriteId(key.0), ErrorCode::RequestTimedOut)
            }
            Input::Message(Envelope { body: Body::Response(Response::CreateTopics(_)), .. }) => {
                self.coordinators_mut().creating.clear()
            }
            Input::Disconnected(connection) if connection.purpose == Purpose::Forwarding => {
                self.coordinators_mut().creating.clear()
            }
            _ => {}
        }
        for partition in Vec::from_iter(self.coordinators_mut().groups.keys().copied()) {
            self.follow_group_log(context, partition);
        }
        self.end_replicated_writes(context);
    }

    fn load_coordinator(&mut self, context: &mut Context<'_>, kind: CoordinatorType, partition: TopicPartition) {
        match kind {
            CoordinatorType::Group => self.load_groups(context, partition),
            CoordinatorType::Transaction => self.load_transactions(context, partition),
        }
    }

    fn unload_coordinator(&mut self, context: &mut Context<'_>, kind: CoordinatorType, partition: TopicPartition) {
        match kind {
            CoordinatorType::Group => self.unload_groups(context, partition),
            CoordinatorType::Transaction => self.unload_transactions(partition),
        }
    }

    /// Passes the result of a write to the coordinator that made it.
    fn complete_write(
        &mut self,
        context: &mut Context<'_>,
        kind: CoordinatorType,
        partition: TopicPartition,
        write: WriteId,
        error: ErrorCode,
    ) {
        match kind {
            CoordinatorType::Group => self.complete_group_write(context, partition, write, error),
            CoordinatorType::Transaction => self.complete_txn_write(context, write, error),
        }
    }
}
