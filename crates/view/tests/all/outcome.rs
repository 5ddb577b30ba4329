//! What the stage draws largest: the committed offset, the tally and a rejected record. Also its layers.

use view::board::viewport::Viewport;
use view::board::{Board, RecordStates};
use view::session::SessionView;

const CLUSTER: &str = "cluster brokers=3\ntopic orders assignment=1,2,3 min.insync.replicas=2\n";

fn board_at(view: &mut SessionView, position: u64) -> Board {
    view.board(position, &Viewport { open_partitions: vec!["orders-0".into()], ..Viewport::default() })
}

fn after(lines: &str) -> Board {
    let mut view = SessionView::open(&format!("{CLUSTER}{lines}")).unwrap();
    let end = view.timeline(0).end.position;
    board_at(&mut view, end)
}

#[test]
fn an_acks_1_record_is_at_risk_until_it_is_lost_and_committed_records_stay_safe_without_a_leader() {
    let written = "producer shop acks=1\nproduce orders a count=2 from=shop\nsettle\n\
                   hold b2>b1:fetch\nhold b3>b1:fetch\nrun 1s\nproduce orders b from=shop\nrun until shop acknowledged=3\n";
    for (ending, at_risk, lost) in [("", 1, 0), ("crash b1\nrun 1s", 1, 0), ("crash b1\nrelease all\nsettle", 0, 1)] {
        let board = after(&format!("{written}{ending}"));
        assert_eq!(
            board.tally.unwrap().states,
            RecordStates { safe: 2, at_risk, lost, ..RecordStates::default() },
            "{ending}"
        );
        assert_eq!(board.partitions[0].committed, Some(2), "{ending}");
    }
}

#[test]
fn a_rejected_record_stays_between_its_tries_and_goes_once_it_is_appended() {
    let refused = "producer shop\nproduce orders a from=shop\nsettle\nstop b2 b3\nrun 10s\n\
                   produce orders b from=shop\nrun 5s\n";
    let board = after(refused);
    let rejection = board.partitions[0].refused.as_ref().unwrap();
    assert_eq!((rejection.broker, rejection.name.as_str(), rejection.error), (1, "b", "NOT_ENOUGH_REPLICAS"));
    // retry.backoff.ms is 100 ms and doubles up to 1 s, each with a jitter of 20 %.
    assert!((7..=10).contains(&rejection.attempts), "{rejection:?}");
    assert_eq!(board.tally.unwrap().states, RecordStates { safe: 1, waiting: 1, ..RecordStates::default() });

    let board = after(&format!("{refused}start b2\nrun until shop acknowledged=2 max=30s"));
    assert_eq!(board.partitions[0].refused, None);
    assert_eq!(board.producers[0].sends.as_ref().unwrap()[1].refusal, None);
}

#[test]
fn a_rejection_for_not_leading_goes_once_that_broker_leads() {
    let refused = "settle\nrequest produce b2 orders-0 value=a acks=1\nrun until answer error=NOT_LEADER_OR_FOLLOWER\n";
    let rejection = after(refused).partitions[0].refused.clone().unwrap();
    assert_eq!((rejection.broker, rejection.error), (2, "NOT_LEADER_OR_FOLLOWER"));

    let board = after(&format!("{refused}stop b1\nrun until b2.orders-0 role=leader"));
    assert_eq!(board.partitions[0].refused, None);
}

#[test]
fn a_draw_line_holds_until_the_next() {
    let story = "begin\nsay all \"All.\"\nrun 1s\nsay log \"A log.\"\ndraw log\nrun 1s\nsay same \"A log.\"\nrun 1s\n\
                 draw followers Offsets\nsay copies \"Copies.\"\nrun 1s";
    let mut view = SessionView::open(&format!("{CLUSTER}{story}")).unwrap();
    let captions = view.timeline(0).captions;
    let layers = captions.iter().map(|caption| board_at(&mut view, caption.position).layers.map(|it| it.join(" ")));
    let expected = [None, Some("log"), Some("log"), Some("followers offsets")];
    assert_eq!(Vec::from_iter(layers), expected.map(|names| names.map(String::from)));
    assert!(SessionView::open(&format!("{CLUSTER}draw water")).is_err());
}
