//! Chooses the open problems that a caption mentions. Every problem that keeps records from being written or committed
//! is an outage here, so too few in-sync replicas are one too.
//!
//! Problems come gravest first. One is left out if the reader knows of it already, or can infer it from a graver one.

pub mod clearing;
mod wording;

use std::borrow::Cow;

use replication::base::id::{BrokerId, TopicPartition};
use view::board::ProcessState;
use view::event::consequence::Kind::{Elected, JoinedIsr, LeftIsr};
use view::problem::Problem;
use view::problem::ProblemKind::*;
use view::problem::wait::Obstacle;

use self::clearing::is_clearing;
use self::wording::{fact, predates_act, whose_wait};
use super::application;
use super::claim::{Claim, Partition, Quorum, Record, Restart, Traffic};
use super::fact::{Fact, Role};
use super::situation::Situation;
use crate::problem;

/// What a caption does about an outage.
enum Treatment {
    /// Nothing, and it may still mention the problems that follow from this one.
    Skip,
    /// Nothing, because another sentence or an earlier caption has said it.
    AssumeKnown,
    /// It only says that writes are still waiting, and only if no other outage implies that.
    MentionBacklog,
    /// It gets a sentence.
    Report,
}

/// The outages that the `earlier` facts don't cover. If those have no outcome, a lesser problem takes its place.
pub fn facts(situation: &Situation<'_>, earlier: &[Fact], is_playing: bool) -> Vec<Fact> {
    let has_harm = earlier.iter().any(|it| it.role == Role::Harm);
    let outcome = earlier.iter().find(|it| it.role == Role::Outcome);
    let mut reported = Vec::new();
    // The problems that the reader will know of after this caption, whether or not it is `reported` here.
    let mut known = Vec::<Cow<'_, Problem>>::new();
    let mut backlog = None;
    for problem in situation.problems.open().filter(|it| it.kind.harms_writes()) {
        if is_implied(problem, &known) {
            continue;
        }
        match treatment(situation, problem, outcome, has_harm) {
            Treatment::Skip => {}
            Treatment::AssumeKnown => known.push(Cow::Borrowed(problem)),
            Treatment::MentionBacklog => backlog = backlog.or(Some(problem)),
            Treatment::Report => {
                let problem = with_other_waits(situation, problem, &known);
                reported.push(fact(situation, &problem, outcome, has_harm));
                known.push(problem);
            }
        }
    }
    reported.extend(paused_leaders(situation, &known));
    reported.iter_mut().skip(1).for_each(|it| it.role = Role::Secondary);
    let still_waiting = |problem| {
        let says = say!(Traffic::StillWaiting, adverb = whose_wait(situation, problem));
        Fact::new(Role::Secondary, says)
    };
    if !reported.is_empty() {
        // Neither of these says that any write is waiting.
        let hides_wait = |it: &Fact| matches!(it.says.claim, Claim::Problem(Halted | Blocked));
        reported.extend(backlog.filter(|_| reported.iter().all(hides_wait)).map(still_waiting));
        return reported;
    }

    // A repair removes one obstacle after another. Without the backlog, playback's "waiting" would come and go.
    let is_played_act = |it: &Fact| is_playing && situation.steady.is_some() && matches!(it.says.claim, Claim::Act(_));
    let needs_backlog = |it: &Fact| is_played_act(it) || has_cleared_the_way(situation, it);
    if let Some(problem) = backlog.filter(|_| outcome.is_none_or(needs_backlog)) {
        return vec![Fact { rule: Some(say!(Rule::Backlog)), ..still_waiting(problem) }];
    }
    let lesser = situation.problems.open().next().filter(|it| outcome.is_none() && !it.kind.harms_writes());
    Vec::from_iter(lesser.map(|it| Fact { role: Role::Health, ..fact(situation, it, None, has_harm) }))
}

fn treatment(situation: &Situation<'_>, problem: &Problem, outcome: Option<&Fact>, has_harm: bool) -> Treatment {
    let is_clearing = is_clearing(situation, problem);
    if is_clearing && problem.records == 1 && is_users_wait(situation, problem) {
        // `record::progress` says that the user's record is being retried.
        return Treatment::Skip;
    }
    // Beside a harm, the outcome may not make it into the headline.
    let is_in_outcome = !has_harm && outcome.is_some_and(|it| is_about(situation, it, problem));
    // A halt since the act has its own fact among the harms.
    let is_among_harms = problem.kind == Halted && problem.since.0 >= situation.act.from.time;
    // A wait speaks only for its own partitions, and others may have too few replicas too.
    let may_be_wider = problem.obstacle() == Some(Obstacle::TooFewReplicas);
    let known = if may_be_wider { Treatment::Skip } else { Treatment::AssumeKnown };
    if is_in_outcome || is_among_harms {
        known
    } else if is_clearing {
        Treatment::MentionBacklog
    } else if outcome.is_some_and(|it| is_old_news(situation, it, problem)) || would_take_blame(situation, problem) {
        known
    } else {
        Treatment::Report
    }
}

/// Whether the outcome is about this outage already.
fn is_about(situation: &Situation<'_>, outcome: &Fact, problem: &Problem) -> bool {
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

/// Whether the reader has been reminded already that too few replicas are in sync, or that this keeps another producer
/// waiting. The reminder goes with the opening caption of the first act after the problem began. From then on, the
/// picture shows it.
fn is_old_news(situation: &Situation<'_>, outcome: &Fact, problem: &Problem) -> bool {
    // Under traffic, "writes are still accepted" would otherwise stand alone.
    let holds_up_others = situation.steady.is_none()
        && problem.obstacle() == Some(Obstacle::TooFewReplicas)
        && whose_wait(situation, problem).is_some();
    let previous_press = situation.acts.newest_first().find(|act| act.from.time < situation.act.from.time);
    let began = problem.causes.iter().map(|fault| fault.since).fold(problem.since, Ord::max);
    let is_opening = matches!(
        outcome.says.claim,
        Claim::Act(_)
            | Claim::Restart(Restart::Back | Restart::AreBack | Restart::NotBackYet)
            | Claim::Record(Record::LooksForLeader | Record::SetsOut)
            | Claim::Traffic(Traffic::Acks)
    );
    (problem.kind == UnderMinIsr || holds_up_others)
        && predates_act(situation, problem)
        && (!is_opening || previous_press.is_some_and(|act| act.from.time > began.0))
}

/// Whether an ISR that was too small before the act would read as the cause of failed sends that it can't have failed.
fn would_take_blame(situation: &Situation<'_>, problem: &Problem) -> bool {
    problem.kind == UnderMinIsr
        && application::have_only_weak_sends_failed(situation)
        && predates_act(situation, problem)
}

/// Whether the outcome is the election or the change of an ISR that will end a wait. Only that caption has to say that
/// the writes haven't caught up with it yet.
fn has_cleared_the_way(situation: &Situation<'_>, outcome: &Fact) -> bool {
    !matches!(outcome.says.claim, Claim::Record(_) | Claim::Act(_))
        && situation.consequences.iter().any(|it| matches!(it.kind, Elected | JoinedIsr | LeftIsr))
}

/// A caption has one sentence about waiting writes, so that must count the partitions with other obstacles too. A wait
/// for more in-sync replicas stays apart, because its sentence also says that there are too few.
fn with_other_waits<'a>(situation: &Situation<'_>, first: &'a Problem, known: &[Cow<'_, Problem>]) -> Cow<'a, Problem> {
    let can_join = |it: &Problem| it.kind == Stalled && it.obstacle() != Some(Obstacle::TooFewReplicas);
    let others = Vec::from_iter(situation.problems.open().filter(|it| {
        can_join(first)
            && can_join(it)
            && it.partitions.iter().any(|id| !first.partitions.contains(id))
            && whose_wait(situation, it) == whose_wait(situation, first)
            && !is_clearing(situation, it)
            && !is_implied(it, known)
    }));
    let merged = if others.is_empty() { None } else { Problem::merged([first].into_iter().chain(others)) };
    merged.map_or(Cow::Borrowed(first), Cow::Owned)
}

/// The partitions whose leader is paused, unless the `known` problems name that cause for all of them.
fn paused_leaders(situation: &Situation<'_>, known: &[Cow<'_, Problem>]) -> Option<Fact> {
    let all = with_paused_leader(situation);
    let id = all.iter().find(|id| !known.iter().any(|it| names_pause(it, **id)))?;
    let name = situation.partition_name(*id);
    let says = say!(Partition::LeaderPaused, count = all.len(), partition = situation.name_if_needed(&name));
    Some(Fact::new(Role::Outage, says).in_partition(&name))
}

fn with_paused_leader(situation: &Situation<'_>) -> Vec<TopicPartition> {
    let is_paused = |id: BrokerId| situation.broker_state(id.0) == ProcessState::Paused;
    let all = situation.user_partitions().into_iter();
    all.filter(|(_, it)| it.leader.is_some_and(is_paused)).map(|(id, _)| id).collect()
}

/// Whether a problem's sentence stands for the pause of this partition's leader.
fn names_pause(problem: &Problem, id: TopicPartition) -> bool {
    (problem.kind == Blocked || problem.obstacle() == Some(Obstacle::Leader)) && problem.partitions.contains(&id)
}

/// Whether a reader can infer this problem from the `known` ones.
fn is_implied(problem: &Problem, known: &[Cow<'_, Problem>]) -> bool {
    match problem.kind {
        Blocked => problem.partitions.iter().all(|id| known.iter().any(|it| it.partitions.contains(id))),
        _ => known.iter().any(|other| follows_from(problem, other)),
    }
}

fn follows_from(problem: &Problem, graver: &Problem) -> bool {
    let is_covered = || problem.partitions.iter().all(|id| graver.partitions.contains(id));
    let lacks_leader = matches!(graver.kind, Offline | DeadLeader) && is_covered();
    match problem.kind {
        Rejected | Stalled => lacks_leader || graver.kind.is_wait() || problem::follows_from(problem, graver),
        UnderMinIsr => lacks_leader || graver.obstacle() == Some(Obstacle::TooFewReplicas),
        DeadFollower => !graver.partitions.is_empty(),
        _ => false,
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
