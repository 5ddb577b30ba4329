//! The board: a snapshot of the cluster after some number of steps, from which the page draws its stage, the picture of
//! logs with brokers as rows.
//!
//! These are plain data types that are serialised to JSON; `read` fills them in. Times are in µs since the `begin` line
//! of the story, which ends its set-up. A partition is *open* if the page shows its records. An *act* is something done
//! to the cluster by the story or the user.

pub mod ack_time;
pub mod backlog;
mod capacity;
mod control;
mod group;
pub mod health;
pub mod isr_exit;
pub mod message;
pub mod metric;
mod outcome;
mod problem;
mod rack;
mod raft;
pub mod read;
mod record;
pub(crate) mod record_status;
pub(crate) mod send;
pub mod storage;
pub mod succession;
pub(crate) mod tally;
pub mod tape;
mod txn;
pub mod viewport;

use replication::base::id::RecordId;
use replication::log::record::Record;
use serde::Serialize;

pub use crate::process::{ProcessEnd, ProcessState};
pub use capacity::*;
pub use control::*;
pub use group::*;
pub use problem::*;
pub use rack::*;
pub use raft::*;
pub use record::*;
pub use send::NamedSend;
pub use txn::*;

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Board {
    /// The number of steps since the run began.
    pub position: u64,
    pub time: i64,
    pub controllers: Vec<ControllerView>,
    pub brokers: Vec<BrokerView>,
    /// All partitions of a small cluster. In a larger one, only the visible rows and the open partitions.
    pub partitions: Vec<PartitionView>,
    pub partition_count: u32,
    /// How many partitions have a `stalled_since`, on all pages, without those of internal topics. Absent if none has.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub stalled_count: Option<u32>,
    /// Topic summaries. Empty unless the partitions are paginated.
    pub topics: Vec<TopicView>,
    pub producers: Vec<ProducerView>,
    pub consumers: Vec<ConsumerView>,
    pub messages: Vec<MessageView>,
    pub parked: Vec<ParkedView>,
    pub links: Vec<LinkView>,
    /// The names of Kafka's safety rules that are switched off in this run.
    pub rules_off: Vec<String>,
    /// The version of Kafka, such as `3.9`. Absent if it is the newest.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub older_kafka: Option<String>,
    /// Absent if the cluster has a single controller.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub quorum: Option<QuorumView>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub groups: Option<Vec<GroupView>>,
    /// Clients that have sent raw Produce requests.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub raw_clients: Option<Vec<RawClientView>>,
    /// Absent if no broker has a rack.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub racks: Option<Vec<RackView>>,
    /// The splits whose cuts are all still in force.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub splits: Option<Vec<SplitView>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub free_play: Option<FreePlayView>,
    /// The layers that the story's latest `draw` line names. Absent if there is none.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional, type = "Array<LayerName>"))]
    pub layers: Option<Vec<String>>,
    /// What is wrong, the worst first. Absent if nothing is.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(test, ts(as = "Option<Vec<ProblemView>>", optional))]
    pub problems: Vec<ProblemView>,
    /// The newest partitions whose topics have been deleted. A topic of the same name may have been created since.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(test, ts(as = "Option<Vec<String>>", optional))]
    pub deleted_partitions: Vec<String>,
    /// Present while the user has *Keep sending* on.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub sending: Option<SendingView>,
    /// Present if steady sending has ended by itself: the number of records to which a stream is limited.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub sending_ended_at: Option<u64>,
    /// What the timeline can say of recent sends. Empty unless the viewport asks for records.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(test, ts(as = "Option<Vec<NamedSend>>", optional))]
    pub sends: Vec<NamedSend>,
    /// Present if the viewport asks for records.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub tally: Option<Tally>,
    /// The tally for a reader who is being asked what will happen: lost records are still at risk. Present if it
    /// differs.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub tally_without_forecasts: Option<Tally>,
    /// Present if the viewport asks for records, and the page may draw this cluster's logs as tapes.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub tapes: Option<tape::Tapes>,
    /// For acks=1 and acks=all, once they have been used. Empty unless the viewport asks for records.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(test, ts(as = "Option<Vec<ack_time::AckTime>>", optional))]
    pub ack_times: Vec<ack_time::AckTime>,
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ControllerView {
    pub node: String,
    pub state: ProcessState,
    pub active: bool,
    /// The end offset of its metadata log.
    pub metadata_offset: i64,
    pub controls: Vec<Control>,
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct BrokerView {
    pub node: String,
    pub id: i32,
    pub rack: Option<String>,
    pub state: ProcessState,
    /// Whether it is fenced in the controller's metadata.
    pub fenced: bool,
    pub broker_epoch: i64,
    /// The offset up to which it has applied the metadata log.
    #[serde(skip)]
    pub metadata_offset: i64,
    /// The number of metadata records that it has not applied yet.
    pub metadata_behind: i64,
    /// How many partitions the controller says it leads.
    #[serde(skip)]
    pub leads: u32,
    /// Extra time its disk takes per append, in µs.
    pub slow_disk: i64,
    /// When the controller received its last heartbeat. None if it has no session.
    pub last_heartbeat: Option<i64>,
    /// When its session expires unless another heartbeat arrives. None if it has no session.
    pub session_ends: Option<i64>,
    /// Present, and true, if it has a session that cannot end now, because no controller could fence it.
    #[serde(skip)]
    pub session_suspended: Option<bool>,
    pub controls: Vec<Control>,
    /// It has a `bandwidth`, a `disk`, `dirs` or a `throttle`.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(test, ts(as = "Option<bool>", optional))]
    pub has_limits: bool,
    /// Present if its network or disk has a rate.
    #[serde(skip)]
    pub bandwidth: Option<BandwidthView>,
    /// Present if its disk has a capacity.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub disk: Option<DiskView>,
    /// How its process ended. Present while it is down, if it has ever run.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub ended: Option<ProcessEnd>,
    /// Present, and true, if it is down because its disk was full.
    #[serde(skip)]
    pub halted: Option<bool>,
    /// Present if it has several log directories, or a broken one.
    #[serde(skip)]
    pub dirs: Option<Vec<storage::LogDirView>>,
    /// Present while it recovers its logs.
    #[serde(skip)]
    pub recovery: Option<RecoveryView>,
    /// Present if it has a replication throttle.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub throttle: Option<ThrottleView>,
}

/// The summary of a topic in a paginated board.
#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct TopicView {
    pub name: String,
    /// The number of partitions that match the viewport's filters.
    pub matching: u32,
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct PartitionView {
    /// `orders.placed-0`
    pub name: String,
    /// Its row among the partitions of expanded topics, from 0. None if it is included only because it is open.
    pub row: Option<u32>,
    pub topic: String,
    pub partition: i32,
    /// Present, and true, if its topic is one of Kafka's internal ones.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub is_internal: Option<bool>,
    /// This and the following fields come from the controller's metadata.
    pub leader: Option<i32>,
    pub leader_epoch: i32,
    pub partition_epoch: i32,
    /// The assignment; the first is the preferred leader.
    pub assigned: Vec<i32>,
    pub isr: Vec<i32>,
    pub elr: Vec<i32>,
    #[serde(skip)]
    pub last_known_elr: Vec<i32>,
    /// The configured value.
    pub min_insync_replicas: i32,
    /// min.insync.replicas, capped at the number of replicas.
    pub effective_min_insync_replicas: i32,
    /// acks=all is rejected, and the high watermark cannot advance.
    pub under_min_isr: bool,
    /// A replica is outside the ISR, not counting those that a reassignment is adding.
    pub under_replicated: bool,
    /// In the order of the assignment.
    pub replicas: Vec<ReplicaView>,
    /// The last few lost records, by offset. Present only if the partition is open.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub lost: Option<Vec<LostRecordView>>,
    /// How many records it has lost in all. Present if it has lost some, and is open.
    #[serde(skip)]
    pub lost_count: Option<u32>,
    /// The offset below which records are committed: the high watermark of the leader, or while none acts, the highest
    /// that a leader has reached. Present only if the partition is open.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub committed: Option<i64>,
    /// Since when its writes have been waiting, or its leader has committed none of its records. Present after 2 s of
    /// that, or once the leader rejects writes, if the viewport asks for records.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub stalled_since: Option<i64>,
    /// The latest batch that a broker has rejected, until a leader appends another one. A broker's
    /// NOT_LEADER_OR_FOLLOWER is also past once that broker leads.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub refused: Option<RefusalView>,
    /// The high watermark, the last stable offset, where logs diverge, and where they end, in that order. Present if
    /// the partition is open and the viewport asks for them.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub landmarks: Option<Vec<i64>>,
    /// The offset after the last record that any leader has committed. It is above `committed` while a new leader's
    /// high watermark catches up. Present only if the partition is open.
    #[serde(skip)]
    pub ever_committed: Option<i64>,
    #[serde(skip)]
    pub(crate) is_open: bool,
}

/// Why a leader does not know where a follower's log ends.
#[derive(Serialize, Clone, Copy, PartialEq, Eq, Debug)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum LeadersKnowledge {
    /// The follower has not fetched in this leader epoch.
    NoFetchYet,
    /// Its log has changed since its last fetch.
    Outdated,
}

#[derive(Serialize, Clone, Copy, PartialEq, Eq, Debug)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum ReplicaRole {
    Leader,
    Follower,
    /// The broker is down or has not created the replica yet. The log shown is the one on its disk.
    Offline,
}

/// How a replica's own role compares with the controller's metadata.
#[derive(Serialize, Clone, Copy, PartialEq, Eq, Debug)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum RoleStatus {
    /// It acts as leader in the current leader epoch.
    Leads,
    /// It acts as leader, but the controller has another leader or a newer epoch.
    BelievesToLead,
    /// The controller has elected it, but it does not act as leader yet.
    Unaware,
    Follows,
    /// It is a follower in an outdated leader epoch.
    FollowsInOtherEpoch,
    Offline,
}

#[derive(Serialize, Clone, Copy, PartialEq, Eq, Debug)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum IsrMembership {
    In,
    Out,
    /// Proposed by the leader, not yet confirmed by the controller; counts for the high watermark already.
    Joining,
    /// Proposed for removal; counts for the high watermark still.
    Leaving,
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ReplicaView {
    pub broker: i32,
    /// The role according to the broker's own metadata.
    pub role: ReplicaRole,
    pub role_status: RoleStatus,
    /// It is the leader in the controller's metadata, even if it is down or does not know yet.
    pub is_recorded_leader: bool,
    /// The leader epoch it acts in.
    pub leader_epoch: i32,
    pub membership: IsrMembership,
    pub in_elr: bool,
    /// A reassignment that is under way adds this replica.
    pub adding: bool,
    /// A reassignment that is under way removes this replica when it ends.
    pub removing: bool,
    pub preferred: bool,
    pub log_start_offset: i64,
    pub log_end_offset: i64,
    /// As this replica knows it; none when its process is down.
    pub high_watermark: Option<i64>,
    #[serde(skip)]
    pub last_stable_offset: Option<i64>,
    /// How many records it is behind the leader's log, or behind the longest log if there is no leader.
    pub behind: i64,
    /// Everything below this offset is on disk, whether Kafka has flushed it or Linux has written it.
    pub flushed: i64,
    /// The first offset at which its log differs from the leader's. It will truncate to there when it fetches.
    pub diverges_at: Option<i64>,
    /// The newest records, those beside landmarks and the survivors of compaction, oldest first. Empty unless the
    /// partition is open.
    pub records: Vec<RecordView>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub storage: Option<storage::ReplicaStorage>,
    /// Present if its partition has its `landmarks`, and compaction has removed some of its newest records.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub compaction: Option<storage::CompactionView>,
    pub epochs: Vec<EpochView>,
    /// A follower's log end offset as the leader knows it from its last fetch; -1 before the first fetch in this epoch.
    pub leader_knows: Option<i64>,
    /// Absent unless the leader counts it as a follower, and does not know where its log ends.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub leaders_knowledge: Option<LeadersKnowledge>,
    /// The leader's high watermark waits for this follower.
    #[serde(skip)]
    pub counts_for_high_watermark: bool,
    /// When the leader last found this follower caught up.
    pub caught_up_at: Option<i64>,
    /// Equal to `caught_up_at` while the leader considers the follower behind, and otherwise none.
    #[serde(skip)]
    pub behind_since: Option<i64>,
    /// For a lagging ISR member: the time after which the leader's next check removes it.
    #[serde(skip)]
    pub lag_ends: Option<i64>,
    /// Present, and true, if it has `lag_ends` but cannot be removed, because the quorum has no majority.
    #[serde(skip)]
    pub removal_blocked: Option<bool>,
    /// Present, and true, if the controller has added it to the ISR or removed it, and the leader has not heard yet.
    #[serde(skip)]
    pub leader_unaware: Option<bool>,
    /// Present, and true, for an ISR member that is behind, but that the leader's high watermark does not wait for.
    #[serde(skip)]
    pub ignored_by_leader: Option<bool>,
    /// A follower's last epoch, if its log diverges from the acting leader's, or that leader does not have the epoch.
    #[serde(skip)]
    pub diverging_epoch: Option<i32>,
    /// On a leader: the open transaction that holds back its last stable offset.
    #[serde(skip)]
    pub holder: Option<HolderView>,
    /// The first few records that the last truncation removed. Present until the next append, if the partition is open.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub cut: Option<Vec<LostRecordView>>,
    /// The size of its log. Present if the cluster has a rate, a capacity or a throttle, or the topic a retention
    /// setting.
    #[serde(skip)]
    pub log_bytes: Option<u64>,
    /// Present if copying takes time in this cluster, and this follower is behind.
    #[serde(skip)]
    pub backlog: Option<BacklogView>,
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct EpochView {
    pub epoch: i32,
    pub start_offset: i64,
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct RecordView {
    pub offset: i64,
    pub epoch: i32,
    pub key: Option<String>,
    pub value: Option<String>,
    /// The size of the value in bytes, if it was produced with `size=`.
    #[serde(skip)]
    pub size: Option<u32>,
    /// The sequence number, if the producer is idempotent.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub sequence: Option<i32>,
    #[serde(skip)]
    pub headers: Vec<HeaderView>,
    /// In ms since the story's `begin`.
    #[serde(skip)]
    pub timestamp: i64,
    /// The producer's name. Empty for transaction markers and coordinators' records.
    pub producer: String,
    /// The record's number among those of its producer, from 0.
    #[serde(skip)]
    pub n: u32,
    /// It is below the high watermark that this replica knows; none when its process is down.
    pub committed: Option<bool>,
    /// The record is flushed to this replica's disk.
    pub flushed: bool,
    /// The leader's log does not have it, so this replica will truncate it.
    pub diverges: bool,
    /// Absent if the record is not part of a transaction.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub nature: Option<RecordNature>,
    /// Why compaction has removed it from this log, if it has: `replaced`, `expired`, `aborted` or `no-key`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub cleaned: Option<&'static str>,
    /// For a coordinator's record: a short summary of the offset or state that it stores.
    #[serde(skip)]
    pub gist: Option<String>,
    /// Its key, or a letter. Absent for markers and coordinators' records.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub name: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub mark: Option<RecordMark>,
    /// The tally counts it as at risk.
    #[serde(skip)]
    pub is_at_risk: bool,
    #[serde(skip)]
    pub(crate) id: RecordId,
}

/// A record's part in a transaction, according to this replica's log.
#[derive(Serialize, Clone, Copy, PartialEq, Eq, Debug)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum RecordNature {
    Open,
    Committed,
    Aborted,
    CommitMarker,
    AbortMarker,
}

#[derive(Clone, PartialEq, Debug)]
pub struct HeaderView {
    pub key: String,
    pub value: String,
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ProducerView {
    pub node: String,
    /// `0`, `1` or `all`.
    pub acks: String,
    /// Its client library, `librdkafka`. Absent if it is Java's.
    #[serde(skip)]
    pub client: Option<String>,
    /// Records handed to send() so far.
    pub sent: u32,
    pub acknowledged: u32,
    pub failed: u32,
    /// Waiting in the accumulator (linger, metadata or back-off).
    pub waiting: u32,
    /// In requests without an answer yet.
    pub in_flight: u32,
    /// Absent while the process is running.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub state: Option<ProcessState>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub transaction: Option<TransactionView>,
    /// Present if it is transactional.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub controls: Option<Vec<Control>>,
    /// The records that this producer has sent, each with the result that it has reported to its application, oldest
    /// first. The list has only the newest records, and older ones that have a `mark`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub sends: Option<Vec<SentRecordView>>,
    /// Present if the viewport asks for records.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub tally: Option<ProducerTally>,
    /// The time from `send()` to the acknowledgement of its newest acknowledged record since `begin`. Present only if
    /// the cluster has a bandwidth limit or a throttle.
    #[serde(skip)]
    pub latency: Option<i64>,
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ConsumerView {
    pub node: String,
    pub isolation: String,
    pub partitions: Vec<ConsumerPositionView>,
    /// For each open partition, in the order read: its newest records and older ones that are marked.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub read: Option<Vec<ReadView>>,
    /// How many offsets it has passed without reading them, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub skipped: Option<i64>,
    /// How many records it has read that it or its group had read before, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub repeated: Option<i64>,
    /// Absent while the process is running.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub state: Option<ProcessState>,
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ConsumerPositionView {
    pub partition: String,
    /// The next offset it will read; none until it is known.
    pub position: Option<i64>,
    /// Its group's committed offset, or without a group the offset that its application has saved.
    pub saved: Option<i64>,
    /// The high watermark in the last response minus the position.
    pub lag: Option<i64>,
    /// The broker that it fetches from: the leader, or the follower that the leader redirected it to (KIP-392).
    pub reads_from: Option<i32>,
}

#[derive(Serialize, Clone, Copy, PartialEq, Eq, Debug)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum MessageKind {
    Produce,
    ProduceAnswer,
    /// A follower's fetch.
    Fetch,
    FetchAnswer,
    ConsumerFetch,
    ConsumerFetchAnswer,
    AlterPartition,
    AlterPartitionAnswer,
    Heartbeat,
    HeartbeatAnswer,
    Registration,
    RegistrationAnswer,
    /// A broker's fetch of the metadata log.
    MetadataFetch,
    MetadataFetchAnswer,
    /// A client's request for metadata.
    Metadata,
    MetadataAnswer,
    /// Any other API; `MessageView::api` names it.
    Other,
    OtherAnswer,
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct MessageView {
    /// Identifies the message for as long as it is in flight.
    pub key: String,
    pub kind: MessageKind,
    /// Kafka's name of the API.
    pub api: String,
    pub from: String,
    pub to: String,
    pub sent_at: i64,
    /// The time of arrival. None while the connection is cut or held, or while the transfer is stalled or queued.
    pub deliver_at: Option<i64>,
    pub held: bool,
    /// True for a held answer to a follower if one of its partitions has changed its leader epoch since it was sent.
    #[serde(skip)]
    pub outdated: Option<bool>,
    /// Its content per partition.
    pub parts: Vec<MessagePartView>,
    /// Decoded fields with Kafka's names and order. Only the selected message has all of them.
    pub fields: Vec<FieldView>,
    /// Routine traffic: an empty fetch or a heartbeat.
    pub idle: bool,
    /// The size of its records. Present if one of them has a size, or if `transfer` is present.
    #[serde(skip)]
    pub bytes: Option<u64>,
    /// Present if its records cross a limited network or disk.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub transfer: Option<TransferView>,
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct MessagePartView {
    pub partition: String,
    /// In a Fetch request: the fetch offset.
    pub fetch_offset: Option<i64>,
    /// The offset of the first record in a Fetch response, or the one assigned in a Produce response.
    pub base_offset: Option<i64>,
    pub records: u32,
    pub leader_epoch: Option<i32>,
    /// The high watermark in a Fetch response.
    pub high_watermark: Option<i64>,
    /// Kafka's name of the error in a response.
    pub error: Option<String>,
    /// The names of the first three records. A transaction marker has an empty name.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub names: Option<Vec<String>>,
    /// In a Fetch response to a follower whose log diverges: an epoch, and its end offset in the leader's log.
    #[serde(skip)]
    pub diverging_epoch: Option<(i32, i64)>,
    #[serde(skip)]
    pub(crate) first_records: Vec<Record>,
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct FieldView {
    pub name: String,
    pub value: String,
}

#[derive(Serialize, Clone, Copy, PartialEq, Eq, Debug)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum ParkedKind {
    Produce,
    Fetch,
    ConsumerFetch,
}

/// A request that waits in a broker's purgatory.
#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ParkedView {
    pub key: String,
    pub kind: ParkedKind,
    pub broker: i32,
    pub from: String,
    pub since: i64,
    #[serde(skip)]
    pub until: i64,
    pub parts: Vec<ParkedPartView>,
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ParkedPartView {
    pub partition: String,
    /// A fetch waits for a record at this offset; a produce for the high watermark to reach it.
    pub offset: i64,
    /// Present, and true, for the fetch of a follower that is down or no longer has the replica. The leader holds it
    /// until it expires, but nobody waits for the answer.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub abandoned: Option<bool>,
}

/// A network fault in one direction between two processes.
#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct LinkView {
    pub from: String,
    pub to: String,
    /// The kind of traffic that is affected, such as `fetch` or `client`. None means all traffic.
    pub purpose: Option<String>,
    pub state: LinkState,
    /// The latency (µs) that a slowed connection adds to each message.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub delay: Option<i64>,
    /// Present, and true, if this cut is part of one of the board's splits.
    #[serde(skip)]
    pub split: Option<bool>,
}

#[derive(Serialize, Clone, Copy, PartialEq, Eq, Debug)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum LinkState {
    Cut,
    Held,
    Slow,
}

impl Board {
    /// `BrokerView::dirs` of the broker with this name, such as `b1`.
    pub fn log_dirs(&self, node: &str) -> &[storage::LogDirView] {
        let broker = self.brokers.iter().find(|broker| broker.node == node);
        broker.and_then(|broker| broker.dirs.as_deref()).unwrap_or_default()
    }
}
