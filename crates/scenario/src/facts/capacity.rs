//! Reads the facts about a broker's disk and throttles, and about how long a producer waits.

use replication::base::config::{FOLLOWER_THROTTLED_RATE, LEADER_THROTTLED_RATE};
use replication::base::id::{ClientId, NodeId};
use simulation::cluster::End;
use simulation::ground_truth::{Outcome, RecordTruth};
use simulation::world::World;

use crate::language::condition::FactValue;

pub fn bytes(amount: u64) -> FactValue {
    FactValue::Number(amount as i64)
}

/// `None` for any other fact, and for a throttle that is not set.
pub fn of_broker(world: &World, node: NodeId, name: &str) -> Option<FactValue> {
    let (cluster, broker) = (&world.cluster, node.broker()?);
    let throttle = |setting| {
        let rate = cluster.metadata()?.dynamic_broker_config(broker).get(setting)?.parse().ok();
        // The default, `i64::MAX`, means no throttle.
        rate.filter(|rate| *rate != i64::MAX).map(FactValue::Number)
    };
    match name {
        "disk" => {
            let has_halted = cluster.node(node).is_none() && world.truth.last_end(node) == Some(End::Halted);
            let state_unless_halted = if cluster.log_recovery(broker).is_some() { "recovering" } else { "ok" };
            Some(FactValue::Text(if has_halted { "full" } else { state_unless_halted }.into()))
        }
        "disk-used" => Some(bytes(cluster.disk_usage(broker))),
        "leader-throttle" => throttle(LEADER_THROTTLED_RATE),
        "follower-throttle" => throttle(FOLLOWER_THROTTLED_RATE),
        _ => None,
    }
}

/// The fact `latency`, of the newest acknowledged record, or `max-latency`, of all records sent since the story's
/// `begin` line. `begin_time` is in µs since the run began.
pub fn latency(world: &World, producer: ClientId, name: &str, begin_time: u64) -> Option<FactValue> {
    let sender = world.truth.senders.get(&producer)?;
    let result = |record: &RecordTruth| sender.batches.get(record.batch? as usize)?.result;
    // For each record, newest first: when it was sent, how long it has waited, and whether it was acknowledged.
    let mut waits = sender.records.iter().rev().map(|record| {
        let result = result(&record);
        let is_acknowledged = result.is_some_and(|result| matches!(result.outcome, Outcome::Acknowledged { .. }));
        (
            record.sent_at.0,
            result.map_or(world.cluster.now, |result| result.at).since(record.sent_at).0,
            is_acknowledged,
        )
    });
    let wait = match name {
        "latency" => waits.find_map(|(_, wait, is_acknowledged)| is_acknowledged.then_some(wait))?,
        _ => waits.take_while(|(sent_at, ..)| *sent_at >= begin_time).map(|(_, wait, _)| wait).max().unwrap_or(0),
    };
    Some(FactValue::Time(wait))
}
