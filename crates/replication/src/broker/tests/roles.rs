//! Tests of becoming leader or follower, and of leader epochs. LEO is the log end offset, HW the high watermark.

use crate::base::error_code::ErrorCode;
use crate::base::id::{BrokerId, NodeId};
use crate::base::offset::Offset;
use crate::broker::harness::*;
use crate::message::Purpose;

#[test]
fn a_leader_notes_its_epoch_before_any_record() {
    let mut harness = BrokerHarness::with_log(log(LogShape { epoch_starts: &[(0, 0), (5, 2)], end_offset: 4 }));
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(1), leader_epoch: 8, partition_epoch: 1 });
    assert_eq!(harness.epochs(), [(0, 0), (5, 2), (8, 4)]);
}

#[test]
fn the_same_leader_epoch_resets_nothing() {
    let mut harness = BrokerHarness::new(&[]);
    harness.partition(State { replicas: &[1, 2], isr: &[1], leader: Some(1), leader_epoch: 8, partition_epoch: 1 });
    harness.append(2);
    harness.fetch(follower(2).at_offset(0));
    harness.partition(State { replicas: &[1, 2], isr: &[1], leader: Some(1), leader_epoch: 8, partition_epoch: 2 });
    assert_eq!((harness.led().epoch_start_offset, harness.epochs()), (Offset(0), vec![(8, 0)]));
    assert_eq!(harness.remote(2).log_end_offset, 0);
    assert_eq!(harness.replica().partition_epoch.0, 2);
}

#[test]
fn older_metadata_is_ignored() {
    for leader in [1, 2] {
        let mut harness = BrokerHarness::new(&[]);
        harness.partition(State {
            replicas: &[1, 2, 3],
            isr: &[1, 2],
            leader: Some(leader),
            leader_epoch: 3,
            partition_epoch: 5,
        });
        let before = harness.replica().clone();
        // Names the other broker as leader, but partition epoch 4 is older than 5.
        harness.partition(State {
            replicas: &[1, 2],
            isr: &[1],
            leader: Some(3 - leader),
            leader_epoch: 4,
            partition_epoch: 4,
        });
        assert_eq!(*harness.replica(), before);
    }
}

#[test]
fn fetching_restarts_only_with_a_new_leader_epoch() {
    let mut harness = BrokerHarness::new(&[]);
    harness.partition(State {
        replicas: &[1, 2, 3],
        isr: &[1, 2, 3],
        leader: Some(2),
        leader_epoch: 0,
        partition_epoch: 0,
    });
    harness.respond_to_fetch(
        2,
        fetched_partition(Fetched {
            high_watermark: 0,
            batches: vec![batch(Stored { base_offset: 0, records: 2, leader_epoch: 0 })],
        }),
    );
    let last_fetch_correlation = |harness: &BrokerHarness| {
        harness.last_requests.get(&(NodeId::Broker(BrokerId(2)), Purpose::Fetch)).map(|a| a.0)
    };
    let before = last_fetch_correlation(&harness);
    harness.partition(State {
        replicas: &[1, 2, 3],
        isr: &[1, 2],
        leader: Some(2),
        leader_epoch: 0,
        partition_epoch: 1,
    });
    assert_eq!(last_fetch_correlation(&harness), before);
    assert_eq!(harness.broker.fetchers[&BrokerId(2)].state(id(0)).map(|s| s.lag), Some(Some(0)));
    harness.partition(State {
        replicas: &[1, 2, 3],
        isr: &[1, 2],
        leader: Some(2),
        leader_epoch: 1,
        partition_epoch: 2,
    });
    let restarted_state = harness.broker.fetchers[&BrokerId(2)].state(id(0)).expect("a fetch state");
    assert_eq!(
        (restarted_state.current_leader_epoch.0, restarted_state.fetch_offset, restarted_state.lag),
        (1, Offset(2), None)
    );
    harness.partition(State {
        replicas: &[1, 2, 3],
        isr: &[1, 3],
        leader: Some(3),
        leader_epoch: 2,
        partition_epoch: 3,
    });
    assert!(!harness.broker.fetchers.contains_key(&BrokerId(2)));
    assert!(harness.disconnected(), "the idle fetcher gives up its parked fetch");
    assert_eq!(harness.asked_of(3), Some(Asked { offset: 2, leader_epoch: 2, last_fetched_epoch: Some(0) }));
}

#[test]
fn a_follower_remembers_no_replicas_and_a_new_leader_none_of_its_former_ones() {
    let mut harness = BrokerHarness::new(&[]);
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(1), leader_epoch: 0, partition_epoch: 0 });
    harness.fetch(follower(2).at_offset(0));
    assert_eq!(harness.remote(2).log_end_offset, 0);
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(2), leader_epoch: 1, partition_epoch: 1 });
    assert!(harness.replica().as_leader().is_none());
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(1), leader_epoch: 2, partition_epoch: 2 });
    assert_eq!(harness.remote(2), Remote { log_end_offset: -1, last_caught_up: Some(0) });
}

#[test]
fn a_reelected_leader_keeps_its_follower_state() {
    let mut harness = BrokerHarness::new(&[]);
    harness.partition(State {
        replicas: &[1, 2, 3],
        isr: &[1, 2, 3],
        leader: Some(1),
        leader_epoch: 0,
        partition_epoch: 0,
    });
    harness.append(1);
    harness.fetch(follower(2).at_offset(1));
    harness.wait(100);
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(1), leader_epoch: 1, partition_epoch: 1 });
    assert_eq!(harness.remote(2), Remote { log_end_offset: 1, last_caught_up: Some(100) });
    assert_eq!(harness.led().remote_replicas.len(), 1);
    assert_eq!(harness.epochs(), [(0, 0), (1, 1)]);
}

#[test]
fn a_stopping_broker_stops_fetching_once_it_has_left_the_isr() {
    let mut harness = BrokerHarness::new(&[]);
    harness.partition(State {
        replicas: &[1, 2, 3],
        isr: &[1, 2],
        leader: Some(2),
        leader_epoch: 0,
        partition_epoch: 0,
    });
    harness.partition_numbered(
        1,
        State { replicas: &[1, 3], isr: &[1], leader: Some(1), leader_epoch: 0, partition_epoch: 0 },
    );
    harness.partition_numbered(
        2,
        State { replicas: &[1, 3], isr: &[3], leader: Some(3), leader_epoch: 0, partition_epoch: 0 },
    );
    harness.input(crate::input::Input::Stop);
    harness.metadata(vec![
        registration(
            0,
            State { replicas: &[1, 2, 3], isr: &[2], leader: Some(2), leader_epoch: 1, partition_epoch: 1 },
        ),
        registration(1, State { replicas: &[1, 3], isr: &[], leader: None, leader_epoch: 1, partition_epoch: 1 }),
    ]);
    let epoch = |harness: &BrokerHarness, n| harness.broker.partitions[&id(n)].leader_epoch.0;
    assert_eq!((epoch(&harness, 0), epoch(&harness, 1), epoch(&harness, 2)), (1, 1, 0));
    assert!(!harness.broker.fetchers.contains_key(&BrokerId(2)));
    assert!(harness.broker.fetchers[&BrokerId(3)].state(id(2)).is_some());
}

#[test]
fn without_a_leader_nothing_is_fetched_and_the_epoch_is_known() {
    let mut harness = BrokerHarness::new(&[]);
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(2), leader_epoch: 0, partition_epoch: 0 });
    harness.partition(State { replicas: &[1, 2], isr: &[], leader: None, leader_epoch: 1, partition_epoch: 1 });
    assert!(harness.broker.fetchers.is_empty());
    assert_eq!((harness.replica().leader_epoch.0, harness.replica().leader()), (1, None));
    assert_eq!(harness.fetch(consumer(0).epoch(0)).error, ErrorCode::FencedLeaderEpoch);
}

/// As in the real cluster's run of the story a_new_leader_with_an_older_high_watermark.
/// The new leader has three records and HW 1; follower 3 has HW 3.
#[test]
fn a_new_leader_with_an_older_high_watermark_hides_its_end_until_its_followers_have_fetched() {
    let mut harness = BrokerHarness::new(&[]);
    harness.partition(State {
        replicas: &[1, 2, 3],
        isr: &[1, 2, 3],
        leader: Some(2),
        leader_epoch: 0,
        partition_epoch: 0,
    });
    harness.respond_to_fetch(
        2,
        fetched_partition(Fetched {
            high_watermark: 1,
            batches: vec![batch(Stored { base_offset: 0, records: 3, leader_epoch: 0 })],
        }),
    );
    assert_eq!((harness.log_end_offset(), harness.high_watermark()), (3, 1));
    harness.metadata(vec![
        registered(Registered { broker: 2, epoch: 102, fenced: true, in_controlled_shutdown: false }),
        registration(
            0,
            State { replicas: &[1, 2, 3], isr: &[1, 3], leader: Some(1), leader_epoch: 1, partition_epoch: 1 },
        ),
    ]);
    assert_eq!((harness.high_watermark(), harness.epochs()), (1, vec![(0, 0), (1, 3)]));
    let latest = crate::message::list_offsets::OffsetSpec::Latest;
    assert_eq!(harness.list_offset(consumer(0).reader, latest, None).0, ErrorCode::OffsetNotAvailable);
    let parked = harness.park(follower(3).at_offset(3).epoch(1).last_epoch(0).waits(1));
    assert_eq!(harness.high_watermark(), 3);
    assert_eq!(harness.list_offset(consumer(0).reader, latest, None), (ErrorCode::None, 3));
    harness.run(500);
    assert_eq!(harness.fetched(parked).map(|response| response.high_watermark), Some(Offset(3)));
}

#[test]
fn removing_a_partition_completes_its_parked_requests_and_deletes_its_log() {
    let mut harness = BrokerHarness::new(&[]);
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(1), leader_epoch: 0, partition_epoch: 0 });
    let (produce, _) = harness.produce(Produce { partition: 0, records: 1, acks: crate::base::config::Acks::All });
    let fetch = harness.park(follower(2).at_offset(0).epoch(0).waits(1 << 30));
    harness.partition(State { replicas: &[2], isr: &[2], leader: Some(2), leader_epoch: 1, partition_epoch: 1 });
    let produced = harness.produced(produce).expect("a response");
    assert_eq!((produced.error, produced.base_offset), (ErrorCode::NotLeaderOrFollower, Offset(0)));
    assert_eq!(harness.fetched(fetch).map(|a| a.error), Some(ErrorCode::NotLeaderOrFollower));
    assert!(harness.disk.log(id(0)).is_none());
    assert!(harness.broker.partitions.is_empty());
}
