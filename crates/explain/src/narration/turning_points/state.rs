//! The facts of a mark that aren't events: how the run is set up, what its writes are doing, and how it has ended. A
//! figure tells each of them when it changes.

use replication::base::config::Acks;
use replication::base::id::TopicPartition;
use replication::base::set::Set;
use view::long_wait::LONG_WAIT;
use view::name;
use view::problem::Problem;
use view::problem::ProblemKind::*;
use view::problem::wait::Obstacle;
use view::session::SessionView;
use view::steady::live_sender;

use crate::message::acks_of;
use crate::narration::caption::Statement;
use crate::narration::claim::{Claim, Detail, Partition, Record};
use crate::narration::compose::Told;
use crate::narration::fact::{Fact, Role};
use crate::narration::outage::clearing::is_switching;
use crate::narration::outage::with_paused_leader;
use crate::narration::phrase::partitions;
use crate::narration::situation::Situation;
use crate::narration::streams::partitions_sent_to;
use crate::narration::tour::run::is_acknowledged;
use crate::narration::{act, application, group, loss, misplaced, raft, record, stale_leader, traffic, txn};
use crate::problem::{self, is_internal};
use crate::standing::user_partitions;

/// An acknowledgement is looked for among so many of a producer's newest batches.
const RECENT_BATCHES: usize = 64;

/// The partitions, the acks and the traffic at the view's position.
pub fn set_up(view: &SessionView) -> Vec<Fact> {
    let cluster = &view.session().history().world().cluster;
    let ids = user_partitions(cluster);
    let all = Vec::from_iter(ids.iter().filter_map(|id| cluster.registration(*id)));
    let layout = if let [only] = all[..]
        && let Some(leader) = only.leader
    {
        let partition = name::partition(cluster.metadata(), ids[0]);
        Fact::outcome(say!(Mark::Leader, broker = leader.0, partition))
            .because([say!(Mark::Isr, brokers = name::numbers(&only.isr))])
    } else {
        let replicas = all
            .first()
            .map(|first| first.replicas.len())
            .filter(|count| all.iter().all(|it| it.replicas.len() == *count));
        Fact::outcome(say!(Mark::Cluster, partitions = all.len(), brokers = cluster.brokers().count()))
            .because(replicas.map(|replicas| say!(Mark::Replicas, replicas)))
    };
    let mut facts = vec![layout];
    if let Some(sender) = live_sender(view.session()) {
        facts.push(Fact::new(Role::Secondary, say!(Mark::Sends, rate = sender.rate, acks = acks_of(sender.acks))));
    }
    facts
}

/// What is true now, the most important first. `has_acknowledgements` says whether a write has succeeded since the
/// figure last said that writes were waiting.
pub fn facts(situation: &Situation<'_>, told: &Told, has_acknowledgements: bool) -> Vec<Fact> {
    let harms = [
        loss::restored(situation),
        record::harm(situation),
        application::readable(situation),
        application::failure(situation, /* has_other_harm */ false),
        misplaced::duplicates(situation),
        misplaced::overtaking(situation),
    ];
    let mut all = Vec::from_iter(harms.into_iter().flatten());
    all.extend(writes(situation, told, has_acknowledgements));
    let mut user_partitions = situation.user_partitions().into_iter();
    // If a stale leader acknowledges steady sending, the mark of that loss tells of it.
    let is_harmless = situation.steady.is_none_or(|sender| sender.acks == Acks::All);
    let stale_leader = user_partitions.find_map(|(id, _)| stale_leader::after_election(situation, id));
    let is_stuck = |wait: &Problem| {
        wait.obstacle() == Some(Obstacle::FormerLeader)
            && !is_switching(situation.world())
            && !wait.partitions.iter().any(|id| is_bypassed(situation, wait, *id))
    };
    let others = [
        act::rejection::fact(situation),
        stale_leader.filter(|_| is_harmless).map(Fact::aside),
        raft::without_controller(situation).or_else(|| effect(situation, |it| it.kind == NoController)),
        traffic::unprotected(situation).or_else(|| effect(situation, |it| it.kind == UnderMinIsr)),
        effect(situation, |it| is_stuck(it) && !is_of_single_record(situation, it)),
        txn::outcome(situation),
        group::outcome(situation),
        single_record(situation),
    ];
    all.extend(others.into_iter().flatten().map(|fact| Fact { role: Role::Secondary, ..fact }));
    all
}

fn effect(situation: &Situation<'_>, is_wanted: impl Fn(&Problem) -> bool) -> Option<Fact> {
    let found = situation.problems.open().find(|problem| is_wanted(problem))?;
    Some(Fact::aside(Statement::new(Claim::Problem(found.kind), problem::effect(situation.world(), found))))
}

/// How far the user's record has come. The act's own mark says that it is on its way.
fn single_record(situation: &Situation<'_>) -> Option<Fact> {
    let mut fact = record::outcome(situation).or_else(|| record::progress(situation))?;
    // The follower's removal has had its own mark.
    fact.retain_text(|claim| claim != Partition::Lagged.into());
    (!matches!(fact.says.claim, Claim::Record(Record::LooksForLeader | Record::SetsOut))).then_some(fact)
}

/// Such a wait has the record's own sentences.
fn is_of_single_record(situation: &Situation<'_>, problem: &Problem) -> bool {
    situation.single_record().zip(problem.wait()).is_some_and(|(record, wait)| wait.oldest == record.id)
}

/// Whether only some earlier writes are stuck at a former leader, while the new one acknowledges the others.
fn is_bypassed(situation: &Situation<'_>, problem: &Problem, id: TopicPartition) -> bool {
    let Some(wait) = problem.wait().filter(|wait| wait.obstacle == Obstacle::FormerLeader) else { return false };
    let batches = &situation.world().truth.senders[&wait.oldest.producer].batches;
    let mut recent = batches.range(batches.len().saturating_sub(RECENT_BATCHES)..batches.len());
    recent.any(|batch| {
        let is_new = batch.result.is_some_and(|result| situation.cluster().now.since(result.at) < LONG_WAIT);
        batch.partition == Some(id) && is_new && is_acknowledged(&batch)
    })
}

/// That writes are waiting, or no longer are.
fn writes(situation: &Situation<'_>, told: &Told, has_acknowledgements: bool) -> Option<Fact> {
    let (held_up, before) = (held_up(situation), told.waiting_partitions());
    if held_up.is_empty() {
        let resumed = Fact::new(Role::Outage, say!(Mark::WritesResume));
        return (!before.is_empty() && has_acknowledgements).then_some(resumed);
    }
    let are_fewer = held_up.iter().all(|id| before.contains(id));
    let says = say!(Mark::WritesWait, partitions = partitions(situation, &held_up), are_fewer);
    Some(Fact { is_progress: are_fewer, ..Fact::new(Role::Outage, says.with(Detail::Partitions(held_up))) })
}

/// The partitions whose writes have waited long, and those in which steady sending can't succeed now.
fn held_up(situation: &Situation<'_>) -> Vec<TopicPartition> {
    let (cluster, mut all) = (situation.cluster(), Set::new());
    // With acks=0, the producer may go on sending into the void.
    let acks = situation.steady.map(|sender| sender.acks).filter(|acks| *acks != Acks::None);
    let sent_to = partitions_sent_to(situation);
    // A leader that hasn't heard of its removal goes on acknowledging by itself.
    let has_stale_leader = |id| cluster.brokers().any(|(broker, _)| cluster.leading(broker, id).is_some());
    for problem in situation.problems.open() {
        for &id in problem.partitions.iter().filter(|id| !is_internal(cluster, **id)) {
            let is_held_up = match problem.kind {
                Stalled | Rejected => !is_of_single_record(situation, problem) && !is_bypassed(situation, problem, id),
                _ if acks.is_none() || !sent_to.contains(&id) => false,
                DeadLeader => true,
                Offline => acks == Some(Acks::All) || !has_stale_leader(id),
                DeadFollower | Blocked | UnderMinIsr => acks == Some(Acks::All),
                _ => false,
            };
            if is_held_up {
                all.insert(id);
            }
        }
    }
    if acks.is_some() {
        all.extend(with_paused_leader(situation).into_iter().filter(|id| sent_to.contains(id)));
    }
    Vec::from_iter(all)
}

/// How the cluster stands at the view's position, for an ending that has no event.
pub fn outcome(view: &mut SessionView) -> Fact {
    let problems = view.problems();
    let world = view.session().history().world();
    let faults = Problem::merged(problems.open().filter(|problem| problem.kind == Fault));
    let faults = faults.and_then(|all| Some(say!(Mark::StillFaulty, faults = problem::because(world, &all)?)));
    let open = || {
        let gravest = problems.open().next()?;
        Some(Statement::new(Claim::Problem(gravest.kind), problem::sentence(world, gravest, None, Some("still"))))
    };
    Fact::outcome(faults.or_else(open).unwrap_or_else(|| say!(Mark::Healthy)))
}
