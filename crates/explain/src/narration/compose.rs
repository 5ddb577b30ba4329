//! Makes a caption from facts. `priority` decides which facts give way and which one leads, and `text` the order and the
//! length of the text.
//!
//! The headline has one fact, which the user's act may precede. The text has, in this order, the headline's reason, the
//! other troubles (losses, rejections and outages), a running timer, and other facts.
//!
//! For example, the user has crashed broker 5 in *3 racks* during steady sending, and pauses 2 s later. The forecast has
//! the session's timer, and `narration::facts` has found three facts:
//!
//! | role | sentence | place |
//! | --- | --- | --- |
//! | outcome | You crashed the leader of orders-2. | before the headline's fact, because it is the act |
//! | outage | No new leader has been elected yet. | the headline, because it is the gravest |
//! | secondary | Writes to orders-4 are waiting for a follower that can't fetch. | the text, before the timer |
//!
//! > **You crashed the leader of orders-2. No new leader has been elected yet.** Writes to orders-4 are waiting for a
//! > follower that can't fetch. After 9 s without a heartbeat (broker.session.timeout.ms), the controller will replace
//! > broker 5 as leader of orders-2.

pub mod priority;
mod text;

use serde::Serialize;
use view::timeline::subjects::Subjects;

use self::text::{MAX_SENTENCES, Text};
use super::HeadlineSubject;
use super::claim::{Claim, Statement};
use super::fact::{Fact, Role, Takeaway};
use crate::Message;

#[derive(Serialize, Clone, PartialEq, Debug)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[cfg_attr(feature = "typescript", ts(rename = "NarratedCaption"))]
pub struct Caption {
    pub headline: Vec<Message>,
    pub text: Vec<Message>,
    /// What to show instead of a text that tells of a loss, a rejection or an outage, where that doesn't fit.
    #[serde(rename = "shortText", skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<Vec<Message>>", optional))]
    pub short_text: Vec<Message>,
    /// The whole sentence of each loss, rejection or outage that the text tells of.
    #[serde(skip)]
    pub troubles: Vec<Message>,
    /// The sentences of the headline and of the text again, each with what it claims. In place of a sentence that lists
    /// several troubles, it has the whole sentence of each.
    #[serde(skip)]
    pub statements: Vec<Statement>,
    /// What the headline is about.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub subject: Option<HeadlineSubject>,
}

impl Caption {
    /// The statements of the headline.
    pub fn of_headline(&self) -> &[Statement] {
        &self.statements[..self.headline.len()]
    }

    pub fn claims(&self, claim: impl Into<Claim>) -> bool {
        let claim = claim.into();
        self.statements.iter().any(|it| it.claim == claim)
    }
}

/// What the stage shows and highlights for a caption.
#[derive(Debug)]
pub struct Focus {
    pub subjects: Subjects,
    pub partition: Option<String>,
}

/// What the end of the text says about a wait.
#[derive(Default, Debug)]
pub struct Forecast {
    /// Which timer will end it, and what will happen then.
    pub timer: Vec<Statement>,
    /// The timer is named whatever else there is to say: the user has to decide about the wait, or a lesson needs it.
    pub is_required: bool,
    /// That the page fast-forwards it.
    pub shortening: Option<Statement>,
    /// Steady sending has come to a stop, so the reader sees the wait even if no sentence tells of it.
    pub is_standstill: bool,
}

struct Headline {
    /// It precedes the `lead`.
    act: Option<Fact>,
    lead: Fact,
    /// The lead's, which takes the place of both.
    takeaway: Option<Takeaway>,
}

impl Headline {
    fn facts(&self) -> impl Iterator<Item = &Fact> {
        self.act.iter().chain([&self.lead])
    }

    fn sentences(&self) -> Vec<&Statement> {
        self.takeaway.as_ref().map_or_else(|| self.facts().map(|it| &it.says).collect(), |it| vec![&it.headline])
    }

    /// The most important first.
    fn reasons(&self) -> Vec<&Statement> {
        let of_act = self.act.iter().flat_map(|it| &it.why);
        match &self.takeaway {
            Some(takeaway) => takeaway.why.iter().collect(),
            None if self.lead.role == Role::Harm => self.lead.why.iter().chain(of_act).collect(),
            None => of_act.chain(&self.lead.why).collect(),
        }
    }

    /// Whether a harm's lesson leaves it to its first reason to state the harm.
    fn hides_harm(&self) -> bool {
        self.lead.role == Role::Harm && self.takeaway.as_ref().is_some_and(|it| it.headline != self.lead.says)
    }
}

/// There must be at least one fact.
pub fn compose(mut facts: Vec<Fact>, mut forecast: Forecast) -> (Caption, Focus) {
    priority::trim_forecast(&mut forecast, &facts);
    priority::drop_needless(&mut facts);
    facts.iter_mut().for_each(Fact::name_partition_in_sentences);
    let (headline, rest) = priority::choose_headline(facts);
    let text = Text::new(&headline, &rest, &forecast);
    let is_stated = |fact: &&Fact| fact.role < Role::Health && text.statements().any(|it| *it == fact.says);
    let stated = Vec::from_iter(headline.facts().chain(rest.iter().filter(is_stated)));
    let caption = Caption {
        headline: headline.sentences().into_iter().map(|it| it.message.clone()).collect(),
        text: text.messages(),
        short_text: text.shortened(),
        troubles: text.troubles().map(|it| it.message.clone()).collect(),
        statements: headline.sentences().into_iter().chain(text.statements()).cloned().collect(),
        subject: None,
    };
    let partition = stated.iter().find_map(|fact| fact.partition.clone());
    (caption, Focus { subjects: subjects_of(&stated), partition })
}

fn subjects_of(facts: &[&Fact]) -> Subjects {
    let mut subjects = Subjects::default();
    for Fact { subjects: own, .. } in facts {
        add_new(&mut subjects.signs, &own.signs);
        add_new(&mut subjects.processes, &own.processes);
        add_new(&mut subjects.topics, &own.topics);
    }
    subjects
}

fn add_new<T: PartialEq + Clone>(known: &mut Vec<T>, added: &[T]) {
    let new = Vec::from_iter(added.iter().filter(|item| !known.contains(item)).cloned());
    known.extend(new);
}
