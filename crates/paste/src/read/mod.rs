//! Parses a pasted text into `Facts`. A "reader" is a method that recognises one kind of line.
//!
//! A paste is rarely one clean output, so no reader owns the whole text. `clean` undoes what terminals, log collectors
//! and web pages did to it, `json` takes out the JSON documents and `group` the tables of consumer groups, `unwrap`
//! joins broken lines, and each remaining line is then offered to the readers in turn. A line that none of them takes
//! is reported.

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
mod fields;
mod group;
mod json;
mod listing;
mod log;
mod metrics;
mod resource;
mod settings;
mod story;
mod table;
mod unwrap;
mod values;

use std::collections::BTreeSet;

use crate::facts::{EXCERPT, Facts, Row};
use crate::limits;
pub use values::is_name_character;

/// The name of a topic whose rows come without one.
pub(crate) const UNNAMED_TOPIC: &str = "unnamed";

/// How the lines of kafka-topics --describe begin.
const DESCRIBE_START: &str = "Topic: ";

/// How kafka-topics reports a failure.
const TOPICS_ERROR: &str = "Error while executing topic command";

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
    /// The next JSON document is the current assignment, not a plan.
    current_assignment_follows: bool,
    /// The partitions that the JSON document being read has planned so far.
    planned: BTreeSet<String>,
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
            // The paste may be a story (a scenario of the playground), whose commands name leaders and replicas too.
            let is_story_line = reader.facts.listing.is_story && !line.text.contains(':');
            // A listing that ends with the tool's error lacks the remaining topics.
            let is_cut_off = line.text.starts_with(TOPICS_ERROR) && !reader.facts.topics.is_empty();
            let is_row = is_cut_off || (looks_like_row(&line.text) && !is_story_line);
            reader.not_understood(line.number, &line.text, is_row);
        }
        // Each JSON document is read at its place in the text, as the lines before it may say what it is.
        while let Some((_, document)) = documents.next_if(|(number, _)| *number <= line.number) {
            reader.json(&document);
        }
    }
    documents.for_each(|(_, document)| reader.json(&document));
    reader.end_row();
    reader.end_resource();
    reader.end_broker_file();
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
        // These two see every line. Of the readers after them, the first that understands the line has it.
        let names_brokers = self.java_nodes(text);
        let is_command = self.command_line(text);
        (!line.commented && (self.story_line(text) || self.resource_line(text)))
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
            || names_brokers
            || self.settings_line(text)
    }

    /// Records a line that could not be read. `is_row` says that it may have described a partition.
    fn not_understood(&mut self, line: usize, text: &str, is_row: bool) {
        self.facts.unreadable_rows += usize::from(is_row);
        const MAX_QUOTED_CHARACTERS: usize = 120;
        let mut excerpt: String =
            text.chars().take(MAX_QUOTED_CHARACTERS).map(|c| if c == '\t' { ' ' } else { c }).collect();
        if excerpt.len() < text.len() {
            excerpt.push('…');
        }
        self.facts.unread.insert(line, excerpt);
    }

    /// The command that printed what follows. It gives the address for the commands we suggest, and perhaps the topic.
    fn command_line(&mut self, text: &str) -> bool {
        if !is_command(text) {
            return false;
        }
        self.end_row();
        self.scope = settings::Scope::default();
        if let Some(found) =
            regex!(r#"(?:--bootstrap-server| -b)[ =]+["']?([\w.-]+:\d+(?:,[\w.-]+:\d+)*)"#).captures(text)
        {
            self.facts.bootstrap_server = Some(found[1].into());
        }
        if let Some(found) = regex!(r#"--command-config[ =]+["']?([\w./~-]+)["']?(?: |$)"#).captures(text) {
            self.facts.command_config = Some(found[1].into());
        }
        if let Some(found) = regex!(r"--throttle[ =]+(\d+)").captures(text) {
            self.facts.command_throttle = crate::rate::parse(&found[1]);
        }
        let topic = regex!(r"(?:--topic| -t|topic describe|describe topic|get partitions)[ =]+(\w[\w.-]*)");
        self.topic = topic.captures(text).map(|found| found[1].into());
        self.listing_options(text);
        true
    }

    /// Which partitions a command lists. Source: TopicCommand.DescribeOptions.
    fn listing_options(&mut self, command: &str) {
        let has = |words: &[&str]| words.iter().any(|word| command.contains(word));
        let filters =
            [("--at-min-isr-partitions", Filter::AtMinIsr), ("--under-min-isr-partitions", Filter::UnderMinIsr)];
        self.filter = filters.into_iter().find(|(option, _)| has(&[option])).map(|(_, filter)| filter);
        if has(&["--zookeeper"]) {
            self.facts.note_zookeeper_era_output();
        }
        let listing = &mut self.facts.listing;
        if self.filter.is_some() || has(&["--under-replicated-partitions", "--unavailable-partitions"]) {
            listing.is_filtered = true;
        } else if has(&["kafka-topics"]) && has(&["--describe"]) || has(&["cat "]) && has(&[" -L"]) {
            // "cat " matches both kcat and kafkacat. A pipe, as into grep, may have removed lines.
            let is_partial = has(&["--topic", " -t ", "--exclude-internal", "|"]);
            listing.has_named_topics |= is_partial;
            listing.has_all_topics |= !is_partial;
        } else if has(&["topic describe", "describe topic"]) {
            listing.has_named_topics = true;
        }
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

/// Whether a line that was not understood may have described a partition.
fn looks_like_row(text: &str) -> bool {
    let text = text.to_ascii_lowercase();
    let keys = ["partition", "leader", "replicas", "isr"].into_iter().filter(|key| text.contains(key));
    keys.count() >= 2 && text.contains(|c: char| c.is_ascii_digit()) && !log::is_entry(&text.to_ascii_uppercase())
}

fn is_command(text: &str) -> bool {
    const SIGNS: [&str; 11] = [
        "--throttle",
        "--describe",
        "--bootstrap-",
        "--zookeeper",
        "--topic",
        "kafka-topics",
        "kcat -",
        "kafkacat -",
        "topic describe ",
        "kafkactl ",
        "topicctl ",
    ];
    SIGNS.iter().any(|sign| text.contains(sign))
}
