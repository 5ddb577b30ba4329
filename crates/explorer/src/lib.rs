//! The fuzzer: runs random stories and reports violated invariants.
//!
//! A *walk* is one random run of ten model minutes: cluster, clients and faults are drawn from a seed. Invariants are
//! checked after every step, and once all faults are healed the cluster must settle. A walk acts only through story
//! lines, so whatever it finds is already a story file.
//!
//! Uniformly random faults miss the interesting bugs, which need few records, metadata that reaches one broker late,
//! and elections close together. So a walk is made of *gambits*, short fault plans of that kind, and each seed weights
//! them differently.

mod dice;
mod fuzz;
mod gambit;
mod group;
mod mutation;
mod raft;
mod rest;
mod txn;
mod walk;

pub use fuzz::{Found, Outcome, Plan, digests, fuzz};
pub use mutation::{GROUP_MUTATIONS, MUTATIONS, Mutation, QUORUM_MUTATIONS, TRANSACTION_MUTATIONS};
