//! The text below a headline. Sentences are added in the order of their importance, as long as they fit, and are then
//! put in the order of `Part`. No trouble is left out: those that don't fit share the last sentence.

use replication::base::sort::sort_by_key;

use super::{Forecast, Headline};
use crate::Message;
use crate::narration::claim::{Partition, Statement, Trait};
use crate::narration::fact::{Fact, Role};
use crate::narration::short_wording;

/// The text has this many sentences, if there is that much to say.
const USUAL_SENTENCES: usize = 2;
/// It gets a further one only for the headline's reason, a trouble or a timer.
pub const MAX_SENTENCES: usize = 3;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Part {
    /// The sentence that states a harm, if a lesson has taken its place in the headline.
    Harm,
    Reason,
    /// A fact by its index, and whether this is its reason, which follows it.
    Trouble(usize, bool),
    /// A trouble that is only a clause of the last sentence.
    Listed,
    Timer,
    Other,
}

pub struct Text<'a> {
    headline: &'a Headline,
    /// The facts that aren't in the headline, by role.
    rest: &'a [Fact],
    sentences: Vec<(Part, &'a Statement)>,
}

impl<'a> Text<'a> {
    pub fn new(headline: &'a Headline, rest: &'a [Fact], forecast: &'a Forecast) -> Text<'a> {
        let mut text = Text { headline, rest, sentences: Vec::new() };
        let mut reasons = headline.reasons().into_iter();
        if headline.hides_harm() {
            text.add(Part::Harm, reasons.next(), MAX_SENTENCES);
        }
        for (index, fact) in rest.iter().enumerate().filter(|(_, it)| it.is_trouble()) {
            text.add(Part::Trouble(index, false), [&fact.says], usize::MAX);
        }
        // The troubles leave a loss room for its cause, and for saying that the producer doesn't know of it.
        let unreported = reasons.clone().find(|it| it.claim.is(Trait::Unreported));
        let reserved = if unreported.is_some() && !headline.hides_harm() { 2 } else { 0 };
        let is_below_act = headline.lead.role == Role::UnreadAct;
        text.list_excess(MAX_SENTENCES - reserved.max(usize::from(is_below_act)));
        // A harm that has left the headline to the act or to an outage needs its reason to say whether records are lost.
        let is_needed = |(_, it): &(Part, &Statement)| {
            is_below_act || headline.lead.role == Role::Outage && it.claim.is(Trait::Reassurance)
        };
        if let Some((part, reason)) = text.reasons_of_troubles().into_iter().find(is_needed) {
            text.add(part, [reason], MAX_SENTENCES);
        }
        // Of the first reason and the timer, the reason gives way, unless it is a harm's cause, the point of its fact,
        // or the only sign that a follower has lagged.
        let reason = reasons.find(|it| forecast.timer.iter().all(|timer| timer.message != it.message));
        let keeps_reason = headline.lead.role == Role::Harm
            || headline.facts().any(|it| it.is_answer)
            || reason.is_some_and(|it| it.claim == Partition::Lagged.into());
        text.add(
            Part::Timer,
            &forecast.timer,
            MAX_SENTENCES - reserved.max(usize::from(keeps_reason && reason.is_some())),
        );
        // The cause gives way to a trouble without a clause, and to the reason why a producer is stranded for minutes.
        let is_stranded = text.reasons_of_troubles().iter().any(|(_, it)| it.claim.is(Trait::Stranded));
        let has_room = text.length() + usize::from(is_stranded) + reserved <= MAX_SENTENCES;
        let reason = reason.filter(|_| reserved == 0 || has_room);
        text.add(Part::Reason, reason.into_iter().chain(unreported), MAX_SENTENCES);
        text.add_optional(reason.is_some(), reasons.collect());
        // A rule is a whole text of up to two sentences.
        let is_empty = text.sentences.is_empty();
        match headline.facts().find_map(|it| it.rule.as_ref()).filter(|_| is_empty) {
            Some(rule) => text.add(Part::Reason, [rule], USUAL_SENTENCES),
            None => text.add(Part::Other, &forecast.shortening, USUAL_SENTENCES),
        }
        sort_by_key(&mut text.sentences, |(part, _)| *part);
        text
    }

    /// If the troubles need too many sentences, the least important share one. A trouble without a clause keeps its own.
    fn list_excess(&mut self, room: usize) {
        let Some(excess @ 1..) = self.sentences.len().checked_sub(room) else { return };
        let listed = self.sentences.iter_mut().rev().filter(|(_, it)| short_wording::can_list(it));
        listed.take(1 + excess).for_each(|(part, _)| *part = Part::Listed);
    }

    /// Fills the places that the first reason, the troubles and the timer have left.
    fn add_optional(&mut self, has_reason: bool, further_reasons: Vec<&'a Statement>) {
        let (Headline { act, lead, takeaway }, rest) = (self.headline, self.rest);
        let has_timer = self.sentences.iter().any(|(part, _)| *part == Part::Timer);
        let reasons_of_troubles = self.reasons_of_troubles();
        // A producer that can't find the new leader has no timer, so what it is waiting for takes that place.
        for (part, reason) in reasons_of_troubles.iter().filter(|(_, it)| !has_timer && it.claim.is(Trait::Stranded)) {
            self.add(*part, [*reason], MAX_SENTENCES);
        }
        if lead.is_answer && !has_reason && !has_timer && self.troubles().count() == 1 {
            self.add(Part::Reason, &lead.rule, USUAL_SENTENCES);
        }
        // An outcome that has missed the headline says more than a further reason, except a lesson's. A lesson names
        // the faults that matter, so an act that is no longer news would only repeat one.
        let others = rest.iter().filter(|it| !(it.is_trouble() || it.is_act && takeaway.is_some()));
        let others = act.iter().filter(|_| takeaway.is_some()).chain(others);
        if takeaway.is_some() {
            self.add(Part::Reason, further_reasons.clone(), USUAL_SENTENCES);
        }
        self.add(Part::Other, others.clone().filter(|it| it.role == Role::Outcome).map(|it| &it.says), USUAL_SENTENCES);
        self.add(Part::Reason, further_reasons, USUAL_SENTENCES);
        reasons_of_troubles.into_iter().for_each(|(part, it)| self.add(part, [it], USUAL_SENTENCES));
        self.add(Part::Other, others.map(|it| &it.says), USUAL_SENTENCES);
    }

    fn reasons_of_troubles(&self) -> Vec<(Part, &'a Statement)> {
        Vec::from_iter(self.sentences.iter().filter_map(|(part, _)| match *part {
            Part::Trouble(index, _) => Some((Part::Trouble(index, true), self.rest[index].why.first()?)),
            _ => None,
        }))
    }

    /// Adds those that haven't been said, until the text has `room` sentences.
    fn add(&mut self, part: Part, statements: impl IntoIterator<Item = &'a Statement>, room: usize) {
        for statement in statements {
            let is_same = |it: &Statement| it.message == statement.message;
            let is_said = self.headline.sentences().into_iter().any(is_same) || self.statements().any(is_same);
            if self.length() < room && !is_said {
                self.sentences.push((part, statement));
            }
        }
    }

    /// In sentences.
    fn length(&self) -> usize {
        self.of(|part| part != Part::Listed).count() + self.of(|part| part == Part::Listed).take(1).count()
    }

    fn of(&self, is_wanted: fn(Part) -> bool) -> impl Iterator<Item = &'a Statement> {
        self.sentences.iter().filter(move |(part, _)| is_wanted(*part)).map(|(_, it)| *it)
    }

    pub fn statements(&self) -> impl Iterator<Item = &'a Statement> {
        self.of(|_| true)
    }

    pub fn messages(&self) -> Vec<Message> {
        self.of(|part| part != Part::Listed).map(|it| it.message.clone()).chain(self.list()).collect()
    }

    fn list(&self) -> Option<Message> {
        short_wording::list(self.of(|part| part == Part::Listed))
    }

    /// The statements that tell of a loss, a rejection or an outage.
    pub fn troubles(&self) -> impl Iterator<Item = &'a Statement> {
        self.of(|part| matches!(part, Part::Harm | Part::Trouble(_, false) | Part::Listed))
    }

    /// What stays where room is short: the troubles in their shortest wording, and the timer. Empty without a trouble.
    pub fn shortened(&self) -> Vec<Message> {
        let unlisted = self.of(|part| matches!(part, Part::Harm | Part::Trouble(_, false))).map(short_wording::of);
        let timer = self.of(|part| part == Part::Timer).filter(|_| self.troubles().next().is_some());
        unlisted.chain(self.list()).chain(timer.map(|it| it.message.clone())).collect()
    }
}
