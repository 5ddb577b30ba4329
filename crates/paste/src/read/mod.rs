//! Parses a pasted text into `Facts`. A "reader" is a method that recognises one kind of line.
//!
//! A paste is rarely one clean output, so no reader owns the whole text. `clean` undoes what terminals, log collectors
//! and web pages did to it, `json` takes out the JSON documents and `group` the tables of consumer groups, `unwrap`
//! joins broken lines, and each remaining line is then offered to the readers in turn. `unread` accounts for the
//! lines that none of them takes.

/// A regular expression that is compiled on first use.
macro_rules! regex {
    ($pattern:expr) => {{
        static REGEX: std::sync::LazyLock<regex_lite::Regex> =
            std::sync::LazyLock::new(|| regex_lite::Regex::new($pattern).expect("the pattern is valid"));
        &*REGEX
    }};
}

mod brokers;
mod clean;
mod client;
mod command;
mod fields;
mod group;
mod json;
mod kaf;
mod listing;
mod log;
mod metrics;
mod resource;
mod rpk;
mod settings;
mod spelling;
mod story;
mod table;
mod unread;
mod unwrap;
mod values;

use std::collections::BTreeSet;

use crate::facts::{EXCERPT, Facts, Row};
use crate::group::PartitionName;
use crate::limits;
use command::is_command;
pub use values::is_name_character;

/// The name of a topic whose rows come without one.
pub(crate) const UNNAMED_TOPIC: &str = "unnamed";

/// How the lines of kafka-topics --describe begin.
const DESCRIBE_START: &str = "Topic: ";

struct Line {
    /// Its number in the pasted text, from 1.
    number: usize,
    text: String,
    /// It began with a comment sign.
    commented: bool,
}

#[derive(Default)]
struct Reader {
    facts: Facts,
    /// The number of the line being read.
    line: usize,
    /// The topic named last. Rows without a topic belong to it.
    topic: Option<String>,
    /// The row being collected, and its partition. Some formats spread a row over several lines.
    row: Row,
    partition: Option<i32>,
    /// The table whose rows are being read.
    table: Option<table::Table>,
    /// The filter of the command whose output is being read.
    filter: Option<Filter>,
    /// The Strimzi resource, in YAML, that is being read.
    resource: Option<resource::Resource>,
    /// Whose settings are being listed: a topic's or the brokers'.
    scope: settings::Scope,
    /// The settings of this scope are printed with `sensitive=`, so one without it belongs to another text.
    scope_has_details: bool,
    /// What the `server.properties` that is being read has said about its broker.
    properties: settings::BrokerFile,
    source_code: client::SourceCode,
    /// The next JSON document is the current assignment, not a plan.
    current_assignment_follows: bool,
    /// The partitions that the JSON document being read has planned so far.
    planned: BTreeSet<String>,
    /// Whether the last row of kafka-topics had the ELR's columns. All rows of one output have the same.
    had_elr_columns: bool,
    /// The partitions that a metric shows to be exactly at their `min.insync.replicas`, or below it.
    at_or_under_min_isr: Vec<(PartitionName, Filter)>,
}

/// The filters of kafka-topics that tell something about `min.insync.replicas`.
#[derive(Clone, Copy)]
enum Filter {
    AtMinIsr,
    UnderMinIsr,
}

/// Collects the facts that a pasted text states. Fails only if the text is too long.
pub fn read(text: &str) -> Result<Facts, String> {
    if text.len() > limits::TEXT_BYTES {
        let max_mib = limits::TEXT_BYTES >> 20;
        return Err(format!("The text is longer than {max_mib} MiB, which is the most that Highwater reads."));
    }
    let mut lines = clean::lines(text);
    let mut documents = json::extract(&mut lines).into_iter().peekable();
    let mut reader = Reader::default();
    group::extract(&mut lines, &mut reader.facts);
    for line in unwrap::join(lines) {
        reader.line = line.number;
        if !reader.read_line(&line) {
            reader.unread_line(&line.text);
        }
        // Each JSON document is read at its place in the text, as the lines before it may say what it is.
        while let Some((number, document)) = documents.next_if(|(number, _)| *number <= line.number) {
            reader.json(number, &document);
        }
    }
    documents.for_each(|(number, document)| reader.json(number, &document));
    reader.end_row();
    reader.end_resource();
    reader.end_broker_file();
    reader.end_metrics();
    reader.end_source_code();
    Ok(reader.facts)
}

impl Reader {
    /// Whether the line was understood, or has nothing to understand.
    fn read_line(&mut self, line: &Line) -> bool {
        let text = line.text.as_str();
        if self.describe_line(text) {
            return true;
        }
        if !text.contains(char::is_alphanumeric) {
            // This separates two YAML documents.
            if text == "---" {
                self.end_resource();
            }
            return true;
        }
        self.facts.listing.is_excerpt |= text.starts_with(EXCERPT);
        let is_metric_comment = line.commented && (text.starts_with("HELP ") || text.starts_with("TYPE "));
        if is_metric_comment || !line.commented && self.tool_failure(text) {
            return true;
        }
        // These two see every line. Of the readers after them, the first that understands the line has it.
        let names_brokers = self.java_nodes(text);
        let is_command = self.command_line(text);
        (!line.commented
            && (self.story_line(text) || self.resource_line(text) || self.rpk_line(text) || self.source_line(text)))
            || self.metric_line(text)
            || self.feature_line(text)
            || self.table_line(text)
            || self.quorum_line(text)
            || self.heading(text)
            || self.kcat_broker(text)
            || self.log_line(text)
            || self.listing_line(text)
            || is_command
            || line.commented
            || names_brokers && !unread::is_error(text)
            || !brokers::is_node(text) && self.settings_line(text)
    }

    /// Reads the tools' headings and status lines: what the next lines are about, or which throttle was set.
    fn heading(&mut self, text: &str) -> bool {
        if text.contains("Current partition replica assignment") {
            self.current_assignment_follows = true;
            return true;
        }
        if let Some(rate) = text.strip_prefix("The inter-broker throttle limit was set to ") {
            self.facts.command_throttle = crate::rate::parse(rate);
            return true;
        }
        const WITHOUT_FACTS: [&str; 10] = [
            "Warning: You must run --verify",
            "Successfully started partition reassignment",
            "Status of partition reassignment",
            "Proposed partition reassignment",
            "Current partition reassignments",
            "Save this to use as",
            "Metadata for ",
            "Querying brokers for log",
            "Received log directory",
            "Created topic ",
        ];
        WITHOUT_FACTS.iter().any(|start| text.starts_with(start))
    }
}
