//! Compares the engine with recordings of a real Apache Kafka cluster. It only reads files; the crate `real_kafka` runs
//! the cluster.
//!
//! `recording` is the format; `act` and `tool` are what can be done to either side; `replay` runs a recording on the
//! engine; `compare` finds the differences; `expecting` holds the results of `expect` lines; `conformance` renders the
//! page.

pub mod act;
pub mod compare;
pub mod conformance;
pub mod expecting;
pub mod facts;
mod folding;
pub mod internal_log;
pub mod quorum;
pub mod races;
pub mod record_order;
pub mod recording;
pub mod replay;
pub mod time_dependent;
pub mod tool;
mod tool_tables;
pub mod tool_text;
