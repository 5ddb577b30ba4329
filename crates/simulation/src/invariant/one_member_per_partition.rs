//! Invariant I-41 (docs/invariants.md): a coordinator never has one partition assigned to two members.
//!
//! A consumer that the group has removed may keep reading until it finds out. The fuzzer checks that every partition
//! has exactly one consumer once the faults are healed.
//!
//! Not checked while replicas hold different records at reused offsets (`Gaps::reused_offsets`): one of them can lack
//! the removal of a member and have the assignment of its successor. Source: ConsumerGroup.addPartitionEpochs.

use super::{Check, Invariant};

pub const INVARIANT: Invariant = Invariant {
    code: "I-41",
    statement: "no two members of a group hold the same partition",
    source: "CurrentAssignmentBuilder, RangeAssignor; KIP-848",
    check: Check::State(|world, partition, report| {
        if world.truth.groups.is_some() && !world.truth.gaps(partition).reused_offsets {
            group::check(world, partition, report);
        }
    }),
    exercised_when: "two members of a group hold partitions",
    is_exercised: |world, partition| world.truth.groups.is_some() && group::is_exercised(world, partition),
};

/// Its functions are not inlined, which keeps them out of the code that runs without groups.
mod group {
    use replication::base::id::{NamedPartition, TopicPartition};
    use replication::base::sort::sort;
    use replication::broker::group::store::Membership;

    use crate::invariant::Report;
    use crate::world::World;

    /// For each group of this partition of `__consumer_offsets`: what each member holds.
    fn assignments(world: &World, id: TopicPartition) -> impl Iterator<Item = Vec<Vec<&NamedPartition>>> {
        let groups = world.cluster.group_shard(id).into_iter().flat_map(|shard| shard.latest.groups.values());
        groups.map(|group| match &group.membership {
            Membership::Classic(group) => {
                group.members.values().map(|member| member.assignment.iter().collect()).collect()
            }
            Membership::Consumer(group) => {
                let members = group.members.values().map(|member| &member.current);
                members.map(|current| current.assigned.keys().chain(current.revoking.keys()).collect()).collect()
            }
        })
    }

    #[inline(never)]
    pub(super) fn check(world: &World, id: TopicPartition, report: &mut Report) {
        for members in assignments(world, id) {
            let mut held = members.concat();
            sort(&mut held);
            for pair in held.windows(2) {
                report.expect(pair[0] != pair[1], &[], &[("partition", pair[0].partition.into())]);
            }
        }
    }

    #[inline(never)]
    pub(super) fn is_exercised(world: &World, id: TopicPartition) -> bool {
        assignments(world, id).any(|members| members.iter().filter(|held| !held.is_empty()).count() >= 2)
    }
}
