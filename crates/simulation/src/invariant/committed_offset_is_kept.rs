//! Invariant I-40 (docs/reference/invariants.md): the group's coordinator knows every acknowledged offset commit until
//! a later one replaces it.
//!
//! Not checked while the group's partition of `__consumer_offsets` is *exempt*: outside Kafka's guarantees, as after an
//! unclean election (`exemption.rs`).

use super::{Check, Invariant};

pub const INVARIANT: Invariant = Invariant {
    code: "I-40",
    statement: "a group's committed offset is kept as long as its partition of __consumer_offsets loses nothing",
    source: "CoordinatorRuntime, CoordinatorLoaderImpl",
    check: Check::State(|world, partition, report| {
        if let Some(truth) = &world.truth.groups {
            group::check(world, truth, partition, report);
        }
    }),
    exercised_when: "a commit was acknowledged by an earlier coordinator",
    is_exercised: |world, partition| {
        let mut commits = world.truth.groups.iter().flat_map(|truth| truth.acknowledged.values());
        let current_epoch = world.cluster.registration(partition).map(|registration| registration.leader_epoch);
        commits.any(|commit| commit.offsets_partition == partition && Some(commit.leader_epoch) < current_epoch)
    },
};

mod group {
    use replication::base::coordinator::CoordinatorType;
    use replication::base::id::TopicPartition;
    use replication::log::group_record::{GroupEntry, GroupRecord};

    use crate::ground_truth::group::GroupTruth;
    use crate::invariant::{Report, deleted_below, is_exempt, was_lost_while_exempt};
    use crate::world::World;

    /// Checks the commits that were written to the partition `id`. `truth` is the simulation's own list of the
    /// acknowledged ones.
    pub(super) fn check(world: &World, truth: &GroupTruth, id: TopicPartition, report: &mut Report) {
        // Other topics are skipped at once: going through all commits for every partition would take quadratic time.
        if world.cluster.metadata().and_then(|image| image.topic_ids.get(CoordinatorType::Group.topic()))
            != Some(&id.topic)
        {
            return;
        }
        // The coordinator is the partition's leader, once that broker has taken up the role and accepts requests.
        let Some((leader, log)) = world.cluster.leaders_log(id) else { return };
        for ((group, partition), commit) in
            truth.acknowledged.iter().filter(|(_, commit)| commit.offsets_partition == id)
        {
            let is_in_log = log.batch_at(commit.offset).is_some_and(|batch| batch.leader_epoch == commit.leader_epoch);
            // While the coordinator loads the partition, it has no state (shard) for it that could be checked.
            let is_served = world.cluster.group_shard(id).is_none_or(|shard| {
                let stored = shard.latest.groups.get(group).and_then(|group| group.offsets.get(partition));
                // Both are offsets in `__consumer_offsets`: the coordinator has this commit's record or a later one.
                stored.is_some_and(|stored| stored.record >= commit.offset)
            });
            let is_tombstone = |record: &GroupRecord| {
                record.group == *group && matches!(&record.entry, GroupEntry::Offset(of, None) if of == partition)
            };
            let was_deleted = || {
                commit.offset < deleted_below(world, id)
                    || log.batches_from(commit.offset).any(|batch| batch.group_records().iter().any(is_tombstone))
            };
            let holds = (is_in_log && is_served)
                || was_deleted()
                || is_exempt(world, id)
                || was_lost_while_exempt(world, id, commit.offset, commit.leader_epoch);
            report.expect(holds, &[leader], &[("offset", commit.offset.0)]);
        }
    }
}
