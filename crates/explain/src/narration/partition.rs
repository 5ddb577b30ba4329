//! The caption of one partition: who leads it, and who is in sync.
//!
//! The act is the last thing that a user or a story did to the cluster. The last argument of `Caption::new` lists the
//! details of the picture to highlight.

use replication::base::coordinator::is_internal_topic;
use replication::base::id::{BrokerId, NodeId};
use replication::base::offset::Offset;
use replication::base::sort::sort;
use scenario::language::command::Command;
use scenario::language::sign::Sign::{Controller, Isr, Preferred};
use simulation::cluster::End;
use simulation::ground_truth::LossCause;
use view::board::{PartitionView, ProcessState, ReplicaRole, ReplicaView};
use view::event::consequence::{Kind, Reason};
use view::problem::health::is_unregistered;
use view::why::read::waits_for_old_session;

use super::caption::{Caption, Rank};
use super::lag::lagged;
use super::record;
use super::situation::{Situation, broker_of};
use crate::Message;

/// `None` if the act has not affected the partition.
pub fn caption(situation: &Situation<'_>, partition: &PartitionView) -> Option<Caption> {
    let mut caption = of_state(situation, partition)?;
    // A broker's return applies to all its partitions, so that caption names none.
    if caption.headline[0].id != "narration-back" {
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
        Some(replica) => restarted_replica(situation, partition, replica, leader.broker),
        None => isr_change(situation, partition, leader, &targeted),
    }
}

/// The caption of a partition without a leader, which names the brokers that the controller waits for.
fn leaderless(situation: &Situation<'_>, partition: &PartitionView) -> Caption {
    let PartitionView { isr, elr, last_known_elr, .. } = partition;
    let name = situation.name_if_needed(&partition.name);
    // Without the ELR feature, the last member stays in the ISR.
    let awaited = [isr, elr, last_known_elr].into_iter().find(|brokers| !brokers.is_empty()).unwrap_or(isr);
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
        Caption::new(Rank::LeaderDown, headline, message!("narration-session-runs"), &[Controller]).waiting()
    } else {
        Caption::new(Rank::LeaderDown, headline, message!("narration-no-controller"), &[Controller])
    };
    if is_by_this_act && !names_one_process {
        caption.subjects.processes.clone_from(&situation.processes);
    }
    caption
}

fn elected(situation: &Situation<'_>, partition: &PartitionView, leader: &ReplicaView) -> Caption {
    let reason = situation.since(Kind::Elected, partition).last().map(|election| &election.reason);
    let id = situation.partition_id(partition);
    // It is not settled what is lost until the leader serves. A restarted broker takes up its role before that.
    let is_settled = id.and_then(|id| situation.cluster().acting_leader(id)).is_some();
    // A committed record that was lost before this act also rules out "nothing is lost".
    let has_lost = !situation.lost.is_empty()
        || situation.problems.losses.iter().any(|loss| loss.partition == id && loss.has_committed);
    let has_followers = partition.assigned.len() > 1;
    let text = match reason {
        Some(Reason::Unclean) => message!("narration-elected-unclean"),
        Some(Reason::LastKnownLeader) => message!("narration-elected-last-known"),
        _ if partition.under_min_isr => under_min_isr_sentence(situation, partition),
        _ if !is_settled || has_lost => message!("narration-turn-to-it", has_followers),
        _ => record::progress_sentence(situation, partition)
            .unwrap_or_else(|| message!("narration-nothing-lost", has_followers)),
    };
    let name = situation.name_if_needed(&partition.name);
    let is_preferred = reason == Some(&Reason::Preferred);
    let headline = message!("narration-elected", partition = name, broker = leader.broker);
    Caption::new(Rank::Elected, headline, text, if is_preferred { &[Preferred] } else { &[] })
        .preceded_by(is_preferred.then(|| message!("narration-elected-preferred")))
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
    let brokers =
        Vec::from_iter(targeted.iter().map(|it| it.broker).filter(|it| is_in_isr(it) && situation.is_down(*it)));
    if !brokers.is_empty() {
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

/// The caption for a replica whose broker the act has started.
fn restarted_replica(
    situation: &Situation<'_>,
    partition: &PartitionView,
    replica: &ReplicaView,
    leader: i32,
) -> Option<Caption> {
    let broker = replica.broker;
    if situation.is_down(broker) || replica.storage.as_ref().is_some_and(|it| it.failed_dir.is_some()) {
        return None;
    }
    // A restarted broker takes up its old roles before it can register, but serves nobody until it has.
    let has_old_session = waits_for_old_session(situation.world(), BrokerId(broker));
    if replica.role == ReplicaRole::Offline || is_unregistered(situation.cluster(), BrokerId(broker)) {
        let (headline, text) = (message!("narration-back", broker), message!("narration-registers", has_old_session));
        return Some(Caption::new(Rank::Back, headline, text, &[Controller]));
    }
    if replica.is_recorded_leader {
        return None;
    }
    let name = situation.name_if_needed(&partition.name);
    if let Some(offset) = replica.diverges_at {
        let headline = message!(
            "narration-back-with-tail",
            partition = name,
            broker,
            alone = is_only_copy(situation, partition, broker, offset)
        );
        return Some(Caption::new(Rank::BackWithTail, headline, message!("narration-logs-part", leader, offset), &[]));
    }
    let truncated_at = situation.since(Kind::Truncated, partition).into_iter().find_map(|one| match one.reason {
        Reason::Removed { cause: LossCause::Truncation, first, .. } if broker_of(one) == Some(broker) => Some(first),
        _ => None,
    });
    let alone = truncated_at.is_some_and(|offset| is_only_copy(situation, partition, broker, offset));
    Some(if partition.isr.contains(&broker) {
        let text = record::progress_sentence(situation, partition)
            .unwrap_or_else(|| message!("narration-keeps-leading", leader));
        Caption::new(Rank::BackInSync, message!("narration-back-in-sync", partition = name, broker), text, &[Isr])
            .preceded_by(truncated_at.map(|_| message!("narration-tail-gone", alone)))
    } else if truncated_at.is_some() {
        let headline = message!("narration-cuts-tail", partition = name, broker, alone);
        Caption::new(Rank::BackWithTail, headline, message!("narration-leader-decides"), &[])
    } else {
        let headline = message!("narration-back-as-follower", partition = name, broker);
        Caption::new(Rank::Back, headline, message!("narration-catches-up", leader), &[])
    })
}

/// Whether no other broker has ever had the record that `broker` is about to truncate, or has truncated, at `offset`.
fn is_only_copy(situation: &Situation<'_>, partition: &PartitionView, broker: i32, offset: i64) -> bool {
    let Some(id) = situation.partition_id(partition) else { return false };
    // A leader epoch and an offset identify a record, so collect each broker's epochs at this offset: first those in
    // the logs, then those of removed batches, newest first.
    let mut copies = Vec::new();
    for (holder, log) in situation.cluster().logs(id) {
        copies.extend(log.batch_at(Offset(offset)).map(|batch| (holder.0, batch.leader_epoch)));
    }
    let first_removed = copies.len();
    for loss in situation.world().truth.losses.iter().rev().filter(|loss| loss.partition == id) {
        let batch = loss.batches.iter().rfind(|batch| batch.base_offset.0 <= offset && offset < loss.from.0);
        copies.extend(batch.map(|batch| (loss.broker.0, batch.leader_epoch)));
    }
    // After its truncation the broker's log has the leader's record there, so look among the removed batches.
    let is_yet_to_truncate =
        partition.replicas.iter().any(|replica| replica.broker == broker && replica.diverges_at.is_some());
    let own = copies[if is_yet_to_truncate { 0 } else { first_removed }..].iter().find(|(holder, _)| *holder == broker);
    own.is_some_and(|(_, epoch)| copies.iter().all(|(holder, other)| *holder == broker || other != epoch))
}
