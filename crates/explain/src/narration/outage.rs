//! Finds a fact for each open problem. Every problem that keeps records from being written or committed is an outage
//! here, so too few in-sync replicas are one too. `compose::outages` chooses among them.

pub mod clearing;
mod wording;

use replication::base::id::{BrokerId, TopicPartition};
use view::board::ProcessState;
use view::event::consequence::Kind::{Elected, JoinedIsr, LeftIsr};
use view::problem::Problem;
use view::problem::ProblemKind::*;
use view::problem::wait::Obstacle;

use self::clearing::is_clearing;
use self::wording::{predates_act, whose_wait};
use super::application;
use super::fact::{Fact, Role, grouped};
use super::open_problem::{Outage, explains_missing_leader, names_pause};
use super::situation::Situation;
use crate::problem;

impl Outage {
    fn of(situation: &Situation<'_>, problem: &Problem) -> Outage {
        let record = situation.single_record();
        let records_partition = record.and_then(|record| record.partition.clone());
        // Under traffic, "writes are still accepted" would otherwise stand alone.
        let holds_up_others = situation.steady.is_none()
            && problem.obstacle() == Some(Obstacle::TooFewReplicas)
            && whose_wait(situation, problem).is_some();
        let is_reminder = (problem.kind == UnderMinIsr || holds_up_others) && predates_act(situation, problem);
        let previous_act = situation.acts.newest_first().find(|act| act.from.time < situation.act.from.time);
        let began = problem.causes.iter().map(|fault| fault.since).fold(problem.since, Ord::max);
        Outage {
            problem: problem.clone(),
            merged: with_other_waits(situation, problem),
            is_clearing: is_clearing(situation, problem),
            follows_change: situation.consequences.iter().any(|it| matches!(it.kind, Elected | JoinedIsr | LeftIsr)),
            is_users_wait: record.zip(problem.wait()).is_some_and(|(record, wait)| wait.oldest == record.id),
            is_in_records_partition: (problem.partitions.iter())
                .all(|id| Some(situation.partition_name(*id)) == records_partition),
            is_withheld: problem.kind == Halted && problem.since.0 >= situation.act.from.time
                || problem.kind == UnderMinIsr && is_reminder && application::have_only_weak_sends_failed(situation),
            is_reminder,
            predates_previous_act: previous_act.is_some_and(|act| act.from.time > began.0),
        }
    }

    pub fn is_only_a_retry(&self) -> bool {
        self.is_clearing && self.is_users_wait && self.problem.records == 1
    }
}

/// The outages, the gravest first. `outcome` is what the act has led to, and `has_harm` whether there is also a loss or
/// the like. Both affect only the wording.
pub fn facts(situation: &Situation<'_>, outcome: Option<&Fact>, has_harm: bool) -> Vec<Fact> {
    let mut all = Vec::new();
    for problem in situation.problems.open().filter(|problem| problem.kind.harms_writes()) {
        let outage = Outage::of(situation, problem);
        let fact = if outage.is_clearing {
            Fact::new(Role::Secondary, say!(Traffic::StillWaiting, adverb = whose_wait(situation, problem)))
        } else {
            wording::fact(situation, outage.merged.as_ref().unwrap_or(problem), outcome, has_harm)
        };
        all.push(Fact { outage: Some(Box::new(outage)), ..fact });
    }
    all.extend(paused_leaders(situation));
    if let Some(lesser) = situation.problems.open().next().filter(|problem| !problem.kind.harms_writes()) {
        all.push(Fact { role: Role::Health, ..wording::fact(situation, lesser, None, has_harm) });
    }
    all
}

/// A caption has one sentence about waiting writes, so that must count the partitions with other obstacles too. A wait
/// for more in-sync replicas stays apart, because its sentence also says that there are too few.
fn with_other_waits(situation: &Situation<'_>, first: &Problem) -> Option<Problem> {
    let can_join = |wait: &Problem| wait.kind == Stalled && wait.obstacle() != Some(Obstacle::TooFewReplicas);
    let lacks_leader = |wait: &Problem| {
        let mut graver = situation.problems.open().take_while(|other| *other != first);
        graver.any(|other| {
            explains_missing_leader(other, wait) || !other.kind.is_wait() && problem::follows_from(wait, other)
        })
    };
    let others = Vec::from_iter(situation.problems.open().filter(|other| {
        can_join(first)
            && can_join(other)
            && other.partitions.iter().any(|id| !first.partitions.contains(id))
            && whose_wait(situation, other) == whose_wait(situation, first)
            && !is_clearing(situation, other)
            && !lacks_leader(other)
    }));
    if others.is_empty() { None } else { Problem::merged([first].into_iter().chain(others)) }
}

/// That leaders are paused. Of the partitions whose pause the same problems name, one stands for all.
fn paused_leaders(situation: &Situation<'_>) -> Vec<Fact> {
    let all = with_paused_leader(situation);
    let named_by = |id| Vec::from_iter(situation.problems.open().map(|problem| names_pause(problem, id)));
    let fact = |id| {
        let name = situation.partition_name(id);
        let says = say!(Partition::LeaderPaused, count = all.len(), partition = situation.name_if_needed(&name));
        Fact { paused_partition: Some(id), ..Fact::new(Role::Outage, says) }.in_partition(&name)
    };
    grouped(all.iter().map(|id| (named_by(*id), *id))).into_iter().map(|(_, alike)| fact(alike[0])).collect()
}

pub fn with_paused_leader(situation: &Situation<'_>) -> Vec<TopicPartition> {
    let is_paused = |id: BrokerId| situation.broker_state(id.0) == ProcessState::Paused;
    let all = situation.user_partitions().into_iter();
    all.filter(|(_, it)| it.leader.is_some_and(is_paused)).map(|(id, _)| id).collect()
}

/// Whether the act's confirmation would hide a problem that the act doesn't explain.
pub fn outlasts_act(situation: &Situation<'_>) -> bool {
    let is_unexplained = |it: &Problem| match it.kind.harms_writes() {
        true => !it.causes.iter().any(|fault| situation.has_caused(fault)),
        false => it.causes.iter().any(|fault| !fault.is_slowness() && fault.since.0 < situation.act.from.time),
    };
    !situation.is_just_after_act() && situation.problems.open().next().is_some_and(is_unexplained)
}
