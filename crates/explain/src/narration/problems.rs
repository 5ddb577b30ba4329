//! Keeps the worst open problem in a caption that is about something else, and lists the problems for the command line.
//!
//! The act is the last thing that a user or a story did to the cluster. Its caption confirms it for a few seconds, and
//! then gives way.

use replication::base::id::NodeId;
use view::long_wait::WaitPeriod;
use view::name;
use view::problem::fault::{Fault, FaultKind};
use view::problem::wait::Obstacle;
use view::problem::{Problem, ProblemKind};

use super::caption::{Caption, Rank};
use super::situation::Situation;
use crate::Message;
use crate::problem::{self, in_seconds};

pub fn add_to(caption: &mut Caption, situation: &Situation<'_>) {
    if caption.rank == Rank::Steady {
        return;
    }
    let (world, problems) = (situation.world(), &situation.problems);
    let gives_way = caption.rank == Rank::Act && !situation.is_just_after_act();
    // The steps of an election tell that no controller is active, but don't sound like an outage. So the next one is added.
    let is_election = caption.rank == Rank::NoController
        && !matches!(&*caption.headline[0].id, "narration-no-majority" | "narration-only-controller-down");
    let first = problems.outages().find(|problem| !is_election || problem.kind != ProblemKind::NoController);
    // A lesser problem is worth the headline if it has an older cause. The caption of a fault is about that fault.
    let has_older_cause = |problem: &&Problem| {
        problem.causes.iter().any(|fault| !fault.is_slowness() && fault.since.0 < situation.act.from.time)
    };
    let worst = match first.filter(|problem| !tells(caption, problem, situation)) {
        Some(untold) => Some(untold),
        None => problems.open().next().filter(|it| gives_way && !it.kind.is_outage()).filter(has_older_cause),
    };
    let loss = problems.loss().filter(|_| caption.rank == Rank::Lost);
    match (worst, loss) {
        (Some(worst), _) if gives_way => {
            let text = std::mem::take(&mut caption.headline);
            *caption = Caption { text, headline: headline(situation, worst), ..Caption::empty(Rank::Act) };
        }
        // As in the list, an outage comes before a loss that is no longer news.
        (Some(worst), Some(loss)) if loss.kind == ProblemKind::PastLoss => {
            let headline = vec![problem::effect(world, worst), problem::effect(world, loss)];
            let text = Vec::from_iter(problem::cause(world, worst));
            *caption = Caption { headline, text, ..Caption::empty(Rank::Lost) };
        }
        (Some(worst), None) => append(caption, situation, worst),
        _ => {}
    }
}

/// Adds an outage to the headline, and its causes to the text unless the act explains it. "Still" keeps an outage that
/// was there before from reading as the act's result.
fn append(caption: &mut Caption, situation: &Situation<'_>, worst: &Problem) {
    let (world, act_time) = (situation.world(), situation.act.from.time);
    let is_named = |id: &NodeId| situation.processes.contains(&name::node(&world.cluster, *id));
    let is_of_act = |fault: &Fault| fault.since.0 >= act_time && fault.nodes.iter().any(is_named);
    let was_there = worst.since.0 <= act_time && !worst.causes.iter().any(is_of_act);
    caption.headline.push(effect(situation, worst, was_there.then_some("still")));
    if worst.kind.is_wait() {
        caption.text.retain(|sentence| sentence.id != "narration-writing-goes-on");
    }
    let is_explained = worst.causes.iter().all(is_of_act);
    if worst.kind != ProblemKind::Halted && (!is_explained && caption.has_room() || caption.text.is_empty()) {
        caption.text.extend(problem::cause(world, worst));
    }
}

/// The causes of a problem, and then its effect.
fn headline(situation: &Situation<'_>, worst: &Problem) -> Vec<Message> {
    let is_its_own_cause = matches!(worst.kind, ProblemKind::Halted | ProblemKind::Fault);
    let causes = problem::causes(situation.world(), &worst.causes).filter(|_| !is_its_own_cause);
    causes.into_iter().chain([effect(situation, worst, None)]).collect()
}

/// The user takes "writes" to include their last record, so a wait that only other producers have is told as such.
fn effect(situation: &Situation<'_>, worst: &Problem, adverb: Option<&str>) -> Message {
    let own = situation.record.as_ref().filter(|record| !record.is_streamed).map(|it| NodeId::Client(it.id.producer));
    let obstacle = |it: &Problem| it.wait().map(|wait| wait.obstacle);
    let is_own_wait =
        |it: &Problem| obstacle(it) == obstacle(worst) && own.is_some_and(|own| it.processes.contains(&own));
    let is_of_others = worst.kind.is_wait() && own.is_some() && !situation.problems.open().any(is_own_wait);
    problem::sentence(situation.world(), worst, None, if is_of_others { Some("of-others") } else { adverb })
}

/// Whether the caption is about this outage already.
fn tells(caption: &Caption, problem: &Problem, situation: &Situation<'_>) -> bool {
    let says = |id: &str| caption.headline.iter().chain(&caption.text).any(|sentence| sentence.id == id);
    let tells_of_leader = matches!(caption.rank, Rank::Leaderless | Rank::InternalLeaderless | Rank::LeaderDown)
        && !says("narration-dropped-from-elr")
        || says("narration-no-leader-for-record");
    let is_about = |record| {
        let is_send = matches!(situation.command(), scenario::language::command::Command::Produce(_));
        is_send
            && caption.rank == Rank::Client
            && situation.record.as_ref().is_some_and(|it| it.id == record && !it.is_streamed)
    };
    match (problem.kind, problem.wait()) {
        (ProblemKind::Offline, _) => tells_of_leader && caption.rank != Rank::LeaderDown,
        (ProblemKind::DeadLeader, _) => tells_of_leader,
        (ProblemKind::NoController, _) => caption.rank == Rank::NoController || says("narration-no-controller"),
        (ProblemKind::Halted, _) => caption.rank == Rank::Halted && problem.since.0 >= situation.act.from.time,
        (_, Some(wait)) => {
            is_about(wait.oldest)
                || says("narration-still-has-it") && is_only_users_retry(problem, situation)
                || says("narration-refused") && wait.obstacle == Obstacle::TooFewReplicas
                || tells_of_leader && matches!(wait.obstacle, Obstacle::NoLeader | Obstacle::LeaderNotReady)
        }
        _ => false,
    }
}

/// Whether nothing waits but the user's record, and only for its producer's next attempt.
fn is_only_users_retry(problem: &Problem, situation: &Situation<'_>) -> bool {
    let Some((record, wait)) = situation.record.as_ref().zip(problem.wait()) else { return false };
    let partition = record.partition.as_ref().and_then(|name| situation.partition(name));
    let is_passing = match wait.obstacle {
        Obstacle::None | Obstacle::FormerLeader => problem.causes.iter().all(|fault| fault.kind == FaultKind::Down),
        // The leader is about to learn that the controller has enlarged the ISR.
        Obstacle::TooFewReplicas => partition.is_some_and(|it| it.isr.len() as i32 >= it.effective_min_insync_replicas),
        _ => false,
    };
    is_passing && problem.records == 1 && wait.oldest == record.id
}

/// The long waits that have ended since the act, and every problem that is still open. The page shows these on its time
/// line and its stage instead.
pub fn list(situation: &Situation<'_>) -> Vec<Message> {
    let (world, mut all) = (situation.world(), Vec::new());
    let node = |id| name::node(&world.cluster, id);
    for periods in situation.long_waits.chunk_by(|one, other| one.producer == other.producer) {
        let (producer, wait) = (node(NodeId::Client(periods[0].producer)), longest_wait(periods));
        all.push(message!("problem-waited", producer, wait));
    }
    for open in situation.problems.open().filter(|problem| problem.kind != ProblemKind::Fault) {
        let mut sentences = vec![problem::statement(world, open)];
        if open.kind.is_wait() {
            sentences.push(message!("problem-waiting-records", node = node(open.processes[0]), records = open.records));
            sentences.extend(problem::of_wait(world, open));
        }
        all.push(message!("problem-still-open", all = sentences));
    }
    all
}

/// In µs, rounded to seconds like the labels on the timeline.
pub fn longest_wait(periods: &[WaitPeriod]) -> Option<u64> {
    periods.iter().map(|period| in_seconds(period.longest.0)).max()
}
