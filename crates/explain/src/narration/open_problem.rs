//! An open problem, as both the module that finds its fact and the rules that choose among those see it.

use replication::base::id::TopicPartition;
use view::problem::Problem;
use view::problem::ProblemKind::{Blocked, DeadLeader, Offline};
use view::problem::wait::Obstacle;

/// What the rules have to know about an open problem.
#[derive(Clone, Debug)]
pub struct Outage {
    pub problem: Problem,
    /// With the other waits that its sentence counts.
    pub merged: Option<Problem>,
    /// Its obstacle is gone, and only a backlog remains.
    pub is_clearing: bool,
    /// A leader or an ISR has changed since the act.
    pub follows_change: bool,
    /// The user's record has waited longest.
    pub is_users_wait: bool,
    /// It affects no partition but that of the user's record.
    pub is_in_records_partition: bool,
    /// It is a halt since the act, which has its own fact. Or it is an ISR that was too small before the act, and would
    /// read as the cause of failed sends that it can't have failed.
    pub is_withheld: bool,
    /// Since before the act, too few replicas are in sync, or that keeps another producer waiting.
    pub is_reminder: bool,
    pub predates_previous_act: bool,
}

/// Whether a problem's sentence stands for the pause of this partition's leader.
pub fn names_pause(problem: &Problem, id: TopicPartition) -> bool {
    (problem.kind == Blocked || problem.obstacle() == Some(Obstacle::Leader)) && problem.partitions.contains(&id)
}

/// Whether the `graver` problem says that none of the other's partitions has a working leader.
pub fn explains_missing_leader(graver: &Problem, other: &Problem) -> bool {
    matches!(graver.kind, Offline | DeadLeader) && other.partitions.iter().all(|id| graver.partitions.contains(id))
}
