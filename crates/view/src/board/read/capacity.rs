//! Adds rates, disk space, recovery and backlogs to a board, the snapshot of the cluster that the page draws.

use replication::base::cause::Halt;
use replication::base::coordinator::is_internal_topic;
use replication::base::id::{BrokerId, NodeId};
use simulation::bandwidth::{Resource, TransferKind, TransferStatus};
use simulation::cluster::Cluster;
use simulation::ground_truth::{GroundTruth, Outcome};
use simulation::world::World;

use super::storage;
use crate::board::backlog::{self, Follower, Forecast};
use crate::board::{BandwidthView, Board, DiskView, RecoveryView, ResourceView};
use crate::process::process_end;
use crate::time::Clock;

/// How many of a producer's newest batches are searched for an acknowledged one.
const SEARCHED_BATCHES: usize = 256;

/// Fills in those optional fields that apply to this cluster, and how each broker that is down has ended. Followers get
/// a backlog only with a `forecast`, which is a trial run ahead that measures how fast they copy.
pub fn add_capacity(board: &mut Board, world: &World, forecast: Option<&Forecast>, clock: Clock) {
    let cluster = &world.cluster;
    let transfers = cluster.transfers();
    for view in &mut board.brokers {
        let broker = BrokerId(view.id);
        view.bandwidth = bandwidth(cluster, broker, &transfers);
        view.disk = disk(cluster, broker);
        view.dirs = storage::log_dirs(cluster, broker);
        let node = NodeId::Broker(broker);
        view.ended = world.truth.last_end(node).filter(|_| cluster.node(node).is_none()).map(process_end);
        view.halted = has_halted(cluster, &world.truth, broker).then_some(true);
        view.throttle = backlog::throttle(cluster, broker);
        view.has_limits =
            view.bandwidth.is_some() || view.disk.is_some() || view.dirs.is_some() || view.throttle.is_some();
        view.recovery = cluster.log_recovery(broker).map(|recovery| RecoveryView {
            bytes: recovery.bytes,
            bytes_left: recovery.bytes_left,
            ends_at: clock.time(cluster.now + recovery.time_left),
        });
    }
    if backlog::copying_takes_time(cluster) {
        for producer in &mut board.producers {
            producer.latency = latest_latency(world, &producer.node, clock);
        }
    }
    let has_limits =
        board.brokers.iter().any(|it| it.bandwidth.is_some() || it.disk.is_some() || it.throttle.is_some());
    let Some(image) = cluster.metadata() else { return };
    for partition in &mut board.partitions {
        let Some(id) = cluster.partition_named(&partition.topic, partition.partition) else { continue };
        let is_compacted = !is_internal_topic(&partition.topic) && image.topic_config(id.topic).cleanup_policy.compact;
        for replica in &mut partition.replicas {
            replica.storage = storage::of_replica(world, BrokerId(replica.broker), id, is_compacted);
        }
        let mut configs = partition.replicas.iter().map(|it| image.topic_config_on(BrokerId(it.broker), id.topic));
        if !has_limits && !configs.any(|config| config.has_retention_limit() || config.has_segment_limit()) {
            continue;
        }
        for replica in &mut partition.replicas {
            let broker = BrokerId(replica.broker);
            replica.log_bytes = Some(cluster.log(broker, id).map_or(0, |log| log.size_in_bytes()));
            replica.backlog = forecast.and_then(|_| Follower::of(cluster, id, broker)?.backlog(forecast, clock));
        }
    }
}

/// The µs from `send()` to acknowledgement of the producer's newest record that was acknowledged after `clock.begin`.
fn latest_latency(world: &World, producer: &str, clock: Clock) -> Option<i64> {
    let sender = world.truth.senders.get(&world.cluster.client_named(producer)?)?;
    let count = sender.batches.len();
    (count.saturating_sub(SEARCHED_BATCHES)..count).rev().find_map(|index| {
        let batch = sender.batches.range(index..index + 1).next()?;
        let result =
            batch.result.filter(|it| it.at > clock.begin && matches!(it.outcome, Outcome::Acknowledged { .. }))?;
        let newest = sender.records.get(world.truth.last_record_of(&batch).n as usize)?;
        Some(result.at.since(newest.sent_at).0 as i64)
    })
}

/// Whether a broker is down because its disk was full.
pub fn has_halted(cluster: &Cluster, truth: &GroundTruth, broker: BrokerId) -> bool {
    let node = NodeId::Broker(broker);
    cluster.node(node).is_none() && truth.last_halt(node) == Some((node, Halt::DiskFull))
}

/// The disk with the least free space. `None` if no disk's size is limited.
pub fn disk(cluster: &Cluster, broker: BrokerId) -> Option<DiskView> {
    let disk = &cluster.slot(NodeId::Broker(broker))?.disk;
    let limited = disk.dirs.all.iter().filter_map(|dir| {
        Some(DiskView {
            capacity: dir.capacity?,
            used: disk.used_bytes_in(dir),
            awaiting_deletion: disk.bytes_awaiting_deletion(dir),
        })
    });
    limited.min_by_key(|view| view.capacity.saturating_sub(view.used))
}

fn bandwidth(cluster: &Cluster, broker: BrokerId, transfers: &[TransferStatus]) -> Option<BandwidthView> {
    let limits = cluster.limits(broker);
    let view = |resource| {
        let rate =
            |kind| transfers.iter().filter(|it| it.kind == kind && it.uses(broker, resource)).map(|it| it.rate).sum();
        Some(ResourceView {
            limit: limits.of(resource)?,
            produce: rate(TransferKind::Produce),
            replication: rate(TransferKind::Replication),
            consume: rate(TransferKind::Consume),
        })
    };
    // A broker with neither limit has no bandwidth view.
    limits.network.or(limits.disk)?;
    Some(BandwidthView {
        network_in: view(Resource::NetworkIn),
        network_out: view(Resource::NetworkOut),
        disk: view(Resource::Disk),
    })
}
