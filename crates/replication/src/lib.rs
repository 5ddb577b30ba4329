//! Kafka's replication rules: brokers, controller and clients as values that turn one input into effects.
//!
//! This crate has no clock, network, randomness, files or dependencies. Its simplifications are listed in
//! `docs/reference/not-modelled.md`, which the page shows under Help.

pub mod base;
pub mod broker;
pub mod client;
pub mod controller;
pub mod input;
pub mod log;
pub mod message;
pub mod node;
pub mod outbox;
pub mod partition;
pub mod quorum;
