//! The sentence of each executed action, with the harm that it does and how long it takes.

use std::collections::BTreeMap;

use paste::layout::Backlog;
use paste::words::{self, agree, count, list};

use super::{Action, Check, ExecutedStep, Move, Plan};
use crate::Planner;
use crate::answer::Step;

/// For estimates, which state them. A paste tells neither the size of a record nor, without a throttle, the speed of copying.
const RECORD_BYTES: i64 = 1_000;
const BYTES_PER_SECOND: i64 = 10_000_000;

impl Planner {
    pub(crate) fn steps_of(&self, plan: &Plan<'_>) -> Vec<Step> {
        let mut steps = Vec::from_iter(plan.steps().iter().map(|executed| self.step(executed)));
        let backlogs = plan.steps().iter().flat_map(|executed| self.backlogs(&executed.action));
        if backlogs.into_iter().any(|(broker, partitions)| self.estimate(broker, &partitions).is_none()) {
            let text = "How long the copying takes is unknown: the text has no offsets or sizes. Watch the follower's MaxLag \
                        metric, or add the output of this command to the paste.";
            steps.push(Step::lookup(text, self.tool("log-dirs", "--describe")));
        }
        steps
    }

    pub(crate) fn step(&self, ExecutedStep { action, impact, joined, cannot_register }: &ExecutedStep) -> Step {
        let (mut text, mut command) = (self.instruction(action), self.command(action));
        // The next step was executed on a broker that had finished starting.
        if let Some((id, command)) = joined.zip(command.as_mut()) {
            text += " Repeat the last command until it lists the broker.";
            *command += &format!("\n{}", self.tool("broker-api-versions", &format!("| grep '(id: {id} '")));
        }
        // Source: BrokerLifecycleManager.RegistrationTimeoutEvent.
        if *cannot_register {
            text += " Go on at once: while no controller is active, it exits after initial.broker.registration.timeout.ms, by default 60 s.";
        }
        for (broker, partitions) in self.backlogs(action).into_iter().take(3) {
            text.extend(self.estimate(broker, &partitions));
        }
        if matches!(action, Action::ElectUnclean(_)) && !impact.lost.is_empty() {
            text += &format!(
                " In {}, the acknowledged records that the elected replica lacks are lost.",
                self.list(&impact.lost)
            );
        } else if !impact.is_harmless() {
            text += &format!(" {}", self.describe_impact(impact));
        }
        Step {
            text,
            command,
            loses: self.names(&impact.lost),
            interrupts: self.names(&impact.interrupted()),
            action: Some(action.clone()),
        }
    }

    fn instruction(&self, action: &Action) -> String {
        let moved = |moves: &[Move]| self.list(&Vec::from_iter(moves.iter().map(|planned| planned.partition)));
        let named = |topics: &[usize]| list(topics.iter().map(|topic| &self.layout.topics[*topic].name));
        match action {
            Action::Start(id) => {
                let role = if self.layout.broker(*id).is_some() { "broker" } else { "controller" };
                let open = &self.layout.open;
                let unless = if open.brokers.contains(id) || open.voters.contains(id) { " unless it runs" } else { "" };
                format!("Start {role} {id}{unless}, on its machine and with its disk.")
            }
            Action::Stop(ids) => format!(
                "Stop {}, and wait until the process has ended. The script stops every Kafka process on its machine.",
                words::brokers(ids)
            ),
            Action::Replace(id) => {
                let voter = match self.layout.quorum.voters.contains(id) {
                    true => {
                        " With dynamic voters, format it with --no-initial-controllers, then use remove-controller and add-controller."
                    }
                    false => "",
                };
                format!("Only now start a new, empty broker with the id {id}.{voter}")
            }
            Action::RepairLogDirectory(id) => format!(
                "Repair the failed log directory of broker {id}. An empty disk will do only if every partition on it has a \
                 leader elsewhere."
            ),
            Action::AwaitIsr { broker, partitions } => {
                format!("Wait until broker {broker} is in the ISR of {}.", self.list(partitions))
            }
            Action::AwaitVoter(id) => format!("Wait until controller {id} has caught up: its lag is about 0."),
            Action::ElectUnclean(partitions) => format!("Force an election for {}.", self.list(partitions)),
            Action::ElectPreferred(_) => "Move leadership back to the preferred replicas.".into(),
            Action::Reassign { moves, .. } => format!("Reassign {}.", moved(moves)),
            Action::AwaitMoves(moves) => format!(
                "Repeat this until the {} completed; it then removes any throttle. Copying never ends if a throttle is below \
                 the rate at which producers write.",
                agree(moves.len(), "move is", "moves are")
            ),
            Action::CancelMoves(moves) => format!("Or, instead of waiting, cancel the move of {}.", moved(moves)),
            Action::Unregister(id) => format!("Remove broker {id} from the cluster."),
            Action::SetMinIsr { topics, value } => format!("Set min.insync.replicas to {value} for {}.", named(topics)),
            Action::DisableUncleanElection(topics) => format!("Turn unclean election off for {}.", named(topics)),
            Action::Check(Check::SpareReplicas(ids)) => format!(
                "Just before, check that nothing has changed: a partition listed here with {} in its ISR has no replica to spare.",
                words::brokers(ids)
            ),
            Action::Check(Check::Outages) => "See which partitions are affected.".into(),
            Action::Check(Check::Leaders { brokers, wiped }) => format!(
                "Check that this lists no partition of {}{}. An empty broker can become the leader of a partition that has none, and wipe the \
                 other copies.",
                words::brokers(brokers),
                if wiped.is_empty() { String::new() } else { format!(" except {}", self.list(wiped)) }
            ),
            Action::Check(Check::Quorum) => {
                "Before a controller is stopped, check that the others have caught up. Restart the active one last."
                    .into()
            }
        }
    }

    /// By broker, the partitions that this action waits for and that the broker lacks already in the paste.
    fn backlogs(&self, action: &Action) -> BTreeMap<i32, Vec<usize>> {
        let mut backlogs: BTreeMap<i32, Vec<usize>> = BTreeMap::new();
        match action {
            Action::AwaitIsr { broker, partitions } => {
                for &index in partitions.iter().filter(|index| !self.pasted(**index).isr.contains(broker)) {
                    backlogs.entry(*broker).or_default().push(index);
                }
            }
            Action::AwaitMoves(moves) => {
                for Move { partition, target } in moves {
                    for id in target.iter().filter(|id| !self.pasted(*partition).replicas.contains(id)) {
                        backlogs.entry(*id).or_default().push(*partition);
                    }
                }
            }
            _ => {}
        }
        backlogs
    }

    /// A sentence with a leading blank. `None` unless the backlog is known for all these partitions.
    pub(crate) fn estimate(&self, broker: i32, partitions: &[usize]) -> Option<String> {
        let (mut records, mut bytes) = (0i64, 0i64);
        for index in partitions {
            match self.pasted(*index).backlog.get(&broker)? {
                Backlog::Records(more) => records = records.saturating_add(*more),
                Backlog::Bytes(more) => bytes = bytes.saturating_add(*more),
            }
        }
        let total = bytes.saturating_add(records.saturating_mul(RECORD_BYTES));
        let lacks = match (records, bytes) {
            (0, _) => size(bytes),
            (_, 0) => format!("{} (taken as {} each)", count(records, "record"), size(RECORD_BYTES)),
            _ => format!("about {}", size(total)),
        };
        let (rate, source) =
            self.layout.throttle.map_or((BYTES_PER_SECOND, "an assumed"), |rate| (rate, "the throttle of"));
        let time = match total / rate {
            0 => "under a second".into(),
            seconds @ ..120 => format!("about {seconds} s"),
            seconds @ ..7_200 => format!("about {} min", seconds / 60),
            seconds => format!("about {} h", seconds / 3_600),
        };
        Some(format!(
            " Broker {broker} lacks {lacks}: {time} of fetching at {source} {}/s, longer while producers write.",
            size(rate)
        ))
    }
}

fn size(bytes: i64) -> String {
    let units = [(1_000_000_000, "GB"), (1_000_000, "MB"), (1_000, "kB")];
    let (unit, name) = units.into_iter().find(|(unit, _)| bytes >= *unit).unwrap_or((1, "B"));
    match bytes % unit * 10 / unit {
        0 => format!("{} {name}", bytes / unit),
        tenths => format!("{}.{tenths} {name}", bytes / unit),
    }
}
