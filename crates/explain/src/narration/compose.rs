//! Makes a caption from facts. This is the only place that decides which sentences are shown, and where.

use replication::base::sort::sort_by_key;
use view::problem::ProblemKind;
use view::timeline::subjects::Subjects;

use super::claim::{Claim, Statement};
use super::fact::{Fact, Role};

/// A headline has at most this many sentences. So has the text below it.
const MAX_SENTENCES: usize = 2;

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
    let covered = Vec::from_iter(facts.iter().filter_map(|fact| fact.covers));
    facts.retain(|fact| !covered.contains(&fact.says.claim));
    // The outcome gives up its place if the required facts, not counting a wait, need the whole caption.
    let required =
        facts.iter().filter(|fact| fact.is_required() && fact.says.claim != Claim::Problem(ProblemKind::Stalled));
    if required.count() >= 2 * MAX_SENTENCES {
        facts.retain(|fact| fact.role != Role::Outcome);
    }
    sort_by_key(&mut facts, |fact| fact.role);
    // However much harm there is, the headline also has the worst outage.
    if let Some(index @ 2..) = facts.iter().position(|fact| fact.role == Role::Outage) {
        facts[1..=index].rotate_right(1);
    }
    // A harm's lesson is worth leaving a secondary fact to the text.
    let rivals = if facts[0].role == Role::Harm { Role::Outage } else { Role::Secondary };
    let has_rival = facts[1..].iter().any(|fact| fact.is_required() && fact.role <= rivals);
    let lesson = facts[0].lesson.take().filter(|_| !has_rival);
    let in_headline = facts.iter().take(MAX_SENTENCES).filter(|fact| fact.role < Role::Health).count();
    let rest = facts.split_off(if lesson.is_some() { 1 } else { in_headline.max(1) });
    // The act comes first, then what has happened, then what is true now, and an outage last.
    sort_by_key(&mut facts, |fact| {
        (!matches!(fact.says.claim, Claim::Act(_)), !fact.is_event, matches!(fact.role, Role::Outage | Role::Secondary))
    });
    let headline = match &lesson {
        Some(lesson) => Vec::from_iter(lesson.headline.iter().map(|it| with_partition_of(&facts[0], it))),
        None => Vec::from_iter(facts.iter().map(|fact| with_partition_of(fact, &fact.says))),
    };

    // A required fact displaces the timer, and the timer displaces all but one reason that has to be kept.
    let keeps_reason = facts.iter().any(|fact| fact.keeps_text && !fact.why.is_empty());
    let (required, others): (Vec<_>, Vec<_>) = rest.iter().partition(|fact| fact.is_required());
    let mut ending =
        Vec::from_iter(required.iter().take(MAX_SENTENCES).map(|fact| with_partition_of(fact, &fact.says)));
    let room = MAX_SENTENCES.saturating_sub(ending.len() + usize::from(keeps_reason));
    ending.extend(forecast.timer.into_iter().take(room));
    // Each sentence has a depth, so that both facts of a headline get their first reason before either gets its second.
    let mut details = Vec::new();
    for fact in &facts {
        let why = lesson.as_ref().map_or(&fact.why, |lesson| &lesson.why);
        details.extend(why.iter().map(|it| with_partition_of(fact, it)).enumerate());
    }
    let depth = |fact: &Fact| if fact.role == Role::Outcome { 0 } else { usize::MAX };
    details.extend(others.iter().map(|fact| (depth(fact), with_partition_of(fact, &fact.says))));
    sort_by_key(&mut details, |(depth, _)| *depth);
    let mut text = Vec::new();
    for (_, statement) in details {
        let is_new = headline.iter().chain(&text).chain(&ending).all(|it| it.message != statement.message);
        if is_new && text.len() + ending.len() < MAX_SENTENCES {
            text.push(statement);
        }
    }
    text.extend(ending);
    match facts.iter().find_map(|fact| Some(with_partition_of(fact, fact.rule.as_ref()?))) {
        Some(rule) if text.is_empty() => text.push(rule),
        _ if text.len() < MAX_SENTENCES => text.extend(forecast.shortening),
        _ => {}
    }

    let (partition, mut subjects) = (facts.iter().find_map(|fact| fact.partition.clone()), Subjects::default());
    for Fact { subjects: own, .. } in facts {
        add_new(&mut subjects.signs, own.signs);
        add_new(&mut subjects.processes, own.processes);
        add_new(&mut subjects.topics, own.topics);
    }
    Caption { headline, text, subjects, partition }
}

/// A copy of one of the fact's sentences, which remembers the partition that the fact is about.
fn with_partition_of(fact: &Fact, statement: &Statement) -> Statement {
    Statement { partition: fact.partition.clone(), ..statement.clone() }
}

fn add_new<T: PartialEq>(known: &mut Vec<T>, mut added: Vec<T>) {
    added.retain(|item| !known.contains(item));
    known.append(&mut added);
}
