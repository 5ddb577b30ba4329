//! Tests of follower fetching (KIP-392): the replica that a leader redirects a consumer to.

use std::sync::Arc;

use crate::base::config::Isolation;
use crate::base::epoch::BrokerEpoch;
use crate::base::id::BrokerId;
use crate::base::id::IncarnationId;
use crate::broker::harness::*;
use crate::log::metadata_record::MetadataRecord;
use crate::message::fetch::Reader;

fn in_rack(broker: i32, rack: &str) -> MetadataRecord {
    MetadataRecord::RegisterBroker {
        directories: vec![Default::default()],
        broker: BrokerId(broker),
        incarnation: IncarnationId(1),
        broker_epoch: BrokerEpoch(100 + i64::from(broker)),
        rack: Some(rack.into()),
        fenced: false,
        in_controlled_shutdown: false,
    }
}

/// The broker to which a consumer of this rack that fetches at offset 1 is redirected, if any, and how many batches it
/// gets.
fn redirect_for(harness: &mut BrokerHarness, rack: &str, min_bytes: i32) -> (Option<i32>, usize) {
    let mut fetch = consumer(1).waits(min_bytes);
    fetch.reader = Reader::Consumer { isolation: Isolation::ReadUncommitted, rack: Some(Arc::from(rack)) };
    let response = harness.fetch(fetch);
    (response.preferred_read_replica.map(|broker| broker.0), response.records.len())
}

/// A leader with four records. Follower 2 is in rack a at offset 2; followers 3 and 4 are in rack b at offsets 3 and 4.
fn leader_with_racks(isr: &[i32], settings: &[(&str, &str)]) -> BrokerHarness {
    let mut harness = BrokerHarness::new(settings);
    harness.metadata(vec![in_rack(2, "a"), in_rack(3, "b"), in_rack(4, "b")]);
    harness.partition(State { replicas: &[1, 2, 3, 4], isr, leader: Some(1), leader_epoch: 0, partition_epoch: 0 });
    (0..4).for_each(|_| harness.append(1));
    for (broker, offset) in [(2, 2), (4, 4), (3, 3)] {
        harness.fetch(follower(broker).at_offset(offset));
    }
    harness
}

const RACK_AWARE_SETTINGS: &[(&str, &str)] =
    &[("broker.rack", "a"), ("replica.selector.class", "org.apache.kafka.common.replica.RackAwareReplicaSelector")];

#[test]
fn a_consumer_is_sent_to_the_replica_in_its_rack_that_is_furthest_ahead() {
    let mut harness = leader_with_racks(&[1, 2, 3, 4], RACK_AWARE_SETTINGS);
    assert_eq!(redirect_for(&mut harness, "b", 1), (Some(4), 0));
    // The leader serves the consumer itself if the rack has no replica (c), or is the leader's own (a).
    assert_eq!(redirect_for(&mut harness, "c", 1), (None, 1));
    assert_eq!(redirect_for(&mut harness, "a", 1), (None, 1));
}

#[test]
fn only_members_of_the_isr_are_candidates() {
    assert_eq!(redirect_for(&mut leader_with_racks(&[1, 2, 3], RACK_AWARE_SETTINGS), "b", 1), (Some(3), 0));
    assert_eq!(redirect_for(&mut leader_with_racks(&[1, 2], RACK_AWARE_SETTINGS), "b", 1), (None, 1));
}

#[test]
fn a_redirect_is_answered_without_parking() {
    let unreachable_min_bytes = 1 << 30;
    assert_eq!(
        redirect_for(&mut leader_with_racks(&[1, 2, 3, 4], RACK_AWARE_SETTINGS), "b", unreachable_min_bytes),
        (Some(4), 0)
    );
}

#[test]
fn without_a_selector_everybody_reads_from_the_leader() {
    assert_eq!(redirect_for(&mut leader_with_racks(&[1, 2, 3, 4], &[]), "b", 1), (None, 1));
}
