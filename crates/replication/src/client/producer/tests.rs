//! A producer against scripted brokers: batching, retries and time-outs. Source: SenderTest, RecordAccumulatorTest.
//!
//! `harness.send(partition, values)` sends to topic `t`. `harness.advance` takes milliseconds and `SimTime` counts
//! microseconds. Timers take their longest delay, so a back-off of 100 ms with 20 % jitter lasts 120 ms. By default a
//! batch lingers for 5 ms. An offset of -1 is unknown.

use super::*;
use crate::base::epoch::LeaderEpoch;
use crate::base::offset::Offset;
use crate::base::time::Millis;
use crate::base::why::NodeNotReady;
use crate::client::harness::{ClientHarness, cluster, partition, to};
use crate::message::application::SendOutcome;
use crate::message::metadata::CurrentLeader;
use crate::message::produce::{ProduceResponse, ProducedPartition};
use crate::message::{Body, Envelope, Request, Response};

type ProducerHarness = ClientHarness<Producer>;

/// A producer whose cluster has topic `t`. `partitions` has each one's leader (0 for none) and leader epoch.
fn producer_with_topic(settings: &[(&str, &str)], partitions: &[(i32, i32)]) -> ProducerHarness {
    let mut harness = ClientHarness::producer(settings);
    harness.cluster = Some(cluster(partitions));
    harness
}

fn config(harness: &ProducerHarness) -> &ProducerConfig {
    match &harness.config.process {
        ProcessConfig::Producer(config) => config,
        _ => panic!("a producer's config"),
    }
}

/// A Produce request: the broker, and per partition the values and how often the batch was sent before.
type ProduceSummary = (i32, Vec<(i32, String, u32)>);

fn produced(request: &Envelope) -> ProduceSummary {
    let Body::Request(Request::Produce(produce)) = &request.body else {
        panic!("{request:?}");
    };
    let value = |record: &Record| record.value().as_deref().unwrap_or("-").to_string();
    let batches = produce.batches.iter().map(|(partition, batch)| {
        let values: Vec<_> = batch.records.iter().map(value).collect();
        (partition.partition, values.join(" "), batch.attempt)
    });
    (request.connection.to.broker().unwrap().0, batches.collect())
}

fn in_flight(harness: &ProducerHarness) -> Vec<ProduceSummary> {
    harness.requests.iter().map(produced).collect()
}

fn batch(partition: i32, values: &str, attempt: u32) -> (i32, String, u32) {
    (partition, values.to_string(), attempt)
}

/// Responds to the oldest request, the same for each of its partitions. `hint` is the new leader and its epoch.
fn respond(harness: &mut ProducerHarness, error: ErrorCode, base_offset: i64, hint: Option<(i32, i32)>) {
    let request = harness.next_request().expect("a request in flight");
    let Body::Request(Request::Produce(produce)) = &request.body else {
        panic!("{request:?}");
    };
    let partitions = produce.batches.iter().map(|(partition, _)| ProducedPartition {
        partition: *partition,
        error,
        base_offset: Offset(base_offset),
        log_start_offset: Offset::ZERO,
        current_leader: hint
            .map(|(leader, epoch)| CurrentLeader { leader: Some(BrokerId(leader)), leader_epoch: LeaderEpoch(epoch) }),
    });
    let response = Response::Produce(ProduceResponse { partitions: partitions.collect() });
    harness.respond(&request, response);
}

/// Takes the outcomes reported so far, in order.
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

#[test]
fn records_of_one_call_travel_in_one_batch_after_linger_and_are_acknowledged_together() {
    let mut harness = producer_with_topic(&[], &[(1, 0)]);
    harness.send(0, &["a", "b", "c"]);
    harness.advance(4);
    assert_eq!(in_flight(&harness), []);
    harness.advance(1);
    assert_eq!(in_flight(&harness), [(1, vec![batch(0, "a b c", 0)])]);
    respond(&mut harness, ErrorCode::None, 7, None);
    assert_eq!(outcomes(&mut harness), [acknowledged(7)]);
    assert!(!harness.client.has_undone_batches());
    // Only the timer for the metadata's age is still running.
    assert_eq!(harness.timers.keys().collect::<Vec<_>>(), [&Timer::MetadataMaxAge]);
}

/// An unknown topic, and a partition beyond the known ones.
#[test]
fn send_gives_up_after_max_block() {
    for (partitions, wanted) in [(&[][..], 0), (&[(1, 0)][..], 2)] {
        let mut harness = producer_with_topic(&[], partitions);
        harness.send(wanted, &["a"]);
        harness.advance(59_999);
        assert_eq!(outcomes(&mut harness), []);
        harness.advance(1);
        assert_eq!(outcomes(&mut harness), [failed(SendError::Timeout { ever_sent: false }, 60_000)]);
        // It requested metadata every 120 ms for 60 s: the back-off did not grow.
        assert!((500..=502).contains(&harness.metadata_requests), "{}", harness.metadata_requests);
    }
}

#[test]
fn a_topic_that_appears_ends_the_wait() {
    let mut harness = producer_with_topic(&[], &[]);
    harness.send(0, &["a"]);
    harness.advance(1_000);
    let id = RecordId { producer: ClientId(0), n: 0 };
    assert_eq!(harness.client.record_state(id), Some(RecordState::WaitsForMetadata { since: SimTime(0) }));
    harness.cluster = Some(cluster(&[(2, 0)]));
    harness.advance(120);
    assert!(!harness.timers.contains_key(&Timer::MaxBlock));
    harness.advance(5);
    assert_eq!(in_flight(&harness), [(2, vec![batch(0, "a", 0)])]);
}

/// As Kafka's RecordAccumulatorTest.testLinger.
#[test]
fn a_batch_lingers() {
    let mut harness = producer_with_topic(&[("linger.ms", "10")], &[(1, 0)]);
    harness.send(0, &["a"]);
    harness.advance(9);
    assert_eq!(in_flight(&harness), []);
    assert_eq!(
        harness.client.why_batch_waits(partition(0), harness.at, config(&harness)),
        Some(Why::BatchWaits { partition: partition(0), because: BatchWaits::Lingers { until: SimTime(10_000) } })
    );
    harness.advance(1);
    assert_eq!(in_flight(&harness), [(1, vec![batch(0, "a", 0)])]);
}

/// A header of 61 bytes and two records of 22 make 105, so at `batch.size` 106 the batch is full only once a third
/// record has failed to fit.
#[test]
fn a_full_batch_does_not_linger() {
    let mut harness = producer_with_topic(&[("linger.ms", "10"), ("batch.size", "106")], &[(1, 0)]);
    harness.send(0, &["a", "b"]);
    assert_eq!(in_flight(&harness), []);
    harness.send(0, &["c"]);
    assert_eq!(in_flight(&harness), [(1, vec![batch(0, "a b", 0)])]);
    harness.advance(10);
    assert_eq!(in_flight(&harness).last(), Some(&(1, vec![batch(0, "c", 0)])));
}

#[test]
fn a_batch_size_of_zero_sends_every_record_alone() {
    let mut harness = producer_with_topic(&[("batch.size", "0"), ("linger.ms", "10")], &[(1, 0)]);
    harness.send(0, &["a", "b"]);
    assert_eq!(in_flight(&harness), [(1, vec![batch(0, "a", 0)]), (1, vec![batch(0, "b", 0)])]);
}

/// As Kafka's RecordAccumulatorTest.testNextReadyCheckDelay.
#[test]
fn each_partition_lingers_by_itself() {
    let mut harness = producer_with_topic(&[("linger.ms", "10")], &[(1, 0), (2, 0)]);
    harness.send(0, &["a"]);
    harness.advance(5);
    harness.send(1, &["b"]);
    assert_eq!(harness.timers.get(&Timer::Linger(partition(0))), Some(&SimTime(10_000)));
    assert_eq!(harness.timers.get(&Timer::Linger(partition(1))), Some(&SimTime(15_000)));
}

#[test]
fn a_ready_partition_drains_the_others_of_its_broker() {
    let mut harness = producer_with_topic(&[("linger.ms", "10")], &[(1, 0), (1, 0), (2, 0)]);
    harness.send(0, &["a"]);
    harness.advance(5);
    harness.send(1, &["b"]);
    harness.send(2, &["c"]);
    harness.advance(5);
    assert_eq!(in_flight(&harness), [(1, vec![batch(0, "a", 0), batch(1, "b", 0)])]);
    assert!(!harness.timers.contains_key(&Timer::Linger(partition(1))));
}

/// A request ends at `max.request.size`; the next begins where it ended. Each batch has 83 bytes, so two fit.
#[test]
fn a_request_stops_at_its_size_and_the_next_begins_there() {
    let mut harness =
        producer_with_topic(&[("linger.ms", "10"), ("max.request.size", "170")], &[(1, 0), (1, 0), (1, 0)]);
    for index in 0..3 {
        harness.send(index, &["a"]);
    }
    harness.advance(10);
    assert_eq!(in_flight(&harness), [(1, vec![batch(0, "a", 0), batch(1, "a", 0)]), (1, vec![batch(2, "a", 0)])]);
}

/// The leader moves while the first batch is in flight, and the second waits for it all the same.
#[test]
fn with_one_in_flight_a_partition_is_muted_until_its_batch_completes() {
    let mut harness = producer_with_topic(&[("max.in.flight.requests.per.connection", "1")], &[(1, 0), (3, 0)]);
    harness.send(0, &["a"]);
    harness.advance(5);
    harness.send(0, &["b"]);
    harness.cluster = Some(cluster(&[(2, 1), (3, 1)]));
    harness.input(Input::Timer(Timer::MetadataMaxAge));
    harness.advance(1_000);
    assert_eq!(harness.client.client().metadata.snapshot().leader(partition(0)), Some(BrokerId(2)));
    assert_eq!(in_flight(&harness), [(1, vec![batch(0, "a", 0)])]);
    assert_eq!(
        harness.client.why_batch_waits(partition(0), harness.at, config(&harness)),
        Some(Why::BatchWaits { partition: partition(0), because: BatchWaits::Muted })
    );
    respond(&mut harness, ErrorCode::None, 0, None);
    assert_eq!(in_flight(&harness), [(2, vec![batch(0, "b", 0)])]);
}

/// The back-off doubles from 100 ms up to 1,000 ms.
#[test]
fn retries_wait_longer_each_time() {
    let mut harness = producer_with_topic(&[("linger.ms", "0")], &[(1, 0)]);
    harness.send(0, &["a"]);
    for (attempts, wait) in [(1, 120), (2, 240), (3, 480), (4, 960), (5, 1_000), (6, 1_000)] {
        respond(&mut harness, ErrorCode::NotEnoughReplicas, -1, None);
        harness.advance(wait - 1);
        assert_eq!(in_flight(&harness), [], "attempt {attempts}");
        harness.advance(1);
        assert_eq!(in_flight(&harness), [(1, vec![batch(0, "a", attempts)])]);
    }
    assert_eq!(outcomes(&mut harness), []);
}

/// As Kafka's RecordAccumulatorTest.testRetryBackoff.
#[test]
fn a_partition_that_backs_off_does_not_hold_others_back() {
    let mut harness = producer_with_topic(&[("linger.ms", "0")], &[(1, 0), (1, 0)]);
    harness.send(0, &["a"]);
    respond(&mut harness, ErrorCode::NotEnoughReplicas, -1, None);
    harness.send(1, &["b"]);
    assert_eq!(in_flight(&harness), [(1, vec![batch(1, "b", 0)])]);
    harness.advance(120);
    assert_eq!(in_flight(&harness).last(), Some(&(1, vec![batch(0, "a", 1)])));
}

/// Retries=1 sends a batch at most twice.
#[test]
fn a_lost_request_is_sent_again_as_often_as_retries_says() {
    let mut harness = producer_with_topic(&[("linger.ms", "0"), ("retries", "1")], &[(1, 0)]);
    harness.send(0, &["a"]);
    harness.disconnect(1);
    harness.advance(1_000);
    assert_eq!(in_flight(&harness), [(1, vec![batch(0, "a", 1)])]);
    respond(&mut harness, ErrorCode::None, 0, None);
    assert_eq!(outcomes(&mut harness), [acknowledged(0)]);

    harness.send(0, &["b"]);
    harness.disconnect(1);
    harness.advance(1_000);
    harness.disconnect(1);
    let error = SendError::Broker(ErrorCode::NetworkException);
    assert_eq!(outcomes(&mut harness), [failed(error, 2_000)]);
    assert_eq!(in_flight(&harness), []);
}

/// As Kafka's SenderTest.testCanRetryWithoutIdempotence.
#[test]
fn an_error_that_is_not_retriable_fails_at_once_and_no_sequence_was_sent() {
    let mut harness = producer_with_topic(&[("linger.ms", "0")], &[(1, 0)]);
    harness.send(0, &["a"]);
    let Body::Request(Request::Produce(produce)) = &harness.requests[0].body else {
        panic!();
    };
    assert_eq!((produce.batches[0].1.producer, produce.batches[0].1.base_sequence), (None, -1));
    respond(&mut harness, ErrorCode::InvalidRecord, -1, None);
    assert_eq!(outcomes(&mut harness), [failed(SendError::Broker(ErrorCode::InvalidRecord), 0)]);
}

const SHORT_DELIVERY: &[(&str, &str)] =
    &[("linger.ms", "0"), ("delivery.timeout.ms", "1500"), ("request.timeout.ms", "1500")];

/// A response that arrives at exactly 1500 ms is too late: the record has timed out, and is not retried.
#[test]
fn expiry_comes_before_a_response_of_the_same_moment() {
    for error in [ErrorCode::None, ErrorCode::NotLeaderOrFollower] {
        let mut harness = producer_with_topic(SHORT_DELIVERY, &[(1, 0)]);
        harness.send(0, &["a"]);
        // The response is handled before the timers of that moment.
        harness.at = SimTime(1_500_000);
        respond(&mut harness, error, 0, None);
        assert_eq!(outcomes(&mut harness), [failed(SendError::Timeout { ever_sent: true }, 1_500)]);
        harness.advance(10_000);
        assert_eq!(in_flight(&harness), []);
    }
}

/// As Kafka's SenderTest.testExpiredBatchDoesNotSplitOnMessageTooLargeError.
#[test]
fn an_expired_batch_is_not_split() {
    let mut harness = producer_with_topic(SHORT_DELIVERY, &[(1, 0)]);
    harness.send(0, &["a", "b"]);
    harness.at = SimTime(1_500_000);
    respond(&mut harness, ErrorCode::MessageTooLarge, -1, None);
    assert_eq!(outcomes(&mut harness), [failed(SendError::Timeout { ever_sent: true }, 1_500)]);
    assert_eq!(in_flight(&harness), []);
}

/// `delivery.timeout.ms` also applies to a batch that was never sent.
#[test]
fn a_queued_batch_expires_too() {
    let mut harness =
        producer_with_topic(&[("delivery.timeout.ms", "3200"), ("request.timeout.ms", "3000")], &[(0, 3)]);
    harness.send(0, &["a"]);
    harness.advance(3_199);
    assert_eq!(
        harness.client.why_batch_waits(partition(0), harness.at, config(&harness)),
        Some(Why::BatchWaits { partition: partition(0), because: BatchWaits::NoLeader })
    );
    assert_eq!(outcomes(&mut harness), []);
    harness.advance(1);
    assert_eq!(outcomes(&mut harness), [failed(SendError::Timeout { ever_sent: false }, 3_200)]);
}

/// The second batch is sent only after the response to the first has arrived.
#[test]
fn an_expired_batch_mutes_its_partition_until_its_response_comes() {
    let mut harness = producer_with_topic(&[], &[(1, 0)]);
    for (name, value) in SHORT_DELIVERY.iter().chain(&[("max.in.flight.requests.per.connection", "1")]) {
        let ProcessConfig::Producer(config) = &mut harness.config.process else { panic!() };
        config.set(name, value).unwrap();
    }
    let ProcessConfig::Producer(config) = &mut harness.config.process else { panic!() };
    config.request_timeout = Millis(10_000);
    harness.send(0, &["a"]);
    harness.advance(750);
    harness.send(0, &["b"]);
    harness.advance(750);
    assert_eq!(outcomes(&mut harness), [failed(SendError::Timeout { ever_sent: true }, 1_500)]);
    assert_eq!(in_flight(&harness), [(1, vec![batch(0, "a", 0)])]);
    respond(&mut harness, ErrorCode::None, 0, None);
    assert_eq!(outcomes(&mut harness), []);
    assert_eq!(in_flight(&harness), [(1, vec![batch(0, "b", 0)])]);
}

/// Without idempotence, an oversized batch becomes two, with its creation time and no attempts.
#[test]
fn a_batch_too_large_for_the_broker_is_sent_in_parts() {
    let mut harness = producer_with_topic(&[("linger.ms", "0")], &[(1, 0)]);
    harness.send(0, &["a", "b"]);
    let ProcessConfig::Producer(config) = &mut harness.config.process else { panic!() };
    // Room for one record: 61 bytes of header and 22 of record.
    config.batch_size = 83;
    respond(&mut harness, ErrorCode::MessageTooLarge, -1, None);
    assert_eq!(in_flight(&harness), [(1, vec![batch(0, "a", 0)]), (1, vec![batch(0, "b", 0)])]);
    respond(&mut harness, ErrorCode::None, 0, None);
    respond(&mut harness, ErrorCode::None, 1, None);
    assert_eq!(outcomes(&mut harness), [acknowledged(0), acknowledged(1)]);
}

#[test]
fn a_single_record_too_large_for_the_broker_fails() {
    let mut harness = producer_with_topic(&[("linger.ms", "0")], &[(1, 0)]);
    harness.send(0, &["a"]);
    respond(&mut harness, ErrorCode::MessageTooLarge, -1, None);
    assert_eq!(outcomes(&mut harness), [failed(SendError::Broker(ErrorCode::MessageTooLarge), 0)]);
}

#[test]
fn a_record_larger_than_a_request_fails_before_it_is_sent() {
    let mut harness = producer_with_topic(&[("max.request.size", "90")], &[(1, 0)]);
    harness.send(0, &["123456789"]);
    let Some(Completion::Sent { partition: None, outcome, .. }) = harness.completed.pop() else {
        panic!();
    };
    assert_eq!(outcome, failed(SendError::Broker(ErrorCode::MessageTooLarge), 0));
}

/// With a hint to a newer epoch the batch follows it at once, and metadata is asked for all the same; the
/// second rejection names no newer leader, so the batch backs off.
#[test]
fn a_new_leader_skips_the_back_off() {
    let mut harness = producer_with_topic(&[("linger.ms", "0")], &[(1, 100)]);
    harness.send(0, &["a"]);
    harness.cluster = Some(cluster(&[(2, 101)]));
    let asked = harness.metadata_requests;
    harness.advance(1);
    respond(&mut harness, ErrorCode::NotLeaderOrFollower, -1, Some((2, 101)));
    assert_eq!(in_flight(&harness), [(2, vec![batch(0, "a", 1)])]);
    respond(&mut harness, ErrorCode::NotLeaderOrFollower, -1, Some((2, 101)));
    assert_eq!(in_flight(&harness), []);
    harness.advance(239);
    assert_eq!(harness.metadata_requests, asked + 1);
    assert_eq!(in_flight(&harness), []);
    harness.advance(1);
    assert_eq!(in_flight(&harness), [(2, vec![batch(0, "a", 2)])]);
    respond(&mut harness, ErrorCode::None, 999, None);
    assert_eq!(outcomes(&mut harness), [acknowledged(999)]);
}

/// Without a leader hint, the back-off ends when a Metadata response brings a higher leader epoch.
#[test]
fn metadata_with_a_new_epoch_ends_the_back_off() {
    let mut harness = producer_with_topic(&[("linger.ms", "0")], &[(1, 100)]);
    harness.send(0, &["a"]);
    respond(&mut harness, ErrorCode::NotLeaderOrFollower, -1, None);
    harness.advance(120);
    harness.cluster = Some(cluster(&[(2, 101)]));
    respond(&mut harness, ErrorCode::NotLeaderOrFollower, -1, None);
    // The back-off would last until 360 ms, metadata may be asked for at 240 ms.
    harness.advance(119);
    assert_eq!(in_flight(&harness), []);
    harness.advance(1);
    assert_eq!(in_flight(&harness), [(2, vec![batch(0, "a", 2)])]);
    assert!(!harness.timers.contains_key(&Timer::RetryBackoff(partition(0))));
}

/// Without a higher leader epoch the back-off applies, and a metadata update is requested.
#[test]
fn a_rejection_without_a_new_leader_backs_off_and_asks_for_metadata() {
    let mut harness = producer_with_topic(&[("linger.ms", "0")], &[(1, 100)]);
    harness.send(0, &["a"]);
    harness.cluster = None;
    respond(&mut harness, ErrorCode::NotLeaderOrFollower, -1, None);
    assert!(harness.client.client().metadata.update_requested());
    assert_eq!(harness.client.client().metadata.snapshot().leader(partition(0)), Some(BrokerId(1)));
    assert!(harness.timers.contains_key(&Timer::RetryBackoff(partition(0))));
    assert_eq!(
        harness.client.why_batch_waits(partition(0), harness.at, config(&harness)),
        Some(Why::BatchWaits {
            partition: partition(0),
            because: BatchWaits::BacksOff { since: SimTime(0), attempts: 1 }
        })
    );
}

/// A response that does not come closes the connection and loses the others with it, oldest first;
/// without idempotence they come back in reverse order.
#[test]
fn a_timeout_closes_the_connection_and_reverses_the_queue() {
    let mut harness = producer_with_topic(&[("linger.ms", "0")], &[(1, 0)]);
    for value in ["a", "b", "c"] {
        harness.send(0, &[value]);
        harness.advance(1);
    }
    assert_eq!(harness.requests.len(), 3);
    let first = harness.requests[0].correlation;
    harness.cluster = None;
    // The last batch woke the sender 1 ms ago. It sleeps for 30 s and 0.1% more, and this is 1 ms short of that.
    harness.advance(30_028);
    assert_eq!(harness.closed, []);
    harness.advance(1);
    assert_eq!(harness.closed, [to(1)]);
    let queue = harness.client.accumulator().queues()[&partition(0)].batches.iter();
    let values: Vec<_> = queue.map(|batch| batch.records()[0].value().unwrap().to_string()).collect();
    assert_eq!(values, ["c", "b", "a"]);
    assert!(harness.client.client().metadata.update_requested());
    let retried = |error| Why::BatchRetried {
        partition: partition(0),
        error,
        attempts: 1,
        correlation: first,
        disconnected_from: Some(BrokerId(1)),
    };
    assert!(harness.explained.contains(&retried(ErrorCode::RequestTimedOut)));
    assert_eq!(harness.client.in_flight().count(), 0);
}

/// With acks=0 there is no response: a batch is complete once it is sent, with an unknown offset.
#[test]
fn acks_0_completes_when_the_request_is_sent() {
    let mut harness = producer_with_topic(&[("acks", "0"), ("linger.ms", "0")], &[(1, 0)]);
    harness.send(0, &["a"]);
    assert_eq!(in_flight(&harness), [(1, vec![batch(0, "a", 0)])]);
    assert_eq!(outcomes(&mut harness), [SendOutcome::Acknowledged { base_offset: None }]);
    assert!(!harness.timers.keys().any(|timer| matches!(timer, Timer::RequestTimeout(_))));
}

#[test]
fn acks_0_does_not_send_into_a_connection_that_cannot_be_opened() {
    let mut harness = producer_with_topic(&[("acks", "0"), ("linger.ms", "0")], &[(2, 0)]);
    harness.reachable = vec![1];
    harness.send(0, &["a"]);
    harness.advance(60_000);
    assert_eq!(outcomes(&mut harness), []);
    harness.reachable = vec![1, 2];
    harness.advance(1_000);
    assert_eq!(outcomes(&mut harness), [SendOutcome::Acknowledged { base_offset: None }]);
}

#[test]
fn no_more_requests_are_in_flight_than_allowed() {
    let mut harness =
        producer_with_topic(&[("linger.ms", "0"), ("max.in.flight.requests.per.connection", "2")], &[(1, 0)]);
    for value in ["a", "b", "c"] {
        harness.send(0, &[value]);
    }
    assert_eq!(harness.requests.len(), 2);
    assert_eq!(
        harness.client.why_batch_waits(partition(0), harness.at, config(&harness)),
        Some(Why::BatchWaits {
            partition: partition(0),
            because: BatchWaits::NodeNotReady { leader: BrokerId(1), because: NodeNotReady::InFlightLimit }
        })
    );
    respond(&mut harness, ErrorCode::None, 0, None);
    assert_eq!(harness.requests.len(), 2);
}

/// While there is no leader, metadata is asked for at growing intervals.
#[test]
fn metadata_requests_for_a_leaderless_partition_back_off() {
    let mut harness = producer_with_topic(&[("linger.ms", "0")], &[(0, 3)]);
    harness.send(0, &["a"]);
    let mut asked_at = Vec::new();
    for ms in 0..5_000 {
        let before = harness.metadata_requests;
        harness.advance(1);
        if harness.metadata_requests > before {
            asked_at.push(ms + 1);
        }
    }
    assert_eq!(asked_at, [120, 240, 480, 960, 1_920, 2_920, 3_920, 4_920]);
    harness.cluster = Some(cluster(&[(3, 4)]));
    harness.advance(1_000);
    assert_eq!(in_flight(&harness), [(3, vec![batch(0, "a", 0)])]);
}

#[test]
fn close_flushes_lingering_batches_and_exits_after_the_response() {
    let mut harness = producer_with_topic(&[("linger.ms", "1000")], &[(1, 0)]);
    harness.send(0, &["a"]);
    harness.input(Input::Stop);
    assert_eq!(in_flight(&harness), [(1, vec![batch(0, "a", 0)])]);
    assert!(!harness.exited);
    respond(&mut harness, ErrorCode::None, 0, None);
    assert!(harness.exited);
}

/// The error table for Produce: retried or not, metadata refreshed or not.
#[test]
fn each_produce_error_is_retried_or_fails_as_in_kafka() {
    let retried = true;
    let refresh = true;
    let table = [
        (ErrorCode::UnknownServerError, !retried, !refresh),
        (ErrorCode::CorruptMessage, retried, !refresh),
        (ErrorCode::UnknownTopicOrPartition, retried, refresh),
        (ErrorCode::LeaderNotAvailable, retried, refresh),
        (ErrorCode::NotLeaderOrFollower, retried, refresh),
        (ErrorCode::RequestTimedOut, retried, !refresh),
        (ErrorCode::NetworkException, retried, refresh),
        (ErrorCode::ReplicaNotAvailable, retried, refresh),
        (ErrorCode::RecordListTooLarge, !retried, !refresh),
        (ErrorCode::InvalidTopicException, !retried, !refresh),
        (ErrorCode::NotEnoughReplicas, retried, !refresh),
        (ErrorCode::NotEnoughReplicasAfterAppend, retried, !refresh),
        (ErrorCode::InvalidRequiredAcks, !retried, !refresh),
        (ErrorCode::InvalidTimestamp, !retried, !refresh),
        (ErrorCode::UnsupportedVersion, !retried, !refresh),
        (ErrorCode::KafkaStorageError, retried, refresh),
        (ErrorCode::FencedLeaderEpoch, retried, refresh),
        (ErrorCode::UnknownLeaderEpoch, retried, !refresh),
        (ErrorCode::InvalidRecord, !retried, !refresh),
        (ErrorCode::UnknownTopicId, retried, refresh),
        (ErrorCode::InconsistentTopicId, retried, refresh),
    ];
    for (error, retries, refreshes) in table {
        let mut harness = producer_with_topic(&[("linger.ms", "0")], &[(1, 0)]);
        harness.send(0, &["a"]);
        harness.cluster = None;
        respond(&mut harness, error, -1, None);
        assert_eq!(harness.client.has_undone_batches(), retries, "{error:?}");
        assert_eq!(harness.client.client().metadata.update_requested(), refreshes, "{error:?}");
        let expected = match retries {
            true => vec![],
            false => vec![failed(SendError::Broker(error), 0)],
        };
        assert_eq!(outcomes(&mut harness), expected, "{error:?}");
    }
}

/// 4.3 brokers do not send DUPLICATE_SEQUENCE_NUMBER; it counts as success all the same.
#[test]
fn a_duplicate_sequence_is_a_success_without_an_offset() {
    let mut harness = producer_with_topic(&[("linger.ms", "0")], &[(1, 0)]);
    harness.send(0, &["a"]);
    respond(&mut harness, ErrorCode::DuplicateSequenceNumber, -1, None);
    assert_eq!(outcomes(&mut harness), [SendOutcome::Acknowledged { base_offset: None }]);
}
