//! Handles DeleteRecords, which raises the log start offset.
//!
//! The leader raises its log start offset at once, at most to its high watermark. Followers learn it from their next
//! fetch response and report theirs in the following fetch. The request is parked (it waits in the broker) until the
//! *low watermark*, the smallest log start offset of all live replicas, reaches the requested offset.
//!
//! Simplified: a story's `retention` command deletes up to any offset, as if
//! a segment ended there; retention by the topic's settings is in `retention.rs`.
//!
//! Source: ReplicaManager.deleteRecords, DelayedDeleteRecords, Partition.deleteRecordsOnLeader, lowWatermarkIfLeader.

use std::sync::Arc;

use super::delayed::{Parked, Requester};
use super::{Broker, Context};
use crate::base::error_code::ErrorCode;
use crate::base::id::{CorrelationId, TopicPartition};
use crate::base::offset::Offset;
use crate::base::time::{Micros, SimTime};
use crate::base::timer::{CorrelationKey, Timer};
use crate::message::delete_records::{DeleteRecordsRequest, DeleteRecordsResponse, DeletedRecords};
use crate::message::{Connection, Response};
use crate::outbox::Delay;

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct ParkedDelete {
    pub requester: Requester,
    pub since: SimTime,
    pub until: SimTime,
    pub partitions: Vec<ParkedDeletePartition>,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct ParkedDeletePartition {
    /// What the low watermark has to reach.
    pub required_offset: Offset,
    /// The partition still waits. Meanwhile `response` holds the response for a time-out.
    pub pending: bool,
    pub response: DeletedRecords,
}

impl Parked for ParkedDelete {
    fn watched(&self) -> impl Iterator<Item = TopicPartition> {
        self.partitions.iter().map(|partition| partition.response.partition)
    }
    fn requester_mut(&mut self) -> &mut Requester {
        &mut self.requester
    }
}

impl Broker {
    /// Source: ReplicaManager.deleteRecords.
    pub(super) fn handle_delete_records(
        &mut self,
        context: &mut Context<'_>,
        connection: Connection,
        correlation: CorrelationId,
        request: &DeleteRecordsRequest,
    ) {
        let mut partitions = Vec::new();
        for (id, offset) in &request.partitions {
            let deleted = self.delete_records_on_leader(context, *id, *offset);
            let (error, required_offset, low_watermark) = match deleted {
                Ok((required, low)) if low < required => (ErrorCode::RequestTimedOut, required, low),
                Ok((required, low)) => (ErrorCode::None, required, low),
                Err(error) => (error, Offset::UNKNOWN, Offset::UNKNOWN),
            };
            partitions.push(ParkedDeletePartition {
                required_offset,
                pending: error == ErrorCode::RequestTimedOut,
                response: DeletedRecords { partition: *id, error, low_watermark },
            });
        }
        let until = context.at + Micros((request.timeout.0.max(0) as u64) * 1_000);
        let delete = ParkedDelete {
            requester: Requester { connection, correlation, lost: false },
            since: context.at,
            until,
            partitions,
        };
        let waits = delete.partitions.iter().any(|partition| partition.pending);
        let key = self.deletes.park(delete);
        if waits && until > context.at {
            let timer = Timer::DelayedDeleteRecords(CorrelationKey(key));
            context.out.set_timer(timer, Delay::Exactly(until.since(context.at)));
        } else {
            self.complete_delete(context, key);
        }
    }

    /// Raises the log start offset. Returns the requested offset and the low watermark.
    /// Source: Partition.deleteRecordsOnLeader.
    fn delete_records_on_leader(
        &mut self,
        context: &mut Context<'_>,
        id: TopicPartition,
        offset: Offset,
    ) -> Result<(Offset, Offset), ErrorCode> {
        self.check_not_internal(id)?;
        let partition = self.hosted(id)?;
        if partition.as_leader().is_none() {
            return Err(ErrorCode::NotLeaderOrFollower);
        }
        let policy = partition.topic_config.cleanup_policy;
        if !policy.delete && (policy.compact || !partition.version.deletes_records_without_cleanup_policy()) {
            return Err(ErrorCode::PolicyViolation);
        }
        let high_watermark = partition.high_watermark;
        // In a DeleteRecords request, -1 means the high watermark.
        let required = if offset == Offset::UNKNOWN { high_watermark } else { offset };
        if required < Offset::ZERO || required > high_watermark {
            return Err(ErrorCode::OffsetOutOfRange);
        }
        let log = context.disk.log_mut(id).ok_or(ErrorCode::KafkaStorageError)?;
        log.maybe_increment_log_start_offset(required);
        let low_watermark = self.low_watermark(context, id).ok_or(ErrorCode::NotLeaderOrFollower)?;
        Ok((required, low_watermark))
    }

    /// The least log start offset of the leader and of the followers whose brokers are alive. `None` on a follower.
    /// Source: Partition.lowWatermarkIfLeader.
    fn low_watermark(&self, context: &Context<'_>, id: TopicPartition) -> Option<Offset> {
        let leader = self.partitions.get(&id)?.as_leader()?;
        let is_alive = |broker| {
            let registration = self.metadata.image.brokers.get(broker);
            registration.is_some_and(|registration| !registration.fenced)
        };
        let followers = leader.remote_replicas.iter().filter(|replica| is_alive(&replica.broker));
        let leader_log_start = context.disk.log(id)?.log_start_offset();
        Some(followers.map(|replica| replica.log_start_offset).fold(leader_log_start, Offset::min))
    }

    /// The low watermark, if a DeleteRecords waits for it. Only a fetch that raises it completes the request; a rise
    /// because a broker was fenced goes unnoticed.
    /// Source: Partition.updateFollowerFetchState.
    pub(super) fn awaited_low_watermark(&self, context: &Context<'_>, id: TopicPartition) -> Option<Offset> {
        self.deletes.is_watched(id).then(|| self.low_watermark(context, id))?
    }

    pub(super) fn complete_delayed_deletes(&mut self, context: &mut Context<'_>, id: TopicPartition) {
        // A completed request leaves the list, so `n` advances only past those that still wait.
        let mut n = 0;
        while let Some(key) = self.deletes.watcher(id, n) {
            let Some(delete) = self.deletes.get(key) else { return };
            let partitions =
                delete.partitions.iter().map(|waiting| self.try_complete_delete(context, *waiting)).collect();
            let Some(delete) = self.deletes.get_mut(key) else { return };
            delete.partitions = partitions;
            if delete.partitions.iter().any(|waiting| waiting.pending) {
                n += 1;
            } else {
                self.complete_delete(context, key);
            }
        }
    }

    /// One partition of a parked request, with its final response if that is known now. One that still waits keeps the
    /// low watermark it was parked with. Source: DelayedDeleteRecords.tryComplete.
    fn try_complete_delete(&self, context: &Context<'_>, waiting: ParkedDeletePartition) -> ParkedDeletePartition {
        let partition = waiting.response.partition;
        let (error, low_watermark) = match self.low_watermark(context, partition) {
            _ if !waiting.pending => return waiting,
            Some(low) if low < waiting.required_offset => return waiting,
            Some(low) => (ErrorCode::None, low),
            None if self.partitions.contains_key(&partition) => (ErrorCode::NotLeaderOrFollower, Offset::UNKNOWN),
            None => (ErrorCode::UnknownTopicOrPartition, Offset::UNKNOWN),
        };
        ParkedDeletePartition {
            pending: false,
            response: DeletedRecords { partition, error, low_watermark },
            ..waiting
        }
    }

    /// Responds to a parked request. On time-out, pending partitions get REQUEST_TIMED_OUT.
    /// Source: DelayedDeleteRecords.onComplete.
    pub(super) fn complete_delete(&mut self, context: &mut Context<'_>, key: u64) {
        let Some(delete) = self.deletes.take(key) else { return };
        context.out.cancel_timer(Timer::DelayedDeleteRecords(CorrelationKey(key)));
        let partitions = delete.partitions.into_iter().map(|waiting| waiting.response).collect();
        delete.requester.respond(context, Response::DeleteRecords(DeleteRecordsResponse { partitions }));
    }

    /// Deletes the committed records below an offset. Source: UnifiedLog.deleteOldSegments.
    pub(super) fn delete_old_records(&mut self, context: &mut Context<'_>, id: TopicPartition, below: Offset) {
        let Some(high_watermark) = self.partitions.get(&id).map(|partition| partition.high_watermark) else {
            return;
        };
        if let Some(log) = context.disk.logs.get_mut(&id) {
            Arc::make_mut(log).delete_segments_below(below.min(high_watermark));
        }
    }
}
