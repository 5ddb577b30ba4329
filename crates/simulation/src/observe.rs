//! What a step changed, as facts without sentences.
//!
//! `diff` finds them by comparing the state before and after the step.

use std::sync::Arc;

use replication::base::config::Acks;
use replication::base::config::ConfigResource;
use replication::base::epoch::{BrokerEpoch, LeaderEpoch, PartitionEpoch};
use replication::base::error_code::ErrorCode;
use replication::base::id::{BrokerId, ClientId, NodeId, ProducerIdAndEpoch, RecordId, TopicId, TopicPartition};
use replication::base::offset::Offset;
use replication::base::set::Set;
use replication::base::time::Micros;
use replication::log::leader_epoch_cache::EpochEndOffset;
use replication::message::Connection;
use replication::message::application::Completion;

use crate::cluster::End;
use crate::lens::Role;
use crate::network::{Condition, Path};

/// One fact about a step.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Change {
    /// Records came to the end of a replica's log.
    Appended {
        broker: BrokerId,
        partition: TopicPartition,
        base_offset: Offset,
        next_offset: Offset,
        /// Of the last batch.
        epoch: LeaderEpoch,
        as_leader: bool,
        /// As the replica had it after the append.
        high_watermark: Offset,
    },
    /// A broker threw its replica away: it is not among the assigned ones any more.
    ReplicaDeleted {
        broker: BrokerId,
        partition: TopicPartition,
    },
    /// The first offset of a log rose: records were deleted.
    LogStartMoved {
        broker: BrokerId,
        partition: TopicPartition,
        from: Offset,
        to: Offset,
    },
    /// The end of a log moved back.
    Truncated {
        broker: BrokerId,
        partition: TopicPartition,
        from: Offset,
        to: Offset,
    },
    HighWatermarkMoved {
        broker: BrokerId,
        partition: TopicPartition,
        from: Offset,
        to: Offset,
        is_leader: bool,
    },
    /// A replica took up a role, or the same role in another epoch.
    RoleChanged {
        broker: BrokerId,
        partition: TopicPartition,
        role: Role,
        epoch: LeaderEpoch,
        /// Whom it follows, or itself.
        leader: Option<BrokerId>,
        log_end_offset: Offset,
        high_watermark: Offset,
    },
    /// A leader gave its epoch a start offset.
    EpochAssigned {
        broker: BrokerId,
        partition: TopicPartition,
        epoch: LeaderEpoch,
        start_offset: Offset,
    },
    /// A leader learnt from a Fetch that a follower is at another offset.
    FollowerHeard {
        leader: BrokerId,
        follower: BrokerId,
        partition: TopicPartition,
        knew: Offset,
        asked_for: Offset,
    },
    /// A leader asks the controller for another ISR.
    IsrProposed {
        broker: BrokerId,
        partition: TopicPartition,
        from: Vec<BrokerId>,
        to: Vec<BrokerId>,
    },
    /// A leader's proposal was settled; this is its committed ISR now.
    ProposalSettled {
        broker: BrokerId,
        partition: TopicPartition,
        isr: Vec<BrokerId>,
    },
    FetchParked {
        broker: BrokerId,
        key: u64,
        connection: Connection,
    },
    ProduceParked {
        broker: BrokerId,
        key: u64,
        connection: Connection,
    },
    /// A client sent a batch to a broker.
    ProduceSent {
        client: ClientId,
        to: BrokerId,
        partition: TopicPartition,
        first: RecordId,
        records: u32,
        acks: Acks,
        attempt: u32,
    },
    ProduceAnswered {
        broker: BrokerId,
        client: ClientId,
        partition: TopicPartition,
        base_offset: Offset,
        error: ErrorCode,
    },
    /// A leader has a batch already, and answers it as the first copy was answered.
    DuplicateRecognised {
        broker: BrokerId,
        partition: TopicPartition,
        producer: ProducerIdAndEpoch,
        base_sequence: i32,
        last_sequence: i32,
        /// Of the first copy.
        base_offset: Offset,
    },
    /// A broker answered a fetch, of a follower or a consumer, with records, a divergence or an error.
    FetchAnswered {
        broker: BrokerId,
        reader: NodeId,
        partition: TopicPartition,
        /// Of the first record; -1 when none comes.
        base_offset: Offset,
        records: u32,
        high_watermark: Offset,
        diverging_epoch: Option<EpochEndOffset>,
        error: ErrorCode,
    },
    MetadataApplied {
        broker: BrokerId,
        from: i64,
        to: i64,
    },
    /// A log was forced to disk up to here.
    Flushed {
        broker: BrokerId,
        partition: TopicPartition,
        to: Offset,
    },
    // The controller's record.
    IsrChanged {
        partition: TopicPartition,
        from: Vec<BrokerId>,
        to: Vec<BrokerId>,
    },
    ElrChanged {
        partition: TopicPartition,
        from: Vec<BrokerId>,
        to: Vec<BrokerId>,
    },
    LeaderChanged {
        partition: TopicPartition,
        from: Option<BrokerId>,
        to: Option<BrokerId>,
        epoch: LeaderEpoch,
        partition_epoch: PartitionEpoch,
        /// The new leader was neither in the ISR nor in the ELR.
        unclean: bool,
    },
    ReplicasChanged {
        partition: TopicPartition,
        from: Vec<BrokerId>,
        to: Vec<BrokerId>,
    },
    BrokerRegistered {
        broker: BrokerId,
        epoch: BrokerEpoch,
    },
    BrokerFenced {
        broker: BrokerId,
    },
    BrokerUnfenced {
        broker: BrokerId,
    },
    BrokerUnregistered {
        broker: BrokerId,
    },
    ControlledShutdownBegan {
        broker: BrokerId,
    },
    /// A topic that was there got more partitions, from this one on.
    PartitionsAdded {
        topic: TopicId,
        first: i32,
        count: u32,
    },
    TopicCreated {
        topic: TopicId,
        name: Arc<str>,
        partitions: u32,
    },
    TopicDeleted {
        topic: TopicId,
    },
    ConfigChanged {
        resource: ConfigResource,
        name: Arc<str>,
        value: Option<Arc<str>>,
    },
    // Clients.
    /// A producer numbers its batches anew in a later epoch; `None`: under an id that it has yet to be given.
    ProducerEpochBumped {
        client: ClientId,
        producer: Option<ProducerIdAndEpoch>,
    },
    /// A client told its application something.
    Told {
        client: ClientId,
        completion: Completion,
    },
    /// A consumer saved its position in its own store.
    Saved {
        client: ClientId,
        partition: TopicPartition,
        offset: Offset,
    },
    // The world.
    ProcessStarted {
        node: NodeId,
    },
    ProcessEnded {
        node: NodeId,
        end: End,
    },
    ProcessPaused {
        node: NodeId,
    },
    ProcessResumed {
        node: NodeId,
    },
    DiskSlowed {
        broker: BrokerId,
        per_append: Micros,
    },
    LinkChanged {
        path: Path,
        from: Condition,
        to: Condition,
    },
}

/// Members of one list that are not in the other.
pub fn difference(from: &[BrokerId], to: &[BrokerId]) -> (Vec<BrokerId>, Vec<BrokerId>) {
    let set = |list: &[BrokerId]| list.iter().copied().collect::<Set<_>>();
    let (before, after) = (set(from), set(to));
    (before.difference(&after).copied().collect(), after.difference(&before).copied().collect())
}
