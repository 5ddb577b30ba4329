//! The fuzzer: runs random stories and reports violated invariants.
//!
//! A fuzz run lasts ten model minutes by default. Its cluster, clients and faults are drawn from a seed. Invariants are
//! checked after every step, and once all faults are healed the cluster must settle. A run acts only through story
//! lines, so whatever it finds is already a story file.
//!
//! Uniformly random faults miss the interesting bugs, which need few records, metadata that reaches one broker late,
//! and elections close together. So a run consists of *fault plans*, short sequences of that kind, and each seed
//! weights them differently.
//!
//! Modules use only those before them: `random`, `options`, `run`, the features (`capacity`, `group`, `quorum`, `txn`),
//! `actions`, then `setup`, `faults` and `liveness`, and last `fuzz`.

mod actions;
mod capacity;
mod faults;
mod fuzz;
mod group;
mod liveness;
mod mutation;
mod options;
mod quorum;
mod random;
mod run;
mod setup;
mod txn;

pub use fuzz::{Failure, FuzzResult, digests, fuzz};
pub use mutation::{GROUP_MUTATIONS, MUTATIONS, Mutation, QUORUM_MUTATIONS, TRANSACTION_MUTATIONS};
pub use options::FuzzOptions;
