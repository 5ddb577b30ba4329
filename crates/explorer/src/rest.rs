//! After all harm has stopped: does everything come to rest?
//!
//! At rest every broker runs and is unfenced, no proposal hangs, everybody has the newest
//! metadata, every produce is answered, every replica has everything and is back in the ISR, reassignments are done.
//! `settle` asks most of that; a reassignment that hangs, and a partition that stays without a leader though somebody could lead
//! it, are asked for here.

use replication::base::id::{BrokerId, NodeId, TopicPartition};
use replication::base::offset::Offset;
use replication::base::set::Set;
use replication::log::metadata_record::PartitionRegistration;
use scenario::language::error::StoryError;
use simulation::world::World;

use crate::group;
use crate::txn;
use crate::walk::{PartitionState, Walk};

/// Ends all harm and waits.
pub(crate) fn repair(walk: &mut Walk) -> Result<(), StoryError> {
    if walk.transactions.is_some() {
        txn::abandon(walk);
    }
    walk.run_line("release all".into());
    walk.heal_all();
    for broker in walk.brokers() {
        walk.run_line(format!("slow-disk {broker} by=0ms"));
        if walk.is_paused(broker) {
            walk.run_line(format!("resume {broker}"));
        }
    }
    // A broker that could not register may still exit by itself, and a stopping one exits once its leaderships have
    // moved.
    for wait in [1_000_000, 1_000_000, 20_000_000] {
        walk.run(wait);
        start_those_down(walk);
    }
    replace_diverged_copies(walk);
    cancel_contradictory_moves(walk);
    // No replica is known to be complete: the partition stays offline until an operator forces an election.
    for picked in walk.partition_states() {
        let record = &picked.record;
        let last_known = record.elr.is_empty() && !record.last_known_elr.is_empty();
        if record.leader.is_none() && candidates(record).next().is_none() && !last_known {
            walk.run_line(format!("elect unclean {}", picked.name()));
        }
    }
    for picked in walk.partition_states() {
        free_stuck_followers(walk, &picked);
    }
    if walk.group.is_some() {
        group::elect_leaders(walk);
    }
    if walk.transactions.is_some() {
        txn::await_leaders(walk);
        txn::abort_hanging_offsets(walk);
    }
    if walk.group.is_some() {
        group::repair(walk)?;
    }
    walk.try_line("settle max=5min".into())?;
    // A broker that came back on a new disk is not elected when it is unfenced, but by the next preferred-leader check.
    for picked in walk.partition_states() {
        if picked.leader().is_none() && walk.lossy {
            walk.run_to(300_000_000, |walk, world| walk.leader_in(world, picked.partition).is_some());
        }
    }
    // A cancellation is refused while it would leave the ISR empty, so the first one may have failed.
    cancel_contradictory_moves(walk);
    txn::await_timeouts(walk);
    walk.try_line("settle max=5min".into())
}

/// A reassignment that was changed midway may add and remove the same broker, as in Kafka. It can only be cancelled.
fn cancel_contradictory_moves(walk: &mut Walk) {
    for picked in walk.partition_states() {
        let record = &picked.record;
        if record.adding_replicas.iter().any(|broker| record.removing_replicas.contains(broker)) {
            walk.run_line(format!("reassign cancel {}", picked.name()));
        }
    }
}

/// Followers whose log ends inside one of the leader's batches, with that end. Each of their appends fails (UnifiedLog.append,
/// UnexpectedAppendOffsetException).
fn stuck_followers(world: &World, id: TopicPartition) -> Vec<(BrokerId, Offset)> {
    let cluster = &world.cluster;
    let Some(leaders_log) = cluster.registration(id).and_then(|record| cluster.log(record.leader?, id)) else {
        return Vec::new();
    };
    let ends = cluster.logs(id).into_iter().map(|(broker, log)| (broker, log.log_end_offset()));
    ends.filter(|(_, end)| leaders_log.batch_at(*end).is_some_and(|batch| batch.base_offset < *end)).collect()
}

/// A replica that has lost its tail twice can lack the cache entry for the epoch of its last batch
/// (LeaderEpochFileCache.maybeTruncateNonMonotonicEntries). While it leads and appends nothing, its followers copy that epoch and
/// are told to truncate it, without a pause.
pub(crate) fn leaders_without_their_last_epoch(world: &World) -> Set<BrokerId> {
    let cluster = &world.cluster;
    let leaders = cluster.partitions().into_iter().filter_map(|id| {
        let (leader, _) = cluster.acting_leader(id)?;
        let log = cluster.log(leader, id)?;
        let last = log.batches_from(world.ghosts.partitions[&id].deleted_below).last()?;
        let has_entry = log.epochs.entries().iter().any(|entry| entry.epoch == last.leader_epoch);
        (!has_entry && world.ghosts.disk_lost_records(leader, id)).then_some(leader)
    });
    leaders.collect()
}

/// A follower is never told to truncate where leader epochs do not show that it diverges (see `Gaps`). If it is stuck, an operator
/// has to remove its copy, as that of a leader which keeps its followers truncating.
fn replace_diverged_copies(walk: &mut Walk) {
    let world = walk.world();
    let mut stuck = leaders_without_their_last_epoch(world);
    for (&id, _) in world.ghosts.partitions.iter().filter(|(_, ghost)| ghost.gaps.logs_may_differ()) {
        stuck.extend(stuck_followers(world, id).into_iter().map(|(broker, _)| broker));
    }
    for broker in &stuck {
        walk.run_line(format!("lose-disk {broker}"));
        walk.run(20_000_000);
        start_those_down(walk);
        walk.run(20_000_000);
    }
}

/// Deleted records that a crash brought back have lost their epochs, so a leader cannot tell that a follower diverges among
/// them. If it is stuck, an operator deletes the records again and restarts it.
fn free_stuck_followers(walk: &mut Walk, state: &PartitionState) {
    let (Some(leader), Some(id)) = (state.leader(), walk.world().cluster.partition_named("t", state.partition as i32))
    else {
        return;
    };
    let deleted = walk.world().ghosts.partitions[&id].deleted_below;
    for (broker, _) in stuck_followers(walk.world(), id).into_iter().filter(|(_, end)| *end < deleted) {
        walk.run_line(format!("request delete-records {leader} {} timeout=2s", state.name()));
        walk.run_line(format!("crash {broker}"));
        walk.run_line(format!("start {broker}"));
    }
}

/// Who may lead. The ELR can name a broker that is no replica any more: nobody waits for that one.
///
/// Source: observed on 4.3.1 (a move to fewer replicas than min.insync.replicas).
fn candidates(record: &PartitionRegistration) -> impl Iterator<Item = &BrokerId> {
    let members = record.isr.iter().chain(&record.elr);
    members.filter(|broker| record.replicas.contains(broker))
}

pub(crate) fn start_those_down(walk: &mut Walk) {
    if walk.quorum.is_some() {
        crate::raft::revive(walk);
    }
    for broker in walk.brokers_that(Walk::is_down) {
        walk.run_line(format!("start {broker}"));
    }
}

/// The first liveness violation of a settled cluster.
pub(crate) fn verdict(world: &World) -> Option<String> {
    let cluster = &world.cluster;
    if cluster.quorum.is_some() && cluster.working_controller().is_none() {
        return Some("no controller is active".into());
    }
    let down = cluster.brokers().find(|(_, slot)| slot.process.is_none());
    if let Some((broker, _)) = down {
        return Some(format!("{broker} is down though nobody ended it"));
    }
    let image = cluster.metadata()?;
    for partition in cluster.partitions() {
        let record = cluster.registration(partition)?;
        if !record.adding_replicas.is_empty() || !record.removing_replicas.is_empty() {
            return Some(format!("the reassignment of partition {} hangs", partition.partition));
        }
        let last_known = record.last_known_elr.iter().filter(|_| record.elr.is_empty());
        let mut able = candidates(record)
            .chain(last_known)
            .filter(|broker| image.is_active(**broker) && cluster.node(NodeId::Broker(**broker)).is_some());
        if let (None, Some(able)) = (record.leader, able.next()) {
            return Some(format!("partition {} has no leader though {able} could lead it", partition.partition));
        }
    }
    txn::verdict(world).or_else(|| group::verdict(world))
}
