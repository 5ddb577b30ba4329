//! What a leader remembers of one follower: how far it is, and when it was last caught up.
//!
//! A leader learns a follower's position only from its fetches. `log_end_offset` is the last fetch offset, so it can be
//! one fetch behind the follower's real log end. It decreases if the follower truncates.
//!
//! Source: Replica, ReplicaState.

use crate::base::epoch::BrokerEpoch;
use crate::base::error_code::ErrorCode;
use crate::base::id::BrokerId;
use crate::base::offset::Offset;
use crate::base::rule::{Rule, Rules};
use crate::base::time::{Millis, SimTime};
use crate::message::fetch_session::SessionId;

/// One remote replica. Offsets are -1 and times `None` until its first fetch from this leader.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Replica {
    pub broker: BrokerId,
    /// Offset of its last fetch: it has everything below.
    pub log_end_offset: Offset,
    pub log_start_offset: Offset,
    /// Where the leader's log ended at its last fetch.
    pub last_fetch_leader_log_end_offset: Offset,
    pub last_fetch_time: Option<SimTime>,
    /// The last time it had all of the leader's records. For an ISR member this starts at the time of the election.
    pub last_caught_up: Option<SimTime>,
    /// The broker epoch in its last fetch, which is -1 if that named none.
    pub broker_epoch: Option<BrokerEpoch>,
    /// The fetch session that skips this partition, as an optimisation, because nothing happens in it. Meanwhile
    /// `last_fetch_time` and `last_caught_up` stand still; `Broker::remote_replica` gives their current values.
    pub idle_in: Option<SessionId>,
}

/// The fields of a follower's fetch that the leader records.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct FollowerFetch {
    pub fetch_offset: Offset,
    pub log_start_offset: Offset,
    pub at: SimTime,
    /// The leader's log end offset before the read.
    pub leader_log_end_offset: Offset,
    pub broker_epoch: BrokerEpoch,
}

impl Replica {
    pub fn new(broker: BrokerId) -> Self {
        Replica {
            broker,
            log_end_offset: Offset::UNKNOWN,
            log_start_offset: Offset::UNKNOWN,
            last_fetch_leader_log_end_offset: Offset::UNKNOWN,
            last_fetch_time: None,
            last_caught_up: None,
            broker_epoch: None,
            idle_in: None,
        }
    }

    /// Records a fetch, or rejects it if it comes from an earlier incarnation of the broker. `registered` is the
    /// broker's epoch in the leader's metadata, if it is not fenced.
    /// Source: Replica.updateFetchStateOrThrow; KIP-903.
    pub fn update_fetch_state(
        &mut self,
        fetch: FollowerFetch,
        registered: Option<BrokerEpoch>,
        rules: &Rules,
    ) -> Result<(), ErrorCode> {
        let stale =
            fetch.broker_epoch != BrokerEpoch::UNKNOWN && registered.is_some_and(|epoch| epoch > fetch.broker_epoch);
        // A story can switch this safety rule off, to show what it prevents.
        if stale && rules.on(Rule::FetchFromCurrentIncarnation) {
            return Err(ErrorCode::NotLeaderOrFollower);
        }
        if fetch.fetch_offset >= fetch.leader_log_end_offset {
            self.last_caught_up = self.last_caught_up.max(Some(fetch.at));
        } else if fetch.fetch_offset >= self.last_fetch_leader_log_end_offset {
            // Under steady load it never reaches the end, but it has what was the end at its previous fetch.
            self.last_caught_up = self.last_caught_up.max(self.last_fetch_time);
        }
        self.log_end_offset = fetch.fetch_offset;
        self.log_start_offset = fetch.log_start_offset;
        self.last_fetch_leader_log_end_offset = self.last_fetch_leader_log_end_offset.max(fetch.leader_log_end_offset);
        self.last_fetch_time = Some(fetch.at);
        self.broker_epoch = Some(fetch.broker_epoch);
        Ok(())
    }

    /// Clears `idle_in` and updates the timestamps: every fetch up to `last_fetch` found the follower at the log end.
    pub fn wake(&mut self, last_fetch: SimTime) {
        self.idle_in = None;
        self.last_fetch_time = Some(last_fetch);
        self.last_caught_up = Some(last_fetch);
    }

    /// Resets the state for a new leader epoch. A new leader forgets the offsets; a re-elected one keeps them. A
    /// follower outside the ISR counts as never caught up, so that it does not hold back the high watermark.
    /// Source: Replica.resetReplicaState.
    pub fn reset(&mut self, at: SimTime, leader_log_end_offset: Offset, is_new_leader: bool, in_isr: bool) {
        let since = in_isr.then_some(at);
        if is_new_leader {
            *self = Replica::new(self.broker);
        } else {
            self.last_fetch_leader_log_end_offset = leader_log_end_offset;
            self.last_fetch_time = since;
        }
        self.last_caught_up = since;
    }

    /// Whether it is at the leader's log end, or was within `lag_time_max`. Source: ReplicaState.isCaughtUp.
    pub fn is_caught_up(&self, leader_log_end_offset: Offset, at: SimTime, lag_time_max: Millis) -> bool {
        self.log_end_offset == leader_log_end_offset || self.was_caught_up_within(lag_time_max, at)
    }

    pub fn was_caught_up_within(&self, lag_time_max: Millis, at: SimTime) -> bool {
        self.last_caught_up.is_some_and(|caught_up| at.since(caught_up) <= lag_time_max.micros())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ms(ms: u64) -> SimTime {
        SimTime(ms * 1_000)
    }

    fn fetch(replica: &mut Replica, at: SimTime, offset: i64, leader_end: i64) {
        let fetch = FollowerFetch {
            fetch_offset: Offset(offset),
            log_start_offset: Offset(1),
            at,
            leader_log_end_offset: Offset(leader_end),
            broker_epoch: BrokerEpoch(2),
        };
        assert_eq!(replica.update_fetch_state(fetch, Some(BrokerEpoch(2)), &Rules::default()), Ok(()));
    }

    #[test]
    fn reaching_the_end_of_the_previous_fetch_counts_as_caught_up_then() {
        let mut replica = Replica::new(BrokerId(2));
        fetch(&mut replica, ms(10), 5, 10);
        assert_eq!(replica.last_caught_up, None);
        assert_eq!(replica.last_fetch_leader_log_end_offset, Offset(10));
        fetch(&mut replica, ms(20), 10, 15);
        assert_eq!(replica.last_caught_up, Some(ms(10)));
        assert_eq!(replica.last_fetch_leader_log_end_offset, Offset(15));
        fetch(&mut replica, ms(30), 15, 15);
        assert_eq!(replica.last_caught_up, Some(ms(30)));
        assert_eq!(replica.last_fetch_leader_log_end_offset, Offset(15));
    }

    #[test]
    fn a_fetch_with_an_old_broker_epoch_is_rejected() {
        let mut replica = Replica::new(BrokerId(2));
        fetch(&mut replica, ms(10), 5, 10);
        let before = replica.clone();
        let with_epoch = |epoch| FollowerFetch {
            fetch_offset: Offset(7),
            log_start_offset: Offset(0),
            at: ms(20),
            leader_log_end_offset: Offset(10),
            broker_epoch: BrokerEpoch(epoch),
        };
        assert_eq!(
            replica.update_fetch_state(with_epoch(1), Some(BrokerEpoch(2)), &Rules::default()),
            Err(ErrorCode::NotLeaderOrFollower)
        );
        assert_eq!(replica, before);
        assert_eq!(replica.update_fetch_state(with_epoch(-1), Some(BrokerEpoch(2)), &Rules::default()), Ok(()));
        assert_eq!(replica.log_end_offset, Offset(7));
    }

    /// The follower has offsets 1 to 10, exclusive, and the leader's log ends at 11 when it is elected again.
    #[test]
    fn a_leader_elected_again_remembers_its_followers() {
        for in_isr in [true, false] {
            let mut replica = Replica::new(BrokerId(2));
            fetch(&mut replica, ms(10), 10, 10);
            replica.reset(ms(50), Offset(11), false, in_isr);
            assert_eq!((replica.log_end_offset, replica.log_start_offset), (Offset(10), Offset(1)));
            assert_eq!(replica.last_fetch_leader_log_end_offset, Offset(11));
            let expected = in_isr.then_some(ms(50));
            assert_eq!((replica.last_caught_up, replica.last_fetch_time), (expected, expected));
        }
    }

    #[test]
    fn a_new_leader_knows_nothing_of_its_followers() {
        for in_isr in [true, false] {
            let mut replica = Replica::new(BrokerId(2));
            fetch(&mut replica, ms(10), 10, 10);
            replica.reset(ms(50), Offset(11), true, in_isr);
            let mut expected = Replica::new(BrokerId(2));
            expected.last_caught_up = in_isr.then_some(ms(50));
            assert_eq!(replica, expected);
        }
    }

    /// The lag limit is 100 ms, and the leader's log ends at 20. Each fetch is a time in ms and a fetch offset.
    #[test]
    fn a_follower_is_out_of_sync_by_time_not_by_number_of_records() {
        let in_sync = |fetches: &[(u64, i64)], at| {
            let mut replica = Replica::new(BrokerId(2));
            replica.reset(ms(0), Offset(20), true, true);
            for &(when, offset) in fetches {
                fetch(&mut replica, ms(when), offset, 20);
            }
            replica.is_caught_up(Offset(20), ms(at), Millis(100))
        };
        assert!(!in_sync(&[(0, 19)], 150), "stuck one record behind");
        assert!(!in_sync(&[], 150), "never fetched");
        assert!(in_sync(&[(0, 18), (75, 19)], 75), "slow, still within the limit");
        assert!(!in_sync(&[(0, 18), (75, 19)], 150), "slow, over the limit");
        assert!(in_sync(&[(0, 18), (75, 19), (150, 20)], 150), "slow, then at the end");
        assert!(in_sync(&[(0, 20)], 150), "silent, but has everything");
    }
}
