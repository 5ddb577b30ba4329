//! An idempotent producer against scripted brokers: ids, sequences, epochs and retries.
//! Source: SenderTest, TransactionManagerTest.
//!
//! `partitions` arguments list each partition's leader (0 for none) and leader epoch. `advance(120)` and `advance(240)`
//! wait out the first and the second retry back-off. An offset of -1 is unknown. `index` is a partition of topic `t`.
//! A sequence is *unresolved* when a retried batch has expired, and the producer cannot yet tell whether it was stored.

use super::identity::IdState;
use super::transaction_manager::Numbering;
use super::*;
use crate::base::id::ProducerIdAndEpoch;
use crate::base::offset::Offset;
use crate::client::harness::{ClientHarness, cluster, partition};
use crate::message::application::SendOutcome;
use crate::message::produce::{ProduceResponse, ProducedPartition};
use crate::message::producer_id::InitProducerIdResponse;
use crate::message::{Body, Envelope, Request, Response};

type ProducerHarness = ClientHarness<Producer>;

/// An arbitrary producer id, taken from Kafka's own tests.
const ID: i64 = 343_434;

/// A producer whose cluster has topic `t`, and which has asked for its producer id. Batches do not linger.
fn producer_awaiting_id(settings: &[(&str, &str)], partitions: &[(i32, i32)]) -> ProducerHarness {
    let mut all = vec![("enable.idempotence", "true"), ("linger.ms", "0")];
    all.extend(settings);
    let mut harness = ClientHarness::producer(&all);
    harness.cluster = Some(cluster(partitions));
    harness
}

/// A producer that has its id, in this epoch.
fn producer_with_id(epoch: i16, settings: &[(&str, &str)], partitions: &[(i32, i32)]) -> ProducerHarness {
    let mut harness = producer_awaiting_id(settings, partitions);
    give_id(&mut harness, Given { producer_id: ID, epoch });
    harness
}

struct Given {
    producer_id: i64,
    epoch: i16,
}

fn give_id(harness: &mut ProducerHarness, Given { producer_id: id, epoch }: Given) {
    let request = harness.next_request().expect("an InitProducerId");
    assert!(matches!(request.body, Body::Request(Request::InitProducerId(_))), "{request:?}");
    let response = InitProducerIdResponse { error: ErrorCode::None, producer: Some(ProducerIdAndEpoch { id, epoch }) };
    harness.respond(&request, Response::InitProducerId(response));
}

/// Sends one record in a batch of its own.
fn send(harness: &mut ProducerHarness, index: i32, value: &str) {
    harness.send(index, &[value]);
}

/// A batch on its way: partition, values, epoch and first sequence.
type Numbered = (i32, String, i16, i32);

struct Batch<'a> {
    partition: i32,
    values: &'a str,
    epoch: i16,
    sequence: i32,
}

fn numbered(Batch { partition: index, values, epoch, sequence: base_sequence }: Batch<'_>) -> Numbered {
    (index, values.to_string(), epoch, base_sequence)
}

fn batches(request: &Envelope) -> Vec<Numbered> {
    let Body::Request(Request::Produce(produce)) = &request.body else {
        panic!("{request:?}");
    };
    let value = |record: &Record| record.value().as_deref().unwrap_or("-").to_string();
    let batches = produce.batches.iter().map(|(partition, batch)| {
        let values: Vec<_> = batch.records.iter().map(value).collect();
        let epoch = batch.producer.expect("a numbered batch").epoch;
        (partition.partition, values.join(" "), epoch, batch.base_sequence)
    });
    batches.collect()
}

fn in_flight(harness: &ProducerHarness) -> Vec<Numbered> {
    harness.requests.iter().flat_map(batches).collect()
}

struct PartitionResponse {
    error: ErrorCode,
    base_offset: i64,
    log_start_offset: i64,
}

/// Responds to the n-th of the requests in flight, the same for each of its partitions.
fn respond_to_nth(
    harness: &mut ProducerHarness,
    n: usize,
    PartitionResponse { error, base_offset, log_start_offset }: PartitionResponse,
) {
    let request = harness.requests.remove(n);
    let responses = batches(&request).into_iter().map(|(index, ..)| ProducedPartition {
        partition: partition(index),
        error,
        base_offset: Offset(base_offset),
        log_start_offset: Offset(log_start_offset),
        current_leader: None,
    });
    let response = Response::Produce(ProduceResponse { partitions: responses.collect() });
    harness.respond(&request, response);
}

fn reject(harness: &mut ProducerHarness, error: ErrorCode) {
    respond_to_nth(harness, 0, PartitionResponse { error, base_offset: -1, log_start_offset: -1 });
}

fn accept(harness: &mut ProducerHarness, base_offset: i64) {
    respond_to_nth(harness, 0, PartitionResponse { error: ErrorCode::None, base_offset, log_start_offset: 0 });
}

fn outcomes(harness: &mut ProducerHarness) -> Vec<SendOutcome> {
    let outcome = |completion| match completion {
        Completion::Sent { outcome, .. } => outcome,
        other => panic!("{other:?}"),
    };
    std::mem::take(&mut harness.completed).into_iter().map(outcome).collect()
}

fn acknowledged(offset: i64) -> SendOutcome {
    SendOutcome::Acknowledged { base_offset: Some(Offset(offset)) }
}

fn failed(error: SendError, at_ms: u64) -> SendOutcome {
    SendOutcome::Failed { error, at: SimTime(at_ms * 1_000) }
}

fn manager(harness: &ProducerHarness) -> &TransactionManager {
    harness.client.transactions().expect("an idempotent producer")
}

fn numbering(harness: &ProducerHarness, index: i32) -> Numbering {
    manager(harness).numbering(partition(index)).expect("a numbered partition")
}

/// Next sequence, and the last acknowledged.
fn sequences(harness: &ProducerHarness, index: i32) -> (i32, Option<i32>) {
    let numbering = numbering(harness, index);
    (numbering.next_sequence, numbering.last_acked_sequence)
}

fn epoch(harness: &ProducerHarness) -> i16 {
    manager(harness).producer().expect("an id").epoch
}

fn wait_reason(harness: &ProducerHarness, index: i32) -> Option<BatchWaits> {
    let ProcessConfig::Producer(config) = &harness.config.process else {
        panic!("a producer's config");
    };
    match harness.client.why_batch_waits(partition(index), harness.at, config)? {
        Why::BatchWaits { because, .. } => Some(because),
        other => panic!("{other:?}"),
    }
}

#[test]
fn an_id_is_asked_for_at_the_start_and_nothing_is_sent_before() {
    let mut harness = producer_awaiting_id(&[], &[(1, 0)]);
    send(&mut harness, 0, "a");
    assert_eq!(wait_reason(&harness, 0), Some(BatchWaits::NoProducerId));
    assert_eq!(harness.requests.len(), 1);
    let request = harness.next_request().expect("an InitProducerId");
    let loading = InitProducerIdResponse { error: ErrorCode::CoordinatorLoadInProgress, producer: None };
    harness.respond(&request, Response::InitProducerId(loading));
    assert_eq!(manager(&harness).id, IdState::BackingOff);
    harness.advance(99);
    assert_eq!(harness.requests.len(), 0);
    harness.advance(1);
    give_id(&mut harness, Given { producer_id: ID, epoch: 0 });
    assert_eq!(in_flight(&harness), [numbered(Batch { partition: 0, values: "a", epoch: 0, sequence: 0 })]);
}

#[test]
fn a_lost_request_for_an_id_is_sent_again() {
    let mut harness = producer_awaiting_id(&[], &[(1, 0)]);
    harness.disconnect(1);
    harness.advance(100);
    give_id(&mut harness, Given { producer_id: ID, epoch: 0 });
    assert_eq!(epoch(&harness), 0);
}

/// While it waits for a producer id, the sender loop does not reach the expiry check.
#[test]
fn nothing_expires_while_an_id_is_asked_for() {
    let settings = [("delivery.timeout.ms", "1500"), ("request.timeout.ms", "1500")];
    let mut harness = producer_awaiting_id(&settings, &[(1, 0)]);
    send(&mut harness, 0, "a");
    harness.advance(1_499);
    assert_eq!(harness.requests.len(), 1);
    harness.at = SimTime(1_500_000);
    harness.input(Input::Timer(Timer::DeliveryTimeout));
    assert_eq!(outcomes(&mut harness), []);
    give_id(&mut harness, Given { producer_id: ID, epoch: 0 });
    assert_eq!(outcomes(&mut harness), [failed(SendError::Timeout { ever_sent: true }, 1_500)]);
}

#[test]
fn several_batches_may_be_in_flight() {
    let mut harness = producer_with_id(0, &[], &[(1, 0)]);
    send(&mut harness, 0, "a");
    send(&mut harness, 0, "b");
    assert_eq!(sequences(&harness, 0), (2, None));
    assert_eq!(
        in_flight(&harness),
        [
            numbered(Batch { partition: 0, values: "a", epoch: 0, sequence: 0 }),
            numbered(Batch { partition: 0, values: "b", epoch: 0, sequence: 1 })
        ]
    );
    accept(&mut harness, 0);
    assert_eq!(sequences(&harness, 0), (2, Some(0)));
    accept(&mut harness, 1);
    assert_eq!(sequences(&harness, 0), (2, Some(1)));
    assert_eq!(outcomes(&mut harness), [acknowledged(0), acknowledged(1)]);
}

/// In Kafka's test, `d` is sent only after `c` completes, because the test does not run the sender in between. The real
/// loop does, so `d`, which is not a retry, leaves right after the last retry, `c`.
#[test]
fn failed_batches_are_retried_one_at_a_time_in_order() {
    let mut harness = producer_with_id(0, &[], &[(1, 0)]);
    for value in ["a", "b", "c"] {
        send(&mut harness, 0, value);
    }
    reject(&mut harness, ErrorCode::LeaderNotAvailable);
    send(&mut harness, 0, "d");
    reject(&mut harness, ErrorCode::OutOfOrderSequenceNumber);
    reject(&mut harness, ErrorCode::OutOfOrderSequenceNumber);
    for (offset, value) in [(0, "a"), (1, "b")] {
        harness.advance(240);
        assert_eq!(
            in_flight(&harness),
            [numbered(Batch { partition: 0, values: value, epoch: 0, sequence: offset as i32 })]
        );
        accept(&mut harness, offset);
    }
    assert_eq!(
        in_flight(&harness),
        [
            numbered(Batch { partition: 0, values: "c", epoch: 0, sequence: 2 }),
            numbered(Batch { partition: 0, values: "d", epoch: 0, sequence: 3 })
        ]
    );
    accept(&mut harness, 2);
    accept(&mut harness, 3);
    assert_eq!(outcomes(&mut harness), [0, 1, 2, 3].map(acknowledged));
    assert_eq!(epoch(&harness), 0);
}

#[test]
fn responses_out_of_order_put_the_batches_back_in_order() {
    let mut harness = producer_with_id(0, &[], &[(1, 0)]);
    send(&mut harness, 0, "a");
    send(&mut harness, 0, "b");
    respond_to_nth(
        &mut harness,
        1,
        PartitionResponse { error: ErrorCode::OutOfOrderSequenceNumber, base_offset: -1, log_start_offset: -1 },
    );
    reject(&mut harness, ErrorCode::NotLeaderOrFollower);
    let queue = harness.client.accumulator().queues()[&partition(0)].batches.iter();
    let queued: Vec<_> = queue.filter_map(|batch| Some(batch.producer_state()?.base_sequence)).collect();
    assert_eq!(queued, [0, 1]);
    for (offset, value) in [(0, "a"), (1, "b")] {
        harness.advance(240);
        assert_eq!(
            in_flight(&harness),
            [numbered(Batch { partition: 0, values: value, epoch: 0, sequence: offset as i32 })]
        );
        accept(&mut harness, offset);
    }
    assert_eq!(outcomes(&mut harness), [acknowledged(0), acknowledged(1)]);
}

#[test]
fn a_duplicate_sequence_is_a_success_without_an_offset() {
    let mut harness = producer_with_id(0, &[], &[(1, 0)]);
    send(&mut harness, 0, "a");
    send(&mut harness, 0, "b");
    respond_to_nth(
        &mut harness,
        1,
        PartitionResponse { error: ErrorCode::None, base_offset: 1000, log_start_offset: 0 },
    );
    reject(&mut harness, ErrorCode::DuplicateSequenceNumber);
    let without_offset = SendOutcome::Acknowledged { base_offset: None };
    assert_eq!(outcomes(&mut harness), [acknowledged(1000), without_offset]);
    assert_eq!(sequences(&harness, 0), (2, Some(1)));
    assert_eq!(numbering(&harness, 0).last_acked_offset, Some(Offset(1000)));
}

#[test]
fn a_gap_before_the_next_batch_begins_a_new_epoch() {
    let mut harness = producer_with_id(0, &[], &[(1, 0)]);
    harness.send(0, &["a", "b"]);
    accept(&mut harness, 500);
    send(&mut harness, 0, "c");
    assert_eq!(in_flight(&harness), [numbered(Batch { partition: 0, values: "c", epoch: 0, sequence: 2 })]);
    reject(&mut harness, ErrorCode::OutOfOrderSequenceNumber);
    assert_eq!(epoch(&harness), 1);
    assert_eq!(sequences(&harness, 0), (1, None));
    let bumped =
        Why::EpochBumped { producer: Some(ProducerIdAndEpoch { id: ID, epoch: 1 }), partitions: vec![partition(0)] };
    assert!(harness.explained.contains(&bumped));
    harness.advance(120);
    assert_eq!(in_flight(&harness), [numbered(Batch { partition: 0, values: "c", epoch: 1, sequence: 0 })]);
    accept(&mut harness, 502);
    assert_eq!(outcomes(&mut harness), [acknowledged(500), acknowledged(502)]);
}

#[test]
fn an_idle_partition_keeps_its_epoch_until_its_next_batch() {
    let mut harness = producer_with_id(0, &[], &[(1, 0), (2, 0)]);
    send(&mut harness, 1, "x");
    accept(&mut harness, 0);
    harness.send(0, &["a", "b"]);
    accept(&mut harness, 500);
    send(&mut harness, 0, "c");
    reject(&mut harness, ErrorCode::OutOfOrderSequenceNumber);
    assert_eq!(epoch(&harness), 1);
    assert_eq!(sequences(&harness, 1), (1, Some(0)));
    assert_eq!(numbering(&harness, 1).producer.map(|on| on.epoch), Some(0));
    send(&mut harness, 1, "y");
    assert_eq!(in_flight(&harness), [numbered(Batch { partition: 1, values: "y", epoch: 1, sequence: 0 })]);
}

#[test]
fn after_a_failed_batch_the_rest_get_new_sequences() {
    let mut harness = producer_with_id(0, &[], &[(1, 0)]);
    send(&mut harness, 0, "a");
    send(&mut harness, 0, "b");
    reject(&mut harness, ErrorCode::MessageTooLarge);
    let too_large = failed(SendError::Broker(ErrorCode::MessageTooLarge), 0);
    assert_eq!(outcomes(&mut harness), [too_large]);
    assert_eq!(epoch(&harness), 1);
    reject(&mut harness, ErrorCode::OutOfOrderSequenceNumber);
    harness.advance(120);
    assert_eq!(in_flight(&harness), [numbered(Batch { partition: 0, values: "b", epoch: 1, sequence: 0 })]);
    accept(&mut harness, 0);
    assert_eq!(outcomes(&mut harness), [acknowledged(0)]);
    assert_eq!(epoch(&harness), 1);
}

#[test]
fn an_expired_batch_that_was_never_sent_leaves_no_unresolved_sequence() {
    let settings = [("delivery.timeout.ms", "1500"), ("request.timeout.ms", "1500")];
    let mut harness = producer_with_id(0, &settings, &[(0, 3)]);
    send(&mut harness, 0, "a");
    harness.advance(1_500);
    let timeout = failed(SendError::Timeout { ever_sent: false }, 1_500);
    assert_eq!(outcomes(&mut harness), [timeout]);
    assert_eq!(manager(&harness).numbering(partition(0)), None);
    assert_eq!(epoch(&harness), 0);
}

/// The retry back-off exceeds the delivery time-out, so a batch that fails once expires in the queue.
const EXPIRES_IN_THE_QUEUE: [(&str, &str); 4] = [
    ("delivery.timeout.ms", "1500"),
    ("request.timeout.ms", "1500"),
    ("retry.backoff.ms", "2000"),
    ("retry.backoff.max.ms", "2000"),
];

/// The first of two batches has expired after a retry, the second is in flight, a third waits.
fn with_an_unresolved_sequence() -> ProducerHarness {
    let mut harness = producer_with_id(0, &EXPIRES_IN_THE_QUEUE, &[(1, 0)]);
    send(&mut harness, 0, "a");
    harness.advance(1_000);
    send(&mut harness, 0, "b");
    reject(&mut harness, ErrorCode::RequestTimedOut);
    harness.advance(600);
    let timeout = failed(SendError::Timeout { ever_sent: true }, 1_500);
    assert_eq!(outcomes(&mut harness), [timeout]);
    assert_eq!(numbering(&harness, 0).unresolved, Some(1));
    send(&mut harness, 0, "c");
    assert_eq!(in_flight(&harness), [numbered(Batch { partition: 0, values: "b", epoch: 0, sequence: 1 })]);
    assert_eq!(wait_reason(&harness, 0), Some(BatchWaits::UnresolvedSequence));
    harness
}

#[test]
fn a_later_success_resolves_an_expired_batch() {
    let mut harness = with_an_unresolved_sequence();
    accept(&mut harness, 1);
    assert_eq!(numbering(&harness, 0).unresolved, None);
    assert_eq!(in_flight(&harness), [numbered(Batch { partition: 0, values: "c", epoch: 0, sequence: 2 })]);
    assert_eq!(epoch(&harness), 0);
}

#[test]
fn a_gap_after_an_expired_batch_bumps_the_epoch() {
    let mut harness = with_an_unresolved_sequence();
    reject(&mut harness, ErrorCode::OutOfOrderSequenceNumber);
    assert_eq!(epoch(&harness), 1);
    let numbering = numbering(&harness, 0);
    assert_eq!((numbering.unresolved, numbering.next_sequence), (None, 1));
    let queue = &harness.client.accumulator().queues()[&partition(0)].batches;
    assert_eq!(queue[0].producer_state().map(|state| state.base_sequence), Some(0));
}

#[test]
fn an_unresolved_sequence_with_nothing_in_flight_bumps_the_epoch() {
    let mut harness = producer_with_id(0, &EXPIRES_IN_THE_QUEUE, &[(1, 0)]);
    send(&mut harness, 0, "a");
    reject(&mut harness, ErrorCode::RequestTimedOut);
    harness.advance(1_500);
    assert_eq!(manager(&harness).producer(), Some(ProducerIdAndEpoch { id: ID, epoch: 1 }));
    assert_eq!(numbering(&harness, 0).unresolved, None);
    assert_eq!(sequences(&harness, 0), (0, None));
}

#[test]
fn a_producer_the_broker_does_not_know_begins_a_new_epoch() {
    let mut harness = producer_with_id(0, &[], &[(1, 0)]);
    send(&mut harness, 0, "a");
    accept(&mut harness, 1000);
    harness.send(0, &["b", "c"]);
    respond_to_nth(
        &mut harness,
        0,
        PartitionResponse { error: ErrorCode::UnknownProducerId, base_offset: -1, log_start_offset: 1010 },
    );
    assert_eq!(epoch(&harness), 1);
    harness.advance(120);
    assert_eq!(in_flight(&harness), [numbered(Batch { partition: 0, values: "b c", epoch: 1, sequence: 0 })]);
    accept(&mut harness, 1011);
    assert_eq!(outcomes(&mut harness), [acknowledged(1000), acknowledged(1011)]);
}

#[test]
fn an_unknown_producer_without_a_log_start_is_tried_again_as_it_is() {
    let mut harness = producer_with_id(0, &[], &[(1, 0)]);
    send(&mut harness, 0, "a");
    reject(&mut harness, ErrorCode::UnknownProducerId);
    harness.advance(120);
    assert_eq!(in_flight(&harness), [numbered(Batch { partition: 0, values: "a", epoch: 0, sequence: 0 })]);
}

#[test]
fn when_epochs_are_used_up_a_new_id_is_asked_for() {
    let mut harness = producer_with_id(i16::MAX, &[], &[(1, 0), (1, 0)]);
    send(&mut harness, 0, "a");
    send(&mut harness, 1, "x");
    reject(&mut harness, ErrorCode::OutOfOrderSequenceNumber);
    let no_id = Why::EpochBumped { producer: None, partitions: vec![partition(0)] };
    assert!(harness.explained.contains(&no_id));
    // The other partition's batch is retried as usual, and keeps its epoch and sequence.
    reject(&mut harness, ErrorCode::NotLeaderOrFollower);
    give_id(&mut harness, Given { producer_id: ID + 1, epoch: 0 });
    harness.advance(120);
    let again = [
        numbered(Batch { partition: 0, values: "a", epoch: 0, sequence: 0 }),
        numbered(Batch { partition: 1, values: "x", epoch: i16::MAX, sequence: 0 }),
    ];
    assert_eq!(in_flight(&harness), again);
    accept(&mut harness, 3);
    accept(&mut harness, 10);
    assert_eq!(outcomes(&mut harness), [acknowledged(3), acknowledged(10)]);
    send(&mut harness, 1, "y");
    assert_eq!(in_flight(&harness), [numbered(Batch { partition: 1, values: "y", epoch: 0, sequence: 0 })]);
    assert_eq!(sequences(&harness, 1), (1, None));
}

#[test]
fn another_partition_keeps_the_old_epoch_while_it_has_batches_in_flight() {
    let mut harness = producer_with_id(1, &[], &[(1, 0), (2, 0)]);
    for value in ["a", "b", "c"] {
        send(&mut harness, 0, value);
    }
    for value in ["x", "y"] {
        send(&mut harness, 1, value);
    }
    // In flight: a, b, c to broker 1 and x, y to broker 2.
    accept(&mut harness, 0);
    respond_to_nth(&mut harness, 2, PartitionResponse { error: ErrorCode::None, base_offset: 0, log_start_offset: 0 });
    assert_eq!(
        in_flight(&harness),
        [
            numbered(Batch { partition: 0, values: "b", epoch: 1, sequence: 1 }),
            numbered(Batch { partition: 0, values: "c", epoch: 1, sequence: 2 }),
            numbered(Batch { partition: 1, values: "y", epoch: 1, sequence: 1 })
        ]
    );
    reject(&mut harness, ErrorCode::OutOfOrderSequenceNumber);
    assert_eq!(epoch(&harness), 2);
    assert_eq!(sequences(&harness, 0), (2, None));
    assert_eq!(sequences(&harness, 1), (2, Some(0)));
    send(&mut harness, 1, "z");
    assert_eq!(wait_reason(&harness, 1), Some(BatchWaits::EarlierEpochInFlight));
    reject(&mut harness, ErrorCode::OutOfOrderSequenceNumber);
    reject(&mut harness, ErrorCode::NotLeaderOrFollower);
    harness.advance(120);
    assert_eq!(
        in_flight(&harness),
        [
            numbered(Batch { partition: 0, values: "b", epoch: 2, sequence: 0 }),
            numbered(Batch { partition: 1, values: "y", epoch: 1, sequence: 1 })
        ]
    );
    respond_to_nth(&mut harness, 1, PartitionResponse { error: ErrorCode::None, base_offset: 1, log_start_offset: 0 });
    assert_eq!(
        in_flight(&harness),
        [
            numbered(Batch { partition: 0, values: "b", epoch: 2, sequence: 0 }),
            numbered(Batch { partition: 1, values: "z", epoch: 2, sequence: 0 })
        ]
    );
    assert_eq!(sequences(&harness, 1), (1, None));
}

#[test]
fn a_batch_that_expires_while_its_retry_is_on_the_wire_begins_a_new_epoch() {
    let settings = [("request.timeout.ms", "10000"), ("delivery.timeout.ms", "15000")];
    let mut harness = producer_with_id(0, &settings, &[(1, 0)]);
    send(&mut harness, 0, "a");
    harness.advance(10_000);
    harness.requests.clear();
    harness.advance(4_999);
    assert_eq!(in_flight(&harness), [numbered(Batch { partition: 0, values: "a", epoch: 0, sequence: 0 })]);
    harness.advance(1);
    let timeout = failed(SendError::Timeout { ever_sent: true }, 15_000);
    assert_eq!(outcomes(&mut harness), [timeout]);
    assert_eq!(in_flight(&harness), [numbered(Batch { partition: 0, values: "a", epoch: 0, sequence: 0 })]);
    assert_eq!(epoch(&harness), 1);
    send(&mut harness, 0, "b");
    assert_eq!(in_flight(&harness).last(), Some(&numbered(Batch { partition: 0, values: "b", epoch: 1, sequence: 0 })));
}

/// Sends three batches. Those marked `true` get REQUEST_TIMED_OUT and will expire in the queue, 1,500 ms after they
/// were sent. The others stay in flight, and 200 ms pass before each of them is sent.
fn three_of_which_expire(expiring: [bool; 3]) -> ProducerHarness {
    let mut harness = producer_with_id(0, &EXPIRES_IN_THE_QUEUE, &[(1, 0)]);
    for (value, expires) in ["a", "b", "c"].into_iter().zip(expiring) {
        if !expires {
            harness.advance(200);
        }
        send(&mut harness, 0, value);
    }
    // Takes the requests from the back: each is either rejected, or moved to the front to stay unanswered.
    for expires in expiring.into_iter().rev() {
        if expires {
            let n = harness.requests.len() - 1;
            respond_to_nth(
                &mut harness,
                n,
                PartitionResponse { error: ErrorCode::RequestTimedOut, base_offset: -1, log_start_offset: -1 },
            );
        } else {
            let last = harness.requests.pop().expect("in flight");
            harness.requests.insert(0, last);
        }
    }
    harness
}

#[test]
fn the_epoch_stays_if_a_batch_after_expired_ones_succeeds() {
    let mut harness = three_of_which_expire([true, true, false]);
    harness.advance(1_400);
    assert_eq!(outcomes(&mut harness).len(), 2);
    assert_eq!(numbering(&harness, 0).unresolved, Some(2));
    accept(&mut harness, 2);
    assert_eq!(epoch(&harness), 0);
    assert_eq!(sequences(&harness, 0), (3, Some(2)));
    assert_eq!(numbering(&harness, 0).unresolved, None);
}

#[test]
fn the_epoch_is_bumped_if_the_last_batch_expires() {
    let mut harness = three_of_which_expire([true, false, true]);
    harness.advance(1_350);
    accept(&mut harness, 1);
    assert_eq!(epoch(&harness), 0);
    harness.advance(150);
    assert_eq!(epoch(&harness), 1);
    assert_eq!(sequences(&harness, 0), (0, None));
}

/// As Kafka's SenderTest.testIdempotentSplitBatchAndSend.
#[test]
fn the_parts_of_a_batch_keep_its_sequences() {
    let mut harness = producer_with_id(0, &[], &[(1, 0)]);
    harness.send(0, &["a", "b"]);
    let ProcessConfig::Producer(config) = &mut harness.config.process else {
        panic!("a producer's config");
    };
    // Room for one record: 61 bytes of header and 22 of record.
    config.batch_size = 83;
    reject(&mut harness, ErrorCode::MessageTooLarge);
    assert_eq!(in_flight(&harness), [numbered(Batch { partition: 0, values: "a", epoch: 0, sequence: 0 })]);
    assert_eq!(numbering(&harness, 0).next_sequence, 2);
    accept(&mut harness, 0);
    assert_eq!(in_flight(&harness), [numbered(Batch { partition: 0, values: "b", epoch: 0, sequence: 1 })]);
    accept(&mut harness, 1);
    assert_eq!(outcomes(&mut harness), [acknowledged(0), acknowledged(1)]);
}

/// A batch that must wait stops the drain for its broker, which delays that broker's other partitions.
#[test]
fn a_batch_that_waits_for_its_turn_holds_up_its_broker() {
    let mut harness = producer_with_id(0, &[], &[(1, 0), (1, 0)]);
    for value in ["a", "b"] {
        send(&mut harness, 0, value);
    }
    reject(&mut harness, ErrorCode::NotEnoughReplicas);
    reject(&mut harness, ErrorCode::OutOfOrderSequenceNumber);
    harness.advance(120);
    assert_eq!(in_flight(&harness), [numbered(Batch { partition: 0, values: "a", epoch: 0, sequence: 0 })]);
    send(&mut harness, 1, "x");
    assert_eq!(wait_reason(&harness, 0), Some(BatchWaits::EarlierSequenceInFlight { first: 0 }));
    assert_eq!(in_flight(&harness), [numbered(Batch { partition: 0, values: "a", epoch: 0, sequence: 0 })]);
    accept(&mut harness, 0);
    assert_eq!(
        in_flight(&harness),
        [
            numbered(Batch { partition: 0, values: "b", epoch: 0, sequence: 1 }),
            numbered(Batch { partition: 1, values: "x", epoch: 0, sequence: 0 })
        ]
    );
}

/// A batch with an old epoch fails permanently; the rest continue under a new epoch.
#[test]
fn an_old_epoch_fails_its_batch_and_begins_a_new_one() {
    let mut harness = producer_with_id(0, &[], &[(1, 0)]);
    send(&mut harness, 0, "a");
    reject(&mut harness, ErrorCode::InvalidProducerEpoch);
    let refused = failed(SendError::Broker(ErrorCode::InvalidProducerEpoch), 0);
    assert_eq!(outcomes(&mut harness), [refused]);
    send(&mut harness, 0, "b");
    assert_eq!(in_flight(&harness), [numbered(Batch { partition: 0, values: "b", epoch: 1, sequence: 0 })]);
}

/// With its retries used up a batch may have been stored, so its sequence number is not given again.
#[test]
fn a_batch_that_ran_out_of_retries_changes_no_epoch() {
    let mut harness = producer_with_id(0, &[("retries", "1")], &[(1, 0)]);
    send(&mut harness, 0, "a");
    reject(&mut harness, ErrorCode::NotEnoughReplicas);
    harness.advance(120);
    reject(&mut harness, ErrorCode::NotEnoughReplicas);
    assert_eq!(outcomes(&mut harness).len(), 1);
    send(&mut harness, 0, "b");
    assert_eq!(in_flight(&harness), [numbered(Batch { partition: 0, values: "b", epoch: 0, sequence: 1 })]);
}

#[test]
fn after_a_fatal_error_everything_fails() {
    let mut harness = producer_with_id(0, &[], &[(1, 0), (0, 0)]);
    send(&mut harness, 0, "a");
    send(&mut harness, 0, "b");
    send(&mut harness, 1, "x");
    reject(&mut harness, ErrorCode::ProducerFenced);
    send(&mut harness, 0, "c");
    let fenced = || failed(SendError::Broker(ErrorCode::ProducerFenced), 0);
    assert_eq!(outcomes(&mut harness), [fenced(), fenced(), fenced(), fenced()]);
}

/// Without idempotence nothing is asked for and nothing is numbered.
#[test]
fn acks_1_disables_sequence_numbers() {
    let mut harness = ClientHarness::producer(&[("acks", "1")]);
    harness.cluster = Some(cluster(&[(1, 0)]));
    assert!(harness.client.transactions().is_none());
    assert!(harness.requests.is_empty());
}
