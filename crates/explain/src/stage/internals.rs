//! The notes of *Internals*, a layer that the reader switches on: offsets in Kafka's terms, and what the leader knows.

use replication::base::sort::sort_by_key;
use view::board::{BrokerView, ProcessState, ReplicaView, RoleStatus};

use super::context::Replica;
use super::note::{IMPORTANT, Look, Note};
use crate::label::{Wording, joined, micros_since, series};

/// Lateness under a second is not mentioned: every follower is briefly late.
const MIN_LATENESS: i64 = 1_000_000;

fn internal(look: Look, wording: Wording) -> Note {
    Note::new(look, IMPORTANT, wording).part("internal").on_new_line()
}

pub(super) fn of_replica(replica: Replica<'_>) -> Vec<Note> {
    let mut notes = vec![internal(Look::Quiet, series(offsets(replica.view)))];
    notes.extend(leader_knowledge(replica).map(|wording| internal(Look::Quiet, wording)));
    notes
}

fn offsets(view: &ReplicaView) -> Vec<Wording> {
    let mut all = vec![label!("layers.logEnd", offset = view.log_end_offset)];
    all.extend(view.high_watermark.map(|offset| label!("board.highWatermark", offset)));
    if let Some(offset) = view.last_stable_offset.filter(|stable| Some(*stable) != view.high_watermark) {
        all.push(label!("layers.lastStable", offset));
    }
    // A replica that is offline has no epoch, which the view gives as -1.
    if view.leader_epoch >= 0 {
        all.push(label!("board.epoch", epoch = view.leader_epoch));
    }
    if view.log_start_offset > 0 {
        all.push(label!("layers.logStart", offset = view.log_start_offset));
    }
    if view.preferred {
        all.push(label!("board.preferred"));
    }
    all
}

/// What the leader knows of this follower, or what this leader's high watermark is waiting for.
fn leader_knowledge(replica @ Replica { board, view, .. }: Replica<'_>) -> Option<Wording> {
    let Some(offset) = view.leader_knows else {
        return (view.role_status == RoleStatus::Leads).then(|| high_watermark_wait(replica));
    };
    // The leader knows -1 before the follower's first fetch.
    let known = if offset >= 0 { offset_at_leader(view, offset) } else { label!("layers.notHeardYet") };
    Some(match view.behind_since.filter(|since| board.time - since >= MIN_LATENESS) {
        Some(since) => joined(vec![known, label!("layers.followerLag", micros = micros_since(since))], " · "),
        None => known,
    })
}

/// The offset that the leader has for a follower. It is too high if the follower has lost or truncated records since.
pub(super) fn offset_at_leader(follower: &ReplicaView, offset: i64) -> Wording {
    match offset > follower.log_end_offset {
        true => label!("stage.leaderOverestimates", offset),
        false => label!("stage.leaderKnows", offset),
    }
}

/// What keeps the high watermark below the end of the leader's log, if anything does.
fn high_watermark_wait(Replica { board, partition, view: leader, .. }: Replica<'_>) -> Wording {
    let end = leader.log_end_offset;
    let is_held = leader.high_watermark != Some(end);
    let is_late = |it: &&ReplicaView| is_held && it.counts_for_high_watermark && it.leader_knows < Some(end);
    let mut ids = Vec::from_iter(partition.replicas.iter().filter(is_late).map(|it| it.broker));
    sort_by_key(&mut ids, |id| *id);
    // If no follower is late, only the minimum can hold it, even if the controller has already seen a larger ISR.
    match is_held && (ids.is_empty() || partition.under_min_isr && board.rules_off.is_empty()) {
        true => label!("layers.highWatermarkWaitsForIsr"),
        false => label!("layers.highWatermarkWaitsFor", ids),
    }
}

pub(super) fn metadata_lag(broker: &BrokerView) -> Option<Note> {
    let is_behind = broker.state != ProcessState::Down && broker.metadata_behind > 0;
    is_behind.then(|| internal(Look::Fault, label!("layers.metadataBehind", count = broker.metadata_behind)))
}
