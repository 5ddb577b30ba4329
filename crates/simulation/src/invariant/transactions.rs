//! Registers the invariants of transactions. Their checks are in `txn.rs`, which a run without transactions never
//! enters.

use super::{Check, Invariant, txn};
use crate::txn::Outcome;

pub const ONLY_COMMITTED_IS_READ: Invariant = Invariant {
    code: "I-50",
    statement: "a read_committed consumer receives no record of an aborted or open transaction",
    source: "UnifiedLog.lastStableOffset, CompletedFetch.nextFetchedRecord; KIP-98",
    check: Check::WholeLog(|world, partition, report| {
        if world.truth.txn.is_some() {
            txn::only_committed_is_read(world, partition, report);
        }
    }),
    situation: "a log holds an aborted record",
    is_reached: |world, partition| world.truth.txn.is_some() && txn::has(world, partition, Outcome::Aborted),
};

pub const ALL_OR_NOTHING: Invariant = Invariant {
    code: "I-51",
    statement: "all records of a transaction have the same outcome, the one that its producer saw",
    source: "TransactionCoordinator.endTransaction; KIP-98, KIP-890",
    check: Check::WholeLog(|world, partition, report| {
        if world.truth.txn.is_some() {
            txn::all_or_nothing(world, partition, report);
        }
    }),
    situation: "a transaction has committed",
    is_reached: |world, partition| world.truth.txn.is_some() && txn::has(world, partition, Outcome::Committed),
};

pub const NOTHING_HANGS: Invariant = Invariant {
    code: "I-52",
    statement: "the coordinator knows of every partition in which a transaction is open",
    source: "ReplicaManager.handleProduceAppend, TransactionStateManager.loadTransactionsForTxnTopicPartition; KIP-890",
    check: Check::WholeLog(|world, partition, report| {
        if world.truth.txn.is_some() {
            txn::nothing_hangs(world, partition, report);
        }
    }),
    situation: "a producer has a transaction open",
    is_reached: |world, partition| world.truth.txn.is_some() && txn::has(world, partition, Outcome::Open),
};
