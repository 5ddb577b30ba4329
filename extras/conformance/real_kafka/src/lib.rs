//! Runs stories on a real Apache Kafka cluster on loopback, and records what it does. The crate `lab` compares the
//! recordings with the engine.
//!
//! From the bottom up: `kafka` downloads Kafka, `processes` runs its nodes, and `proxy` sits between them. `wire`,
//! `requests` and `admin_requests` speak Kafka's protocol; `disk` and `metadata_log` read its files. `cluster` combines
//! these to perform acts (single actions, such as a request or a crash) and take snapshots of the state. `support` says
//! which stories can run, `driver` turns story lines into acts, `expectation` checks `expect` lines, and `record`
//! produces the recording.

#![allow(
    clippy::disallowed_types,
    clippy::disallowed_methods,
    reason = "real processes live in real time; nothing here reaches the engine"
)]

pub mod admin_requests;
pub mod archives;
pub mod clients;
pub mod cluster;
pub mod disk;
pub mod driver;
pub mod error;
pub mod expectation;
mod internal_records;
pub mod interrupted;
mod java_host;
pub mod kafka;
pub mod librdkafka;
pub mod load;
pub mod metadata_log;
mod placement;
pub mod processes;
pub mod progress_text;
pub mod proxy;
pub mod record;
pub mod recorder;
pub mod requests;
pub mod spec;
pub mod support;
mod tmpfs;
pub mod wire;
