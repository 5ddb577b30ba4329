//! What playback says in place of the whole caption, which changes faster than anybody can read.
//!
//! A fault is told in two parts: what the user did and what the cluster now waits for, and then how that ended. The
//! details in between are left to a pause, a step and the list of changes. This works on the facts of one position, so
//! its caption is as true as the whole one. It never drops a harm or an outage.

use replication::base::id::BrokerId;

use super::claim::{Act, Claim, Partition, Shared, Statement, Trait};
use super::compose::priority::drop_needless;
use super::compose::{Caption, compose};
use super::fact::{Fact, Role};
use super::situation::Situation;
use super::{act, wait};

pub fn caption(situation: &Situation<'_>, mut news: Vec<Fact>) -> Caption {
    news.iter_mut().filter(|it| is_act(it)).for_each(|it| confirm_throughout(situation, it));
    let mut facts = super::facts(situation, news, /* is_playing */ true);
    keep_act(situation, &mut facts);
    hold_act(situation, &mut facts);
    // A fact covers another by its claim, which a gist may change.
    drop_needless(&mut facts);
    facts.iter_mut().for_each(|fact| shorten(situation, fact));
    merge_outages(&mut facts);
    let has_lesson = facts.iter().flat_map(|it| &it.why).any(is_lesson);
    let forecast = wait::while_playing(situation, has_lesson);
    compose(facts, forecast).0
}

/// Whether a lesson depends on this sentence of the text.
pub fn is_lesson(statement: &Statement) -> bool {
    statement.claim == Act::IsolatedLeaderText.into()
}

fn is_act(fact: &Fact) -> bool {
    matches!(fact.says.claim, Claim::Act(_))
}

/// After 3 s, the whole caption replaces an act's text with the timer or with an outage's reasons, and the act itself
/// with an older problem. Playback has those texts from the start, and keeps the act until the wait is over.
fn confirm_throughout(situation: &Situation<'_>, act: &mut Fact) {
    if situation.has_timer() || act.says.claim == Act::Stop.into() {
        act.why.extend(act.rule.take().filter(is_lesson));
        act.is_answer = act.why.iter().any(is_lesson);
    }
    let has_outage = situation.problems.open().any(|it| it.kind.is_outage());
    if act.role == Role::Aside && has_outage && situation.has_timer() && wait::is_passing(situation) {
        act.role = Role::Outcome;
    }
}

/// Brings the act back, if its outcome isn't final or has come too soon for the act to be read.
fn keep_act(situation: &Situation<'_>, facts: &mut Vec<Fact>) {
    let Some(index) = facts.iter().position(|it| it.role == Role::Outcome && !is_act(it) && !it.is_answer) else {
        return;
    };
    let Some(act) = act::confirmation(situation, &[]) else { return };
    let act = Fact { role: Role::Outcome, rule: None, why: Vec::new(), is_answer: false, ..act };
    if facts[index].is_halfway {
        facts[index] = act;
    } else if act.is(Trait::Immediate) {
        facts.insert(index, act);
    }
}

/// Steady sending is played in real time, so a harm could replace the act before it is read. It waits in the text.
fn hold_act(situation: &Situation<'_>, facts: &mut Vec<Fact>) {
    if situation.steady.is_none() || !situation.is_act_being_read() || facts.iter().all(|it| it.role != Role::Harm) {
        return;
    }
    let confirmed = facts.iter().position(|it| it.is_act).map(|index| facts.remove(index));
    let act = confirmed.or_else(|| act::confirmation(situation, &[]).filter(|it| it.is(Trait::Repair)));
    facts.extend(act.map(|act| Fact { role: Role::UnreadAct, ..act }));
}

fn shorten(situation: &Situation<'_>, fact: &mut Fact) {
    if let Some(gist) = fact.gist.take() {
        fact.partition = fact.partition.take().or(gist.says.partition.clone());
        (fact.says, fact.why) = (gist.says, gist.why);
    }
    let lasts = |it: &Statement| !passes(situation, it.claim);
    fact.rule.take_if(|it| !lasts(it));
    fact.why.retain(lasts);
    if let Some(takeaway) = &mut fact.takeaway {
        takeaway.why.retain(lasts);
    }
}

/// Two outages can have the same gist. One fact then stands for both, without the lesson that names only its own. Other
/// repeats, such as an election that is both the outcome and an aside, are left to `compose`, which keeps the lesson.
fn merge_outages(facts: &mut Vec<Fact>) {
    let is_repeat =
        |one: &Fact, other: &Fact| one.is_required() && other.is_required() && one.says.message == other.says.message;
    for index in (1..facts.len()).rev() {
        if let Some(first) = facts[..index].iter().position(|it| is_repeat(it, &facts[index])) {
            let role = facts.remove(index).role.min(facts[first].role);
            (facts[first].role, facts[first].takeaway) = (role, None);
        }
    }
}

/// Whether a sentence of the text would be gone before it is read, or only repeats the timer's.
fn passes(situation: &Situation<'_>, claim: Claim) -> bool {
    match claim {
        _ if claim.is(Trait::FleetingUnderTraffic) => situation.steady.is_some(),
        _ if claim.is(Trait::Succession) => situation.awaits_election() || is_starting(situation),
        Claim::Partition(Partition::TooFew) => wait::is_passing(situation),
        Claim::Shared(Shared::Cause) => wait::is_passing(situation) || is_starting(situation),
        _ => claim.is(Trait::Fleeting),
    }
}

/// Whether the controller has yet to unfence a broker that the act has started. That may end an outage.
fn is_starting(situation: &Situation<'_>) -> bool {
    let is_active = |id: &BrokerId| situation.cluster().metadata().is_some_and(|it| it.is_active(*id));
    !situation.started_brokers().iter().all(is_active)
}
