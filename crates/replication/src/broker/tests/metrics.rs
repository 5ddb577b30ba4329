//! Tests of a broker's JMX metrics.

use crate::base::error_code::ErrorCode;
use crate::broker::harness::*;

fn metric(harness: &BrokerHarness, name: &str) -> i64 {
    let metrics = harness.broker.metrics(&harness.disk);
    metrics.iter().find(|metric| metric.name == name).expect("it is reported").value
}

#[test]
fn a_partition_is_under_replicated_while_an_assigned_replica_is_not_in_the_isr() {
    let mut harness = BrokerHarness::leader(Leading { leader_epoch: 5, isr: &[1, 2], settings: &[] });
    assert_eq!(metric(&harness, "UnderReplicatedPartitions"), 1);
    harness.partition(State {
        replicas: &[1, 2, 3],
        isr: &[1, 2, 3],
        leader: Some(1),
        leader_epoch: 5,
        partition_epoch: 2,
    });
    assert_eq!(metric(&harness, "UnderReplicatedPartitions"), 0);
}

#[test]
fn only_the_leader_of_a_partition_reports_its_isr() {
    let mut harness = BrokerHarness::leader(Leading { leader_epoch: 5, isr: &[1, 2], settings: &[] });
    harness.partition_numbered(
        1,
        State { replicas: &[2, 1, 3], isr: &[2], leader: Some(2), leader_epoch: 0, partition_epoch: 0 },
    );
    let counts = |harness: &BrokerHarness| {
        [
            "LeaderCount",
            "PartitionCount",
            "UnderReplicatedPartitions",
            "UnderMinIsrPartitionCount",
            "AtMinIsrPartitionCount",
        ]
        .map(|name| metric(harness, name))
    };
    assert_eq!(counts(&harness), [1, 2, 1, 0, 0]);
    harness.topic_config("min.insync.replicas", "2");
    assert_eq!(counts(&harness), [1, 2, 1, 0, 1]);
    harness.topic_config("min.insync.replicas", "3");
    assert_eq!(counts(&harness), [1, 2, 1, 1, 0]);
    harness.partition(State { replicas: &[1, 2, 3], isr: &[2], leader: Some(2), leader_epoch: 6, partition_epoch: 2 });
    assert_eq!(counts(&harness), [0, 2, 0, 0, 0]);
}

/// A change of the ISR counts when the controller's response confirms it, and a rejection counts as failed.
#[test]
fn isr_changes_are_counted_when_they_are_confirmed() {
    let meters = |harness: &BrokerHarness| {
        ["IsrShrinksPerSec", "IsrExpandsPerSec", "FailedIsrUpdatesPerSec"].map(|name| metric(harness, name))
    };
    let mut harness = BrokerHarness::leader(Leading { leader_epoch: 5, isr: &[1, 2, 3], settings: &[] });
    harness.wait(31_000);
    harness.append(1);
    harness.shrink_check();
    assert_eq!(harness.proposed_isr(), Some(vec![1]));
    assert_eq!(meters(&harness), [0, 0, 0]);
    harness.alter_partition(IsrResponse { error: ErrorCode::None, partition_epoch: 2 });
    assert_eq!(meters(&harness), [1, 0, 0]);
    harness.fetch(follower(2).at_offset(11));
    harness.alter_partition(IsrResponse { error: ErrorCode::InvalidUpdateVersion, partition_epoch: 2 });
    assert_eq!(meters(&harness), [1, 0, 1]);
}

/// MaxLag counts from the leader's high watermark in the last response, so it may be 0 while records are not copied
/// yet.
#[test]
fn the_lag_of_a_follower_is_measured_against_the_high_watermark() {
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
            high_watermark: 5,
            batches: vec![batch(Stored { base_offset: 0, records: 2, leader_epoch: 0 })],
        }),
    );
    assert_eq!(metric(&harness, "MaxLag"), 3);
    harness.respond_to_fetch(2, fetched_partition(Fetched { high_watermark: 2, batches: Vec::new() }));
    assert_eq!(metric(&harness, "MaxLag"), 0);
}

#[test]
fn parked_requests_are_counted_while_they_wait_and_when_their_time_is_over() {
    let mut harness = BrokerHarness::leader(Leading { leader_epoch: 5, isr: &[1, 2, 3], settings: &[] });
    harness.park(follower(2).at_offset(10).waits(1));
    harness.park(consumer(0).waits(1));
    let sizes: Vec<i64> = harness
        .broker
        .metrics(&harness.disk)
        .iter()
        .filter(|metric| metric.name == "PurgatorySize")
        .map(|metric| metric.value)
        .collect();
    // Produce, fetch.
    assert_eq!(sizes, [0, 2]);
    harness.run(600);
    let expired: Vec<i64> = harness
        .broker
        .metrics(&harness.disk)
        .iter()
        .filter(|metric| metric.name == "ExpiresPerSec")
        .map(|metric| metric.value)
        .collect();
    // Produce, follower fetch, consumer fetch.
    assert_eq!(expired, [0, 1, 1]);
}
