//! What is worth trying next in free play, where the user acts without a story to follow: the fix of the worst open
//! problem, or else the next step of the *tour*. The tour shows one record and a failover, and then leads on to
//! steady sending and a loss (`steady`). Each suggestion has a trial: it is run on a clone of the world, and offered only if
//! it reaches its goal there.

mod steady;

use std::task::Poll;

use replication::base::config::Acks;
use replication::base::id::{BrokerId, RecordId, TopicPartition};
use replication::base::why::Why;
use scenario::free_play::is_free_play;
use scenario::language::command::Command;
use scenario::session::Session;
use scenario::session::loader::SessionLoader;
use simulation::act::StepInput;
use simulation::event::Step;
use simulation::ground_truth::BatchTruth;
use simulation::ledger::{Fate, Ledger};
use simulation::world::World;
use view::action::{Action as Request, RecordsToSend};
use view::board::PartitionView;
use view::problem::{ProblemKind, Problems};
use view::session::SessionView;

pub use self::steady::first;
use super::situation::{Audience, Situation, is_just_after, narrated_acts};
use crate::suggestion::{Action, Suggestion};
use crate::{Message, advice};

/// A trial gives up after this much model time (µs), which is more than two broker sessions.
const TRIAL_MICROS: u64 = 20_000_000;
/// A trial also gives up after this many steps.
const TRIAL_STEPS: usize = 10_000;

/// Whether a trial has reached what a suggestion promises, given a step and the simulation's state after it.
type Goal<'a> = &'a dyn Fn(&World, &Step) -> bool;

/// Suggests crashing the leader while it has the only copy of an acknowledged record.
pub fn urgent(situation: &Situation<'_>) -> Option<Suggestion> {
    let record = situation.record.as_ref().filter(|record| !record.is_streamed && situation.steady.is_none())?;
    let (batch, partition) = (record.batch.as_ref()?, situation.partition(record.partition.as_ref()?)?);
    let (leader, id) = (partition.leader?, batch.partition?);
    let is_acknowledged = matches!(record.result()?, simulation::ground_truth::Outcome::Acknowledged { .. });
    if !is_acknowledged || record.fate != Fate::Uncommitted || record.holders != [leader] || partition.isr.len() < 2 {
        return None;
    }
    let track = situation.session.history().track();
    let is_lost = |world: &World, _: &Step| {
        world.cluster.acting_leader(id).is_some() && Ledger::new(world, track).fate(batch) == Fate::Lost
    };
    let suggestion =
        suggest_line(situation, message!("narration-try-crash-now"), format!("crash b{leader}"), &is_lost)?;
    // Playback pauses only for an acks=1 record, and only until a record has been lost.
    Some(Suggestion { pauses: record.acks == Acks::Leader && situation.problems.losses.is_empty(), ..suggestion })
}

/// The first suggestion that applies and works, in order of urgency.
pub fn next(view: &SessionView, situation: &Situation<'_>, fix: Option<Suggestion>) -> Option<Suggestion> {
    if let Some(sending) = situation.steady {
        let is_ready = is_calm(situation) && !is_unfolding(situation.session, &situation.problems);
        return if is_ready { steady::next(view, situation, sending) } else { fix };
    }
    let unhealthy = situation.user_partitions().find(|partition| partition.leader.is_none() || partition.under_min_isr);
    let sent_to = || situation.partition(situation.record.as_ref()?.partition.as_ref()?);
    let partition = unhealthy.or_else(sent_to).or_else(|| situation.user_partitions().next())?;
    let id = situation.partition_id(partition)?;
    let has_leader = situation.cluster().acting_leader(id).is_some();
    let provoke_rejection = || {
        let is_rejected =
            |_: &World, step: &Step, _| step.explained.iter().any(|why| matches!(why, Why::NotEnoughReplicas { .. }));
        // In the tour, this follows the crash of both followers.
        let is_tour = matches!(situation.command(), Command::Crash(all) if all.len() > 1)
            && situation.problems.faults.all.iter().all(|fault| fault.since.0 == situation.act.from.time);
        let applies = is_tour && has_leader && partition.under_min_isr;
        applies.then(|| suggest_send(view, message!("narration-try-send-all"), partition, "all", &is_rejected))?
    };
    provoke_rejection()
        .or(fix)
        .or_else(|| commit_transaction(situation, partition))
        .or_else(|| is_calm(situation).then(|| first(view).or_else(|| next_lesson(view, situation, partition, id)))?)
}

/// Whether the tour can go on: no problem is open.
fn is_calm(situation: &Situation<'_>) -> bool {
    situation.problems.open().next().is_none()
}

/// Does one slice of the search for the fix that `suggest` would offer, which is most of its work.
pub fn poll_suggested_fix(view: &mut SessionView) -> Poll<Option<Suggestion>> {
    let problems = view.problems();
    if view.session().attempt().is_some() || is_unfolding(view.session(), &problems) {
        return Poll::Ready(None);
    }
    advice::next(view).map(|next| Some(advice::suggestion(view.session().history().world(), &next?.1)))
}

/// During steady sending, the user gets to watch what an act does, up to the failover, before anything is suggested.
fn is_unfolding(session: &Session, problems: &Problems) -> bool {
    let has_controller = problems.of_kind(ProblemKind::NoController).is_none();
    let act = narrated_acts(session, Audience::Page).newest_first().next();
    view::steady::live_sender(session).is_some()
        && (act.is_some_and(|act| is_just_after(session, act)) || problems.has_unnoticed_failure() && has_controller)
}

/// Suggests committing the open transaction that holds back the partition's last stable offset (its `holder`).
fn commit_transaction(situation: &Situation<'_>, partition: &PartitionView) -> Option<Suggestion> {
    let writer = partition.replicas.iter().find_map(|replica| replica.holder.as_ref()?.node.as_ref())?;
    let transaction =
        situation.board.producers.iter().find(|producer| producer.node == *writer)?.transaction.as_ref()?;
    let is_committed = |world: &World, _: &Step| {
        simulation::txn::describe(&world.cluster, &transaction.id)
            .is_some_and(|it| it.metadata.state.name() == "CompleteCommit")
    };
    let is_open = transaction.state == Some("in-transaction");
    is_open.then(|| {
        suggest_line(situation, message!("narration-try-commit"), format!("transaction commit {writer}"), &is_committed)
    })?
}

/// Suggests the first of these that the user has not seen yet: a send, a failover, steady sending, and if that is
/// switched off again, a lost record and an ISR of one. After those it points to the next cluster, or to the stories.
fn next_lesson(
    view: &SessionView,
    situation: &Situation<'_>,
    partition: &PartitionView,
    id: TopicPartition,
) -> Option<Suggestion> {
    let did = |test: fn(&Command) -> bool| situation.acts.newest_first().any(|act| test(&act.line.command));
    let name = situation.name_if_needed(&partition.name);
    let leader = BrokerId(partition.leader?);
    let mut found = None;
    if !did(|command| matches!(command, Command::Produce(_))) {
        let is_safe =
            |world: &World, _: &Step, record| batch_of(world, record).is_some_and(|it| it.committed.is_some());
        found = suggest_send(view, message!("narration-try-send"), partition, "all", &is_safe);
    }
    if found.is_none() && !did(|command| matches!(command, Command::Crash(_))) {
        let has_failed_over =
            |world: &World, _: &Step| world.cluster.acting_leader(id).is_some_and(|(new, _)| new != leader);
        found =
            suggest_line(situation, message!("narration-try-crash", name), format!("crash {leader}"), &has_failed_over);
    }
    found = found.or_else(|| steady::start(view));
    if found.is_none() && situation.problems.losses.is_empty() {
        let is_at_risk = |world: &World, _: &Step, record| {
            let is_acknowledged =
                |batch: BatchTruth| batch.result.is_some() && batch.committed.is_none() && batch.append.is_some();
            batch_of(world, record).is_some_and(is_acknowledged)
        };
        found = suggest_send(view, message!("narration-try-risk"), partition, "1", &is_at_risk);
    }
    let followers = Vec::from_iter(partition.assigned.iter().filter(|it| **it != leader.0).map(|it| format!("b{it}")));
    let are_in_sync = followers.len() > 1 && partition.isr.len() == partition.assigned.len();
    if found.is_none() && are_in_sync && !did(|command| matches!(command, Command::Crash(all) if all.len() > 1)) {
        let is_alone = |world: &World, _: &Step| world.cluster.registration(id).is_some_and(|it| it.isr == [leader]);
        let crash = format!("crash {}", followers.join(" "));
        found = suggest_line(situation, message!("narration-try-crash-followers", name), crash, &is_alone);
    }
    found.or_else(|| Some(what_comes_after(situation)))
}

/// The next larger cluster, and after the largest the stories.
fn what_comes_after(situation: &Situation<'_>) -> Suggestion {
    let (words, action) = match situation.user_partitions().count() {
        _ if !is_free_play(situation.session) || situation.board.racks.is_some() => {
            (message!("narration-try-story"), Action::Stories)
        }
        ..=1 => (message!("narration-try-busy-cluster"), Action::Cluster { index: 1 }),
        _ => (message!("narration-try-racks"), Action::Cluster { index: 2 }),
    };
    Suggestion { words, action, pauses: false }
}

/// What has happened to the batch that carries a record. `None` while the record is in no batch.
fn batch_of(world: &World, record: RecordId) -> Option<BatchTruth> {
    Some(world.truth.record(record)?.1?.into_owned())
}

/// Suggests a story line, if it reaches the goal on a clone.
fn suggest_line(situation: &Situation<'_>, words: Message, line: String, goal: Goal<'_>) -> Option<Suggestion> {
    reaches_goal(world_after(situation.session, &line)?, goal).then_some(Suggestion {
        words,
        action: Action::Line { line },
        pauses: false,
    })
}

/// Suggests sending one record, if that reaches the goal on a clone. `goal` also gets the id of that record.
fn suggest_send(
    view: &SessionView,
    words: Message,
    partition: &PartitionView,
    acks: &'static str,
    goal: &dyn Fn(&World, &Step, RecordId) -> bool,
) -> Option<Suggestion> {
    let records = RecordsToSend {
        topic: partition.topic.clone(),
        partition: partition.partition.to_string(),
        value: "v".into(),
        acks: acks.into(),
        ..RecordsToSend::default()
    };
    let world = world_after(view.session(), &view.action_lines(&Request::Produce { records, loses_answer: false })?)?;
    let before = &view.session().history().world().cluster;
    // The line's record belongs to the one producer whose count of records has grown.
    let (producer, _) =
        world.truth.senders.iter().find(|(id, _)| world.cluster.sent_by(**id) > before.sent_by(**id))?;
    let record = RecordId { producer: *producer, n: before.sent_by(*producer) };
    let action = Action::Send { partition: partition.name.clone(), acks };
    reaches_goal(world, &|world, step| goal(world, step, record)).then_some(Suggestion { words, action, pauses: false })
}

/// The world right after a line that is run now. `None` if the line is not possible.
fn world_after(session: &Session, line: &str) -> Option<World> {
    let session = session.start_act(session.history().position(), line).and_then(SessionLoader::finish).ok()?;
    Some(session.history().world().clone())
}

/// Runs a clone until it reaches the goal or a limit.
fn reaches_goal(mut world: World, goal: Goal<'_>) -> bool {
    let until = world.cluster.now.0 + TRIAL_MICROS;
    for _ in 0..TRIAL_STEPS {
        if world.cluster.next_due_at().is_none_or(|due| due.0 > until) {
            break;
        }
        let step = world.act(&StepInput::Due);
        if goal(&world, &step) {
            return true;
        }
    }
    false
}
