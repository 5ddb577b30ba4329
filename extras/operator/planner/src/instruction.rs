//! Puts edits into words: what to write, and where it goes.

use paste::files::{lines_in_words, number_of};
use paste::notation::{Edit, EditPosition};

/// For a change without a line to copy. `change` is a sentence without its full stop.
pub(crate) fn unknown_key(change: &str) -> String {
    format!(
        "{change}. Highwater doesn't know the key that your framework, container image or Helm chart uses for this setting. \
         Look it up in their documentation."
    )
}

/// One sentence for each different text. `elsewhere` is the place of an edit that has no position.
pub(crate) fn in_positions(edits: &[Edit], elsewhere: &str) -> String {
    let line = |edit: &Edit| if let EditPosition::InLine { line } = edit.position { Some(line) } else { None };
    let groups = edits.chunk_by(|one, other| one.text == other.text && line(one).and(line(other)).is_some());
    let sentences = groups.map(|alike| {
        let Edit { text, position, in_file } = &alike[0];
        match position {
            EditPosition::InLine { .. } => {
                let lines = alike.iter().filter_map(|edit| Some((line(edit)?, edit.in_file.clone())));
                format!("Set {text} in {}.", lines_in_words(lines))
            }
            EditPosition::AboveLine { line } => {
                format!("Add {text} above line {}.", number_of(*line, in_file.as_ref()))
            }
            EditPosition::Environment => format!("Set {text} in the environment of every broker and controller."),
            EditPosition::KafkaResource => format!("Set {text} under spec.kafka.config in the Kafka resource."),
            EditPosition::Code => format!("Set {text} where your code creates the producer."),
            EditPosition::Anywhere => format!("Set {text} {elsewhere}."),
        }
    });
    Vec::from_iter(sentences).join(" ")
}

pub(crate) fn for_producers(setting: &str, value: &str, edits: &[Edit]) -> String {
    match edits {
        [] => unknown_key(&format!("Change the producer's {setting} to {value}")),
        _ => in_positions(edits, "on every producer"),
    }
}

pub(crate) fn for_brokers(setting: &str, value: &str, edits: &[Edit]) -> String {
    const EVERY_NODE: &str = "on every broker and controller";
    match edits.first().map(|edit| edit.position) {
        None => unknown_key(&format!("Change {setting} to {value} {EVERY_NODE}")),
        Some(EditPosition::InLine { .. } | EditPosition::AboveLine { .. }) => {
            format!("{}, for every broker and controller.", in_positions(edits, EVERY_NODE).trim_end_matches('.'))
        }
        Some(_) => in_positions(edits, EVERY_NODE),
    }
}

/// Kafka caps the minimum at the number of replicas, including those that are still being added.
/// Source: Partition.effectiveMinIsr.
pub(crate) fn capped_minimum(copies: usize, minimum: usize) -> Option<String> {
    (minimum > copies).then(|| {
        format!(
            "Adding replicas stops acks=all writes until they have caught up, unless you lower the minimum first. Set \
             min.insync.replicas={copies} until the new replicas are in sync."
        )
    })
}

/// Advice to add replicas, after the warning of [`capped_minimum`] if it applies.
pub(crate) fn adding_replicas(copies: usize, minimum: usize, advice: &str) -> String {
    capped_minimum(copies, minimum).map_or_else(|| advice.into(), |warning| format!("{warning} {advice}"))
}
