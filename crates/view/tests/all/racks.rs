//! Racks and network splits on the board, the snapshot of the cluster that the page draws.
//! A rack's controls are the commands that the user can run on it. `heal` ends a cut of the network.

use view::board::viewport::Viewport;
use view::board::{Board, RackState};
use view::ledger::ProcessEnd;
use view::session::SessionView;

fn open() -> SessionView {
    SessionView::open("cluster brokers=4 racks=eu-1,b,eu-1,b\ntopic t assignment=1,2,3\nbegin").unwrap()
}

/// Runs a line at the end of the run, and returns the board after it.
fn act(session: &mut SessionView, line: &str) -> Board {
    let end = session.timeline(0).end.position;
    let end = session.act(end, line).unwrap_or_else(|error| panic!("{line}: {}", error.message));
    session.board(end.position, &Viewport::default())
}

/// Uses a control of the first rack. Returns the rack's state, whether it is isolated, and its controls afterwards.
fn use_control(session: &mut SessionView, command: &str) -> (RackState, bool, Vec<&'static str>) {
    let rack = act(session, "run 1s").racks.unwrap().remove(0);
    let control = rack.controls.iter().find(|control| control.command == command).expect("the rack offers it");
    let rack = act(session, &control.line).racks.unwrap().remove(0);
    (rack.state, rack.isolated, rack.controls.iter().map(|control| control.command).collect())
}

#[test]
fn a_rack_offers_the_controls_that_apply_and_each_of_them_works() {
    let session = &mut open();
    let racks = act(session, "crash b3").racks.unwrap();
    assert_eq!(
        (&*racks[0].target, &racks[0].brokers[..], racks[0].state),
        ("rack=eu-1", &[1, 3][..], RackState::PartlyDown)
    );
    assert_eq!(use_control(session, "crash"), (RackState::Down, false, vec!["start", "isolate"]));
    assert_eq!(use_control(session, "start"), (RackState::Up, false, vec!["crash", "isolate"]));
    assert_eq!(use_control(session, "isolate"), (RackState::Up, true, vec!["crash", "heal"]));
    assert_eq!(use_control(session, "heal"), (RackState::Up, false, vec!["crash", "isolate"]));
}

#[test]
fn only_the_rack_that_is_cut_off_offers_to_heal() {
    let session = &mut SessionView::open("cluster brokers=3 racks=a,b,c\nbegin").unwrap();
    let mut healable_after = |line| {
        let racks = act(session, line).racks.unwrap().into_iter();
        Vec::from_iter(racks.filter(|rack| rack.controls.iter().any(|it| it.command == "heal")).map(|rack| rack.name))
    };
    assert_eq!(healable_after("isolate rack=a"), ["a"]);
    assert_eq!(healable_after("heal rack=a"), [""; 0]);
    assert_eq!(healable_after("cut b2-b3"), ["b", "c"]);
}

#[test]
fn a_broker_that_is_down_says_how_it_ended() {
    let session = &mut open();
    act(session, "crash b1");
    let ends = |board: Board| Vec::from_iter(board.brokers.iter().take(3).map(|broker| broker.ended));
    assert_eq!(ends(act(session, "power-loss b2")), [Some(ProcessEnd::Crashed), Some(ProcessEnd::PowerLost), None]);
    assert_eq!(ends(act(session, "start b1")), [None, Some(ProcessEnd::PowerLost), None]);
}

#[test]
fn a_split_is_shown_until_one_of_its_cuts_is_healed() {
    let session = &mut open();
    let board = act(session, "cut b1-b3\nsplit rack=eu-1 b2,c1");
    let split = board.splits.unwrap().remove(0);
    assert_eq!(split.sides, [["b1", "b3"], ["b2", "c1"]]);
    // The split cuts four pairs in both directions; the separate cut adds two links.
    assert_eq!((board.links.len(), board.links.iter().filter(|link| link.split.is_some()).count()), (10, 8));
    assert_eq!(act(&mut session.clone(), split.heal).links, []);
    let board = act(session, "heal b1-c1");
    assert!(board.splits.is_none() && board.links.iter().all(|link| link.split.is_none()));
}
