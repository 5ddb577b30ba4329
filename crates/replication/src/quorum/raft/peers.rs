//! A member's connections to the controllers: one request at a time on each, a time-out for it, and a back-off after
//! a failure.
//!
//! Source: RequestManager, KafkaRaftManager.buildNetworkClient.

use super::RaftContext;
use crate::base::id::{ControllerId, CorrelationId, NodeId};
use crate::base::map::Map;
use crate::base::raft::RaftTimer;
use crate::base::time::{Millis, SimTime};
use crate::message::{Connection, Purpose, Request};

/// The wait before reconnecting. It doubles with each failure, up to `RECONNECT_MAX`.
const RECONNECT: Millis = Millis(50);
const RECONNECT_MAX: Millis = Millis(500);

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) struct Peers {
    peers: Map<ControllerId, Peer>,
    next_correlation: u64,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
struct Peer {
    state: State,
    /// Failures since its last response.
    failures: u32,
}

/// The peer's timer runs in every state but `Ready`.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
enum State {
    #[default]
    Ready,
    /// A request is in flight. After a change of role its response is not wanted, but it still occupies the connection.
    Awaiting {
        correlation: CorrelationId,
        is_wanted: bool,
    },
    BackingOff,
}

impl Peers {
    /// Correlation ids start at the current time in µs, so that they differ from those used before a restart.
    pub fn new(at: SimTime) -> Self {
        Peers { peers: Map::new(), next_correlation: at.0 }
    }

    pub fn is_ready(&self, id: ControllerId) -> bool {
        self.peers.get(&id).is_none_or(|peer| peer.state == State::Ready)
    }

    pub fn awaits_any(&self) -> bool {
        self.peers.values().any(|peer| matches!(peer.state, State::Awaiting { is_wanted: true, .. }))
    }

    /// Sends the request if the peer is ready. Returns whether it was sent.
    pub fn maybe_send(&mut self, id: ControllerId, request: Request, context: &mut RaftContext<'_>) -> bool {
        if !self.is_ready(id) {
            return false;
        }
        self.next_correlation += 1;
        let correlation = CorrelationId(self.next_correlation);
        self.peers.entry(id).or_default().state = State::Awaiting { correlation, is_wanted: true };
        context.out.send(context.node, NodeId::Controller(id), Purpose::Metadata, correlation, request);
        context.set_timer(RaftTimer::Peer(id), context.config.quorum_request_timeout);
        true
    }

    /// Frees the connection if this response is the awaited one. Returns false if the caller should ignore it.
    pub fn handle_response(
        &mut self,
        id: ControllerId,
        correlation: CorrelationId,
        context: &mut RaftContext<'_>,
    ) -> bool {
        let peer = self.peers.entry(id).or_default();
        match peer.state {
            State::Awaiting { correlation: awaited, is_wanted } if awaited == correlation => {
                *peer = Peer::default();
                context.cancel_timer(RaftTimer::Peer(id));
                is_wanted
            }
            _ => false,
        }
    }

    /// Returns whether a wanted request failed.
    pub fn disconnected(&mut self, id: ControllerId, context: &mut RaftContext<'_>) -> bool {
        let State::Awaiting { is_wanted, .. } = self.peers.entry(id).or_default().state else { return false };
        self.back_off(id, context);
        is_wanted
    }

    /// Returns whether a wanted request timed out.
    pub fn timer_fired(&mut self, id: ControllerId, context: &mut RaftContext<'_>) -> bool {
        let peer = self.peers.entry(id).or_default();
        if peer.state == State::BackingOff {
            peer.state = State::Ready;
            return false;
        }
        context.out.disconnect(Connection {
            from: context.node,
            to: NodeId::Controller(id),
            purpose: Purpose::Metadata,
        });
        self.disconnected(id, context)
    }

    pub fn back_off(&mut self, id: ControllerId, context: &mut RaftContext<'_>) {
        let peer = self.peers.entry(id).or_default();
        let wait = doubled(RECONNECT, peer.failures).min(RECONNECT_MAX).max(context.config.quorum_retry_backoff);
        *peer = Peer { state: State::BackingOff, failures: peer.failures + 1 };
        context.set_timer(RaftTimer::Peer(id), wait);
    }

    /// Called on a change of role: responses to earlier requests are dropped. That keeps a late pre-vote from counting
    /// as a vote.
    pub fn ignore_outstanding(&mut self) {
        for peer in self.peers.values_mut() {
            if let State::Awaiting { is_wanted, .. } = &mut peer.state {
                *is_wanted = false;
            }
        }
    }
}

/// `wait`, at least 1 ms, doubled `times` times, but at most 16 times so that it cannot overflow.
pub(super) fn doubled(wait: Millis, times: u32) -> Millis {
    Millis(wait.0.max(1) << times.min(16))
}
