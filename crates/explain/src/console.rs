//! What the fields and lines of a tool's output mean.

use kafka_tools::annotate::{Span, annotate};
use serde::Serialize;

use crate::Message;

/// A command, and what it has printed.
#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Printed {
    /// As one would type it, without the cluster's address.
    pub command: String,
    /// Each line ends with a line feed.
    pub output: String,
    /// The same output in pieces.
    pub spans: Vec<OutputSpan>,
    /// How many earlier lines are omitted.
    pub left_out: u32,
    /// False while the command is still running.
    pub done: bool,
}

/// A piece of a tool's output.
#[derive(Serialize, Clone, PartialEq, Debug)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct OutputSpan {
    pub text: String,
    pub meaning: Option<Message>,
}

/// Adds the `spans` to a command's output.
pub fn explain(
    view::session::tool_output::Printed { command, output, left_out, done }: view::session::tool_output::Printed,
) -> Printed {
    Printed { command, spans: spans(&output), output, left_out, done }
}

/// Splits a tool's output into pieces, each with its meaning if it has one.
pub fn spans(output: &str) -> Vec<OutputSpan> {
    let mut spans = Vec::new();
    for Span { text, meaning, values } in annotate(output) {
        spans.push(OutputSpan { text, meaning: meaning.map(|kind| describe(kind, &values)) });
    }
    spans
}

/// The sentence that explains a piece of output. `kind` is a field's name as Kafka prints it, or the id of a kind of
/// line. `values` holds the field's value; only an offset has three.
pub fn describe(kind: &str, values: &[String]) -> Message {
    if let [topic, partition, offset] = values {
        return message!("console-offset", topic, partition, offset);
    }
    let value = values.first().filter(|value| !value.is_empty());
    let first = value.and_then(|list| list.split(',').next());
    message!("console-meaning", kind = kind.replace(' ', "-"), value, first)
}
