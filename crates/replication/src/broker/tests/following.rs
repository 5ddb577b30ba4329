//! Tests of follower fetches, log divergence and truncation. LEO is the log end offset and HW the high watermark; `3@2`
//! means that leader epoch 3 starts at offset 2.
//!
//! A recording is the saved result of a story on a real Kafka, in `extras/conformance/lab/recordings`.

use std::sync::Arc;

use crate::base::config::TopicConfig;
use crate::base::epoch::LeaderEpoch;
use crate::base::error_code::ErrorCode;
use crate::base::id::{BrokerId, NodeId};
use crate::base::offset::Offset;
use crate::base::rule::Rules;
use crate::broker::harness::*;
use crate::input::Input;
use crate::log::disk::Disk;
use crate::log::leader_epoch_cache::{EpochEndOffset, LeaderEpochCache};
use crate::log::log::Log;
use crate::log::producer_state_manager::NOTHING_EXPIRES;
use crate::log::record_batch::RecordBatch;
use crate::message::fetch::FetchedPartition;
use crate::message::{Connection, Purpose};
use crate::partition::Partition;

/// A leader in epoch 10 with epochs 0@0, 3@2, 4@8, 7@13, 9@14 and LEO 17.
fn leader_with_epochs() -> BrokerHarness {
    let mut harness = BrokerHarness::with_log(log(LogShape {
        epoch_starts: &[(0, 0), (3, 2), (4, 8), (7, 13), (9, 14)],
        end_offset: 17,
    }));
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(1), leader_epoch: 10, partition_epoch: 1 });
    harness
}

struct FetchAt {
    last_fetched_epoch: i32,
    offset: i64,
}

/// The diverging epoch and its end offset, if any, in the leader's response to a follower that fetches at this offset
/// with this last fetched epoch.
fn diverging_epoch_for(
    harness: &mut BrokerHarness,
    FetchAt { last_fetched_epoch: last_epoch, offset }: FetchAt,
) -> Result<Option<(i32, i64)>, ErrorCode> {
    let response = harness.fetch(follower(2).at_offset(offset).epoch(10).last_epoch(last_epoch));
    if response.error.is_error() {
        return Err(response.error);
    }
    let diverging = response.diverging_epoch.map(|end| (end.epoch.0, end.end_offset.0));
    assert!(diverging.is_none() || response.records.is_empty());
    Ok(diverging)
}

#[test]
fn a_leader_returns_the_diverging_epoch() {
    let mut harness = leader_with_epochs();
    for (last_epoch, offset, expected) in [
        (2, 5, Some((0, 2))),
        (0, 4, Some((0, 2))),
        (6, 6, Some((4, 13))),
        (5, 9, Some((4, 13))),
        (10, 18, Some((10, 17))),
        (0, 2, None),
        (7, 14, None),
        (9, 17, None),
        (10, 17, None),
    ] {
        assert_eq!(
            diverging_epoch_for(&mut harness, FetchAt { last_fetched_epoch: last_epoch, offset }),
            Ok(expected),
            "epoch {last_epoch} at {offset}"
        );
    }
    assert_eq!(
        diverging_epoch_for(&mut harness, FetchAt { last_fetched_epoch: 11, offset: 5 }),
        Err(ErrorCode::OffsetOutOfRange)
    );
}

#[test]
fn below_the_log_start_is_out_of_range_even_when_diverging() {
    let mut harness = leader_with_epochs();
    harness.disk.log_mut(id(0)).unwrap().maybe_increment_log_start_offset(Offset(5));
    assert_eq!(diverging_epoch_for(&mut harness, FetchAt { last_fetched_epoch: 2, offset: 8 }), Ok(Some((2, 5))));
    assert_eq!(diverging_epoch_for(&mut harness, FetchAt { last_fetched_epoch: 0, offset: 5 }), Ok(None));
    assert_eq!(diverging_epoch_for(&mut harness, FetchAt { last_fetched_epoch: 3, offset: 5 }), Ok(None));
    assert_eq!(
        diverging_epoch_for(&mut harness, FetchAt { last_fetched_epoch: 0, offset: 0 }),
        Err(ErrorCode::OffsetOutOfRange)
    );
    harness.disk.log_mut(id(0)).unwrap().maybe_increment_log_start_offset(Offset(10));
    assert_eq!(
        diverging_epoch_for(&mut harness, FetchAt { last_fetched_epoch: 5, offset: 6 }),
        Err(ErrorCode::OffsetOutOfRange)
    );
    assert_eq!(
        diverging_epoch_for(&mut harness, FetchAt { last_fetched_epoch: 3, offset: 6 }),
        Err(ErrorCode::OffsetOutOfRange)
    );
}

#[test]
fn the_epoch_is_checked_before_leadership() {
    use ErrorCode::*;
    for (leader, expected) in [
        (1, [None, None, FencedLeaderEpoch, UnknownLeaderEpoch]),
        (2, [NotLeaderOrFollower, NotLeaderOrFollower, FencedLeaderEpoch, UnknownLeaderEpoch]),
    ] {
        let mut harness = BrokerHarness::new(&[]);
        harness.partition(State {
            replicas: &[1, 2],
            isr: &[1, 2],
            leader: Some(leader),
            leader_epoch: 5,
            partition_epoch: 1,
        });
        for (epoch, expected) in [Some(5), Option::None, Some(4), Some(6)].into_iter().zip(expected) {
            let mut fetch = follower(2).at_offset(0);
            fetch.epoch = epoch;
            let reader = fetch.reader.clone();
            assert_eq!(harness.fetch(fetch).error, expected, "leader {leader}, epoch {epoch:?}");
            let latest = crate::message::list_offsets::OffsetSpec::Latest;
            assert_eq!(harness.list_offset(reader, latest, epoch).0, expected);
        }
    }
}

#[test]
fn a_replica_the_leader_does_not_know_yet_tries_again() {
    let mut harness = BrokerHarness::new(&[]);
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(1), leader_epoch: 0, partition_epoch: 0 });
    assert_eq!(harness.fetch(follower(3).at_offset(0).epoch(0)).error, ErrorCode::UnknownLeaderEpoch);
    assert_eq!(harness.fetch(follower(3).at_offset(0)).error, ErrorCode::NotLeaderOrFollower);
    harness.partition(State {
        replicas: &[1, 2, 3],
        isr: &[1, 2],
        leader: Some(1),
        leader_epoch: 0,
        partition_epoch: 1,
    });
    assert_eq!(harness.fetch(follower(3).at_offset(0).epoch(0)).error, ErrorCode::None);
}

#[test]
fn a_rejected_fetch_leaves_no_trace_at_the_leader() {
    let mut harness = BrokerHarness::leader(Leading { leader_epoch: 5, isr: &[1, 2], settings: &[] });
    harness.fetch(follower(2).at_offset(0).epoch(5));
    assert_eq!(harness.fetch(follower(2).at_offset(4).epoch(4)).error, ErrorCode::FencedLeaderEpoch);
    assert_eq!(harness.fetch(follower(2).at_offset(11).epoch(5)).error, ErrorCode::OffsetOutOfRange);
    assert_eq!(harness.fetch(follower(2).at_offset(5).epoch(5).last_epoch(3)).error, ErrorCode::None);
    assert_eq!(harness.remote(2).log_end_offset, 0, "nor does a diverging one");
}

#[test]
fn a_parked_fetch_is_answered_when_it_can_no_longer_be_served() {
    let mut harness = BrokerHarness::leader(Leading { leader_epoch: 5, isr: &[1, 2], settings: &[] });
    let parked = harness.park(follower(2).at_offset(10).epoch(5).last_epoch(4).waits(1 << 30));
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(2), leader_epoch: 6, partition_epoch: 2 });
    assert_eq!(harness.fetched(parked).map(|a| a.error), Some(ErrorCode::FencedLeaderEpoch));
}

/// A follower of 2 in this epoch, on this log.
fn following(epoch: i32, log: Log) -> BrokerHarness {
    let mut harness = BrokerHarness::with_log(log);
    harness.partition(State {
        replicas: &[1, 2],
        isr: &[1, 2],
        leader: Some(2),
        leader_epoch: epoch,
        partition_epoch: 1,
    });
    harness
}

fn refused(error: ErrorCode) -> FetchedPartition {
    FetchedPartition { error, ..fetched_partition(Fetched { high_watermark: -1, batches: Vec::new() }) }
}

struct Diverging {
    epoch: i32,
    end_offset: i64,
    high_watermark: i64,
}

/// A leader's response that reports a divergence: `epoch` ends at `end_offset` in its log.
fn diverging(Diverging { epoch, end_offset: end, high_watermark }: Diverging) -> FetchedPartition {
    FetchedPartition {
        diverging_epoch: Some(EpochEndOffset { epoch: LeaderEpoch(epoch), end_offset: Offset(end) }),
        ..fetched_partition(Fetched { high_watermark, batches: Vec::new() })
    }
}

/// Responds to the follower's fetches from this leader's log until the follower has caught up. Returns how many
/// responses that took.
fn follow_to_the_end(harness: &mut BrokerHarness, leader: &Log, high_watermark: i64) -> u32 {
    for rounds in 0..20 {
        let Asked { offset, last_fetched_epoch: last_epoch, .. } = harness.asked_of(2).expect("a fetch");
        let end = last_epoch.map(|epoch| {
            leader.epochs.end_offset_for(LeaderEpoch(epoch), leader.log_end_offset()).expect("a known epoch")
        });
        let divergence = end.filter(|end| Some(end.epoch.0) < last_epoch || end.end_offset.0 < offset);
        if offset == leader.log_end_offset().0 && divergence.is_none() {
            harness.respond_to_fetch(2, fetched_partition(Fetched { high_watermark, batches: Vec::new() }));
            return rounds;
        }
        harness.respond_to_fetch(
            2,
            match divergence {
                Some(end) => diverging(Diverging { epoch: end.epoch.0, end_offset: end.end_offset.0, high_watermark }),
                None => fetched_partition(Fetched {
                    high_watermark,
                    batches: leader.read(Offset(offset), leader.log_end_offset(), 1 << 20, true).0,
                }),
            },
        );
    }
    panic!("the follower does not come to the end");
}

fn same_records(a: &Log, b: &Log) -> bool {
    a.batches().eq(b.batches())
}

#[test]
fn a_follower_copies_what_it_fetched_and_takes_the_high_watermark() {
    let mut harness = following(0, Log::default());
    assert_eq!(harness.asked_of(2), Some(Asked { offset: 0, leader_epoch: 0, last_fetched_epoch: None }));
    harness.respond_to_fetch(
        2,
        fetched_partition(Fetched {
            high_watermark: 2,
            batches: vec![batch(Stored { base_offset: 0, records: 2, leader_epoch: 0 })],
        }),
    );
    assert_eq!((harness.log_end_offset(), harness.high_watermark()), (2, 2));
    assert_eq!(
        (harness.epochs(), harness.asked_of(2)),
        (vec![(0, 0)], Some(Asked { offset: 2, leader_epoch: 0, last_fetched_epoch: Some(0) }))
    );
}

#[test]
fn the_high_watermark_of_a_follower_is_bounded_by_its_end_and_may_go_back() {
    let mut harness = following(0, log(LogShape { epoch_starts: &[(0, 0)], end_offset: 100 }));
    for (of_leader, expected) in [(99, 99), (99, 99), (100, 100), (101, 100), (40, 40)] {
        harness.respond_to_fetch(2, fetched_partition(Fetched { high_watermark: of_leader, batches: Vec::new() }));
        assert_eq!(harness.high_watermark(), expected);
    }
}

#[test]
fn a_high_watermark_is_brought_within_the_log() {
    let mut harness = following(0, Log::default());
    harness.respond_to_fetch(
        2,
        fetched_partition(Fetched {
            high_watermark: 0,
            batches: vec![batch(Stored { base_offset: 0, records: 3, leader_epoch: 0 })],
        }),
    );
    assert_eq!((harness.log_end_offset(), harness.high_watermark()), (3, 0));
    harness.respond_to_fetch(2, fetched_partition(Fetched { high_watermark: 1, batches: Vec::new() }));
    assert_eq!(harness.high_watermark(), 1);
    harness.respond_to_fetch(2, fetched_partition(Fetched { high_watermark: 5, batches: Vec::new() }));
    assert_eq!(harness.high_watermark(), 3);
}

#[test]
fn a_truncation_lowers_the_high_watermark_to_the_end_and_no_further() {
    let mut log = log(LogShape { epoch_starts: &[(0, 0)], end_offset: 6 });
    let mut partition =
        Partition::new(id(0), BrokerId(1), Offset(6), &log, TopicConfig::default().into(), Default::default());
    partition.truncate_to(&mut log, Offset(3), NOTHING_EXPIRES, &Rules::default());
    assert_eq!((partition.high_watermark, log.log_end_offset()), (Offset(3), Offset(3)));
    for offset in 3..6 {
        log.append(batch(Stored { base_offset: offset, records: 1, leader_epoch: 0 }));
    }
    assert_eq!((partition.high_watermark, log.log_end_offset()), (Offset(3), Offset(6)));
    partition.truncate_fully_and_start_at(&mut log, Offset(4));
    let ends = (log.log_start_offset(), log.log_end_offset(), partition.high_watermark);
    assert_eq!(ends, (Offset(4), Offset(4), Offset(4)));
}

#[test]
fn a_fenced_fetch_stops_replication_until_a_new_epoch() {
    let mut harness = following(0, Log::default());
    harness.respond_to_fetch(2, refused(ErrorCode::FencedLeaderEpoch));
    assert!(harness.broker.failed_partitions.contains(&id(0)));
    harness.run(10_000);
    assert!(harness.broker.fetchers[&BrokerId(2)].state(id(0)).is_none());
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(2), leader_epoch: 1, partition_epoch: 2 });
    assert!(harness.broker.failed_partitions.is_empty());
    assert_eq!(harness.asked_of(2), Some(Asked { offset: 0, leader_epoch: 1, last_fetched_epoch: None }));
}

/// The correlation id of the last request to broker 2. It changes when another is sent.
fn number_of_last_fetch(harness: &BrokerHarness) -> u64 {
    harness.last_requests[&(NodeId::Broker(BrokerId(2)), Purpose::Fetch)].0.0
}

#[test]
fn other_errors_are_tried_again_after_the_back_off() {
    for error in [ErrorCode::UnknownLeaderEpoch, ErrorCode::NotLeaderOrFollower, ErrorCode::UnknownTopicId] {
        let mut harness = following(1, Log::default());
        let first = number_of_last_fetch(&harness);
        harness.respond_to_fetch(2, refused(error));
        harness.run(999);
        assert_eq!(number_of_last_fetch(&harness), first);
        harness.run(1);
        assert_ne!(number_of_last_fetch(&harness), first);
        assert_eq!(harness.asked_of(2), Some(Asked { offset: 0, leader_epoch: 1, last_fetched_epoch: None }));
        harness.respond_to_fetch(
            2,
            fetched_partition(Fetched {
                high_watermark: 1,
                batches: vec![batch(Stored { base_offset: 0, records: 1, leader_epoch: 1 })],
            }),
        );
        assert_eq!(harness.log_end_offset(), 1);
    }
}

#[test]
fn a_divergent_tail_is_cut_before_anything_is_appended() {
    let leader = log(LogShape { epoch_starts: &[(0, 0), (2, 1), (5, 2)], end_offset: 3 });
    let mut harness = following(5, log(LogShape { epoch_starts: &[(0, 0), (2, 1), (4, 2)], end_offset: 3 }));
    harness.respond_to_fetch(2, diverging(Diverging { epoch: 2, end_offset: 2, high_watermark: 2 }));
    assert_eq!(
        (harness.log_end_offset(), harness.asked_of(2)),
        (2, Some(Asked { offset: 2, leader_epoch: 5, last_fetched_epoch: Some(2) }))
    );
    follow_to_the_end(&mut harness, &leader, 2);
    assert!(same_records(harness.log(), &leader));
    assert_eq!(harness.asked_of(2), Some(Asked { offset: 3, leader_epoch: 5, last_fetched_epoch: Some(5) }));
}

#[test]
fn truncation_goes_back_epoch_by_epoch() {
    let leader = log(LogShape { epoch_starts: &[(1, 0), (3, 1), (5, 2)], end_offset: 3 });
    let mut harness = following(5, log(LogShape { epoch_starts: &[(0, 0), (2, 1), (4, 2)], end_offset: 3 }));
    let mut ends = Vec::new();
    for (epoch, end) in [(3, 2), (1, 1), (0, 0)] {
        harness.respond_to_fetch(2, diverging(Diverging { epoch, end_offset: end, high_watermark: 2 }));
        ends.push(harness.log_end_offset());
    }
    assert_eq!(
        (ends, harness.asked_of(2)),
        (vec![2, 1, 0], Some(Asked { offset: 0, leader_epoch: 5, last_fetched_epoch: None }))
    );
    follow_to_the_end(&mut harness, &leader, 2);
    assert!(same_records(harness.log(), &leader));
    assert_eq!(harness.high_watermark(), 2);
}

#[test]
fn nothing_else_is_taken_from_a_diverging_response() {
    let leader = log(LogShape { epoch_starts: &[(0, 0), (2, 2), (5, 3)], end_offset: 5 });
    let mut harness = following(5, log(LogShape { epoch_starts: &[(0, 0), (2, 2), (4, 3)], end_offset: 6 }));
    harness.respond_to_fetch(2, fetched_partition(Fetched { high_watermark: 1, batches: Vec::new() }));
    assert_eq!(harness.high_watermark(), 1);
    harness.respond_to_fetch(2, diverging(Diverging { epoch: 2, end_offset: 3, high_watermark: 4 }));
    assert_eq!((harness.log_end_offset(), harness.high_watermark()), (3, 1));
    assert_eq!(follow_to_the_end(&mut harness, &leader, 4), 1);
    assert_eq!((harness.log_end_offset(), harness.high_watermark()), (5, 4));
}

#[test]
fn truncation_touches_the_high_watermark_only_if_it_would_lie_behind_the_end() {
    let mut harness = following(6, log(LogShape { epoch_starts: &[(4, 0), (5, 149)], end_offset: 150 }));
    harness.respond_to_fetch(2, fetched_partition(Fetched { high_watermark: 130, batches: Vec::new() }));
    harness.respond_to_fetch(2, diverging(Diverging { epoch: 4, end_offset: 140, high_watermark: 160 }));
    assert_eq!((harness.log_end_offset(), harness.high_watermark()), (140, 130));
    harness.respond_to_fetch(2, diverging(Diverging { epoch: 4, end_offset: 120, high_watermark: 160 }));
    assert_eq!((harness.log_end_offset(), harness.high_watermark()), (120, 120));
}

#[test]
fn an_epoch_the_follower_does_not_know_takes_it_back_to_the_end_of_the_one_before() {
    let mut harness =
        following(6, log(LogShape { epoch_starts: &[(1, 0), (2, 119), (4, 129), (5, 149)], end_offset: 200 }));
    let mut targets = Vec::new();
    // The local log has epoch 4, but no epoch 3.
    for (epoch, end) in [(4, 140), (3, 130)] {
        harness.respond_to_fetch(2, diverging(Diverging { epoch, end_offset: end, high_watermark: 0 }));
        targets.push(harness.log_end_offset());
    }
    assert_eq!(targets, [140, 129]);
}

/// Message formats from before leader epochs leave such a log.
#[test]
fn a_log_without_epochs_is_truncated_to_its_high_watermark() {
    let mut old = log(LogShape { epoch_starts: &[(0, 0)], end_offset: 3 });
    old.epochs = LeaderEpochCache::default();
    let mut disk = Disk::default();
    disk.logs.insert(id(0), Arc::new(old));
    disk.high_watermark_checkpoint.insert(id(0), Offset(2));
    let mut harness = BrokerHarness::on_disk(disk, &[]);
    harness.partition(State { replicas: &[2, 1], isr: &[2, 1], leader: Some(2), leader_epoch: 5, partition_epoch: 1 });
    assert_eq!((harness.log_end_offset(), harness.high_watermark()), (2, 2));
    assert_eq!(
        harness.asked_of(2),
        Some(Asked { offset: 2, leader_epoch: 5, last_fetched_epoch: None }),
        "ready to fetch at 2"
    );
}

#[test]
fn a_follower_ahead_of_its_leader_truncates_to_the_leaders_end() {
    let mut harness = following(1, log(LogShape { epoch_starts: &[(0, 0)], end_offset: 3 }));
    harness.respond_to_fetch(2, refused(ErrorCode::OffsetOutOfRange));
    harness.respond_to_list_offsets(2, ErrorCode::None, 0);
    assert_eq!((harness.log_end_offset(), harness.log().log_start_offset().0, harness.high_watermark()), (0, 0, 0));
    assert_eq!(harness.asked_of(2), Some(Asked { offset: 0, leader_epoch: 1, last_fetched_epoch: None }));
}

#[test]
fn a_follower_behind_the_leaders_log_start_restarts_there() {
    let mut harness = following(1, log(LogShape { epoch_starts: &[(0, 0)], end_offset: 1 }));
    harness.respond_to_fetch(2, refused(ErrorCode::OffsetOutOfRange));
    harness.respond_to_list_offsets(2, ErrorCode::None, 3);
    harness.respond_to_list_offsets(2, ErrorCode::None, 2);
    assert_eq!((harness.log_end_offset(), harness.log().log_start_offset().0), (2, 2));
    assert_eq!(harness.asked_of(2), Some(Asked { offset: 2, leader_epoch: 1, last_fetched_epoch: None }));
    let mut rest = fetched_partition(Fetched {
        high_watermark: 3,
        batches: vec![batch(Stored { base_offset: 2, records: 1, leader_epoch: 0 })],
    });
    rest.log_start_offset = Offset(2);
    harness.respond_to_fetch(2, rest);
    assert_eq!((harness.log_end_offset(), harness.high_watermark()), (3, 3));
}

#[test]
fn fenced_while_asking_for_the_leaders_offsets_stops_replication() {
    let mut harness = following(1, log(LogShape { epoch_starts: &[(0, 0)], end_offset: 1 }));
    harness.respond_to_fetch(2, refused(ErrorCode::OffsetOutOfRange));
    harness.respond_to_list_offsets(2, ErrorCode::None, 3);
    harness.respond_to_list_offsets(2, ErrorCode::FencedLeaderEpoch, -1);
    assert!(harness.broker.failed_partitions.contains(&id(0)));
    assert_eq!(harness.log_end_offset(), 1);
}

#[test]
fn batches_of_a_later_epoch_than_the_followers_are_not_appended() {
    let mut harness = following(4, Log::default());
    harness.respond_to_fetch(
        2,
        fetched_partition(Fetched {
            high_watermark: 3,
            batches: vec![
                batch(Stored { base_offset: 0, records: 1, leader_epoch: 3 }),
                batch(Stored { base_offset: 1, records: 1, leader_epoch: 4 }),
                batch(Stored { base_offset: 2, records: 1, leader_epoch: 5 }),
            ],
        }),
    );
    assert_eq!((harness.log_end_offset(), harness.epochs()), (2, vec![(3, 0), (4, 1)]));
    assert_eq!(harness.asked_of(2), Some(Asked { offset: 2, leader_epoch: 4, last_fetched_epoch: Some(4) }));
}

#[test]
fn a_response_from_before_a_new_epoch_is_ignored() {
    let mut harness = following(0, Log::default());
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(2), leader_epoch: 1, partition_epoch: 2 });
    harness.respond_to_fetch(
        2,
        fetched_partition(Fetched {
            high_watermark: 1,
            batches: vec![batch(Stored { base_offset: 0, records: 1, leader_epoch: 0 })],
        }),
    );
    assert_eq!(
        (harness.log_end_offset(), harness.asked_of(2)),
        (0, Some(Asked { offset: 0, leader_epoch: 1, last_fetched_epoch: None }))
    );
}

#[test]
fn a_corrupt_batch_is_not_written_and_fetched_again_later() {
    let mut harness = following(1, log(LogShape { epoch_starts: &[(0, 0)], end_offset: 3 }));
    let corrupt = Arc::new(RecordBatch {
        is_corrupt: true,
        ..(*batch(Stored { base_offset: 4, records: 1, leader_epoch: 1 })).clone()
    });
    harness.respond_to_fetch(
        2,
        fetched_partition(Fetched {
            high_watermark: 5,
            batches: vec![batch(Stored { base_offset: 3, records: 1, leader_epoch: 1 }), corrupt],
        }),
    );
    assert_eq!(harness.log_end_offset(), 3, "nothing of that answer is kept");
    let is_delayed = |harness: &BrokerHarness| {
        let fetcher = &harness.broker.fetchers[&BrokerId(2)];
        fetcher.state(id(0)).unwrap().is_delayed(harness.at)
    };
    assert!(is_delayed(&harness) && harness.broker.failed_partitions.is_empty());
    harness.run(1_000);
    assert!(!is_delayed(&harness));
    assert_eq!(harness.asked_of(2), Some(Asked { offset: 3, leader_epoch: 1, last_fetched_epoch: Some(0) }));
    harness.respond_to_fetch(
        2,
        fetched_partition(Fetched {
            high_watermark: 5,
            batches: vec![
                batch(Stored { base_offset: 3, records: 1, leader_epoch: 1 }),
                batch(Stored { base_offset: 4, records: 1, leader_epoch: 1 }),
            ],
        }),
    );
    assert_eq!((harness.log_end_offset(), harness.high_watermark()), (5, 5));
}

#[test]
fn a_batch_below_the_log_start_is_taken_only_by_an_empty_log_that_it_straddles() {
    // Appends a batch as a follower. Gives the log's start and end afterwards, or `None` if it is rejected.
    let append = |log: Log, base, records| {
        let mut harness = following(0, log);
        let outcome = {
            let log = harness.disk.log_mut(id(0)).unwrap();
            let partition = Arc::make_mut(harness.broker.partitions.get_mut(&id(0)).unwrap());
            partition.append_as_follower(
                log,
                &[batch(Stored { base_offset: base, records, leader_epoch: 0 })],
                &Rules::default(),
            )
        };
        outcome.ok().map(|()| (harness.log().log_start_offset().0, harness.log_end_offset()))
    };
    assert_eq!(append(Log::starting_at(Offset(5)), 3, 1), None);
    assert_eq!(append(Log::starting_at(Offset(5)), 4, 3), Some((4, 7)));
    let mut filled = Log::starting_at(Offset(4));
    filled.append(batch(Stored { base_offset: 4, records: 3, leader_epoch: 0 }));
    assert_eq!(append(filled.clone(), 7, 1), Some((4, 8)));
    assert_eq!(append(filled, 3, 2), None);
}

/// Recording a_divergent_tail_is_cut_fetch_by_fetch. The old leader returns with LEO 5 and HW 2; the new one has epochs
/// 0@0, 1@2 and LEO 6.
#[test]
fn an_old_leader_cuts_its_divergent_tail_and_takes_the_new_one() {
    let mut disk = crate::log::disk::Disk::default();
    disk.logs.insert(id(0), log(LogShape { epoch_starts: &[(0, 0)], end_offset: 5 }).into());
    disk.high_watermark_checkpoint.insert(id(0), Offset(2));
    let mut harness = BrokerHarness::on_disk(disk, &[]);
    harness.partition(State {
        replicas: &[1, 2, 3],
        isr: &[2, 3],
        leader: Some(2),
        leader_epoch: 1,
        partition_epoch: 1,
    });
    assert_eq!(
        (harness.asked_of(2), harness.high_watermark()),
        (Some(Asked { offset: 5, leader_epoch: 1, last_fetched_epoch: Some(0) }), 2)
    );
    harness.respond_to_fetch(2, diverging(Diverging { epoch: 0, end_offset: 2, high_watermark: 6 }));
    assert_eq!((harness.log_end_offset(), harness.high_watermark()), (2, 2));
    assert_eq!(harness.asked_of(2), Some(Asked { offset: 2, leader_epoch: 1, last_fetched_epoch: Some(0) }));
    harness.respond_to_fetch(
        2,
        fetched_partition(Fetched {
            high_watermark: 6,
            batches: vec![
                batch(Stored { base_offset: 2, records: 1, leader_epoch: 1 }),
                batch(Stored { base_offset: 3, records: 3, leader_epoch: 1 }),
            ],
        }),
    );
    assert_eq!((harness.log_end_offset(), harness.high_watermark()), (6, 6));
    assert_eq!(harness.epochs(), [(0, 0), (1, 2)]);
}

/// Observed on 4.3.1: a follower whose own last epoch has no records.
#[test]
fn the_first_diverging_response_removes_an_epoch_without_records() {
    let mut harness = BrokerHarness::with_log(log(LogShape { epoch_starts: &[(6, 3)], end_offset: 10 }));
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(1), leader_epoch: 7, partition_epoch: 1 });
    assert_eq!(harness.epochs(), [(6, 3), (7, 10)]);
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(2), leader_epoch: 8, partition_epoch: 2 });
    assert_eq!(harness.asked_of(2), Some(Asked { offset: 10, leader_epoch: 8, last_fetched_epoch: Some(7) }));
    harness.respond_to_fetch(2, diverging(Diverging { epoch: 6, end_offset: 10, high_watermark: 10 }));
    assert_eq!((harness.epochs(), harness.log_end_offset()), (vec![(6, 3)], 10));
    assert_eq!(harness.asked_of(2), Some(Asked { offset: 10, leader_epoch: 8, last_fetched_epoch: Some(6) }));
}

#[test]
fn a_lost_connection_delays_every_partition_of_the_fetcher() {
    let mut harness = following(0, Log::default());
    let first = number_of_last_fetch(&harness);
    harness.input(Input::Disconnected(Connection {
        from: NodeId::Broker(BrokerId(1)),
        to: NodeId::Broker(BrokerId(2)),
        purpose: Purpose::Fetch,
    }));
    harness.run(999);
    assert_eq!(number_of_last_fetch(&harness), first);
    harness.run(1);
    assert_ne!(number_of_last_fetch(&harness), first);
    assert_eq!(harness.asked_of(2), Some(Asked { offset: 0, leader_epoch: 0, last_fetched_epoch: None }));
}

#[test]
fn an_unanswered_fetch_times_out() {
    let mut harness = following(0, Log::default());
    harness.run(20_000);
    harness.respond_to_fetch(2, fetched_partition(Fetched { high_watermark: 0, batches: Vec::new() }));
    let second = number_of_last_fetch(&harness);
    harness.run(29_999);
    assert!(!harness.disconnected());
    harness.run(1);
    assert!(harness.broker.fetchers[&BrokerId(2)].in_flight.is_none());
    harness.run(1_000);
    assert_ne!(number_of_last_fetch(&harness), second);
}

/// One Fetch covers all partitions of a leader; those that made progress come last.
#[test]
fn one_fetch_covers_all_partitions_of_a_source_in_turn() {
    let mut harness = BrokerHarness::new(&[]);
    harness.metadata(
        (0..3)
            .map(|n| {
                registration(
                    n,
                    State { replicas: &[1, 2], isr: &[1, 2], leader: Some(2), leader_epoch: 0, partition_epoch: 0 },
                )
            })
            .collect(),
    );
    let asked = |harness: &BrokerHarness| {
        let fetcher = &harness.broker.fetchers[&BrokerId(2)];
        let by_turn: crate::base::map::Map<_, _> =
            fetcher.partitions.iter().map(|(id, state)| (state.order, id.partition)).collect();
        Vec::from_iter(by_turn.into_values())
    };
    assert_eq!(asked(&harness), [0, 1, 2]);
    harness.respond_to_fetch(
        2,
        fetched_partition(Fetched {
            high_watermark: 0,
            batches: vec![batch(Stored { base_offset: 0, records: 1, leader_epoch: 0 })],
        }),
    );
    assert_eq!(asked(&harness), [1, 2, 0]);
}
