//! How a broker joins the cluster, stays in it and leaves.
//!
//! In STARTING a broker registers and reads the metadata log up to its own registration. In RECOVERY it waits until its
//! logs are loaded, and asks to be unfenced. It is then RUNNING. In PENDING_CONTROLLED_SHUTDOWN it asks the controller
//! to move its leaderships, and exits when the controller agrees. At most one request to the controller is in flight.
//!
//! Simplified: the port opens when the broker asks to be unfenced. Kafka opens it once the controller has agreed.
//!
//! Source: BrokerLifecycleManager, BrokerServer.startup, BrokerServer.shutdown, NodeToControllerChannelManager.

use super::{Broker, Context};
use crate::base::config::NodeConfig;
use crate::base::epoch::BrokerEpoch;
use crate::base::error_code::ErrorCode;
use crate::base::id::CorrelationId;
use crate::base::id::IncarnationId;
use crate::base::time::{Millis, SimTime};
use crate::base::timer::Timer;
use crate::message::broker_lifecycle::{
    BrokerHeartbeatRequest, BrokerHeartbeatResponse, BrokerRegistrationRequest, BrokerRegistrationResponse,
};
use crate::message::{Purpose, Request};
use crate::outbox::Delay;

/// The heartbeat delay while a starting broker catches up with the metadata. Source: BrokerLifecycleManager.
const CATCH_UP_HEARTBEAT: Millis = Millis(10);
/// Heartbeat delay after the first response in controlled shutdown.
/// Source: BrokerLifecycleManager.
const FIRST_SHUTDOWN_HEARTBEAT: Millis = Millis(50);
/// How long a stopping broker waits for the controller. Source: KafkaRaftServer.shutdown.
const CONTROLLED_SHUTDOWN_TIMEOUT: Millis = Millis(300_000);
/// A broker that lost its connection to the controller tries again after this. Source: NodeToControllerRequestThread.
pub const RECONNECT: Millis = Millis(100);
/// `controller.socket.timeout.ms`: the longest wait for any response of the controller.
pub(super) const SOCKET_TIMEOUT: Millis = Millis(30_000);
pub(super) const SOCKET_TIMEOUT_SETTING: &str = "controller.socket.timeout.ms";

/// How long a broker waits for the response to a heartbeat or a registration, and the setting that says so.
pub(super) fn heartbeat_timeout(config: &NodeConfig) -> (Millis, &'static str) {
    config.rules.version.heartbeat_timeout(config.broker()).min((SOCKET_TIMEOUT, SOCKET_TIMEOUT_SETTING))
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum BrokerState {
    Starting,
    Recovery,
    Running,
    PendingControlledShutdown,
    ShuttingDown,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Lifecycle {
    pub state: BrokerState,
    pub incarnation: IncarnationId,
    /// `None` until registered.
    pub broker_epoch: Option<BrokerEpoch>,
    /// The epoch of the last run, from its clean-shutdown marker; unknown (-1) without one.
    pub previous_broker_epoch: BrokerEpoch,
    /// The port is open.
    pub accepts_requests: bool,
    /// A shutdown has begun, so replicas that leave the ISR stop fetching.
    pub in_controlled_shutdown: bool,
    in_flight: Option<InFlight>,
    /// The next request goes out as soon as the one in flight gets its response.
    send_next_immediately: bool,
    got_controlled_shutdown_response: bool,
    /// How many requests have failed since the last one that succeeded.
    failures: u32,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
struct InFlight {
    /// `None` while the connection is lost and the request waits to be sent again.
    correlation: Option<CorrelationId>,
    /// When it was first sent; it is given up after `KafkaVersion::heartbeat_timeout`.
    since: SimTime,
}

impl Lifecycle {
    pub fn new(incarnation: IncarnationId, previous_broker_epoch: BrokerEpoch) -> Self {
        Lifecycle {
            state: BrokerState::Starting,
            incarnation,
            broker_epoch: None,
            previous_broker_epoch,
            accepts_requests: false,
            in_controlled_shutdown: false,
            in_flight: None,
            send_next_immediately: false,
            got_controlled_shutdown_response: false,
            failures: 0,
        }
    }

    /// Whether this is the id of the registration or heartbeat in flight.
    pub(super) fn awaits(&self, correlation: CorrelationId) -> bool {
        self.in_flight.is_some_and(|in_flight| in_flight.correlation == Some(correlation))
    }
}

impl Broker {
    /// Registers, or sends a heartbeat once registered. Source: BrokerLifecycleManager.CommunicationEvent.
    pub(super) fn send_lifecycle_request(&mut self, context: &mut Context<'_>) {
        if self.lifecycle.in_flight.is_some_and(|in_flight| in_flight.correlation.is_some()) {
            self.lifecycle.send_next_immediately = true;
            return;
        }
        let request = match self.heartbeat() {
            Some(heartbeat) => Request::BrokerHeartbeat(heartbeat),
            None => Request::BrokerRegistration(BrokerRegistrationRequest {
                broker: self.id,
                incarnation: self.lifecycle.incarnation,
                rack: context.config.broker().rack.as_deref().map(Into::into),
                previous_broker_epoch: self.lifecycle.previous_broker_epoch,
                directories: self.dirs.online(context.disk),
            }),
        };
        let correlation = self.send_to_controller(context, Purpose::Heartbeat, request);
        self.dirs.reported = self.dirs.offline.len() as u32;
        let since = self.lifecycle.in_flight.map_or(context.at, |in_flight| in_flight.since);
        self.lifecycle.in_flight = Some(InFlight { correlation: Some(correlation), since });
        let (timeout, _) = heartbeat_timeout(context.config);
        context.out.set_timer(Timer::RequestTimeout(correlation), timeout);
    }

    /// The heartbeat that the broker would send now. `None` until it is registered.
    pub fn heartbeat(&self) -> Option<BrokerHeartbeatRequest> {
        Some(BrokerHeartbeatRequest {
            broker: self.id,
            broker_epoch: self.lifecycle.broker_epoch?,
            current_metadata_offset: self.metadata.image.end_offset - 1,
            want_fence: !self.lifecycle.accepts_requests,
            want_shut_down: self.lifecycle.state == BrokerState::PendingControlledShutdown,
            offline_directories: self.dirs.offline.keys().copied().collect(),
        })
    }

    pub(super) fn handle_registration_response(
        &mut self,
        context: &mut Context<'_>,
        correlation: CorrelationId,
        response: &BrokerRegistrationResponse,
    ) {
        if !self.take_in_flight(context, correlation) {
            return;
        }
        if response.error.is_error() {
            return self.schedule_after_failure(context);
        }
        self.lifecycle.failures = 0;
        self.lifecycle.broker_epoch = Some(response.broker_epoch);
        context.out.cancel_timer(Timer::InitialRegistration);
        self.send_lifecycle_request(context);
    }

    pub(super) fn handle_heartbeat_response(
        &mut self,
        context: &mut Context<'_>,
        correlation: CorrelationId,
        response: &BrokerHeartbeatResponse,
    ) {
        if !self.take_in_flight(context, correlation) {
            return;
        }
        let interval = context.config.broker().heartbeat_interval;
        if response.error != ErrorCode::None {
            return self.schedule_after_failure(context);
        }
        self.lifecycle.failures = 0;
        self.acknowledge_directory_failures(context);
        match self.lifecycle.state {
            BrokerState::Starting => {
                if response.is_caught_up {
                    self.lifecycle.state = BrokerState::Recovery;
                    // `published` means that the logs are loaded. That usually happens before this response.
                    if self.metadata.published {
                        self.schedule_directory_assignment(context);
                    } else {
                        self.start_loading_logs(context);
                    }
                    if self.lifecycle.state == BrokerState::ShuttingDown {
                        return;
                    }
                    self.lifecycle.accepts_requests = self.metadata.published;
                    self.lifecycle.send_next_immediately = true;
                }
                self.schedule_heartbeat(context, CATCH_UP_HEARTBEAT);
            }
            BrokerState::Recovery => {
                if !response.is_fenced {
                    self.lifecycle.state = BrokerState::Running;
                }
                self.schedule_heartbeat(context, interval);
            }
            BrokerState::Running => self.schedule_heartbeat(context, interval),
            BrokerState::PendingControlledShutdown => {
                if response.should_shut_down {
                    return self.shut_down(context);
                }
                let is_first_response = !self.lifecycle.got_controlled_shutdown_response;
                self.lifecycle.got_controlled_shutdown_response = true;
                self.schedule_heartbeat(context, if is_first_response { FIRST_SHUTDOWN_HEARTBEAT } else { interval });
            }
            BrokerState::ShuttingDown => {}
        }
    }

    /// Clears the request in flight if this is its response, and returns whether it is.
    fn take_in_flight(&mut self, context: &mut Context<'_>, correlation: CorrelationId) -> bool {
        let is_in_flight = self.lifecycle.awaits(correlation);
        if is_in_flight {
            self.lifecycle.in_flight = None;
            context.out.cancel_timer(Timer::RequestTimeout(correlation));
        }
        is_in_flight
    }

    /// Schedules the next request after a whole back-off, even if a shutdown has begun meanwhile.
    /// Source: BrokerLifecycleManager.scheduleNextCommunicationAfterFailure.
    fn schedule_after_failure(&mut self, context: &mut Context<'_>) {
        self.lifecycle.send_next_immediately = false;
        let backoff = context.config.rules.version.heartbeat_backoff(context.config.broker(), self.lifecycle.failures);
        self.lifecycle.failures = self.lifecycle.failures.saturating_add(1);
        self.schedule_heartbeat(context, backoff);
    }

    fn schedule_heartbeat(&mut self, context: &mut Context<'_>, delay: Millis) {
        if std::mem::take(&mut self.lifecycle.send_next_immediately) {
            context.out.cancel_timer(Timer::BrokerHeartbeat);
            return self.send_lifecycle_request(context);
        }
        context.out.set_timer(Timer::BrokerHeartbeat, Delay::from(delay));
    }

    /// After a lost connection, schedules the request to be sent again. A request whose time is over is abandoned
    /// instead, and counts as failed.
    /// Source: NodeToControllerRequestThread.handleResponse.
    pub(super) fn lifecycle_disconnected(&mut self, context: &mut Context<'_>) {
        let Some(in_flight) = &mut self.lifecycle.in_flight else {
            return;
        };
        let Some(correlation) = in_flight.correlation.take() else {
            return;
        };
        context.out.cancel_timer(Timer::RequestTimeout(correlation));
        let (timeout, _) = context.config.rules.version.heartbeat_timeout(context.config.broker());
        if context.at.since(in_flight.since) >= timeout.micros() {
            self.lifecycle.in_flight = None;
            return self.schedule_after_failure(context);
        }
        context.out.set_timer(Timer::BrokerHeartbeat, RECONNECT);
    }

    /// SIGTERM. Source: BrokerServer.shutdown, BrokerLifecycleManager.beginControlledShutdown.
    pub(super) fn begin_controlled_shutdown(&mut self, context: &mut Context<'_>) {
        self.lifecycle.in_controlled_shutdown = true;
        match self.lifecycle.state {
            BrokerState::Running => {
                self.lifecycle.state = BrokerState::PendingControlledShutdown;
                context.out.set_timer(Timer::ControlledShutdown, CONTROLLED_SHUTDOWN_TIMEOUT);
                context.out.cancel_timer(Timer::BrokerHeartbeat);
                self.send_lifecycle_request(context);
            }
            BrokerState::PendingControlledShutdown => {}
            _ => self.shut_down(context),
        }
    }

    /// Closes the logs cleanly and exits. Source: BrokerServer.shutdown, LogManager.shutdown.
    pub(super) fn shut_down(&mut self, context: &mut Context<'_>) {
        self.lifecycle.state = BrokerState::ShuttingDown;
        self.close_logs(context.disk);
        context.out.exit();
    }
}
