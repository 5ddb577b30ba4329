//! The act itself, which is something that the story or the user does to the cluster, and when the caption confirms it.
//! `command` and `request` say what was done and what to watch, and `rejection` that
//! it has failed.

mod command;
pub mod rejection;
mod request;

use replication::base::id::BrokerId;
use replication::message::application::Answer;
use scenario::language::command::Command;
use view::event::consequence::Kind;
use view::problem::ProblemKind;

use super::claim::{Act, Claim, Removal};
use super::fact::{Fact, Role, Wording};
use super::situation::Situation;
use super::{outage, rack};

/// That the act has crashed a broker which the controller still takes for a leader.
pub fn crashed_leader(situation: &Situation<'_>) -> Option<Fact> {
    let Command::Crash(_) = situation.command() else { return None };
    let is_named = |leader: BrokerId| situation.names_broker(leader.0) && situation.is_down(leader.0);
    let mut led = situation.user_partitions().into_iter().filter(|(_, it)| it.leader.is_some_and(is_named));
    let name = situation.partition_name(led.next()?.0);
    let says = match situation.processes.len() + led.count() {
        1 => say!(Act::CrashedLeader, partition = situation.name_if_needed(&name)),
        _ => say!(Act::Crash, nodes = rack::targets(situation, /* starts_sentence */ false)),
    };
    let why = (!situation.has_controller()).then(|| say!(Partition::NoController));
    Some(done(situation, Fact::outcome(says)).because(why).in_partition(&name))
}

/// Confirms the act. After a few seconds, it gives way to a problem that has another cause.
pub fn confirmation(situation: &Situation<'_>, harms: &[Fact]) -> Option<Fact> {
    let is_accepted = matches!(rejection::response(situation), Some(Answer::Response(_)));
    if harms.iter().any(|harm| speaks_for_act(situation, harm)) {
        return None;
    }
    let fact = match situation.command() {
        Command::Admin(admin) => request::fact(situation, admin, is_accepted),
        _ => None,
    };
    let fact = done(situation, fact.unwrap_or_else(|| command::fact(situation)));
    let role = if outage::outlasts_act(situation) { Role::Aside } else { Role::Outcome };
    // Without a controller or a next leader, an act may have nothing to foretell. The text then says why there is none.
    let needs_reason = fact.why.is_empty() && situation.consequences.iter().any(|it| it.kind == Kind::Leaderless);
    let has_text = fact.rule.is_some() || situation.has_controller() && !needs_reason;
    // Without the timer, a setting that allows unclean elections would seem to have had no effect.
    let is_answer = has_text && situation.is_just_after_act() && !situation.awaits_election();
    Some(Fact { role, is_answer, ..fact })
}

/// Whether the act has come to this harm, which then says more than a confirmation.
fn speaks_for_act(situation: &Situation<'_>, harm: &Fact) -> bool {
    let is_wipe = matches!(situation.command(), Command::PowerLoss(_) | Command::LoseDisk(_));
    match harm.says.claim {
        Claim::Record(_) => situation.just_sent().is_some(),
        Claim::Removal(Removal::Wiped) => is_wipe,
        Claim::Loss(_) | Claim::Problem(ProblemKind::Lost) => is_wipe || situation.just_sent().is_some(),
        _ => false,
    }
}

/// The fact as an event of the act's processes.
fn done(situation: &Situation<'_>, mut fact: Fact) -> Fact {
    if fact.says.claim == Act::Stop.into() {
        let says = say!(Act::AskedToStop, nodes = rack::targets(situation, /* starts_sentence */ false));
        fact.gist = Some(Wording { says, why: fact.why.clone() });
    }
    fact.subjects.processes.clone_from(&situation.processes);
    Fact { is_act: true, ..fact }
}
