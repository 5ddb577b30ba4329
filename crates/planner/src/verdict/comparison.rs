//! Compares the drafts of all readings: whether their verdicts agree, and whose steps work for all of them.

use paste::layout::Layout;
use paste::words::list;

use super::{Draft, Readings, lacks_isr};
use crate::answer::{Answer, Fault, Outcome, Question, Tone};
use crate::model::cluster::Cluster;
use crate::model::reading::Unknown;

/// `drafts` has one entry for each reading. The first reading is the most likely one.
pub(super) struct Comparison<'a> {
    pub layout: &'a Layout,
    pub question: &'a Question,
    pub readings: &'a Readings<'a>,
    pub drafts: &'a [Draft<'a>],
}

impl Comparison<'_> {
    /// The answer of the likely reading, or "Unknown" if another one disagrees, and the missing facts that it depends on.
    pub fn verdict(&self) -> (Answer, Vec<Unknown>) {
        let (readings, drafts, likely) = (self.readings, self.drafts, &self.drafts[0].answer);
        // For the controllers, the number in the verdict is the answer.
        let disagrees = |other: &Answer| match self.question {
            Question::Controllers => other.verdict != likely.verdict,
            _ => other.outcome != likely.outcome,
        };
        let is_open = drafts.iter().any(|draft| disagrees(&draft.answer));
        let differing = Vec::from_iter((0..drafts.len()).filter(|at| match is_open {
            true => disagrees(&drafts[*at].answer),
            false => {
                let other = &drafts[*at].answer;
                other.verdict != likely.verdict || readings[*at].0.combined.is_empty() && harms(other) != harms(likely)
            }
        }));
        let mut missing = deciding_facts(readings, &differing);

        let mut answer = likely.clone();
        if let (Some(&other), true) = (differing.first(), is_open) {
            let (better, worse) = if likely.tone <= drafts[other].answer.tone { (0, other) } else { (other, 0) };
            let [good, bad] = [better, worse].map(|at| &drafts[at].answer);
            let [if_good, if_bad] = [self.assumption(better, worse), self.assumption(worse, better)];
            answer.conclude_unknown(format!("{} If {if_good}: {}", self.not_said(&missing), good.verdict));
            answer.add_sentence(format!("If {if_bad}: {} {}", bad.verdict, bad.reason));
            answer.findings.clone_from(&bad.findings);
        } else if let Some(&other) = differing.first() {
            answer.add_sentence(format!(
                "{} This is the answer if {}.",
                self.not_said(&missing),
                self.assumption(0, other)
            ));
            let verdict = &drafts[other].answer.verdict;
            if *verdict != likely.verdict {
                answer.add_sentence(format!("If {}: {verdict}", self.assumption(other, 0)));
            }
        }
        if self.layout.open.has_dead_voter && !missing.contains(&Unknown::VoterState) {
            let guess = readings[0].0.assumption(Unknown::VoterState, self.layout);
            answer.add_sentence(format!("That {guess} is a guess: the status shows that one is, but not which."));
            missing.push(Unknown::VoterState);
        }
        (answer, missing)
    }

    /// The index of the draft whose plan works for every reading. If there is none, `missing` gains the facts that would help.
    pub fn choose_plan(&self, answer: &mut Answer, missing: &mut Vec<Unknown>) -> Option<usize> {
        // Steps that repair something help whatever the verdict. Steps that do what was asked about need a verdict.
        let repairs = match self.question {
            Question::Health => self.drafts[0].answer.outcome == Outcome::Harmful,
            Question::WhatIf { fault, .. } => *fault != Fault::Stop,
            _ => false,
        };
        let untried = self.facts_tried_in_part(repairs);
        if untried.contains(&Unknown::Isr) && answer.outcome == Outcome::Ok {
            answer.conclude_unknown(format!("{} If all are: {}", self.not_said(&[Unknown::Isr]), answer.verdict));
        }
        missing.extend(&untried);
        if !untried.is_empty() || !repairs && answer.outcome == Outcome::Unknown {
            return None;
        }

        let plans = self.drafts.iter().enumerate().filter_map(|(at, draft)| Some((at, draft.plan.as_ref()?)));
        let mut candidates = Vec::from_iter(plans.filter(|(_, plan)| !plan.steps().is_empty()));
        if *self.question == Question::Health {
            // Where the ISR is unknown, the cluster is only known to be healthy after waiting for every follower.
            candidates.sort_by_key(|(at, _)| !self.readings[*at].0.only_leaders_in_sync);
        }
        let chosen = candidates.iter().find(|(at, plan)| {
            let mut others = self.readings.iter().enumerate().filter(|(other, _)| other != at);
            others.all(|(_, reading)| plan.holds_for(&reading.1))
        });
        if chosen.is_none() && !candidates.is_empty() {
            answer.add_sentence("No steps work for everything that the text leaves open.");
            missing.extend(deciding_facts(self.readings, &Vec::from_iter(1..self.readings.len())));
        }
        chosen.map(|(at, _)| *at)
    }

    /// Open facts of which the readings cover too few values to vouch for any steps.
    fn facts_tried_in_part(&self, repairs: bool) -> Vec<Unknown> {
        let isr = lacks_isr(self.readings) && !matches!(self.question, Question::Health | Question::Controllers);
        // Of several brokers that are down, only one is tried as a voter, and the order of the starts depends on which it is.
        let has_several_down =
            |cluster: &Cluster| self.layout.brokers.iter().filter(|broker| !cluster.runs(broker.id)).count() > 1;
        let roles = repairs && self.readings.iter().any(|of| !of.0.combined.is_empty() && has_several_down(&of.1));
        [isr.then_some(Unknown::Isr), roles.then_some(Unknown::Roles)].into_iter().flatten().collect()
    }

    /// What the reading `at` assumes, where it differs from `other`.
    fn assumption(&self, at: usize, other: usize) -> String {
        let reading = &self.readings[at].0;
        list(reading.differences(&self.readings[other].0).into_iter().map(|fact| reading.assumption(fact, self.layout)))
    }

    fn not_said(&self, facts: &[Unknown]) -> String {
        let facts = Vec::from_iter(facts.iter().map(|fact| fact.describe(self.layout)));
        format!("The text does not say {}.", facts.join(", nor "))
    }
}

fn harms(answer: &Answer) -> Vec<&str> {
    answer.findings.iter().filter(|of| of.tone != Tone::Good).map(|of| of.label.as_str()).collect()
}

/// The facts by which these readings differ from the first. One that differs in several facts adds them only if none of
/// them makes a difference by itself.
fn deciding_facts(readings: &Readings<'_>, differing: &[usize]) -> Vec<Unknown> {
    let mut facts = Vec::new();
    for at in differing {
        let differences = readings[*at].0.differences(&readings[0].0);
        if !differences.iter().any(|fact| facts.contains(fact)) {
            facts.extend(differences);
        }
    }
    facts
}
