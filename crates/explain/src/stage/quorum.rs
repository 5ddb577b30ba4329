//! The notes on the controllers of a quorum. A voter is Kafka's word for one of them.

use serde::Serialize;
use view::board::{Board, ControllerView, LinkState, ProcessState, QuorumMemberView, QuorumView};

use super::broker::process_state;
use super::note::Look;
use crate::label::{Wording, node_name};

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct VoterNotes {
    pub node: String,
    /// It is the active controller of a quorum that has a majority.
    pub is_working: bool,
    pub role: Wording,
    pub role_look: Look,
    pub faults: Vec<Wording>,
    /// It has records that are not committed, and not just because they are new.
    pub is_stuck: bool,
}

pub(super) fn voters(board: &Board) -> Vec<VoterNotes> {
    let Some(quorum) = &board.quorum else { return Vec::new() };
    let voters = board.controllers.iter().zip(&quorum.members);
    voters.map(|(controller, member)| voter(board, quorum, controller, member)).collect()
}

fn voter(board: &Board, quorum: &QuorumView, controller: &ControllerView, member: &QuorumMemberView) -> VoterNotes {
    let is_working = |it: &ControllerView| it.active && quorum.state == "active";
    // A member of a working quorum always has a record or two in progress, which is no reason to warn.
    let is_in_touch = board
        .controllers
        .iter()
        .filter(|peer| is_working(peer))
        .any(|active| active.node == member.node || Some(&active.node) == member.follows.as_ref());
    let is_stuck = member.uncommitted > 0 && !is_in_touch;
    let mut faults = Vec::from_iter(cut_off(board, &member.node));
    if is_stuck {
        faults.push(label!("layers.uncommitted", count = member.uncommitted));
    }
    let role = match member.role.filter(|_| controller.state == ProcessState::Running) {
        None => process_state(controller.state),
        Some(role) => label!(
            "layers.role",
            role,
            isActive = is_working(controller),
            votes = member.votes,
            majority = quorum.majority,
            hasVoted = member.voted_for.is_some(),
        ),
    };
    let role_look = match member.follows {
        _ if controller.state != ProcessState::Running => Look::Anomalous,
        _ if is_working(controller) => Look::Strong,
        Some(_) => Look::Quiet,
        None => Look::Fault,
    };
    VoterNotes { node: member.node.clone(), is_working: is_working(controller), role, role_look, faults, is_stuck }
}

/// The controllers to which this one's connection is cut, in either direction.
fn unreachable_peers<'a>(board: &'a Board, node: &str) -> Vec<&'a str> {
    let is_cut = |peer: &&str| {
        let joins = |from: &str, to: &str| (from == node && to == *peer) || (from == *peer && to == node);
        *peer != node && board.links.iter().any(|link| link.state == LinkState::Cut && joins(&link.from, &link.to))
    };
    board.controllers.iter().map(|peer| peer.node.as_str()).filter(is_cut).collect()
}

/// From which controllers this one is cut off. Those that reach nobody are omitted: their own cards say so.
fn cut_off(board: &Board, node: &str) -> Option<Wording> {
    let is_isolated = |node: &str| unreachable_peers(board, node).len() + 1 == board.controllers.len();
    let peers = unreachable_peers(board, node);
    if !peers.is_empty() && is_isolated(node) {
        return Some(label!("layers.voterIsolated"));
    }
    let names = Vec::from_iter(peers.into_iter().filter(|peer| !is_isolated(peer)).map(node_name));
    (!names.is_empty()).then(|| label!("layers.cutOff", names))
}
