//! Tests of consumer fetches, ListOffsets and OffsetForLeaderEpoch at a broker.
//!
//! `1 << 30` is a `min_bytes` that is never reached.

use crate::base::config::Acks;
use crate::base::epoch::LeaderEpoch;
use crate::base::error_code::ErrorCode;
use crate::base::id::NodeId;
use crate::base::offset::Offset;
use crate::broker::harness::*;
use crate::input::Input;
use crate::log::log::Log;
use crate::message::fetch::Reader;
use crate::message::list_offsets::OffsetSpec;
use crate::message::metadata::MetadataRequest;
use crate::message::offset_for_leader_epoch::{OffsetForLeaderEpochRequest, OffsetForLeaderPartition};
use crate::message::{Purpose, Request, Response};

#[test]
fn outside_the_log_is_out_of_range_and_at_its_end_is_not() {
    let mut trimmed_log = Log::starting_at(Offset(1024));
    trimmed_log.append(batch(Stored { base_offset: 1024, records: 1, leader_epoch: 0 }));
    let mut harness = BrokerHarness::with_log(trimmed_log);
    harness.partition(State { replicas: &[1], isr: &[1], leader: Some(1), leader_epoch: 1, partition_epoch: 1 });
    assert_eq!(harness.fetch(consumer(1025)).error, ErrorCode::None);
    assert_eq!(harness.fetch(consumer(0)).error, ErrorCode::OffsetOutOfRange);
    assert_eq!(harness.fetch(consumer(1026)).error, ErrorCode::OffsetOutOfRange);
}

#[test]
fn a_new_leader_withholds_the_latest_offset_until_its_epoch_start_is_committed() {
    let mut harness = BrokerHarness::new(&[]);
    harness.partition(State {
        replicas: &[1, 2, 3],
        isr: &[1, 2, 3],
        leader: Some(1),
        leader_epoch: 0,
        partition_epoch: 0,
    });
    let started = harness.at;
    // `wait` only advances the clock, so the batches are appended 10, 11 and 12 ms after `started`.
    for (delay_ms, records) in [(10, 1), (1, 1), (1, 3)] {
        harness.wait(delay_ms);
        harness.append(records);
    }
    let since = |ms: i64| OffsetSpec::Timestamp(started.as_millis() + ms);
    [2, 3].into_iter().for_each(|broker| drop(harness.fetch(follower(broker).at_offset(2))));
    assert_eq!((harness.log_end_offset(), harness.high_watermark()), (5, 2));
    harness.partition(State {
        replicas: &[1, 2, 3],
        isr: &[1, 2, 3],
        leader: Some(2),
        leader_epoch: 1,
        partition_epoch: 1,
    });
    harness.partition(State {
        replicas: &[1, 2, 3],
        isr: &[1, 2, 3],
        leader: Some(1),
        leader_epoch: 2,
        partition_epoch: 2,
    });
    let reader = || consumer(0).reader;
    assert_eq!(harness.list_offset(reader(), OffsetSpec::Latest, None).0, ErrorCode::OffsetNotAvailable);
    assert_eq!(harness.list_offset(follower(2).at_offset(0).reader, OffsetSpec::Latest, None), (ErrorCode::None, 5));
    assert_eq!(harness.list_offset(reader(), OffsetSpec::Earliest, None), (ErrorCode::None, 0));
    assert_eq!(harness.list_offset(reader(), since(11), None), (ErrorCode::None, 1));
    assert_eq!(harness.list_offset(reader(), since(100), None).0, ErrorCode::OffsetNotAvailable);
    [2, 3].into_iter().for_each(|broker| drop(harness.fetch(follower(broker).at_offset(5))));
    assert_eq!(harness.list_offset(reader(), OffsetSpec::Latest, None), (ErrorCode::None, 5));
    assert_eq!(harness.list_offset(reader(), since(100), None), (ErrorCode::None, -1));
    assert_eq!(harness.list_offset(reader(), OffsetSpec::MaxTimestamp, None), (ErrorCode::None, 2));
}

#[test]
fn only_a_debugging_reader_may_ask_a_follower() {
    let mut harness = BrokerHarness::new(&[]);
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(2), leader_epoch: 0, partition_epoch: 0 });
    for (reader, expected) in [
        (consumer(0).reader, ErrorCode::NotLeaderOrFollower),
        (follower(3).at_offset(0).reader, ErrorCode::NotLeaderOrFollower),
        (Reader::Debugging, ErrorCode::None),
    ] {
        assert_eq!(harness.list_offset(reader, OffsetSpec::Latest, None).0, expected);
    }
    harness.partition(State { replicas: &[2, 3], isr: &[2, 3], leader: Some(2), leader_epoch: 0, partition_epoch: 1 });
    assert_eq!(harness.list_offset(Reader::Debugging, OffsetSpec::Latest, None).0, ErrorCode::NotLeaderOrFollower);
}

/// A follower serves consumers up to its own high watermark.
#[test]
fn a_consumers_fetch_parked_at_a_follower_is_answered_when_replication_moves_its_high_watermark() {
    let mut harness = BrokerHarness::new(&[]);
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(2), leader_epoch: 0, partition_epoch: 0 });
    let parked = harness.park(consumer(0).waits(1));
    harness.respond_to_fetch(
        2,
        fetched_partition(Fetched {
            high_watermark: 0,
            batches: vec![batch(Stored { base_offset: 0, records: 1, leader_epoch: 0 })],
        }),
    );
    assert_eq!(harness.fetched(parked), None);
    harness.respond_to_fetch(2, fetched_partition(Fetched { high_watermark: 1, batches: Vec::new() }));
    assert_eq!(harness.fetched(parked).map(|a| a.records.len()), Some(1));
}

#[test]
fn a_consumer_beyond_the_high_watermark_is_answered_at_once_and_empty() {
    let mut harness = BrokerHarness::new(&[]);
    harness.partition(State {
        replicas: &[1, 2, 3],
        isr: &[1, 2, 3],
        leader: Some(1),
        leader_epoch: 0,
        partition_epoch: 0,
    });
    for records in [2, 1] {
        harness.append(records);
    }
    for offset in [2, 3] {
        let response = harness.fetch(consumer(offset).waits(1));
        assert_eq!((response.error, response.records.len(), response.high_watermark), (ErrorCode::None, 0, Offset(0)));
    }
    // Within the batch that begins at the high watermark it waits, as at the high watermark itself.
    for offset in [0, 1] {
        harness.park(consumer(offset).waits(1));
    }
}

#[test]
fn a_parked_fetch_waits_for_min_bytes() {
    let mut harness = BrokerHarness::new(&[]);
    harness.partition(State { replicas: &[1], isr: &[1], leader: Some(1), leader_epoch: 0, partition_epoch: 0 });
    // A `min_bytes` of 150 is not reached by one single-record batch, but is reached by two.
    let parked = harness.park(consumer(0).waits(150));
    harness.append(1);
    assert_eq!(harness.fetched(parked), None);
    harness.append(1);
    assert_eq!(harness.fetched(parked).map(|a| a.records.len()), Some(2));
}

#[test]
fn each_parked_fetch_expires_at_its_own_deadline() {
    let mut harness = BrokerHarness::new(&[]);
    harness.partition(State { replicas: &[1], isr: &[1], leader: Some(1), leader_epoch: 0, partition_epoch: 0 });
    let first = harness.park(consumer(0).waits(1 << 30));
    harness.run(200);
    let second = harness.park(consumer(0).waits(1 << 30));
    harness.run(299);
    assert_eq!(harness.fetched(first), None);
    harness.run(1);
    assert!(harness.fetched(first).is_some());
    harness.run(199);
    assert_eq!(harness.fetched(second), None);
    harness.run(1);
    assert!(harness.fetched(second).is_some());
}

#[test]
fn no_response_is_sent_on_a_lost_connection() {
    let mut harness = BrokerHarness::new(&[]);
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(1), leader_epoch: 0, partition_epoch: 0 });
    let (produce, _) = harness.produce(Produce { partition: 0, records: 1, acks: Acks::All });
    let fetch = harness.park(consumer(0).waits(1 << 30));
    let client = NodeId::Client(crate::base::id::ClientId(0));
    harness.input(Input::Disconnected(BrokerHarness::connection(client, Purpose::Client)));
    harness.fetch(follower(2).at_offset(1));
    harness.run(30_000);
    assert_eq!((harness.produced(produce), harness.fetched(fetch)), (None, None));
    assert_eq!((harness.broker.produces.iter().count(), harness.broker.fetches.iter().count()), (0, 0));
    assert_eq!(harness.high_watermark(), 1);
}

/// This behaviour was observed on real Kafka 4.3.1.
#[test]
fn only_the_leader_responds_to_offset_for_leader_epoch() {
    let ask = |leader, epoch| {
        let mut harness = BrokerHarness::with_log(log(LogShape { epoch_starts: &[(0, 0), (2, 3)], end_offset: 5 }));
        harness.partition(State {
            replicas: &[1, 2],
            isr: &[1, 2],
            leader: Some(leader),
            leader_epoch: 4,
            partition_epoch: 1,
        });
        let (_, response) = harness.request(Request::OffsetForLeaderEpoch(OffsetForLeaderEpochRequest {
            partitions: vec![OffsetForLeaderPartition {
                partition: id(0),
                current_leader_epoch: None,
                leader_epoch: LeaderEpoch(epoch),
            }],
        }));
        let Some(Response::OffsetForLeaderEpoch(response)) = response else { panic!("no response") };
        let response = &response.partitions[0];
        (response.error, response.leader_epoch.0, response.end_offset.0)
    };
    // `ask(leader, requested epoch)` gives the error, the epoch found and its end offset.
    assert_eq!(ask(1, 0), (ErrorCode::None, 0, 3));
    assert_eq!(ask(1, 3), (ErrorCode::None, 2, 5));
    assert_eq!(ask(1, 9), (ErrorCode::None, -1, -1));
    assert_eq!(ask(2, 0), (ErrorCode::NotLeaderOrFollower, -1, -1));
}

#[test]
fn metadata_shows_no_leader_that_is_fenced() {
    let mut harness = BrokerHarness::new(&[]);
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(2), leader_epoch: 3, partition_epoch: 4 });
    harness.metadata(vec![registered(Registered {
        broker: 2,
        epoch: 102,
        fenced: true,
        in_controlled_shutdown: false,
    })]);
    // Topic "t" is the harness's topic; "u" does not exist.
    let names = ["t", "u"].map(Into::into).to_vec();
    let (_, response) =
        harness.request(Request::Metadata(MetadataRequest { topics: Some(names), allow_auto_topic_creation: false }));
    let Some(Response::Metadata(response)) = response else { panic!("no response") };
    assert_eq!(response.brokers.iter().map(|b| b.0).collect::<Vec<_>>(), [1, 3, 4]);
    let partition = &response.topics[0].partitions[0];
    assert_eq!((partition.error, partition.leader), (ErrorCode::LeaderNotAvailable, None));
    assert_eq!(partition.leader_epoch, LeaderEpoch(3));
    assert_eq!(partition.offline_replicas.iter().map(|b| b.0).collect::<Vec<_>>(), [2]);
    assert_eq!(response.topics[1].error, ErrorCode::UnknownTopicOrPartition);
}

#[test]
fn the_first_batch_is_returned_even_above_the_size_limits() {
    let mut harness = BrokerHarness::new(&[]);
    harness.partition(State { replicas: &[1], isr: &[1], leader: Some(1), leader_epoch: 0, partition_epoch: 0 });
    harness.partition_numbered(
        1,
        State { replicas: &[1], isr: &[1], leader: Some(1), leader_epoch: 0, partition_epoch: 0 },
    );
    for n in 0..2 {
        harness.produce(Produce { partition: n, records: 3, acks: Acks::Leader });
    }
    let (_, response) = harness.request(Request::Fetch(crate::message::fetch::FetchRequest {
        reader: consumer(0).reader,
        max_wait: crate::base::time::Millis(0),
        min_bytes: 1,
        max_bytes: 1,
        session: Default::default(),
        forgotten: Vec::new(),
        partitions: (0..2)
            .map(|n| crate::message::fetch::FetchPartition {
                partition: id(n),
                fetch_offset: Offset(0),
                current_leader_epoch: None,
                last_fetched_epoch: None,
                log_start_offset: Offset(-1),
                partition_max_bytes: 1,
            })
            .collect(),
    }));
    let Some(Response::Fetch(response)) = response else { panic!("no response") };
    assert_eq!(response.partitions.iter().map(|p| p.records.len()).collect::<Vec<_>>(), [1, 0]);
}
