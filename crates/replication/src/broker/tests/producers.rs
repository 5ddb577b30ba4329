//! Idempotent producers at the broker: duplicates, sequence gaps, expiry, producer ids.

use crate::base::config::Acks;
use crate::base::error_code::ErrorCode;
use crate::base::id::ProducerIdAndEpoch;
use crate::base::offset::Offset;
use crate::base::timer::Timer;
use crate::base::why::{ProducerFault, Why};
use crate::broker::harness::*;
use crate::log::record::Record;
use crate::log::record_batch::{NO_SEQUENCE, RecordBatch};
use crate::message::producer_id::{AllocateProducerIdsResponse, InitProducerIdRequest, ProducerIdsBlock};
use crate::message::{Purpose, Request, Response};
use crate::outbox::Effect;

/// Leads partition 0 with replicas and ISR {1,2}; the log is empty.
fn leader(settings: &[(&str, &str)]) -> BrokerHarness {
    let mut harness = BrokerHarness::new(settings);
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(1), leader_epoch: 0, partition_epoch: 0 });
    harness
}

fn reasons(harness: &BrokerHarness) -> Vec<Why> {
    let why = |effect: &Effect| match effect {
        Effect::Explain(why) => Some(why.clone()),
        _ => None,
    };
    harness.effects.iter().filter_map(why).collect()
}

const PRODUCER: ProducerIdAndEpoch = ProducerIdAndEpoch { id: 7, epoch: 0 };

#[test]
fn a_duplicate_gets_the_original_offset_and_is_reported() {
    let mut harness = leader(&[]);
    harness.append(3);
    assert_eq!(
        harness.append_batch(numbered(Sent { producer_id: 7, epoch: 0, sequence: 0, records: 2 })),
        (ErrorCode::None, 3)
    );
    harness.append(1);
    assert_eq!(
        harness.append_batch(numbered(Sent { producer_id: 7, epoch: 0, sequence: 0, records: 2 })),
        (ErrorCode::None, 3)
    );
    let duplicate = Why::DuplicateBatch {
        partition: id(0),
        producer: PRODUCER,
        base_sequence: 0,
        last_sequence: 1,
        base_offset: Offset(3),
    };
    assert_eq!(reasons(&harness), [duplicate]);
    assert_eq!(harness.log_end_offset(), 6);
}

/// With acks=all a duplicate waits for the high watermark, like the original.
#[test]
fn a_duplicate_with_acks_all_waits_until_the_original_is_committed() {
    let mut harness = leader(&[]);
    let (first, _) =
        harness.produce_batch(0, numbered(Sent { producer_id: 7, epoch: 0, sequence: 0, records: 2 }), Acks::All);
    harness.append(4);
    let (copy, response) =
        harness.produce_batch(0, numbered(Sent { producer_id: 7, epoch: 0, sequence: 0, records: 2 }), Acks::All);
    assert_eq!(response, None);
    harness.fetch(follower(2).at_offset(2));
    for number in [first, copy] {
        let response = harness.produced(number).expect("both are answered together");
        assert_eq!((response.error, response.base_offset), (ErrorCode::None, Offset(0)));
    }
}

/// Min ISR is checked before the sequence.
#[test]
fn a_duplicate_is_rejected_below_min_isr() {
    let mut harness = leader(&[]);
    harness.append_batch(numbered(Sent { producer_id: 7, epoch: 0, sequence: 0, records: 1 }));
    harness.topic_config("min.insync.replicas", "2");
    harness.partition(State { replicas: &[1, 2], isr: &[1], leader: Some(1), leader_epoch: 0, partition_epoch: 1 });
    let (_, response) =
        harness.produce_batch(0, numbered(Sent { producer_id: 7, epoch: 0, sequence: 0, records: 1 }), Acks::All);
    assert_eq!(response.map(|response| response.error), Some(ErrorCode::NotEnoughReplicas));
}

#[test]
fn a_sequence_error_includes_the_log_start_offset() {
    let mut harness = leader(&[]);
    for sequence in 0..3 {
        harness.append_batch(numbered(Sent { producer_id: 7, epoch: 0, sequence, records: 1 }));
    }
    let (_, response) =
        harness.produce_batch(0, numbered(Sent { producer_id: 7, epoch: 0, sequence: 13, records: 1 }), Acks::Leader);
    let response = response.expect("a refusal at once");
    assert_eq!(response.error, ErrorCode::OutOfOrderSequenceNumber);
    assert_eq!((response.base_offset, response.log_start_offset), (Offset::UNKNOWN, Offset(0)));
    let refused = Why::ProducerRejected {
        partition: id(0),
        producer: PRODUCER,
        base_sequence: 13,
        because: ProducerFault::NotNext { expected: 3 },
    };
    assert_eq!(reasons(&harness), [refused]);
    assert_eq!(harness.log_end_offset(), 3);
}

/// A follower rebuilds producer state from the batches it copies, and uses it as leader.
#[test]
fn a_new_leader_recognises_duplicates_of_replicated_batches() {
    let mut harness = BrokerHarness::new(&[]);
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(2), leader_epoch: 0, partition_epoch: 0 });
    let copied = |base: i64, batch: RecordBatch| {
        std::sync::Arc::new(RecordBatch {
            base_offset: Offset(base),
            leader_epoch: crate::base::epoch::LeaderEpoch(0),
            ..batch
        })
    };
    let records = vec![
        copied(0, numbered(Sent { producer_id: 7, epoch: 0, sequence: 0, records: 1 })),
        copied(1, numbered(Sent { producer_id: 7, epoch: 0, sequence: 1, records: 1 })),
    ];
    harness.respond_to_fetch(2, fetched_partition(Fetched { high_watermark: 1, batches: records }));
    harness.partition(State { replicas: &[1, 2], isr: &[1, 2], leader: Some(1), leader_epoch: 1, partition_epoch: 1 });
    assert_eq!(
        harness.append_batch(numbered(Sent { producer_id: 7, epoch: 0, sequence: 1, records: 1 })),
        (ErrorCode::None, 1)
    );
    assert_eq!(
        harness.append_batch(numbered(Sent { producer_id: 7, epoch: 0, sequence: 3, records: 1 })).0,
        ErrorCode::OutOfOrderSequenceNumber
    );
    assert_eq!(
        harness.append_batch(numbered(Sent { producer_id: 7, epoch: 0, sequence: 2, records: 1 })),
        (ErrorCode::None, 2)
    );
}

/// A producer expires by the timestamp of its newest record, at the first check after that.
#[test]
fn a_producer_is_forgotten_when_its_newest_record_is_old_enough() {
    let mut harness =
        leader(&[("producer.id.expiration.ms", "5000"), ("producer.id.expiration.check.interval.ms", "1000")]);
    let batch_stamped_now = |harness: &BrokerHarness| {
        let mut batch = numbered(Sent { producer_id: 7, epoch: 0, sequence: 0, records: 1 });
        let Record { id, payload, .. } = batch.records[0].clone();
        batch.records = [Record::new(id, harness.at.as_millis(), payload)].into();
        batch
    };
    let first = batch_stamped_now(&harness);
    harness.append_batch(first.clone());
    harness.run(4_999);
    assert_eq!(harness.append_batch(first.clone()), (ErrorCode::None, 0));
    harness.run(1_000);
    // The producer is forgotten, so the duplicate is appended as a new batch.
    assert_eq!(harness.append_batch(first), (ErrorCode::None, 1));
}

/// No client may send a transaction marker, or a batch with a producer id but no sequence number.
#[test]
fn a_marker_from_a_client_and_a_producer_without_sequences_are_rejected() {
    let mut harness = leader(&[]);
    harness.end_transaction(Marker {
        producer_id: 7,
        epoch: 0,
        result: crate::log::record_batch::TransactionResult::Commit,
    });
    let marker = harness.log().last_batch().expect("the marker").as_ref().clone();
    let forged = RecordBatch { base_offset: Offset::ZERO, ..marker };
    let unnumbered = numbered(Sent { producer_id: 7, epoch: 0, sequence: NO_SEQUENCE, records: 1 });
    for batch in [forged, unnumbered] {
        assert_eq!(harness.append_batch(batch).0, ErrorCode::InvalidRecord);
    }
    assert_eq!(harness.log_end_offset(), 1);
}

fn init_producer_id(harness: &mut BrokerHarness) -> (ErrorCode, Option<ProducerIdAndEpoch>) {
    let (_, result) = harness.request(Request::InitProducerId(InitProducerIdRequest { transaction: None }));
    match result {
        Some(Response::InitProducerId(response)) => (response.error, response.producer),
        other => panic!("{other:?}"),
    }
}

fn give_block(harness: &mut BrokerHarness, first_producer_id: i64) {
    let block = ProducerIdsBlock { first_producer_id, size: 1_000 };
    let response =
        Response::AllocateProducerIds(AllocateProducerIdsResponse { error: ErrorCode::None, block: Some(block) });
    harness.respond(BrokerHarness::controller(Purpose::Forwarding), response);
}

/// 1 if the broker has requested a block of ids since the last call, otherwise 0.
fn take_block_request_count(harness: &mut BrokerHarness) -> usize {
    harness.last_requests.remove(&BrokerHarness::controller(Purpose::Forwarding)).is_some().into()
}

#[test]
fn ids_come_from_blocks_of_the_controller() {
    let mut harness = BrokerHarness::new(&[]);
    let loading = (ErrorCode::CoordinatorLoadInProgress, None);
    assert_eq!(init_producer_id(&mut harness), loading);
    assert_eq!(init_producer_id(&mut harness), loading);
    give_block(&mut harness, 4_000);
    for n in 0..=900 {
        assert_eq!(take_block_request_count(&mut harness), usize::from(n == 0), "before {n}");
        let given = ProducerIdAndEpoch { id: 4_000 + n, epoch: 0 };
        assert_eq!(init_producer_id(&mut harness), (ErrorCode::None, Some(given)));
    }
    // The 901st id makes it ask for the next block, which it begins when this one is used up.
    give_block(&mut harness, 9_000);
    assert_eq!(take_block_request_count(&mut harness), 1);
    for n in 901..1_000 {
        assert_eq!(init_producer_id(&mut harness).1.map(|given| given.id), Some(4_000 + n));
    }
    assert_eq!(init_producer_id(&mut harness).1.map(|given| given.id), Some(9_000));
    assert_eq!(take_block_request_count(&mut harness), 0);
}

#[test]
fn a_block_that_does_not_come_is_asked_for_again_when_a_producer_wants_an_id() {
    let mut harness = BrokerHarness::new(&[]);
    let key = BrokerHarness::controller(Purpose::Forwarding);
    init_producer_id(&mut harness);
    let (correlation, _) = harness.last_requests[&key].clone();
    harness.run(30_000);
    assert!(!harness.timers.contains_key(&Timer::RequestTimeout(correlation)));
    take_block_request_count(&mut harness);
    // The request has timed out. The back-off lasts 50 ms, and only then does a producer cause another request.
    for (wait, asked) in [(0, 0), (49, 0), (1, 1)] {
        harness.wait(wait);
        init_producer_id(&mut harness);
        assert_eq!(take_block_request_count(&mut harness), asked, "after {wait} ms more");
    }
}
