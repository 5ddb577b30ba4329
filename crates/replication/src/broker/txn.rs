//! A broker's two roles in transactions.
//!
//! As leader of a partition of `__transaction_state` it coordinates the `transactional.id`s that hash to it. As leader
//! of any partition it asks the coordinator before it lets a transaction write there.
//!
//! | file | Kafka |
//! | --- | --- |
//! | `requests.rs`, `transition.rs` | TransactionCoordinator, TransactionMetadata |
//! | `state_log.rs` | TransactionStateManager |
//! | `markers.rs` | TransactionMarkerChannelManager |
//! | `verification.rs` | AddPartitionsToTxnManager, ReplicaManager.handleProduceAppend |

mod markers;
mod requests;
mod state_log;
pub mod transition;
#[cfg(test)]
mod transition_tests;
mod verification;

use std::sync::Arc;

pub use self::markers::SentMarkers;
pub use self::state_log::{Key, Write};
use self::transition::TxnEntry;
pub use self::verification::UnverifiedRequest;
use super::coordinator::WriteId;
use super::delayed::Requester;
use super::{Broker, Context};
use crate::base::id::{BrokerId, CorrelationId, NodeId};
use crate::base::map::Map;
use crate::base::txn::{TxnEvent, TxnTimer};
use crate::base::why::Why;
use crate::message::{Api, Connection, Purpose, Request};

/// A broker's transaction state, created on first use.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Transactions {
    /// The `transactional.id`s that this broker coordinates.
    pub entries: Map<Key, TxnEntry>,
    /// Records of `__transaction_state` that wait for replication.
    pub writes: Map<WriteId, Write>,
    /// The unanswered WriteTxnMarkers request to each broker.
    pub sent_markers: Map<BrokerId, SentMarkers>,
    /// Requests held until a coordinator confirms that their partitions belong to the transaction, by the number in
    /// their `TxnTimer::Verification`.
    pub unverified: Map<u32, UnverifiedRequest>,
    /// `TxnTimer::AbortTimedOut` is running.
    checks_timeouts: bool,
    /// `TxnTimer::MarkerRetry` is running.
    retries_markers: bool,
}

impl Transactions {
    /// The API of the request on this connection that waits for replication or verification, if there is one.
    pub fn held_api(&self, connection: Connection) -> Option<Api> {
        let is_on_connection = |requester: &Requester| requester.connection == connection && !requester.lost;
        let mut writing = self.writes.values().filter_map(|write| write.asked.as_ref());
        let writing = writing.find(|(requester, _)| is_on_connection(requester)).map(|(_, asked)| asked.api());
        writing.or_else(|| {
            self.unverified.values().find(|held| is_on_connection(&held.requester)).map(|held| held.request.api())
        })
    }
}

impl Broker {
    fn txn_mut(&mut self) -> &mut Transactions {
        Arc::make_mut(self.txn.get_or_insert_default())
    }

    /// Whether every commit or abort bumps the producer epoch, as it does from `transaction.version` 2 on.
    fn bumps_epochs(&self) -> bool {
        self.metadata.image.transaction_version() >= 2
    }

    pub(super) fn handle_txn_timer(&mut self, context: &mut Context<'_>, timer: TxnTimer) {
        match timer {
            TxnTimer::AbortTimedOut => self.abort_timed_out_transactions(context),
            TxnTimer::MarkerRetry => self.retry_markers(context),
            TxnTimer::MarkerTimeout(to) => {
                context.out.disconnect(self.to_broker(to, Purpose::TxnMarkers));
                self.markers_lost(context, to);
            }
            TxnTimer::Verification(key) => self.verification_timer_fired(context, key),
            // Only a producer sets these.
            TxnTimer::RequestRetry | TxnTimer::MaxBlock => {}
        }
    }

    pub(super) fn handle_txn_disconnect(&mut self, context: &mut Context<'_>, connection: Connection) {
        // The first two arms are for connections that this broker opened to another. If it leads to itself, the broker
        // closed it and has already dealt with what it sent; only the receiving end is left to do.
        match (connection.to.broker().filter(|to| *to != self.id), connection.purpose) {
            (Some(to), Purpose::TxnMarkers) => self.markers_lost(context, to),
            (Some(to), Purpose::TxnVerification) => self.verifications_lost(context, to),
            _ => {
                let txn = self.txn_mut();
                // Requests that came over this connection can no longer get a response.
                let writing =
                    txn.writes.values_mut().filter_map(|write| write.asked.as_mut().map(|(requester, _)| requester));
                for requester in writing.chain(txn.unverified.values_mut().map(|held| &mut held.requester)) {
                    requester.lost |= requester.connection == connection;
                }
            }
        }
    }

    /// This broker's connection to broker `to`. As in Kafka, a broker reaches even itself over a connection.
    pub fn to_broker(&self, to: BrokerId, purpose: Purpose) -> Connection {
        Connection { from: NodeId::Broker(self.id), to: NodeId::Broker(to), purpose }
    }

    fn send_to_broker(
        &mut self,
        context: &mut Context<'_>,
        to: BrokerId,
        purpose: Purpose,
        request: Request,
    ) -> CorrelationId {
        let correlation = self.next_correlation();
        context.out.send(NodeId::Broker(self.id), NodeId::Broker(to), purpose, correlation, request);
        correlation
    }
}

/// Records a transaction event, to explain the current step to the user.
pub(super) fn report(context: &mut Context<'_>, event: TxnEvent) {
    context.out.explain(Why::Txn(Box::new(event)));
}
