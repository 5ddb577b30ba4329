//! Start, registration, heartbeats, controlled shutdown. Source: BrokerLifecycleManager.
//!
//! The heartbeat interval is 2 s.

use crate::base::config::Acks;
use crate::base::epoch::BrokerEpoch;
use crate::base::error_code::ErrorCode;
use crate::base::id::{CorrelationId, NodeId};
use crate::base::offset::Offset;
use crate::broker::harness::*;
use crate::broker::lifecycle::BrokerState;
use crate::input::Input;
use crate::log::disk::Disk;
use crate::log::metadata_record::MetadataRecord;
use crate::message::broker_lifecycle::{BrokerHeartbeatRequest, BrokerRegistrationResponse};
use crate::message::{Connection, Purpose, Request, Response};
use crate::outbox::Effect;

fn last_request(harness: &BrokerHarness) -> (CorrelationId, Request) {
    harness.last_requests[&BrokerHarness::controller(Purpose::Heartbeat)].clone()
}

fn last_heartbeat(harness: &BrokerHarness) -> BrokerHeartbeatRequest {
    match last_request(harness).1 {
        Request::BrokerHeartbeat(heartbeat) => heartbeat,
        other => panic!("not a heartbeat: {other:?}"),
    }
}

fn has_exited(harness: &BrokerHarness) -> bool {
    harness.effects.contains(&Effect::Exit)
}

#[test]
fn a_broker_registers_catches_up_and_asks_to_be_unfenced() {
    let mut harness = BrokerHarness::starting(Disk::default(), &[]);
    assert!(
        matches!(last_request(&harness).1, Request::BrokerRegistration(r) if r.previous_broker_epoch == BrokerEpoch(-1))
    );
    harness.register(7);
    assert_eq!((last_heartbeat(&harness).want_fence, last_heartbeat(&harness).current_metadata_offset), (true, -1));
    harness.heartbeat(HeartbeatReply { is_caught_up: false, is_fenced: true, should_shut_down: false });
    assert_eq!(harness.broker.lifecycle.state, BrokerState::Starting);
    harness.metadata(vec![registered(Registered { broker: 1, epoch: 7, fenced: true, in_controlled_shutdown: false })]);
    harness.run(10);
    assert_eq!((last_heartbeat(&harness).want_fence, last_heartbeat(&harness).current_metadata_offset), (true, 0));
    harness.heartbeat(HeartbeatReply { is_caught_up: true, is_fenced: true, should_shut_down: false });
    assert_eq!(harness.broker.lifecycle.state, BrokerState::Recovery);
    assert!(!last_heartbeat(&harness).want_fence, "at once");
    harness.heartbeat(HeartbeatReply { is_caught_up: true, is_fenced: false, should_shut_down: false });
    assert_eq!(harness.broker.lifecycle.state, BrokerState::Running);
    let before = last_request(&harness).0;
    harness.run(1_999);
    assert_eq!(last_request(&harness).0, before);
    harness.run(1);
    assert_ne!(last_request(&harness).0, before);
}

#[test]
fn a_rejected_registration_is_tried_again_after_the_heartbeat_interval_and_given_up_after_a_minute() {
    let mut harness = BrokerHarness::starting(Disk::default(), &[]);
    let rejection = || {
        Response::BrokerRegistration(BrokerRegistrationResponse {
            error: ErrorCode::DuplicateBrokerRegistration,
            broker_epoch: BrokerEpoch(-1),
        })
    };
    // These 29 rejections and the one after the loop, 2 s each, fill the minute.
    for _ in 0..29 {
        let before = last_request(&harness).0;
        harness.respond(BrokerHarness::controller(Purpose::Heartbeat), rejection());
        harness.run(1_999);
        assert_eq!(last_request(&harness).0, before);
        harness.run(1);
        assert_ne!(last_request(&harness).0, before);
    }
    harness.respond(BrokerHarness::controller(Purpose::Heartbeat), rejection());
    harness.run(2_000);
    assert_eq!(harness.broker.lifecycle.state, BrokerState::ShuttingDown);
}

#[test]
fn a_broker_that_has_not_caught_up_refuses_connections() {
    let mut harness = BrokerHarness::starting(Disk::default(), &[]);
    assert_eq!(harness.produce(Produce { partition: 0, records: 1, acks: Acks::Leader }).1, None);
    assert!(harness.disconnected());
}

#[test]
fn metadata_is_not_published_before_the_broker_has_caught_up() {
    use crate::message::metadata_fetch::MetadataFetchResponse;
    let mut harness = BrokerHarness::starting(Disk::default(), &[]);
    harness.register(7);
    let topic = MetadataRecord::Topic { topic: TOPIC, name: "t".into() };
    let fetch_response = |base_offset, record: MetadataRecord| {
        Response::MetadataFetch(MetadataFetchResponse {
            leader: None,
            base_offset,
            records: vec![record.into()],
            high_watermark: 3,
        })
    };
    let metadata = BrokerHarness::controller(Purpose::Metadata);
    harness.respond(metadata, fetch_response(0, topic));
    harness.respond(
        metadata,
        fetch_response(
            1,
            registration(0, State { replicas: &[1], isr: &[1], leader: Some(1), leader_epoch: 0, partition_epoch: 0 }),
        ),
    );
    harness.respond(
        metadata,
        fetch_response(
            2,
            registration(0, State { replicas: &[1], isr: &[1], leader: Some(1), leader_epoch: 1, partition_epoch: 1 }),
        ),
    );
    assert!(harness.broker.partitions.is_empty());
    harness.heartbeat(HeartbeatReply { is_caught_up: true, is_fenced: true, should_shut_down: false });
    assert_eq!(harness.replica().leader_epoch.0, 1);
}

#[test]
fn without_a_response_the_request_is_repeated() {
    let mut harness = BrokerHarness::new(&[]);
    harness.run(2_000);
    let first = last_request(&harness).0;
    harness.input(Input::Disconnected(Connection {
        from: NodeId::Broker(crate::base::id::BrokerId(LOCAL)),
        to: BrokerHarness::controller(Purpose::Heartbeat).0,
        purpose: Purpose::Heartbeat,
    }));
    harness.run(100);
    assert_ne!(last_request(&harness).0, first);
    let second = last_request(&harness).0;
    harness.run(2_000);
    assert_eq!(last_request(&harness).0, second, "a heartbeat interval later it is given up");
    harness.run(2_000);
    assert_ne!(last_request(&harness).0, second, "and a new one follows at the usual interval");
}

#[test]
fn a_stopping_broker_waits_for_approval_and_writes_its_checkpoints() {
    let mut harness = BrokerHarness::new(&[]);
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(1), leader_epoch: 0, partition_epoch: 0 });
    harness.append(1);
    harness.fetch(follower(2).at_offset(1));
    harness.run(2_000);
    harness.heartbeat(HeartbeatReply { is_caught_up: true, is_fenced: false, should_shut_down: false });
    harness.input(Input::Stop);
    assert_eq!(harness.broker.lifecycle.state, BrokerState::PendingControlledShutdown);
    assert!(last_heartbeat(&harness).want_shut_down, "at once");
    harness.heartbeat(HeartbeatReply { is_caught_up: true, is_fenced: false, should_shut_down: false });
    let before = last_request(&harness).0;
    harness.run(50);
    assert_ne!(last_request(&harness).0, before, "first after 50 ms");
    harness.heartbeat(HeartbeatReply { is_caught_up: true, is_fenced: false, should_shut_down: true });
    assert!(has_exited(&harness));
    assert_eq!(harness.disk.clean_shutdown, Some(BrokerEpoch(101)));
    assert_eq!(harness.disk.high_watermark_checkpoint[&id(0)], Offset(1));
    assert_eq!(harness.disk.recovery_point_checkpoint[&id(0)], Offset(1));
    assert_eq!(harness.log().recovery_point(), Offset(1));
}

#[test]
fn a_broker_that_does_not_run_yet_stops_at_once() {
    let mut harness = BrokerHarness::starting(Disk::default(), &[]);
    harness.input(Input::Stop);
    assert!(has_exited(&harness));
    assert_eq!(harness.disk.clean_shutdown, None, "its logs were never opened");
}

#[test]
fn without_a_controller_metadata_fetches_back_off() {
    let mut harness = BrokerHarness::starting(Disk::default(), &[]);
    // The wait doubles from 50 ms, up to 500 ms.
    for wait in [50, 100, 200, 400, 500, 500] {
        let (to, purpose) = BrokerHarness::controller(Purpose::Metadata);
        let before = harness.last_requests[&(to, purpose)].0;
        let from = NodeId::Broker(crate::base::id::BrokerId(LOCAL));
        harness.input(Input::Disconnected(Connection { from, to, purpose }));
        harness.run(wait - 1);
        assert_eq!(harness.last_requests[&(to, purpose)].0, before);
        harness.run(1);
        assert_ne!(harness.last_requests[&(to, purpose)].0, before);
    }
}

#[test]
fn the_clean_shutdown_marker_is_deleted_at_start() {
    let disk = Disk { clean_shutdown: Some(BrokerEpoch(9)), ..Disk::default() };
    let mut harness = BrokerHarness::starting(disk, &[]);
    assert!(
        matches!(last_request(&harness).1, Request::BrokerRegistration(r) if r.previous_broker_epoch == BrokerEpoch(9))
    );
    harness.register(7);
    harness.metadata(Vec::new());
    harness.heartbeat(HeartbeatReply { is_caught_up: true, is_fenced: true, should_shut_down: false });
    assert_eq!(harness.disk.clean_shutdown, None);
}

/// Observed on 4.3.1: an epoch without records is gone after any restart, and the high watermark is the checkpoint.
#[test]
fn a_restarted_broker_has_its_log_without_an_empty_epoch_and_its_checkpointed_high_watermark() {
    let mut harness = BrokerHarness::new(&[]);
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(1), leader_epoch: 0, partition_epoch: 0 });
    harness.append(2);
    harness.fetch(follower(2).at_offset(1));
    harness.run(5_000);
    harness.fetch(follower(2).at_offset(2));
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(1), leader_epoch: 1, partition_epoch: 1 });
    assert_eq!((harness.high_watermark(), harness.epochs()), (2, vec![(0, 0), (1, 2)]));
    let mut restarted = BrokerHarness::starting(harness.disk, &[]);
    restarted.metadata(vec![
        MetadataRecord::Topic { topic: TOPIC, name: "t".into() },
        registered(Registered { broker: 2, epoch: 102, fenced: false, in_controlled_shutdown: false }),
        registration(0, State { replicas: &[1, 2], isr: &[2], leader: Some(2), leader_epoch: 2, partition_epoch: 2 }),
    ]);
    restarted.register(103);
    restarted.heartbeat(HeartbeatReply { is_caught_up: true, is_fenced: true, should_shut_down: false });
    assert_eq!((restarted.log_end_offset(), restarted.high_watermark()), (2, 1));
    assert_eq!(restarted.epochs(), [(0, 0)]);
    assert_eq!(restarted.asked_of(2), Some(Asked { offset: 2, leader_epoch: 2, last_fetched_epoch: Some(0) }));
}

#[test]
fn unassigned_logs_are_set_aside_at_start() {
    let mut disk = Disk::default();
    disk.logs.insert(id(0), log(LogShape { epoch_starts: &[(0, 0)], end_offset: 3 }).into());
    let mut harness = BrokerHarness::starting(disk, &[]);
    harness.metadata(vec![MetadataRecord::Topic { topic: TOPIC, name: "t".into() }]);
    assert!(!harness.disk.logs.is_empty(), "not before it is registered");
    harness.register(7);
    harness.heartbeat(HeartbeatReply { is_caught_up: true, is_fenced: true, should_shut_down: false });
    assert!(harness.disk.logs.is_empty());
}
