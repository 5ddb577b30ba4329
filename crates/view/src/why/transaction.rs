//! The facts about transactions with which the page answers a user's "why?". Times are durations in µs.

use super::define::facts;

facts! {
    pub enum TxnFact {
        LastStableOffset { last_stable_offset: i64, high_watermark: i64 } => {
            say "why-txn-stable-offset-behind" if last_stable_offset < high_watermark, "why-txn-all-decided";
        }
        /// The transaction's state and producer epoch, as its coordinator has them.
        AtCoordinator { transactional_id: String, coordinator: i32, state: String, epoch: i32 } => {
            say "why-txn-at-coordinator";
        }
        /// The transaction that holds back the last stable offset.
        Holds { first_offset: i64, producer_id: i64, transactional_id: Option<String> } => {
            say "why-txn-holds" if transactional_id.is_none(), "why-txn-holds-with-id";
        }
        /// The transaction is open, and is aborted if it times out.
        Ongoing { times_out_in: i64 } => { say "why-txn-timed-out" if *times_out_in <= 0, "why-txn-ongoing"; }
        /// The coordinator has aborted the transaction, because it had been open for longer than `limit`.
        TimedOut { coordinator: i32, limit: i64 } => { say "why-txn-aborted-on-timeout"; }
        /// The transaction is decided, but its marker is not in this partition yet.
        MarkerPending { coordinator: i32, partition: String, commits: bool } => { say "why-txn-marker-pending"; }
        /// The marker is written, but is not below the high watermark yet.
        MarkerNotReplicated => { say "why-txn-marker-not-replicated"; }
        /// No coordinator will ever write the transaction's marker.
        Hangs { topic: String, partition: i32, first_offset: i64 } => { say "why-txn-hangs"; }
        /// A consumer skipped a marker, or a record of an aborted transaction.
        LeftOut { consumer: String, offset: i64, is_marker: bool } => { say "why-txn-left-out"; }
        /// The producer's application is blocked in a transactional call.
        CallBlocks { producer: String, method: String, ends_in: i64 } => { say "why-txn-call-blocks"; }
        /// A call has timed out, and the application must make it again.
        MustRepeat { producer: String, method: String } => { say "why-txn-must-repeat"; }
        InError { producer: String, error: String, is_fatal: bool } => { say "why-txn-in-error"; }
        /// The leader of this partition coordinates the key, which is a transactional id or a group id.
        CoordinatedIn { key: String, partition: String } => { say "why-txn-coordinated-in"; }
        /// The coordinators' topic does not exist. Creating it takes `replication_factor` brokers; there are `brokers`.
        NoInternalTopic { topic: String, setting: String, replication_factor: i32, brokers: u32 } => { say "why-txn-no-internal-topic"; }
        /// The broker holds a request until the coordinator confirms the transaction.
        AwaitsVerification { broker: i32, transactional_id: String } => { say "why-txn-awaits-verification"; }
        /// The leader rejected a Produce, because the coordinator did not confirm the transaction. It `is_misleading`
        /// if the producer got NOT_ENOUGH_REPLICAS, although the partition had enough in-sync replicas.
        NotVerified { error: String, is_misleading: bool } => {
            say "why-txn-not-verified";
            say "why-txn-not-the-isr" if *is_misleading;
        }
        /// The coordinator's write of `state` to `__transaction_state` is not committed yet.
        StateNotReplicated { coordinator: i32, state: String, partition: String } => {
            say "why-txn-state-not-replicated";
        }
    }
}
