//! *Gaps*: situations in which Kafka itself can lose committed records (docs/reference/kafka-gaps.md). The engine
//! behaves like Kafka, so each of them begins an exemption from the invariants (`exemption.rs`). `recorder` and
//! `updates.rs` detect them.

use replication::base::epoch::LeaderEpoch;
use replication::base::offset::Offset;
use replication::log::log::Log;

/// Which of these situations have arisen for one partition since it was last healthy: in sync, with no log that differs
/// from the leader's.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Gaps {
    /// A leader was re-elected without having learnt that another broker led in between. It kept the log end offsets of
    /// followers that may have truncated since, and so may commit records that they lack. Source:
    /// Replica.resetReplicaState, which resets them only if the broker was not the leader.
    pub stale_follower_state: bool,
    /// A crash brought deleted records back on a replica whose leader epoch cache was then empty. Such a replica truncates to
    /// its high watermark, as before KIP-101: it may cut committed records, or keep records that differ from the leader's.
    /// Source: LogLoader.load, AbstractFetcherThread.partitionFetchState.
    pub lost_epochs: bool,
    /// A leader lost the end of its log and restarted before it was fenced. It resumed its epoch with its port still closed,
    /// and its own coordinator wrote other records at the lost offsets. Source: BrokerMetadataPublisher.initializeManagers.
    pub reused_offsets: bool,
    /// A replica that a reassignment was still adding was elected from the ELR, or a second reassignment made it an ordinary
    /// member of the ELR. It may be there from an earlier assignment, and have deleted its log since. Source: the election was
    /// observed on 4.3.1; PartitionReassignmentReplicas.
    pub trusted_while_added: bool,
    /// A leader may have committed without a member of the controller's ISR or ELR. Either it had dropped the proposal
    /// that added this member (`PartitionTruth::dropped_proposal`), or it had not yet applied a raised
    /// `min.insync.replicas`. Source: Partition.makeLeader, PartitionChangeBuilder.maybePopulateTargetElr.
    pub committed_without_candidate: bool,
    /// A follower lost records while a proposal to add it was under way. It had fetched before it registered, so the proposal
    /// has broker epoch -1, which the controller does not check. Source: ReplicationControlManager.ineligibleReplicasForIsr.
    pub lost_while_proposed: bool,
    /// A reassignment was cancelled with no original replica in the ISR, and with unclean elections allowed. The first replica
    /// became the ISR although it was fenced. Source: PartitionReassignmentRevert.
    pub reverted_to_fenced: bool,
    /// After committed records were lost, a replica crashed before it wrote its next checkpoint. It treats new records as
    /// committed, up to where the lost ones were. Source: Partition.createLog, ReplicaManager.checkpointHighWatermarks.
    pub stale_checkpoint: bool,
    /// A replica truncated below its log start after committed records were lost, and crashed before it wrote its next
    /// checkpoint. It restarts with the old log start, and with an equal high watermark, above all that is committed.
    /// Source: observed on 4.3.1; LogLoader.load, LogManager.truncateTo.
    pub stale_log_start: bool,
    /// Every committed record was deleted, and a replica that has another record in place of the last became leader.
    /// Its predecessor had dropped the epochs that would have revealed the divergence. The followers now truncate below
    /// the highest high watermark. Source: observed on 4.3.1; LeaderEpochFileCache.endOffsetFor.
    pub divergent_deleted_tail: bool,
    /// A leader had copied a compacted log in which an epoch's first records were gone. It takes their offsets for the
    /// epoch before, so a follower that diverges among them does not truncate. Source: observed on 4.3.1.
    pub hidden_epoch_start: bool,
    /// A replica was truncated into a stretch that compaction had emptied, and restarted before its next append. Its log
    /// then ends where that stretch begins. Source: observed on 4.3.1; LogSegment.readNextOffset.
    pub ended_in_gap: bool,
    /// The leader's log ends in such a stretch. It counts a follower that cannot copy it as caught up, so an ISR member's
    /// log ends below the high watermark. Source: observed on 4.3.1; LocalLog.read.
    pub counted_across_gap: bool,
}

/// A leader accepted a batch without any state of its producer, after records had been deleted. It takes any sequence
/// then, so the batch may be older than a deleted one. This begins no exemption, and excuses only that order (I-24).
/// Source: observed on 4.3.1; ProducerStateManager.truncateAndReload, ProducerAppendInfo.checkSequence.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct UncheckedSequence {
    pub base_offset: Offset,
    pub leader_epoch: LeaderEpoch,
    /// The leader's log start offset at the append.
    pub log_start_offset: Offset,
}

impl Gaps {
    /// Whether replicas may hold different records that no comparison of leader epochs reveals.
    pub fn logs_may_differ(&self) -> bool {
        self.lost_epochs || self.reused_offsets || self.hidden_epoch_start
    }
}

/// Whether a log's epoch cache has an older epoch for some compacted offsets than the one that wrote them.
pub(crate) fn hides_epoch_start(log: &Log) -> bool {
    let mut previous = None;
    log.epochs.entries().iter().any(|entry| {
        let believed = previous.replace(entry.epoch);
        let before = log.batch_at(Offset(entry.start_offset.0 - 1));
        entry.start_offset > log.log_start_offset()
            && before.is_some_and(|batch| batch.is_gap() && Some(batch.leader_epoch) > believed)
    })
}
