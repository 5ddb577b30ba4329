//! The edges of a period, and messages that are read late or never.

use super::*;

/// For each Produce request that was read: when it was sent, when it was read, and by whom.
fn produce_requests(run: &mut Run) -> Vec<(f64, f64, String)> {
    let requests = events(run, 0.0, None, None).into_iter().filter_map(|event| match event {
        ClusterEvent::Message { api: "Produce", is_response: false, sent_at, time, to, .. } => {
            Some((sent_at, time, to))
        }
        _ => None,
    });
    requests.collect()
}

fn run_with_a_connected_producer() -> Run {
    Run::new(&format!("{DEFAULT_STORY}\nproducer producer linger.ms=0 retries=1\nproduce orders k\nsettle")).unwrap()
}

#[test]
fn a_period_includes_its_start_and_leaves_out_its_end() {
    let mut run = Run::new(&format!("{DEFAULT_STORY}\ncrash b3")).unwrap();
    assert_eq!(events(&mut run, 0.0, None, None), [], "the set-up has no events");
    run.advance(Millis(100.0 / 3.0)).unwrap();
    run.act("crash b1\nstart b1\ncrash b1").unwrap();

    let mut states = |since, before| {
        let found = events(&mut run, since, before, Some(&[EventType::Broker])).into_iter();
        Vec::from_iter(found.map(|event| match event {
            ClusterEvent::Broker { time, state, .. } => format!("{time} {state}"),
            other => panic!("{other:?}"),
        }))
    };
    let all = ["33.333 down", "33.333 starting", "33.333 down"];
    // A caller's own sum of its frames is as good as the state's time.
    for now in [33.333, 100.0 / 3.0] {
        assert!(states(0.0, Some(now)).is_empty() && states(now, Some(now)).is_empty());
        assert_eq!(states(now, None), all);
    }
    assert_eq!(states(0.0, Some(33.334)), all);
}

#[test]
fn a_request_that_waits_in_a_socket_is_listed_once_when_it_is_read() {
    let mut run = run_with_a_connected_producer();
    run.act("pause b1\nproduce orders A\nrun 2s").unwrap();
    assert_eq!(produce_requests(&mut run), []);
    run.act("resume b1\nrun 1s").unwrap();
    assert_eq!(produce_requests(&mut run), [(0.0, 2000.0, "b1".into())]);
}

#[test]
fn a_request_that_is_dropped_is_not_listed() {
    for lines in ["pause b1\nproduce orders A\nrun 2s\ncrash b1\nstart b1", "lose producer>b1\nproduce orders A"] {
        let mut run = run_with_a_connected_producer();
        run.act(&format!("{lines}\nrun 20s")).unwrap();
        // Only the retry is read.
        let requests = produce_requests(&mut run);
        assert!(matches!(requests[..], [(sent_at, ..)] if sent_at > 0.0), "{lines}: {requests:?}");
    }
}

#[test]
fn a_poll_returns_neither_markers_nor_aborted_records() {
    let lines = "producer p transactional.id=t\nconsumer c isolation.level=read_committed\nsettle\nbegin
        consume orders-0 by=c
        transaction begin p\nproduce orders A from=p\nrun 1s\ntransaction abort p\nrun 1s
        transaction begin p\nproduce orders B from=p\nrun 1s\ntransaction commit p\nrun 1s";
    let mut run = Run::new(&format!("{DEFAULT_STORY}\n{lines}")).unwrap();
    let reads = events(&mut run, 0.0, None, Some(&[EventType::Read]));
    let [ClusterEvent::Read { records, .. }] = &reads[..] else { panic!("{reads:?}") };
    // A and its marker have the offsets 0 and 1.
    assert_eq!(Vec::from_iter(records.iter().map(|it| (it.offset, it.key.as_deref()))), [(2, Some("B"))]);
}
