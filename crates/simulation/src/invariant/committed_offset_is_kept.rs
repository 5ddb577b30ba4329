//! A commit that was answered with success is known to whoever coordinates the group, until a later one replaces it.
//!
//! That holds as far as acks=all protects the partition of `__consumer_offsets`: see `is_exempt`.

use super::{Check, Invariant};

pub const INVARIANT: Invariant = Invariant {
    code: "I-40",
    statement: "a group's committed offset is not lost while its partition of __consumer_offsets is not",
    source: "CoordinatorRuntime, CoordinatorLoaderImpl",
    check: Check::State(|world, partition, report| {
        if let Some(ghosts) = &world.ghosts.groups {
            group::check(world, ghosts, partition, report);
        }
    }),
    sometimes: "a commit was acknowledged by an earlier coordinator",
    seen: |world, partition| {
        let mut commits = world.ghosts.groups.iter().flat_map(|ghosts| ghosts.acknowledged.values());
        let epoch = world.cluster.registration(partition).map(|record| record.leader_epoch);
        commits.any(|commit| commit.log == partition && Some(commit.leader_epoch) < epoch)
    },
};

mod group {
    use replication::base::coordinator::CoordinatorType;
    use replication::base::id::TopicPartition;
    use replication::log::group_record::{GroupEntry, GroupRecord};

    use crate::group::ghost::GroupGhosts;
    use crate::invariant::{Report, deleted_below, is_exempt, was_lost_while_exempt};
    use crate::world::World;

    #[inline(never)]
    pub(super) fn check(world: &World, ghosts: &GroupGhosts, id: TopicPartition, report: &mut Report) {
        // There are as many commits as partitions, so going through them for each partition would take quadratic time.
        if world.cluster.metadata().and_then(|image| image.topic_ids.get(CoordinatorType::Group.topic()))
            != Some(&id.topic)
        {
            return;
        }
        let Some((leader, _)) = world.cluster.acting_leader(id) else { return };
        let Some(log) = world.cluster.log(leader, id) else { return };
        for ((group, partition), commit) in ghosts.acknowledged.iter().filter(|(_, commit)| commit.log == id) {
            let is_in_log = log.batch_at(commit.offset).is_some_and(|batch| batch.leader_epoch == commit.leader_epoch);
            // There is no shard while the coordinator loads.
            let is_served = world.cluster.group_shard(id).is_none_or(|shard| {
                let stored = shard.latest.groups.get(group).and_then(|group| group.offsets.get(partition));
                stored.is_some_and(|stored| stored.record >= commit.offset)
            });
            let was_deleted = || {
                let tombstone =
                    GroupRecord { group: group.clone(), entry: GroupEntry::Offset(partition.clone(), None) };
                commit.offset < deleted_below(world, id)
                    || log.batches_from(commit.offset).any(|batch| batch.group_records().contains(&tombstone))
            };
            let holds = (is_in_log && is_served)
                || was_deleted()
                || is_exempt(world, id)
                || was_lost_while_exempt(world, id, commit.offset, commit.leader_epoch);
            report.expect(holds, &[leader], &[("offset", commit.offset.0)]);
        }
    }
}
