//! The short time after the controller has removed what held writes up, while brokers and producers have yet to hear of it.

use replication::base::time::Micros;
use simulation::world::World;
use view::problem::Problem;
use view::problem::ProblemKind::{DeadFollower, DeadLeader, UnderMinIsr};
use view::problem::fault::FaultKind;
use view::problem::wait::Obstacle;

use crate::narration::situation::Situation;
use crate::problem::silence;

/// A producer finds a new leader, and clears its backlog, within this time.
const SWITCH_TIME: Micros = Micros(4_000_000);

/// Whether the obstacle of a wait is gone already. The wait's details then change too quickly to be read.
pub fn is_clearing(situation: &Situation<'_>, problem: &Problem) -> bool {
    let has = |kind| situation.problems.of_kind(kind).is_some();
    let short = situation.problems.of_kind(UnderMinIsr).map_or(&[][..], |it| &it.partitions);
    let is_after_failover =
        problem.causes.iter().all(|fault| fault.kind == FaultKind::Down) && is_switching(situation.world());
    // A producer that is waiting for a broker without power may go on doing so for a minute.
    if problem.processes.iter().any(|client| silence::holding_up(situation.cluster(), *client).is_some()) {
        return false;
    }
    match problem.obstacle() {
        Some(Obstacle::TooFewReplicas) => !problem.partitions.iter().any(|id| short.contains(id)),
        Some(Obstacle::Follower) => is_after_failover && !has(DeadFollower) && !has(DeadLeader),
        Some(Obstacle::FormerLeader | Obstacle::LeaderNotReady) => is_after_failover && !has(DeadLeader),
        Some(Obstacle::None) => is_aftermath(problem),
        _ => false,
    }
}

/// Whether writes wait only because the producer is still on its way from a leader that is down to the next one.
pub fn is_aftermath(problem: &Problem) -> bool {
    matches!(problem.obstacle(), Some(Obstacle::FormerLeader | Obstacle::LeaderNotReady | Obstacle::None))
        && problem.causes.iter().all(|fault| fault.kind == FaultKind::Down)
}

/// Whether a leader has been elected so recently that producers may not know it yet.
pub fn is_switching(world: &World) -> bool {
    has_elected_within(world, SWITCH_TIME)
}

pub fn has_elected_within(world: &World, time: Micros) -> bool {
    let mut elections = world.truth.partitions.values().filter_map(|partition| partition.leaderships.last());
    elections.any(|it| it.leader.is_some() && world.cluster.now.since(it.at) < time)
}
