//! Fetch: reads each partition, lets a follower's fetch have its effect, and answers at once or parks the request.
//!
//! A partition is read before the fetch has its effect, so an immediate answer carries the high watermark from before. A
//! parked fetch is read again when it is answered, without a second effect, and carries what is true then.
//!
//! Source: KafkaApis.handleFetchRequest, ReplicaManager.fetchMessages, readFromLog.

use std::sync::Arc;

use super::delayed::{ParkedFetch, Requester};
use super::{Broker, Context, surroundings};
use crate::base::epoch::BrokerEpoch;
use crate::base::error_code::ErrorCode;
use crate::base::id::{BrokerId, CorrelationId};
use crate::base::offset::Offset;
use crate::base::time::Millis;
use crate::message::Connection;
use crate::message::Response;
use crate::message::fetch::{FetchPartition, FetchRequest, FetchResponse, FetchedPartition, Reader};
use crate::partition::read::{LogReadInfo, ReadLimit};

impl Broker {
    pub(super) fn handle_fetch(
        &mut self,
        context: &mut Context<'_>,
        connection: Connection,
        correlation: CorrelationId,
        request: &FetchRequest,
    ) {
        let mut request = match self.enter_session(request, context.at) {
            Ok(request) => request,
            Err(error) => {
                let response = FetchResponse { error, ..FetchResponse::sessionless(Vec::new()) };
                return context.out.reply(connection, correlation, Response::Fetch(response));
            }
        };
        let unknown = self.split_off_unknown(&mut request);
        self.wake_for_replica_selector(&request);
        let has_partitions = !request.partitions.is_empty() || self.has_idle_partitions(request.session.id);
        let mut limit = ReadLimit::of(&request);
        let mut at_once = request.max_wait <= Millis(0) || !has_partitions;
        let mut bytes = 0;
        let mut partitions = Vec::with_capacity(request.partitions.len());
        for asked in &request.partitions {
            let read = self.fetch_partition(context, asked, &request.reader, limit);
            match &read {
                Ok(found) => {
                    bytes += limit.spend(found);
                    at_once |= found.diverging_epoch.is_some() || found.preferred_read_replica.is_some();
                }
                Err(_) => at_once = true,
            }
            partitions.push(self.fetched(asked, read));
        }
        if at_once || bytes >= i64::from(request.effective_min_bytes()) {
            let response = Response::Fetch(self.answer_fetch(context, request, partitions, &unknown));
            return context.out.reply(connection, correlation, response);
        }
        let parked = ParkedFetch {
            requester: Requester { connection, correlation, lost: false },
            since: context.at,
            until: context.at + request.max_wait,
            request,
            unknown,
        };
        self.park_fetch(context, parked);
    }

    /// Takes out the partitions missing from this broker's metadata. Their errors do not hurry the answer: they go out with it.
    /// Source: KafkaApis.handleFetchRequest (`interesting`, `erroneous`).
    fn split_off_unknown(&self, request: &mut FetchRequest) -> Vec<(FetchPartition, ErrorCode)> {
        let mut unknown = Vec::new();
        request
            .partitions
            .retain(|asked| self.check_known(asked.partition).map_err(|error| unknown.push((*asked, error))).is_ok());
        unknown
    }

    fn answer_fetch(
        &mut self,
        context: &Context<'_>,
        mut request: FetchRequest,
        mut partitions: Vec<FetchedPartition>,
        unknown: &[(FetchPartition, ErrorCode)],
    ) -> FetchResponse {
        for (asked, error) in unknown {
            request.partitions.push(*asked);
            partitions.push(self.fetched(asked, Err(*error)));
        }
        self.fetch_response(context, &request, partitions)
    }

    /// Reads one partition, then does what a follower's fetch does to its leader: first the read, then the effect.
    fn fetch_partition(
        &mut self,
        context: &mut Context<'_>,
        asked: &FetchPartition,
        reader: &Reader,
        limit: ReadLimit,
    ) -> Result<LogReadInfo, ErrorCode> {
        let found = self.read_partition(context, asked, reader, limit)?;
        if let Reader::Replica { broker, broker_epoch } = reader
            && found.diverging_epoch.is_none()
        {
            self.follower_has_fetched(context, *broker, *broker_epoch, asked, found.offsets.log_end_offset)?;
        }
        Ok(found)
    }

    fn read_partition(
        &self,
        context: &Context<'_>,
        asked: &FetchPartition,
        reader: &Reader,
        limit: ReadLimit,
    ) -> Result<LogReadInfo, ErrorCode> {
        let partition = self.hosted(asked.partition)?;
        let log = context.disk.log(asked.partition).ok_or(ErrorCode::KafkaStorageError)?;
        let around = surroundings(&self.metadata, &self.lifecycle, context.at, context.config);
        partition.fetch_records(log, asked, reader, limit, &around)
    }

    /// Source: Partition.updateFollowerFetchState.
    fn follower_has_fetched(
        &mut self,
        context: &mut Context<'_>,
        follower: BrokerId,
        follower_epoch: BrokerEpoch,
        asked: &FetchPartition,
        leader_log_end_offset: Offset,
    ) -> Result<(), ErrorCode> {
        let low_watermark = self.awaited_low_watermark(context, asked.partition);
        let around = surroundings(&self.metadata, &self.lifecycle, context.at, context.config);
        let hosted = self.partitions.get_mut(&asked.partition).ok_or(ErrorCode::NotLeaderOrFollower)?;
        let partition = Arc::make_mut(hosted);
        let effect =
            partition.update_follower_fetch_state(follower, follower_epoch, asked, leader_log_end_offset, &around)?;
        if let Some(proposal) = effect.proposal {
            self.submit_alter_partition(context, proposal);
        }
        if effect.high_watermark_rose || self.awaited_low_watermark(context, asked.partition) > low_watermark {
            self.complete_delayed_requests(context, asked.partition);
        }
        Ok(())
    }

    /// The answer to a parked fetch. Source: DelayedFetch.onComplete.
    pub(super) fn read_again(
        &mut self,
        context: &Context<'_>,
        request: FetchRequest,
        unknown: &[(FetchPartition, ErrorCode)],
    ) -> FetchResponse {
        self.wake_for_replica_selector(&request);
        let mut limit = ReadLimit::of(&request);
        let read = |asked| {
            let read = self.read_partition(context, asked, &request.reader, limit);
            if let Ok(found) = &read {
                limit.spend(found);
            }
            self.fetched(asked, read)
        };
        let partitions = request.partitions.iter().map(read).collect();
        self.answer_fetch(context, request, partitions, unknown)
    }

    fn fetched(&self, asked: &FetchPartition, read: Result<LogReadInfo, ErrorCode>) -> FetchedPartition {
        let partition = asked.partition;
        match read {
            Ok(found) => FetchedPartition {
                partition,
                error: ErrorCode::None,
                high_watermark: found.offsets.high_watermark,
                last_stable_offset: found.offsets.last_stable_offset,
                log_start_offset: found.offsets.log_start_offset,
                diverging_epoch: found.diverging_epoch,
                preferred_read_replica: found.preferred_read_replica,
                current_leader: None,
                aborted_transactions: found.aborted_transactions,
                records: found.records,
            },
            Err(error) => FetchedPartition {
                partition,
                error,
                high_watermark: Offset::UNKNOWN,
                last_stable_offset: Offset::UNKNOWN,
                log_start_offset: Offset::UNKNOWN,
                diverging_epoch: None,
                preferred_read_replica: None,
                current_leader: self.current_leader(partition, error),
                aborted_transactions: Vec::new(),
                records: Vec::new(),
            },
        }
    }
}

impl ReadLimit {
    fn of(request: &FetchRequest) -> Self {
        ReadLimit { max_bytes: i64::from(request.max_bytes), at_least_one: true }
    }

    /// Once a partition has given records, the others keep to the limits. Returns the bytes read.
    fn spend(&mut self, found: &LogReadInfo) -> i64 {
        let bytes: i64 = found.records.iter().map(|batch| batch.size_in_bytes()).sum();
        self.at_least_one &= bytes == 0;
        self.max_bytes = (self.max_bytes - bytes).max(0);
        bytes
    }
}
