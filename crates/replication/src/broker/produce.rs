//! Handles Produce. Each partition is validated and appended separately; then the request gets its response, or is
//! parked to wait for the high watermark. With acks=0 there is no response, and an error closes the connection.
//!
//! Source: KafkaApis.handleProduceRequest, ReplicaManager.handleProduceAppend, appendRecords.

use std::sync::Arc;

use super::delayed::{ParkedProduce, ParkedProducePartition, Reply, Requester};
use super::{Broker, Context, partition_context};
use crate::base::config::Acks;
use crate::base::error_code::ErrorCode;
use crate::base::id::TopicPartition;
use crate::base::offset::Offset;
use crate::base::why::Why;
use crate::log::log::Log;
use crate::log::producer_state_manager::{AppendOrigin, Validation};
use crate::log::record_batch::RecordBatch;
use crate::message::Response;
use crate::message::produce::{ProduceRequest, ProduceResponse, ProducedPartition};
use crate::partition::append::AppendInfo;

impl Broker {
    /// `unverified` are the partitions that the coordinator has not confirmed as part of the producer's transaction.
    /// They are rejected with the given errors.
    pub(super) fn handle_produce(
        &mut self,
        context: &mut Context<'_>,
        requester: Requester,
        request: &ProduceRequest,
        unverified: &[(TopicPartition, ErrorCode)],
    ) {
        let mut partitions = Vec::with_capacity(request.batches.len());
        let mut appends = Vec::with_capacity(request.batches.len());
        let is_by_name = !request.topic_names.is_empty();
        for (index, (sent_to, batch)) in request.batches.iter().enumerate() {
            let partition = self.produce_target(request, index);
            let result = match unverified.iter().find(|(other, _)| other == sent_to) {
                Some((_, error)) => Err(*error),
                None if is_by_name && self.check_known(partition).is_err() => Err(ErrorCode::UnknownTopicOrPartition),
                None => self
                    .check_not_internal(partition)
                    .and_then(|()| self.append(context, partition, batch, AppendOrigin::Client, request.acks)),
            };
            if let Ok(appended) = &result {
                appends.push((partition, appended.high_watermark_rose));
            }
            partitions.push(self.produced(context, partition, result));
        }
        self.respond_to_produce(context, requester, request, partitions, !appends.is_empty());
        self.complete_after_appends(context, appends);
    }

    /// The partition that a batch of the request reaches. If its topic was deleted and created again, a name can mean
    /// another topic to this broker than to the client, whichever of them is behind. Source: KafkaApis.handleProduceRequest.
    pub fn produce_target(&self, request: &ProduceRequest, index: usize) -> TopicPartition {
        let (sent_to, _) = request.batches[index];
        let named = request.topic_names.get(index).and_then(|name| self.metadata.image.topic_ids.get(name));
        named.map_or(sent_to, |topic| TopicPartition::new(*topic, sent_to.partition))
    }

    /// Checks the requests that wait on these partitions; each flag says whether the append raised the high watermark.
    /// This runs after the produce is parked, so that the produce can
    /// complete at once too.
    /// Source: ReplicaManager.addCompletePurgatoryAction.
    pub(super) fn complete_after_appends(&mut self, context: &mut Context<'_>, appends: Vec<(TopicPartition, bool)>) {
        for (partition, high_watermark_rose) in appends {
            if high_watermark_rose {
                self.complete_delayed_requests(context, partition);
            } else {
                self.complete_delayed_fetches(context, partition);
            }
        }
    }

    /// Appends one batch as leader. Reports a duplicate or the partition's rejection as a `Why`, a reason that the page
    /// can explain.
    pub(super) fn append(
        &mut self,
        context: &mut Context<'_>,
        partition: TopicPartition,
        batch: &RecordBatch,
        origin: AppendOrigin,
        acks: Acks,
    ) -> Result<AppendInfo, ErrorCode> {
        self.check_known(partition)?;
        if matches!(acks, Acks::Invalid(_)) {
            return Err(ErrorCode::InvalidRequiredAcks);
        }
        let replica = self.hosted(partition)?;
        // A batch that is rejected, or is a duplicate, needs no space.
        let would_be_written = |log: &Log| {
            replica.may_append(batch, origin, acks).is_ok()
                && log.producers.validate(batch, origin, &context.config.rules) == Validation::Valid
        };
        let dir = context.disk.dir_of(partition);
        if dir.may_reject()
            && context.disk.log(partition).is_some_and(would_be_written)
            && context.count_fitting(partition, dir.id, &mut [batch.size].into_iter()) == 0
        {
            return Err(ErrorCode::KafkaStorageError);
        }
        let partition_ctx = partition_context(&self.metadata, &self.lifecycle, context.at, context.config);
        let hosted = self.partitions.get_mut(&partition).ok_or(ErrorCode::NotLeaderOrFollower)?;
        let log = context.disk.log_or_new(partition);
        let appended = Arc::make_mut(hosted).append_as_leader(log, batch, origin, acks, &partition_ctx);
        if log.has_rolled() {
            self.start_retention_after_roll(context, partition);
        }
        match (&appended, batch.producer) {
            (Ok(appended), Some(producer)) if appended.is_duplicate => context.out.explain(Why::DuplicateBatch {
                partition,
                producer,
                base_sequence: batch.base_sequence,
                last_sequence: batch.last_sequence(),
                base_offset: appended.base_offset,
            }),
            (Ok(_), _) => {}
            (Err(why), _) => context.out.explain(why.clone()),
        }
        appended.map_err(|why| match why {
            Why::NotLeader { .. } => ErrorCode::NotLeaderOrFollower,
            Why::NotEnoughReplicas { .. } => ErrorCode::NotEnoughReplicas,
            Why::ProducerRejected { because, .. } => because.error(),
            Why::Rejected { error, .. } => error,
            _ => ErrorCode::UnknownServerError,
        })
    }

    /// Turns the result of an append into that partition's response. A successful append is marked as pending
    /// replication.
    pub(super) fn produced(
        &self,
        context: &Context<'_>,
        partition: TopicPartition,
        result: Result<AppendInfo, ErrorCode>,
    ) -> ParkedProducePartition {
        let (required_offset, pending, response) = match result {
            Ok(appended) => {
                let response = ProducedPartition {
                    partition,
                    error: ErrorCode::None,
                    base_offset: appended.base_offset,
                    log_start_offset: appended.log_start_offset,
                    current_leader: None,
                };
                (appended.required_offset, true, response)
            }
            Err(error) => {
                let response = ProducedPartition {
                    partition,
                    error,
                    base_offset: Offset::UNKNOWN,
                    log_start_offset: self.log_start_after_failure(context, partition, error),
                    current_leader: self.current_leader(context.config, partition, error),
                };
                (Offset::UNKNOWN, false, response)
            }
        };
        ParkedProducePartition { required_offset, pending, response }
    }

    /// The log start offset is returned if the log itself rejected the batch, so that a producer can see whether its
    /// earlier records were deleted.
    /// Source: ReplicaManager.appendToLocalLog, processFailedRecord.
    fn log_start_after_failure(&self, context: &Context<'_>, partition: TopicPartition, error: ErrorCode) -> Offset {
        let was_rejected_by_log = matches!(
            error,
            ErrorCode::NotEnoughReplicas
                | ErrorCode::InvalidRecord
                | ErrorCode::OutOfOrderSequenceNumber
                | ErrorCode::InvalidProducerEpoch
                | ErrorCode::InvalidTxnState
                | ErrorCode::TransactionCoordinatorFenced
        );
        match context.disk.log(partition) {
            Some(log) if was_rejected_by_log => log.log_start_offset(),
            _ => Offset::UNKNOWN,
        }
    }

    fn respond_to_produce(
        &mut self,
        context: &mut Context<'_>,
        requester: Requester,
        request: &ProduceRequest,
        mut partitions: Vec<ParkedProducePartition>,
        any_appended: bool,
    ) {
        match request.acks {
            Acks::None => {
                if partitions.iter().any(|partition| partition.response.error.is_error()) {
                    context.out.disconnect(requester.connection);
                }
            }
            Acks::All if any_appended => {
                for waiting in partitions.iter_mut().filter(|waiting| waiting.pending) {
                    // The response for a time-out. It is overwritten if the wait ends earlier.
                    waiting.response.error = ErrorCode::RequestTimedOut;
                }
                let until = context.at + request.timeout;
                let since = context.at;
                self.park_produce(
                    context,
                    ParkedProduce { requester, reply: Reply::Produce, since, until, partitions },
                );
            }
            Acks::All | Acks::Leader | Acks::Invalid(_) => {
                let partitions = partitions.into_iter().map(|partition| partition.response).collect();
                let response = Response::Produce(ProduceResponse { partitions });
                requester.respond(context, response);
            }
        }
    }
}
