//! Windows of the event log (its last so many events), and the order of events within one step of the simulation.

use view::event::Event;
use view::session::SessionView;

const STORY: &str = "\
cluster brokers=3
topic t assignment=1,2,3
produce t warm-up
settle
begin
produce t a
produce t b
produce t c
produce t d
run 200ms
produce t e
run 200ms
";

/// The run of `STORY`, and the position (the number of steps) at its end.
fn open() -> (SessionView, u64) {
    let mut session = SessionView::open(STORY).unwrap_or_else(|error| panic!("{}", error.message));
    let end = session.timeline(0).end.position;
    (session, end)
}

/// The first four `produce` lines after `begin` all run at time 0: a window that has one of them has all four.
#[test]
fn a_window_of_the_log_keeps_simultaneous_events_together() {
    let (mut session, end) = open();
    let all = session.latest_events(end, 1_000);
    let acts = |events: &[view::event::TimedEvent]| {
        let acted = |one: &&view::event::TimedEvent| matches!(one.event, Event::Acted { .. }) && one.time == 0;
        events.iter().filter(acted).count()
    };
    assert_eq!(acts(&all), 4);
    let mut extended_windows = 0;
    for count in 1..=all.len() {
        let window = session.latest_events(end, count);
        assert!(window.len() >= count && all.ends_with(&window), "{count}");
        assert!([0, 4].contains(&acts(&window)), "{count}: {} of 4", acts(&window));
        let first = &all[all.len() - window.len()..][0];
        let before = all.len() - window.len();
        assert!(before == 0 || all[before - 1].time != first.time, "{count}");
        extended_windows += usize::from(window.len() > count);
    }
    assert!(extended_windows >= 3, "{extended_windows}");
    assert_eq!(session.latest_events(end, 0).len(), 0);
}

/// Each move of the leader's high watermark comes right after the Fetch that caused it, in the same step.
#[test]
fn a_fetch_is_listed_before_its_effects() {
    let (mut session, end) = open();
    let all = session.latest_events(end, 1_000);
    let moves: Vec<usize> =
        (0..all.len()).filter(|n| matches!(all[*n].event, Event::HighWatermarkMoved { leader: true, .. })).collect();
    assert!(moves.len() >= 2, "{all:?}");
    for at in moves {
        let Event::HighWatermarkMoved { to: moved_to, .. } = all[at].event else { unreachable!() };
        let before = &all[at - 1];
        assert!(
            matches!(before.event, Event::Fetched { fetch_offset, .. } if fetch_offset == moved_to)
                && before.position == all[at].position,
            "{before:?}"
        );
    }
}
