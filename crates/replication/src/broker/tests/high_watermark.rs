//! Tests of the high watermark (HW), `min.insync.replicas` and acks. LEO is the log end offset.
//!
//! 30,000 ms is the default `replica.lag.time.max.ms`. A recording is the saved result of a story on a real Kafka.

use crate::base::config::Acks;
use crate::base::config::ConfigResource;
use crate::base::error_code::ErrorCode;
use crate::base::offset::Offset;
use crate::base::timer::Timer;
use crate::broker::harness::*;
use crate::log::metadata_record::MetadataRecord;
use crate::message::fetch::Reader;
use crate::message::list_offsets::OffsetSpec;

fn leader_of_three() -> BrokerHarness {
    BrokerHarness::leader(Leading { leader_epoch: 5, isr: &[1, 2, 3], settings: &[] })
}

#[test]
fn an_unconfirmed_shrink_does_not_move_the_high_watermark() {
    let mut harness = leader_of_three();
    harness.fetch(follower(2).at_offset(10));
    harness.wait(30_001);
    harness.shrink_check();
    assert_eq!(harness.proposed_isr(), Some(vec![1, 2]));
    assert_eq!((harness.isr(), harness.maximal_isr()), (vec![1, 2, 3], vec![1, 2, 3]));
    assert_eq!(harness.high_watermark(), 0);
    harness.alter_partition(IsrResponse { error: ErrorCode::None, partition_epoch: 2 });
    assert_eq!((harness.isr(), harness.maximal_isr()), (vec![1, 2], vec![1, 2]));
    assert_eq!(harness.high_watermark(), 10);
}

#[test]
fn an_isr_member_counts_as_caught_up_at_the_election() {
    let mut harness = leader_of_three();
    harness.shrink_check();
    assert_eq!(harness.proposed(), None);
    harness.wait(30_000);
    harness.shrink_check();
    assert_eq!(harness.proposed(), None);
}

#[test]
fn a_pending_expansion_does_not_satisfy_min_isr() {
    let mut harness = BrokerHarness::leader(Leading { leader_epoch: 5, isr: &[1, 2], settings: &[] });
    harness.topic_config("min.insync.replicas", "3");
    harness.fetch(follower(2).at_offset(10));
    assert_eq!(harness.high_watermark(), 0);
    harness.fetch(follower(3).at_offset(10));
    assert_eq!((harness.high_watermark(), harness.maximal_isr()), (0, vec![1, 2, 3]));
    assert!(harness.proposed().is_some());
    harness.alter_partition(IsrResponse { error: ErrorCode::None, partition_epoch: 2 });
    assert_eq!(harness.high_watermark(), 10);
    assert!(!harness.replica().is_under_min_isr(harness.led()));
}

struct FollowerState {
    fenced: bool,
    in_controlled_shutdown: bool,
}

/// A leader with HW 10 and LEO 20, whose only follower the controller has just taken out of the ISR. The arguments give
/// the state of the follower's broker.
fn shrunk_by_metadata(FollowerState { fenced, in_controlled_shutdown }: FollowerState) -> BrokerHarness {
    let mut harness = BrokerHarness::with_log(log(LogShape { epoch_starts: &[(4, 0)], end_offset: 10 }));
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(1), leader_epoch: 5, partition_epoch: 1 });
    harness.fetch(follower(2).at_offset(10));
    assert_eq!(harness.high_watermark(), 10);
    harness.append(10);
    harness.metadata(vec![registered(Registered { broker: 2, epoch: 102, fenced, in_controlled_shutdown })]);
    harness.partition(State { replicas: &[1, 2], isr: &[1], leader: Some(1), leader_epoch: 5, partition_epoch: 2 });
    harness
}

#[test]
fn a_caught_up_follower_outside_the_isr_holds_the_high_watermark() {
    assert_eq!(shrunk_by_metadata(FollowerState { fenced: false, in_controlled_shutdown: false }).high_watermark(), 10);
}

#[test]
fn a_fenced_or_stopping_follower_outside_the_isr_does_not_hold_the_high_watermark() {
    assert_eq!(shrunk_by_metadata(FollowerState { fenced: true, in_controlled_shutdown: false }).high_watermark(), 20);
    assert_eq!(shrunk_by_metadata(FollowerState { fenced: false, in_controlled_shutdown: true }).high_watermark(), 20);
}

#[test]
fn time_alone_never_raises_the_high_watermark() {
    let mut harness = shrunk_by_metadata(FollowerState { fenced: false, in_controlled_shutdown: false });
    harness.run(40_000);
    assert_eq!(harness.high_watermark(), 10);
    harness.append(1);
    assert_eq!(harness.high_watermark(), 21);
}

#[test]
fn a_record_written_below_min_isr_is_stored_and_stays_invisible() {
    let mut harness = BrokerHarness::new(&[]);
    harness.topic_config("min.insync.replicas", "3");
    harness.partition(State {
        replicas: &[1, 2, 3, 4],
        isr: &[1, 2, 3, 4],
        leader: Some(1),
        leader_epoch: 0,
        partition_epoch: 0,
    });
    harness.append(1);
    (2..=4).for_each(|broker| drop(harness.fetch(follower(broker).at_offset(1))));
    assert_eq!(harness.high_watermark(), 1);
    harness.metadata(vec![
        registered(Registered { broker: 3, epoch: 103, fenced: true, in_controlled_shutdown: false }),
        registered(Registered { broker: 4, epoch: 104, fenced: true, in_controlled_shutdown: false }),
    ]);
    harness.partition(State {
        replicas: &[1, 2, 3, 4],
        isr: &[1, 2],
        leader: Some(1),
        leader_epoch: 0,
        partition_epoch: 2,
    });
    harness.append(1);
    harness.fetch(follower(2).at_offset(2));
    let latest = |harness: &mut BrokerHarness| harness.list_offset(consumer(0).reader, OffsetSpec::Latest, None);
    assert_eq!(latest(&mut harness), (ErrorCode::None, 1));
    assert!(harness.fetch(consumer(1)).records.is_empty());
    harness.metadata(vec![registered(Registered {
        broker: 3,
        epoch: 103,
        fenced: false,
        in_controlled_shutdown: false,
    })]);
    harness.fetch(follower(3).at_offset(2));
    harness.alter_partition(IsrResponse { error: ErrorCode::None, partition_epoch: 3 });
    assert_eq!(latest(&mut harness), (ErrorCode::None, 2));
    assert_eq!(harness.fetch(consumer(1)).records.len(), 1);
}

#[test]
fn a_new_leader_starts_with_its_checkpointed_high_watermark() {
    let mut disk = crate::log::disk::Disk::default();
    disk.logs.insert(id(0), log(LogShape { epoch_starts: &[(0, 0)], end_offset: 6 }).into());
    disk.high_watermark_checkpoint.insert(id(0), Offset(4));
    let mut harness = BrokerHarness::on_disk(disk, &[]);
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(1), leader_epoch: 1, partition_epoch: 1 });
    assert_eq!(harness.high_watermark(), 4);
}

#[test]
fn partitions_of_one_fetch_succeed_or_fail_separately() {
    let mut harness = BrokerHarness::new(&[]);
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(1), leader_epoch: 0, partition_epoch: 0 });
    harness.partition_numbered(
        1,
        State { replicas: &[1, 3], isr: &[1, 3], leader: Some(1), leader_epoch: 0, partition_epoch: 0 },
    );
    for partition in [0, 1] {
        harness.produce(Produce { partition, records: 1, acks: Acks::Leader });
        harness.produce(Produce { partition, records: 1, acks: Acks::Leader });
    }
    let fetch = follower(2).at_offset(1).epoch(0).partitions(&[(0, 1), (1, 1)]).waits(1);
    let responses = harness.fetch_all(fetch).1.expect("a response at once");
    assert_eq!((responses[0].error, responses[0].high_watermark), (ErrorCode::None, Offset(0)));
    assert_eq!(responses[0].records.len(), 1);
    assert_eq!(harness.high_watermark(), 1);
    assert_eq!(responses[1].error, ErrorCode::UnknownLeaderEpoch);
    assert_eq!(harness.broker.partitions[&id(1)].high_watermark, Offset(0));
}

#[test]
fn an_immediate_response_carries_the_old_high_watermark_and_a_parked_one_the_new() {
    let mut harness = BrokerHarness::new(&[]);
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(1), leader_epoch: 0, partition_epoch: 0 });
    let (produce, none) = harness.produce(Produce { partition: 0, records: 2, acks: Acks::All });
    assert_eq!(none, None);
    assert_eq!(harness.fetch(follower(2).at_offset(2)).high_watermark, Offset(0));
    assert_eq!(harness.produced(produce).map(|p| (p.error, p.base_offset)), Some((ErrorCode::None, Offset(0))));
    let mut fetch = follower(2).at_offset(2).waits(1_000);
    fetch.max_wait = 1_000;
    let parked = harness.park(fetch);
    harness.run(999);
    assert_eq!(harness.fetched(parked), None);
    harness.run(1);
    assert_eq!(harness.fetched(parked).map(|response| response.high_watermark), Some(Offset(2)));
}

/// Observed on 4.3.1: the empty fetch that moves the high watermark is parked, and its response carries the new one.
#[test]
fn a_followers_own_fetch_learns_the_high_watermark_it_moved_by_its_parked_response() {
    let mut harness = BrokerHarness::new(&[]);
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(1), leader_epoch: 0, partition_epoch: 0 });
    harness.append(2);
    let parked = harness.park(follower(2).at_offset(2).waits(1));
    assert_eq!(harness.high_watermark(), 2);
    harness.run(500);
    assert_eq!(harness.fetched(parked).map(|response| response.high_watermark), Some(Offset(2)));
}

/// Recording an_answer_with_records_has_the_high_watermark_of_before: the leader has LEO 3 and HW 1, the follower
/// fetches at 2 and gets one record.
#[test]
fn a_fetch_that_moves_the_high_watermark_and_returns_records_carries_the_old_one() {
    let mut harness = BrokerHarness::new(&[]);
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(1), leader_epoch: 0, partition_epoch: 0 });
    (0..3).for_each(|_| harness.append(1));
    harness.fetch(follower(2).at_offset(1));
    let response = harness.fetch(follower(2).at_offset(2).waits(1));
    assert_eq!((response.high_watermark, response.records.len()), (Offset(1), 1));
    assert_eq!(harness.high_watermark(), 2);
}

#[test]
fn invalid_acks_are_rejected_and_nothing_is_appended() {
    let mut harness = leader_of_three();
    let (_, response) = harness.produce(Produce { partition: 0, records: 1, acks: Acks::Invalid(3) });
    let response = response.expect("a response");
    assert_eq!(response.error, ErrorCode::InvalidRequiredAcks);
    assert_eq!((response.base_offset, response.log_start_offset), (Offset(-1), Offset(-1)));
    assert_eq!(harness.log_end_offset(), 10);
}

#[test]
fn losing_leadership_responds_to_parked_produces() {
    let mut harness = BrokerHarness::new(&[]);
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(1), leader_epoch: 0, partition_epoch: 0 });
    let (produce, _) = harness.produce(Produce { partition: 0, records: 3, acks: Acks::All });
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(2), leader_epoch: 1, partition_epoch: 1 });
    let response = harness.produced(produce).expect("a response");
    assert_eq!((response.error, response.base_offset), (ErrorCode::NotLeaderOrFollower, Offset(0)));
    let hint = response.current_leader.expect("a hint");
    assert_eq!((hint.leader.map(|b| b.0), hint.leader_epoch.0), (Some(2), 1));
    assert!(harness.replica().as_leader().is_none());
    assert_eq!(harness.replica().leader_epoch.0, 1);
    assert_eq!(harness.timers.keys().filter(|t| matches!(t, Timer::DelayedProduce(_))).count(), 0);
}

#[test]
fn losing_leadership_responds_to_parked_fetches() {
    for (epoch, error) in [(None, ErrorCode::NotLeaderOrFollower), (Some(0), ErrorCode::FencedLeaderEpoch)] {
        let mut harness = BrokerHarness::new(&[]);
        harness.partition(State {
            replicas: &[1, 2],
            isr: &[1, 2],
            leader: Some(1),
            leader_epoch: 0,
            partition_epoch: 0,
        });
        let mut fetch = follower(2).at_offset(0).waits(1 << 30);
        fetch.epoch = epoch;
        let parked = harness.park(fetch);
        harness.partition(State {
            replicas: &[1, 2],
            isr: &[1, 2],
            leader: Some(2),
            leader_epoch: 1,
            partition_epoch: 1,
        });
        let response = harness.fetched(parked).expect("a response");
        assert_eq!((response.error, response.high_watermark), (error, Offset(-1)));
        assert_eq!(response.current_leader.and_then(|hint| hint.leader).map(|b| b.0), Some(2));
    }
}

/// Observed on 4.3.1.
#[test]
fn below_min_isr_acks_all_is_rejected_before_the_append_and_acks_1_is_not() {
    let mut harness = BrokerHarness::new(&[]);
    harness.topic_config("min.insync.replicas", "2");
    harness.partition(State { replicas: &[1, 2, 3], isr: &[1], leader: Some(1), leader_epoch: 0, partition_epoch: 2 });
    let (_, response) = harness.produce(Produce { partition: 0, records: 1, acks: Acks::All });
    assert_eq!(response.map(|a| (a.error, a.base_offset)), Some((ErrorCode::NotEnoughReplicas, Offset(-1))));
    assert_eq!(harness.log_end_offset(), 0);
    harness.append(1);
    assert_eq!((harness.log_end_offset(), harness.high_watermark()), (1, 0));
}

/// Recording acks_all_waits_while_the_isr_falls_below_min. With min ISR 2, only the leader is left in the ISR while
/// acks=all waits.
#[test]
fn appended_then_stuck_below_min_isr_times_out_with_its_offset_and_commits_later() {
    let mut harness = BrokerHarness::new(&[]);
    harness.topic_config("min.insync.replicas", "2");
    harness.partition(State {
        replicas: &[1, 2, 3],
        isr: &[1, 2, 3],
        leader: Some(1),
        leader_epoch: 0,
        partition_epoch: 0,
    });
    harness.append(1);
    let (produce, _) = harness.produce(Produce { partition: 0, records: 1, acks: Acks::All });
    harness.metadata(vec![
        registered(Registered { broker: 2, epoch: 102, fenced: true, in_controlled_shutdown: false }),
        registered(Registered { broker: 3, epoch: 103, fenced: true, in_controlled_shutdown: false }),
    ]);
    harness.partition(State { replicas: &[1, 2, 3], isr: &[1], leader: Some(1), leader_epoch: 0, partition_epoch: 1 });
    harness.run(29_999);
    assert_eq!(harness.produced(produce), None);
    harness.run(1);
    let response = harness.produced(produce).expect("a response");
    assert_eq!((response.error, response.base_offset), (ErrorCode::RequestTimedOut, Offset(1)));
    assert_eq!((harness.log_end_offset(), harness.high_watermark()), (2, 0));
    harness.metadata(vec![registered(Registered {
        broker: 2,
        epoch: 102,
        fenced: false,
        in_controlled_shutdown: false,
    })]);
    harness.fetch(follower(2).at_offset(2));
    harness.alter_partition(IsrResponse { error: ErrorCode::None, partition_epoch: 2 });
    assert_eq!(harness.high_watermark(), 2);
}

#[test]
fn a_parked_produce_completes_when_the_isr_is_back_at_min_isr() {
    let mut harness = BrokerHarness::new(&[]);
    harness.topic_config("min.insync.replicas", "2");
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(1), leader_epoch: 0, partition_epoch: 0 });
    let (produce, _) = harness.produce(Produce { partition: 0, records: 1, acks: Acks::All });
    harness.partition(State { replicas: &[1, 2], isr: &[1], leader: Some(1), leader_epoch: 0, partition_epoch: 1 });
    harness.fetch(follower(2).at_offset(1));
    assert_eq!(harness.produced(produce), None);
    harness.alter_partition(IsrResponse { error: ErrorCode::None, partition_epoch: 2 });
    assert_eq!(harness.produced(produce).map(|a| a.error), Some(ErrorCode::None));
}

#[test]
fn consumers_read_below_the_high_watermark_and_followers_everything() {
    let mut harness = BrokerHarness::new(&[]);
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(1), leader_epoch: 0, partition_epoch: 0 });
    harness.append(3);
    harness.append(2);
    for (high_watermark, follower_at) in [(0, 0), (3, 3), (5, 5)] {
        harness.fetch(follower(2).at_offset(follower_at));
        assert_eq!(harness.high_watermark(), high_watermark);
        for offset in 0..=5 {
            let response = harness.fetch(consumer(offset));
            assert_eq!(response.error, ErrorCode::None);
            assert_eq!(response.records.is_empty(), offset >= high_watermark, "at {offset} with HW {high_watermark}");
        }
        assert_eq!(harness.fetch(consumer(6)).error, ErrorCode::OffsetOutOfRange);
        assert_eq!(harness.fetch(consumer(6)).high_watermark, Offset(-1));
    }
    let mut harness = BrokerHarness::new(&[]);
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(1), leader_epoch: 0, partition_epoch: 0 });
    harness.append(1);
    harness.append(1);
    assert_eq!(harness.fetch(follower(2).at_offset(1)).records.len(), 1);
    assert!(harness.fetch(consumer(1)).records.is_empty());
}

#[test]
fn min_isr_is_judged_by_the_committed_isr() {
    let mut harness = BrokerHarness::new(&[]);
    harness.topic_config("min.insync.replicas", "2");
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(1), leader_epoch: 0, partition_epoch: 0 });
    assert!(!harness.replica().is_under_min_isr(harness.led()));
    harness.partition(State { replicas: &[1, 2], isr: &[1], leader: Some(1), leader_epoch: 1, partition_epoch: 1 });
    assert!(harness.replica().is_under_min_isr(harness.led()));
}

/// Observed on 4.3.1: min.insync.replicas 5 acts as 3; lowered to 2 it does not move the high watermark by itself.
#[test]
fn a_lowered_min_isr_moves_nothing_until_the_next_append() {
    let mut harness = BrokerHarness::new(&[]);
    harness.topic_config("min.insync.replicas", "5");
    harness.partition(State {
        replicas: &[1, 2, 3],
        isr: &[1, 2, 3],
        leader: Some(1),
        leader_epoch: 0,
        partition_epoch: 0,
    });
    harness.append(1);
    [2, 3].into_iter().for_each(|broker| drop(harness.fetch(follower(broker).at_offset(1))));
    assert_eq!(harness.high_watermark(), 1);
    harness.metadata(vec![registered(Registered {
        broker: 3,
        epoch: 103,
        fenced: true,
        in_controlled_shutdown: false,
    })]);
    harness.partition(State {
        replicas: &[1, 2, 3],
        isr: &[1, 2],
        leader: Some(1),
        leader_epoch: 0,
        partition_epoch: 1,
    });
    assert_eq!(
        harness.produce(Produce { partition: 0, records: 1, acks: Acks::All }).1.map(|a| a.error),
        Some(ErrorCode::NotEnoughReplicas)
    );
    harness.append(1);
    harness.fetch(follower(2).at_offset(2));
    assert_eq!(harness.high_watermark(), 1);
    harness.metadata(vec![
        MetadataRecord::Config {
            resource: ConfigResource::Topic("t".into()),
            name: "min.insync.replicas".into(),
            value: Some("2".into()),
        },
        registration(
            0,
            State { replicas: &[1, 2, 3], isr: &[1, 2], leader: Some(1), leader_epoch: 0, partition_epoch: 2 },
        ),
    ]);
    assert_eq!(harness.high_watermark(), 1, "the roles of a change come before its settings");
    harness.append(1);
    assert_eq!(harness.high_watermark(), 2);
    harness.fetch(follower(2).at_offset(3));
    assert_eq!(harness.high_watermark(), 3);
}

#[test]
fn the_checkpoint_holds_the_high_watermark_of_each_run() {
    let mut harness = BrokerHarness::new(&[]);
    harness.partition(State { replicas: &[1], isr: &[1], leader: Some(1), leader_epoch: 0, partition_epoch: 0 });
    harness.fire(Timer::HighWatermarkCheckpoint);
    assert_eq!(harness.disk.high_watermark_checkpoint[&id(0)], Offset(0));
    harness.append(3);
    assert_eq!(harness.disk.high_watermark_checkpoint[&id(0)], Offset(0));
    harness.run(5_000);
    assert_eq!(harness.disk.high_watermark_checkpoint[&id(0)], Offset(3));
}

/// Observed on 4.3.1.
#[test]
fn acks_0_gets_no_response_and_an_error_closes_the_connection() {
    let mut harness = BrokerHarness::new(&[]);
    harness.partition(State { replicas: &[1], isr: &[1], leader: Some(1), leader_epoch: 0, partition_epoch: 0 });
    assert_eq!(harness.produce(Produce { partition: 0, records: 1, acks: Acks::None }).1, None);
    assert!(!harness.disconnected());
    assert_eq!(harness.log_end_offset(), 1);
    harness.partition(State { replicas: &[1, 2], isr: &[2], leader: Some(2), leader_epoch: 1, partition_epoch: 1 });
    assert_eq!(harness.produce(Produce { partition: 0, records: 1, acks: Acks::None }).1, None);
    assert!(harness.disconnected());
    assert_eq!(harness.log_end_offset(), 1);
}

/// Observed on 4.3.1.
#[test]
fn a_follower_rejects_a_produce_and_names_the_leader() {
    let mut harness = BrokerHarness::new(&[]);
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(2), leader_epoch: 0, partition_epoch: 0 });
    let response = harness.produce(Produce { partition: 0, records: 1, acks: Acks::Leader }).1.expect("a response");
    assert_eq!((response.error, response.base_offset), (ErrorCode::NotLeaderOrFollower, Offset(-1)));
    let hint = response.current_leader.expect("a hint");
    assert_eq!((hint.leader.map(|b| b.0), hint.leader_epoch.0), (Some(2), 0));
    assert_eq!(
        harness.produce(Produce { partition: 9, records: 1, acks: Acks::Leader }).1.map(|a| a.error),
        Some(ErrorCode::UnknownTopicOrPartition)
    );
}

#[test]
fn the_produce_is_parked_before_its_records_release_the_followers_fetches() {
    let mut harness = BrokerHarness::new(&[]);
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(1), leader_epoch: 0, partition_epoch: 0 });
    let parked = harness.park(follower(2).at_offset(0).epoch(0).waits(1));
    let (produce, _) = harness.produce(Produce { partition: 0, records: 1, acks: Acks::All });
    let response = harness.fetched(parked).expect("a response");
    assert_eq!((response.records.len(), response.high_watermark), (1, Offset(0)));
    assert_eq!(harness.produced(produce), None);
    assert_eq!(harness.broker.produces.iter().count(), 1);
}

/// One replica and min ISR 1: the append commits.
#[test]
fn with_replication_factor_one_a_record_is_committed_by_its_append() {
    let mut harness = BrokerHarness::new(&[]);
    harness.partition(State { replicas: &[1], isr: &[1], leader: Some(1), leader_epoch: 0, partition_epoch: 0 });
    let (_, response) = harness.produce(Produce { partition: 0, records: 2, acks: Acks::All });
    assert_eq!(response.map(|a| (a.error, a.base_offset)), Some((ErrorCode::None, Offset(0))));
    assert_eq!(harness.high_watermark(), 2);
    assert_eq!(harness.list_offset(Reader::Debugging, OffsetSpec::Latest, None), (ErrorCode::None, 2));
}
