//! Names of the timers a process can have running. A process has at most one of each name. A setting in a comment gives
//! the timer's length, and a *parked* request is one that waits in a broker for its response.

use crate::base::id::{BrokerId, CorrelationId, TopicPartition};
use crate::base::raft::RaftTimer;
use crate::base::txn::TxnTimer;

/// The timers of a process are discarded when it stops.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Timer {
    // A broker's lifecycle.
    /// Next heartbeat, or the retry of a registration. `broker.heartbeat.interval.ms`.
    BrokerHeartbeat,
    /// The first registration has not succeeded in time. `initial.broker.registration.timeout.ms`.
    InitialRegistration,
    /// The controller has not approved a controlled shutdown in time.
    ControlledShutdown,
    // A broker as leader.
    /// `replica.lag.time.max.ms` / 2: look for ISR members that have fallen behind.
    IsrExpiration,
    /// A parked acks=all produce runs out of time.
    DelayedProduce(CorrelationKey),
    /// The earliest deadline of the parked fetches. They share this timer, and it is not cancelled when one completes
    /// early.
    DelayedFetch,
    /// AlterPartition is sent again, 50 ms after a top-level failure.
    AlterPartitionRetry,
    // A broker as follower.
    /// A partition may be fetched again after an error. `replica.fetch.backoff.ms`.
    FetchBackoff(BrokerId),
    /// Checks whether the fetcher's request to this leader has exceeded `request.timeout.ms`. It is not cancelled when
    /// the response arrives. A consumer uses it for a Fetch that waits for its connection.
    FetchTimeout(BrokerId),
    // A broker's disk.
    /// `replica.high.watermark.checkpoint.interval.ms`.
    HighWatermarkCheckpoint,
    /// `log.flush.offset.checkpoint.interval.ms`.
    RecoveryPointCheckpoint,
    // A broker or client waiting for a response.
    /// The response to this request has not come in time.
    RequestTimeout(CorrelationId),
    /// The metadata log is fetched again after a lost connection.
    MetadataFetchRetry,
    // A controller.
    /// Every eighth of `broker.session.timeout.ms`: fence one broker whose session is over.
    FenceStaleBroker,
    /// `leader.imbalance.check.interval.seconds`.
    PreferredLeaderCheck,
    /// `unclean.leader.election.interval.ms`.
    UncleanElectionCheck,
    /// A broker's parked fetch of the metadata log times out.
    DelayedMetadataFetch(BrokerId),
    // A client.
    /// `linger.ms` of the oldest batch of this partition is over.
    Linger(TopicPartition),
    /// A producer may resend this partition's first batch, or a consumer may repeat its offset request.
    /// `retry.backoff.ms`.
    RetryBackoff(TopicPartition),
    /// `delivery.timeout.ms` of the oldest record is over.
    DeliveryTimeout,
    /// The back-off between two Metadata requests ends. `retry.backoff.ms`.
    MetadataRefresh,
    /// The metadata has grown old. `metadata.max.age.ms`.
    MetadataMaxAge,
    /// A connection may be tried again. `reconnect.backoff.ms`.
    Reconnect(BrokerId),
    /// A send() has waited `max.block.ms`.
    MaxBlock,
    // New variants go last: a variant's index seeds its random delays, so moving one would change existing runs.
    /// A producer may ask for an id again. `retry.backoff.ms`.
    ProducerIdRetry,
    /// A broker removes expired producer state. `producer.id.expiration.check.interval.ms`.
    ProducerIdExpiration,
    /// A parked DeleteRecords runs out of time.
    DelayedDeleteRecords(CorrelationKey),
    /// `log.flush.start.offset.checkpoint.interval.ms`.
    LogStartOffsetCheckpoint,
    /// A broker tells the controller in which directories its replicas are.
    DirectoryAssignment,
    /// A client has had no metadata for `metadata.recovery.rebootstrap.trigger.ms`.
    Rebootstrap,
    /// An admin client sends the call with this tag (its identifying number) again, or gives it up.
    AdminRetry(u32),
    /// Removes logs that were renamed for deletion. Source: LogManager.deleteLogs.
    LogDeletion,
    /// The new leader of an internal partition has read its log.
    CoordinatorLoad(TopicPartition),
    /// A coordinator's write was not replicated in time.
    CoordinatorWrite(CorrelationKey),
    /// The earliest session or rebalance time-out among the groups of this partition.
    GroupDeadline(TopicPartition),
    /// A consumer with a group has something due: a heartbeat, a commit, a retry.
    GroupPoll,
    Raft(RaftTimer),
    Txn(TxnTimer),
    /// `log.retention.check.interval.ms`.
    LogRetention,
    /// Removes the files of deleted segments. `log.segment.delete.delay.ms`.
    SegmentDeletion,
    /// A broker has scanned its logs after an unclean stop.
    LogRecovery,
    /// The cleaner looks for logs to compact. `log.cleaner.backoff.ms`.
    LogCleaner,
    /// A broker takes the directories offline in which a write has just failed.
    LogDirFailure,
    /// The controller has not acknowledged a failed directory. `log.dir.failure.timeout.ms`.
    LogDirFailureTimeout,
    /// A broker copies the next part of a replica to another of its directories.
    DirectoryMove,
    /// A broker asks the controller again for a topic that a client wanted.
    TopicCreationRetry,
    /// librdkafka asks for metadata, because a leader has not accepted its connection.
    LeaderScan,
}

/// The key of a parked request in the broker's purgatory, or the id of a coordinator's pending write.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct CorrelationKey(pub u64);
