//! The facts about consumer groups with which the page answers a user's "why?". Times are durations in µs.

use serde::Serialize;

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(tag = "kind", rename_all = "kebab-case", rename_all_fields = "camelCase")]
pub enum GroupFact {
    Lag {
        group: String,
        partition: String,
        committed: Option<i64>,
        high_watermark: Option<i64>,
    },
    /// Only transaction markers lie between the committed offset and the high watermark.
    OnlyMarkers,
    PendingInTransaction {
        offset: i64,
    },
    /// No consumer of the group owns or reads the partition.
    NobodyReads {
        partition: String,
        members: u32,
    },
    Reads {
        consumer: String,
        position: Option<i64>,
    },
    NextCommit {
        consumer: String,
        /// `None` without `enable.auto.commit`.
        due_in: Option<i64>,
    },
    /// A commit is under way, or an automatic one waits for a coordinator.
    Committing {
        consumer: String,
    },
    /// The consumer's last commit succeeded.
    Committed {
        consumer: String,
    },
    CommitFailed {
        consumer: String,
        exception: String,
        error: String,
    },
    /// The group's state at its coordinator.
    Is {
        group: String,
        state: Option<String>,
        epoch: i32,
        members: u32,
    },
    /// The latest change of the group, and the member that caused it, if any.
    LastChange {
        cause: String,
        member: Option<String>,
        ago: i64,
    },
    /// A classic group's first rebalance waits for more members to join.
    InitialDelay {
        ends_in: i64,
    },
    /// The coordinator waits for this consumer to send a request of this API, and to give up these partitions.
    WaitsFor {
        consumer: String,
        api: String,
        to_give_up: Vec<String>,
    },
    /// The member belongs to an earlier start of this consumer, or to a membership that it has given up.
    Abandoned {
        consumer: String,
    },
    SessionEnds {
        consumer: String,
        ends_in: i64,
    },
    NextHeartbeat {
        consumer: String,
        due_in: i64,
    },
    NotPolling {
        consumer: String,
        leaves_in: Option<i64>,
    },
    /// The consumer's group membership has failed with this exception.
    Throws {
        consumer: String,
        exception: String,
    },
    /// Why a consumer does not fetch: its phase of group membership, or `stable` while it asks for committed offsets.
    NotFetching {
        consumer: String,
        phase: String,
    },
    /// The consumer has no partition, because there are more members than partitions.
    Spare {
        consumer: String,
    },
    /// The partition of `__consumer_offsets` that stores the group.
    LivesIn {
        group: String,
        partition: String,
    },
    /// `__consumer_offsets` has fewer than the expected number of partitions, and lacks the group's.
    PartitionMissing {
        partitions: i32,
    },
    /// The coordinator is still loading the group from its log.
    Loading {
        broker: i32,
    },
    SeeksCoordinator {
        consumer: String,
    },
}
