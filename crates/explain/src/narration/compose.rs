//! Makes a caption from facts: it chooses the headline, and the order and the length of the text. Which facts there are
//! is decided before: `outage` chooses among the open problems, `wait` whether a timer is named, and `playing` what
//! playback leaves out.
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

use replication::base::sort::sort_by_key;
use view::problem::ProblemKind;
use view::timeline::subjects::Subjects;

use super::claim::{Claim, Partition, Shared, Statement};
use super::fact::{Fact, Lesson, Role};
use super::short_wording;
use crate::Message;

/// The text has this many sentences, if there is that much to say.
const USUAL_SENTENCES: usize = 2;
/// It gets a further one only for the headline's reason, a trouble or a timer.
const MAX_SENTENCES: usize = 3;
/// How many facts a caption can state: one in the headline, and the others in the text.
pub const MAX_FACTS: usize = 1 + MAX_SENTENCES;

#[derive(Debug)]
pub struct Caption {
    pub headline: Vec<Statement>,
    pub text: Vec<Statement>,
    /// The sentences of the text that tell of a loss, a rejection or an outage.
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
    /// That the page fast-forwards it.
    pub shortening: Option<Statement>,
}

/// The parts of a text, in their order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Part {
    /// The sentence that states a harm, if a lesson has taken its place in the headline.
    Harm,
    Reason,
    /// Each is followed by its own reason, if there is room.
    Trouble(usize),
    Timer,
    Other,
}

/// Collects sentences in the order of their importance, and leaves out those that are said already or don't fit.
struct Text<'a> {
    headline: &'a [Statement],
    sentences: Vec<(Part, Statement)>,
}

impl Text<'_> {
    /// Whether the sentence was added. `room` is how long the text may be with it.
    fn add(&mut self, part: Part, statement: &Statement, room: usize) -> bool {
        let mut said = self.headline.iter().chain(self.sentences.iter().map(|(_, it)| it));
        let fits = self.sentences.len() < room && said.all(|it| it.message != statement.message);
        self.sentences.extend(fits.then(|| (part, statement.clone())));
        fits
    }
}

/// There must be at least one fact.
pub fn compose(mut facts: Vec<Fact>, forecast: Forecast) -> Caption {
    drop_needless(&mut facts);
    facts.iter_mut().for_each(Fact::name_partition_in_sentences);
    let (act, mut lead, rest) = choose_headline(facts);
    let lesson = take_lesson(&mut lead, &rest);
    let headline = match &lesson {
        Some(lesson) => vec![lesson.headline.clone()],
        None => Vec::from_iter(act.iter().chain([&lead]).map(|it| it.says.clone())),
    };
    let mut text = Text { headline: &headline, sentences: Vec::new() };
    let mut reasons = match (&lesson, &act) {
        (Some(lesson), _) => Vec::from_iter(&lesson.why),
        (None, Some(act)) if lead.role != Role::Harm => Vec::from_iter(act.why.iter().chain(&lead.why)),
        (None, _) => Vec::from_iter(lead.why.iter().chain(act.iter().flat_map(|it| &it.why))),
    }
    .into_iter();
    let mut troubles = Vec::new();
    if lead.role == Role::Harm && lesson.as_ref().is_some_and(|it| it.headline != lead.says) {
        troubles.extend(reasons.next().filter(|it| text.add(Part::Harm, it, MAX_SENTENCES)).cloned());
    }

    // The troubles are sure of a place. Of the first reason and the timer, the reason gives way, unless it is a harm's
    // cause or the point of its fact.
    let mut told = Vec::from_iter(rest.iter().enumerate().filter(|(_, it)| it.is_trouble()));
    told.retain(|(index, fact)| text.add(Part::Trouble(*index), &fact.says, MAX_SENTENCES));
    troubles.extend(told.iter().map(|(_, fact)| fact.says.clone()));
    let keeps_reason = lead.role == Role::Harm || act.iter().chain([&lead]).any(|it| it.keeps_text);
    let reason = reasons.find(|it| !forecast.timer.iter().any(|timer| timer.message == it.message));
    let room_for_timer = MAX_SENTENCES - usize::from(keeps_reason && reason.is_some());
    let timer = Vec::from_iter(forecast.timer.iter().filter(|it| text.add(Part::Timer, it, room_for_timer)));
    let short_text = troubles.iter().map(short_wording::of).chain(timer.iter().map(|it| it.message.clone()));
    let short_text = if troubles.is_empty() { Vec::new() } else { short_text.collect() };
    reason.into_iter().for_each(|it| _ = text.add(Part::Reason, it, MAX_SENTENCES));

    // A producer that can't find the new leader has no timer, so what it is waiting for takes that place.
    let reasons_of_troubles = told.iter().filter_map(|(index, fact)| Some((Part::Trouble(*index), fact.why.first()?)));
    for (part, reason) in reasons_of_troubles.clone().filter(|_| timer.is_empty()) {
        if matches!(reason.claim, Claim::Shared(Shared::KnowsNoBroker | Shared::StaleMetadata)) {
            text.add(part, reason, MAX_SENTENCES);
        }
    }

    // A rule is a whole text of up to two sentences, so it is left for last, unless it is the point of its fact.
    let rule = act.iter().chain([&lead]).find_map(|it| it.rule.as_ref());
    if lead.keeps_text && reason.is_none() && timer.is_empty() && troubles.len() == 1 {
        lead.rule.iter().for_each(|it| _ = text.add(Part::Reason, it, USUAL_SENTENCES));
    }
    // A lesson names the faults that matter, so an act that is no longer news would only repeat one.
    let others = rest.iter().filter(|it| !(it.is_trouble() || it.is_act && lesson.is_some()));
    let others = act.iter().filter(|_| lesson.is_some()).chain(others);
    let (outcomes, asides): (Vec<_>, Vec<_>) = others.partition(|it| it.role == Role::Outcome);
    let mut optional = Vec::from_iter(reasons.map(|it| (Part::Reason, it)));
    // An outcome that has missed the headline says more than a second reason, except a lesson's.
    let index = if lesson.is_some() { optional.len() } else { 0 };
    optional.splice(index..index, outcomes.iter().map(|it| (Part::Other, &it.says)));
    optional.extend(reasons_of_troubles);
    optional.extend(asides.iter().map(|it| (Part::Other, &it.says)));
    optional.into_iter().for_each(|(part, it)| _ = text.add(part, it, USUAL_SENTENCES));
    if !rule.is_some_and(|it| text.add(Part::Reason, it, 1)) {
        forecast.shortening.iter().for_each(|it| _ = text.add(Part::Other, it, USUAL_SENTENCES));
    }

    sort_by_key(&mut text.sentences, |(part, _)| *part);
    let text = Vec::from_iter(text.sentences.into_iter().map(|(_, it)| it));
    let is_stated = |fact: &&Fact| fact.role < Role::Health && text.contains(&fact.says);
    let stated = Vec::from_iter(act.iter().chain([&lead]).chain(rest.iter().filter(is_stated)));
    let partition = stated.iter().find_map(|fact| fact.partition.clone());
    Caption { subjects: subjects_of(&stated), headline, text, troubles, short_text, partition }
}

/// Drops the facts that another one covers. The outcome goes too if the required facts, not counting a wait, need the
/// whole caption.
pub fn drop_needless(facts: &mut Vec<Fact>) {
    let covered = Vec::from_iter(facts.iter().filter_map(|fact| fact.covers));
    facts.retain(|fact| !covered.contains(&fact.says.claim));
    let required =
        facts.iter().filter(|fact| fact.is_required() && fact.says.claim != Claim::Problem(ProblemKind::Stalled));
    if required.count() >= MAX_FACTS {
        facts.retain(|fact| fact.role != Role::Outcome);
    }
}

/// The act that precedes the headline's fact, that fact, and the others by role. The gravest fact leads, except that
/// some outcomes go before an outage. Beside a loss or a halt and another trouble, the act would read as the cause of both.
fn choose_headline(mut facts: Vec<Fact>) -> (Option<Fact>, Fact, Vec<Fact>) {
    sort_by_key(&mut facts, |fact| fact.role);
    let news = facts.iter().filter(|it| it.role < Role::Health).count();
    let may_precede = news == 2 || news > 2 && !(facts[0].role == Role::Harm && facts[0].keeps_text);
    let act =
        facts.iter().position(|it| may_precede && it.is_act && it.role == Role::Outcome).map(|it| facts.remove(it));
    let takes_lead =
        |it: &Fact| it.role == Role::Outcome && facts[0].role == Role::Outage && (facts[0].gives_way || is_watched(it));
    let lead = facts.remove(facts.iter().position(takes_lead).unwrap_or(0));
    // However much harm there is, the worst outage is told.
    let last_place = MAX_SENTENCES - 1;
    if let Some(index) = facts.iter().position(|it| it.role == Role::Outage).filter(|index| *index > last_place) {
        facts[last_place..=index].rotate_right(1);
    }
    (act, lead, facts)
}

/// Whether an outcome is what the user is waiting to hear, or is an election that would puzzle them without its reason.
fn is_watched(outcome: &Fact) -> bool {
    use Partition::{ElectedButDown, ElectedFromElr, ElectedLastKnown, ElectedUnclean};
    let is_unusual = |it: &Statement| {
        matches!(it.claim, Claim::Partition(ElectedButDown | ElectedFromElr | ElectedLastKnown | ElectedUnclean))
    };
    outcome.keeps_text
        || matches!(outcome.says.claim, Claim::Record(_))
        || outcome.why.iter().chain([&outcome.says]).any(is_unusual)
}

/// A lesson is drawn only if no trouble needs the reader's attention. A harm's lesson bears a secondary one.
fn take_lesson(lead: &mut Fact, rest: &[Fact]) -> Option<Lesson> {
    let rivals = if lead.role == Role::Harm { Role::Outage } else { Role::Secondary };
    lead.lesson.take().filter(|_| !rest.iter().any(|fact| fact.is_required() && fact.role <= rivals))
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
