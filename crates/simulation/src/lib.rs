//! The simulation, in three layers: the cluster, its observers, and the history of a run.
//!
//! It contains no Kafka rule. Each layer uses only those before it, and the modules have an order too, which
//! crates/README.md states and tools/checks/imports.mjs enforces.

// 1. The cluster: a value that only `Cluster::apply` changes. It delivers messages, fires timers and injects faults.
pub mod act;
pub mod bandwidth;
pub mod chooser;
pub mod cluster;
pub mod digest;
pub mod event;
pub mod feed;
pub mod network;
pub mod queries;
pub mod raft;
pub mod restore;
pub mod schedule;
mod shrink;

// 2. Its observers, which read a cluster and never influence it. `World` is a cluster with its ground truth: the facts
// that no process can know, but that the invariants and the ledger need.
pub mod diff;
pub mod exemption;
pub mod ground_truth;
pub mod group;
pub mod invariant;
pub mod names;
pub mod observe;
pub mod outcome;
mod packed;
pub mod recorder;
pub mod settle;
pub mod txn;
pub mod world;

// 3. The history: a whole run, which can be rewound, with its timeline and the ledger of what became of every record.
pub mod history;
pub mod ledger;
pub mod track;
pub mod workload;
