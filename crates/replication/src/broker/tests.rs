//! Tests of one broker, with values from Kafka's tests and from a real cluster.

mod capacity;
mod delete_records;
mod fetch_session;
mod following;
mod high_watermark;
mod isr;
mod lifecycle;
mod metrics;
mod preferred_replica;
mod producers;
mod reading;
mod roles;
mod rules;
mod transactions;
