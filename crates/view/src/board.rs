//! The board at one position of a run: processes, partitions, replicas, messages on their way.

mod group;
mod raft;
mod record;
mod txn;

use replication::base::id::RecordId;
use replication::log::record::Record;
use serde::Serialize;

pub use group::*;
pub use raft::*;
pub use record::*;
pub use txn::*;

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Board {
    /// Steps applied since the run began; a position of the time line.
    pub position: u64,
    pub time: i64,
    pub controllers: Vec<ControllerView>,
    pub brokers: Vec<BrokerView>,
    /// Of a small board all; of a larger one those in sight and those that are open.
    pub partitions: Vec<PartitionView>,
    pub partition_count: u32,
    /// Topic summaries, present only when not all partitions are included.
    pub topics: Vec<TopicView>,
    pub producers: Vec<ProducerView>,
    pub consumers: Vec<ConsumerView>,
    pub messages: Vec<MessageView>,
    pub parked: Vec<ParkedView>,
    pub links: Vec<LinkView>,
    /// Rules of Kafka that are switched off, as a story writes them.
    pub rules_off: Vec<String>,
    /// Absent with the lone controller.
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
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ControllerView {
    pub node: String,
    pub state: ProcessState,
    pub active: bool,
    /// Where its metadata log ends.
    pub metadata_offset: i64,
}

#[derive(Serialize, Clone, Copy, PartialEq, Eq, Debug)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum ProcessState {
    /// Up, and not (yet) unfenced: it serves nothing.
    Starting,
    Running,
    /// Running, and the controller has fenced it. It may not know.
    Fenced,
    /// In controlled shutdown.
    Stopping,
    Paused,
    Down,
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct BrokerView {
    pub node: String,
    pub id: i32,
    pub rack: Option<String>,
    pub state: ProcessState,
    /// As the controller has it.
    pub fenced: bool,
    pub broker_epoch: i64,
    /// Metadata records it has applied; fewer than the controller's log holds means it is behind.
    pub metadata_offset: i64,
    pub metadata_behind: i64,
    /// How many partitions the controller says it leads.
    pub leads: u32,
    /// Extra time its disk takes per append, in µs.
    pub slow_disk: i64,
    /// Of its last heartbeat that the controller has got; none while it has no session.
    pub last_heartbeat: Option<i64>,
    /// When its session ends if no other heartbeat arrives; none while it has none.
    pub session_ends: Option<i64>,
}

/// A topic of a large board.
#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct TopicView {
    pub name: String,
    /// Partitions that match the filter; all without one.
    pub matching: u32,
    pub no_leader: u32,
    pub under_min_isr: u32,
    /// Not counting those that are under min ISR.
    pub under_replicated: u32,
    /// A letter for each partition: `w` well, `u` under-replicated, `m` under min ISR, `n` no leader.
    pub health: String,
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct PartitionView {
    /// `orders.placed-0`
    pub name: String,
    /// Which row it is, from 0, of those that are not folded away; none when it has no row and is only open.
    pub row: Option<u32>,
    pub topic: String,
    pub partition: i32,
    /// The controller's record.
    pub leader: Option<i32>,
    pub leader_epoch: i32,
    pub partition_epoch: i32,
    /// The assignment; the first is the preferred leader.
    pub assigned: Vec<i32>,
    pub isr: Vec<i32>,
    pub elr: Vec<i32>,
    pub last_known_elr: Vec<i32>,
    /// As it is set.
    pub min_insync_replicas: i32,
    /// min.insync.replicas, capped at the number of replicas.
    pub effective_min_insync_replicas: i32,
    /// acks=all is refused, and the high watermark stands.
    pub under_min_isr: bool,
    /// A replica is outside the ISR, not counting those that a reassignment is adding.
    pub under_replicated: bool,
    /// In the order of the assignment.
    pub replicas: Vec<ReplicaView>,
    /// Of an open partition: the last few records that it has lost, by offset.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub lost: Option<Vec<LostRecordView>>,
    #[serde(skip)]
    #[cfg_attr(test, ts(skip))]
    pub(crate) is_open: bool,
}

#[derive(Serialize, Clone, Copy, PartialEq, Eq, Debug)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum ReplicaRole {
    Leader,
    Follower,
    /// Its process is down, or it hosts no replica yet. The log is what lies on its disk.
    Offline,
}

/// What a replica believes itself, next to what the controller has on record.
#[derive(Serialize, Clone, Copy, PartialEq, Eq, Debug)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum Standing {
    /// It acts as leader in the epoch on record.
    Leads,
    /// It acts as leader, and the record names another one or another epoch.
    BelievesToLead,
    /// The record names it leader; it does not act as one yet.
    Unaware,
    Follows,
    /// It follows in another epoch than that on record.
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
    /// What this replica itself believes it is.
    pub role: ReplicaRole,
    pub standing: Standing,
    /// The controller's record names it the leader, whatever it believes or whether it is up.
    pub named: bool,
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
    pub last_stable_offset: Option<i64>,
    /// Records by which its log is shorter than that of the leader on record, or without one than the longest.
    pub behind: i64,
    /// Everything below is flushed to disk.
    pub flushed: i64,
    /// There is nothing above that.
    pub all_flushed: bool,
    /// From here on its log is not that of the leader on record: it will be truncated when it follows that leader.
    pub diverges_at: Option<i64>,
    /// Of an open partition the newest records, oldest first; at most as many as were asked for.
    pub records: Vec<RecordView>,
    pub epochs: Vec<EpochView>,
    /// Of a follower: its log end offset as the leader knows it from its last fetch; -1 before the first in this epoch.
    pub leader_knows: Option<i64>,
    /// Of a follower: the leader's high watermark waits for it.
    pub counts: bool,
    /// Of a follower: when the leader last found it caught up.
    pub caught_up_at: Option<i64>,
    /// The same, only while the leader considers it behind.
    pub behind_since: Option<i64>,
    /// For a lagging ISR member: the time after which the leader's next check removes it.
    pub lag_ends: Option<i64>,
    /// Of a leader: who holds back its last stable offset.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub holder: Option<HolderView>,
    /// Of an open partition, while the log ends where it was last cut: the first few records that went.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub cut: Option<Vec<LostRecordView>>,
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
    /// Of an idempotent producer's record.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub sequence: Option<i32>,
    pub headers: Vec<HeaderView>,
    /// ms since the story's begin.
    pub timestamp: i64,
    /// Who sent it, and which of its records it was. Empty for markers and coordinators' records.
    pub producer: String,
    pub n: u32,
    /// It is below the high watermark that this replica knows; none when its process is down.
    pub committed: Option<bool>,
    /// The record is flushed to this replica's disk.
    pub flushed: bool,
    /// The log of the leader on record does not have it: it goes when this replica follows that leader.
    pub diverges: bool,
    /// Absent for a plain record.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub nature: Option<RecordNature>,
    /// Of a coordinator's record: the offset or the state that it stores, in one word.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub gist: Option<String>,
    /// Its key, or a letter. Absent for markers and coordinators' records.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub name: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub mark: Option<RecordMark>,
    #[serde(skip)]
    #[cfg_attr(test, ts(skip))]
    pub(crate) id: RecordId,
}

/// What a record has to do with a transaction, as far as this replica's log tells.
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

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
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
    /// Records handed to send() so far.
    pub sent: u32,
    pub acknowledged: u32,
    pub failed: u32,
    /// Waiting in the accumulator (linger, metadata or back-off).
    pub waiting: u32,
    /// In requests without an answer yet.
    pub in_flight: u32,
    /// Absent while it runs.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub state: Option<ProcessState>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub transaction: Option<TransactionView>,
    /// Its newest records and older ones that are marked, oldest first.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub told: Option<Vec<ToldView>>,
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
    /// Absent while it runs.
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
    /// Its group's committed offset, or without a group what is in its own store.
    pub saved: Option<i64>,
    /// High watermark of the last answer minus position.
    pub lag: Option<i64>,
    /// Whom it asks: the leader, or the follower that the leader has sent it to (KIP-392). Before it knows of one, the leader on
    /// record.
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
    /// A broker pulls the metadata log.
    MetadataFetch,
    MetadataFetchAnswer,
    /// A client asks who leads what.
    Metadata,
    MetadataAnswer,
    /// Everything else, by its API's name.
    Other,
    OtherAnswer,
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct MessageView {
    /// Stays the same while the message is on its way.
    pub key: String,
    pub kind: MessageKind,
    /// Kafka's name of the API.
    pub api: String,
    pub from: String,
    pub to: String,
    pub sent_at: i64,
    /// None while it is held on its way.
    pub deliver_at: Option<i64>,
    pub held: bool,
    /// What it carries, per partition.
    pub parts: Vec<MessagePartView>,
    /// Decoded fields, in Kafka's order and names: of a message that is not opened only the first few.
    pub fields: Vec<FieldView>,
    /// Routine traffic: an empty fetch or a heartbeat.
    pub idle: bool,
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct MessagePartView {
    pub partition: String,
    /// The offset asked for, of a Fetch.
    pub fetch_offset: Option<i64>,
    /// Offset of the first record it carries, or was given.
    pub base_offset: Option<i64>,
    pub records: u32,
    pub leader_epoch: Option<i32>,
    /// The high watermark an answer carries.
    pub high_watermark: Option<i64>,
    /// Of an answer with an error: Kafka's name of it.
    pub error: Option<String>,
    /// Of the first three records. A marker has an empty name.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub names: Option<Vec<String>>,
    #[serde(skip)]
    #[cfg_attr(test, ts(skip))]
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

/// A request that waits at its broker.
#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ParkedView {
    pub key: String,
    pub kind: ParkedKind,
    pub broker: i32,
    pub from: String,
    pub since: i64,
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
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct LinkView {
    pub from: String,
    pub to: String,
    /// `fetch`, `client`, …; all purposes when none.
    pub purpose: Option<String>,
    pub state: LinkState,
    /// Of a slowed connection: the µs that it adds to each message.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub delay: Option<i64>,
}

#[derive(Serialize, Clone, Copy, PartialEq, Eq, Debug)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum LinkState {
    Cut,
    Held,
    Slow,
}
