//! Broker sessions: the time of the last heartbeat of each broker incarnation.
//!
//! Entries are keyed by broker id and broker epoch, so the heartbeats of an old incarnation do not keep a new one
//! alive. Every heartbeat refreshes its entry, even one that is then rejected. An entry is removed only when it
//! expires, also after a clean shutdown, which is why a quick restart is rejected for a while.
//!
//! Differs: expired entries are removed in the order of broker ids; Kafka uses the arbitrary order of a hash map.
//! After a pause, the waiting heartbeats are read before the overdue check; in Kafka the two race.
//!
//! Source: BrokerHeartbeatTracker; KIP-631, KAFKA-18062.

use crate::base::epoch::BrokerEpoch;
use crate::base::id::BrokerId;
use crate::base::map::Map;
use crate::base::time::{Micros, Millis, SimTime};

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct BrokerHeartbeatTracker {
    last_contacts: Map<(BrokerId, BrokerEpoch), SimTime>,
}

impl BrokerHeartbeatTracker {
    /// Source: BrokerHeartbeatTracker.touch.
    pub fn touch(&mut self, broker: BrokerId, epoch: BrokerEpoch, at: SimTime) {
        self.last_contacts.insert((broker, epoch), at);
    }

    pub fn last_contact(&self, broker: BrokerId, epoch: BrokerEpoch) -> Option<SimTime> {
        self.last_contacts.get(&(broker, epoch)).copied()
    }

    /// Whether the last heartbeat is within the session time-out.
    /// Source: BrokerHeartbeatTracker.hasValidSession.
    pub fn has_valid_session(&self, broker: BrokerId, epoch: BrokerEpoch, at: SimTime, session: Millis) -> bool {
        self.last_contact(broker, epoch).is_some_and(|last| !is_expired(last, at, session))
    }

    /// How long it takes until a session expires, if no heartbeat comes. One that begins later does not expire sooner.
    pub fn time_to_next_expiry(&self, at: SimTime, session: Millis) -> Micros {
        let oldest = self.last_contacts.values().min().copied().unwrap_or(at);
        (oldest + session + Micros(1)).max(at).since(at)
    }

    /// Removes one entry whose session is over, and returns it with its last contact.
    /// Source: BrokerHeartbeatTracker.maybeRemoveExpired.
    pub fn maybe_remove_expired(&mut self, at: SimTime, session: Millis) -> Option<(BrokerId, BrokerEpoch, SimTime)> {
        let ((broker, epoch), last) = self
            .last_contacts
            .iter()
            .find(|(_, last)| is_expired(**last, at, session))
            .map(|(key, last)| (*key, *last))?;
        self.last_contacts.remove(&(broker, epoch));
        Some((broker, epoch, last))
    }
}

/// A session expires only when more than its full length has passed. Source: BrokerHeartbeatTracker.isExpired.
fn is_expired(last_contact: SimTime, at: SimTime, session: Millis) -> bool {
    last_contact + session < at
}

#[cfg(test)]
mod tests {
    use super::*;

    const SESSION: Millis = Millis(10);

    /// A tracker that heard from each of these (broker, broker epoch) at 50,000 µs.
    fn tracker_with(brokers: &[(i32, i64)]) -> BrokerHeartbeatTracker {
        let mut tracker = BrokerHeartbeatTracker::default();
        for (broker, epoch) in brokers {
            tracker.touch(BrokerId(*broker), BrokerEpoch(*epoch), SimTime(50_000));
        }
        tracker
    }

    #[test]
    fn a_session_is_over_only_after_its_whole_length() {
        // Each case: µs since the last contact, and whether the session has expired.
        let cases = [(0, false), (1, false), (10_000, false), (10_001, true)];
        for (since, expected) in cases {
            assert_eq!(is_expired(SimTime(50_000), SimTime(50_000 + since), SESSION), expected, "{since}");
        }
        assert!(!is_expired(SimTime(50_000), SimTime(49_000), SESSION));
    }

    #[test]
    fn expired_entries_go_one_at_a_time() {
        // As Kafka's BrokerHeartbeatTrackerTest.testMaybeRemoveExpiredWithAllExpired.
        let mut tracker = tracker_with(&[(0, 1), (1, 2), (2, 3)]);
        let later = SimTime(61_000);
        let mut remove_expired = || tracker.maybe_remove_expired(later, SESSION).map(|(broker, ..)| broker.0);
        assert_eq!(
            [remove_expired(), remove_expired(), remove_expired(), remove_expired()],
            [Some(0), Some(1), Some(2), None]
        );
    }

    #[test]
    fn a_session_belongs_to_one_broker_epoch() {
        // As Kafka's testHasValidSessionIsFalseForUnknownBrokerEpoch.
        let tracker = tracker_with(&[(2, 200)]);
        let valid = |epoch| tracker.has_valid_session(BrokerId(2), BrokerEpoch(epoch), SimTime(51_000), SESSION);
        assert_eq!((valid(200), valid(100)), (true, false));
    }
}
