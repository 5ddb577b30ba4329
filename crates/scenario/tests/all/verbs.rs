//! Figures with verbs, and design challenges.

use kafka_tools::TOOLS;
use scenario::session::Session;
use scenario::story::Story;
use scenario::verbs::walk::Walk;
use scenario::verbs::{Verbs, check, when_now};

const SET_UP: &str =
    "cluster brokers=2\ntopic t assignment=1\nproducer p acks=all\nproduce t A from=p\nsettle\nbegin\n";
const COPIES: &str = "option Copies one assignment=1\noption Copies two assignment=1,2 cost=2\n";
const DISK: &str = "verb Disk \"lose-disk b1; run 12s; start b1; run 5s\"\n";

fn story(lines: &str) -> Story {
    Story::parse(&format!("{SET_UP}{lines}"), TOOLS).unwrap_or_else(|error| panic!("{error}"))
}

/// Each run as its options, its presses and its caption.
fn runs(lines: &str) -> Vec<String> {
    let verbs = Verbs::of(&story(lines)).unwrap().unwrap();
    let mut walk = Walk::new(verbs.clone(), verbs.combinations());
    let all = std::iter::from_fn(|| walk.advance().unwrap());
    all.map(|run| format!("{:?} {:?} {:?}", run.combination, run.presses, when_now(&run.session))).collect()
}

fn rejection(lines: &str) -> String {
    check(&story(lines)).unwrap_err().message()
}

#[test]
fn each_option_is_played_with_each_press() {
    let lines = format!("{COPIES}{DISK}when \"p lost=1\" Lost.\nwhen \"b1 restarts=1\" Kept.");
    assert_eq!(runs(&lines), ["[0] [] None", "[0] [0] Some(0)", "[1] [] None", "[1] [0] Some(1)"]);
    check(&story(&lines)).unwrap();
}

#[test]
fn a_verb_is_off_at_its_limit_without_its_condition_and_where_it_cannot_apply() {
    let presses = |lines| Vec::from_iter(runs(lines).iter().map(|run| run[3..].replace(" None", "")));
    assert_eq!(presses("verb Send \"produce t B from=p\" limit=2"), ["[]", "[0]", "[0, 0]"]);
    assert_eq!(presses("verb Up \"start b1\"\nverb Down \"crash b1\""), ["[]", "[1]", "[1, 0]"]);
    assert_eq!(presses("verb One \"crash b1\" group=g\nverb Two \"crash b2\" group=g"), ["[]", "[0]", "[1]"]);
    assert_eq!(presses("verb One \"crash b1\" if=\"b2 state=down\"\nverb Two \"crash b2\""), ["[]", "[1]", "[1, 0]"]);
}

#[test]
fn settings_that_kafka_rejects_together_are_left_out() {
    // ProducerConfig: idempotence needs acks=all.
    let lines = "producer q acks=all enable.idempotence=true\noption Acks all acks=all\noption Acks one acks=1";
    assert_eq!(runs(lines), ["[0] [] None"]);
    assert!(rejection(lines).contains("no reader can ever reach this line"));
}

#[test]
fn check_names_what_a_figure_lacks() {
    assert!(rejection(&format!("{COPIES}{DISK}when \"p lost=1\" Lost.")).contains("holds after: two, Disk"));
    assert!(rejection("option Retries none retries=0").contains("no line of the story sets it"));
    assert!(rejection("option Copies two assignment=1,2").contains("as written must match"));
    let many = "verb A \"run 1ms\" limit=8\nverb B \"run 1ms\" limit=8\nwhen \"p lost=0\" Fine.";
    assert!(rejection(many).ends_with("need more than 200 runs; lower limit=, or put several verbs in one group="));
}

#[test]
fn the_shortest_attack_on_a_design_is_a_story_that_shows_the_failure() {
    let design = |budget| {
        format!("design Keep. budget={budget}\n{COPIES}verb Wait \"run 1s\"\n{DISK}when \"p lost=1\" Lost. fails=true")
    };
    let verbs = Verbs::of(&story(&design(2))).unwrap().unwrap();
    let mut walk = Walk::new(verbs.clone(), vec![verbs.written]);
    let run = std::iter::from_fn(|| walk.advance().unwrap()).find(|run| run.attack.is_some()).unwrap();
    assert_eq!(run.presses, [1]);
    let session = Session::open(&format!("{}expect p lost=1", run.attack.as_ref().unwrap().1), TOOLS).unwrap();
    assert_eq!(Vec::from_iter(session.captions().iter().map(|it| &it.headline)), ["Disk", "Lost."]);

    check(&story(&design(2))).unwrap();
    assert!(rejection(&design(1)).contains("no design within the budget survives"));
}
