//! Sweeps: their lines, their outcomes and their limits. The expected times follow from `linger.ms` (5 ms), the
//! latencies that a story adds, and less than a millisecond for each way through the network.
//! web/test/features/sweeps.test.mjs compares sweeps with single runs.

use kafka_tools::TOOLS;
use scenario::language::error::Code;
use scenario::runner::run;
use scenario::story::Story;
use scenario::sweep::{Reason, Sweep, check, check_first};

const LEADER_DIES: &str = include_str!("../sweeps/leader_dies.story");
const ANSWER_LOST: &str = include_str!("../sweeps/answer_lost.story");
const TOO_FEW_COPIES: &str = include_str!("../sweeps/too_few_copies.story");
const BROKER_RETURNS: &str = include_str!("../sweeps/broker_returns.story");

const SET_UP: &str = "cluster brokers=3\ntopic t assignment=1,2,3\nproducer shop acks=1\nbegin\n";

fn story(text: &str) -> Story {
    Story::parse(text, TOOLS).unwrap_or_else(|error| panic!("{error}\n{text}"))
}

fn sweep(text: &str) -> Sweep {
    Sweep::of(&story(text)).unwrap().unwrap()
}

fn reasons(sweep: &Sweep, bar: usize) -> Vec<Reason> {
    sweep.bars[bar].stretches.iter().map(|(_, verdict)| verdict.reason).collect()
}

/// The first error of the lines after `SET_UP`, whether the parser or the sweep finds it.
fn error(lines: &str) -> String {
    Story::parse(&format!("{SET_UP}{lines}"), TOOLS).and_then(|story| check(&story)).unwrap_err().to_string()
}

#[test]
fn the_examples_have_the_outcomes_that_they_state() {
    for text in [LEADER_DIES, ANSWER_LOST, TOO_FEW_COPIES, BROKER_RETURNS] {
        check(&story(text)).unwrap_or_else(|error| panic!("{error}\n{text}"));
    }
}

#[test]
fn a_stretch_says_why_its_record_is_lost_or_safe() {
    use Reason::*;
    let sweep = sweep(LEADER_DIES);
    assert_eq!(reasons(&sweep, 0), [LostWithoutAnswer, Stored]);
    assert_eq!(reasons(&sweep, 1), [Retried, LostAfterAnswer, Stored]);
    // With acks=all: sent again to a leader that lacks it, then to one that has it, and at last answered in time.
    assert_eq!(reasons(&sweep, 2), [Retried, Deduplicated, Stored]);
    assert_eq!(Vec::from_iter(sweep.bars.iter().map(|bar| bar.is_as_written())), [false, true, false]);
}

#[test]
fn a_boundary_between_two_steps_is_found() {
    let bar = &sweep(BROKER_RETURNS).bars[0];
    let (from, _) = bar.outcomes()[1];
    assert!(!bar.moments.contains(&from), "the answer races with the producer's time-out");
    let failed = |time| {
        let text = format!("{}expect shop failed=1", bar.story(time, /* to_end */ true).unwrap());
        run(&story(&text)).is_ok()
    };
    assert_eq!([failed(from - 1), failed(from)], [false, true]);
}

#[test]
fn played_as_written_the_sweep_line_waits() {
    for (arguments, time) in [("over=1s", "500ms"), ("over=1s at=20ms", "20ms"), ("OVER = 1 s at=0s", "0s")] {
        run(&story(&format!("{SET_UP}label start\nsweep Crash {arguments}\nexpect time at={time} since=start")))
            .unwrap();
    }
}

#[test]
fn a_wait_that_times_out_does_not_end_a_run_and_an_impossible_act_does() {
    let sent = format!("{SET_UP}produce t k from=shop\nrun until shop acknowledged=1\nrun 10ms\n");
    let waits = sweep(&format!("{sent}sweep Crash over=1ms\ncrash b3\nrun until t-0 leader=3 max=1s"));
    assert_eq!(waits.bars[0].text(), "safe");
    run(&story(&waits.bars[0].story(0, /* to_end */ true).unwrap())).unwrap();
    // A broker can be started only when its controlled shutdown is over.
    let starts = sweep(&format!("{sent}stop b3\nsweep Start over=3s\nstart b3\nrun 10ms"));
    assert_eq!(Vec::from_iter(starts.bars[0].outcomes().iter().map(|(_, name)| *name)), ["impossible", "safe"]);
}

#[test]
fn a_wrong_expectation_shows_the_bar() {
    for wrong in ["lost", "safe lost", "safe 1ms..2ms lost safe"] {
        let text = LEADER_DIES.replace("safe 125ms..126ms lost 305ms..306ms safe", wrong);
        let message = check(&story(&text)).unwrap_err().message();
        assert!(message.starts_with("found outcomes safe 125."), "{message}");
        assert!(message.ends_with(&format!("ms safe; expected outcomes {wrong}")), "{message}");
    }
}

#[test]
fn a_mistake_is_named_with_its_line() {
    let sweep = "sweep Crash over=1ms\ncrash b1\n";
    for (lines, expected) in [
        ("compare acks=0".into(), "line 5, column 1: cannot use compare here: it belongs after a `sweep` line"),
        (format!("{sweep}{sweep}"), "line 7, column 1: cannot use sweep here: a story can have only one sweep"),
        ("sweep Crash over=1s at=2s".into(), "line 5, column 1: at=2s with over=1s is out of bounds"),
        ("sweep Crash over=1s\nrun 1s\ncrash b1".into(), "line 5, column 1: cannot sweep: the act to move"),
        (format!("{sweep}compare retries=0"), "line 7, column 1: cannot compare retries: no line of the story sets it"),
        (format!("{sweep}compare acks=7"), "line 7, column 1: cannot play the story with these settings: line 3"),
        (format!("{sweep}compare"), "line 7, column 1: missing argument after compare"),
        (format!("{sweep}{}", "compare acks=0\n".repeat(4)), "line 10, column 1: cannot use compare here"),
        (format!("{sweep}expect outcomes safe 1ms"), "line 7, column 22: cannot read 1ms"),
    ] {
        let found = error(&lines);
        assert!(found.starts_with(expected), "{found}");
    }
}

#[test]
fn a_line_as_typed_means_the_clean_line() {
    let commands = |lines: &str| {
        let story = story(&format!("{SET_UP}{lines}"));
        Vec::from_iter(story.lines.iter().map(|line| line.command.clone()))
    };
    assert_eq!(
        commands("Sweep “A b” over = 1 s show=END\r\nCompare ACKS = All\r\nExpect Outcomes Safe 5 ms..6 ms LOST"),
        commands("sweep \"A b\" over=1s show=end\ncompare acks=all\nexpect outcomes safe 5ms..6ms lost"),
    );
}

#[test]
fn a_client_may_be_called_outcomes() {
    run(&story("cluster brokers=1\nproducer outcomes\nexpect outcomes acknowledged=0")).unwrap();
}

#[test]
fn too_many_runs_are_rejected_before_the_first() {
    let error = Sweep::start(&story(&format!("{SET_UP}sweep Crash over=30min at=0s\ncrash b1"))).unwrap_err();
    assert_eq!((error.code, error.line), (Code::SweepTooLarge, 5));
    assert!(error.message().contains("more than 2000 runs"), "{error}");
}

#[test]
fn only_a_sweep_that_is_too_large_fails_before_its_story() {
    let checked = |lines: &str| check_first(&story(&format!("{SET_UP}{lines}")));
    assert_eq!(checked("sweep Crash over=30min at=0s\ncrash b1").unwrap_err().code, Code::SweepTooLarge);
    assert_eq!(checked("sweep Crash over=1ms\nsettle").unwrap().unwrap_err().code, Code::NotPossible);
}

#[test]
fn long_runs_are_rejected_at_the_first() {
    let text = format!("{SET_UP}sweep Crash over=20s\ncrash b1\nrun 10min");
    let mut sweep = Sweep::start(&story(&text)).unwrap().unwrap();
    assert_eq!(sweep.advance(&mut |_, _| {}).unwrap_err().code, Code::SweepTooLarge);
    assert!(sweep.runs <= 1);
}
