//! The fuzzer: runs random scenarios on a simulated Kafka cluster, and reports the invariants that they violate.
//!
//! A fuzz run lasts ten minutes of simulated time by default. Its cluster, clients and faults are drawn from a seed.
//! Invariants are checked after every step (a delivered message, fired timer or fault). At the end all faults are
//! healed, and the cluster must recover. A run acts only through the commands of a story, so every failure comes with a
//! story file that reproduces it.
//!
//! Uniformly random faults miss the interesting bugs, which need few records, metadata that reaches one broker late,
//! and elections close together. So a run consists of *fault plans*, short sequences of that kind, and each seed
//! weights them differently.
//!
//! A *mutation* switches off safety rules of Kafka, to prove that the fuzzer notices. `digests` hashes the states of a
//! few fixed runs, so that tests can check that runs are the same on every machine.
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
mod storage;
mod txn;

pub use fuzz::{Failure, FuzzResult, digests, faults, fuzz, story};
pub use mutation::{GROUP_MUTATIONS, MUTATIONS, Mutation, QUORUM_MUTATIONS, TRANSACTION_MUTATIONS};
pub use options::FuzzOptions;
pub use random::Random;
