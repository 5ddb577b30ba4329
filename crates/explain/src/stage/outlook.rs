//! What the stage says about the next election and the next write: who can lead, which preferred replica is waiting for
//! its turn, and which values of acks the minimum ISR stops.

use replication::base::config::Acks;
use scenario::session::Session;
use serde::Serialize;
use simulation::cluster::Cluster;
use view::action;
use view::board::succession::{Prospect, prospects};
use view::board::{Board, PartitionView, ProcessState};
use view::time::Clock;

use super::context::Replica;
use super::note::{Countdown, Detail, IMPORTANT, Look, Note, OUTCOME, Stress};
use super::{broker_by_id, replica};
use crate::label::{Wording, joined, verbatim};

/// A leader has a solid star.
const HOLLOW_STAR: &str = "☆";

/// What the next election holds for one replica.
#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ProspectNotes {
    pub partition: String,
    pub broker: i32,
    /// It could be elected. A tape that is too narrow for words outlines it.
    pub is_candidate: bool,
    /// Replaces `ReplicaNotes::role`. The first note is the prospect.
    pub role: Vec<Note>,
    /// The prospect for screen readers.
    pub spoken: Wording,
    /// When a preferred replica will take over.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub handover: Option<Note>,
}

/// The values of acks with which a record is accepted and rejected, in a partition that is below its minimum ISR. A
/// value is in neither list if its record might not reach the leader.
#[derive(Serialize, Clone, PartialEq, Debug)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Admission {
    pub partition: String,
    pub accepted: Vec<String>,
    pub rejected: Vec<String>,
}

pub(super) fn admissions(session: &Session, board: &Board) -> Vec<Admission> {
    let names = |values: Vec<Acks>| values.into_iter().map(view::name::acks).collect();
    let named = |action::Admission { partition, accepted, rejected }| Admission {
        partition,
        accepted: names(accepted),
        rejected: names(rejected),
    };
    action::admissions(session, board).into_iter().map(named).collect()
}

pub(super) fn of_replicas(
    cluster: &Cluster,
    board: &Board,
    partition: &PartitionView,
    clock: Clock,
) -> Vec<ProspectNotes> {
    let Some(id) = cluster.partition_named(&partition.topic, partition.partition) else { return Vec::new() };
    // Where the only partition is the whole lesson, a preferred leader would read as a second leader.
    let is_one_log = board.free_play.is_some() && board.partitions.len() == 1;
    let mut all = Vec::new();
    for (holder, prospect) in prospects(cluster, id, clock) {
        if is_one_log && matches!(prospect, Prospect::Preferred { .. }) {
            continue;
        }
        let view = partition.replicas.iter().find(|replica| replica.broker == holder.0);
        if let Some((view, broker)) = view.zip(broker_by_id(board, holder.0)) {
            all.push(describe(Replica { cluster, board, partition, broker, view }, prospect));
        }
    }
    all
}

fn describe(replica: Replica<'_>, prospect: Prospect) -> ProspectNotes {
    let is_running = !matches!(replica.broker.state, ProcessState::Down | ProcessState::Paused);
    let (spoken, handover) = match prospect {
        Prospect::CanLead if !is_running => (label!("stage.mayBeElected"), None),
        Prospect::CanLead => (label!("stage.canLead"), None),
        Prospect::CanLeadOnReturn => (label!("stage.canLeadOnReturn"), None),
        Prospect::LastKnownLeader => (label!("stage.lastKnownLeader"), None),
        Prospect::CannotLead => (label!("stage.cannotLead"), None),
        Prospect::Preferred { check } => (label!("stage.preferredLeader"), Some(handover(check))),
    };
    // It has the priority of the role that it replaces, but gives way to what is wrong with its broker.
    let priority = if replica.broker.state == ProcessState::Running { OUTCOME + 1 } else { IMPORTANT };
    let strong = |wording| Note::new(Look::Strong, priority, joined(vec![verbatim(HOLLOW_STAR), wording], " "));
    let is_in_sync = replica.partition.isr.contains(&replica.view.broker);
    let note = match prospect {
        Prospect::CanLead if is_in_sync && replica.broker.state == ProcessState::Running => {
            strong(label!("stage.canLeadInSync")).or(label!("stage.canLeadInSync")).or(spoken.clone())
        }
        Prospect::CanLead if !is_running => Note::new(Look::Plain, priority, spoken.clone()),
        Prospect::CanLead | Prospect::CanLeadOnReturn => strong(spoken.clone()).or(spoken.clone()),
        Prospect::Preferred { .. } => Note {
            stress: Some(Stress { when: Detail::AboutPreferred, priority }),
            ..Note::new(Look::Quiet, priority, spoken.clone())
        },
        Prospect::LastKnownLeader | Prospect::CannotLead => Note::new(Look::Plain, priority, spoken.clone()),
    };
    let can_lead = matches!(prospect, Prospect::CanLead | Prospect::CanLeadOnReturn);
    let is_candidate = can_lead || matches!(prospect, Prospect::Preferred { .. });
    let note = if can_lead { note.or(verbatim(HOLLOW_STAR)) } else { note };
    ProspectNotes {
        partition: replica.partition.name.clone(),
        broker: replica.view.broker,
        is_candidate,
        role: replica::role_with_prospect(replica, note.part("role"), prospect),
        spoken,
        handover,
    }
}

fn handover(check: Option<i64>) -> Note {
    let note = match check {
        Some(until) => Note {
            countdown: Some(Countdown { since: until, until, over: None }),
            ..Note::plain(label!("stage.leadsIn", seconds = 0))
        },
        None => Note::quiet(label!("stage.noRebalancing")),
    };
    note.part("handover").on_new_line()
}
