//! Registers the invariants of transactions. Their checks are in `txn.rs`, which a run without transactions never
//! enters.

use super::{Check, Invariant, txn};
use crate::txn::Outcome;

pub const ONLY_COMMITTED_IS_READ: Invariant = Invariant {
    code: "I-50",
    statement: "a read_committed consumer never receives records from an aborted or open transaction",
    source: "UnifiedLog.lastStableOffset, CompletedFetch.nextFetchedRecord; KIP-98",
    check: Check::WholeLog(|world, partition, report| {
        if world.truth.txn.is_some() {
            txn::only_committed_is_read(world, partition, report);
        }
    }),
    exercised_when: "a log holds an aborted record",
    is_exercised: |world, partition| world.truth.txn.is_some() && txn::has_outcome(world, partition, Outcome::Aborted),
};

pub const ALL_OR_NOTHING: Invariant = Invariant {
    code: "I-51",
    statement: "all records of a transaction have the same outcome, which is the one its producer saw",
    source: "TransactionCoordinator.endTransaction; KIP-98, KIP-890",
    check: Check::WholeLog(|world, partition, report| {
        if world.truth.txn.is_some() {
            txn::all_or_nothing(world, partition, report);
        }
    }),
    exercised_when: "a transaction has committed",
    is_exercised: |world, partition| {
        world.truth.txn.is_some() && txn::has_outcome(world, partition, Outcome::Committed)
    },
};

pub const NOTHING_HANGS: Invariant = Invariant {
    code: "I-52",
    statement: "the coordinator knows about every partition in which a transaction is open",
    source: "ReplicaManager.handleProduceAppend, TransactionStateManager.loadTransactionsForTxnTopicPartition; KIP-890",
    check: Check::WholeLog(|world, partition, report| {
        if world.truth.txn.is_some() {
            txn::nothing_hangs(world, partition, report);
        }
    }),
    exercised_when: "a producer has a transaction open",
    is_exercised: |world, partition| world.truth.txn.is_some() && txn::has_outcome(world, partition, Outcome::Open),
};
