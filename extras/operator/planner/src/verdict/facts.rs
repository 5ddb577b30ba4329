//! Which facts decide each question, and what becomes of an assurance if one of them is assumed or left open.

use paste::basis::Fact::{
    self, Acks, Client, Controllers, Copies, Idempotence, InSync, MinIsr, OffsetsCopies, Storage, TransactionLog,
    UncleanElection,
};
use paste::basis::{Basis, Origin, RestsOn};
use paste::layout::{Describes, Layout};
use paste::words::list;

use crate::answer::{Answer, Fault, Hint, Outcome, Question};
use crate::answers::hazards::zookeeper_doubt;
use crate::confirmation::{self, WHY_CONFIRM};
use crate::{Planner, basis};

const OF_A_STOP: [Fact; 10] =
    [Copies, MinIsr, InSync, UncleanElection, OffsetsCopies, TransactionLog, Controllers, Storage, Client, Acks];

impl Planner {
    /// The table under the answer. `nodes` are those that the question is about.
    pub(super) fn table(&self, question: &Question, nodes: &[i32]) -> Vec<Basis> {
        let facts: &[Fact] = match question {
            _ if *question == Question::Controllers || self.are_separate_controllers(nodes) => {
                if self.layout.basis.get(&Controllers).is_some_and(|it| it.from_file) { &[Controllers] } else { &[] }
            }
            Question::Controllers | Question::Lag { .. } => &[],
            Question::Health | Question::Reassignment => &[Copies, MinIsr],
            // Whoever sets a topic's fact on a producer relies on it.
            Question::WeakSpots if self.layout.describes == Describes::Producer => {
                &Vec::from_iter(self.layout.set_in_vain.keys().copied().chain([Client, Acks, Idempotence]))
            }
            Question::WeakSpots => &Fact::CHOOSABLE,
            Question::WhatIf { target, fault: Fault::Stop | Fault::Crash } if self.is_down(target) => {
                &[Copies, MinIsr, UncleanElection, Storage]
            }
            Question::WhatIf { fault: Fault::Gone, .. } => {
                &Vec::from_iter(OF_A_STOP.into_iter().filter(|it| *it != Storage))
            }
            Question::WhatIf { .. } | Question::RollingRestart => &OF_A_STOP,
        };
        basis::table(&self.layout, facts)
    }

    /// Rewords an all-clear that rests on a file, and adds the ways to confirm it.
    pub(super) fn limit_to_file(&self, question: &Question, answer: &mut Answer) {
        answer.rests_on = confirmation::rests_on(&self.layout, &answer.facts);
        if (question, answer.outcome, answer.rests_on) != (&Question::WeakSpots, Outcome::Ok, RestsOn::File) {
            return;
        }
        if self.layout.describes != Describes::State {
            answer.verdict = "None in the settings below, but they are not confirmed.".into();
            answer.reason = WHY_CONFIRM.into();
        }
        for Hint { text, command } in confirmation::checks(&self.layout, &answer.facts) {
            if !answer.steps.iter().flat_map(|step| &step.command).any(|known| known.lines().any(|it| it == command)) {
                answer.lookup(text, Some(command).filter(|command| !command.is_empty()));
            }
        }
    }

    /// Says on what the answer rests: the conditions of an assurance, the defaults behind a "No", and KRaft's rules.
    pub(super) fn state_assumptions(&self, question: &Question, answer: &mut Answer) {
        if answer.outcome == Outcome::Ok && self.layout.describes == Describes::State {
            answer.verdict = basis::conditional(&answer.verdict, &answer.facts);
        }
        let defaults = basis::with_origin(&answer.facts, Origin::Assumed)
            .filter(|basis| basis.is_default() && basis.fact.belongs_to_topics() && basis.value == "1");
        let left_out = Vec::from_iter(defaults.filter_map(|basis| basis.fact.setting()));
        if answer.outcome == Outcome::Harmful && self.layout.describes == Describes::Settings && !left_out.is_empty() {
            answer.add_sentence(format!(
                "Kafka's default of 1 is assumed for {}, but a Helm chart or a container image may set a different \
                 value.",
                list(left_out)
            ));
        }
        if self.layout.uses_zookeeper && !matches!(question, Question::Lag { .. }) {
            answer.add_sentence(crate::settings::ZOOKEEPER_CAVEAT);
        }
        if let (Question::WeakSpots, Some(doubt)) = (question, zookeeper_doubt(&self.layout)) {
            answer.add_sentence(doubt);
        }
    }
}

/// Withholds an assurance if a line leaves one of its facts open.
pub(super) fn account_for_open_facts(layout: &Layout, answer: &mut Answer) {
    let doubts = basis::doubts(layout, &answer.facts).join(" ");
    match answer.outcome {
        _ if doubts.is_empty() => {}
        Outcome::Ok => answer.conclude_unknown(doubts),
        Outcome::Harmful => {}
        Outcome::Unknown => answer.add_sentence(doubts),
    }
}
