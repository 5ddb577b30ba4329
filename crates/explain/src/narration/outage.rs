//! The open problems as facts. Every problem that keeps records from being written or committed is an outage here, so
//! too few in-sync replicas are one too.

use std::borrow::Cow;

use replication::base::id::{BrokerId, NodeId, TopicPartition};
use replication::base::rule::Rule;
use replication::base::sort::sort_by_key;
use replication::base::time::Micros;
use scenario::language::sign::Sign::{Controller, Isr};
use simulation::cluster::End;
use simulation::world::World;
use view::board::ProcessState;
use view::event::consequence::Kind::{Created, Elected, JoinedIsr, Leaderless, LeftIsr};
use view::name;
use view::problem::Problem;
use view::problem::ProblemKind::{self, *};
use view::problem::fault::{Fault, FaultKind};
use view::problem::wait::Obstacle;

use super::claim::{Act, Claim, Partition, Quorum, Record, Restart, Shared, Statement, Traffic};
use super::fact::{Fact, Lesson, Role};
use super::situation::Situation;
use super::{election, isr, placement, rack, wait};
use crate::problem;

/// A producer finds a new leader, and clears its backlog, within this time.
const SWITCH_TIME: Micros = Micros(4_000_000);

/// The outages that the `earlier` facts don't tell. If those have no outcome, a lesser problem takes its place.
pub fn facts(situation: &Situation<'_>, earlier: &[Fact]) -> Vec<Fact> {
    let has_harm = earlier.iter().any(|it| it.role == Role::Harm);
    let outcome = earlier.iter().find(|it| it.role == Role::Outcome);
    let (mut all, mut worse, mut passing) = (Vec::<Fact>::new(), Vec::<Cow<'_, Problem>>::new(), None);
    for problem in situation.problems.open().filter(|it| it.kind.harms_writes()) {
        // `record::progress` says that the user's record is being retried.
        let is_passing = is_passing(situation, problem);
        let is_users_retry = is_passing && problem.records == 1 && is_users_wait(situation, problem);
        if is_users_retry || is_implied(problem, &worse) {
            continue;
        }
        // Beside a harm, the outcome may not be in the headline.
        let is_told = outcome.is_some_and(|it| !has_harm && tells(situation, it, problem))
            || problem.kind == Halted && problem.since.0 >= situation.act.from.time;
        match (is_told, is_passing) {
            // The user's record speaks only for its own partition.
            (true, _) => {
                worse.extend((problem.obstacle() != Some(Obstacle::TooFewReplicas)).then_some(Cow::Borrowed(problem)))
            }
            (_, true) => passing = passing.or(Some(problem)),
            _ if outcome.is_some_and(|it| is_old_news(situation, it, problem)) => worse.push(Cow::Borrowed(problem)),
            _ => {
                let problem = with_other_waits(situation, problem, &worse);
                all.push(fact(situation, &problem, outcome, has_harm));
                worse.push(problem);
            }
        }
    }
    all.extend(paused_leaders(situation, &worse));
    all.iter_mut().skip(1).for_each(|it| it.role = Role::Secondary);
    // If they don't all fit, a wait is the one to leave out, because the tally shows it too.
    sort_by_key(&mut all, |it| it.says.claim == Claim::Problem(Stalled));
    // Beside another outage, that writes are waiting is no news.
    if all.is_empty()
        && let Some(problem) = passing
        && outcome.is_none_or(|it| has_cleared_the_way(situation, it))
    {
        let says = say!(Traffic::StillWaiting, adverb = whose_wait(situation, problem));
        let role = if has_harm { Role::Aside } else { Role::Secondary };
        all.push(Fact { rule: Some(say!(Rule::Backlog)), ..Fact::new(role, says) });
    }
    if all.is_empty() && outcome.is_none() {
        let lesser = situation.problems.open().next().filter(|it| !it.kind.harms_writes());
        all.extend(lesser.map(|it| Fact { role: Role::Health, ..fact(situation, it, None, has_harm) }));
    }
    all
}

/// Whether the reader has been reminded already that too few replicas are in sync, or that this keeps another producer
/// waiting. The reminder goes with the opening caption of the first act after the problem began. From then on, the
/// picture shows it.
fn is_old_news(situation: &Situation<'_>, outcome: &Fact, problem: &Problem) -> bool {
    let holds_up_others =
        problem.obstacle() == Some(Obstacle::TooFewReplicas) && whose_wait(situation, problem).is_some();
    let previous_press = situation.acts.newest_first().find(|act| act.from.time < situation.act.from.time);
    let is_opening = matches!(
        outcome.says.claim,
        Claim::Act(_)
            | Claim::Restart(Restart::Back | Restart::AreBack)
            | Claim::Record(Record::LooksForLeader | Record::SetsOut)
            | Claim::Traffic(Traffic::Acks)
    );
    (problem.kind == UnderMinIsr || holds_up_others)
        && predates_act(situation, problem)
        && (!is_opening || previous_press.is_some_and(|act| act.from.time > problem.since.0))
}

/// Whether the outcome is the election or the change of an ISR that will end a wait. Only that caption has to say that
/// the writes haven't caught up with it yet.
fn has_cleared_the_way(situation: &Situation<'_>, outcome: &Fact) -> bool {
    !matches!(outcome.says.claim, Claim::Record(_) | Claim::Act(_))
        && situation.consequences.iter().any(|it| matches!(it.kind, Elected | JoinedIsr | LeftIsr))
}

/// A caption has one sentence about waiting writes, so that must count the partitions with other obstacles too. A wait
/// for more in-sync replicas stays apart, because its sentence also says that there are too few.
fn with_other_waits<'a>(situation: &Situation<'_>, first: &'a Problem, worse: &[Cow<'_, Problem>]) -> Cow<'a, Problem> {
    let can_join = |it: &Problem| it.kind == Stalled && it.obstacle() != Some(Obstacle::TooFewReplicas);
    let others = Vec::from_iter(situation.problems.open().filter(|it| {
        can_join(first)
            && can_join(it)
            && it.partitions.iter().any(|id| !first.partitions.contains(id))
            && whose_wait(situation, it) == whose_wait(situation, first)
            && !is_passing(situation, it)
            && !is_implied(it, worse)
    }));
    let merged = if others.is_empty() { None } else { Problem::merged([first].into_iter().chain(others)) };
    merged.map_or(Cow::Borrowed(first), Cow::Owned)
}

/// The partitions whose leader is paused, unless the problems that are `told` name that cause for all of them.
fn paused_leaders(situation: &Situation<'_>, told: &[Cow<'_, Problem>]) -> Option<Fact> {
    let is_paused = |id: BrokerId| situation.broker_state(id.0) == ProcessState::Paused;
    let all =
        Vec::from_iter(situation.user_partitions().into_iter().filter(|(_, it)| it.leader.is_some_and(is_paused)));
    let names_pause = |it: &Problem| it.kind == Blocked || it.obstacle() == Some(Obstacle::Leader);
    let (id, _) = all.iter().find(|(id, _)| !told.iter().any(|it| names_pause(it) && it.partitions.contains(id)))?;
    let name = situation.partition_name(*id);
    let says = say!(Partition::LeaderPaused, count = all.len(), partition = situation.name_if_needed(&name));
    Some(Fact::new(Role::Outage, says).in_partition(&name))
}

/// Whether a reader who knows of the `worse` problems has no need to be told of this one.
fn is_implied(problem: &Problem, worse: &[Cow<'_, Problem>]) -> bool {
    match problem.kind {
        Blocked => problem.partitions.iter().all(|id| worse.iter().any(|it| it.partitions.contains(id))),
        _ => worse.iter().any(|other| follows_from(problem, other)),
    }
}

fn follows_from(problem: &Problem, worse: &Problem) -> bool {
    let is_covered = || problem.partitions.iter().all(|id| worse.partitions.contains(id));
    let lacks_leader = matches!(worse.kind, Offline | DeadLeader) && is_covered();
    match problem.kind {
        Rejected | Stalled => lacks_leader || worse.kind.is_wait() || problem::follows_from(problem, worse),
        UnderMinIsr => lacks_leader || worse.obstacle() == Some(Obstacle::TooFewReplicas),
        DeadFollower => !worse.partitions.is_empty(),
        _ => false,
    }
}

/// Whether the outcome is about this outage already.
fn tells(situation: &Situation<'_>, outcome: &Fact, problem: &Problem) -> bool {
    let is_in_own_partition =
        problem.partitions.iter().all(|id| outcome.partition.as_ref() == Some(&situation.partition_name(*id)));
    match (outcome.says.claim, problem.kind) {
        (Claim::Quorum(claim), NoController) => {
            !matches!(claim, Quorum::ControllerActive | Quorum::ControllerActiveAgain)
        }
        (Claim::Partition(Partition::Unnoticed), DeadFollower) => true,
        (Claim::Record(Record::NoLeaderForRecord), Offline | DeadLeader) => is_in_own_partition,
        (Claim::Record(Record::Refused), UnderMinIsr | Rejected) => is_in_own_partition,
        (Claim::Record(_), Rejected | Stalled) => is_users_wait(situation, problem),
        // The record's reasons name the follower as soon as the leader is waiting for it.
        (Claim::Record(_), DeadFollower | Blocked) => is_in_own_partition,
        _ => false,
    }
}

fn is_users_wait(situation: &Situation<'_>, problem: &Problem) -> bool {
    situation.single_record().zip(problem.wait()).is_some_and(|(record, wait)| wait.oldest == record.id)
}

/// Whether the controller has removed the obstacle of a wait, and only the brokers and the producer have yet to learn
/// that. The details then change too quickly to be read.
fn is_passing(situation: &Situation<'_>, problem: &Problem) -> bool {
    let has = |kind| situation.problems.of_kind(kind).is_some();
    let short = situation.problems.of_kind(UnderMinIsr).map_or(&[][..], |it| &it.partitions);
    let is_after_failover =
        problem.causes.iter().all(|fault| fault.kind == FaultKind::Down) && is_switching(situation.world());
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

fn fact(situation: &Situation<'_>, problem: &Problem, outcome: Option<&Fact>, has_harm: bool) -> Fact {
    let (world, count) = (situation.world(), problem.partitions.len());
    let only = if let [id] = problem.partitions[..] { Some(id) } else { None };
    let name = only.map(|id| situation.partition_name(id));
    let partition = name.as_ref().and_then(|name| situation.name_if_needed(name));
    // "Still" keeps an outage that was there before from reading as the act's result.
    let is_old = outcome.is_some() && predates_act(situation, problem);
    let adverb = whose_wait(situation, problem).or(is_old.then_some("still"));
    let is_crash = |it: &Fact| matches!(it.says.claim, Claim::Act(Act::CrashedLeader | Act::Crash));
    let has_crashed_it = outcome.is_some_and(|it| is_crash(it) && it.partition == name);
    let has_stale_leader = |id| world.cluster.brokers().any(|(broker, _)| world.cluster.leading(broker, id).is_some());
    let says = match problem.kind {
        Offline if !is_old && only.is_some_and(|id| !has_stale_leader(id)) => say!(Partition::Leaderless, partition),
        DeadLeader if count == 1 && has_crashed_it && !has_harm => say!(Partition::NoNewLeader),
        DeadFollower => isr::unnoticed(situation, problem),
        UnderMinIsr => {
            let internal = problem::count_internal(&world.cluster, &problem.partitions);
            say!(Partition::UnderMinIsr, count, internal, partition, adverb)
        }
        kind => Statement::new(Claim::Problem(kind), problem::sentence(world, problem, None, adverb)),
    };
    let of_rack = rack::placement(situation).map(|it| it.says);
    let mut why = Vec::from_iter(of_rack.or_else(|| placement::cause(situation, only?)));
    why.extend(reasons(situation, problem, only));
    let has_own_cause = matches!(problem.kind, Halted | ProblemKind::Fault | DeadFollower);
    let faults = (outcome.is_none() && !has_own_cause)
        .then(|| problem::causes(world, &faults_behind(situation, problem)))
        .flatten();
    let lesson =
        faults.map(|it| Lesson { headline: vec![Statement::new(Shared::Faults, it), says.clone()], why: why.clone() });
    let is_explained = !problem.causes.is_empty() && problem.causes.iter().all(|it| situation.has_caused(it));
    if !is_explained && !has_own_cause {
        why.extend(problem::cause(world, problem).map(|it| Statement::new(Shared::Cause, it)));
    }
    let has_no_room = outcome.is_some_and(|it| it.keeps_text || it.says.claim == Claim::Record(Record::Refused));
    // The sentence about too few replicas has its reason in it, and the reader has seen the details before the act.
    let is_known = is_old && (problem.kind == UnderMinIsr || problem.obstacle() == Some(Obstacle::TooFewReplicas));
    if has_no_room || is_known {
        why.clear();
    }
    let waits = matches!(problem.kind, DeadLeader | DeadFollower) && situation.has_controller();
    let signs: &[_] = match problem.kind {
        Offline | DeadLeader => &[Controller],
        DeadFollower => &[Isr, Controller],
        UnderMinIsr => &[Isr],
        _ => &[],
    };
    Fact { why, lesson, waits, partition: name, ..Fact::new(Role::Outage, says) }.with_signs(signs)
}

/// A problem is dated by its oldest fault or record, but an election, a smaller ISR or a higher minimum since then makes it
/// a new one.
fn predates_act(situation: &Situation<'_>, problem: &Problem) -> bool {
    let all = situation.consequences.iter().filter(|it| matches!(it.kind, Created | Elected | Leaderless | LeftIsr));
    let has_higher_minimum = |id: &TopicPartition| {
        situation.world().truth.partitions.get(id).is_some_and(|it| it.min_isr_raised_in > situation.act.from.position)
    };
    problem.since.0 <= situation.act.from.time
        && !problem.partitions.iter().any(has_higher_minimum)
        && !problem.causes.iter().any(|it| situation.has_caused(it))
        && !all.filter_map(|it| it.partition).any(|id| problem.partitions.contains(&id))
}

/// The causes of a problem. Brokers that are down are named together, or the others would seem to be running.
fn faults_behind(situation: &Situation<'_>, problem: &Problem) -> Vec<Fault> {
    let is_down = |fault: &Fault| fault.kind == FaultKind::Down && fault.nodes[0].broker().is_some();
    let has_one_down = problem.causes.iter().any(is_down);
    let all = situation.problems.faults.all.iter().filter(|it| has_one_down && is_down(it));
    all.chain(problem.causes.iter().filter(|it| !is_down(it))).cloned().collect()
}

/// The user takes "writes" to include what they are sending, so a wait that only other producers have is told as such.
fn whose_wait(situation: &Situation<'_>, problem: &Problem) -> Option<&'static str> {
    let own = situation.steady.map(|it| it.producer).or(situation.single_record().map(|it| it.id.producer))?;
    let is_own = |it: &Problem| it.obstacle() == problem.obstacle() && it.processes.contains(&NodeId::Client(own));
    match problem.obstacle()? {
        _ if is_own(problem) || situation.problems.open().any(is_own) => None,
        Obstacle::TooFewReplicas | Obstacle::Follower if situation.steady.is_some() => Some("earlier"),
        _ => Some("of-others"),
    }
}

/// What keeps a problem from ending. `only` is its partition, unless it has several.
fn reasons(situation: &Situation<'_>, problem: &Problem, only: Option<TopicPartition>) -> Vec<Statement> {
    let too_few = || isr::too_few(situation, *problem.partitions.first()?);
    let record = only.and_then(|id| situation.cluster().registration(id));
    let will_leave_elr = |broker: &BrokerId| {
        situation.cluster().rules.on(Rule::UncleanShutdownLeavesElr)
            && situation.is_down(broker.0)
            && situation.world().truth.last_end(NodeId::Broker(*broker)) != Some(End::Stopped)
    };
    match (problem.kind, record) {
        (Offline, _) if let Some(pending) = election::pending_in_all(situation, &problem.partitions) => vec![pending],
        (Offline, Some(it)) if it.isr.is_empty() && !it.elr.is_empty() && it.elr.iter().all(will_leave_elr) => {
            vec![say!(Partition::ElrCrashed, brokers = name::numbers(&it.elr)), say!(Rule::LastKnownLeaderRule)]
        }
        (Offline, Some(_)) => {
            let awaited = only.and_then(|id| election::awaited(situation, id, None));
            [say!(Rule::LeaderlessWhy)].into_iter().chain(awaited).collect()
        }
        (DeadLeader, _) if !situation.has_controller() => vec![say!(Partition::NoController)],
        (DeadLeader, Some(it)) if !situation.has_timer() && it.leader.is_some_and(|it| situation.is_down(it.0)) => {
            let has_successor = it.isr.iter().any(|it| !situation.is_down(it.0));
            vec![say!(Partition::SessionRuns, has_successor, broker = it.leader.map(|it| it.0))]
        }
        (DeadFollower, _) if !situation.has_timer() => vec![say!(Rule::UnnoticedWhy)],
        _ if problem.kind == UnderMinIsr || problem.obstacle() == Some(Obstacle::TooFewReplicas) => {
            let view = only.and_then(|id| situation.partition(&situation.partition_name(id)));
            too_few().into_iter().chain(view.and_then(|it| placement::capped_minimum(situation, it))).collect()
        }
        _ => Vec::from_iter(wait::stranded_producer(situation, problem)),
    }
}

/// Whether the act's confirmation would hide a problem that the act doesn't explain.
pub fn outlasts_act(situation: &Situation<'_>) -> bool {
    let is_unexplained = |it: &Problem| match it.kind.harms_writes() {
        true => !it.causes.iter().any(|fault| situation.has_caused(fault)),
        false => it.causes.iter().any(|fault| !fault.is_slowness() && fault.since.0 < situation.act.from.time),
    };
    !situation.is_just_after_act() && situation.problems.open().next().is_some_and(is_unexplained)
}
