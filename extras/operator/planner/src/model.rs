//! Models the cluster that the user pasted (as output of Kafka's tools) in the engine, the simulator of Kafka.
//!
//! Partitions do not affect each other: what happens to one depends only on its own brokers and on whether a controller is
//! active. So the engine never runs the whole cluster. It runs one small [`sample`] for each kind of partition and one
//! [`quorum`], and a [`cluster::Cluster`] maps real brokers onto them.

pub(crate) mod cluster;
pub(crate) mod copy_run;
pub(crate) mod impact;
pub(crate) mod interpretation;
pub(crate) mod partition;
mod quorum;
pub(crate) mod sample;
