//! The facts about bandwidth, throttles, disk space and retention with which the page answers a user's "why?".
//! Amounts are in bytes, rates in bytes per second, and times are durations in µs.

use serde::Serialize;

use crate::board::{Bottleneck, DiskView, Outlook};

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(tag = "kind", rename_all = "kebab-case", rename_all_fields = "camelCase")]
pub enum CapacityFact {
    /// A follower is behind; see `BacklogView`.
    Backlog {
        broker: i32,
        partition: String,
        bytes: u64,
        outlook: Outlook,
        rate: u64,
        write_rate: u64,
        ends_in: Option<i64>,
    },
    /// A follower lacks nothing, or is in the ISR and needs only one fetch.
    NoBacklog {
        broker: i32,
        partition: String,
    },
    /// A replication throttle holds a follower back.
    Throttled {
        throttle: Bottleneck,
        /// Of the other replicas whose traffic counts towards the same quota, how many are in the ISR.
        in_sync: u32,
        /// How many of those other replicas are outside the ISR.
        out_of_sync: u32,
    },
    /// A message's records are crossing a limited network or disk.
    Transfer {
        api: String,
        from: String,
        to: String,
        bytes: u64,
        bytes_left: u64,
        rate: u64,
        ends_in: i64,
        /// The partitions in this Fetch response whose ISR the receiver is not in.
        catching_up: Vec<String>,
    },
    /// A network or disk is the bottleneck.
    Saturated {
        resource: Bottleneck,
        /// The other transfers that use it at this instant.
        others: Vec<ResourceUser>,
    },
    /// A reassignment waits for these replicas to join the ISR.
    Moving {
        partition: String,
        waits_for: Vec<i32>,
    },
    /// No reassignment is running. The brokers in `throttled` still have a throttle that applies to this partition.
    NotMoving {
        partition: String,
        throttled: Vec<i32>,
    },
    DiskUse {
        broker: i32,
        disk: DiskView,
    },
    /// A broker is down because an append did not fit on its disk.
    Halted {
        broker: i32,
    },
    Recovering {
        broker: i32,
        bytes: u64,
        bytes_left: u64,
        rate: u64,
        ends_in: i64,
    },
    /// A broker's retention deleted the oldest segments of a log, which then began at `log_start_offset`.
    SegmentsDeleted {
        broker: i32,
        partition: String,
        bytes: u64,
        log_start_offset: i64,
        /// The limit was `retention.bytes`, not `retention.ms`.
        by_size: bool,
        ago: i64,
    },
    /// A topic's retention limits, and the state of the leader's log.
    Retention {
        partition: String,
        retention_bytes: Option<i64>,
        retention_time: Option<i64>,
        bytes: u64,
        segments: u32,
        next_check_in: i64,
    },
}

/// A transfer that shares a network or disk.
#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
pub struct ResourceUser {
    pub kind: &'static str,
    pub from: String,
    pub to: String,
    pub rate: u64,
}
