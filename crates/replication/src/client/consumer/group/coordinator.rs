//! Finding the group coordinator, sending it requests over a separate connection, and handling its loss.
//!
//! Losing the coordinator does not end the membership: the consumer keeps its id, epoch and partitions, and keeps
//! reading.
//!
//! Simplified: all requests share one back-off, which has no jitter and grows only for FindCoordinator.
//!
//! Source: AbstractCoordinator.ensureCoordinatorReady, markCoordinatorUnknown; CoordinatorRequestManager.

use super::{Member, Phase, SentGroupRequest};
use crate::base::coordinator::CoordinatorType;
use crate::base::error_code::ErrorCode;
use crate::base::id::BrokerId;
use crate::base::time::Millis;
use crate::base::why::NodeNotReady;
use crate::client::consumer::SentRequest;
use crate::client::network::{LostRequests, coordinator_node};
use crate::message::coordinator::FindCoordinatorRequest;
use crate::message::{Api, Request, Response};

/// The coordinator may hold a JoinGroup for the whole rebalance time-out, so the client waits this much longer.
/// Source: AbstractCoordinator.JOIN_GROUP_TIMEOUT_LAPSE.
const JOIN_TIMEOUT_MARGIN_MS: i64 = 5_000;

impl Member<'_> {
    /// Whether a request of this API is in flight.
    pub(super) fn awaits(&self, api: Api) -> bool {
        self.client.in_flight().any(|(.., sent)| matches!(sent, SentRequest::Group(sent) if sent.api == api))
    }

    /// Looks up the coordinator if it is unknown; otherwise sends it the requests that are due.
    pub(super) fn send_requests(&mut self) {
        let is_subscribed = !matches!(self.group.phase, Phase::Unsubscribed | Phase::Failed);
        if !is_subscribed && self.assigned.is_empty() && !self.group.is_busy() {
            return;
        }
        if self.coordinator_silent_at().is_some_and(|at| at <= self.at) {
            self.forget_coordinator();
        }
        self.client.maybe_update_metadata(self.at, &self.settings, self.out);
        if self.at < self.group.retry_at {
            return;
        }
        let Some(node) = self.group.coordinator.map(coordinator_node) else { return self.look_up_coordinator() };
        if !self.needs_connection() {
            return;
        }
        match self.client.ready(node, self.at, &self.settings, self.out) {
            Ok(()) => {}
            Err(NodeNotReady::ReconnectBackoff) if self.has_unsent_background_commit() => {
                self.commit_ended(ErrorCode::NetworkException);
                return self.forget_coordinator();
            }
            Err(_) => return,
        }
        if let Some(request) = self.group.pending_leave.take() {
            self.send(node, Api::LeaveGroup, request);
        }
        let membership = if self.is_classic() { self.classic_request() } else { self.heartbeat_request() };
        for request in [self.commit_request(), membership, self.offset_fetch_request()] {
            let Some(request) = request else { continue };
            self.send(node, request.api(), request);
        }
    }

    /// Whether the connection to the coordinator must be open now. A classic member always keeps it open. With the
    /// consumer protocol (KIP-848) it is needed only when a request is due, so only then is its loss noticed.
    /// Source: CoordinatorRequestManager.handleCoordinatorDisconnect.
    fn needs_connection(&self) -> bool {
        self.is_classic()
            || self.group.pending_leave.is_some()
            || self.has_unsent_background_commit()
            || self.is_heartbeat_due()
            || self.offset_fetch_request().is_some()
    }

    /// Whether a commit waits in the background thread, which only the consumer protocol uses for commits. It fails if
    /// the connection is lost. Source: NetworkClientDelegate.checkDisconnects.
    fn has_unsent_background_commit(&self) -> bool {
        !self.is_classic() && self.group.is_committing() && !self.awaits(Api::OffsetCommit)
    }

    fn send(&mut self, node: BrokerId, api: Api, request: Request) {
        let mut settings = self.settings;
        if api == Api::JoinGroup {
            settings.request_timeout =
                settings.request_timeout.max(Millis(self.config.max_poll_interval.0 + JOIN_TIMEOUT_MARGIN_MS));
        }
        let sent = SentGroupRequest { api, generation: self.group.generation, commit_count: self.group.commit_count };
        self.client.send(node, request, SentRequest::Group(sent), self.at, &settings, self.out);
    }

    fn look_up_coordinator(&mut self) {
        if !self.awaits(Api::FindCoordinator)
            && let Some(broker) = self.client.ready_least_loaded(self.at, &self.settings, self.out)
        {
            let request = FindCoordinatorRequest { key_type: CoordinatorType::Group, key: self.group.name.clone() };
            self.send(broker, Api::FindCoordinator, Request::FindCoordinator(request));
        }
    }

    fn handle_lookup_result(&mut self, coordinator: Option<BrokerId>) {
        self.group.coordinator = coordinator;
        if coordinator.is_some() {
            self.group.failed_lookups = 0;
            self.group.classic.last_heard = self.at;
            return;
        }
        // Doubles with each failed lookup; the exponent is capped so that the shift cannot overflow.
        let backoff = Millis(self.config.retry_backoff.0.saturating_mul(1 << self.group.failed_lookups.min(20)));
        self.group.retry_at = self.at + backoff.min(self.config.retry_backoff_max);
        self.group.failed_lookups += 1;
        self.commit_found_no_coordinator();
    }

    fn back_off(&mut self) {
        self.group.retry_at = self.at + self.config.retry_backoff;
    }

    fn forget_coordinator(&mut self) {
        let Some(former) = self.group.coordinator.take() else { return };
        self.group.pending_leave = None;
        self.back_off();
        if self.is_classic()
            && let Some(lost) = self.client.close(coordinator_node(former), self.at, &self.settings, self.out)
        {
            self.handle_lost(&lost);
        }
    }

    /// Handles a lost connection, and fails the group requests that were in flight on it.
    pub(in crate::client::consumer) fn handle_lost(&mut self, lost: &LostRequests<SentRequest>) {
        let is_noticed = !lost.requests.is_empty() || self.needs_connection();
        if self.group.coordinator.map(coordinator_node) == Some(lost.broker) && is_noticed {
            if lost.requests.is_empty() && self.has_unsent_background_commit() {
                self.commit_ended(ErrorCode::NetworkException);
            }
            self.forget_coordinator();
        }
        for (_, sent) in &lost.requests {
            if let SentRequest::Group(sent) = sent {
                self.handle_error(*sent, ErrorCode::NetworkException);
            }
        }
    }

    pub(in crate::client::consumer) fn handle_response(&mut self, sent: SentGroupRequest, response: &Response) {
        let error = response.first_error();
        match response {
            Response::FindCoordinator(found) => self.handle_lookup_result(found.coordinator),
            Response::JoinGroup(joined) if error == ErrorCode::MemberIdRequired => self.group.member = joined.member,
            _ if error.is_error() => self.handle_error(sent, error),
            // An unchanged `commit_count` means that the commit which was sent is still the first in the queue.
            Response::OffsetCommit(_) if sent.commit_count == self.group.commit_count => self.commit_ended(error),
            Response::OffsetFetch(fetched) => self.start_from_committed(&fetched.offsets),
            // The member has left or was fenced since it sent the request.
            _ if sent.generation != self.group.generation || sent.api == Api::LeaveGroup => {}
            Response::ConsumerGroupHeartbeat(response) => self.handle_heartbeat_response(response),
            _ => self.handle_classic_response(response),
        }
    }

    fn handle_error(&mut self, sent: SentGroupRequest, error: ErrorCode) {
        let is_current = sent.generation == self.group.generation;
        match sent.api {
            Api::OffsetCommit if sent.commit_count == self.group.commit_count => {
                self.commit_ended(error);
                // A classic member learns from a commit what its next heartbeat would tell it.
                let is_membership_error = matches!(
                    error,
                    ErrorCode::UnknownMemberId | ErrorCode::IllegalGeneration | ErrorCode::RebalanceInProgress
                );
                if self.is_classic() && is_current && is_membership_error {
                    self.handle_membership_error(error);
                }
            }
            Api::JoinGroup | Api::SyncGroup | Api::Heartbeat | Api::ConsumerGroupHeartbeat if is_current => {
                self.handle_membership_error(error)
            }
            _ => {}
        }
        match error {
            ErrorCode::NotCoordinator | ErrorCode::CoordinatorNotAvailable => self.forget_coordinator(),
            _ if error.is_retriable() || error == ErrorCode::StaleMemberEpoch => self.back_off(),
            _ => {}
        }
    }
}
