//! Incremental fetch sessions, on both sides. Source: FetchManager, FetchSessionCacheShard, FetchSessionHandler; KIP-227.

use crate::base::error_code::ErrorCode;
use crate::base::offset::Offset;
use crate::base::time::Millis;
use crate::broker::bench::*;
use crate::message::Response;
use crate::message::fetch::FetchResponse;
use crate::message::fetch_session::{FetchMetadata, SessionId};

/// Broker 1 leads with records of epochs 0 and 2, 3 of them committed.
fn leader() -> Bench {
    let mut log = crate::log::log::Log::default();
    log.append(batch(0, 2, 0));
    log.append(batch(2, 1, 2));
    let mut bench = Bench::with_log(log);
    bench.partition(0, &[1, 2, 3], &[1, 2], Some(1), 2, 2);
    bench.fetch(follower(2, 3));
    assert_eq!(bench.high_watermark(), 3);
    bench
}

/// Sends a fetch in a session, which it advances as a reader would.
fn exchange(bench: &mut Bench, session: &mut FetchMetadata, fetch: Fetch) -> FetchResponse {
    let (_, answer) = bench.send_fetch(Fetch { session: *session, epoch: Some(2), ..fetch });
    let Some(Response::Fetch(response)) = answer else { panic!("no answer") };
    *session = FetchMetadata { id: response.session_id, epoch: session.epoch + 1 };
    response
}

fn open(bench: &mut Bench, fetch: Fetch) -> FetchMetadata {
    let mut session = FetchMetadata::default();
    assert_eq!(exchange(bench, &mut session, fetch).partitions.len(), 1);
    session
}

/// The high watermark in the answer; `None` if the partition is omitted.
fn news(bench: &mut Bench, session: &mut FetchMetadata, fetch: Fetch) -> Option<Offset> {
    let response = exchange(bench, session, fetch);
    assert_eq!(response.error, ErrorCode::None);
    response.partitions.first().map(|fetched| fetched.high_watermark)
}

/// A request of broker 2 that names no partition.
fn unchanged() -> Fetch {
    Fetch { at: Vec::new(), ..follower(2, 0) }
}

#[test]
fn what_was_told_with_a_divergence_is_not_told_again() {
    let (mut bench, mut session) = (leader(), FetchMetadata::default());
    let first =
        exchange(&mut bench, &mut session, Fetch { last_epoch: Some(1), ..follower(3, 4) }).partitions.remove(0);
    assert_eq!((first.high_watermark, first.diverging_epoch.is_some()), (Offset(3), true));
    assert_eq!(news(&mut bench, &mut session, follower(3, 3)), None);
}

#[test]
fn records_and_another_high_watermark_are_news() {
    let mut bench = leader();
    let mut session = open(&mut bench, follower(2, 3));
    assert_eq!(news(&mut bench, &mut session, unchanged()), None);
    bench.append(1);
    assert_eq!(exchange(&mut bench, &mut session, unchanged()).records(), 1);
    assert_eq!(news(&mut bench, &mut session, follower(2, 4)), None);
    assert_eq!(bench.high_watermark(), 4);
    assert_eq!(news(&mut bench, &mut session, unchanged()), Some(Offset(4)));
    assert_eq!(news(&mut bench, &mut session, unchanged()), None);
}

#[test]
fn a_new_session_and_the_end_of_an_error_are_told_all() {
    let mut bench = leader();
    let mut session = FetchMetadata { epoch: 0, ..open(&mut bench, follower(2, 3)) };
    assert_eq!(news(&mut bench, &mut session, follower(2, 3)), Some(Offset(3)));
    assert_eq!(exchange(&mut bench, &mut session, follower(2, 9)).partitions[0].error, ErrorCode::OffsetOutOfRange);
    assert_eq!(news(&mut bench, &mut session, follower(2, 3)), Some(Offset(3)));
    assert_eq!(news(&mut bench, &mut session, follower(2, 3)), None);
}

#[test]
fn an_unnamed_partition_counts_as_fetched_and_its_records_complete_the_request() {
    let mut bench = leader();
    let mut session = open(&mut bench, follower(2, 3));
    exchange(&mut bench, &mut session, unchanged());
    assert!(bench.broker.has_idle_partitions(session.id));
    bench.at = bench.at + Millis(700);
    let parked = bench.park(Fetch { session, min_bytes: 1, ..unchanged() });
    assert_eq!(bench.remote(2), (3, Some(700)));
    bench.at = bench.at + Millis(100);
    bench.append(1);
    assert_eq!(bench.fetched(parked).map(|fetched| fetched.records.len()), Some(1));
    assert_eq!(bench.remote(2), (3, Some(700)));
}

#[test]
fn a_wrong_epoch_is_refused_and_forgetting_the_last_partition_closes_the_session() {
    let mut bench = leader();
    let session = open(&mut bench, follower(2, 3));
    let mut send = |epoch, fetch| {
        let response = exchange(&mut bench, &mut FetchMetadata { epoch, ..session }, fetch);
        (response.error, response.session_id)
    };
    assert_eq!(send(2, unchanged()), (ErrorCode::InvalidFetchSessionEpoch, SessionId::NONE));
    assert_eq!(send(1, Fetch { forgotten: vec![0], ..unchanged() }), (ErrorCode::None, SessionId::NONE));
    assert_eq!(send(2, unchanged()), (ErrorCode::FetchSessionIdNotFound, SessionId::NONE));
}

#[test]
fn a_full_cache_gives_up_a_session_only_after_two_unused_minutes() {
    let mut bench = leader();
    let mut sessions: Vec<_> = (0..1_000).map(|_| open(&mut bench, follower(2, 3))).collect();
    bench.at = bench.at + Millis(120_000);
    assert_eq!(open(&mut bench, follower(2, 3)).id, SessionId::NONE);
    bench.at = bench.at + Millis(1);
    assert_ne!(open(&mut bench, follower(2, 3)).id, SessionId::NONE);
    let errors = sessions.iter_mut().map(|session| exchange(&mut bench, session, unchanged()).error);
    assert_eq!(Vec::from_iter(errors.filter(|error| error.is_error())), [ErrorCode::FetchSessionIdNotFound]);
}

#[test]
fn a_follower_names_only_what_changed_and_starts_over_at_once_when_its_session_is_refused() {
    for (error, closes) in [(ErrorCode::FetchSessionIdNotFound, 0), (ErrorCode::InvalidFetchSessionEpoch, 7)] {
        let mut bench = Bench::with_log(Default::default());
        bench.partition(0, &[2, 1], &[2, 1], Some(2), 0, 0);
        let mut next_after = |error, partitions| {
            bench.answer_fetch_with(2, FetchResponse { error, session_id: SessionId(7), partitions });
            let request = bench.last_fetch_to(2).expect("a Fetch");
            (request.session.id.0, request.session.epoch, request.partitions.len())
        };
        assert_eq!(next_after(ErrorCode::None, vec![answer(0, Vec::new())]), (7, 1, 0));
        assert_eq!(next_after(ErrorCode::None, vec![answer(0, vec![batch(0, 1, 0)])]), (7, 2, 1));
        assert_eq!(next_after(ErrorCode::None, Vec::new()), (7, 3, 0));
        assert_eq!(next_after(error, Vec::new()), (closes, 0, 1));
    }
}
