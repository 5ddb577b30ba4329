//! The suggestions that lead through steady sending. Followed one after another, they start it, crash a leader under
//! acks=all unless the user has seen a failover, crash one under acks=1, and take a rack down.

use replication::base::config::Acks;
use replication::base::id::{BrokerId, TopicPartition};
use scenario::free_play::is_free_play;
use scenario::language::command::Command;
use scenario::runner::ExecutedLine;
use simulation::act::StepInput;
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

/// Free play with several partitions begins with steady sending.
pub fn first(view: &SessionView) -> Option<Suggestion> {
    let image = view.session().history().world().cluster.metadata()?;
    let is_users = |id: &&TopicPartition| image.is_user_topic(id.topic);
    (image.partitions.keys().filter(is_users).count() > 1).then(|| start(view))?
}

/// Suggests steady sending in free play, if the user has not tried it.
pub fn start(view: &SessionView) -> Option<Suggestion> {
    let session = view.session();
    let has_tried = session.acts().any(|act| act.from.position < session.history().position() && starts_stream(act));
    (is_free_play(session) && !has_tried)
        .then(|| suggest_sending(view, message!("narration-try-keep-sending"), "all"))?
}

/// The next step of the tour, in a cluster without an open problem.
pub fn next(view: &SessionView, situation: &Situation<'_>, steady: SteadySender) -> Option<Suggestion> {
    let has_lost = !situation.problems.losses.is_empty();
    // After a loss, the crash is repeated with acks=all, so only one since the last change of acks counts.
    let changes_acks = |act: &ExecutedLine| starts_stream(act) || matches!(act.line.command, Command::Rate { .. });
    let mut recent = situation.acts.newest_first().take_while(|act| !(has_lost && changes_acks(act)));
    let has_crashed = recent.any(|act| matches!(act.line.command, Command::Crash(_)));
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

/// Suggests crashing a leader just before a follower next copies its acknowledged records, when the most are at stake.
/// The line waits for that moment, so the page asks for it anew when the user presses the button.
fn crash_with_loss(situation: &Situation<'_>, steady: SteadySender) -> Option<Suggestion> {
    let track = situation.session.history().track();
    let only_holder = |ledger: &Ledger<'_>, batch: &BatchTruth| {
        let holders = Vec::from_iter(ledger.holders(batch).map(|(broker, ..)| broker));
        (holders.len() == 1 && ledger.is_acknowledged(batch)).then(|| holders[0])
    };
    let mut world = situation.world().clone();
    let (leader, batch) = (0..SEARCHED_STEPS).find_map(|_| {
        world.act(&StepInput::Due);
        let (ledger, batches) = (Ledger::new(&world, track), &world.truth.senders.get(&steady.producer)?.batches);
        let mut newest = batches.range(batches.len().saturating_sub(SEARCHED_BATCHES)..batches.len());
        newest.find_map(|batch| Some((only_holder(&ledger, &batch)?, batch.into_owned())))
    })?;
    let found_at = world.cluster.now.0;
    let copied_at = (0..SEARCHED_STEPS).find_map(|_| {
        world.act(&StepInput::Due);
        only_holder(&Ledger::new(&world, track), &batch).is_none().then_some(world.cluster.now.0)
    });
    let crash_at = copied_at.map_or(found_at, |at| found_at.max(at - 1));
    let is_lost = |world: &World, _: &Step| {
        let has_leader = batch.partition.is_some_and(|id| world.cluster.acting_leader(id).is_some());
        has_leader && Ledger::new(world, track).fate(&batch) == Fate::Lost
    };
    let line = format!("run to {}us\ncrash {leader}", crash_at - situation.session.begin().time);
    let words = match user_partitions(situation).len() {
        1 => message!("narration-try-crash-now"),
        _ => message!("narration-try-crash-a-leader"),
    };
    suggest_line(situation, words, line, &is_lost)
}
