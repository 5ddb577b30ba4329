//! Named reasons: why something happened, was rejected, or has to wait.
//!
//! A decision that a user may ask about is a pure function that returns a `Why`. The handler calls it to act, and the
//! page's *Why* panel calls it later on the same state. A `Why` holds only facts; `crates/explain` turns them into
//! sentences.

use std::sync::Arc;

use super::cause::{Departure, Fencing, Halt, WriteError};
use super::config::Acks;
use super::epoch::{BrokerEpoch, LeaderEpoch, PartitionEpoch};
use super::error_code::ErrorCode;
use super::group_event::GroupEvent;
use super::id::{BrokerId, CorrelationId, NodeId, ProducerIdAndEpoch, RecordId, TopicPartition};
use super::offset::Offset;
use super::raft::RaftEvent;
use super::time::SimTime;
use crate::base::txn::TxnEvent;

/// A variant's source is the Kafka method that makes the decision. `until` is when a wait times out.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Why {
    /// The high watermark waits for a replica that it counts. Source: Partition.maybeIncrementLeaderHW.
    HighWatermarkHeldBack {
        partition: TopicPartition,
        high_watermark: Offset,
        /// The slowest replicas, each with the log end offset that the leader knows; -1 before its first fetch.
        by: Vec<(BrokerId, Offset)>,
        /// All followers that count: the maximal ISR, and caught-up followers that may join it.
        counted: Vec<(BrokerId, Offset)>,
    },
    /// The high watermark does not move while the ISR is below min ISR. Source: Partition.isUnderMinIsr; KIP-966.
    HighWatermarkFrozen {
        partition: TopicPartition,
        high_watermark: Offset,
        isr: Vec<BrokerId>,
        min_insync_replicas: i32,
    },
    /// Everything in the leader's log is below the high watermark already.
    HighWatermarkAtLogEnd {
        partition: TopicPartition,
        high_watermark: Offset,
    },
    /// An acks=all produce was rejected before anything was written. Source: Partition.appendRecordsToLeader.
    NotEnoughReplicas {
        partition: TopicPartition,
        isr: Vec<BrokerId>,
        min_insync_replicas: i32,
    },
    /// A produce or fetch came to a broker that does not lead the partition. Source: Partition.localLogWithEpochOrThrow.
    NotLeader {
        partition: TopicPartition,
        broker: BrokerId,
        leader: Option<BrokerId>,
        leader_epoch: LeaderEpoch,
    },
    /// A request was rejected, and the error code says all there is to say.
    Rejected {
        partition: TopicPartition,
        error: ErrorCode,
    },
    /// The batch is a duplicate. The leader responds with the offsets of the first copy, and appends nothing.
    /// Source: UnifiedLog.analyzeAndValidateProducerState; KIP-98.
    DuplicateBatch {
        partition: TopicPartition,
        producer: ProducerIdAndEpoch,
        base_sequence: i32,
        last_sequence: i32,
        /// The offset at which the first copy was written.
        base_offset: Offset,
    },
    /// A batch or marker conflicts with the leader's producer state, and was not appended. Source: ProducerAppendInfo.
    ProducerRejected {
        partition: TopicPartition,
        producer: ProducerIdAndEpoch,
        /// -1 for a marker.
        base_sequence: i32,
        because: ProducerFault,
    },
    /// An acks=all produce waits. Source: DelayedProduce.tryComplete.
    ProduceWaits {
        partition: TopicPartition,
        acks: Acks,
        required_offset: Offset,
        high_watermark: Offset,
        until: SimTime,
    },
    /// A fetch waits for records. Source: DelayedFetch.tryComplete.
    FetchWaits {
        partition: TopicPartition,
        fetch_offset: Offset,
        until: SimTime,
    },
    /// A member is about to be taken out of the ISR. Source: Partition.maybeShrinkIsr.
    OutOfSync {
        partition: TopicPartition,
        replica: BrokerId,
        /// The replica's log end offset, as the leader knows it.
        log_end_offset: Offset,
        /// `None` if it has not caught up since this leader was elected.
        last_caught_up: Option<SimTime>,
    },
    /// A follower may not join the ISR yet. Source: Partition.maybeExpandIsr, isReplicaIsrEligible.
    NotYetInSync {
        partition: TopicPartition,
        replica: BrokerId,
        because: NotInSync,
    },
    /// The controller chose a leader, kept one, or found none. Source: PartitionChangeBuilder.electLeader.
    Leadership {
        partition: TopicPartition,
        leader: Option<BrokerId>,
        ground: ElectionGround,
        /// The other replicas in the order of the assignment, which is the order of preference.
        others: Vec<(BrokerId, NotElected)>,
    },
    /// The controller rejected an ISR that a leader proposed. Source:
    /// ReplicationControlManager.validateAlterPartitionData.
    IsrProposalRejected {
        partition: TopicPartition,
        leader: BrokerId,
        error: ErrorCode,
        because: ProposalFault,
    },
    /// A broker sent no heartbeat within its session time-out.
    /// Source: ReplicationControlManager.maybeFenceStaleBroker.
    SessionExpired {
        broker: BrokerId,
        last_contact: SimTime,
    },
    /// The controller fences a broker that was not fenced, or registers a new process of it.
    Fenced {
        broker: BrokerId,
        because: Fencing,
    },
    /// The controller takes a broker out of the ISR, or the leadership from it, or both.
    Departed {
        partition: TopicPartition,
        broker: BrokerId,
        because: Departure,
    },
    /// The controller accepts a follower into the ISR, whose leader has found it caught up.
    Admitted {
        partition: TopicPartition,
        broker: BrokerId,
    },
    /// A restarted broker has to wait until its former incarnation's session is over. Source: ClusterControlManager.registerBroker.
    OldSessionMayBeAlive {
        broker: BrokerId,
        ends_after: SimTime,
    },
    /// A fenced broker stays fenced. Source: BrokerHeartbeatManager.calculateNextBrokerState.
    StaysFenced {
        broker: BrokerId,
        /// The broker asks to stay fenced, because it is not ready for traffic.
        wants_fence: bool,
        metadata_offset: i64,
        /// The broker must have applied the metadata up to its own registration.
        registration_offset: i64,
    },
    /// A broker may not exit yet. Source: BrokerHeartbeatManager.calculateNextBrokerState.
    ShutdownWaits {
        broker: BrokerId,
        /// It still leads something.
        leads: bool,
        /// The metadata offset at which its leaderships moved. Every other active broker must have applied it.
        controlled_shutdown_offset: i64,
        /// The brokers that have not, each with its metadata offset.
        behind: Vec<(BrokerId, i64)>,
    },
    /// A batch waits in its producer's queue. Source: RecordAccumulator.ready.
    BatchWaits {
        partition: TopicPartition,
        because: BatchWaits,
    },
    /// A producer bumps its epoch and restarts these partitions' sequences, because it does not know whether some
    /// batches were stored.
    /// Source: TransactionManager.bumpIdempotentProducerEpoch; KIP-360.
    EpochBumped {
        /// `None`: the epochs are used up, and a new id is asked for.
        producer: Option<ProducerIdAndEpoch>,
        partitions: Vec<TopicPartition>,
    },
    /// A batch is put back into its producer's queue, to be sent again. Source: Sender.canRetry, reenqueueBatch.
    BatchRetried {
        partition: TopicPartition,
        error: ErrorCode,
        /// The number of retries, including this one.
        attempts: u32,
        /// The correlation id of the request that failed.
        correlation: CorrelationId,
        /// The broker whose connection was lost, if that caused the failure.
        disconnected_from: Option<BrokerId>,
    },
    /// A producer fails the batch that begins with this record, because it has reached the limit that a setting sets.
    GaveUp {
        record: RecordId,
        setting: &'static str,
    },
    /// A batch that the broker found too large is sent again in parts. Source: Sender.completeBatch.
    BatchSplit {
        partition: TopicPartition,
        attempts: u32,
        correlation: CorrelationId,
    },
    /// A send() waits for metadata of its topic. Source: KafkaProducer.waitOnMetadata.
    SendWaitsForMetadata {
        topic: Arc<str>,
        until: SimTime,
    },
    /// A consumer does not read a partition at present. Source: AbstractFetch.prepareFetchRequests.
    NotRead {
        topic: Arc<str>,
        partition: i32,
        because: NotRead,
    },
    /// A response's entry for a partition is older than what the client knows, and is ignored.
    /// Source: Metadata.updateLatestMetadata.
    MetadataIsOlder {
        partition: TopicPartition,
        leader_epoch: LeaderEpoch,
        last_seen_leader_epoch: LeaderEpoch,
    },
    /// A consumer rewinds to the divergence point, because what it read beyond is not in the leader's log.
    /// Source: SubscriptionState.maybeCompleteValidation; KIP-320.
    PositionTruncated {
        partition: TopicPartition,
        position: Offset,
        end_offset: Offset,
        leader_epoch: LeaderEpoch,
    },
    /// A consumer's position was reset according to `auto.offset.reset`.
    /// Source: SubscriptionState.maybeSeekUnvalidated.
    PositionReset {
        partition: TopicPartition,
        from: Offset,
        to: Offset,
    },
    /// A consumer without a position begins at the end of the log. Source: OffsetFetcher.resetPositionsAsync.
    StartsAtEnd {
        partition: TopicPartition,
        offset: Offset,
    },
    /// A log that was renamed for deletion has been removed. Source: LogManager.deleteLogs.
    LogRemoved {
        partition: TopicPartition,
    },
    /// A consumer's position does not exist at the leader. Source: FetchCollector.handleInitializeErrors.
    PositionOutOfRange {
        partition: TopicPartition,
        position: Offset,
    },
    /// Something happened in the controller quorum.
    Raft(RaftEvent),
    Txn(Box<TxnEvent>),
    /// Something happened in the group of this name.
    Group(Arc<str>, Box<GroupEvent>),
    /// An append of `needed` bytes does not fit on the disk, so the broker halts. Source: LogManager.handleLogDirFailure.
    DiskFull {
        partition: TopicPartition,
        needed: u64,
        used: u64,
        capacity: u64,
    },
    /// A broker exits at its start, because its disk is full.
    StartedOnFullDisk {
        broker: BrokerId,
    },
    /// Retention has deleted a replica's oldest segments. Source: UnifiedLog.deleteOldSegments.
    SegmentsDeleted {
        partition: TopicPartition,
        segments: u32,
        bytes: u64,
        log_start_offset: Offset,
        because: DeletionCause,
    },
    /// On a topic with a retention limit, a follower whose log ended at `from` empties it and continues at the leader's
    /// log start offset. Source: AbstractFetcherThread.fetchOffsetAndTruncate.
    FollowerRestarted {
        partition: TopicPartition,
        from: Offset,
        to: Offset,
    },
    /// After an unclean stop, a broker whose disk has a limited speed begins to scan its logs. Source:
    /// LogLoader.recoverLog.
    LogRecoveryStarted {
        bytes: u64,
    },
    LogRecoveryEnded,
    /// A pass of the cleaner has removed records below an offset. Source: Cleaner.doClean.
    Compacted {
        partition: TopicPartition,
        below: Offset,
        removed: u32,
        /// How many of them were tombstones whose `delete.retention.ms` had passed.
        tombstones: u32,
    },
    /// A follower keeps the value of a deleted key, because its leader no longer had the tombstone at this offset.
    MissedTombstone {
        partition: TopicPartition,
        key: Arc<str>,
        offset: Offset,
    },
    /// A transaction stays open on a follower, because its leader no longer had the marker at this offset.
    MissedMarker {
        partition: TopicPartition,
        producer_id: i64,
        offset: Offset,
    },
    /// A leader counts a follower as caught up, because compaction has removed all that the follower lacks.
    CountedAcrossGap {
        partition: TopicPartition,
    },
    /// A broker takes a log directory offline, with this many replicas. Source: ReplicaManager.handleLogDirFailure.
    DirectoryFailed {
        broker: BrokerId,
        path: Arc<str>,
        replicas: u32,
        because: WriteError,
        /// It was the last one or has the metadata log, so the broker halts.
        is_fatal: bool,
    },
    /// A starting broker exits because of what it finds in its log directories, or because it cannot register.
    StartRefused {
        broker: BrokerId,
        because: Halt,
    },
    /// A broker shuts down, because it could not tell the controller of a failed directory in time.
    /// Source: BrokerLifecycleManager.OfflineDirBrokerFailureEvent.
    DirectoryFailureUnreported,
    /// A replica's copy in another directory has replaced its log. Source: LogManager.replaceCurrentWithFutureLog.
    ReplicaMoved {
        partition: TopicPartition,
        path: Arc<str>,
    },
    /// The controller has created a topic at a broker's request, because a client had asked for its metadata.
    /// Source: DefaultAutoTopicCreationManager.createTopics.
    TopicAutoCreated {
        topic: Arc<str>,
        client: NodeId,
    },
    /// The controller has rejected that request. Of a series of rejections, only the first is reported.
    AutoCreationRefused {
        topic: Arc<str>,
        client: NodeId,
        error: ErrorCode,
    },
}

/// Why a segment is deleted, in the order in which Kafka checks.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum DeletionCause {
    /// All its records are below the log start offset, which DeleteRecords or the leader has raised.
    LogStart,
    /// `retention.bytes`.
    Size,
    /// `retention.ms`.
    Time,
}

/// Why a batch or marker conflicts with the leader's producer state.
/// Source: ProducerAppendInfo.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ProducerFault {
    /// A later epoch of the producer has written here. With transaction version 2, a marker's epoch must also be new.
    OldEpoch { known: i16 },
    /// A new epoch begins with sequence number 0.
    NewEpochBeginsAtZero { known: i16 },
    /// The sequence leaves a gap, or belongs to a duplicate that is too old to be recognised.
    NotNext { expected: i32 },
    /// A batch outside a transaction, while one of the producer's is open here.
    TransactionOpen { since: Offset },
    /// A later epoch of the transaction's coordinator has written here.
    OldCoordinatorEpoch { known: i32 },
}

/// Why a replica was chosen as leader, in order of preference.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum ElectionGround {
    /// First of the assignment, and eligible.
    Preferred,
    /// It is the current leader and still eligible.
    LeadsAlready,
    /// First in the order of the assignment among the active ISR members.
    FirstInIsr,
    /// The ISR is empty: first in the order of the assignment among the active ELR members (KIP-966).
    FirstInElr,
    /// ISR and ELR are empty: the last leader, taken uncleanly (KIP-966).
    LastKnownLeader,
    /// Nobody is eligible: the first active replica, taken uncleanly.
    Unclean,
    /// No replica is eligible.
    Nobody,
}

/// Why a replica is not the leader.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum NotElected {
    NotRegistered,
    Fenced,
    ShuttingDown,
    /// The same change removes it, because its session expired or it is shutting down.
    Leaving,
    /// It restarted without an orderly shutdown, so it may have lost records.
    UncleanShutdown,
    /// Its replica is assigned to a directory on a disk that the broker no longer has.
    DirectoryLost,
    /// Active, but neither in the ISR nor in the ELR.
    NotInIsr,
    /// In the ELR, which counts only while the ISR is empty.
    InElrButIsrNotEmpty,
    /// The last known leader counts only while ISR and ELR are both empty.
    LastKnownButElrNotEmpty,
    /// Eligible; the leader stays, or comes earlier in the assignment.
    Eligible,
}

/// What is wrong with a proposed ISR. `known` is the epoch that the controller has.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum ProposalFault {
    UnknownTopic,
    UnknownPartition,
    LeaderEpochAhead {
        known: LeaderEpoch,
    },
    PartitionEpochAhead {
        known: PartitionEpoch,
    },
    LeaderEpochBehind {
        known: LeaderEpoch,
    },
    PartitionEpochBehind {
        known: PartitionEpoch,
    },
    SenderDoesNotLead {
        leader: Option<BrokerId>,
    },
    /// It contains a duplicate, or a broker outside the assignment.
    NotReplicas,
    LeaderMissing,
    /// RECOVERING with more than one member.
    RecoveringWithFollowers,
    /// RECOVERED does not turn into RECOVERING by a proposal.
    RecoveredAlready,
    MemberNotRegistered(BrokerId),
    MemberShuttingDown(BrokerId),
    MemberFenced(BrokerId),
    MemberRestarted {
        broker: BrokerId,
        registered: BrokerEpoch,
    },
    /// The proposal was applied, and moved the leadership away from its sender.
    NewLeader(Option<BrokerId>),
}

/// Why a follower cannot join the ISR.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum NotInSync {
    /// It is not assigned, as far as this leader knows.
    NotAssigned,
    /// It has not fetched from this leader in this epoch.
    NeverFetched,
    /// It is below the high watermark.
    BelowHighWatermark { log_end_offset: Offset, high_watermark: Offset },
    /// It is below the offset at which the leader's epoch began.
    BelowEpochStart { log_end_offset: Offset, epoch_start_offset: Offset },
    /// Its broker is fenced, as far as this leader knows.
    Fenced,
    /// Its broker is shutting down.
    ShuttingDown,
    /// The broker epoch it fetched with is not the registered one.
    StaleBrokerEpoch,
    /// A proposal is on its way to the controller.
    ProposalPending,
}

/// Why a batch at the front of its producer's queue is not sent. Source: RecordAccumulator.ready, drainBatchesForOneNode.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum BatchWaits {
    /// The producer knows no leader of the partition; it asks for metadata.
    NoLeader,
    /// `linger.ms` is not over and the batch is not full.
    Lingers { until: SimTime },
    /// A retry waits for `retry.backoff.ms`, which doubles with every attempt.
    BacksOff { since: SimTime, attempts: u32 },
    /// With one request in flight per connection, the partition's previous batch must complete first.
    Muted,
    /// An idempotent producer has no id yet.
    NoProducerId,
    /// The partition's batches of an earlier producer epoch must complete first.
    EarlierEpochInFlight,
    /// An earlier batch expired after it was sent, and its result is still unknown.
    UnresolvedSequence,
    /// Batches with sequence numbers are retried one at a time, in order, and this one is not the first.
    EarlierSequenceInFlight { first: i32 },
    /// librdkafka's idempotent producer has five or more unanswered records in this partition.
    RecordsInFlight,
    /// librdkafka raises its epoch when no request of any partition is in flight, and sends nothing until then.
    EpochBumpPending,
    /// librdkafka has raised a fatal error, and sends nothing any more.
    ProducerHasFailed,
    /// The leader's connection takes no request at present.
    NodeNotReady { leader: BrokerId, because: NodeNotReady },
}

/// Why a client does not send to a broker. Source: NetworkClient.isReady, ready.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum NodeNotReady {
    /// A Metadata request is due, and is sent before any other.
    MetadataFirst,
    /// There is no connection yet.
    NotConnected,
    /// The connection is being opened.
    Connecting,
    /// The connection was lost; `reconnect.backoff.ms` is not over.
    ReconnectBackoff,
    /// `max.in.flight.requests.per.connection` requests are unanswered.
    InFlightLimit,
}

/// Why a consumer does not read a partition at present. Source: AbstractFetch.prepareFetchRequests, SubscriptionState.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum NotRead {
    /// Its metadata does not have the partition.
    NotInMetadata,
    /// It knows no leader of the partition.
    NoLeader,
    /// It has no position: it asks the leader where the log begins or ends.
    AwaitsReset,
    /// It asks the new leader whether its position is still in the log (KIP-320).
    AwaitsValidation,
    /// A Fetch is on its way or parked at the broker.
    FetchInFlight { broker: BrokerId, since: SimTime },
    /// The broker's connection takes no request at present.
    NodeNotReady { broker: BrokerId, because: NodeNotReady },
    /// `poll()` threw, and the application must seek.
    Failed,
    /// It waits for its group's committed offset, is giving the partition up, or its application does not poll.
    Group,
}
