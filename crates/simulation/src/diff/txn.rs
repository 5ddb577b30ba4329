//! Turns what processes report about transactions into `Change`s, the events that the page and a story's output show.

use replication::base::id::NodeId;
use replication::base::txn::{TxnCause, TxnError, TxnEvent};

use crate::observe::Change;

/// The change for a report of `actor`, the process that acted in the step. Returns `None` for a report that only the
/// invariants need.
pub(super) fn change(event: &TxnEvent, actor: Option<NodeId>) -> Option<Change> {
    Some(match event.clone() {
        TxnEvent::FirstRecord(_) | TxnEvent::Ended { .. } => return None,
        TxnEvent::CallEnded { producer, method, thrown } => Change::TxnCallEnded {
            producer,
            method: method.into(),
            exception: thrown.map(|thrown| thrown.class().into()),
            error: thrown.and_then(TxnError::cause).map(|code| code.name().into()),
        },
        TxnEvent::StateChanged { transactional_id, state, producer, cause } => Change::TxnStateChanged {
            broker: actor?.broker()?,
            id: transactional_id,
            state: state.name().into(),
            epoch: producer.epoch.into(),
            expired: cause == TxnCause::TimedOut,
            fenced: cause == TxnCause::Fenced,
        },
        TxnEvent::MarkersResumed { transactional_id, state, .. } => {
            Change::TxnMarkersResumed { broker: actor?.broker()?, id: transactional_id, state: state.name().into() }
        }
        TxnEvent::MarkerWritten { partition, offset, committed } => {
            Change::TxnMarkerWritten { partition, offset, committed }
        }
        TxnEvent::NotVerified { transactional_id, partition, error } => {
            Change::TxnNotVerified { broker: actor?.broker()?, id: transactional_id, partition, error }
        }
    })
}
