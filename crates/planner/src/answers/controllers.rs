//! How many controllers can fail: the active one is crashed again and again, until no other takes over.

use paste::words::{agree, count, list};
use replication::base::id::NodeId;
use simulation::act::Operation;

use crate::answer::{Answer, Tone};
use crate::{Planner, story};

pub(super) const WITHOUT_MAJORITY: &str = "Brokers that lead go on serving, but no leader, ISR or topic can change.";

impl Planner {
    pub(crate) fn controllers(&self) -> Result<Answer, String> {
        let mut answer = Answer::to("How many controllers can fail?");
        answer.play = story::caption("question", &answer.question, "This is your cluster as it is now.");
        let mut trial = self.present.clone();
        let mut crashed = 0;
        while let Some(active) = trial.0.cluster.working_controller() {
            trial.operate(Operation::Crash(NodeId::Controller(active)));
            trial.settle()?;
            crashed += 1;
            let (headline, text) = match trial.has_majority() {
                true => (
                    "The active controller crashed, and another took over.",
                    "The voters that are left are still a majority.",
                ),
                false => ("The active controller crashed, and none can take over.", WITHOUT_MAJORITY),
            };
            answer.play += &format!(
                "crash active\n{}{}",
                story::SETTLE,
                story::caption(&format!("crash-{crashed}"), headline, text)
            );
        }

        let voters = &self.layout.quorum.voters;
        let mut reason = format!("An election needs {} of {}.", voters.len() / 2 + 1, count(voters.len(), "voter"));
        let down = self.voters_down(&self.present);
        if !down.is_empty() {
            reason += &format!(" Already down: {} {}.", agree(down.len(), "controller", "controllers"), list(&down));
            answer.step(format!("Start {}, with the same disk.", list(&down)), crate::commands::START.to_string());
        }
        if self.layout.is_combined() {
            reason += " A broker that is a voter takes its vote with it.";
        }
        match crashed {
            0 => answer.conclude(Tone::Bad, "Too many have.", format!("{reason} {WITHOUT_MAJORITY}")),
            1 => answer.conclude(Tone::Warning, "None.", reason),
            n => answer.conclude(Tone::Good, format!("{} at a time.", n - 1), reason),
        }
        let text = "Before a controller is stopped, check that the others have caught up. Restart the active one last.";
        answer.step(text, self.tool("metadata-quorum", "describe --replication"));
        Ok(answer)
    }
}
