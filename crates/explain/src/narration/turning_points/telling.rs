//! What a turning point says.
//!
//! Its headline is the paused page's, without the sentences that earlier turning points of the act have had. The page
//! leads with the gravest fact since the act, such as a loss, even while an election follows. The narration's sentence
//! for the event itself is then added.

use scenario::language::command::Command;
use scenario::runner::Mark;
use simulation::ground_truth::LossCause;
use view::problem::ProblemKind;

use super::TurningPoint;
use super::occasion::Occasion;
use crate::narration::claim::{
    Claim, Experiment, Loss, Partition, Record, Removal, Restart, Rule, StaleLeader, Statement, Traffic, Trait,
};
use crate::narration::fact::Fact;
use crate::narration::situation::Situation;
use crate::narration::{act, election, isr, narration_of, news, record, removal, traffic};
use crate::problem;

/// `None` if there is nothing to add to the `earlier` turning points.
pub fn tell(situation: &Situation<'_>, occasions: Vec<Occasion>, earlier: &[TurningPoint]) -> Option<TurningPoint> {
    let news = news(situation);
    let behind = Vec::from_iter(news.iter().map(|it| it.says.clone()));
    let caption = narration_of(situation, news).caption;
    let (mut page, mut text) = (caption.of_headline().to_vec(), caption.text.clone());
    let lost = situation.problems.loss().map_or(0, |it| it.records);
    if let Some(increment) = page.iter_mut().find(|it| it.claim == Loss::MoreLost.into()) {
        text.insert(0, std::mem::replace(increment, total(lost)).message);
    }

    let of_act = &earlier[earlier.partition_point(|it| it.act.position < situation.act.from.position)..];
    let (is_end, previous) = (occasions.contains(&Occasion::End), of_act.last());
    let was_told = |message: &_| of_act.iter().flat_map(|it| &it.headline).any(|it| it.message == *message);
    // At the end, a trouble that is still open belongs in the headline. Before, it is enough that it was mentioned.
    let is_known = |claim: Claim| {
        let mentioned = previous.filter(|_| !is_end).into_iter().flat_map(|it| &it.background);
        previous.into_iter().flat_map(|it| &it.headline).chain(mentioned).any(|it| is_about(it.claim, claim))
    };

    let (mut told_by_page, mut added) = (Vec::new(), Vec::<Fact>::new());
    let repeats_headline = earlier.last().is_some_and(|it| it.headline == page);
    for &occasion in &occasions {
        let Some(fact) = event(situation, occasion, repeats_headline) else {
            // Another write is still waiting, or the record has yet to be committed.
            if occasion == Occasion::WaitEnd {
                return None;
            }
            continue;
        };
        if page.iter().any(|it| tells(occasion, it.claim)) && !(occasion == Occasion::Act && repeats_headline) {
            told_by_page.push(occasion);
        } else if !page.iter().chain(added.iter().map(|it| &it.says)).any(|it| it.message == fact.says.message)
            && (is_crucial(occasion) || !was_told(&fact.says.message))
        {
            added.push(fact);
        }
    }
    let is_crucial_event = |it: &Statement| told_by_page.iter().any(|own| is_crucial(*own) && tells(*own, it.claim));
    let is_fresh =
        |it: &&Statement| !was_told(&it.message) || is_crucial_event(it) || is_outage(it.claim) && !is_known(it.claim);
    let mut headline = Vec::from_iter(page.iter().filter(is_fresh).cloned());
    let is_news = occasions.iter().any(|it| *it != Occasion::Check) || headline.iter().any(|it| !is_known(it.claim));
    if !is_news {
        headline.clear();
    }

    let has_lost_more = lost > 0 && lost != earlier.last().map_or(0, |it| it.lost);
    if headline.is_empty() && added.is_empty() {
        let mut troubles = caption.statements.iter().filter(|it| caption.troubles.contains(&it.message));
        let is_wanted = |it: &&Statement| match is_end {
            true => is_outage(it.claim),
            false => it.claim != Traffic::StillWaiting.into() && !was_told(&it.message),
        };
        if is_end && has_lost_more {
            headline = page;
            headline.retain(|it| !matches!(it.claim, Claim::Act(_)));
            let has_total = headline.iter().any(|it| lost_records(situation, it) == Some(lost));
            headline.extend((!has_total).then(|| total(lost)));
        } else {
            added.push(Fact::outcome(troubles.find(|it| is_wanted(it) && !is_known(it.claim))?.clone()));
        }
    }

    let mut said = Vec::from_iter(added.iter().map(|it| it.says.clone()));
    if let Some(Fact { says, why, rule, .. }) = added.first() {
        if headline.is_empty() {
            // The page's text explains a headline that this one doesn't have.
            let reasons = why.iter().chain(rule.iter().filter(|_| why.is_empty()));
            text = reasons.map(|it| it.message.clone()).chain(caption.troubles.iter().cloned()).collect();
        }
        headline.insert(if tells(Occasion::WaitEnd, says.claim) { headline.len() } else { 0 }, says.clone());
    }
    let is_beside_the_point = |it: &&Statement| match it.claim {
        // How soon the network delivers again is a matter of TCP, and no part of the incident.
        Claim::Rule(Rule::HealText) => true,
        // It would dangle without its removal, which the text doesn't repeat.
        claim if claim.is(Trait::Reassurance) => {
            let mut in_text = caption.statements.iter().skip(caption.headline.len());
            in_text.any(|it| matches!(it.claim, Claim::Removal(_)) && was_told(&it.message))
        }
        Claim::Act(_) | Claim::Rule(_) => previous.is_some_and(|previous| previous.text.contains(&it.message)),
        claim => tells(Occasion::WaitEnd, claim) && said.iter().any(|own| tells(Occasion::WaitEnd, own.claim)),
    };
    let beside_the_point = Vec::from_iter(caption.statements.iter().filter(is_beside_the_point).cloned());
    let mut sentences = Vec::new();
    for sentence in text.into_iter().chain(said.iter().map(|it| it.message.clone())) {
        let is_needless = headline.iter().chain(&beside_the_point).any(|it| it.message == sentence)
            || sentences.contains(&sentence)
            || was_told(&sentence) && !said.iter().any(|it| it.message == sentence);
        sentences.extend((!is_needless).then_some(sentence));
    }
    said.extend(caption.statements);
    let in_text = said.iter().filter(|it| sentences.contains(&it.message));
    let counts = Vec::from_iter(headline.iter().chain(in_text).filter_map(|it| lost_records(situation, it)));
    if (has_lost_more || lost > 0 && !counts.is_empty()) && !counts.contains(&lost) {
        sentences.push(total(lost).message);
    }

    let at = Mark { position: situation.session.history().position(), time: situation.cluster().now.0 };
    let is_troubled = situation.problems.open().next().is_some();
    let (act, background) = (situation.act.from, [said, behind].concat());
    Some(TurningPoint { at, time: at.time, act, headline, text: sentences, background, is_troubled, lost, occasions })
}

/// The narration's own fact about an event. The page's headline tells of a send, unless it hasn't changed.
fn event(situation: &Situation<'_>, occasion: Occasion, repeats_headline: bool) -> Option<Fact> {
    let is_send = matches!(situation.command(), Command::Produce(_) | Command::Rate { .. });
    match occasion {
        Occasion::Act if is_send && !repeats_headline => None,
        Occasion::Act => traffic::outcome(situation).or_else(|| act::confirmation(situation, &[])),
        Occasion::Election => election::outcome(situation, /* of_internal_topics */ false),
        Occasion::Offline => situation
            .problems
            .of_kind(ProblemKind::Offline)
            .map(|it| Fact::outcome(Statement::new(Claim::Problem(it.kind), problem::effect(situation.world(), it)))),
        Occasion::Truncation => removal::truncation(situation),
        Occasion::Isr => isr::newest_change(situation),
        Occasion::WaitEnd => end_of_wait(situation),
        Occasion::Station | Occasion::Check | Occasion::End => None,
    }
}

/// How long the writes have waited, or the user's record.
fn end_of_wait(situation: &Situation<'_>) -> Option<Fact> {
    let Some(mut fact) = traffic::longest_wait(situation) else {
        let mut all = [record::progress(situation), record::outcome(situation)].into_iter().flatten();
        return all.find(|it| tells(Occasion::WaitEnd, it.says.claim));
    };
    if !situation.problems.list.iter().any(|it| it.kind.is_outage() || it.kind == ProblemKind::FailedSends) {
        fact.says.message = message!("figure-waited", wait = fact.says.message.arg("wait"));
    }
    Some(fact)
}

/// Whether such an event is told every time, even in the same words.
fn is_crucial(occasion: Occasion) -> bool {
    matches!(occasion, Occasion::Act | Occasion::Election | Occasion::Offline | Occasion::Truncation)
}

/// Whether a sentence tells of such an event.
fn tells(occasion: Occasion, claim: Claim) -> bool {
    use Partition::{AllInSync, Elected, ElectedButDown, JoinedIsr, Leaderless, LeftIsr, LeftIsrs, NewLeaders};
    match occasion {
        Occasion::Act => {
            matches!(claim, Claim::Act(_) | Claim::Restart(_) | Claim::Txn(_) | Claim::Group(_) | Claim::Quorum(_))
                || matches!(claim, Claim::Partition(Partition::Unnoticed) | Claim::Removal(Removal::Wiped))
        }
        Occasion::Election => matches!(claim, Claim::Partition(Elected | ElectedButDown | NewLeaders)),
        Occasion::Offline => matches!(claim, Claim::Partition(Leaderless) | Claim::Problem(ProblemKind::Offline)),
        Occasion::Truncation => {
            matches!(claim, Claim::Removal(Removal::Truncated) | Claim::StaleLeader(StaleLeader::TruncatedLost))
        }
        Occasion::Isr => {
            matches!(claim, Claim::Partition(LeftIsr | LeftIsrs | JoinedIsr | AllInSync | Partition::UnderMinIsr))
                || matches!(claim, Claim::Restart(Restart::BackInSync | Restart::AreBack))
                || claim == Experiment::Recovered.into()
        }
        Occasion::WaitEnd => {
            matches!(claim, Claim::Record(Record::Safe | Record::SafeNow | Record::SafeAfterRetry))
                || matches!(
                    claim,
                    Claim::Experiment(Experiment::Recovered | Experiment::NothingLostNow | Experiment::Waited)
                )
                || claim == Traffic::Waited.into()
        }
        Occasion::Station | Occasion::Check | Occasion::End => false,
    }
}

/// Whether two sentences tell of the same kind of thing.
pub fn is_about(one: Claim, other: Claim) -> bool {
    let is_wait = |it| it == Claim::Problem(ProblemKind::Stalled) || it == Traffic::StillWaiting.into();
    let events = [Occasion::Election, Occasion::Offline, Occasion::Truncation];
    one == other
        || is_wait(one) && is_wait(other)
        || events.into_iter().any(|it| tells(it, one) && tells(it, other))
        || (one, other) == (Experiment::Recovered.into(), Restart::BackInSync.into())
}

fn is_outage(claim: Claim) -> bool {
    match claim {
        Claim::Problem(kind) => kind.is_outage(),
        _ => {
            [Partition::Leaderless.into(), Partition::UnderMinIsr.into(), Traffic::StillWaiting.into()].contains(&claim)
        }
    }
}

fn total(records: u32) -> Statement {
    if records == 1 {
        say!(Loss::RecordsLost, records, partition = None::<&str>)
    } else {
        say!(Loss::LostInAll, records)
    }
}

/// How many lost records a sentence counts.
fn lost_records(situation: &Situation<'_>, statement: &Statement) -> Option<u32> {
    use Loss::*;
    match statement.claim {
        Claim::Loss(LostInAll) => situation.problems.loss().map(|it| it.records),
        Claim::Loss(RecordLost | RecordsLost | CommittedLost) | Claim::Problem(ProblemKind::Lost) => {
            Some(situation.lost.iter().map(|it| it.records).sum())
        }
        Claim::StaleLeader(StaleLeader::TruncatedLost) => {
            removal::removed(situation, |it| it == LossCause::Truncation)?.records?.try_into().ok()
        }
        _ => None,
    }
}
