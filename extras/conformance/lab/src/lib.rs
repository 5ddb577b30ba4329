//! Compares the engine with recordings of a real Apache Kafka cluster. It only reads files; the crate `real_kafka` runs
//! the cluster.
//!
//! A recording is the file of what that cluster did in one story. `recording` is its format; `act` and `tool` are what
//! can be done to either side; `replay` runs a recording on the engine; `compare` finds the differences; `expectation`
//! holds the results of `expect` lines; `conformance` renders the web page that reports the comparison. `steady` judges
//! faults under steady traffic by their outcome, and `random` generates stories.

pub mod act;
pub mod answer;
mod by_node;
pub mod compare;
pub mod conformance;
mod delta;
pub mod exclusion;
pub mod expectation;
pub mod facts;
pub mod internal_log;
pub mod quorum;
pub mod races;
pub mod random;
pub mod record_order;
pub mod recording;
pub mod replay;
pub mod steady;
pub mod tool;
mod tool_tables;
pub mod tool_text;
