//! The questions of "why?" and the facts that answer them. `read` finds the facts, and `explain` words them.
//!
//! An answer is a chain of facts, each of which explains the one before it. It ends in a root cause, or in what will
//! change the situation. If several causes hold at once, the last fact has branches, each a chain of its own. Times are
//! durations in µs, counted from the moment of the answer.

pub mod capacity;
pub mod group;
pub mod quorum;
pub mod read;
pub mod transaction;

use serde::{Deserialize, Serialize};

use crate::board::{LinkState, ProcessState};
use crate::ledger::{LossCause, SettingValue};
use crate::number::{saturating, saturating_option};
use crate::why::capacity::CapacityFact;
use crate::why::group::GroupFact;
use crate::why::quorum::QuorumFact;
use crate::why::transaction::TxnFact;

/// What can be asked about.
#[derive(Serialize, Deserialize, Clone, PartialEq, Eq, Debug)]
#[serde(tag = "kind", rename_all = "kebab-case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum Question {
    /// Why is the record at this offset (not) committed?
    Record {
        partition: String,
        #[serde(deserialize_with = "saturating")]
        offset: i64,
    },
    /// Why may this consumer (not) read it?
    Readable {
        consumer: String,
        partition: String,
        #[serde(deserialize_with = "saturating")]
        offset: i64,
    },
    /// What result did a producer get for its n-th record, or why has it none yet?
    Acknowledgement {
        producer: String,
        #[serde(deserialize_with = "saturating")]
        n: u32,
    },
    /// Why is a producer's n-th record lost, or where is it stored?
    Loss {
        producer: String,
        #[serde(deserialize_with = "saturating")]
        n: u32,
    },
    /// Why is the high watermark where it is? The leader's, when no broker is named.
    HighWatermark {
        partition: String,
        #[serde(default, deserialize_with = "saturating_option", skip_serializing_if = "Option::is_none")]
        #[cfg_attr(test, ts(optional))]
        broker: Option<i32>,
    },
    /// Why does this broker lead, or nobody?
    Leadership { partition: String },
    /// Why is this broker in or out of the ISR?
    Membership {
        partition: String,
        #[serde(deserialize_with = "saturating")]
        broker: i32,
    },
    /// Why does this parked request wait?
    Parked { key: String },
    /// Where is this message, and what delays it?
    Message { key: String },
    /// What does this producer wait for?
    Producer { node: String },
    /// What does this consumer wait for?
    Consumer { node: String },
    /// Why is the leader's last stable offset where it is?
    LastStableOffset { partition: String },
    /// What is the state of this producer's transaction?
    Transaction { producer: String },
    /// Why is this broker fenced, or not?
    Session {
        #[serde(deserialize_with = "saturating")]
        broker: i32,
    },
    /// Why is this broker behind in the metadata, or not?
    Metadata {
        #[serde(deserialize_with = "saturating")]
        broker: i32,
    },
    /// Why was a request refused in the step that led to this position?
    Refusal {
        #[serde(deserialize_with = "saturating")]
        position: u64,
    },
    /// Why was the last request of this process refused?
    LastRefusal { node: String },
    /// Can the controller quorum decide, and if not, why?
    Quorum,
    /// What is this member of the quorum doing?
    Controller { node: String },
    /// Why is a group's committed offset behind?
    Lag { group: String, partition: String },
    /// Is the group rebalancing, why, and whom does it wait for?
    Rebalance { group: String },
    /// What became of this consumer's last commit?
    Commit { consumer: String },
    /// How far is this follower behind, and what limits its copying?
    Backlog {
        partition: String,
        #[serde(deserialize_with = "saturating")]
        broker: i32,
    },
    /// What does this partition's reassignment wait for?
    Reassignment { partition: String },
    /// How full is this broker's disk, and has it halted or is it recovering?
    Disk {
        #[serde(deserialize_with = "saturating")]
        broker: i32,
    },
    /// What has retention deleted from this partition, and what does it keep?
    Retention { partition: String },
}

/// One link of a chain.
#[derive(Serialize, Clone, PartialEq, Debug)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Cause {
    #[serde(rename = "because")]
    #[cfg_attr(test, ts(type = "{ kind: string, [field: string]: unknown }"))]
    pub fact: Fact,
    /// Causes that hold at the same time. Only the last fact of a chain has them.
    pub branches: Vec<Branch>,
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Branch {
    pub chain: Vec<Cause>,
}

impl From<Fact> for Cause {
    fn from(fact: Fact) -> Cause {
        Cause { fact, branches: Vec::new() }
    }
}

/// A fact. Most of those that can end a chain are listed under "Roots". A variant's "it" is the record, message or
/// broker that the question is about. "On record" means in the controller's metadata, and a parked request is one that
/// waits in a broker's purgatory.
#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(tag = "kind", rename_all = "kebab-case", rename_all_fields = "camelCase")]
pub enum Fact {
    Transaction {
        fact: TxnFact,
    },
    // Records.
    RecordCommitted {
        partition: String,
        offset: i64,
        high_watermark: i64,
    },
    RecordNotCommitted {
        partition: String,
        offset: i64,
        high_watermark: i64,
    },
    /// The leader's log does not have this offset.
    RecordNotThere {
        partition: String,
        offset: i64,
        log_end_offset: i64,
    },
    /// The offset is below the leader's log start offset.
    RecordDeleted {
        partition: String,
        offset: i64,
        log_start_offset: i64,
    },
    /// It is committed, but a `read_committed` consumer stops before it.
    RecordNotStable {
        consumer: String,
        offset: i64,
        last_stable_offset: i64,
    },
    /// Nobody leads, so nobody can say whether it is committed.
    RecordUndecided {
        partition: String,
        offset: i64,
    },
    RecordNotReadable {
        consumer: String,
        offset: i64,
        high_watermark: i64,
    },
    RecordReadable {
        consumer: String,
        offset: i64,
        high_watermark: i64,
        position: Option<i64>,
    },
    /// The producer has no result for the record yet.
    NotToldYet {
        producer: String,
        acks: String,
        sent_ago: i64,
    },
    /// The producer reported a failure, `after` µs after `send()`.
    ToldFailed {
        producer: String,
        error: String,
        ever_sent: bool,
        after: i64,
    },
    /// A leader appended it, and possibly duplicates of it later.
    StoredBy {
        broker: i32,
        partition: String,
        offset: i64,
        epoch: i32,
        ago: i64,
        /// The number of duplicates.
        again: u32,
    },
    /// A replica lost it.
    LostFrom {
        broker: i32,
        cause: LossKind,
        ago: i64,
    },
    /// The record is lost.
    Lost {
        cause: LossCause,
        /// A high watermark had passed it before.
        committed: bool,
        ago: i64,
    },
    /// Alternatives that would have kept the record. The settings within one are needed together.
    KeptWith {
        ways: Vec<Vec<SettingValue>>,
        /// The producer reported success (with acks=0: sent).
        promised: bool,
    },

    // The high watermark.
    /// The high watermark is the smallest log end offset among the replicas that the leader waits for.
    HighWatermarkIsSmallest {
        partition: String,
        high_watermark: i64,
        counted: Vec<ReplicaPosition>,
    },
    /// One of those replicas is below the high watermark, which never moves back.
    HighWatermarkDoesNotGoBack {
        partition: String,
        high_watermark: i64,
        counted: Vec<ReplicaPosition>,
    },
    /// The high watermark cannot move while the ISR is smaller than `min.insync.replicas`.
    HighWatermarkFrozen {
        partition: String,
        high_watermark: i64,
        isr: Vec<i32>,
        min_insync_replicas: i32,
    },
    /// A follower holds back the high watermark; `log_end_offset` is its last fetch offset.
    HeldBackBy {
        broker: i32,
        partition: String,
        log_end_offset: i64,
        last_fetch_ago: Option<i64>,
    },
    /// The high watermark waits for a replica that is not a regular ISR member.
    CountedThough {
        broker: i32,
        because: CountedAs,
    },
    /// Its log holds more than the leader has heard.
    HasMoreThanLeaderKnows {
        broker: i32,
        partition: String,
        log_end_offset: i64,
        leader_knows: i64,
    },
    /// A follower's own high watermark, and its leader's.
    FollowerHighWatermark {
        broker: i32,
        partition: String,
        high_watermark: i64,
        leader: i32,
        /// The leader's high watermark.
        leaders: i64,
    },

    // Between two processes.
    /// The follower's current fetch was sent before it followed this partition. The next one includes it.
    FetchWithoutIt {
        broker: i32,
        leader: i32,
        partition: String,
    },
    /// A network fault blocks the message, which is a response if `answer` is true.
    NotArrived {
        api: String,
        answer: bool,
        from: String,
        to: String,
        ago: i64,
    },
    /// A request was sent and has no answer yet.
    Asked {
        api: String,
        from: String,
        to: String,
        ago: i64,
    },
    /// The message has arrived, but its receiver is paused.
    WaitsInSocket {
        api: String,
        node: String,
    },
    /// `before` messages are ahead of it on the same connection.
    Behind {
        api: String,
        before: u32,
    },
    /// The receiver reads the next request of a connection when it has answered the one before.
    AnswersOneAtATime {
        node: String,
        api: String,
        answers_first: String,
    },
    /// The connection delays each message by `by`.
    LinkSlow {
        from: String,
        to: String,
        by: i64,
    },

    // In-sync replicas.
    InIsr {
        broker: i32,
        partition: String,
        log_end_offset: i64,
        /// `None`: not since the leader was elected.
        caught_up_ago: Option<i64>,
    },
    NotInIsr {
        broker: i32,
        partition: String,
    },
    /// The leader has asked the controller to add it to the ISR.
    Joining {
        broker: i32,
        partition: String,
    },
    /// The leader has asked the controller to remove it from the ISR.
    Leaving {
        broker: i32,
        partition: String,
        log_end_offset: i64,
        caught_up_ago: Option<i64>,
    },
    /// To join the ISR, the follower must reach the high watermark.
    NeedsHighWatermark {
        broker: i32,
        log_end_offset: i64,
        high_watermark: i64,
    },
    /// To join the ISR, the follower must reach the start of the leader's epoch.
    NeedsEpochStart {
        broker: i32,
        log_end_offset: i64,
        epoch_start_offset: i64,
    },
    NeverFetchedInEpoch {
        broker: i32,
        epoch: i32,
    },
    /// Its last fetch came from an earlier incarnation of the broker.
    FetchedAsFormer {
        broker: i32,
    },
    /// The ISR cannot change unless the leader reaches a controller.
    IsrNeedsController {
        leader: i32,
        partition: String,
    },
    /// The leader's ISR proposal is not settled yet.
    ProposalPending {
        partition: String,
        leader: i32,
        /// The error that it was answered with, if the leader now waits for metadata instead.
        refused: Option<String>,
    },
    /// The leader has another ISR than the controller has on record.
    LeaderHasOtherIsr {
        leader: i32,
        isr: Vec<i32>,
        on_record: Vec<i32>,
    },
    /// The follower is in leader epoch `epoch`, and its leader in `on_record`.
    ActsInEpoch {
        broker: i32,
        partition: String,
        epoch: i32,
        on_record: i32,
    },

    // Leadership.
    Leads {
        broker: i32,
        partition: String,
        epoch: i32,
        preferred: bool,
    },
    /// When and why the leader was elected.
    Elected {
        broker: i32,
        epoch: i32,
        ground: ElectionReason,
        ago: i64,
        /// Who led before it, if somebody did.
        before: Option<i32>,
    },
    /// The controller has elected it, but its process does not act as leader yet.
    DoesNotActYet {
        broker: i32,
        partition: String,
        epoch: i32,
    },
    /// A deposed leader that still acts as one.
    StillActs {
        broker: i32,
        partition: String,
        epoch: i32,
    },
    NoLeader {
        partition: String,
        isr: Vec<i32>,
        elr: Vec<i32>,
        last_known: Option<i32>,
    },
    NotElected {
        broker: i32,
        partition: String,
        because: NotElectedReason,
    },

    // Brokers.
    BrokerIsFenced {
        broker: i32,
        /// `None` if it has no session.
        last_contact_ago: Option<i64>,
        /// This incarnation sent a heartbeat, however long ago.
        was_heard: bool,
    },
    BrokerNotRegistered {
        broker: i32,
    },
    BrokerIsShuttingDown {
        broker: i32,
    },
    /// A controlled shutdown waits: the broker still leads a partition, or the brokers in `behind` have not seen the
    /// change.
    ShutdownWaits {
        broker: i32,
        leads: bool,
        behind: Vec<i32>,
    },
    BrokerIsUnfenced {
        broker: i32,
        last_contact_ago: i64,
        session_ends_in: i64,
    },
    /// It is unfenced when it has applied its own registration, and asks for it.
    NeedsOwnRegistration {
        broker: i32,
        metadata_offset: i64,
        registration_offset: i64,
    },
    MetadataBehind {
        broker: i32,
        metadata_offset: i64,
        newest: i64,
        /// The number of unread metadata records. It is 0 while the broker only waits to be told that it has caught up.
        behind: i64,
    },

    // Clients.
    /// The numbers of a producer's records that are queued and in flight.
    ProducerHas {
        producer: String,
        waiting: u32,
        in_flight: u32,
    },
    /// A consumer has several partitions; each has a branch.
    ConsumerAssigned {
        consumer: String,
        partitions: u32,
    },
    /// A `send()` waits for metadata of its topic, and calls behind it wait for it.
    SendWaitsForMetadata {
        producer: String,
        topic: String,
        ends_in: i64,
        behind: u32,
    },
    /// A batch is in the producer's queue.
    BatchQueued {
        partition: String,
        records: u32,
        attempts: u32,
    },
    /// An earlier batch has to complete first: because of sequence numbers if `numbered`, and otherwise because only
    /// one request may be in flight.
    BatchBehindAnother {
        partition: String,
        numbered: bool,
    },
    /// An idempotent producer has no id yet.
    NoProducerId {
        node: String,
    },
    InFlightLimit {
        node: String,
        broker: i32,
        limit: i32,
    },
    /// The client's metadata names no leader.
    KnowsNoLeader {
        node: String,
        partition: String,
    },
    /// The client asks for metadata first.
    MetadataFirst {
        node: String,
    },
    /// A consumer has to reset or validate its position.
    PositionUnsettled {
        consumer: String,
        partition: String,
        /// True for a reset by `auto.offset.reset`, and false for a validation after a leader change.
        resets: bool,
    },

    // Requests that wait or were refused.
    ProduceWaits {
        partition: String,
        required_offset: i64,
        high_watermark: i64,
        ends_in: i64,
    },
    Refused {
        broker: i32,
        api: String,
        from: String,
        partition: Option<String>,
        error: String,
    },
    ProposalRefused {
        leader: i32,
        partition: String,
        error: String,
    },
    NotEnoughReplicas {
        partition: String,
        isr: Vec<i32>,
        min_insync_replicas: i32,
    },
    /// A batch does not fit what the leader knows of its producer.
    ProducerFault {
        partition: String,
        producer_id: i64,
        epoch: i32,
        /// -1 for a transaction marker.
        sequence: i32,
        fault: ProducerFaultView,
    },
    DoesNotLead {
        broker: i32,
        partition: String,
        /// The leader according to that broker's metadata.
        leader: Option<i32>,
        epoch: i32,
        /// It was the leader, but refused the request anyway.
        leads: bool,
    },
    /// The request had leader epoch `epoch`, but the broker's own leader epoch was `brokers`.
    SpokeOfEpoch {
        node: String,
        partition: String,
        epoch: i32,
        broker: i32,
        brokers: i32,
        /// The sender has learnt of the broker's epoch since.
        caught_up: bool,
    },
    /// A record was written at this offset, and the high watermark did not get past it in time.
    HighWatermarkTooLate {
        partition: String,
        offset: i64,
        high_watermark: i64,
    },

    // Roots.
    /// The brokers whose logs have the record.
    LiesOn {
        brokers: Vec<i32>,
        /// Those of them that have flushed it.
        flushed: Vec<i32>,
        all_flushed: bool,
    },
    /// No log has the record.
    LiesNowhere {
        partition: String,
        offset: i64,
    },
    /// No leader has appended the record.
    NeverStored {
        producer: String,
    },
    /// The producer's process has ended, so no result will be reported.
    SenderGone {
        producer: String,
    },
    /// What this value of `acks` guarantees.
    Promised {
        acks: String,
    },
    Acknowledged {
        producer: String,
        acks: String,
        partition: Option<String>,
        base_offset: Option<i64>,
        after: i64,
    },
    ConsumerHasRead {
        consumer: String,
        offset: i64,
        position: i64,
    },
    /// The consumer skipped it.
    ConsumerPassedOver {
        consumer: String,
        offset: i64,
        position: i64,
    },
    NotAssigned {
        consumer: String,
        partition: String,
    },
    HighWatermarkAtLogEnd {
        partition: String,
        high_watermark: i64,
    },
    /// Nothing holds the high watermark back; the leader moves it at its next opportunity.
    HighWatermarkMayMove {
        partition: String,
        to: i64,
    },
    /// The high watermark came with a diverging epoch, so the follower ignored it. The fetch session sends it again
    /// only when it changes.
    ToldWithDivergence {
        broker: i32,
        partition: String,
        leader: i32,
        high_watermark: i64,
    },
    FollowerHasHighWatermark {
        broker: i32,
        partition: String,
        high_watermark: i64,
    },
    /// A message is on its way.
    OnItsWay {
        api: String,
        from: String,
        to: String,
        arrives_in: i64,
    },
    LinkIs {
        from: String,
        to: String,
        state: LinkState,
    },
    ProcessIs {
        node: String,
        state: ProcessState,
    },
    /// The sender's request or connection times out in `ends_in`.
    GivesUp {
        node: String,
        setting: String,
        ends_in: i64,
    },
    /// The process retries in `ends_in`.
    TriesAgain {
        node: String,
        setting: String,
        ends_in: i64,
    },
    /// Records are available, but fewer bytes than the fetch's minimum.
    FetchWaitsForBytes {
        node: String,
        setting: String,
        min_bytes: i32,
        ends_in: i64,
    },
    /// The follower's fetch waits at the leader for new records.
    FetchParked {
        broker: i32,
        leader: i32,
        partition: String,
        fetch_offset: i64,
        ends_in: i64,
    },
    /// A consumer's fetch waits at the broker for new records.
    FetchWaits {
        partition: String,
        fetch_offset: i64,
        ends_in: i64,
    },
    /// The scenario keeps a follower from fetching this partition, until its command `release-replica`.
    ReplicaHeldBack {
        broker: i32,
        partition: String,
    },
    /// A follower's replication of this partition stopped for an error until a new leader epoch.
    FetchingStopped {
        broker: i32,
        partition: String,
    },
    /// If nothing changes, it exceeds the lag time and the next check removes it from the ISR. The high watermark can
    /// then move to `to`.
    WillLeaveIsr {
        broker: i32,
        partition: String,
        lag_ends_in: i64,
        checked_in: i64,
        /// Where the high watermark moves then, if nothing else changes; none when it stays.
        to: Option<i64>,
        /// The ISR will then be smaller than `min.insync.replicas`.
        under_min_isr: bool,
    },
    /// The follower may lag for `limit` before it is out of sync; `ends_in` of that is left.
    MayLag {
        broker: i32,
        limit: i64,
        ends_in: i64,
    },
    /// The follower has the whole log, so it stays in sync until the leader appends more.
    AtLeadersEnd {
        broker: i32,
        limit: i64,
    },
    LeaderIsInIsr {
        broker: i32,
        partition: String,
    },
    /// The follower meets all conditions, and the leader proposes it at its next fetch.
    JoinsWithNextFetch {
        broker: i32,
        partition: String,
    },
    NotAReplica {
        broker: i32,
        partition: String,
        assigned: Vec<i32>,
    },
    /// It stays leader for as long as its heartbeats reach the controller.
    LeadsUntil {
        broker: i32,
        session_ends_in: i64,
    },
    /// When the controller next moves leadership back to the preferred replica. None if it never does.
    PreferredCheck {
        broker: i32,
        ends_in: Option<i64>,
    },
    /// It is eligible, but nothing has triggered an election. The next preferred-leader check will, if that is enabled.
    AwaitsElection {
        broker: i32,
        ends_in: Option<i64>,
    },
    /// The broker exits at start-up, because `replica.fetch.wait.max.ms` is above this setting.
    CannotStart {
        broker: i32,
        setting: String,
    },
    /// Whether the topic lets a replica lead that may lack records, and when the controller tries again.
    UncleanElection {
        allowed: bool,
        ends_in: Option<i64>,
    },
    /// Its session expires in `ends_in` without a heartbeat. The controller checks for that at intervals of `every`.
    SessionEnds {
        broker: i32,
        ends_in: i64,
        every: i64,
    },
    NextHeartbeat {
        broker: i32,
        ends_in: i64,
    },
    /// The session of its former incarnation has to end first.
    OldSession {
        broker: i32,
        ends_in: i64,
    },
    MetadataUpToDate {
        broker: i32,
        metadata_offset: i64,
    },
    Lingers {
        partition: String,
        ends_in: i64,
    },
    NothingWaits {
        node: String,
    },
    /// `poll()` threw; the application has to say where to go on.
    ReadFailed {
        consumer: String,
        partition: String,
    },
    NoneRefused {
        node: String,
        /// Present if only this many of the newest refusals were searched.
        among_last: Option<u32>,
    },
    /// After a refusal the client refreshes its metadata. `leader` is the one in the controller's metadata.
    AsksForMetadata {
        node: String,
        leader: Option<i32>,
    },
    Quorum {
        fact: QuorumFact,
    },
    Group {
        fact: GroupFact,
    },
    Capacity {
        fact: CapacityFact,
    },
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
pub struct ReplicaPosition {
    pub broker: i32,
    /// As the leader knows it; -1 before the first fetch in this epoch.
    pub log_end_offset: i64,
}

/// Why a leader refused a producer's batch or marker. `known` is the epoch in the leader's producer state.
#[derive(Serialize, Clone, Copy, PartialEq, Eq, Debug)]
#[serde(tag = "kind", rename_all = "kebab-case", rename_all_fields = "camelCase")]
pub enum ProducerFaultView {
    OldEpoch { known: i32 },
    NewEpochBeginsAtZero { known: i32 },
    NotNext { expected: i32 },
    TransactionOpen { since: i64 },
    OldCoordinatorEpoch { known: i32 },
}

/// How a replica lost records.
#[derive(Serialize, Clone, Copy, PartialEq, Eq, Debug)]
#[serde(rename_all = "kebab-case")]
pub enum LossKind {
    Truncation,
    PowerLoss,
    DiskLoss,
}

/// Why the high watermark waits for a replica that is not in the ISR on record, or is about to leave it.
#[derive(Serialize, Clone, Copy, PartialEq, Eq, Debug)]
#[serde(rename_all = "kebab-case")]
pub enum CountedAs {
    Joining,
    Leaving,
    /// Caught up lately enough to join.
    CaughtUp,
}

/// Why a broker was elected.
#[derive(Serialize, Clone, Copy, PartialEq, Eq, Debug)]
#[serde(rename_all = "kebab-case")]
pub enum ElectionReason {
    /// It led already; the epoch changed for another reason.
    LedAlready,
    /// First of the assignment, and active: when the topic was created, or by a preferred election.
    Preferred,
    FirstInIsr,
    FirstInElr,
    LastKnownLeader,
    /// An unclean election that the topic or an operator allowed.
    Unclean,
    /// An unclean election that nobody allowed, which is possible only with a safety rule switched off.
    WithoutConsent,
}

/// Why a replica does not lead.
#[derive(Serialize, Clone, Copy, PartialEq, Eq, Debug)]
#[serde(rename_all = "kebab-case")]
pub enum NotElectedReason {
    NotRegistered,
    Fenced,
    ShuttingDown,
    Leaving,
    UncleanShutdown,
    DirectoryLost,
    NotInIsr,
    InElrButIsrNotEmpty,
    LastKnownButElrNotEmpty,
    Eligible,
}
