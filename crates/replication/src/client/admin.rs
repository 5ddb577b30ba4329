//! The admin client, which sends admin calls and the raw requests of stories. It connects on demand and keeps no
//! metadata.
//!
//! An admin call is InitProducerId, or a request that brokers forward to the controller, such as CreateTopics. After a
//! lost connection, or no response within `request.timeout.ms`, it is sent again until `default.api.timeout.ms` is
//! over.
//!
//! Any other request that a story addresses to one process is raw. It shows exactly that process's response, so it
//! is never repeated: in both cases it ends with `Answer::Disconnected`.
//!
//! Source: NetworkClient.handleTimedOutRequests, KafkaAdminClient.Call.fail.

use crate::base::config::{Acks, ConfigResource, NodeConfig};
use crate::base::id::{BrokerId, ClientId, CorrelationId, NodeId};
use crate::base::map::Map;
use crate::base::time::{Millis, SimTime};
use crate::base::timer::Timer;
use crate::input::Input;
use crate::message::admin::AlterConfigsRequest;
use crate::message::application::{Answer, Command, Completion};
use crate::message::{Body, Connection, Purpose, Request, Response};
use crate::outbox::{Delay, Outbox};

/// `request.timeout.ms` of an admin client. Source: AdminClientConfig.
pub const REQUEST_TIMEOUT: Millis = Millis(30_000);
/// `default.api.timeout.ms`.
pub const API_TIMEOUT: Millis = Millis(60_000);
/// `retry.backoff.ms` and `retry.backoff.max.ms`.
const RETRY_BACKOFF: Millis = Millis(100);
const RETRY_BACKOFF_MAX: Millis = Millis(1_000);

/// An admin call in progress, with its retry state.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct Call {
    to: NodeId,
    request: Request,
    deadline: SimTime,
    /// The wait before the next retry, which doubles each time.
    backoff: Millis,
}

impl Call {
    /// Shortens a wait so that it ends at the deadline.
    fn capped_at_deadline(&self, wait: Millis, at: SimTime) -> Delay {
        Delay::Exactly(wait.micros().min(self.deadline.since(at)))
    }
}

/// A request that has no response yet.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct OpenRequest {
    pub to: NodeId,
    /// Chosen by the application, and returned to it with the response.
    pub tag: u32,
    pub sent_at: SimTime,
    /// The setting that decides when it times out.
    pub timeout_setting: &'static str,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Admin {
    id: ClientId,
    next_correlation: u64,
    open: Map<CorrelationId, OpenRequest>,
    /// The admin calls in progress, by their tag.
    calls: Map<u32, Call>,
    /// The bootstrap brokers. A call that failed at one of them is tried at the next.
    bootstrap: Vec<BrokerId>,
}

impl Admin {
    pub fn start(
        id: ClientId,
        bootstrap: Vec<BrokerId>,
        _at: SimTime,
        _config: &NodeConfig,
        _out: &mut Outbox,
    ) -> Self {
        Admin { id, bootstrap, next_correlation: 0, open: Map::new(), calls: Map::new() }
    }

    /// Requests whose response has not come, in the order sent.
    pub fn open_requests(&self) -> impl Iterator<Item = &OpenRequest> {
        self.open.values()
    }

    pub fn open_request(&self, correlation: CorrelationId) -> Option<&OpenRequest> {
        self.open.get(&correlation)
    }

    pub fn handle(&mut self, at: SimTime, _config: &NodeConfig, input: Input<'_>, out: &mut Outbox) {
        match input {
            Input::Command(Command::Request { to, request, tag }) => {
                let to = required_broker(request).map_or(*to, NodeId::Broker);
                if request.is_forwarded() || matches!(**request, Request::InitProducerId(_)) {
                    let call =
                        Call { to, request: (**request).clone(), deadline: at + API_TIMEOUT, backoff: RETRY_BACKOFF };
                    self.calls.insert(*tag, call);
                }
                self.send(to, request, *tag, at, out);
            }
            Input::Timer(Timer::AdminRetry(tag)) => {
                match self.calls.get(&tag).filter(|call| at < call.deadline).cloned() {
                    Some(call) => self.send(call.to, &call.request, tag, at, out),
                    None => self.retry_or_fail(tag, at, out),
                }
            }
            Input::Message(envelope) => {
                if let Body::Response(response) = &envelope.body
                    && let Some(open) = self.open.remove(&envelope.correlation)
                {
                    out.cancel_timer(Timer::RequestTimeout(envelope.correlation));
                    // Fencing a producer takes a second request, once its transaction is aborted.
                    if matches!(response, Response::InitProducerId(initialized) if initialized.error.is_retriable()) {
                        return self.retry_or_fail(open.tag, at, out);
                    }
                    self.calls.remove(&open.tag);
                    let answer = Answer::Response(Box::new(response.clone()));
                    out.complete(Completion::Answered { tag: open.tag, answer });
                }
            }
            Input::Timer(Timer::RequestTimeout(correlation)) => {
                if let Some(open) = self.open.get(&correlation) {
                    let connection = self.connection_to(open.to);
                    out.disconnect(connection);
                    self.fail_requests_on(connection, at, out);
                }
            }
            Input::Disconnected(connection) => self.fail_requests_on(connection, at, out),
            Input::Stop => out.exit(),
            _ => {}
        }
    }

    fn send(&mut self, to: NodeId, request: &Request, tag: u32, at: SimTime, out: &mut Outbox) {
        let correlation = CorrelationId(self.next_correlation);
        self.next_correlation += 1;
        let connection = self.connection_to(to);
        out.send(connection.from, to, connection.purpose, correlation, request.clone());
        if matches!(request, Request::Produce(produce) if produce.acks == Acks::None) {
            let answer = Answer::NotExpected;
            out.complete(Completion::Answered { tag, answer });
            return;
        }
        let timeout = match (self.calls.get(&tag), request) {
            // A forwarded call whose broker stays silent is not sent again: its one attempt lasts until the deadline.
            // Source: observed on 4.3.1.
            (Some(call), _) if request.is_forwarded() && to.broker().is_some() => {
                call.capped_at_deadline(API_TIMEOUT, at)
            }
            (Some(call), _) => call.capped_at_deadline(REQUEST_TIMEOUT, at),
            // DeleteRecords has its own timeout at the broker, so wait longer than that.
            (None, Request::DeleteRecords(delete)) => Millis(delete.timeout.0.saturating_add(REQUEST_TIMEOUT.0)).into(),
            (None, _) => REQUEST_TIMEOUT.into(),
        };
        out.set_timer(Timer::RequestTimeout(correlation), timeout);
        let ends_call = self.calls.get(&tag).is_some_and(|call| timeout == Delay::Exactly(call.deadline.since(at)));
        let timeout_setting = if ends_call { "default.api.timeout.ms" } else { "request.timeout.ms" };
        self.open.insert(correlation, OpenRequest { to, tag, sent_at: at, timeout_setting });
    }

    /// Retries or fails every unanswered request on this connection, oldest first.
    fn fail_requests_on(&mut self, connection: Connection, at: SimTime, out: &mut Outbox) {
        let lost = self.open.iter().filter(|(_, open)| open.to == connection.to);
        for (correlation, tag) in lost.map(|(correlation, open)| (*correlation, open.tag)).collect::<Vec<_>>() {
            self.open.remove(&correlation);
            out.cancel_timer(Timer::RequestTimeout(correlation));
            self.retry_or_fail(tag, at, out);
        }
    }

    /// Handles an attempt without a response. A call with time left is retried after a back-off; anything else fails.
    fn retry_or_fail(&mut self, tag: u32, at: SimTime, out: &mut Outbox) {
        if let Some(call) = self.calls.get_mut(&tag).filter(|call| at < call.deadline) {
            out.set_timer(Timer::AdminRetry(tag), call.capped_at_deadline(call.backoff, at));
            if let NodeId::Broker(failed) = &mut call.to
                && required_broker(&call.request).is_none()
            {
                // Try the bootstrap broker with the next higher id, wrapping around to the lowest.
                let next = self.bootstrap.iter().map(|&id| (id <= *failed, id)).min();
                *failed = next.map_or(*failed, |(_, id)| id);
            }
            call.backoff = Millis(call.backoff.0 * 2).min(RETRY_BACKOFF_MAX);
        } else {
            self.calls.remove(&tag);
            out.complete(Completion::Answered { tag, answer: Answer::Disconnected });
        }
    }

    fn connection_to(&self, to: NodeId) -> Connection {
        Connection { from: NodeId::Client(self.id), to, purpose: Purpose::Client }
    }
}

/// The settings of a single broker can be changed only through that broker, so the call times out while it is down.
/// Source: KafkaAdminClient.nodeFor; KAFKA-13392.
fn required_broker(request: &Request) -> Option<BrokerId> {
    match request {
        Request::AlterConfigs(AlterConfigsRequest { resource: ConfigResource::Broker(broker), .. }) => Some(*broker),
        _ => None,
    }
}
