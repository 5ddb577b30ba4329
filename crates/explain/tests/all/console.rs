use explain::Catalog;
use explain::console::{describe, spans};

#[test]
fn every_kind_of_field_and_line_has_a_sentence() {
    let catalog = Catalog::english();
    for kind in tools::annotate::meanings().into_iter().filter(|kind| *kind != "offset") {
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
    let parts =
        ["partition is offline", "The first, 3, is", "No replica is in sync", "Offset 42 in partition 0 of orders"];
    assert_eq!(meanings.zip(parts).filter(|(meaning, part)| meaning.contains(part)).count(), parts.len());
}
