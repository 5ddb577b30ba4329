//! Messages for the answers about slow copying, unfinished moves, halted or recovering brokers, and retention.
//!
//! `about_its_arguments` makes the brokers and partitions among a message's arguments its `subjects`, the things that
//! it is about.

use view::board::{BottleneckKind, Outlook};
use view::why::capacity::{CapacityFact, ResourceUser};

use crate::amount::{bytes, rate};
use crate::message::sentences;
use crate::{Message, bottleneck};

pub fn message(fact: &CapacityFact) -> Message {
    match fact {
        CapacityFact::Backlog { broker, partition, bytes: backlog, outlook, rate: copy_rate, write_rate, ends_in } => {
            let behind = message!("why-backlog", broker, partition, bytes = bytes(*backlog)).about_its_arguments();
            let (is_written, written) = (*write_rate > 0, rate(*write_rate));
            let outlook = match outlook {
                Outlook::Unknown => return behind,
                Outlook::CatchingUp => {
                    message!("why-catches-up", rate = rate(*copy_rate), is_written, written, ends_in)
                }
                Outlook::NotCatchingUp if *copy_rate == 0 => message!("why-copies-nothing"),
                Outlook::NotCatchingUp => message!("why-does-not-catch-up", rate = rate(*copy_rate), written),
            };
            sentences(&[behind.clone(), outlook]).with_subjects_of(&behind)
        }
        CapacityFact::NoBacklog { broker, partition } => message!("why-no-backlog", broker, partition),
        CapacityFact::Throttled { throttle, in_sync, out_of_sync } => {
            let mut all = vec![
                message!("why-bottleneck", limit = bottleneck::phrase(*throttle)),
                message!("why-throttle", is_leader = throttle.kind == BottleneckKind::LeaderThrottle),
            ];
            all.extend((*in_sync > 0).then(|| message!("why-throttle-counts-in-sync", in_sync)));
            all.extend((*out_of_sync > 0).then(|| message!("why-throttle-is-shared", out_of_sync)));
            sentences(&all)
        }
        CapacityFact::Transfer { api, from, to, bytes: total, bytes_left, rate: current, ends_in, catching_up } => {
            let (total, left, rate) = (bytes(*total), bytes(*bytes_left), rate(*current));
            let transfer = message!("why-transfer", api, from, to, total, left, rate, ends_in);
            match catching_up.is_empty() {
                true => transfer,
                false => sentences(&[transfer, message!("why-transfer-of-backlog", to, catching_up)]),
            }
        }
        CapacityFact::Saturated { resource, others } => {
            let user = |ResourceUser { kind, from, to, rate: used }: &ResourceUser| {
                message!("why-resource-user", kind, from, to, rate = rate(*used))
            };
            let limit = message!("why-bottleneck", limit = bottleneck::phrase(*resource));
            sentences(&[limit, message!("why-shared-with", others = Vec::from_iter(others.iter().map(user)))])
        }
        CapacityFact::Moving { partition, waits_for } => message!("why-moving", partition, brokers = waits_for),
        CapacityFact::NotMoving { partition, throttled } => message!("why-not-moving", partition, brokers = throttled),
        CapacityFact::DiskUse { broker, disk } => {
            let (used, capacity, deleted) = (bytes(disk.used), bytes(disk.capacity), bytes(disk.awaiting_deletion));
            message!("why-disk-use", broker, used, capacity, deleted, has_deleted = disk.awaiting_deletion > 0)
        }
        CapacityFact::Halted { broker } => message!("why-halted", broker),
        CapacityFact::Recovering { broker, bytes: total, bytes_left, rate: current, ends_in } => {
            let (total, left, rate) = (bytes(*total), bytes(*bytes_left), rate(*current));
            message!("why-recovering", broker, total, left, rate, ends_in)
        }
        CapacityFact::SegmentsDeleted { broker, partition, bytes: deleted, log_start_offset, by_size, ago } => {
            message!("why-segments-deleted", broker, partition, bytes = bytes(*deleted), log_start_offset, by_size, ago)
        }
        CapacityFact::Retention {
            partition,
            retention_bytes,
            retention_time,
            bytes: size,
            segments,
            next_check_in,
        } => {
            let by_size = retention_bytes.map(|limit| message!("why-retention-bytes", bytes = bytes(limit as u64)));
            let by_time = retention_time.map(|time| message!("why-retention-time", time, days = time / MICROS_PER_DAY));
            let limits = Vec::from_iter(by_size.into_iter().chain(by_time));
            message!("why-retention", partition, limits, bytes = bytes(*size), segments, next_check_in)
        }
    }
}

const MICROS_PER_DAY: i64 = 86_400_000_000;
