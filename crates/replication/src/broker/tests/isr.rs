//! Tests of ISR expansion and shrinking through AlterPartition. LEO is the log end offset, HW the high watermark.
//!
//! 30,000 ms is the default `replica.lag.time.max.ms`. A recording is the saved result of a story on a real Kafka.

use crate::base::error_code::ErrorCode;
use crate::base::timer::Timer;
use crate::broker::harness::*;
use crate::message::alter_partition::{AlterPartitionResponse, AlteredPartition};
use crate::message::{Purpose, Request, Response};
use crate::partition::isr::IsrState;

/// A leader in epoch 5 with LEO and HW 10. Its only follower, broker 2, is outside the ISR.
fn leader_alone_in_isr() -> BrokerHarness {
    let mut harness = BrokerHarness::with_log(log(LogShape { epoch_starts: &[(4, 0)], end_offset: 10 }));
    harness.partition(State { replicas: &[1, 2], isr: &[1], leader: Some(1), leader_epoch: 5, partition_epoch: 1 });
    harness
}

/// As `leader_alone_in_isr`, with a pending proposal to add broker 2.
fn expanding() -> BrokerHarness {
    let mut harness = leader_alone_in_isr();
    harness.fetch(follower(2).at_offset(10));
    assert_eq!(harness.maximal_isr(), [1, 2]);
    harness
}

/// ISR {1,2}, LEO 10, HW 0, with a pending proposal to remove broker 2.
fn shrinking() -> BrokerHarness {
    let mut harness = BrokerHarness::with_log(log(LogShape { epoch_starts: &[(4, 0)], end_offset: 10 }));
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(1), leader_epoch: 5, partition_epoch: 1 });
    harness.wait(30_001);
    harness.shrink_check();
    assert_eq!(harness.proposed_isr(), Some(vec![1]));
    harness
}

fn is_pending(harness: &BrokerHarness) -> bool {
    harness.led().isr_state.sent().is_some()
}

#[test]
fn a_follower_joins_once_it_has_reached_the_high_watermark() {
    let mut harness = leader_alone_in_isr();
    assert_eq!(harness.high_watermark(), 10);
    harness.fetch(follower(2).at_offset(3));
    assert_eq!((harness.proposed(), harness.remote(2)), (None, Remote { log_end_offset: 3, last_caught_up: None }));
    harness.wait(500);
    harness.fetch(follower(2).at_offset(10));
    assert_eq!(harness.proposed_isr(), Some(vec![1, 2]));
    assert_eq!((harness.isr(), harness.maximal_isr()), (vec![1], vec![1, 2]));
    assert_eq!(harness.remote(2), Remote { log_end_offset: 10, last_caught_up: Some(500) });
    harness.alter_partition(IsrResponse { error: ErrorCode::None, partition_epoch: 2 });
    assert_eq!((harness.isr(), is_pending(&harness)), (vec![1, 2], false));
    assert_eq!(harness.replica().partition_epoch.0, 2);
}

#[test]
fn a_follower_joins_only_from_where_the_leaders_epoch_began() {
    let mut harness = BrokerHarness::new(&[]);
    harness.partition(State {
        replicas: &[1, 2, 3],
        isr: &[1, 3],
        leader: Some(1),
        leader_epoch: 8,
        partition_epoch: 1,
    });
    harness.append(2);
    harness.append(3);
    harness.fetch(follower(3).at_offset(1));
    assert_eq!((harness.high_watermark(), harness.log_end_offset()), (1, 5));
    harness.partition(State {
        replicas: &[1, 2, 3],
        isr: &[1, 3],
        leader: Some(3),
        leader_epoch: 9,
        partition_epoch: 2,
    });
    harness.partition(State {
        replicas: &[1, 2, 3],
        isr: &[1, 3],
        leader: Some(1),
        leader_epoch: 10,
        partition_epoch: 3,
    });
    harness.append(2);
    assert_eq!(harness.led().epoch_start_offset.0, 5);
    for offset in [0, 1] {
        harness.fetch(follower(2).at_offset(offset));
        assert_eq!((harness.proposed(), harness.maximal_isr()), (None, vec![1, 3]), "at {offset}");
    }
    harness.fetch(follower(2).at_offset(5));
    assert_eq!(harness.maximal_isr(), [1, 2, 3]);
    assert_eq!(harness.proposed_isr(), Some(vec![1, 2, 3]));
}

#[test]
fn a_fenced_or_stopping_follower_is_not_proposed() {
    for (fenced, in_controlled_shutdown) in [(true, false), (false, true)] {
        let mut harness = leader_alone_in_isr();
        harness.metadata(vec![registered(Registered { broker: 2, epoch: 102, fenced, in_controlled_shutdown })]);
        harness.fetch(follower(2).at_offset(10));
        assert_eq!((harness.proposed(), harness.remote(2).log_end_offset), (None, 10));
        harness.metadata(vec![registered(Registered {
            broker: 2,
            epoch: 102,
            fenced: false,
            in_controlled_shutdown: false,
        })]);
        harness.fetch(follower(2).at_offset(10));
        assert_eq!(harness.maximal_isr(), [1, 2]);
        harness.alter_partition(IsrResponse { error: ErrorCode::IneligibleReplica, partition_epoch: 1 });
        assert_eq!((harness.maximal_isr(), is_pending(&harness), harness.proposed()), (vec![1], false, None));
        harness.metadata(vec![registered(Registered { broker: 2, epoch: 102, fenced, in_controlled_shutdown })]);
        harness.fetch(follower(2).at_offset(10));
        assert_eq!(harness.proposed(), None);
        harness.metadata(vec![registered(Registered {
            broker: 2,
            epoch: 102,
            fenced: false,
            in_controlled_shutdown: false,
        })]);
        harness.fetch(follower(2).at_offset(10));
        harness.alter_partition(IsrResponse { error: ErrorCode::None, partition_epoch: 2 });
        assert_eq!(harness.isr(), [1, 2]);
    }
}

#[test]
fn a_follower_that_fetches_with_another_broker_epoch_is_not_proposed() {
    let mut harness = BrokerHarness::leader(Leading { leader_epoch: 5, isr: &[1, 3], settings: &[] });
    // The leader's metadata has not caught up with the restart of 2.
    harness.fetch(follower(2).at_offset(10).broker_epoch(150));
    assert_eq!((harness.proposed(), harness.remote(2).log_end_offset), (None, 10));
    harness.metadata(vec![registered(Registered {
        broker: 2,
        epoch: 150,
        fenced: false,
        in_controlled_shutdown: false,
    })]);
    harness.fetch(follower(2).at_offset(10).broker_epoch(150));
    // Each member with its broker epoch. That of 3 is unknown, because it has not fetched.
    assert_eq!(harness.proposed(), Some(vec![(1, 101), (2, 150), (3, -1)]));
}

#[test]
fn a_fetch_with_an_old_broker_epoch_is_rejected_and_leaves_no_trace() {
    let mut harness = leader_alone_in_isr();
    harness.fetch(follower(2).at_offset(3));
    let response = harness.fetch(follower(2).at_offset(10).broker_epoch(101));
    assert_eq!(response.error, ErrorCode::NotLeaderOrFollower);
    assert_eq!((harness.remote(2), harness.proposed()), (Remote { log_end_offset: 3, last_caught_up: None }, None));
}

#[test]
fn a_follower_under_load_is_credited_with_its_previous_fetch() {
    let mut harness = BrokerHarness::with_log(log(LogShape { epoch_starts: &[(4, 0)], end_offset: 10 }));
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(1), leader_epoch: 5, partition_epoch: 1 });
    harness.wait(5_000);
    harness.fetch(follower(2).at_offset(5));
    assert_eq!(
        (harness.high_watermark(), harness.remote(2)),
        (5, Remote { log_end_offset: 5, last_caught_up: Some(0) })
    );
    harness.wait(1);
    harness.append(5);
    harness.fetch(follower(2).at_offset(10));
    assert_eq!(
        (harness.high_watermark(), harness.remote(2)),
        (10, Remote { log_end_offset: 10, last_caught_up: Some(5_000) })
    );
    harness.shrink_check();
    assert_eq!(harness.proposed(), None);
}

#[test]
fn a_silent_follower_at_the_log_end_stays_in_the_isr() {
    let mut harness = BrokerHarness::with_log(log(LogShape { epoch_starts: &[(4, 0)], end_offset: 10 }));
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(1), leader_epoch: 5, partition_epoch: 1 });
    harness.fetch(follower(2).at_offset(10));
    harness.wait(30_001);
    harness.shrink_check();
    assert_eq!(harness.proposed(), None);
    harness.append(1);
    harness.shrink_check();
    assert_eq!(harness.proposed_isr(), Some(vec![1]));
}

#[test]
fn ambiguous_errors_keep_the_proposal_pending() {
    for error in [
        ErrorCode::InvalidRequest,
        ErrorCode::InvalidUpdateVersion,
        ErrorCode::NewLeaderElected,
        ErrorCode::UnknownTopicOrPartition,
        ErrorCode::UnknownTopicId,
        ErrorCode::FencedLeaderEpoch,
    ] {
        let mut harness = expanding();
        harness.alter_partition(IsrResponse { error, partition_epoch: 1 });
        assert_eq!((harness.isr(), harness.maximal_isr()), (vec![1], vec![1, 2]), "{error:?}");
        assert!(is_pending(&harness));
        assert_eq!(harness.proposed(), None, "nothing is sent again");
    }
}

#[test]
fn a_rejected_shrink_stays_pending() {
    let mut harness = shrinking();
    harness.alter_partition(IsrResponse { error: ErrorCode::InvalidUpdateVersion, partition_epoch: 1 });
    assert!(matches!(harness.led().isr_state, IsrState::PendingShrink { .. }));
    assert_eq!((harness.isr(), harness.high_watermark(), harness.proposed()), (vec![1, 2], 0, None));
}

#[test]
fn any_other_error_sends_the_same_proposal_again() {
    for error in [ErrorCode::UnknownServerError, ErrorCode::RequestTimedOut] {
        let mut harness = shrinking();
        harness.alter_partition(IsrResponse { error, partition_epoch: 1 });
        assert_eq!((harness.proposed_isr(), harness.high_watermark()), (Some(vec![1]), 0));
        harness.alter_partition(IsrResponse { error: ErrorCode::None, partition_epoch: 2 });
        assert_eq!((harness.isr(), harness.high_watermark(), harness.proposed()), (vec![1], 10, None));
    }
}

#[test]
fn a_retried_expansion_is_sent_exactly_twice() {
    let mut harness = BrokerHarness::with_log(log(LogShape { epoch_starts: &[(4, 0)], end_offset: 10 }));
    harness.partition(State {
        replicas: &[1, 2, 3, 4],
        isr: &[1, 2, 3],
        leader: Some(1),
        leader_epoch: 5,
        partition_epoch: 1,
    });
    harness.fetch(follower(4).at_offset(10));
    harness.alter_partition(IsrResponse { error: ErrorCode::UnknownServerError, partition_epoch: 1 });
    harness.alter_partition(IsrResponse { error: ErrorCode::None, partition_epoch: 2 });
    assert_eq!((harness.isr(), harness.proposed()), (vec![1, 2, 3, 4], None));
    assert_eq!(harness.replica().partition_epoch.0, 2);
}

#[test]
fn one_proposal_at_a_time() {
    let mut harness = BrokerHarness::with_log(log(LogShape { epoch_starts: &[(4, 0)], end_offset: 10 }));
    harness.partition(State {
        replicas: &[1, 2, 3, 4],
        isr: &[1, 2, 3],
        leader: Some(1),
        leader_epoch: 5,
        partition_epoch: 1,
    });
    harness.fetch(follower(4).at_offset(10));
    harness.wait(30_001);
    harness.shrink_check();
    assert_eq!(harness.proposed_isr(), Some(vec![1, 2, 3, 4]));
    assert_eq!(harness.maximal_isr(), [1, 2, 3, 4]);
}

#[test]
fn metadata_overtakes_a_proposal() {
    let mut harness = shrinking();
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(1), leader_epoch: 5, partition_epoch: 2 });
    assert!(!is_pending(&harness));
    harness.wait(30_001);
    harness.shrink_check();
    assert!(!is_pending(&harness), "not attempted: the earlier one is not answered");
    harness.alter_partition(IsrResponse { error: ErrorCode::None, partition_epoch: 2 });
    assert_eq!((harness.isr(), is_pending(&harness)), (vec![1, 2], false));
    harness.shrink_check();
    assert!(is_pending(&harness));
}

#[test]
fn a_response_of_another_leader_epoch_or_an_older_partition_epoch_is_not_taken() {
    let mut harness = expanding();
    harness.alter_partition(IsrResponse { error: ErrorCode::None, partition_epoch: 0 });
    assert!(is_pending(&harness));
    assert_eq!(harness.isr(), [1]);
}

/// The partitions of the AlterPartition request in flight.
fn partitions_in_flight(harness: &BrokerHarness) -> Vec<i32> {
    let Request::AlterPartition(request) =
        &harness.last_requests[&BrokerHarness::controller(Purpose::AlterPartition)].1
    else {
        panic!("no AlterPartition")
    };
    request.partitions.iter().map(|proposal| proposal.partition.partition).collect()
}

/// Responds to the AlterPartition request for this one partition, with a rejection.
fn respond_only(harness: &mut BrokerHarness, partition: i32) {
    let response = Response::AlterPartition(AlterPartitionResponse {
        error: ErrorCode::None,
        partitions: vec![AlteredPartition {
            partition: id(partition),
            error: ErrorCode::IneligibleReplica,
            leader: None,
            leader_epoch: crate::base::epoch::LeaderEpoch(0),
            partition_epoch: crate::base::epoch::PartitionEpoch(0),
            isr: Vec::new(),
            leader_recovery_state: crate::log::metadata_record::LeaderRecoveryState::Recovered,
        }],
    });
    harness.respond(BrokerHarness::controller(Purpose::AlterPartition), response);
}

#[test]
fn queued_proposals_share_the_next_request() {
    let mut harness = BrokerHarness::new(&[]);
    for partition in 0..3 {
        harness.partition_numbered(
            partition,
            State { replicas: &[1, 2], isr: &[1], leader: Some(1), leader_epoch: 0, partition_epoch: 0 },
        );
    }
    harness.fetch_all(follower(2).at_offset(0).partitions(&[(0, 0), (1, 0), (2, 0)]));
    assert_eq!(partitions_in_flight(&harness), [0]);
    respond_only(&mut harness, 0);
    assert_eq!(partitions_in_flight(&harness), [1, 2]);
    respond_only(&mut harness, 2);
    assert_eq!(partitions_in_flight(&harness), [1], "left out of the answer, sent again");
}

#[test]
fn a_rejected_request_is_sent_again_after_50_ms() {
    for error in [ErrorCode::StaleBrokerEpoch, ErrorCode::UnknownServerError, ErrorCode::UnsupportedVersion] {
        let mut harness = expanding();
        harness.alter_partition_failed(error);
        assert_eq!(harness.proposed_isr(), Some(vec![1, 2]));
        let correlation = harness.last_requests[&BrokerHarness::controller(Purpose::AlterPartition)].0;
        harness.run(49);
        assert_eq!(harness.last_requests[&BrokerHarness::controller(Purpose::AlterPartition)].0, correlation);
        harness.run(1);
        assert_ne!(harness.last_requests[&BrokerHarness::controller(Purpose::AlterPartition)].0, correlation);
        assert!(is_pending(&harness));
    }
}

#[test]
fn without_a_controller_the_proposal_is_retried_indefinitely() {
    let mut harness = shrinking();
    let first = harness.last_requests[&BrokerHarness::controller(Purpose::AlterPartition)].0;
    harness.run(100_000);
    assert_ne!(harness.last_requests[&BrokerHarness::controller(Purpose::AlterPartition)].0, first);
    assert_eq!((harness.isr(), harness.high_watermark()), (vec![1, 2], 0));
    assert!(harness.timers.contains_key(&Timer::IsrExpiration));
}

/// Recording a_pending_expansion_holds_the_high_watermark.
#[test]
fn a_pending_expansion_holds_the_high_watermark() {
    let mut harness = BrokerHarness::new(&[]);
    harness.partition(State {
        replicas: &[1, 2, 3],
        isr: &[1, 2],
        leader: Some(1),
        leader_epoch: 0,
        partition_epoch: 0,
    });
    harness.append(1);
    harness.append(1);
    harness.fetch(follower(2).at_offset(2));
    assert_eq!(harness.high_watermark(), 2);
    harness.fetch(follower(3).at_offset(1));
    assert_eq!(harness.proposed(), None);
    harness.fetch(follower(3).at_offset(2));
    assert_eq!(harness.proposed_isr(), Some(vec![1, 2, 3]));
    harness.append(1);
    harness.fetch(follower(2).at_offset(3));
    assert_eq!((harness.high_watermark(), harness.isr()), (2, vec![1, 2]));
    harness.fetch(follower(3).at_offset(3));
    assert_eq!((harness.high_watermark(), harness.isr()), (3, vec![1, 2]));
}
