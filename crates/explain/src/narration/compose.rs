//! Makes a caption from facts. This is the only place that decides which sentences are shown, and where.
//!
//! For example, the user has crashed broker 5 in *3 racks* during steady sending, and pauses 2 s later. The forecast has
//! the session's timer, and `narration::facts` has found three facts:
//!
//! | role | sentence |
//! | --- | --- |
//! | outcome | You crashed the leader of orders-2. |
//! | outage | No new leader has been elected yet. |
//! | secondary | Writes to orders-4 are waiting for a follower that can't fetch. |
//!
//! 1. `drop_needless` keeps all three, because none covers another.
//! 2. `rank` puts them in the order of `Role`: outage, outcome, secondary.
//! 3. `take_lesson` finds none on the outage. A lesson would have been the whole headline.
//! 4. `split_off_headline` takes the first two, and puts the act first.
//! 5. `reserve_ending` gives one of the text's two places to the secondary fact, which is required, and one to the timer.
//! 6. `fill_text` has no place left for `details`, which are the headline's reasons and the asides.
//! 7. `closing` adds nothing to a full text. An empty one would have got Kafka's rule, if a fact had one.
//!
//! > **You crashed the leader of orders-2. No new leader has been elected yet.** Writes to orders-4 are waiting for a
//! > follower that can't fetch. After 9 s without a heartbeat (broker.session.timeout.ms), the controller will replace
//! > broker 5 as leader of orders-2.

use replication::base::sort::sort_by_key;
use view::problem::ProblemKind;
use view::timeline::subjects::Subjects;

use super::claim::{Claim, Statement};
use super::fact::{Fact, Lesson, Role};

/// A headline has at most this many sentences. So has the text below it.
pub const MAX_SENTENCES: usize = 2;

#[derive(Debug)]
pub struct Caption {
    pub headline: Vec<Statement>,
    pub text: Vec<Statement>,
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

/// There must be at least one fact.
pub fn compose(mut facts: Vec<Fact>, forecast: Forecast) -> Caption {
    drop_needless(&mut facts);
    rank(&mut facts);
    let lesson = take_lesson(&mut facts);
    let (leading, rest) = split_off_headline(facts, lesson.is_some());
    let headline = match &lesson {
        Some(lesson) => Vec::from_iter(lesson.headline.iter().map(|it| with_partition_of(&leading[0], it))),
        None => Vec::from_iter(leading.iter().map(sentence_of)),
    };
    let ending = reserve_ending(&leading, &rest, forecast.timer);
    let mut text = fill_text(details(&leading, &rest, lesson.as_ref()), &headline, ending);
    text.extend(closing(&leading, &text, forecast.shortening));
    let partition = leading.iter().find_map(|fact| fact.partition.clone());
    Caption { headline, text, subjects: subjects_of(leading), partition }
}

/// Drops the facts that another one covers. The outcome goes too if the required facts, not counting a wait, need the
/// whole caption.
pub fn drop_needless(facts: &mut Vec<Fact>) {
    let covered = Vec::from_iter(facts.iter().filter_map(|fact| fact.covers));
    facts.retain(|fact| !covered.contains(&fact.says.claim));
    let required =
        facts.iter().filter(|fact| fact.is_required() && fact.says.claim != Claim::Problem(ProblemKind::Stalled));
    if required.count() >= 2 * MAX_SENTENCES {
        facts.retain(|fact| fact.role != Role::Outcome);
    }
}

/// Sorts by role. However much harm there is, the worst outage comes second at the latest, and so is in the headline.
fn rank(facts: &mut [Fact]) {
    sort_by_key(facts, |fact| fact.role);
    if let Some(index @ 2..) = facts.iter().position(|fact| fact.role == Role::Outage) {
        facts[1..=index].rotate_right(1);
    }
}

/// The first fact's lesson, which takes the whole headline, unless a required fact needs a place there. A harm's lesson
/// is worth leaving a secondary fact to the text.
fn take_lesson(ranked: &mut [Fact]) -> Option<Lesson> {
    let rivals = if ranked[0].role == Role::Harm { Role::Outage } else { Role::Secondary };
    let has_rival = ranked[1..].iter().any(|fact| fact.is_required() && fact.role <= rivals);
    ranked[0].lesson.take().filter(|_| !has_rival)
}

/// The facts of the headline, and the rest. The headline reads in this order: the act, what has happened, what is true
/// now, and an outage.
fn split_off_headline(mut ranked: Vec<Fact>, has_lesson: bool) -> (Vec<Fact>, Vec<Fact>) {
    let worthy = ranked.iter().take(MAX_SENTENCES).filter(|fact| fact.role < Role::Health).count();
    let rest = ranked.split_off(if has_lesson { 1 } else { worthy.max(1) });
    sort_by_key(&mut ranked, |fact| {
        (!matches!(fact.says.claim, Claim::Act(_)), !fact.is_event, matches!(fact.role, Role::Outage | Role::Secondary))
    });
    (ranked, rest)
}

/// The sentences that are sure of a place, at the end of the text. A required fact displaces the timer, and the timer
/// displaces all but one reason that has to be kept.
fn reserve_ending(leading: &[Fact], rest: &[Fact], timer: Vec<Statement>) -> Vec<Statement> {
    let keeps_reason = leading.iter().any(|fact| fact.keeps_text && !fact.why.is_empty());
    let mut ending = Vec::from_iter(rest.iter().filter(|fact| fact.is_required()).take(MAX_SENTENCES).map(sentence_of));
    let room = MAX_SENTENCES.saturating_sub(ending.len() + usize::from(keeps_reason));
    ending.extend(timer.into_iter().take(room));
    ending
}

/// The optional sentences, the best first: each leading fact's first reason and an outcome that missed the headline,
/// then the second reasons and so on, and the asides last.
fn details(leading: &[Fact], rest: &[Fact], lesson: Option<&Lesson>) -> Vec<Statement> {
    let mut by_depth = Vec::new();
    for fact in leading {
        let why = lesson.map_or(&fact.why, |lesson| &lesson.why);
        by_depth.extend(why.iter().map(|it| with_partition_of(fact, it)).enumerate());
    }
    let depth = |fact: &Fact| if fact.role == Role::Outcome { 0 } else { usize::MAX };
    by_depth.extend(rest.iter().filter(|fact| !fact.is_required()).map(|fact| (depth(fact), sentence_of(fact))));
    sort_by_key(&mut by_depth, |(depth, _)| *depth);
    by_depth.into_iter().map(|(_, statement)| statement).collect()
}

/// As many details as fit before the ending, without saying anything twice.
fn fill_text(details: Vec<Statement>, headline: &[Statement], ending: Vec<Statement>) -> Vec<Statement> {
    let mut text = Vec::new();
    for statement in details {
        let is_new = headline.iter().chain(&text).chain(&ending).all(|it| it.message != statement.message);
        if is_new && text.len() + ending.len() < MAX_SENTENCES {
            text.push(statement);
        }
    }
    text.extend(ending);
    text
}

/// An empty text gets Kafka's rule. Otherwise a spare place says that the wait is shortened.
fn closing(leading: &[Fact], text: &[Statement], shortening: Option<Statement>) -> Option<Statement> {
    let rule = leading.iter().find_map(|fact| Some(with_partition_of(fact, fact.rule.as_ref()?)));
    rule.filter(|_| text.is_empty()).or(shortening.filter(|_| text.len() < MAX_SENTENCES))
}

fn subjects_of(leading: Vec<Fact>) -> Subjects {
    let mut subjects = Subjects::default();
    for Fact { subjects: own, .. } in leading {
        add_new(&mut subjects.signs, own.signs);
        add_new(&mut subjects.processes, own.processes);
        add_new(&mut subjects.topics, own.topics);
    }
    subjects
}

fn sentence_of(fact: &Fact) -> Statement {
    with_partition_of(fact, &fact.says)
}

/// A copy of one of the fact's sentences, which remembers the partition that the fact is about.
fn with_partition_of(fact: &Fact, statement: &Statement) -> Statement {
    Statement { partition: fact.partition.clone(), ..statement.clone() }
}

fn add_new<T: PartialEq>(known: &mut Vec<T>, mut added: Vec<T>) {
    added.retain(|item| !known.contains(item));
    known.append(&mut added);
}
