//! Removes closed clients from the board, the snapshot of the cluster that the page draws. A client that crashed stays,
//! so that the user can start it again.

use simulation::act::{Act, Operation};
use simulation::history::History;

use crate::board::{Board, ProcessState};
use crate::name;

/// Removes the clients that are down, unless their last end was a crash. The cluster does not remember how a process
/// ended, so this looks at the acts (what was done to the cluster) before the board's position.
pub fn remove_closed_clients(board: &mut Board, history: &History) {
    let was_closed = |node: &str, state| {
        let acts = history.choices().iter().rev().filter(|(at, _)| **at < board.position);
        // Each end of a process, newest first: the process, and whether it was closed rather than crashed.
        let mut ends = acts.filter_map(|(_, choice)| match choice.act {
            Act::Operate(Operation::Stop(id)) => Some((id, true)),
            Act::Operate(Operation::Crash(id)) => Some((id, false)),
            _ => None,
        });
        state == Some(ProcessState::Down)
            && ends.find(|(id, _)| name::node(&history.world().cluster, *id) == node).is_none_or(|(_, closed)| closed)
    };
    board.producers.retain(|producer| !was_closed(&producer.node, producer.state));
    board.consumers.retain(|consumer| !was_closed(&consumer.node, consumer.state));
    for group in board.groups.iter_mut().flatten() {
        group.members.retain(|member| board.consumers.iter().any(|consumer| consumer.node == member.node));
    }
}
