//! The invariants of the controller quorum. They are not checked once a static voter has lost its disk.
//!
//! A *static* voter is listed in `controller.quorum.voters`. On an empty disk it may vote twice in one epoch.

use replication::base::id::NodeId;
use replication::base::raft::{METADATA_PARTITION, majority};

use super::{CHECKS, Check, Invariant, Report};
use crate::cluster::Cluster;
use crate::queries::image_of;
use crate::raft::Quorum;

pub const ONE_LEADER: Invariant = Invariant {
    code: "Q-01",
    statement: "an epoch of the controller quorum has at most one leader",
    source: "QuorumState; KIP-595",
    check: Check::Quorum(one_leader),
    exercised_when: "the quorum has elected a second leader",
    is_exercised: |world, _| world.cluster.quorum.as_ref().is_some_and(|quorum| quorum.leaders.len() > 1),
};

pub const COMMITTED_IS_KEPT: Invariant = Invariant {
    code: "Q-02",
    statement: "every later leader of the quorum has all committed metadata records",
    source: "KafkaRaftClient.handleVoteRequest; KIP-595",
    check: Check::Quorum(committed_is_kept),
    exercised_when: "another controller than the first has committed records",
    is_exercised: |world, _| {
        world.cluster.quorum.as_ref().is_some_and(|quorum| quorum.committed_by != quorum.setup.first_leader)
    },
};

pub const COMMITTED_IS_ON_A_MAJORITY: Invariant = Invariant {
    code: "Q-03",
    statement: "committed metadata records have reached the disks of a majority of the voters",
    source: "LeaderState.maybeUpdateHighWatermark; KIP-595",
    check: Check::Quorum(committed_is_on_a_majority),
    exercised_when: "the quorum has lost its majority",
    is_exercised: |world, _| world.cluster.quorum.is_some() && !world.cluster.has_majority(),
};

pub const APPLIED_IS_COMMITTED: Invariant = Invariant {
    code: "Q-04",
    statement: "no broker or standby controller applies a metadata record before it is committed",
    source: "KafkaRaftClient.updateListenersProgress; KIP-631",
    check: Check::Quorum(applied_is_committed),
    exercised_when: "a controller holds records that are not committed",
    is_exercised: |world, _| {
        world.cluster.quorum.is_some()
            && world.cluster.controllers().any(|id| !world.cluster.uncommitted(id).is_empty())
    },
};

pub(super) fn check(cluster: &Cluster, report: &mut Report) {
    let Some(quorum) = cluster.quorum.as_ref().filter(|quorum| !quorum.static_voter_lost_disk) else { return };
    report.partition = Some(METADATA_PARTITION);
    for invariant in &CHECKS {
        if let Check::Quorum(check) = invariant.check {
            report.invariant = invariant.code;
            check(cluster, quorum, report);
        }
    }
}

fn one_leader(_: &Cluster, quorum: &Quorum, report: &mut Report) {
    // `leaders` lists the winner of each election by epoch, so two winners of one epoch are adjacent.
    if let Some([(epoch, other), (_, leader)]) =
        quorum.leaders.array_windows().find(|[(epoch, _), (next_epoch, _)]| epoch == next_epoch)
    {
        report.violation(
            &[],
            &[("epoch", epoch.0.into()), ("leader", leader.0.into()), ("other_leader", other.0.into())],
        );
    }
}

fn committed_is_kept(cluster: &Cluster, quorum: &Quorum, report: &mut Report) {
    if let Some(offset) = quorum.rewritten_from {
        report.violation(&[], &[("replaced_from", offset)]);
    }
    let committed = quorum.committed.end();
    for id in cluster.controllers() {
        let Some(stored) = cluster.raft_disk(NodeId::Controller(id)) else { continue };
        if stored.election.leader == Some(id) && stored.election.epoch > committed.epoch {
            // The offset up to which this leader's log agrees with the committed one.
            let common_end = stored.log.common_end(&quorum.committed);
            report.expect(
                common_end == committed.offset,
                &[],
                &[("leader", id.0.into()), ("has", common_end), ("committed", committed.offset)],
            );
        }
    }
}

fn committed_is_on_a_majority(cluster: &Cluster, quorum: &Quorum, report: &mut Report) {
    let committed = quorum.committed.end_offset();
    // A replaced disk (directory id above 0) counts too, because its predecessor may have had the records.
    let may_have = |id: &_| {
        cluster.slot(NodeId::Controller(*id)).is_some_and(|slot| {
            slot.disk.directory().0 > 0
                || slot.disk.raft.iter().any(|stored| stored.log.common_end(&quorum.committed) == committed)
        })
    };
    // Removing a voter takes effect before it is committed, so the committing set may have been one voter smaller.
    let voters =
        quorum.committed.last_voters.as_ref().map_or(quorum.setup.voters.len(), |(_, voters)| voters.len() - 1);
    let copies = cluster.controllers().filter(may_have).count();
    report.expect(
        committed == 0 || copies >= majority(voters),
        &[],
        &[("committed", committed), ("copies", copies as i64)],
    );
}

fn applied_is_committed(cluster: &Cluster, quorum: &Quorum, report: &mut Report) {
    let committed = quorum.committed.end_offset();
    for (node, slot) in &cluster.slots {
        let applied = slot.node().and_then(image_of).map_or(0, |image| image.end_offset);
        let is_active = || node.controller().and_then(|id| cluster.member(id)).is_some_and(|member| member.is_active);
        report.expect(
            applied <= committed || is_active(),
            node.broker().as_slice(),
            &[("applied", applied), ("committed", committed)],
        );
    }
}
