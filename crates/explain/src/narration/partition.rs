//! The caption of one partition: who leads it, and who is in sync.
//!
//! The act is the last thing that a user or a story did to the cluster. The last argument of `Caption::new` lists the
//! details of the picture to highlight.

use replication::base::coordinator::is_internal_topic;
use replication::base::id::{BrokerId, NodeId};
use replication::base::sort::sort;
use scenario::free_play::is_free_play;
use scenario::language::command::Command;
use scenario::language::sign::Sign::{Controller, Isr, Preferred};
use simulation::cluster::End;
use view::board::{PartitionView, ProcessState, ReplicaView};
use view::event::consequence::{Kind, Reason};

use super::caption::{Caption, Rank};
use super::lag::lagged;
use super::situation::{Situation, broker_of};
use super::{placement, record, restart};
use crate::Message;

/// `None` if the act has not affected the partition.
pub fn caption(situation: &Situation<'_>, partition: &PartitionView) -> Option<Caption> {
    let mut caption = of_state(situation, partition)?;
    // A broker's return applies to all its partitions, so that caption names none.
    if caption.headline.iter().any(|sentence| sentence.id != "narration-back") {
        caption.partition = Some(partition.name.clone());
    }
    if is_internal_topic(&partition.topic) {
        caption.rank = if caption.rank == Rank::Leaderless { Rank::InternalLeaderless } else { Rank::Internal };
    }
    Some(caption)
}

/// Chooses the caption by the partition's most important change: no leader, a dead leader, an election, or the ISR.
fn of_state(situation: &Situation<'_>, partition: &PartitionView) -> Option<Caption> {
    let targeted = Vec::from_iter(partition.replicas.iter().filter(|replica| situation.names_broker(replica.broker)));
    let (is_crash, is_start) = match situation.command() {
        Command::Crash(_) => (!targeted.is_empty(), false),
        Command::Start(_) => (false, !targeted.is_empty()),
        _ => (false, false),
    };
    let has = |kind| !situation.since(kind, partition).is_empty();
    if !is_crash && !is_start && ![Kind::Leaderless, Kind::Elected, Kind::LeftIsr, Kind::JoinedIsr].into_iter().any(has)
    {
        return None;
    }
    let Some(leader) = partition.replicas.iter().find(|replica| replica.is_recorded_leader) else {
        return Some(leaderless(situation, partition));
    };
    if situation.is_down(leader.broker) {
        return Some(leader_down(situation, partition, leader.broker, is_crash));
    }
    if has(Kind::Elected) {
        return Some(elected(situation, partition, leader));
    }
    // If the act started several replicas, one that is not in the ISR yet is preferred.
    let started = targeted.iter().find(|replica| !partition.isr.contains(&replica.broker)).or(targeted.first());
    match started.filter(|_| is_start) {
        Some(replica) => restart::caption(situation, partition, replica, leader.broker),
        None => isr_change(situation, partition, leader, &targeted),
    }
}

/// The brokers that may become the leader of a partition that has none.
fn awaited(PartitionView { isr, elr, last_known_elr, .. }: &PartitionView) -> &Vec<i32> {
    // Without the ELR feature, the last member stays in the ISR.
    [isr, elr, last_known_elr].into_iter().find(|brokers| !brokers.is_empty()).unwrap_or(isr)
}

/// A sentence on why a broker that the act has started can't lead one of its partitions that has no leader.
pub fn why_not_elected(situation: &Situation<'_>) -> Option<Message> {
    situation.user_partitions().filter(|partition| partition.leader.is_none()).find_map(|partition| {
        let broker = passed_over(situation, partition)?;
        Some(message!("narration-steady-not-eligible", broker, brokers = awaited(partition)))
    })
}

/// The running replica that the act names, if the controller is waiting for other ones.
fn passed_over(situation: &Situation<'_>, partition: &PartitionView) -> Option<i32> {
    let (brokers, mut replicas) = (awaited(partition), partition.assigned.iter().copied());
    let broker = replicas.find(|id| situation.names_broker(*id) && !situation.is_down(*id))?;
    (!brokers.is_empty() && !brokers.contains(&broker)).then_some(broker)
}

/// The caption of a partition without a leader, which names the brokers that the controller waits for.
fn leaderless(situation: &Situation<'_>, partition: &PartitionView) -> Caption {
    let PartitionView { isr, elr, .. } = partition;
    let (name, awaited) = (situation.name_if_needed(&partition.name), awaited(partition));
    let has_crashed = |broker: &i32| {
        let mut ends = situation.world().truth.ends.iter().rev();
        let last = ends.find(|ended| ended.node == NodeId::Broker(BrokerId(*broker)));
        situation.is_down(*broker) && last.is_some_and(|ended| ended.end != End::Stopped)
    };
    let dropped = situation.since(Kind::LeftElr, partition);
    if let Some(broker) =
        dropped.last().and_then(|dropped| broker_of(dropped)).filter(|broker| !awaited.contains(broker))
    {
        let headline = message!("narration-dropped-from-elr", partition = name, broker);
        let awaited = message!("narration-awaited", brokers = awaited);
        let was_unclean = dropped.last().is_some_and(|dropped| dropped.reason == Reason::Restarted);
        return Caption::new(Rank::Leaderless, headline, awaited, &[Controller])
            .preceded_by(was_unclean.then(|| message!("narration-dropped-from-elr-why")));
    }
    let headline = message!("narration-leaderless", partition = name);
    if let (Command::Start(_), Some(broker)) = (situation.command(), passed_over(situation, partition)) {
        let text = message!("narration-steady-not-eligible", broker, brokers = awaited);
        let mut caption = Caption::new(Rank::Leaderless, message!("narration-back", broker), text, &[Controller]);
        caption.headline.push(headline);
        return caption;
    }
    if isr.is_empty() && !elr.is_empty() && elr.iter().all(has_crashed) {
        return Caption::new(
            Rank::Leaderless,
            headline,
            message!("narration-elr-crashed", brokers = elr),
            &[Controller],
        );
    }
    Caption::new(Rank::Leaderless, headline, message!("narration-awaited", brokers = awaited), &[Controller])
        .preceded_by(Some(message!("narration-leaderless-why")))
}

/// The caption while the controller still has a broker that is down as the leader. `is_crash`: the act crashed one of
/// the partition's replicas.
fn leader_down(situation: &Situation<'_>, partition: &PartitionView, broker: i32, is_crash: bool) -> Caption {
    let name = situation.name_if_needed(&partition.name);
    let is_by_this_act = is_crash && situation.names_broker(broker);
    let names_one_process = situation.processes.len() == 1;
    let headline = match (is_by_this_act, names_one_process) {
        (true, true) => message!("narration-crashed-leader", partition = name),
        (true, false) => {
            message!("narration-crashed-several", partition = name, nodes = super::rack::targets(situation, false))
        }
        (false, _) => message!("narration-leader-down", partition = name, broker),
    };
    let mut controllers = situation.board.controllers.iter();
    let mut caption = if controllers.any(|one| one.active && one.state == ProcessState::Running) {
        let has_successor = partition.isr.iter().any(|member| !situation.is_down(*member));
        let text = message!("narration-session-runs", has_successor);
        Caption::new(Rank::LeaderDown, headline, text, &[Controller]).waiting()
    } else {
        Caption::new(Rank::LeaderDown, headline, message!("narration-no-controller"), &[Controller])
    };
    if is_by_this_act && !names_one_process {
        caption.subjects.processes.clone_from(&situation.processes);
    }
    caption
}

fn elected(situation: &Situation<'_>, partition: &PartitionView, leader: &ReplicaView) -> Caption {
    let election = situation.since(Kind::Elected, partition).pop();
    let reason = election.map(|election| &election.reason);
    let id = situation.partition_id(partition);
    // It is not settled what is lost until the leader serves. A restarted broker takes up its role before that.
    let high_watermark = id.and_then(|id| Some(situation.cluster().acting_leader(id)?.1.high_watermark));
    let is_settled = high_watermark.is_some();
    // A committed record that was lost before this act also rules out "nothing is lost".
    let has_lost = !situation.lost.is_empty()
        || situation.problems.losses.iter().any(|loss| loss.partition == id && loss.has_committed);
    let (has_followers, is_preferred) = (partition.assigned.len() > 1, reason == Some(&Reason::Preferred));
    let others_unchanged = others_keep_leaders(situation).filter(|_| !is_internal_topic(&partition.topic));
    let text = match reason {
        Some(Reason::Unclean) => message!("narration-elected-unclean"),
        Some(Reason::LastKnownLeader) => message!("narration-elected-last-known"),
        _ if partition.under_min_isr => under_min_isr_sentence(situation, partition),
        _ if !is_settled || has_lost => message!("narration-turn-to-it", has_followers),
        _ if let Some(progress) = record::progress_sentence(situation, partition) => progress,
        _ if is_preferred || others_unchanged.is_some() => message!("narration-nothing-lost-briefly"),
        _ => message!("narration-nothing-lost", has_followers),
    };
    let headline = situation.is_now_leader(partition, leader.broker);
    let is_routine = !matches!(reason, Some(Reason::Unclean | Reason::LastKnownLeader)) && !partition.under_min_isr;
    let mut caption = match is_preferred {
        true => Caption::new(Rank::Elected, headline, text, &[Preferred])
            .preceded_by(Some(message!("narration-elected-preferred"))),
        false => Caption::new(Rank::Elected, headline, text, &[]).preceded_by(others_unchanged.filter(|_| is_routine)),
    };
    // Free play doesn't draw the ELR, so an election from it would look like an unclean one.
    let admission =
        situation.since(Kind::JoinedIsr, partition).into_iter().rfind(|it| broker_of(it) == Some(leader.broker));
    let is_from_elr = admission.is_some_and(|it| it.reason == Reason::Available)
        && !matches!(reason, Some(Reason::Unclean | Reason::LastKnownLeader | Reason::Moved));
    let is_restart = matches!(situation.command(), Command::Roll { .. });
    if is_restart && situation.act.is_user_action && !situation.since(Kind::Leaderless, partition).is_empty() {
        // The page shows a restart only once it is over.
        caption.text.insert(0, message!("narration-had-no-leader"));
    } else if is_from_elr && is_free_play(situation.session) {
        caption.text.insert(0, message!("narration-elected-from-elr"));
    }
    // A follower learns of the high watermark one fetch late, and starts from what it knows when it becomes the leader.
    let committed = id.and_then(|id| Some(situation.world().truth.partitions.get(&id)?.true_high_watermark));
    let starts_lower = is_routine && is_settled && !has_lost && high_watermark < committed;
    caption.text.extend(starts_lower.then(|| message!("narration-starts-lower")));
    caption
}

/// After one election among several partitions, a sentence that says that the others have kept their leaders.
fn others_keep_leaders(situation: &Situation<'_>) -> Option<Message> {
    let has_changed = |id| {
        let mut changes =
            situation.consequences.iter().filter(|it| matches!(it.kind, Kind::Elected | Kind::Leaderless));
        changes.any(|it| it.partition == Some(id)) || situation.cluster().acting_leader(id).is_none()
    };
    let all = placement::user_partitions(situation);
    // Only the first and the newest consequences are read, so a large cluster's are incomplete.
    let is_known = all.len() > 1 && situation.board.topics.is_empty();
    (is_known && all.iter().filter(|(id, _)| has_changed(*id)).count() == 1)
        .then(|| message!("narration-others-keep-leaders", partitions = all.len() - 1))
}

pub fn under_min_isr_sentence(situation: &Situation<'_>, partition: &PartitionView) -> Message {
    let holds_high_watermark = situation.min_isr_holds_high_watermark();
    message!("narration-too-few", needed = partition.effective_min_insync_replicas, holds_high_watermark)
}

/// The caption for ISR changes under an unchanged leader. `targeted` are the replicas on the brokers that the act
/// names.
fn isr_change(
    situation: &Situation<'_>,
    partition: &PartitionView,
    leader: &ReplicaView,
    targeted: &[&ReplicaView],
) -> Option<Caption> {
    let name = situation.name_if_needed(&partition.name);
    let is_in_isr = |broker: &i32| partition.isr.contains(broker);
    let mut brokers = situation.those_down(&partition.isr);
    if targeted.iter().any(|replica| brokers.contains(&replica.broker)) {
        sort(&mut brokers);
        let (headline, text) =
            (message!("narration-unnoticed", partition = name, brokers), message!("narration-unnoticed-why"));
        return Some(Caption::new(Rank::Unnoticed, headline, text, &[Isr, Controller]).waiting());
    }
    // Only current replicas count, so that one that was reassigned away is not reported as a failure.
    let brokers_that = |kind, is_in_now| {
        let since = situation.since(kind, partition);
        let replicas = partition.replicas.iter().map(|replica| replica.broker);
        Vec::from_iter(
            replicas.filter(|it| is_in_isr(it) == is_in_now && since.iter().any(|one| broker_of(one) == Some(*it))),
        )
    };
    let text_or = |otherwise| match partition.under_min_isr {
        true => under_min_isr_sentence(situation, partition),
        false => record::progress_sentence(situation, partition).unwrap_or(otherwise),
    };
    let mut brokers = brokers_that(Kind::LeftIsr, /* is_in_now */ false);
    if !brokers.is_empty() {
        sort(&mut brokers);
        let rank = if partition.under_min_isr { Rank::UnderMinIsr } else { Rank::LeftIsr };
        let text = text_or(message!("narration-writing-goes-on"));
        let caption = Caption::new(rank, message!("narration-left-isr", partition = name, brokers), text, &[Isr]);
        return Some(caption.preceded_by(lagged(situation, partition)));
    }
    let brokers = brokers_that(Kind::JoinedIsr, /* is_in_now */ true);
    let could_lead = |replica: &ReplicaView| is_in_isr(&replica.broker) && !situation.is_down(replica.broker);
    let (headline, text) = match partition.replicas.iter().all(could_lead) {
        _ if brokers.is_empty() => return None,
        true => (message!("narration-all-in-sync", partition = name), message!("narration-any-could-lead")),
        false => (
            message!("narration-joined-isr", partition = name, brokers),
            message!("narration-keeps-leading", leader = leader.broker),
        ),
    };
    Some(Caption::new(Rank::JoinedIsr, headline, text_or(text), &[Isr]))
}
