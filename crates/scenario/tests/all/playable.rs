//! A stored run with a line that fails is played up to that line, and keeps the rest as comments.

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
    let part = part_of(&format!("{START}expect t-0 hw=9\nrun 2s\n"), "run to 3s steps=1\ncrash b2");
    assert_eq!(failed_line(&part), (5, "expect t-0 hw=9"));
    assert!(part.text.ends_with("# run 2s\n# run to 3s steps=1\n# crash b2\n"), "{}", part.text);
}

#[test]
fn actions_that_leave_the_story_before_the_failing_line_are_played() {
    let actions = "run to 1s steps=1\ncrash b2";
    let part = part_of(&format!("{START}expect t-0 hw=9\n"), actions);
    assert_eq!((part.user_actions.as_str(), part.failed), (actions, None));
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
