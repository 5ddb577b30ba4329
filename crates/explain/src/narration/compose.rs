//! Makes a caption from facts and a brief, which says who is reading. Nothing else chooses sentences, and nothing edits
//! the result. The tables of rules in `outages`, `playing` and `priority` decide which facts give way, `priority` also
//! which one leads, and `text` the order and the length of the text.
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

mod outages;
mod playing;
mod priority;
mod rules;
mod text;

use replication::base::sort::sort_by_key;
use serde::Serialize;
use view::problem::add_new;
use view::timeline::subjects::Subjects;

pub(super) use self::outages::explains_missing_leader;
pub use self::playing::Playback;
pub(super) use self::playing::is_lesson;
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
    /// The caption tells of a harm or an outage.
    pub has_trouble: bool,
}

/// Who is reading a caption.
#[derive(Debug)]
pub enum Brief<'a> {
    Paused(&'a Forecast),
    Playing(&'a Playback),
}

impl Brief<'_> {
    fn playback(&self) -> Option<&Playback> {
        if let Brief::Playing(playback) = self { Some(playback) } else { None }
    }

    /// Whether a fact is told as what the act has led to.
    pub fn takes_for_outcome(&self, fact: &Fact) -> bool {
        let keeps_act = self.playback().is_some_and(|playback| playback.keeps_act);
        fact.role == Role::Outcome || keeps_act && fact.role == Role::Aside && fact.is_of_act()
    }
}

/// What the end of the text says about a wait.
#[derive(Clone, Default, Debug)]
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

/// There must be at least one fact. Of two with the same role, the more important comes first.
pub fn compose(mut facts: Vec<Fact>, brief: &Brief<'_>) -> (Caption, Focus) {
    let if_playing = |table: &'static [rules::Rule]| if brief.playback().is_some() { table } else { &[] };
    for table in [if_playing(playing::FIRST_RULES), outages::RULES, priority::RULES] {
        rules::apply(table, &mut facts, brief);
    }
    // Of the facts with one role, a wait comes last, because the tally shows it too.
    sort_by_key(&mut facts, priority::is_wait);
    for table in [if_playing(playing::RULES), priority::COVERING, if_playing(playing::LAST_RULES), priority::LAST_RULES]
    {
        rules::apply(table, &mut facts, brief);
    }
    let mut forecast = match *brief {
        Brief::Paused(forecast) => forecast.clone(),
        Brief::Playing(playback) if facts.iter().flat_map(|fact| &fact.why).any(is_lesson) => {
            playback.forecast_beside_lesson.clone()
        }
        Brief::Playing(playback) => playback.forecast.clone(),
    };
    priority::trim_forecast(&mut forecast, &facts);
    let has_trouble = facts.iter().any(Fact::is_required);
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
    (caption, Focus { subjects: subjects_of(&stated), partition, has_trouble })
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
