//! Tests of DeleteRecords and the log start offset.

use crate::base::error_code::ErrorCode;
use crate::base::offset::Offset;
use crate::base::time::Millis;
use crate::broker::harness::*;
use crate::input::Input;
use crate::message::delete_records::{DeleteRecordsRequest, DeletedRecords};
use crate::message::fetch::FetchedPartition;
use crate::message::{Request, Response};

fn request(before: i64) -> Request {
    Request::DeleteRecords(DeleteRecordsRequest { timeout: Millis(5_000), partitions: vec![(id(0), Offset(before))] })
}

fn error_and_low_watermark(response: Option<Response>) -> Option<(ErrorCode, i64)> {
    let Response::DeleteRecords(response) = response? else {
        panic!("another answer");
    };
    let [DeletedRecords { error, low_watermark, .. }] = response.partitions[..] else {
        panic!("one partition");
    };
    Some((error, low_watermark.0))
}

/// A leader with ISR {1,2}, log end offset 100 and this high watermark.
fn leader(high_watermark: i64) -> BrokerHarness {
    let mut harness = BrokerHarness::with_log(log(LogShape { epoch_starts: &[(4, 0)], end_offset: 100 }));
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(1), leader_epoch: 5, partition_epoch: 1 });
    harness.fetch(follower(2).at_offset(high_watermark));
    assert_eq!(harness.high_watermark(), high_watermark);
    harness
}

#[test]
fn nothing_above_the_high_watermark_is_deleted() {
    let mut harness = leader(25);
    let (_, response) = harness.request(request(26));
    assert_eq!(error_and_low_watermark(response), Some((ErrorCode::OffsetOutOfRange, -1)));
    assert_eq!(harness.log().log_start_offset(), Offset(0));
}

#[test]
fn the_leader_deletes_at_once_and_responds_when_every_live_replica_has_followed() {
    let mut harness = leader(25);
    // -1 deletes up to the high watermark.
    let (number, response) = harness.request(request(-1));
    assert_eq!((error_and_low_watermark(response), harness.log().log_start_offset()), (None, Offset(25)));
    harness.fetch(follower(2).at_offset(25));
    assert_eq!(error_and_low_watermark(harness.response_to(number)), None, "it has told log start 0");
    let mut raised = follower(2).at_offset(25);
    raised.log_start = 25;
    harness.fetch(raised);
    assert_eq!(error_and_low_watermark(harness.response_to(number)), Some((ErrorCode::None, 25)));
}

#[test]
fn a_dead_replica_is_not_waited_for_and_a_slow_one_until_the_time_is_over() {
    let mut slow = leader(25);
    let (number, _) = slow.request(request(10));
    slow.run(5_001);
    assert_eq!(error_and_low_watermark(slow.response_to(number)), Some((ErrorCode::RequestTimedOut, 0)));

    let mut dead = leader(25);
    dead.metadata(vec![registered(Registered { broker: 2, epoch: 102, fenced: true, in_controlled_shutdown: false })]);
    let (_, response) = dead.request(request(10));
    assert_eq!(error_and_low_watermark(response), Some((ErrorCode::None, 10)));
}

#[test]
fn a_deposed_leader_rejects_new_requests_and_lets_parked_ones_expire() {
    let mut harness = leader(25);
    let (number, _) = harness.request(request(10));
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(2), leader_epoch: 6, partition_epoch: 2 });
    assert_eq!(error_and_low_watermark(harness.response_to(number)), None);
    harness.run(5_000);
    assert_eq!(
        error_and_low_watermark(harness.response_to(number)).map(|(error, _)| error),
        Some(ErrorCode::RequestTimedOut)
    );
    let (_, response) = harness.request(request(10));
    assert_eq!(error_and_low_watermark(response), Some((ErrorCode::NotLeaderOrFollower, -1)));
}

#[test]
fn a_follower_takes_over_the_log_start_of_its_leader() {
    let mut harness = BrokerHarness::with_log(log(LogShape { epoch_starts: &[(0, 0)], end_offset: 10 }));
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(2), leader_epoch: 0, partition_epoch: 0 });
    harness.respond_to_fetch(
        2,
        FetchedPartition {
            log_start_offset: Offset(4),
            ..fetched_partition(Fetched { high_watermark: 10, batches: Vec::new() })
        },
    );
    assert_eq!((harness.log().log_start_offset(), harness.epochs()), (Offset(4), vec![(0, 4)]));
}

#[test]
fn retention_stops_at_the_high_watermark() {
    let mut harness = leader(25);
    harness.input(Input::Retention(id(0), Offset(60)));
    assert_eq!(harness.log().log_start_offset(), Offset(25));
}
