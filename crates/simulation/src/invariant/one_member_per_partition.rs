//! Invariant I-41 (docs/reference/invariants.md): a coordinator never has one partition assigned to two members.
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

mod group {
    use replication::base::group::MemberId;
    use replication::base::id::{NamedPartition, TopicPartition};
    use replication::base::sort::sort_by_key;
    use replication::broker::group::store::{Group, Membership};

    use crate::invariant::Report;
    use crate::world::World;

    fn groups(world: &World, id: TopicPartition) -> impl Iterator<Item = &Group> {
        world.cluster.group_shard(id).into_iter().flat_map(|shard| shard.latest.groups.values())
    }

    /// Every partition that a member holds, with that member, ordered by member. One held twice is listed twice.
    fn holdings(group: &Group) -> Vec<(&NamedPartition, MemberId)> {
        let mut held = Vec::new();
        match &group.membership {
            Membership::Classic(group) => {
                for (id, member) in &group.members {
                    for partition in &member.assignment {
                        held.push((partition, *id));
                    }
                }
            }
            Membership::Consumer(group) => {
                for (id, member) in &group.members {
                    for partitions in [&member.current.assigned, &member.current.revoking] {
                        for partition in partitions.keys() {
                            held.push((partition, *id));
                        }
                    }
                }
            }
        }
        held
    }

    pub(super) fn check(world: &World, id: TopicPartition, report: &mut Report) {
        for group in groups(world, id) {
            let mut held = holdings(group);
            sort_by_key(&mut held, |(partition, _)| *partition);
            for [(one, _), (next, _)] in held.array_windows() {
                report.expect(one != next, &[], &[("partition", one.partition.into())]);
            }
        }
    }

    pub(super) fn is_exercised(world: &World, id: TopicPartition) -> bool {
        groups(world, id).any(|group| holdings(group).array_windows().any(|[(_, one), (_, next)]| one != next))
    }
}
