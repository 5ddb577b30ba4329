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

use view::timeline::subjects::Subjects;

use self::text::{MAX_SENTENCES, Text};
use super::claim::Statement;
use super::fact::{Fact, Lesson, Role};
use crate::Message;

#[derive(Debug)]
pub struct Caption {
    pub headline: Vec<Statement>,
    pub text: Vec<Message>,
    /// What the text states. A sentence that lists several troubles has a statement for each.
    pub statements: Vec<Statement>,
    /// Those that tell of a loss, a rejection or an outage.
    pub troubles: Vec<Statement>,
    /// What stays of a text with troubles where room is short: those in their shortest wording, and the timer.
    pub short_text: Vec<Message>,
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
    lesson: Option<Lesson>,
}

impl Headline {
    fn facts(&self) -> impl Iterator<Item = &Fact> {
        self.act.iter().chain([&self.lead])
    }

    fn sentences(&self) -> Vec<&Statement> {
        self.lesson.as_ref().map_or_else(|| self.facts().map(|it| &it.says).collect(), |it| vec![&it.headline])
    }

    /// The most important first.
    fn reasons(&self) -> Vec<&Statement> {
        let of_act = self.act.iter().flat_map(|it| &it.why);
        match &self.lesson {
            Some(lesson) => lesson.why.iter().collect(),
            None if self.lead.role == Role::Harm => self.lead.why.iter().chain(of_act).collect(),
            None => of_act.chain(&self.lead.why).collect(),
        }
    }

    /// Whether a harm's lesson leaves it to its first reason to state the harm.
    fn hides_harm(&self) -> bool {
        self.lead.role == Role::Harm && self.lesson.as_ref().is_some_and(|it| it.headline != self.lead.says)
    }
}

/// There must be at least one fact.
pub fn compose(mut facts: Vec<Fact>, mut forecast: Forecast) -> Caption {
    priority::trim_forecast(&mut forecast, &facts);
    priority::drop_needless(&mut facts);
    facts.iter_mut().for_each(Fact::name_partition_in_sentences);
    let (headline, rest) = priority::choose_headline(facts);
    let text = Text::new(&headline, &rest, &forecast);
    let is_stated = |fact: &&Fact| fact.role < Role::Health && text.statements().any(|it| *it == fact.says);
    let stated = Vec::from_iter(headline.facts().chain(rest.iter().filter(is_stated)));
    Caption {
        headline: headline.sentences().into_iter().cloned().collect(),
        text: text.messages(),
        statements: text.statements().cloned().collect(),
        troubles: text.troubles().cloned().collect(),
        short_text: text.shortened(),
        subjects: subjects_of(&stated),
        partition: stated.iter().find_map(|fact| fact.partition.clone()),
    }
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
