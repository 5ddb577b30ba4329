//! What becomes of an answer if something is wrong with the paste itself: a second cluster, tools that timed out, an
//! error, a contradiction or an unreadable entry. The notes that name the lines are shown above the verdict.

use paste::layout::Gap;
use replication::base::version::KafkaVersion;

use super::Draft;
use super::gaps::describe_gap;
use crate::answer::{Answer, Outcome, Question, Step, Tone};
use crate::answers::WITHOUT_MAJORITY;
use crate::{Planner, basis};

impl Planner {
    /// Replaces an answer that the flaw makes meaningless, and withholds any other "Yes".
    pub(super) fn account_for_flaws<'a>(&self, question: &Question, mut draft: Draft<'a>) -> Draft<'a> {
        let Some(flaw) = self.layout.gaps.first().copied().filter(|gap| gap.is_flaw()) else { return draft };
        let is_about_lag = matches!(question, Question::Lag { .. });
        let lacks_moves = *question == Question::Reassignment && self.layout.gaps.contains(&Gap::UnreadablePlan);
        let mut replacement =
            Answer { facts: draft.answer.facts.clone(), ..Answer::new(draft.answer.question.clone()) };
        if flaw == Gap::ControllerTimeout && !is_about_lag {
            self.explain_controller_timeout(&mut replacement, question);
        } else if matches!(flaw, Gap::SecondCluster | Gap::Terraform) || lacks_moves {
            replacement.conclude_unknown(describe_gap(flaw));
            replacement.steps.push(self.step_against(flaw));
        } else if *question == Question::Health
            && draft.answer.outcome != Outcome::Harmful
            && !self.layout.incidents.is_empty()
        {
            replacement.conclude(Tone::Bad, format!("No: {}.", self.layout.incidents[0].verdict()), "");
            self.add_incidents(&mut replacement);
        } else {
            let answer = &mut draft.answer;
            if *question == Question::Health {
                self.add_incidents(answer);
            }
            if answer.outcome == Outcome::Ok {
                self.withhold(answer, describe_gap(flaw));
            }
            if answer.outcome == Outcome::Unknown {
                // Whatever else the input seems to lack may be in the merged file.
                answer.steps.retain(|_| flaw != Gap::Merge);
                answer.steps.push(self.step_against(flaw));
            }
            return draft;
        }
        Draft::new(replacement)
    }

    fn add_incidents(&self, answer: &mut Answer) {
        for incident in &self.layout.incidents {
            answer.add_sentence(format!(
                "Line {}: {}",
                self.layout.files.number(incident.line),
                incident.kind.explanation
            ));
            incident.cause.iter().for_each(|cause| answer.add_sentence(format!("Cause: {cause}.")));
            answer.lookup(incident.advice(), None);
        }
    }

    fn step_against(&self, flaw: Gap) -> Step {
        match flaw {
            Gap::SecondCluster => Step::lookup("Paste a single snapshot of a single cluster at a time.", None),
            Gap::Terraform => {
                Step::lookup("Paste the output of this command instead.", self.tool("topics", "--describe"))
            }
            Gap::Merge => Step::lookup(
                format!("Run `{}` for this cluster, and paste its output instead.", self.layout.merging_command),
                None,
            ),
            Gap::UnreadablePlan | Gap::UnreadableRows => {
                Step::lookup("Correct the lines that were not understood.", None)
            }
            Gap::OpenLimits => Step::lookup(basis::request_for_limits(&self.layout).unwrap_or_default(), None),
            _ => Step::lookup(
                "Investigate the lines listed above. Then collect the cluster's state again, and paste only the new \
                 output.",
                self.tool("topics", "--describe"),
            ),
        }
    }

    fn explain_controller_timeout(&self, answer: &mut Answer, question: &Question) {
        let reason = format!(
            "A broker responded, but the requests that need a controller timed out. Either no controller is active, \
             or the brokers can't reach it. {WITHOUT_MAJORITY}"
        );
        match question {
            Question::Health => answer.conclude(Tone::Bad, "No: no controller is responding.", reason),
            _ => answer.conclude_unknown(format!("{reason} Don't stop any broker until this is resolved.")),
        }
        if self.layout.uses_zookeeper {
            return answer.lookup(
                "Check that ZooKeeper is running, and read the log of the broker that is acting as the controller.",
                None,
            );
        }
        answer.lookup(
            "Start any controllers that aren't running, each on its own machine with its existing disk. They are \
             listed in the brokers' controller.quorum.voters or controller.quorum.bootstrap.servers.",
            None,
        );
        if self.layout.older_kafka.and_then(KafkaVersion::named).is_some_and(|it| !it.serves_tools_on_controllers()) {
            return answer.lookup(
                "Read the controllers' logs. If one of them is the leader, check the network between it and the \
                 brokers.",
                None,
            );
        }
        answer.lookup(
            "Set $CONTROLLER to a controller's address, and query it directly. If the output shows a leader, check \
             the network between the brokers and that controller.",
            format!("{} --bootstrap-controller \"$CONTROLLER\" describe --status", self.program("metadata-quorum")),
        );
    }
}
