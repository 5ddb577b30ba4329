//! Puts a remedy into words. One that loses records is never called a fix, and always says how many.

use replication::base::id::{BrokerId, NodeId, TopicPartition};
use replication::base::map::Map;
use replication::base::set::Set;
use simulation::world::World;
use view::name;
use view::problem::Problem;
use view::remedy::{Election, Plan, Recovery, Remedy, Step};
use view::steady::is_sending;

use crate::problem::{self, in_seconds};
use crate::suggestion::{Action, Suggestion};
use crate::{Message, amount};

/// The sentences that follow the statement of `problem`.
pub fn sentences(world: &World, Remedy { plan, waiting }: &Remedy, problem: &Problem) -> Vec<Message> {
    // More records may have been put at risk since the trial began.
    let (mut all, exact) = (Vec::new(), !is_sending(&world.cluster));
    if let Some(plan) = plan {
        let fix = match &plan.steps[..] {
            [Step::Undo(faults)] => problem::fix_after(world, faults, problem),
            steps => phrase(world, steps),
        };
        all.push(match plan.loss.records {
            0 => message!("fix-works", fix),
            lost => message!("fix-loses-records", fix, lost, exact),
        });
        all.extend(about_elections(world, plan));
    }
    if let Some(waiting) = waiting {
        let (wait, how) = (in_seconds(waiting.until.since(world.cluster.now).0), waiting.how.as_ref().map(recovery));
        all.push(match (plan, waiting.loss.records) {
            (None, 0) => message!("fix-wait", wait, how),
            (Some(_), 0) => message!("fix-or-wait", wait, how),
            (_, lost) => message!("fix-waiting-loses-records", wait, how, lost, exact),
        });
    }
    match plan.as_ref().map(|plan| plan.loss).or(waiting.as_ref().map(|waiting| waiting.loss)) {
        Some(loss) => all.extend((loss.anyway > 0).then(|| message!("fix-lost-anyway", lost = loss.anyway, exact))),
        None => all.push(message!("fix-unknown")),
    }
    all
}

/// The button that carries out a plan.
pub fn suggestion(world: &World, plan: &Plan) -> Suggestion {
    let words = match (phrase(world, &plan.steps), plan.loss.records) {
        (fix, 0) => fix,
        (fix, lost) => message!("fix-at-a-loss", fix, lost, exact = !is_sending(&world.cluster)),
    };
    Suggestion { words, action: Action::Line { line: plan.lines.clone() }, pauses: false }
}

/// Why an unclean election is safe here, and what would make it unsafe.
fn about_elections(world: &World, plan: &Plan) -> Vec<Message> {
    let (mut leaders, mut keep_down) = (Set::new(), Set::new());
    // It would mislead to say that an empty replica has every record.
    let has_records =
        |it: &&Election| world.cluster.log(it.leader, it.partition).is_some_and(|log| log.log_end_offset().0 > 0);
    for step in &plan.steps {
        let Step::Elect(elections) = step else { continue };
        leaders.extend(elections.iter().filter(has_records).map(|election| election.leader.0));
        keep_down.extend(elections.iter().flat_map(|election| &election.keep_down).copied());
    }
    // The steps say when to start the others.
    keep_down.retain(|broker| !plan.steps.iter().any(|step| step.started().contains(&NodeId::Broker(*broker))));
    let is_lossless = !leaders.is_empty() && plan.loss.records + plan.loss.anyway == 0;
    let complete = is_lossless.then(|| message!("fix-has-every-record", brokers = Vec::from_iter(leaders)));
    let warning = (!keep_down.is_empty()).then(|| message!("fix-keep-down", brokers = name::numbers(&keep_down)));
    complete.into_iter().chain(warning).collect()
}

/// The steps in the imperative.
fn phrase(world: &World, steps: &[Step]) -> Message {
    let mut all = Vec::from_iter(steps.iter().map(|it| step(world, it)));
    if all.len() == 1 { all.remove(0) } else { message!("fix-steps", all) }
}

fn step(world: &World, step: &Step) -> Message {
    let partitions =
        |all: &[TopicPartition]| Vec::from_iter(all.iter().map(|id| name::partition(world.cluster.metadata(), *id)));
    let nodes = |all: &[BrokerId]| Vec::from_iter(all.iter().map(BrokerId::to_string));
    match step {
        Step::Undo(faults) => problem::fix(world, faults),
        Step::AwaitOffline(all) => message!("fix-await-offline", partitions = partitions(all)),
        Step::AwaitExit(all) => message!("fix-await-exit", nodes = nodes(all)),
        Step::Stop(all) => message!("fix-stop", nodes = nodes(all)),
        Step::Start(all) => message!("narration-try-start", nodes = nodes(all)),
        Step::Elect(elections) => {
            let mut led: Map<BrokerId, Vec<_>> = Map::new();
            for Election { partition, leader, .. } in elections {
                led.entry(*leader).or_default().push(*partition);
            }
            let each =
                led.iter().map(|(id, all)| message!("fix-new-leader", broker = id.0, partitions = partitions(all)));
            message!("fix-unclean-election", all = Vec::from_iter(each))
        }
        Step::ReplaceVoter(id) => message!("fix-replace-voter", node = id.to_string()),
        Step::Throttle(all, rate) => message!("fix-throttle", partitions = partitions(all), rate = amount::rate(*rate)),
        Step::AddBandwidth(broker) => message!("fix-bandwidth", nodes = nodes(&[*broker])),
    }
}

fn recovery(how: &Recovery) -> Message {
    match how {
        Recovery::LogsRecovered(all) => message!("fix-after-log-recovery", brokers = name::numbers(all)),
        Recovery::ControllerElected => message!("fix-after-controller-election"),
        Recovery::Elected(all) => message!("fix-after-election", brokers = name::numbers(all)),
        Recovery::LeftIsr(all) => message!("fix-after-isr-shrink", brokers = name::numbers(all)),
        Recovery::JoinedIsr(all) => message!("fix-after-catching-up", brokers = name::numbers(all)),
    }
}
