//! After all harm has stopped: does everything come to rest?
//!
//! At rest every broker runs and is unfenced, no proposal hangs, everybody has the newest
//! metadata, every produce is answered, every replica has everything and is back in the ISR, reassignments are done.
//! `settle` asks most of that; a reassignment that hangs, and a partition that stays without a leader though somebody could lead
//! it, are asked for here.

use replication::base::id::{BrokerId, NodeId};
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

/// A former leader that reused offsets within its epoch never truncates them. If its log ends inside one of the new leader's
/// batches, each append fails (UnifiedLog.append, UnexpectedAppendOffsetException) until an operator removes its copy.
fn replace_diverged_copies(walk: &mut Walk) {
    let World { cluster, ghosts, .. } = walk.world();
    let mut stuck = Set::new();
    for (&id, ghost) in ghosts.partitions.iter().filter(|(_, ghost)| ghost.reused_offsets) {
        let Some(leaders_log) = ghost.registration.leader.and_then(|leader| cluster.log(leader, id)) else { continue };
        for (broker, log) in cluster.logs(id) {
            if leaders_log.batch_at(log.log_end_offset()).is_some_and(|batch| batch.base_offset < log.log_end_offset())
            {
                stuck.insert(broker);
            }
        }
    }
    for broker in &stuck {
        walk.run_line(format!("lose-disk {broker}"));
        walk.run(20_000_000);
        start_those_down(walk);
        walk.run(20_000_000);
    }
}

/// Deleted records that a crash brought back have lost their epochs, so a leader cannot tell that a follower diverges among
/// them. If that follower's log ends inside one of the leader's batches, each append fails (UnifiedLog.append,
/// UnexpectedAppendOffsetException) until an operator deletes the records again and restarts it.
fn free_stuck_followers(walk: &mut Walk, state: &PartitionState) {
    let (Some(leader), Some(id)) = (state.leader(), walk.world().cluster.partition_named("t", state.partition as i32))
    else {
        return;
    };
    let logs = walk.world().cluster.logs(id);
    let deleted = logs.iter().map(|(_, log)| log.highest_start_offset().0).max().unwrap_or(0);
    let ends = walk.batch_ends(leader, state.partition);
    let is_stuck = |end: i64| 0 < end && end < deleted && !ends.contains(&end);
    let stuck = logs.iter().filter(|(broker, log)| *broker != leader && is_stuck(log.log_end_offset().0));
    for broker in Vec::from_iter(stuck.map(|(broker, _)| *broker)) {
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
