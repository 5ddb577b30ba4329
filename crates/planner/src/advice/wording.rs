//! Words each executed action as a step for the user: what to do, the harm that it does, and how long it takes.

use std::collections::BTreeSet;

use paste::words::{self, agree, list};

use super::{Action, Check, ExecutedStep, Move, Plan};
use crate::Planner;
use crate::answer::Step;
use crate::copying::CopyAdvice;

impl Planner {
    /// The steps of a plan. If their duration cannot be estimated, further steps ask the user for the missing tool
    /// output. The forecast of a move (the sentences on how long it takes) is not repeated if the answer's `reason` has
    /// it.
    pub(crate) fn steps_of(&self, plan: &Plan<'_>, reason: &str) -> Result<Vec<Step>, String> {
        let (mut steps, mut lacks_sizes, mut lacks_throttle) = (Vec::new(), false, false);
        // The partitions whose move has a duration already, and the brokers that were started with an empty disk.
        let (mut moved, mut replaced) = (BTreeSet::new(), BTreeSet::new());
        for executed in plan.steps() {
            let mut advice = CopyAdvice::default();
            match (&executed.action, &executed.before) {
                (Action::Reassign { moves, .. }, Some(before)) => {
                    advice = self.advise_moves(before, moves)?;
                    moved.extend(advice.partitions.iter().copied());
                    if reason.contains(advice.forecast.trim_start()) {
                        advice.forecast.clear();
                    }
                }
                (Action::AwaitIsr { broker, partitions }, _) => {
                    let mut partitions = partitions.clone();
                    // A replica that a move adds is already covered by that move's forecast.
                    partitions.retain(|index| !(moved.contains(index) && self.pasted(*index).adding.contains(broker)));
                    advice = self.advise_catch_up(*broker, &partitions, replaced.contains(broker))?;
                }
                (Action::Replace(broker), _) => drop(replaced.insert(*broker)),
                _ => {}
            }
            (lacks_sizes, lacks_throttle) =
                (lacks_sizes || advice.lacks_sizes, lacks_throttle || advice.lacks_throttle);
            steps.push(self.step(executed, advice));
        }
        if lacks_sizes {
            let text = "How long the copying takes is unknown: the text has no offsets or sizes. Watch the follower's MaxLag \
                        metric, or add the output of this command to the paste.";
            steps.push(Step::lookup(text, self.tool("log-dirs", "--describe")));
        }
        if lacks_throttle {
            let text = "The throttle is unknown. Add the output of this command to the paste.";
            steps.push(Step::lookup(text, self.tool("configs", "--describe --entity-type brokers")));
        }
        Ok(steps)
    }

    /// The step for one executed action. `advice` adds what copying needs: its duration, and commands for its throttle.
    pub(crate) fn step(&self, executed: &ExecutedStep, advice: CopyAdvice) -> Step {
        let ExecutedStep { action, impact, joined, cannot_register, .. } = executed;
        let mut text = self.instruction(action) + &advice.forecast + &advice.instructions;
        let own_command = self.command(action, &advice);
        let mut command =
            own_command.map(|own| String::from_iter(advice.commands.into_iter().map(|line| line + "\n")) + &own);
        // The next step assumes that the broker has finished starting, so the user must wait for that.
        if let Some((id, command)) = joined.zip(command.as_mut()) {
            text += " Repeat the last command until it lists the broker.";
            *command += &format!("\n{}", self.tool("broker-api-versions", &format!("| grep '(id: {id} '")));
        }
        // Source: BrokerLifecycleManager.RegistrationTimeoutEvent.
        if *cannot_register {
            text += " Go on at once: while no controller is active, it exits after initial.broker.registration.timeout.ms, by default 60 s.";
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

    /// The sentence that tells the user what to do.
    fn instruction(&self, action: &Action) -> String {
        let moved = |moves: &[Move]| self.list(&Vec::from_iter(moves.iter().map(|planned| planned.partition)));
        let topic_list = |topics: &[usize]| list(topics.iter().map(|topic| &self.layout.topics[*topic].name));
        match action {
            Action::Start(id) => {
                let role = if self.layout.broker(*id).is_some() { "broker" } else { "controller" };
                // `open` lists the nodes of which the pasted text does not tell whether they run.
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
                "Repeat this until the {} completed; it then removes any throttle.{}",
                agree(moves.len(), "move is", "moves are"),
                match self.layout.rates.knows_writes {
                    true => "",
                    false => " Copying never ends if a throttle is below the rate at which producers write.",
                }
            ),
            Action::CancelMoves(moves) => format!("Or, instead of waiting, cancel the move of {}.", moved(moves)),
            Action::Unregister(id) => format!("Remove broker {id} from the cluster."),
            Action::SetMinIsr { topics, value } => {
                format!("Set min.insync.replicas to {value} for {}.", topic_list(topics))
            }
            Action::DisableUncleanElection(topics) => format!("Turn unclean election off for {}.", topic_list(topics)),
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
}
