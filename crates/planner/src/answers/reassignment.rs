//! Whether the running and the planned reassignments finish, what they wait for, and what cancelling leaves.

use paste::layout::Partition;
use paste::words::{self, commas, list};

use super::healing::Healing;
use super::names;
use crate::answer::{Answer, Tone};
use crate::trial::{PartitionState, Trial};
use crate::{Planner, story};

/// Where the plan, or else the running reassignment, puts a partition.
fn target(partition: &Partition) -> Option<Vec<i32>> {
    let is_moving = !partition.adding.is_empty() || !partition.removing.is_empty();
    let staying = || partition.replicas.iter().copied().filter(|id| !partition.removing.contains(id)).collect();
    partition.target.clone().or_else(|| is_moving.then(staying))
}

impl Planner {
    pub(crate) fn has_reassignment(&self) -> bool {
        self.layout.partitions().any(|(_, partition)| target(partition).is_some())
    }

    pub(crate) fn reassignment(&self) -> Result<Answer, String> {
        let mut answer = Answer::to("Will the reassignment finish?");
        let states = self.present.states();
        let both = || states.iter().zip(self.layout.partitions().map(|(_, partition)| partition));
        let moves: Vec<_> = both().filter_map(|(state, partition)| Some((state, target(partition)?))).collect();
        let planned: Vec<_> =
            both().map(|(state, p)| (state, p.target.as_deref())).filter(|(_, to)| to.is_some()).collect();
        let unknown = names(both().filter(|(_, partition)| partition.only_planned).map(|(state, _)| state));

        let started = self.present.reassigned(&planned)?;
        let mut waiting = started.states();
        waiting.retain(PartitionState::is_moving);
        let (healing, stuck) = self.awaited(&started, &waiting)?;
        if !stuck.is_empty() {
            answer.conclude(
                Tone::Bad,
                "No.",
                format!("Even with all brokers running and caught up, the move of {} does not end.", list(&stuck)),
            );
        } else if !waiting.is_empty() {
            let all_run = healing.brokers().iter().all(|id| started.runs(*id));
            let verdict = if all_run { "Only when copying catches up." } else { "Not while a broker is down." };
            let reason = format!("The move of {} waits because {}.", list(names(&waiting)), healing.cause(&started));
            answer.conclude(if all_run { Tone::Warning } else { Tone::Bad }, verdict, reason);
        } else if !unknown.is_empty() {
            let reason = format!("The text has the plan for {}, but not the present replicas.", list(&unknown));
            answer.conclude(Tone::Warning, "Unknown.", reason);
            answer.step("Add the output of this command to the paste.", self.tool("topics", "--describe"));
        } else {
            answer.conclude(Tone::Good, "Yes.", "Every new replica has a running broker and a leader to copy from.");
        }
        let unfinished = [names(&waiting), unknown].concat();
        answer.find(Tone::Bad, "Never finishes", stuck);
        for (id, partitions) in &healing.0 {
            answer.find(Tone::Warning, &format!("Waiting for broker {id}"), partitions.clone());
        }
        answer.find(
            Tone::Good,
            "Finishes",
            moves.iter().map(|(state, _)| state.name()).filter(|name| !unfinished.contains(name)),
        );

        self.add_healing_steps(&mut answer, &started, &healing);
        if planned.iter().any(|(state, _)| !state.is_moving()) {
            self.add_execution(&mut answer, &moves, states.iter().any(PartitionState::is_moving));
        }
        let text = "Follow its progress. Copying never ends if a throttle is below the rate at which producers write; \
                    --verify removes the throttle once all is done.";
        answer.step(text, self.reassign(&moves, "verify"));
        let text = format!("Or cancel it.{}", self.after_cancel(&started, &waiting)?);
        answer.step(text, self.reassign(&moves, "cancel"));

        answer.play = story::caption("question", &answer.question, "This is your cluster as it is now.")
            + &story::reassignments(&self.layout)
            + &story::caption("answer", &answer.verdict, &answer.reason);
        if !healing.0.is_empty() {
            let back = format!("Running and fetching: {}.", words::brokers(&healing.brokers()));
            answer.play += &healing.story_lines(&started);
            answer.play += &story::caption("healed", &back, "A move ends when its new replicas are in the ISR.");
        }
        Ok(answer)
    }

    /// The brokers that these moves wait for, and the moves that do not end even with them.
    fn awaited(&self, started: &Trial, waiting: &[PartitionState]) -> Result<(Healing, Vec<String>), String> {
        let left_with = |brokers: &[i32]| -> Result<Vec<String>, String> {
            Ok(names(started.healed(brokers)?.states().iter().filter(|state| state.is_moving())))
        };
        let mut healing = Healing::of(started, waiting);
        let stuck = left_with(&healing.brokers())?;
        // A broker is needed for the moves that do not end when only the others heal.
        for id in healing.brokers() {
            let Some(mut partitions) = healing.0.remove(&id) else { continue };
            let left = left_with(&healing.brokers())?;
            partitions.retain(|name| left.contains(name) && !stuck.contains(name));
            if !partitions.is_empty() {
                healing.0.insert(id, partitions);
            }
        }
        Ok((healing, stuck))
    }

    fn add_execution(&self, answer: &mut Answer, moves: &[(&PartitionState, Vec<i32>)], is_additional: bool) {
        let mut text = "Start the reassignment.".to_string();
        // Source: ReassignPartitionsCommand.verifyBrokerIds.
        let mut down = self.layout.down();
        down.retain(|id| moves.iter().any(|(_, target)| target.contains(id)));
        if !down.is_empty() {
            text += &format!(" The tool refuses a plan that names a broker that is down: {}.", list(down));
        }
        answer.step(text, self.reassign(moves, if is_additional { "execute --additional" } else { "execute" }));
        let mut copying = Healing::default();
        for (state, target) in moves {
            for id in target.iter().filter(|id| !state.replicas.contains(id)) {
                copying.0.entry(*id).or_default().insert(state.name());
            }
        }
        let estimate = |(id, partitions)| {
            Some(format!("Broker {id} copies {}.{}", list(&partitions), self.estimate(id, &partitions)?))
        };
        match copying.0.into_iter().map(estimate).collect::<Option<Vec<_>>>() {
            Some(estimates) => estimates.into_iter().for_each(|text| answer.step(text, None)),
            None => self.add_unknown_duration(answer),
        }
    }

    /// Sentences with a leading blank.
    fn after_cancel(&self, started: &Trial, waiting: &[PartitionState]) -> Result<String, String> {
        let cancelled = started.reassigned(&Vec::from_iter(waiting.iter().map(|state| (state, None))))?.states();
        let waiting = names(waiting);
        let concerned = cancelled.iter().filter(|state| waiting.contains(&state.name()));
        let (refused, reverted): (Vec<_>, Vec<_>) = concerned.partition(|state| state.is_moving());
        let mut text = String::new();
        if !reverted.is_empty() {
            let places = reverted.iter().map(|state| format!("{} on {}", state.name(), commas(&state.replicas)));
            text += &format!(" That leaves {}.", list(places));
        }
        if !refused.is_empty() {
            text += &format!(" Kafka refuses that for {}: no original replica is in sync.", list(names(refused)));
        }
        Ok(text + " Moves that have finished are not undone.")
    }
}
