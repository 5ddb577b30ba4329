//! Removes closed clients from the board, the snapshot of the cluster that the page draws. A client that crashed stays,
//! so that the user can start it again.

use simulation::act::{Operation, StepInput};
use simulation::history::History;

use crate::board::{Board, ProcessState};
use crate::name;

/// Removes the clients that are down, unless their last end was a crash. The cluster does not remember how a process
/// ended, so this looks at the acts (what was done to the cluster) before the board's position.
pub fn remove_closed_clients(board: &mut Board, history: &History) {
    let was_closed = |node: &str, state| {
        if state != Some(ProcessState::Down) {
            return false;
        }
        for (_, choice) in history.choices().range(..board.position).rev() {
            if let StepInput::Operate(end @ (Operation::Stop(id) | Operation::Crash(id))) = &choice.act
                && name::node(&history.world().cluster, *id) == node
            {
                return matches!(end, Operation::Stop(_));
            }
        }
        true
    };
    board.producers.retain(|producer| !was_closed(&producer.node, producer.state));
    board.consumers.retain(|consumer| !was_closed(&consumer.node, consumer.state));
    for group in board.groups.iter_mut().flatten() {
        group.members.retain(|member| board.consumers.iter().any(|consumer| consumer.node == member.node));
    }
}
