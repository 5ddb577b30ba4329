//! Facts on the board that follow from comparing a follower, a timer or a parked fetch with the rest of the cluster.

use view::board::viewport::Viewport;
use view::board::{Board, IsrMembership};
use view::session::SessionView;

/// The boards of all positions of a run in which b1 leads b2 and b3, and then these lines happen.
fn boards(lines: &str) -> Vec<Board> {
    let story = format!(
        "cluster brokers=3\ntopic orders assignment=1,2,3\nproduce orders k1\nsettle\nrun 100ms\nbegin\n{lines}\n"
    );
    let mut view = SessionView::open(&story).unwrap();
    let timeline = view.timeline(0);
    (timeline.begin.position..=timeline.end.position).map(|at| view.board(at, &Viewport::default())).collect()
}

/// The followers whose parked fetch is abandoned at some position.
fn abandoning(boards: &[Board]) -> Vec<&str> {
    let parked = boards.iter().flat_map(|board| &board.parked);
    let mut senders = Vec::from_iter(parked.filter(|it| it.parts[0].abandoned.is_some()).map(|it| it.from.as_str()));
    senders.dedup();
    senders
}

#[test]
fn a_parked_fetch_is_abandoned_when_its_follower_is_down_or_has_lost_the_replica() {
    assert_eq!(abandoning(&boards("run 1s")), [""; 0]);
    assert_eq!(abandoning(&boards("crash b2\nrun 1s")), ["b2"]);
    assert_eq!(abandoning(&boards("reassign orders-0 replicas=1,2\nrun 1s")), ["b3"]);
}

#[test]
fn no_session_ends_without_a_controller() {
    let suspended = Vec::from_iter(boards("pause c1").iter().map(|board| board.brokers[0].session_suspended));
    assert_eq!(suspended, [None, Some(true)]);
}

#[test]
fn the_leader_hears_of_a_change_of_the_isr_after_the_controller_has_made_it() {
    let boards = boards("crash b2\nrun 12s\nstart b2\nrun 5s");
    let unaware = boards.iter().map(|board| &board.partitions[0]).filter(|it| it.replicas[1].leader_unaware.is_some());
    let mut states = Vec::from_iter(unaware.map(|it| (it.replicas[1].membership, it.isr.contains(&2))));
    states.dedup();
    assert_eq!(states, [(IsrMembership::Out, false), (IsrMembership::Joining, true)]);
}

#[test]
fn a_former_leader_has_a_diverging_epoch_until_it_truncates() {
    let lines = "cut b1-b2\ncut b1-b3\nproduce orders k2 acks=1\nrun 1s\ncrash b1\nrun 12s\nheal\nstart b1\nrun 5s";
    let mut epochs = Vec::from_iter(boards(lines).iter().map(|board| board.partitions[0].replicas[0].diverging_epoch));
    epochs.dedup();
    assert_eq!(epochs, [None, Some(0), None]);
}
