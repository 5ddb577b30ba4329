//! The English sentences of the ledger, which tells what became of every record sent: its totals, a record's history,
//! and causes of loss.

use explain::Catalog;
use explain::ledger::{explain, summary};
use explain::loss::{cause, remedies};
use view::board::viewport::Viewport;
use view::board::{RecordStates, Tally};
use view::ledger::{LossCause, SettingValue};
use view::session::SessionView;

use crate::catalog::read;

/// The problems and the steps of the newest record at the story's end.
fn history_of_newest(story: &str) -> (Vec<String>, String) {
    let mut session = SessionView::open(story).unwrap();
    let end = session.timeline(0).end.position;
    // Asking for the board at a position moves the session there.
    session.board(end, &Viewport::default());
    let ledger = session.ledger(1);
    let newest = ledger.rows[0].clone();
    let history = explain(ledger, Some((&newest.producer, newest.n))).history.unwrap();
    let catalog = Catalog::english();
    let steps = Vec::from_iter(history.steps.iter().map(|step| catalog.format(step)));
    (history.problems.iter().map(|problem| catalog.format(&problem.message)).collect(), steps.join("\n"))
}

const CLUSTER: &str = "cluster brokers=3\ntopic t assignment=1,2,3\nproduce t first acks=1\nsettle\nbegin\n";

#[test]
fn a_record_that_only_the_old_leader_had_is_lost_and_then_truncated() {
    let acts = "cut b1-b2\ncut b1-b3\nproduce t k acks=1\nrun 100ms\ncrash b1\nrun until t-0 leader=2\nheal b1-b2\nheal b1-b3\nstart b1\nrun 20s";
    let (problems, steps) = history_of_newest(&format!("{CLUSTER}{acts}"));
    assert!(problems[0].contains("Broker 1 crashed before broker 2 had replicated the record"), "{problems:?}");
    assert!(problems[0].ends_with("The producer reported success and will never learn of the loss."), "{problems:?}");
    for step in [
        "(offset 1, epoch 0).",
        "It is no longer in any log.",
        "It was never committed.",
        "Broker 1 truncated it from its log",
    ] {
        assert!(steps.contains(step), "no `{step}` in {steps}");
    }
}

#[test]
fn a_committed_record_is_in_the_page_cache_of_every_replica() {
    let (problems, steps) = history_of_newest(&format!("{CLUSTER}produce t k acks=all\nsettle\ncrash b3"));
    assert_eq!(problems, [""; 0]);
    assert!(steps.contains("On brokers 1, 2 and 3 (down), it is only in the page cache"), "{steps}");
    assert!(steps.ends_with("when the high watermark passed it. Consumers can read it, but none has yet."), "{steps}");
}

#[test]
fn the_totals_add_up_to_the_records_sent() {
    let english = |lost, failed, failed_but_stored, twice| {
        let states = RecordStates { safe: 3, lost, failed, ..RecordStates::default() };
        Catalog::english().format(&summary(Tally { states, failed_but_stored, twice }))
    };
    assert_eq!(english(0, 0, 0, 0), "3 records: 3 safe");
    assert_eq!(english(2, 1, 0, 0), "6 records: 3 safe, 2 lost, 1 failed");
    assert_eq!(english(0, 2, 1, 0), "5 records: 3 safe, 2 failed (1 stored anyway)");
    assert_eq!(english(0, 0, 0, 1), "3 records: 3 safe (1 duplicated)");
}

#[test]
fn a_loss_of_disks_names_its_brokers_and_the_election_after_it() {
    let english = |loss| Catalog::english().format(&cause(&loss));
    assert_eq!(english(LossCause::DiskLost { brokers: vec![1], leader: None, epoch: None }), "Broker 1 lost its disk.");
    assert_eq!(
        english(LossCause::Unflushed { brokers: vec![1, 2, 3], leader: Some(1), epoch: Some(2) }),
        "Brokers 1, 2 and 3 lost power before flushing the record to disk. Broker 1 was then elected in epoch 2 without the record."
    );
}

#[test]
fn every_setting_that_the_ledger_can_name_has_a_reason() {
    let source = read("crates/view/src/ledger/read.rs");
    // The names are read from the match arms of `setting_value`. `remedies` drops a setting that has no reason.
    let names = source[source.find("fn setting_value(").unwrap()..]
        .split("=> (\"")
        .skip(1)
        .map(|rest| rest.split('"').next().unwrap());
    let ways = Vec::from_iter(names.map(|name| vec![SettingValue { name: name.into(), value: Some("1".into()) }]));
    assert!(ways.len() >= 7);
    assert_eq!(remedies(&ways, true).remedies.len(), ways.len());
}
