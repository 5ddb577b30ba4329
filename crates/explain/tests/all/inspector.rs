//! Tests the inspector, the panel about what the user has selected: its notes and questions, and that every protocol
//! field, timer and metric has a description.

use explain::inspector::{Selection, inspect};
use explain::{Catalog, Message, ToArg};
use view::board::viewport::Viewport;
use view::session::SessionView;
use view::why::Question;

use crate::catalog::read;

const CLUSTER: &str =
    "cluster brokers=3\ntopic a assignment=1,2,3\ntopic b assignment=2,1\ntopic c assignment=3,2\nbegin\n";

fn inspect_at_end(story: &str, viewport: &Viewport, selection: &Selection) -> explain::inspector::InspectorContent {
    let mut session = SessionView::open(story).unwrap();
    let end = session.timeline(0).end.position;
    inspect(&session.board(end, viewport), selection)
}

fn notes(story: &str, viewport: &Viewport, selection: Selection) -> Vec<String> {
    let catalog = Catalog::english();
    inspect_at_end(story, viewport, &selection)
        .inspection
        .unwrap()
        .notes
        .iter()
        .map(|note| catalog.format(note))
        .collect()
}

#[test]
fn a_broker_says_what_it_leads_follows_and_does_not_host() {
    assert_eq!(
        notes(CLUSTER, &Viewport::default(), Selection::Broker { id: 1 }),
        [
            "Broker 1 is the leader of a-0.",
            "It is not the leader of b-0 (led by broker 2).",
            "It has no replica of c-0."
        ]
    );
}

#[test]
fn partitions_outside_the_viewport_are_counted() {
    let story = "cluster brokers=1\ntopic t partitions=50\nbegin";
    let visible = |count| Viewport { expanded_topics: vec!["t".into()], page_size: count, ..Viewport::default() };
    assert_eq!(notes(story, &visible(1), Selection::Broker { id: 1 }), ["Broker 1 is the leader of t-0 and 49 more."]);
    assert_eq!(notes(story, &visible(0), Selection::Broker { id: 1 }), ["Broker 1 is the leader of 50 partitions."]);
}

#[test]
fn a_deposed_leader_that_has_not_heard_of_it_is_not_called_the_leader() {
    let said = notes(
        &format!("{CLUSTER}isolate b1\nrun until a-0 leader=2"),
        &Viewport::default(),
        Selection::Broker { id: 1 },
    );
    assert_eq!(said[0], "Broker 1 is not the leader of any partition.");
    assert!(said.last().unwrap().starts_with("It still thinks it is the leader of a-0"), "{said:?}");
}

#[test]
fn what_is_not_on_the_board_has_no_inspection() {
    let gone = inspect_at_end(CLUSTER, &Viewport::default(), &Selection::Message { key: "gone".into() });
    assert_eq!((gone.inspection, gone.questions), (None, Vec::new()));
}

#[test]
fn the_first_question_about_a_follower_is_its_membership_and_about_a_leader_its_leadership() {
    let first = |broker| {
        inspect_at_end(CLUSTER, &Viewport::default(), &Selection::Replica { partition: "a-0".into(), broker })
            .questions
            .remove(0)
            .question
    };
    assert_eq!(first(1), Question::Leadership { partition: "a-0".into() });
    assert_eq!(first(2), Question::Membership { partition: "a-0".into(), broker: 2 });
}

/// The string literals that directly follow `prefix` in a source file.
fn literals_after(path: &str, prefix: &str) -> Vec<String> {
    let source = read(path);
    let literals =
        source.split(prefix).skip(1).filter_map(|rest| rest.trim_start().strip_prefix('"')?.split('"').next());
    literals.map(String::from).collect()
}

/// Those of `names` that have no description: the message `id`, with the name as its argument `variable`, is not a
/// sentence.
fn unexplained(id: &'static str, variable: &'static str, mut names: Vec<String>) -> Vec<String> {
    assert!(names.len() > 20, "the source was not understood: {names:?}");
    let catalog = Catalog::english();
    let message = |name: &String| Message::new(id.into(), vec![(variable, name.to_arg())]);
    names.retain(|name| !catalog.format(&message(name)).ends_with('.'));
    names
}

#[test]
fn every_protocol_field_has_a_meaning() {
    let mut names = Vec::new();
    for module in ["", "/group", "/raft", "/txn"] {
        for call in ["self.add(", "self.epoch("] {
            names.extend(literals_after(&format!("crates/view/src/board/message{module}.rs"), call));
        }
    }
    // The inspector shows these as headings, not as fields.
    names.retain(|name| !["partition", "topic", "partitionIndex"].contains(&name.as_str()));
    assert_eq!(unexplained("field-meaning", "name", names), [""; 0]);
}

#[test]
fn every_timer_has_an_effect() {
    let names = literals_after("crates/view/src/timeline/schedule.rs", "(");
    assert_eq!(unexplained("timer-effect", "kind", names), [""; 0]);
}

#[test]
fn every_metric_has_a_meaning_of_its_own() {
    let session = SessionView::open(CLUSTER).unwrap();
    let catalog = Catalog::english();
    let reported = [session.metrics("b1"), session.metrics("c1")].concat();
    let meanings =
        Vec::from_iter(reported.iter().map(|metric| catalog.format(&explain::metric::explain(metric).meaning)));
    assert!(reported.len() > 20);
    for (metric, meaning) in reported.iter().zip(&meanings) {
        assert!(meaning.ends_with('.') && meanings.iter().filter(|other| *other == meaning).count() == 1, "{metric:?}");
    }
}
