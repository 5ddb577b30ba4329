//! Kafka's replication rules: brokers, controller and clients as values that turn one input into effects.
//!
//! This crate has no clock, network, randomness, files or dependencies. Its simplifications are listed in
//! `docs/reference/not-modelled.md`, which the page shows under Help. Its API is not stable.
//!
//! # A tour
//!
//! ```text
//! Input  ->  Node::handle  ->  Outbox
//!                 |
//!                Disk
//! ```
//!
//! 1. An [`input::Input`] is something that happens to a process, such as a message that arrives or a timer that fires.
//! 2. A [`node::Node`] is one process. [`node::Node::handle`] changes its state and its [`log::disk::Disk`]. Only the
//!    disk survives a crash.
//! 3. The node leaves the messages to send and the timers to set in an [`outbox::Outbox`]. The crate `simulation`
//!    turns those into later inputs.
//!
//! # What to read first
//!
//! | file | rule |
//! | --- | --- |
//! | `broker/produce.rs` | a leader appends a batch, and responds according to acks |
//! | `broker/follow.rs` | a follower fetches from its leader |
//! | `partition/high_watermark.rs` | when a record is committed |
//! | `controller/partition_change.rs` | which replica becomes the next leader |
//!
//! [`message`] has the requests and responses, and [`base`] the ids, settings and collections. You can leave [`client`]
//! and [`quorum`] for later. To run a whole cluster, see `crates/scenario/examples/leader_failover.rs`.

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
