//! Reads one partition for a Fetch, ListOffsets or OffsetForLeaderEpoch request.
//!
//! The epoch is checked before leadership, so that a reader learns whether its metadata is behind or ahead. The offsets
//! in a response are taken before the fetch has any effect on the leader.
//!
//! A `Rule` is a safety rule of Kafka's. It is on unless a story switches it off to show what it prevents.
//!
//! Source: Partition.fetchRecords, readRecords, localLogWithEpochOrThrow, lastOffsetForLeaderEpoch,
//! fetchOffsetForTimestamp.

use std::cmp::Ordering;
use std::sync::Arc;

use super::replica::{FollowerFetch, Replica};
use super::{Partition, PartitionContext, Role};
use crate::base::config::Isolation;
use crate::base::epoch::{BrokerEpoch, LeaderEpoch};
use crate::base::error_code::ErrorCode;
use crate::base::id::BrokerId;
use crate::base::offset::Offset;
use crate::base::rule::{Rule, Rules};
use crate::log::leader_epoch_cache::EpochEndOffset;
use crate::log::log::Log;
use crate::log::record_batch::RecordBatch;
use crate::message::alter_partition::ProposedIsr;
use crate::message::fetch::{AbortedTransaction, FetchPartition, Reader};
use crate::message::list_offsets::OffsetSpec;

/// The offsets of a replica at one moment.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct LogOffsetSnapshot {
    pub log_start_offset: Offset,
    pub last_stable_offset: Offset,
    pub high_watermark: Offset,
    pub log_end_offset: Offset,
}

/// The result of reading one partition.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct LogReadInfo {
    /// The replica's offsets before the read.
    pub offsets: LogOffsetSnapshot,
    /// Set when the reader's log has diverged; there are no records then.
    pub diverging_epoch: Option<EpochEndOffset>,
    /// Set when the consumer is redirected to another replica; there are no records then.
    pub preferred_read_replica: Option<BrokerId>,
    /// For a read_committed consumer: the aborted transactions among the records.
    pub aborted_transactions: Vec<AbortedTransaction>,
    pub records: Vec<Arc<RecordBatch>>,
    /// The size of the incomplete batch after `records`.
    pub partial_bytes: u32,
}

/// How many bytes a read may return.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct ReadLimit {
    pub max_bytes: i64,
    /// The first batch comes even if it is larger.
    pub at_least_one: bool,
}

/// The effects of a follower's fetch on the leader.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct FollowerFetchEffect {
    /// A larger ISR to propose to the controller.
    pub proposal: Option<ProposedIsr>,
    pub high_watermark_rose: bool,
}

/// A record found by its time, or an end of the log.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct FoundOffset {
    pub offset: Offset,
    /// -1 for an end of the log.
    pub timestamp: i64,
    pub leader_epoch: LeaderEpoch,
}

impl Reader {
    /// Followers read from the leader only; consumers and debugging readers from any replica (KIP-392).
    pub fn only_from_leader(&self) -> bool {
        matches!(self, Reader::Replica { .. })
    }

    fn is_read_committed(&self) -> bool {
        matches!(self, Reader::Consumer { isolation: Isolation::ReadCommitted, .. })
    }
}

impl Partition {
    /// Checks the leader epoch, if the request has one, and then leadership.
    /// Source: Partition.localLogWithEpochOrThrow, checkCurrentLeaderEpoch; KIP-320.
    pub fn check_epoch_and_role(
        &self,
        epoch: Option<LeaderEpoch>,
        only_from_leader: bool,
        rules: &Rules,
    ) -> Result<(), ErrorCode> {
        let epoch = epoch.filter(|_| rules.on(Rule::FetchFencedByLeaderEpoch));
        match epoch.map(|epoch| epoch.cmp(&self.leader_epoch)) {
            Some(Ordering::Less) => Err(ErrorCode::FencedLeaderEpoch),
            Some(Ordering::Greater) => Err(ErrorCode::UnknownLeaderEpoch),
            _ if only_from_leader && self.as_leader().is_none() => Err(ErrorCode::NotLeaderOrFollower),
            _ => Ok(()),
        }
    }

    pub fn offset_snapshot(&self, log: &Log) -> LogOffsetSnapshot {
        LogOffsetSnapshot {
            log_start_offset: log.log_start_offset(),
            last_stable_offset: self.last_stable_offset(log),
            high_watermark: self.high_watermark,
            log_end_offset: log.log_end_offset(),
        }
    }

    /// Reads for a fetch, without changing any state. Source: Partition.fetchRecords, readRecords.
    pub fn fetch_records(
        &self,
        log: &Log,
        requested: &FetchPartition,
        reader: &Reader,
        limit: ReadLimit,
        context: &PartitionContext<'_>,
    ) -> Result<LogReadInfo, ErrorCode> {
        let rules = &context.config.rules;
        self.check_epoch_and_role(requested.current_leader_epoch, reader.only_from_leader(), rules)?;
        if let Reader::Replica { broker, .. } = reader {
            self.check_is_replica(*broker, requested)?;
        }
        let offsets = self.offset_snapshot(log);
        let mut found = LogReadInfo {
            offsets,
            diverging_epoch: None,
            preferred_read_replica: None,
            aborted_transactions: Vec::new(),
            records: Vec::new(),
            partial_bytes: 0,
        };
        if let Reader::Consumer { rack, .. } = reader {
            found.preferred_read_replica =
                self.preferred_read_replica(rack.as_deref(), requested.fetch_offset, context);
            if found.preferred_read_replica.is_some() {
                return Ok(found);
            }
        }
        if let Some(last_fetched_epoch) = requested.last_fetched_epoch {
            let end = end_of_epoch(log, last_fetched_epoch, rules);
            let end = end.ok_or(ErrorCode::OffsetOutOfRange)?;
            if requested.fetch_offset < offsets.log_start_offset {
                return Err(ErrorCode::OffsetOutOfRange);
            }
            if diverges(requested, last_fetched_epoch, end) {
                found.diverging_epoch = Some(end);
                return Ok(found);
            }
        }
        if requested.fetch_offset < offsets.log_start_offset || requested.fetch_offset > offsets.log_end_offset {
            return Err(ErrorCode::OffsetOutOfRange);
        }
        let max_bytes = limit.max_bytes.min(i64::from(requested.partition_max_bytes));
        let bound = read_bound(&offsets, reader, rules);
        if requested.fetch_offset < bound {
            (found.records, found.partial_bytes) =
                log.read(requested.fetch_offset, bound, max_bytes, limit.at_least_one);
            if reader.is_read_committed() && rules.on(Rule::FetchNamesAborted) {
                found.aborted_transactions = aborted_among(log, requested.fetch_offset, &found.records);
            }
        }
        Ok(found)
    }

    /// Fails unless `broker` is an assigned follower. A new replica may learn of its assignment before its leader does;
    /// the error makes it try again.
    /// Source: Partition.followerReplicaOrThrow.
    fn check_is_replica(&self, broker: BrokerId, requested: &FetchPartition) -> Result<(), ErrorCode> {
        if self.as_leader().is_some_and(|leader| leader.replica(broker).is_some()) {
            return Ok(());
        }
        Err(match requested.current_leader_epoch {
            Some(_) => ErrorCode::UnknownLeaderEpoch,
            None => ErrorCode::NotLeaderOrFollower,
        })
    }

    /// Empty on a follower.
    pub(crate) fn remote_replicas_mut(&mut self) -> impl Iterator<Item = &mut Replica> {
        match &mut self.role {
            Role::Leader(leader) => leader.remote_replicas.iter_mut(),
            Role::Follower(_) => [].iter_mut(),
        }
    }

    /// Records a follower's fetch offset after the read. This may expand the ISR and raise the high watermark.
    /// Source: Partition.updateFollowerFetchState.
    pub fn update_follower_fetch_state(
        &mut self,
        broker: BrokerId,
        broker_epoch: BrokerEpoch,
        requested: &FetchPartition,
        leader_log_end_offset: Offset,
        context: &PartitionContext<'_>,
    ) -> Result<FollowerFetchEffect, ErrorCode> {
        let Role::Leader(leader) = &mut self.role else {
            return Err(ErrorCode::NotLeaderOrFollower);
        };
        let replica = leader.replica_mut(broker).ok_or(ErrorCode::NotLeaderOrFollower)?;
        let previous_offset = replica.log_end_offset;
        let fetch = FollowerFetch {
            fetch_offset: requested.fetch_offset,
            log_start_offset: requested.log_start_offset,
            at: context.at,
            leader_log_end_offset,
            broker_epoch,
        };
        replica.update_fetch_state(fetch, context.alive_broker_epoch(broker), &context.config.rules)?;
        let proposal = self.maybe_expand_isr(broker, context);
        let high_watermark_rose = previous_offset != requested.fetch_offset
            && self.maybe_increment_high_watermark(leader_log_end_offset, context);
        Ok(FollowerFetchEffect { proposal, high_watermark_rose })
    }

    /// Whether the reader's log has diverged, or its last epoch is unknown here. Either completes a parked fetch.
    /// Source: DelayedFetch, case H.
    pub fn has_diverged(&self, log: &Log, requested: &FetchPartition, rules: &Rules) -> bool {
        requested.last_fetched_epoch.is_some_and(|epoch| {
            let end = end_of_epoch(log, epoch, rules);
            end.is_none_or(|end| diverges(requested, epoch, end))
        })
    }

    /// Where an epoch ends here; `None` when it is newer than anything known.
    /// Source: Partition.lastOffsetForLeaderEpoch.
    pub fn end_offset_for_epoch(
        &self,
        log: &Log,
        current_leader_epoch: Option<LeaderEpoch>,
        requested: LeaderEpoch,
        rules: &Rules,
    ) -> Result<Option<EpochEndOffset>, ErrorCode> {
        let only_from_leader = true;
        self.check_epoch_and_role(current_leader_epoch, only_from_leader, rules)?;
        Ok(end_of_epoch(log, requested, rules))
    }

    /// Responds to ListOffsets; `Ok(None)` means that no record is that new. A new leader refuses to give consumers the
    /// latest offset until its high watermark reaches the start of its epoch, because it could be lower than an earlier
    /// response (KIP-207).
    /// Source: Partition.fetchOffsetForTimestamp.
    pub fn find_offset(
        &self,
        log: &Log,
        reader: &Reader,
        current_leader_epoch: Option<LeaderEpoch>,
        spec: OffsetSpec,
        rules: &Rules,
    ) -> Result<Option<FoundOffset>, ErrorCode> {
        let only_from_leader = *reader != Reader::Debugging;
        self.check_epoch_and_role(current_leader_epoch, only_from_leader, rules)?;
        let bound = read_bound(&self.offset_snapshot(log), reader, rules);
        let behind_epoch_start = matches!(reader, Reader::Consumer { .. })
            && self.as_leader().is_some_and(|leader| leader.epoch_start_offset > self.high_watermark);
        let found = match spec {
            OffsetSpec::Earliest => {
                let start = log.log_start_offset();
                let first = log.epochs.entries().first().filter(|entry| entry.start_offset <= start);
                return Ok(Some(FoundOffset {
                    offset: start,
                    timestamp: -1,
                    leader_epoch: first.map_or(LeaderEpoch::UNDEFINED, |entry| entry.epoch),
                }));
            }
            OffsetSpec::Latest if behind_epoch_start => None,
            OffsetSpec::Latest => {
                return Ok(Some(FoundOffset { offset: bound, timestamp: -1, leader_epoch: self.leader_epoch }));
            }
            OffsetSpec::MaxTimestamp => record_with_max_timestamp(log),
            OffsetSpec::Timestamp(timestamp) => first_record_since(log, timestamp),
        };
        match found.filter(|found| found.offset < bound) {
            None if behind_epoch_start => Err(ErrorCode::OffsetNotAvailable),
            found => Ok(found),
        }
    }
}

/// Up to where this reader may read, exclusive. Source: FetchIsolation.
pub fn read_bound(offsets: &LogOffsetSnapshot, reader: &Reader, rules: &Rules) -> Offset {
    match reader {
        Reader::Replica { .. } | Reader::Debugging => offsets.log_end_offset,
        Reader::Consumer { .. } if !rules.on(Rule::ConsumersReadCommitted) => offsets.log_end_offset,
        Reader::Consumer { isolation, .. } => match isolation {
            Isolation::ReadUncommitted => offsets.high_watermark,
            Isolation::ReadCommitted if !rules.on(Rule::ReadCommittedStopsAtOpen) => offsets.high_watermark,
            Isolation::ReadCommitted => offsets.last_stable_offset,
        },
    }
}

/// The aborted transactions that overlap the records read. Differs: Kafka's sparse offset index can add a few later
/// ones, which match no batch in the response.
/// Source: UnifiedLog.addAbortedTransactions, collectAbortedTransactions.
fn aborted_among(log: &Log, from: Offset, records: &[Arc<RecordBatch>]) -> Vec<AbortedTransaction> {
    let Some(last) = records.last() else { return Vec::new() };
    let found = log.aborted.collect(from, last.next_offset()).into_iter();
    found.map(|txn| AbortedTransaction { producer_id: txn.producer_id, first_offset: txn.first_offset }).collect()
}

/// The end offset of an epoch in a leader's log, with the largest known epoch up to it. Before KIP-279 the response had
/// no epoch, and followers assumed that it was the requested one.
fn end_of_epoch(log: &Log, requested: LeaderEpoch, rules: &Rules) -> Option<EpochEndOffset> {
    let mut end = log.epochs.end_offset_for(requested, log.log_end_offset())?;
    if !rules.on(Rule::DivergenceNamesEpoch) {
        end.epoch = requested;
    }
    Some(end)
}

/// The reader's last epoch ended earlier here, or is not known here at all. Source: Partition.readRecords; KIP-595.
fn diverges(requested: &FetchPartition, last_fetched_epoch: LeaderEpoch, end: EpochEndOffset) -> bool {
    end.epoch < last_fetched_epoch || end.end_offset < requested.fetch_offset
}

/// The records of a batch from the offset `start` on.
fn records_from(batch: &RecordBatch, start: Offset) -> impl Iterator<Item = FoundOffset> {
    let all = batch.kept_records().map(|(offset, record)| FoundOffset {
        offset,
        timestamp: record.timestamp(),
        leader_epoch: batch.leader_epoch,
    });
    all.filter(move |found| found.offset >= start)
}

/// Only the first segment with such a record is searched, so there is no result if that record is below the log start
/// and no later one is in its segment. Source: UnifiedLog.searchOffsetInLocalLog.
fn first_record_since(log: &Log, timestamp: i64) -> Option<FoundOffset> {
    let segment = log.segments().find(|segment| log.largest_timestamp(*segment) >= Some(timestamp))?;
    let start = log.log_start_offset();
    log.stored_batches(segment).find_map(|batch| records_from(batch, start).find(|found| found.timestamp >= timestamp))
}

/// The earliest record, if several have that timestamp. It may be below the log start, for as long as its segment exists.
/// Source: UnifiedLog.fetchOffsetByTimestamp, LogSegment.maxTimestampSoFar.
fn record_with_max_timestamp(log: &Log) -> Option<FoundOffset> {
    let mut best: Option<FoundOffset> = None;
    for segment in log.segments() {
        for batch in log.stored_batches(segment) {
            for found in records_from(batch, batch.base_offset) {
                if best.is_none_or(|best| found.timestamp > best.timestamp) {
                    best = Some(found);
                }
            }
        }
    }
    best
}
