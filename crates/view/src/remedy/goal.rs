//! The problems that a remedy has to end, and whether they have ended in a trial.

use std::cell::LazyCell;

use replication::base::id::{BrokerId, NodeId, TopicPartition};
use replication::base::set::Set;
use replication::log::metadata_record::PartitionRegistration;
use replication::quorum::image::MetadataImage;
use simulation::cluster::Cluster;
use simulation::world::World;

use crate::problem::delay::{self, Delay};
use crate::problem::fault::{Fault, Faults};
use crate::problem::wait::{Obstacle, is_way_clear};
use crate::problem::{Problem, ProblemKind, Problems, add_new, open_problems};

#[derive(Clone, PartialEq, Debug)]
pub struct Goal(Vec<Problem>);

/// How Kafka ends a problem by itself.
#[derive(Clone, PartialEq, Debug)]
pub enum Recovery {
    LogsRecovered(Set<BrokerId>),
    ControllerElected,
    Elected(Set<BrokerId>),
    LeftIsr(Set<BrokerId>),
    JoinedIsr(Set<BrokerId>),
}

impl Goal {
    pub fn of(problem: &Problem) -> Goal {
        Goal(vec![problem.clone()])
    }

    /// All outages together, or without one the worst problem that a fault causes. No act creates an internal topic.
    pub fn of_cluster(problems: &Problems) -> Option<Goal> {
        let outages = problems.outages().filter(|it| !it.kind.is_wait() && it.kind != ProblemKind::NoInternalTopic);
        let mut all = Vec::from_iter(outages.cloned());
        all.extend(Problem::merged(problems.open().filter(|it| it.kind.is_wait())));
        if all.is_empty() {
            let worst = problems.open().find(|it| !it.causes.is_empty())?;
            all.extend(Problem::merged(problems.open().filter(|it| it.kind == worst.kind)));
        }
        Some(Goal(all))
    }

    /// Whether reaching this goal ends a problem. A write that has only just begun to wait is not among the cluster's
    /// problems yet, but its causes are.
    pub fn covers(&self, problem: &Problem) -> bool {
        let causes = self.causes();
        let is_wait = problem.kind.is_wait() && (!problem.causes.is_empty() || self.has(ProblemKind::is_wait));
        (is_wait || self.has(|kind| kind == problem.kind)) && problem.causes.iter().all(|it| causes.contains(it))
    }

    pub(super) fn causes(&self) -> Vec<Fault> {
        let mut all = Vec::new();
        add_new(&mut all, self.0.iter().flat_map(|problem| &problem.causes));
        all
    }

    pub(super) fn has(&self, is_wanted: impl Fn(ProblemKind) -> bool) -> bool {
        self.0.iter().any(|problem| is_wanted(problem.kind))
    }

    pub(super) fn partitions(&self) -> impl Iterator<Item = TopicPartition> {
        self.0.iter().flat_map(|problem| &problem.partitions).copied()
    }

    pub(super) fn delays(&self, cluster: &Cluster) -> Vec<Delay> {
        self.0.iter().flat_map(|problem| delay::behind(problem, cluster)).collect()
    }

    /// The partitions of its problems of one kind.
    pub(super) fn partitions_with(&self, kind: ProblemKind) -> Vec<TopicPartition> {
        self.0.iter().filter(|problem| problem.kind == kind).flat_map(|problem| &problem.partitions).copied().collect()
    }

    /// The part of it in which faults keep partitions of the user's topics below `min.insync.replicas`.
    pub(super) fn below_minimum(&self, image: &MetadataImage) -> Goal {
        let mut all = self.0.clone();
        all.retain_mut(|it| {
            it.partitions = it.partitions_at_fault().filter(|id| image.is_user_topic(id.topic)).collect();
            let has_too_few = it.wait().is_some_and(|wait| wait.obstacle == Obstacle::TooFewReplicas);
            (has_too_few || it.kind == ProblemKind::UnderMinIsr) && !it.causes.is_empty()
        });
        Goal(all)
    }

    /// Whether both have the same remedy. It doesn't matter which records happen to be waiting.
    pub(super) fn is_like(&self, other: &Goal) -> bool {
        let is_alike = |(one, other): (&Problem, &Problem)| {
            let is_of_same_writes = one.kind.is_wait() && other.kind.is_wait() && one.processes == other.processes;
            (is_of_same_writes || (one.kind, &one.partitions) == (other.kind, &other.partitions))
                && one.causes.len() == other.causes.len()
                && one.causes.iter().all(|fault| other.causes.contains(fault))
        };
        self.0.len() == other.0.len() && self.0.iter().zip(&other.0).all(is_alike)
    }

    /// A missing replica stays missing for as long as its fault lasts, whereas Kafka works around a dead leader.
    pub(super) fn may_end_by_itself(&self) -> bool {
        use ProblemKind::*;
        self.0.iter().all(|it| match it.kind {
            Halted | UnderMinIsr | UnderReplicated | Fault => it.causes.is_empty(),
            kind => kind != StuckReassignment,
        })
    }

    /// `faults` are those of the world `before` the trial.
    pub(super) fn is_reached(&self, before: &World, faults: &Faults, world: &World) -> bool {
        let faults = LazyCell::new(|| faults.later(world));
        let is_clear = |problem: &Problem| is_way_clear(world, &faults, problem);
        self.0.iter().all(|problem| has_resumed(problem, before, world, is_clear)) && {
            let open = open_problems(world, &faults);
            !self.0.iter().any(|problem| open.iter().any(|later| continues(problem, later)))
        }
    }

    /// The main change that has led to the goal.
    pub(super) fn recovery(&self, before: &Cluster, after: &Cluster) -> Option<Recovery> {
        type Record = PartitionRegistration;
        let brokers = |has_changed: &dyn Fn(&BrokerId, &Record, &Record) -> bool| {
            let both = self.partitions().filter_map(|id| before.registration(id).zip(after.registration(id)));
            let changed = both.flat_map(|(old, new)| new.replicas.iter().filter(move |id| has_changed(id, old, new)));
            Some(Set::from_iter(changed.copied())).filter(|all| !all.is_empty())
        };
        let recovered = brokers(&|id, _, new| before.log_recovery(*id).is_some() && new.isr.contains(id));
        let elected = brokers(&|id, old, new| new.leader == Some(*id) && new.leader_epoch != old.leader_epoch);
        let left = brokers(&|id, old, new| old.isr.contains(id) && !new.isr.contains(id));
        let joined = brokers(&|id, old, new| !old.isr.contains(id) && new.isr.contains(id));
        // The ISR may change meanwhile, but that doesn't help a producer which is still talking to a former leader.
        let needs_isr = self.0.iter().any(|it| it.wait().is_none_or(|wait| wait.obstacle != Obstacle::FormerLeader));
        (recovered.map(Recovery::LogsRecovered))
            .or(elected.map(Recovery::Elected))
            .or(left.map(Recovery::LeftIsr).or(joined.map(Recovery::JoinedIsr)).filter(|_| needs_isr))
            .or(self.has(|kind| kind == ProblemKind::NoController).then_some(Recovery::ControllerElected))
    }
}

/// Whether the thing that a problem had stopped is working again.
fn has_resumed(problem: &Problem, before: &World, world: &World, is_clear: impl Fn(&Problem) -> bool) -> bool {
    let high_watermark = |world: &World, id: &_| Some(world.cluster.acting_leader(*id)?.1.high_watermark);
    let Some(wait) = problem.wait() else {
        let needs_leader = matches!(problem.kind, ProblemKind::Offline | ProblemKind::DeadLeader);
        return !needs_leader || problem.partitions.iter().all(|id| high_watermark(world, id).is_some());
    };
    // A wait also ends when its producer gives up, which is no remedy unless later records get through, or would.
    let mut failures =
        world.truth.causes.failed_sends.iter().rev().take_while(|it| it.when.step > before.cluster.steps);
    let has_committed_more = !problem.partitions.is_empty()
        && problem.partitions.iter().all(|id| high_watermark(world, id) > high_watermark(before, id));
    world.truth.record(wait.oldest).is_some_and(|(_, batch)| batch.is_some_and(|it| it.result.is_some()))
        && (has_committed_more
            || !failures.any(|it| is_affected(problem, NodeId::Client(it.first.producer), it.partition))
            || is_clear(problem))
}

fn is_affected(wait: &Problem, producer: NodeId, partition: Option<TopicPartition>) -> bool {
    wait.processes.contains(&producer)
        && partition.is_none_or(|id| wait.partitions.is_empty() || wait.partitions.contains(&id))
}

/// A problem is not over if it has only turned into a worse one.
fn continues(problem: &Problem, later: &Problem) -> bool {
    use ProblemKind::*;
    let shares_partition = later.partitions.iter().any(|id| problem.partitions.contains(id));
    let is_backlog = |it: &Problem| it.wait().is_some_and(|wait| wait.obstacle == Obstacle::None);
    match problem.kind {
        // Once the obstacle is gone, writes are flowing again, even if the producer needs time to catch up.
        Rejected | Stalled if is_backlog(later) && !is_backlog(problem) => false,
        Rejected | Stalled => {
            let is_elsewhere = !problem.partitions.is_empty() && !later.partitions.is_empty() && !shares_partition;
            later.kind.is_wait() && problem.processes.contains(&later.processes[0]) && !is_elsewhere
        }
        Offline | DeadLeader => matches!(later.kind, Offline | DeadLeader) && shares_partition,
        StuckReassignment => later.kind == problem.kind && shares_partition,
        UnderMinIsr | DeadFollower | Blocked | UnderReplicated => {
            (later.kind == problem.kind || matches!(later.kind, Offline | UnderMinIsr)) && shares_partition
        }
        Halted | Fault => {
            later.kind == problem.kind && problem.causes.iter().any(|it| it.lives_on_in(&later.causes[0]))
        }
        _ => later.kind == problem.kind,
    }
}
