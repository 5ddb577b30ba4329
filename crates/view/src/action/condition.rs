//! Decides whether a command applies to a subject now, from the conditions in its `Spec`.

use scenario::language::menu::{MenuTarget, When};
use scenario::language::spec::Spec;

use super::Subject;
use crate::board::{Board, ProcessState};
use crate::story::command::{ArgKind, arg_kind};

/// Whether the menu of `subject` offers the command. A controller counts as a `Broker` for the commands that it shares
/// with brokers.
pub fn applies(board: &Board, spec: &Spec, subject: Subject<'_>) -> bool {
    let Subject { kind, name } = subject;
    if !spec.menu.targets.contains(&kind) {
        return false;
    }
    let conditions = spec.menu.conditions;
    let are_met = |name: &str| all_hold(board, conditions, name);
    match kind {
        MenuTarget::Rack => {
            board.brokers.iter().any(|broker| broker.rack.as_deref() == Some(name) && are_met(&broker.node))
        }
        MenuTarget::Broker => {
            let takes_controllers = || spec.positional.iter().any(|arg| arg_kind(arg.kind) == ArgKind::Server);
            (is_broker(board, name) || takes_controllers()) && are_met(name)
        }
        // What it shares with brokers is in the section above.
        MenuTarget::Controller => !spec.menu.targets.contains(&MenuTarget::Broker) && are_met(name),
        // A client that is down can only be started, or have its output read.
        MenuTarget::Producer | MenuTarget::Consumer if process_state(board, name) == Some(ProcessState::Down) => {
            conditions.contains(&When::Down) || !spec.group.acts()
        }
        _ => are_met(name),
    }
}

/// Whether the process or group `name` meets all conditions.
pub fn all_hold(board: &Board, conditions: &[When], name: &str) -> bool {
    conditions.iter().all(|condition| holds(board, *condition, name))
}

fn holds(board: &Board, condition: When, name: &str) -> bool {
    let state = || process_state(board, name);
    let transaction = || board.producers.iter().find(|producer| producer.node == name)?.transaction.as_ref()?.state;
    let groups = board.groups.as_deref().unwrap_or_default();
    let member = || groups.iter().flat_map(|group| &group.members).find(|member| member.node == name);
    let quorum = board.quorum.as_ref();
    let quorum_member = || quorum?.members.iter().find(|member| member.node == name);
    match condition {
        When::Up => state().is_some_and(|state| state != ProcessState::Down),
        When::Down => state() == Some(ProcessState::Down),
        When::Paused => state() == Some(ProcessState::Paused),
        When::NotPaused => state() != Some(ProcessState::Paused),
        When::HasDisk => quorum.is_some() || is_broker(board, name),
        When::SeveralDisks => board.log_dirs(name).len() > 1,
        When::BrokenDisk => board.log_dirs(name).iter().any(|dir| dir.is_broken),
        When::ReadyForTransaction => transaction() == Some("ready"),
        When::InTransaction => transaction() == Some("in-transaction"),
        When::CanAbort => matches!(transaction(), Some("in-transaction" | "abortable-error")),
        When::ClusterHasGroups => !groups.is_empty(),
        When::HasGroup => member().is_some(),
        When::ListedInGroup => member().is_some_and(|member| member.listed),
        When::Polling => member().is_some_and(|member| member.polling),
        When::NotPolling => member().is_some_and(|member| !member.polling),
        When::GroupIsEmpty => groups.iter().any(|group| group.name == name && group.state == Some("Empty")),
        When::InDynamicQuorum => quorum.is_some_and(|quorum| quorum.dynamic) && quorum_member().is_some(),
        When::Voter => quorum_member().is_some_and(|member| member.is_voter),
        When::NotVoter => quorum_member().is_some_and(|member| !member.is_voter),
    }
}

fn is_broker(board: &Board, name: &str) -> bool {
    board.brokers.iter().any(|broker| broker.node == name)
}

/// `None` if the board has no such process.
pub fn process_state(board: &Board, name: &str) -> Option<ProcessState> {
    let brokers = board.brokers.iter().map(|broker| (&broker.node, Some(broker.state)));
    let controllers = board.controllers.iter().map(|controller| (&controller.node, Some(controller.state)));
    let producers = board.producers.iter().map(|producer| (&producer.node, producer.state));
    let consumers = board.consumers.iter().map(|consumer| (&consumer.node, consumer.state));
    let (_, state) = brokers.chain(controllers).chain(producers).chain(consumers).find(|(node, _)| *node == name)?;
    // A client has a state only while it is down or paused.
    Some(state.unwrap_or(ProcessState::Running))
}
