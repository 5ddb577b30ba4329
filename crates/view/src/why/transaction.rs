//! The facts about transactions with which the page answers a user's "why?". Times are durations in µs.

use serde::Serialize;

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(tag = "kind", rename_all = "kebab-case", rename_all_fields = "camelCase")]
pub enum TxnFact {
    LastStableOffset {
        last_stable_offset: i64,
        high_watermark: i64,
    },
    /// The transaction's state and producer epoch, as its coordinator has them.
    AtCoordinator {
        transactional_id: String,
        coordinator: i32,
        state: String,
        epoch: i32,
    },
    /// The transaction that holds back the last stable offset.
    Holds {
        first_offset: i64,
        producer_id: i64,
        transactional_id: Option<String>,
    },
    /// The transaction is open, and is aborted if it times out.
    Ongoing {
        times_out_in: i64,
    },
    /// The transaction is decided, but its marker is not in this partition yet.
    MarkerPending {
        coordinator: i32,
        partition: String,
        commits: bool,
    },
    /// The marker is written, but is not below the high watermark yet.
    MarkerNotReplicated,
    /// No coordinator will ever write the transaction's marker.
    Hangs {
        topic: String,
        partition: i32,
        first_offset: i64,
    },
    /// A consumer skipped a marker, or a record of an aborted transaction.
    LeftOut {
        consumer: String,
        offset: i64,
        is_marker: bool,
    },
    /// The producer's application is blocked in a transactional call.
    CallBlocks {
        producer: String,
        method: String,
        ends_in: i64,
    },
    /// A call has timed out, and the application must make it again.
    MustRepeat {
        producer: String,
        method: String,
    },
    InError {
        producer: String,
        error: String,
        is_fatal: bool,
    },
    /// The leader of this partition coordinates the key, which is a transactional id or a group id.
    CoordinatedIn {
        key: String,
        partition: String,
    },
    /// The coordinators' topic does not exist. Creating it takes `replication_factor` brokers; there are `brokers`.
    NoInternalTopic {
        topic: String,
        replication_factor: i32,
        brokers: u32,
    },
    /// The broker holds a request until the coordinator confirms the transaction.
    AwaitsVerification {
        broker: i32,
        transactional_id: String,
    },
    /// The leader refused a Produce, because the coordinator did not confirm the transaction.
    NotVerified {
        error: String,
    },
    /// The coordinator's write of `state` to `__transaction_state` is not committed yet.
    StateNotReplicated {
        coordinator: i32,
        state: String,
        partition: String,
    },
}
