//! The timeline: parts of it, lanes, client marks, violations, extending a run, and scheduled events.
//!
//! A lane is one partition's row, and its bands are the periods with the same leader and ISR. A client mark shows an
//! activity such as sending, which its `sign` names. A position is a number of steps, and times are in µs. The
//! timeline calls the violation of an invariant a "finding".

use scenario::catalog;
use view::board::viewport::Viewport;
use view::session::SessionView;
use view::timeline::lane::{ClientMark, Columns, Lanes};
use view::timeline::read::moment_kinds;
use view::timeline::{ScheduledEvent, TimelinePart};

const SET_UP: &str = "\
# A world to look at.
# Source: none.
cluster brokers=3
topic t assignment=1,2,3 min.insync.replicas=2
producer p acks=all enable.idempotence=false retries=3 delivery.timeout.ms=31000
begin
";

fn open(lines: &str) -> SessionView {
    SessionView::open(&format!("{SET_UP}{lines}")).unwrap_or_else(|error| panic!("{}", error.message))
}

fn shipped(name: &str) -> SessionView {
    SessionView::open(catalog::find(name).unwrap().text).unwrap()
}

/// The lanes of all partitions, with nothing merged.
fn all_lanes(session: &mut SessionView) -> Lanes {
    let partitions: Vec<u32> = (0..session.timeline(0).partitions.len() as u32).collect();
    session.lanes(&Columns::default(), &partitions, &[])
}

fn marks(session: &mut SessionView, sign: &str) -> Vec<ClientMark> {
    let marks = all_lanes(session).clients;
    marks.into_iter().filter(|mark| mark.sign == sign).collect()
}

/// The next scheduled event of this kind at a position. Also checks that the schedule is sorted by time.
fn next(session: &mut SessionView, position: u64, kind: &str) -> ScheduledEvent {
    session.board(position, &Viewport::default());
    let scheduled = session.scheduled();
    assert!(scheduled.is_sorted_by_key(|entry| entry.time), "{scheduled:?}");
    let found = scheduled.iter().find(|entry| entry.kind == kind);
    found.unwrap_or_else(|| panic!("{kind} in {scheduled:?}")).clone()
}

#[test]
fn a_scheduled_event_names_its_timer_and_its_process() {
    let mut session = open("run 1s\n");
    let end = session.timeline(0).end;
    // leader.imbalance.check.interval.seconds is 300, counted from when the controller became active, before `begin`.
    let check = next(&mut session, end.position, "preferred-leader-check");
    assert_eq!((check.node.as_str(), check.routine), ("c1", false));
    assert!((290_000_000..300_000_000).contains(&check.time), "{check:?}");
    // broker.heartbeat.interval.ms is 2000.
    let heartbeat = next(&mut session, end.position, "broker-heartbeat");
    assert!(heartbeat.routine && ["b1", "b2", "b3"].contains(&heartbeat.node.as_str()), "{heartbeat:?}");
    assert!(heartbeat.time > end.time && heartbeat.time <= end.time + 2_000_000, "{heartbeat:?}");
}

#[test]
fn a_clients_retry_is_not_routine() {
    let mut session = open("crash b2\ncrash b3\nrun 40s\nproduce t k from=p\nrun 20ms\n");
    let end = session.timeline(0).end;
    // The ISR has one member and min.insync.replicas is 2, so the broker rejects. The producer backs off for 100 ms,
    // give or take 20 %.
    let retry = next(&mut session, end.position, "retry-backoff");
    assert_eq!((retry.node.as_str(), retry.partition.as_deref(), retry.routine), ("p", Some("t-0"), false));
    let sent = marks(&mut session, "sent")[0].time;
    assert!((sent + 80_000..=sent + 130_000).contains(&retry.time), "{retry:?} after {sent}");
}

#[test]
fn an_idle_run_is_extended_in_pieces_up_to_its_limit() {
    let mut session = open("run 1s\n");
    let before = session.timeline(0).end;
    let extension = session.extend_by(5_000_000);
    assert!(!extension.over);
    assert_eq!(extension.time, before.time + 5_000_000);
    assert!(extension.end.time <= extension.time && extension.end.time > extension.time - 1_000_000);
    let reached = session.extend_to_position(extension.end.position + 10);
    assert_eq!(reached.end.position, extension.end.position + 10);
    let mut latest = reached;
    while !latest.over {
        let next = session.extend_by(600_000_000);
        assert!(next.over || next.end.position > latest.end.position);
        latest = next;
    }
    // A run is at most an hour long.
    assert!(latest.end.time <= 3_600_000_000 && latest.end.time > 3_500_000_000, "{latest:?}");
}

#[test]
fn where_everything_is_down_nothing_is_scheduled() {
    let mut session = open("crash b1\ncrash b2\ncrash b3\ncrash c1\nrun 2min\n");
    let end = session.timeline(0).end;
    let extension = session.extend_by(60_000_000);
    session.board(extension.end.position, &Viewport::default());
    let left = session.scheduled();
    assert!(left.iter().all(|entry| entry.node == "p" || entry.node == "admin"), "{left:?}");
    assert!(extension.end.time >= end.time);
}

#[test]
fn client_marks_are_at_the_times_of_the_results() {
    let mut session =
        open("produce t key={n} count=3 from=p\nrun 1s\ncrash b2\ncrash b3\nrun 40s\nproduce t late from=p\nrun 40s\n");
    let [sent, ..] = &marks(&mut session, "sent")[..] else { panic!("it was sent") };
    assert_eq!((sent.count, sent.records, sent.partition), (1, 3, Some(0)));
    let [acknowledged_mark] = &marks(&mut session, "acknowledged")[..] else { panic!("expected one mark") };
    assert_eq!((acknowledged_mark.count, acknowledged_mark.records), (1, 3));
    assert!(acknowledged_mark.time > sent.time && acknowledged_mark.position > sent.position);
    // retries=3: four attempts, each rejected with NOT_ENOUGH_REPLICAS; then the call fails.
    let refused = marks(&mut session, "refused");
    assert_eq!(refused.len(), 4, "{refused:?}");
    let [failed] = &marks(&mut session, "failed")[..] else { panic!("expected one mark") };
    assert_eq!(failed.records, 1);
    assert!(refused.iter().all(|mark| mark.position <= failed.position));
}

#[test]
fn marks_that_are_too_close_to_draw_are_merged_and_counted() {
    let mut session = open("produce t key={n} count=500 rate=100 from=p\nrun 6s\n");
    let end = session.timeline(0).end;
    let unmerged_count: u32 = marks(&mut session, "acknowledged").iter().map(|mark| mark.count).sum();
    // 640 pixel columns, with at most one mark of a kind in every 4, give at most 160 marks.
    let edges = (0..=640).map(|column| (end.time * column / 640, 0));
    let columns = Columns { edges: edges.collect(), per_mark: 4 };
    let lanes = session.lanes(&columns, &[0], &[]);
    let merged_marks: Vec<&ClientMark> = lanes.clients.iter().filter(|mark| mark.sign == "acknowledged").collect();
    assert!(merged_marks.len() <= 160 && merged_marks.len() > 100, "{}", merged_marks.len());
    assert_eq!(merged_marks.iter().map(|mark| mark.count).sum::<u32>(), unmerged_count);
    assert_eq!(merged_marks.iter().map(|mark| mark.records).sum::<u64>(), 500);
    let offsets = &lanes.lanes[0].offsets;
    assert!(offsets.len() <= 2 * 640);
    let last = offsets.last().unwrap();
    assert_eq!((last.high_watermark, last.log_end_offset), (500, 500));
    // A partition that is not requested in full has only bands.
    let bands_only = session.lanes(&columns, &[], &[0]);
    assert!(bands_only.clients.is_empty() && bands_only.lanes[0].offsets.is_empty());
    assert_eq!(bands_only.lanes[0].bands, lanes.lanes[0].bands);
}

#[test]
fn bands_say_who_led_and_who_was_in_sync() {
    let mut session = shipped("the_life_of_a_batch");
    let lanes = all_lanes(&mut session);
    let bands = &lanes.lanes[0].bands;
    let states: Vec<_> = bands.iter().map(|band| (band.leader, band.leader_epoch, band.isr.clone())).collect();
    // Broker 1 leads, crashes, broker 2 leads in epoch 1; broker 1 comes back into the ISR and is elected in epoch 2.
    assert_eq!(states[0], (Some(1), 0, vec![1, 2, 3]));
    assert_eq!(states[1], (Some(2), 1, vec![2, 3]));
    assert_eq!(states.last().unwrap(), &(Some(1), 2, vec![1, 2, 3]));
    assert_eq!(bands[0].time, 0);
    // Heartbeats come every 2 s, a session ends 9 s after the last one, and the controller checks every 1.125 s.
    let acts = session.timeline(0).acts;
    let crash = acts.iter().find(|act| act.line == "crash b1").unwrap().time;
    let took = bands[1].time - crash;
    assert!((7_000_000..=10_200_000).contains(&took), "{took}");
}

#[test]
fn a_violation_is_marked_at_the_position_where_it_arose() {
    let mut session = shipped("without_the_epoch_in_the_answer_a_fork_stays_in_the_logs");
    let timeline = session.timeline(0);
    let [violation] = &timeline.findings[..] else { panic!("expected one violation") };
    assert_eq!((violation.invariant.as_str(), violation.partition.as_str()), ("I-07", "orders.placed-0"));
    assert_eq!(violation.time, session.board(violation.position, &Viewport::default()).time);
    assert!(!violation.statement.is_empty());
}

/// The positions of the moments. Each moment is four numbers: position, time, kind and partition.
fn positions(part: &TimelinePart) -> Vec<i64> {
    part.moments.chunks(4).map(|moment| moment[0]).collect()
}

#[test]
fn a_part_of_the_time_line_goes_on_where_the_one_before_ended() {
    let mut session = shipped("the_life_of_a_batch");
    let whole = session.timeline(0);
    assert!(positions(&whole).is_sorted());
    let kinds = moment_kinds();
    assert!(whole.moments.chunks(4).all(|moment| (moment[2] as usize) < kinds.len()));
    let from = whole.captions[3].position;
    let part = session.timeline(from);
    let tail: Vec<i64> = positions(&whole).into_iter().filter(|position| *position >= from as i64).collect();
    assert_eq!(positions(&part), tail);
    assert_eq!(part.captions, whole.captions[3..]);
    assert!(part.acts.iter().all(|act| act.position >= from));
    // An act at an earlier position leaves the moments before that position unchanged.
    let before = session.timeline(0);
    session.act(from, "crash b3").unwrap();
    let after = session.timeline(0);
    let until = |part: &TimelinePart| -> Vec<i64> {
        let moments = part.moments.chunks(4).filter(|moment| moment[0] < from as i64);
        moments.flatten().copied().collect()
    };
    assert_eq!(until(&before), until(&after));
    assert_eq!(after.acts.last().map(|act| (act.line.as_str(), act.is_user_action)), Some(("crash b3", true)));
}
