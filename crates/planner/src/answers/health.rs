//! What is wrong now, and what brings it back.

use paste::words::{agree, count, list};

use super::healing::Healing;
use super::names;
use crate::answer::{Answer, Tone};
use crate::trial::{PartitionState, Trial};
use crate::{Planner, story};

impl Planner {
    pub(crate) fn health(&self) -> Result<Answer, String> {
        let states = self.lasting(&self.present);
        let those = |test: fn(&PartitionState) -> bool| names(states.iter().filter(|state| test(state)));
        let offline = those(|state| state.leader.is_none());
        let refusing = those(|state| state.refuses);
        // As for kafka-topics, a replica that is being added does not count.
        let short = those(|state| state.is_writable() && state.out_of_sync().any(|id| !state.adding.contains(&id)));
        let displaced = those(|state| {
            state.isr.contains(&state.replicas[0]) && state.leader.is_some_and(|id| id != state.replicas[0])
        });
        let healing = Healing::of(&self.present, &states);

        let mut answer = Answer::to("Does everything work?");
        let problems = [
            (Tone::Bad, offline, "No leader", ["is offline", "are offline"], "can be neither written nor read"),
            (
                Tone::Bad,
                refusing,
                "Refuse acks=all",
                ["refuses writes", "refuse writes"],
                "cannot be written with acks=all (NOT_ENOUGH_REPLICAS)",
            ),
            (
                Tone::Warning,
                short,
                "Under-replicated",
                ["lacks a copy", "lack a copy"],
                "can be written and read, with fewer copies in sync than planned",
            ),
        ];
        if let Some((tone, partitions, _, [one, many], meaning)) = problems.iter().find(|problem| !problem.1.is_empty())
        {
            let opening = if *tone == Tone::Bad { "No:" } else { "Yes, but" };
            let verdict =
                format!("{opening} {} {}.", count(partitions.len(), "partition"), agree(partitions.len(), one, many));
            // Where a running member of the ISR was not elected, the other replicas are not the cause.
            let is_explained =
                |state: &&PartitionState| state.leader.is_some() || !state.isr.iter().any(|id| self.present.runs(*id));
            let concerned = states.iter().filter(|state| partitions.contains(&state.name())).filter(is_explained);
            let cause = match Healing::of(&self.present, concerned) {
                none if none.0.is_empty() => {
                    "an in-sync replica was not elected, so its broker may just have failed".into()
                }
                healing => healing.cause(&self.present),
            };
            answer.conclude(*tone, verdict, format!("{} {meaning}: {cause}.", list(partitions)));
        } else if !self.layout.has_isr {
            answer.conclude(
                Tone::Warning,
                "The text does not say.",
                "It shows no ISR, so every copy is taken to be in sync.",
            );
        } else {
            answer.conclude(Tone::Good, "Yes.", "Every partition shown has a leader, and none is under-replicated.");
        }
        let voters_down = self.voters_down(&self.present);
        if !self.present.has_majority() {
            answer.conclude(Tone::Bad, "No: the controllers have no majority.", super::controllers::WITHOUT_MAJORITY);
        } else if answer.tone == Tone::Good && !voters_down.is_empty() {
            let reason = format!("{} Controllers that are down: {}.", answer.reason, list(voters_down));
            answer.conclude(Tone::Warning, "Yes, but the quorum lacks a voter.", reason);
        }
        for (tone, partitions, label, ..) in problems {
            answer.find(tone, label, partitions);
        }

        self.add_healing_steps(&mut answer, &self.present, &healing);
        if !healing.0.is_empty() {
            answer.play = story::caption("now", &answer.verdict, &answer.reason)
                + &healing.story_lines(&self.present)
                + &story::caption("healed", "Every broker runs.", "All replicas that have a leader have caught up.");
        }
        self.add_unclean_elections(&mut answer, &states, &healing)?;
        if !displaced.is_empty() {
            self.add_preferred_election(&mut answer);
        }
        answer.find(Tone::Good, "Not led by the preferred replica", displaced);
        if answer.steps.is_empty() {
            answer.step("This prints the present state of all topics.", self.tool("topics", "--describe"));
        }
        Ok(answer)
    }

    /// The partitions of all topics that are not being deleted.
    fn lasting(&self, trial: &Trial) -> Vec<PartitionState> {
        let mut states = trial.states();
        states.retain(|state| !self.layout.topic(&state.topic).marked_for_deletion);
        states
    }

    fn add_unclean_elections(
        &self,
        answer: &mut Answer,
        states: &[PartitionState],
        healing: &Healing,
    ) -> Result<(), String> {
        if states.iter().all(|state| state.leader.is_some()) {
            return Ok(());
        }
        let healed = self.lasting(&self.present.healed(&healing.brokers())?);
        let stuck: Vec<_> = healed.iter().filter(|state| state.leader.is_none()).collect();
        if !stuck.is_empty() {
            let text = format!(
                "Even with all brokers running, no leader is elected for {}. Forcing one may lose acknowledged records.",
                list(names(stuck.clone()))
            );
            answer.step(text, self.elect_unclean(&stuck));
        }
        let returning = states.iter().zip(&healed).filter(|(now, then)| now.leader.is_none() && then.leader.is_some());
        self.add_last_resort(answer, &self.present, returning.map(|(now, _)| now));
        Ok(())
    }

    /// For those of the leaderless partitions that have a replica on a running broker.
    pub(super) fn add_last_resort<'a>(
        &self,
        answer: &mut Answer,
        trial: &Trial,
        leaderless: impl Iterator<Item = &'a PartitionState>,
    ) {
        let electable: Vec<_> = leaderless.filter(|state| state.replicas.iter().any(|id| trial.runs(*id))).collect();
        if !electable.is_empty() {
            let text = "Only if no in-sync replica can return: elect one that is behind. The acknowledged records that it lacks are lost.";
            answer.step(text, self.elect_unclean(&electable));
        }
    }

    pub(super) fn add_preferred_election(&self, answer: &mut Answer) {
        let command = self.tool("leader-election", "--election-type preferred --all-topic-partitions");
        answer.step("Move leadership back to the preferred replicas.", command);
    }
}
