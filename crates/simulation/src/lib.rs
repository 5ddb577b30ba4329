//! The simulation: scheduling, network, faults and history.
//!
//! A `Cluster` is a value that only `Cluster::apply` changes. It contains no Kafka rule: it delivers messages, fires
//! timers and injects faults. `World` adds the ground truth, the facts that no process can know but that the ledger
//! (what became of every record) and the invariants need.

pub mod act;
pub mod bandwidth;
mod checkpoints;
pub mod chooser;
pub mod client_trace;
pub mod cluster;
pub mod diff;
pub mod digest;
pub mod event;
pub mod exemption;
mod fault;
pub mod feed;
pub mod gaps;
pub mod ground_truth;
pub mod group;
pub mod history;
pub mod invariant;
pub mod ledger;
pub mod names;
pub mod network;
pub mod observe;
pub mod outcome;
mod packed;
pub mod queries;
pub mod raft;
pub mod recorder;
pub mod restore;
pub mod schedule;
pub mod settle;
pub mod track;
pub mod txn;
pub mod workload;
pub mod world;
