//! The suggestions for a cluster with several partitions. Followed one after another, they start steady sending, crash a
//! leader under acks=all and then under acks=1, and take a rack down.

use replication::base::config::Acks;
use replication::base::id::{BrokerId, TopicPartition};
use scenario::free_play::is_free_play;
use scenario::language::command::Command;
use simulation::act::Act;
use simulation::event::Step;
use simulation::ground_truth::BatchTruth;
use simulation::ledger::{Fate, Ledger};
use simulation::world::World;
use view::action::Action as Request;
use view::session::SessionView;
use view::steady::{SteadySender, starts_stream};

use super::{Action, Suggestion, reaches_goal, suggest_line, what_comes_after, world_after};
use crate::Message;
use crate::narration::placement::user_partitions;
use crate::narration::situation::Situation;

/// A record that only its leader has is looked for within this many steps, among this many of the newest batches.
const SEARCHED_STEPS: usize = 400;
const SEARCHED_BATCHES: usize = 8;

/// Suggests steady sending, if free play has several partitions and the user has not tried it.
pub fn first(view: &SessionView) -> Option<Suggestion> {
    let session = view.session();
    let (image, position) = (session.history().world().cluster.metadata()?, session.history().position());
    let is_users = |id: &&TopicPartition| image.is_user_topic(id.topic);
    let has_tried = session.acts().any(|act| act.from.position < position && starts_stream(act));
    let applies = is_free_play(session) && !has_tried && image.partitions.keys().filter(is_users).count() > 1;
    applies.then(|| suggest_sending(view, message!("narration-try-keep-sending"), "all"))?
}

/// The next step of the tour, in a cluster without an open problem.
pub fn next(view: &SessionView, situation: &Situation<'_>, steady: SteadySender) -> Option<Suggestion> {
    let has_lost = !situation.problems.losses.is_empty();
    // Steady sending has had its present acks since the newest of these acts.
    let since_change = situation.acts.newest_first();
    let mut since_change =
        since_change.take_while(|act| !starts_stream(act) && !matches!(act.line.command, Command::Rate { .. }));
    let has_crashed = since_change.any(|act| matches!(act.line.command, Command::Crash(_)));
    let rack = situation.board.racks.iter().flatten().next();
    let has_lost_rack = situation.acts.newest_first().any(|act| view::timeline::act::names_rack(&act.line));
    match (steady.acks, rack) {
        (_, Some(rack)) if !has_lost_rack => {
            let words = message!("narration-try-crash-rack", rack = rack.name);
            crash(
                situation,
                words,
                &format!("rack={}", rack.name),
                &Vec::from_iter(rack.brokers.iter().map(|id| BrokerId(*id))),
            )
        }
        (Acks::All, _) if !has_crashed => {
            let leader = user_partitions(situation).first()?.1.leader?;
            crash(situation, message!("narration-try-crash-broker", broker = leader.0), &leader.to_string(), &[leader])
        }
        (Acks::None | Acks::Leader, _) if has_lost && !has_sent_with_acks_all(situation) => {
            suggest_sending(view, message!("narration-try-keep-sending"), "all")
        }
        _ if has_lost => Some(what_comes_after(situation)),
        (Acks::All, _) => suggest_sending(view, message!("narration-try-switch-to-acks-1"), "1"),
        _ => crash_with_loss(situation, steady),
    }
}

fn has_sent_with_acks_all(situation: &Situation<'_>) -> bool {
    let mut commands = situation.acts.newest_first().map(|act| &act.line.command);
    commands.any(|command| matches!(command, Command::Produce(it) if it.is_endless && it.config.acks == Acks::All))
}

/// Suggests steady sending with these acks, if a record is then acknowledged on a clone.
fn suggest_sending(view: &SessionView, words: Message, acks: &'static str) -> Option<Suggestion> {
    let request = Request::KeepSending { acks: Some(acks.into()), rate: None, topic: None };
    let world = world_after(view.session(), &view.action_lines(&request)?)?;
    let producer = view::steady::sender(&world.cluster)?.producer;
    let acknowledged = |world: &World| world.truth.senders.get(&producer).map_or(0, |sender| sender.acknowledged);
    let before = acknowledged(&world);
    let works = reaches_goal(world, &|world, _| acknowledged(world) > before);
    works.then_some(Suggestion { words, action: Action::KeepSending { acks }, pauses: false })
}

/// Suggests crashing `target`, which stands for `brokers`, if other brokers then lead all partitions.
fn crash(situation: &Situation<'_>, words: Message, target: &str, brokers: &[BrokerId]) -> Option<Suggestion> {
    let partitions = user_partitions(situation);
    let has_failed_over = |world: &World, _: &Step| {
        let leader = |id| world.cluster.acting_leader(id).filter(|(leader, _)| !brokers.contains(leader));
        partitions.iter().all(|(id, _)| leader(*id).is_some())
    };
    suggest_line(situation, words, format!("crash {target}"), &has_failed_over)
}

/// Suggests crashing a leader at the next moment at which it alone has a record that was reported as written. The line
/// waits for that moment, so the page asks for it anew when the user presses the button.
fn crash_with_loss(situation: &Situation<'_>, steady: SteadySender) -> Option<Suggestion> {
    let track = situation.session.history().track();
    let only_at_leader = |world: &World| -> Option<(BrokerId, BatchTruth)> {
        let (ledger, batches) = (Ledger::new(world, track), &world.truth.senders.get(&steady.producer)?.batches);
        batches.range(batches.len().saturating_sub(SEARCHED_BATCHES)..batches.len()).find_map(|batch| {
            let holders = Vec::from_iter(ledger.holders(&batch).map(|(broker, ..)| broker));
            let &[holder] = &holders[..] else { return None };
            ledger.is_acknowledged(&batch).then(|| (holder, batch.into_owned()))
        })
    };
    let mut world = situation.world().clone();
    let (leader, batch) = (0..SEARCHED_STEPS).find_map(|_| {
        world.act(&Act::Due);
        only_at_leader(&world)
    })?;
    let is_lost = |world: &World, _: &Step| {
        let has_leader = batch.partition.is_some_and(|id| world.cluster.acting_leader(id).is_some());
        has_leader && Ledger::new(world, track).fate(&batch) == Fate::Lost
    };
    let line = format!("run to {}us\ncrash {leader}", world.cluster.now.0 - situation.session.begin().time);
    suggest_line(situation, message!("narration-try-crash-a-leader"), line, &is_lost)
}
