//! Types that all other modules share: ids, offsets, epochs, time, configuration, error codes, the safety rules that a
//! story can switch off (`rule`), and the reasons for decisions (`why`, `cause`).
//!
//! Nothing here handles a message or a timer.

pub mod cause;
pub mod chunks;
pub mod cleanup;
pub mod config;
pub mod config_conflicts;
pub mod config_errors;
pub mod coordinator;
pub mod epoch;
pub mod error_code;
pub mod group;
pub mod group_event;
pub mod hash_order;
pub mod id;
pub mod iso_duration;
pub mod librdkafka;
mod lookup_hints;
pub mod map;
pub mod metric;
pub mod offset;
pub mod queue;
pub mod raft;
pub mod rule;
pub mod set;
pub mod sort;
pub mod throttled_replicas;
pub mod time;
pub mod timer;
pub mod txn;
pub mod version;
pub mod why;
