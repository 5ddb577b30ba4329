//! The caption that gives a transaction's state after an act (of a user or a story) on its producer.

use replication::message::txn::TxnCall;
use scenario::language::command::Command;
use scenario::language::txn::TxnCommand;
use view::board::ProcessState;

use super::caption::{Caption, Rank};
use super::situation::Situation;

/// `None` unless the act names a transactional producer.
pub fn caption(situation: &Situation<'_>) -> Option<Caption> {
    use Command::{Crash, Pause, Produce, Producer, Resume, Start, Txn};
    if !matches!(
        situation.command(),
        Crash(_) | Start(_) | Pause(_) | Resume(_) | Txn(_) | Producer { .. } | Produce(_)
    ) {
        return None;
    }
    let producer = situation.board.producers.iter().find(|producer| situation.processes.contains(&producer.node))?;
    let (node, transaction) = (&producer.node, producer.transaction.as_ref()?);
    // The partition whose last stable offset waits for this producer. A `holder` is the open transaction that holds
    // that offset back.
    let held = situation.board.partitions.iter().find(|partition| {
        let mut holders = partition.replicas.iter().filter_map(|replica| replica.holder.as_ref());
        holders.any(|holder| holder.node.as_ref() == Some(node))
    });
    let held = held.map(|partition| &partition.name);
    let coordinator_state = transaction.coordinated.as_ref().map_or("", |stored| stored.state);
    // The coordinator never hears of an empty transaction, and still has the outcome of the one before. So its state is
    // ignored where it contradicts the call that the act made.
    let has_called =
        |wanted: TxnCall| matches!(situation.command(), Txn(TxnCommand::Call { call, .. }) if *call == wanted);
    // `producer.state` is present only while the process is down or paused.
    let (headline, text) = match (producer.state, &transaction.exception, transaction.state.unwrap_or_default()) {
        (Some(state), ..) => (
            message!("narration-txn-stopped", node, down = state == ProcessState::Down),
            message!("narration-txn-stopped-text", node, held),
        ),
        (_, Some(exception), state) => {
            (message!("narration-txn-exception", node, exception), message!("narration-txn-exception-text", state))
        }
        (.., "initializing") => (message!("narration-txn-init", node), message!("narration-txn-init-text")),
        (.., "in-transaction") => (message!("narration-txn-open", node), message!("narration-txn-open-text", held)),
        (.., "abortable-error" | "fatal-error") => {
            (message!("narration-txn-failed", node), message!("narration-txn-failed-text"))
        }
        (.., state) if state != "ready" || coordinator_state.starts_with("Prepare") => {
            (message!("narration-txn-ending", node), message!("narration-txn-ending-text"))
        }
        _ if coordinator_state == "CompleteCommit" && !has_called(TxnCall::Abort) => {
            (message!("narration-txn-committed"), message!("narration-txn-committed-text"))
        }
        _ if coordinator_state == "CompleteAbort" && !has_called(TxnCall::Commit) => {
            (message!("narration-txn-aborted"), message!("narration-txn-aborted-text"))
        }
        _ => (message!("narration-txn-ready", node), message!("narration-txn-ready-text")),
    };
    Some(Caption::new(Rank::Client, headline, text, &[]))
}
