//! A stored run with a line that fails plays on if only its result has changed. Otherwise it is played up to that line, and
//! keeps the rest as comments.

use kafka_tools::TOOLS;
use scenario::language::error::Code;
use scenario::session::Session;
use scenario::session::playable::{PlayablePart, playable_part};
use scenario::session::user_actions::OpenOptions;

const START: &str = "cluster brokers=3\ntopic t assignment=1,2,3\nbegin\nrun 2s\n";

/// The playable part, which must open.
fn part_of(text: &str, user_actions: &str) -> PlayablePart {
    let part = playable_part(text, OpenOptions { user_actions, ..OpenOptions::default() }, TOOLS).unwrap();
    Session::open_with(&part.text, OpenOptions { user_actions: &part.user_actions, ..OpenOptions::default() }, TOOLS)
        .unwrap();
    part
}

fn failed_line(part: &PlayablePart) -> (u32, &str) {
    let failed = part.failed.as_ref().expect("a line fails");
    assert_eq!(part.text.lines().nth(failed.number as usize - 1), Some(format!("# {}", failed.text).as_str()));
    (failed.number, &failed.text)
}

#[test]
fn the_earliest_failing_line_ends_the_story() {
    // `explode` cannot be parsed, which is found before the run finds that b1 is running.
    for text in [format!("{START}start b1\n\nexplode\n"), format!("{START}start b1\n\nexplode").replace('\n', "\r\n")] {
        let part = part_of(&text, "");
        assert_eq!(part.text, format!("{START}# start b1\n#\n# explode\n"));
        assert_eq!(failed_line(&part), (5, "start b1"));
    }
}

#[test]
fn actions_after_the_failing_line_are_kept_as_comments() {
    let part = part_of(&format!("{START}start b1\nrun 2s\n"), "run to 3s steps=1\ncrash b2");
    assert_eq!(failed_line(&part), (5, "start b1"));
    assert!(part.text.ends_with("# run 2s\n# run to 3s steps=1\n# crash b2\n"), "{}", part.text);
}

#[test]
fn actions_that_leave_the_story_before_the_failing_line_are_played() {
    let actions = "run to 1s steps=1\ncrash b2";
    for line in ["start b1", "expect t-0 hw=9"] {
        let part = part_of(&format!("{START}{line}\n"), actions);
        assert_eq!((part.user_actions.as_str(), part.failed, part.changed), (actions, None, None));
    }
}

#[test]
fn a_failing_action_ends_the_run() {
    let part = part_of(START, "run to 1s steps=1\ncrash b2\nrun 1s\ncrash b2\nstart b2");
    assert_eq!(failed_line(&part).1, "crash b2");
    assert!(part.text.ends_with("\ncrash b2\nrun 1s\n# crash b2\n# start b2\n"), "{}", part.text);
}

#[test]
fn an_action_that_a_story_cannot_have_ends_the_playable_part() {
    let story = format!("{START}say idle \"Nothing happens.\"\nshow for 1s\nrun 2s\n");
    let part = part_of(&story, "run to 3500ms\nshow for 5s\nexplode");
    assert_eq!(failed_line(&part).1, "show for 5s");
}

#[test]
fn a_story_without_a_cluster_and_a_run_beyond_the_work_limit_are_rejected() {
    let code = |text, work_limit| {
        playable_part(text, OpenOptions { work_limit, ..OpenOptions::default() }, TOOLS).unwrap_err().code
    };
    assert_eq!(code("# A title\ncluster brokers=three\n", None), Code::BadValue);
    assert_eq!(code(START, Some(10)), Code::TooMuchWork);
}

/// What `lines` become after `START`, and the number of the line that is reported.
fn played_on(lines: &str) -> (String, u32) {
    let part = part_of(&format!("{START}{lines}").replace('\n', "\r\n"), "");
    assert_eq!(part.failed, None);
    (part.text.strip_prefix(START).unwrap().into(), part.changed.expect("a result has changed").number)
}

#[test]
fn a_story_plays_on_after_a_changed_result_without_the_lines_that_relied_on_it() {
    let (text, number) = played_on("say a \"A\"\nexpect b1 state=down\nstart b1\ncrash b2\nexpect b2 state=down\n");
    assert_eq!(text, "say a \"A\"\n# expect b1 state=down\n# start b1\ncrash b2\nexpect b2 state=down\n");
    assert_eq!(number, 6);
}

#[test]
fn a_caption_outlives_a_stop_that_never_comes() {
    let played = played_on("say a \"A\"\nshow until t-0 hw=1\nrun 1s\nsay b \"B\"\n");
    assert_eq!(played, ("say a \"A\"\n# show until t-0 hw=1\nrun 1s\nsay b \"B\"\n".into(), 6));
}

#[test]
fn a_question_whose_answer_has_changed_is_left_out() {
    let question = r#"ask next "Who leads?"
answer right "Broker 2" "t-0 leader=2" "It is next."
answer wrong "Broker 1" "t-0 leader=1" "It stays."
"#;
    let (text, _) = played_on(&format!("{question}run 1s\nreveal\n"));
    assert_eq!(Vec::from_iter(text.lines().filter(|line| !line.starts_with('#'))), ["run 1s"]);
}

#[test]
fn a_wait_that_never_ends_lasts_until_its_subject_has_moved() {
    for (wait, then) in [
        // The count stops short, or steps over the awaited one and goes on rising.
        ("produce t k{n} rate=10 count=30\nrun until t-0 hw=31", "expect t-0 hw=30\nexpect time at=4s..6s"),
        ("produce t k{n} count=5\nproduce t m{n} rate=1 count=99\nrun until t-0 hw=3", "expect t-0 hw=5..6"),
        // Nothing is lost, so the wait ends with the election.
        ("crash b1\nrun until t-0 hw=1", "expect t-0 leader=2\nexpect time at=8s..13s"),
    ] {
        let (text, _) = played_on(&format!("{wait}\n{then}\n"));
        assert!(text.contains(" # run until t-0 hw=") && text.ends_with(&format!("\n{then}\n")), "{text}");
    }
}

#[test]
fn actions_are_played_after_a_changed_result_and_after_their_own() {
    let part = part_of(&format!("{START}expect t-0 hw=9\nrun 2s\n"), "run to 3s steps=1\ncrash b2");
    assert_eq!((part.user_actions.lines().count(), part.failed, part.changed.unwrap().number), (2, None, 5));
    let part = part_of(START, "run to 1s steps=1\nexpect t-0 hw=9\ncrash b2");
    assert!(part.failed.is_none() && part.text.ends_with("\n# expect t-0 hw=9\ncrash b2\n"), "{}", part.text);
}
