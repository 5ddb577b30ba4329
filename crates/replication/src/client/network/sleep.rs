//! When Java's producer notices that a request has timed out.
//!
//! Its sender looks for timeouts only when `poll()` returns: after a response, a new batch or a timer of its own, or
//! else after `request.timeout.ms`. Each of these restarts the sleep, so a request can wait twice that long. Even a lone
//! request is noticed a little late, so a broker's own `REQUEST_TIMED_OUT` usually arrives first.
//!
//! Only the oldest request of a connection has a timer, because its timeout fails the others too. That timer is always
//! set for when the sender will notice, unless something wakes it before then.
//!
//! Source: NetworkClient.poll, handleTimedOutRequests; InFlightRequests.hasExpiredRequest; observed on 4.3.1.

use super::{ConnectionState, NetworkClient};
use crate::base::time::{Micros, Millis, SimTime};
use crate::base::timer::Timer;
use crate::outbox::{Delay, Outbox};

/// Linux lets a sleep overrun by 0.1%, up to 100 ms. Java's own rounding to milliseconds adds a little to a short one.
pub fn longest_sleep(request_timeout: Millis) -> Micros {
    let length = request_timeout.micros().0;
    Micros(length + (length / 1_000).clamp(2_000, 100_000))
}

impl<A> NetworkClient<A> {
    /// Whether a sender that woke at `woke_at` has found a request to be late. Java compares whole milliseconds with `>`.
    pub fn has_late_request(&self, woke_at: SimTime, timeout: Millis) -> bool {
        let ready = self.connections.values().filter(|it| it.state == ConnectionState::Ready);
        ready.filter_map(|it| it.in_flight.first()).any(|request| request.sent_at + timeout + Millis(1) <= woke_at)
    }

    /// Sets each connection's timer for its timeout, or for `next_look` if that is later.
    pub fn time_requests(&mut self, next_look: SimTime, at: SimTime, timeout: Millis, out: &mut Outbox) {
        let ready = self.connections.values_mut().filter(|it| it.state == ConnectionState::Ready);
        for request in ready.filter_map(|it| it.in_flight.first_mut()) {
            let due = (request.sent_at + timeout).max(next_look).max(at);
            if request.noticed_at.replace(due) != Some(due) {
                out.set_timer(Timer::RequestTimeout(request.correlation), Delay::Exactly(due.since(at)));
            }
        }
    }
}
