//! Ghost state: facts that no Kafka process can know but that users and invariants need, such as the fate of each
//! record and the highest offset ever committed.
//!
//! It is updated after every input, for the partitions that the input can touch, and never influences the run. It grows
//! by a few bytes per record and some more per batch, and is shared between clones.

use std::borrow::Cow;
use std::sync::Arc;

use replication::base::chunks::Chunks;
use replication::base::config::Acks;
use replication::base::epoch::{LeaderEpoch, PartitionEpoch};
use replication::base::error_code::ErrorCode;
use replication::base::id::{BrokerId, ClientId, CorrelationId, NodeId, RecordId, TopicPartition};
use replication::base::map::Map;
use replication::base::offset::Offset;
use replication::base::set::Set;
use replication::base::time::SimTime;
use replication::log::metadata_record::PartitionRegistration;
use replication::log::record_batch::RecordBatch;
use replication::message::application::SendError;

use crate::cluster::End;
use crate::exemption::Recovery;
use crate::gaps::Gaps;
use crate::group::ghost::GroupGhosts;
use crate::packed::PackedList;
use crate::txn::ghost::TxnGhosts;

/// All that is remembered of a run besides its state.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Ghosts {
    /// Per client that sends records.
    pub senders: Map<ClientId, Sender>,
    pub partitions: Arc<Map<TopicPartition, Arc<PartitionGhost>>>,
    /// What each consumer was given, as runs of one leader epoch.
    pub reads: Map<(ClientId, TopicPartition), Arc<Vec<Read>>>,
    /// Consumer positions that jumped without a seek: the expected and the actual offset.
    pub jumps: Chunks<Jump>,
    /// Assignments that have not delivered a record yet.
    pub(crate) assigned: Set<(ClientId, i32)>,
    /// Every removal of records from a log.
    pub losses: Chunks<Arc<Loss>>,
    /// How and when each process last ended, oldest first.
    pub ends: Chunks<Ended>,
    /// Records of the metadata log that were read.
    pub(crate) metadata_end: u64,
    /// Record batches put on their way, by who sent them and to whom.
    pub traffic: Arc<Map<(NodeId, NodeId), Traffic>>,
    /// Raw Produce requests without an answer yet: the first record of each batch.
    pub(crate) raw: Map<(ClientId, CorrelationId), Vec<(TopicPartition, RecordId)>>,
    /// From the first transaction on.
    pub txn: Option<Arc<TxnGhosts>>,
    /// Records handed to each consumer's application, repeats included.
    pub received: Map<ClientId, u64>,
    /// Consumers that begin anew, after a restart or at their group's offset, and have read nothing since. That is no jump.
    pub(crate) restarted: Set<(ClientId, TopicPartition)>,
    pub groups: Option<Arc<GroupGhosts>>,
}

/// The records of one client.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Sender {
    /// By `RecordId::n`.
    pub records: PackedList<RecordGhost>,
    pub batches: PackedList<BatchGhost>,
    /// Records whose result the application has received, or never will because it ended.
    pub told: u32,
    /// Those of them that succeeded.
    pub acknowledged: u32,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct RecordGhost {
    /// When the application called `send()`.
    pub sent_at: SimTime,
    /// Its place among the sender's batches, once it is in one.
    pub batch: Option<u32>,
}

/// What became of a batch. Its records share it.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct BatchGhost {
    pub first: RecordId,
    pub records: u32,
    /// `None` if it never got one.
    pub partition: Option<TopicPartition>,
    pub acks: Option<Acks>,
    /// When it was first sent; `None` if never.
    pub sent_at: Option<SimTime>,
    /// How many times it was sent.
    pub attempts: u32,
    /// To whom it was sent last.
    pub sent_to: Option<BrokerId>,
    /// With acks=0: the last broker that silently refused the batch.
    pub turned_away: Option<Rejection>,
    /// A raw request with the numbers of an earlier batch: the leader answered for that one and wrote nothing.
    pub is_raw_copy: bool,
    pub told: Option<Told>,
    /// Where a leader appended it first.
    pub append: Option<Append>,
    /// Where leaders appended it again.
    pub copies: Vec<Append>,
    /// When the high watermark first passed it.
    pub committed: Option<(SimTime, u64)>,
}

/// A broker read a batch and wrote nothing.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Rejection {
    pub broker: BrokerId,
    /// It believed that it led the partition.
    pub led: bool,
}

/// What one process sent to another. Simplified: record batches only; requests and answers around them are not counted.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Traffic {
    pub batches: u64,
    pub bytes: u64,
}

/// A leader wrote a batch.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Append {
    pub broker: BrokerId,
    pub base_offset: Offset,
    pub epoch: LeaderEpoch,
    pub at: SimTime,
    pub step: u64,
}

/// The final result that a producer gave its application.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Told {
    pub outcome: Outcome,
    pub at: SimTime,
    pub step: u64,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Outcome {
    Acknowledged {
        base_offset: Option<Offset>,
    },
    Failed(SendError),
    /// A raw request's own answer.
    Refused(ErrorCode),
    /// A raw request's connection was lost, or it expects no answer.
    Unknown,
}

/// A partition's highest committed offset and its leaders so far.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct PartitionGhost {
    /// Highest high watermark that a leader legitimately reached in the current lineage.
    pub true_high_watermark: Offset,
    /// Each leader epoch that the controller wrote, oldest first.
    pub terms: Vec<Term>,
    /// Failures since the ISR was last full and caught up.
    pub harm: Harm,
    /// The most simultaneous failures that included lost records, since the partition was last healthy.
    pub worst: Harm,
    /// Replicas whose disks have lost records since then.
    pub damaged: Set<BrokerId>,
    pub damaged_replica_has_led: bool,
    /// Since the partition was last healthy. An election without consent does not count.
    pub riskiest_election: Election,
    /// The least effective min ISR that it ever had.
    pub least_min_isr: i32,
    /// The one that the controller goes by now.
    pub min_isr: i32,
    /// The leader's state when new metadata made it drop an unanswered proposal. The controller may have accepted the
    /// proposal; until the leader learns that, it does not count the new members.
    /// Source: Partition.makeLeader.
    pub overtaken: Option<(LeaderEpoch, PartitionEpoch)>,
    /// Whether the leader has committed records in that state.
    pub committed_while_overtaken: bool,
    /// Followers that a leader has proposed for the ISR without a broker epoch, since the controller last changed the partition.
    pub proposed_without_epoch: Set<BrokerId>,
    /// Since the partition was last healthy.
    pub gaps: Gaps,
    pub recovery: Option<Recovery>,
    /// Brokers whose checkpoint was above the high watermark at that recovery, and has not been written since.
    pub stale_checkpoints: Set<BrokerId>,
    /// Below this offset, logs keep the traces of `Gaps::reused_offsets` after they have recovered.
    pub reused_below: Offset,
    /// The highest log start offset that any replica has had, even if its disk has been lost since.
    pub deleted_below: Offset,
    /// When the controller deleted its topic.
    pub deleted_at: Option<SimTime>,
    /// The controller's record as last written.
    pub registration: Arc<PartitionRegistration>,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Term {
    pub epoch: LeaderEpoch,
    /// `None`: the controller wrote that there is no leader.
    pub leader: Option<BrokerId>,
    pub election: Election,
    /// Requested by kafka-leader-election, so no setting could have prevented it.
    pub asked: bool,
    pub at: SimTime,
    pub step: u64,
    /// Where the leader's log ended when it took up its role; `None` until it has.
    pub start_offset: Option<Offset>,
}

/// How a leader was elected.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Election {
    /// From the ISR or ELR, or there is no leader.
    Clean,
    /// ISR and ELR were empty, and it had led last.
    LastKnownLeader,
    /// From outside ISR and ELR, allowed by the topic or requested by an operator.
    Unclean,
    /// From outside ISR and ELR without permission. Kafka never does this.
    WithoutConsent,
}

/// What happened to the processes and disks of a partition's replicas.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Harm {
    /// Processes that ended without a clean shutdown, whatever became of their disks.
    pub unclean_ends: u32,
    /// Disks that lost records of the partition, or everything.
    pub lossy: u32,
}

/// A consumer was given `from..next`, all of one leader epoch.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Read {
    pub from: Offset,
    pub next: Offset,
    pub epoch: LeaderEpoch,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Jump {
    pub client: ClientId,
    pub partition: TopicPartition,
    pub from: Offset,
    pub to: Offset,
    pub at: SimTime,
    pub step: u64,
}

/// Records went from one replica's log.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Loss {
    pub broker: BrokerId,
    pub partition: TopicPartition,
    /// The log ended here before,
    pub from: Offset,
    /// and here after.
    pub to: Offset,
    pub at: SimTime,
    pub step: u64,
    pub cause: LossCause,
    /// The high watermark that the replica had, if its process ran.
    pub high_watermark: Option<Offset>,
    pub batches: Vec<Arc<RecordBatch>>,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum LossCause {
    /// The replica cut its log to match its leader's.
    Truncation,
    PowerLoss,
    DiskLoss,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Ended {
    pub node: NodeId,
    pub end: End,
    pub at: SimTime,
    pub step: u64,
}

impl Ghosts {
    pub fn gaps(&self, partition: TopicPartition) -> Gaps {
        self.partitions.get(&partition).map(|ghost| ghost.gaps).unwrap_or_default()
    }

    /// Whether a power loss or a lost disk has ever taken records from this replica.
    pub fn disk_lost_records(&self, broker: BrokerId, partition: TopicPartition) -> bool {
        let mut losses = self.losses.iter().filter(|loss| loss.cause != LossCause::Truncation);
        losses.any(|loss| loss.broker == broker && loss.partition == partition)
    }

    /// Whether a consumer left this batch out as aborted.
    pub fn has_skipped(&self, consumer: ClientId, partition: TopicPartition, base_offset: Offset) -> bool {
        self.txn.as_ref().is_some_and(|txn| txn.has_skipped(consumer, partition, base_offset))
    }

    /// What became of a record.
    pub fn record(&self, id: RecordId) -> Option<(RecordGhost, Option<Cow<'_, BatchGhost>>)> {
        let sender = self.senders.get(&id.producer)?;
        let record = *sender.records.get(id.n as usize)?;
        let batch = record.batch.and_then(|place| sender.batches.get(place as usize));
        Some((record, batch))
    }
}
