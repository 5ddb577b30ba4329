//! The error of a line that cannot be carried out names the command, its subject and the cause.

use kafka_tools::TOOLS;
use scenario::runner::{run, run_to_first_error};
use scenario::story::Story;
use scenario::work_budget::WorkBudget;

const SET_UP: &str = "cluster brokers=3\ntopic t assignment=1,2,3\nproducer shop\n";

fn story(lines: &str) -> Story {
    Story::parse(&format!("{SET_UP}{lines}"), TOOLS).unwrap_or_else(|error| panic!("{lines}: {error}"))
}

#[track_caller]
fn check(lines: &str, message: &str) {
    assert_eq!(run(&story(lines)).map(drop).map_err(|error| error.message()), Err(message.into()));
}

/// The error of the last of `lines`, if the others are not run.
fn error_of_last_line_alone(lines: &str) -> String {
    let mut runner = run(&story("")).unwrap();
    runner.line(story(lines).lines.last().unwrap(), false).unwrap_err().message()
}

#[test]
fn only_pause_says_already_paused() {
    check("pause b3\npause b3", "cannot pause b3: it is already paused");
    check("pause b3\nhold-replica b3", "cannot run `hold-replica b3`: b3 is paused");
    check("pause b3\nretention b3 t-0 below=1", "cannot delete records on b3: it is paused");
}

#[test]
fn a_fault_of_the_single_controllers_disk_asks_for_a_quorum() {
    let cause = "this needs a controller quorum; add controllers=1 or controllers=3 to the cluster line";
    check("lose-disk c1", &format!("cannot wipe the disk of c1: {cause}"));
    check("slow-disk c1 by=1ms", &format!("cannot slow the disk of c1: {cause}"));
}

#[test]
fn an_error_quotes_its_line() {
    check("crash shop\nproduce t k from=shop", "cannot run `produce t k from=shop`: shop is down");
    check("hold-replica b1 t-0", "cannot run `hold-replica b1 t-0`: b1 is not a follower of t-0");
    check(
        "begin\ntopic u\nretention b1 u-0 below=1",
        "cannot run `retention b1 u-0 below=1`: the controller does not know about u-0 at this point",
    );
    check("step b2>b1:fetch", "cannot step b2>b1:fetch: no message is held on this connection");
    check(
        "producer pay transactional.id=pay\nconsumer reader group.id=g\ncrash reader\ntransaction offsets pay of=reader",
        "cannot run `transaction offsets pay of=reader`: the consumer is down",
    );
}

#[test]
fn a_rejected_request_quotes_its_line() {
    let message = run(&story("create-partitions t 1")).unwrap_err().message();
    assert!(message.starts_with("cannot run `create-partitions t 1`: INVALID_PARTITIONS"), "{message}");
}

#[test]
fn a_long_line_is_shortened() {
    let value = "é".repeat(100);
    check(
        &format!("crash shop\nproduce t k from=shop value={value}"),
        &format!("cannot run `produce t k from=shop value={}…`: shop is down", "é".repeat(32)),
    );
}

#[test]
fn a_process_whose_line_has_not_run_is_named() {
    assert_eq!(
        error_of_last_line_alone("producer late\nrate late 5"),
        "unknown client late; `rate late 5` needs it, but no line that has run so far creates it"
    );
    assert_eq!(error_of_last_line_alone("add-broker b4\ncrash b4"), "cannot crash b4: it has not been added yet");
}

#[test]
fn a_broker_cannot_be_added_twice() {
    let story = story("add-broker b4");
    let error = run(&story).unwrap().line(story.lines.last().unwrap(), false).unwrap_err();
    assert_eq!(error.message(), "cannot add b4: it already exists");
}

#[test]
fn the_work_limit_says_how_far_the_run_came() {
    let (_, outcome) = run_to_first_error(&story(""), WorkBudget::new(Some(10)));
    assert_eq!(
        outcome.unwrap_err().message(),
        "this story exceeds the work limit for automatic playback: it was stopped after 10 steps; \
         start it yourself to play it anyway"
    );
}
