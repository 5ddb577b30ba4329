//! Tests the sentences that explain the fields in the output of Kafka's tools. A span is a piece of that output, with
//! its meaning if it has one.

use explain::Catalog;
use explain::console::{describe, spans};

#[test]
fn every_kind_of_field_and_line_has_a_sentence() {
    let catalog = Catalog::english();
    // An offset line takes three values, and is covered by the next test.
    for kind in kafka_tools::annotate::meanings().into_iter().filter(|kind| *kind != "offset") {
        for value in ["", "1,2"] {
            assert!(catalog.format(&describe(kind, &[value.into()])).ends_with('.'), "{kind}");
        }
    }
}

#[test]
fn the_sentence_depends_on_the_value() {
    let catalog = Catalog::english();
    let spans = spans("\tLeader: none\tReplicas: 3,1\tIsr: \norders:0:42\n");
    let meanings = spans.iter().filter_map(|span| span.meaning.as_ref()).map(|meaning| catalog.format(meaning));
    let parts = [
        "so it is offline",
        "The first one, broker 3, is",
        "No replica is in sync",
        "Offset 42 in partition 0 of orders",
    ];
    assert_eq!(meanings.zip(parts).filter(|(meaning, part)| meaning.contains(part)).count(), parts.len());
}

#[test]
fn every_field_that_a_description_prints_during_a_move_is_explained() {
    let story = "cluster brokers=3\ntopic t assignment=1,2\nbegin\ncut b3-b1\nreassign t-0 replicas=1,3\nrun 1s";
    let mut session = view::session::SessionView::open(story).unwrap();
    let end = session.timeline(0).end.position;
    session.seek(end);
    let output = session.print("describe t").unwrap().remove(0).output;
    assert!(output.contains("Adding Replicas: 3\tRemoving Replicas: 2"), "{output}");
    let explained = spans(&output).iter().filter(|span| span.meaning.is_some()).count();
    assert_eq!(explained, output.matches(": ").count(), "{output}");
}
