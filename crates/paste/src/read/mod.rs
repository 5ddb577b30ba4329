//! From text to facts.
//!
//! A paste is rarely one clean output, so no reader owns the whole text. `clean` undoes what terminals, log collectors and
//! web pages did to it, `json` takes out the JSON documents and `group` the tables of consumer groups, `unwrap` joins broken
//! lines, and each remaining line is then offered to the readers in turn. A line that none of them takes is reported.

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
mod settings;
mod story;
mod table;
mod unwrap;
mod values;

use crate::facts::{Facts, Row};
use crate::limits;
pub use values::is_name_character;

/// The name of a topic whose rows come without one.
pub(crate) const UNNAMED_TOPIC: &str = "unnamed";

struct Line {
    /// In the pasted text, from 1.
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
    table: Option<table::Table>,
    scope: settings::Scope,
    properties: settings::BrokerFile,
    /// The next JSON document is the current assignment, not a plan.
    current_assignment_follows: bool,
}

/// Fails only if the text is too long.
pub fn read(text: &str) -> Result<Facts, String> {
    if text.len() > limits::TEXT_BYTES {
        let most = limits::TEXT_BYTES >> 20;
        return Err(format!("The text is longer than {most} MiB. Paste the part that describes your topics."));
    }
    let mut lines = clean::lines(text);
    let mut documents = json::extract(&mut lines).into_iter().peekable();
    let mut reader = Reader::default();
    group::extract(&mut lines, &mut reader.facts);
    for line in unwrap::join(lines) {
        reader.line = line.number;
        if !reader.read_line(&line) {
            reader.not_understood(line.number, &line.text);
        }
        while let Some((_, document)) = documents.next_if(|(number, _)| *number <= line.number) {
            reader.json(&document);
        }
    }
    documents.for_each(|(_, document)| reader.json(&document));
    reader.end_row();
    reader.end_broker_file();
    Ok(reader.facts)
}

impl Reader {
    /// Whether the line was understood, or has nothing to understand.
    fn read_line(&mut self, line: &Line) -> bool {
        let text = line.text.as_str();
        if !text.contains(char::is_alphanumeric) {
            return true;
        }
        let names_brokers = self.java_nodes(text);
        let is_command = self.command_line(text);
        (!line.commented && self.story_line(text))
            || self.table_line(text)
            || self.quorum_line(text)
            || self.heading(text)
            || self.kcat_broker(text)
            || self.log_line(text)
            || self.listing_line(text)
            || is_command
            || line.commented
            || self.settings_line(text)
            || names_brokers
    }

    fn not_understood(&mut self, line: usize, text: &str) {
        let mut excerpt: String = text.chars().take(120).map(|c| if c == '\t' { ' ' } else { c }).collect();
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
        self.scope = settings::Scope::Cluster;
        if let Some(found) = regex!(r#"(?:--bootstrap-server| -b)[ =]+["']?([\w.-]+:\d+)"#).captures(text) {
            self.facts.bootstrap_server = Some(found[1].into());
        }
        let topic = regex!(r"(?:--topic| -t|topic describe|describe topic|get partitions)[ =]+(\w[\w.-]*)");
        self.topic = topic.captures(text).map(|found| found[1].into());
        true
    }

    /// Lines that say what the next lines are about.
    fn heading(&mut self, text: &str) -> bool {
        if text.contains("Current partition replica assignment") {
            self.current_assignment_follows = true;
            return true;
        }
        const WITHOUT_FACTS: [&str; 7] = [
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

fn is_command(text: &str) -> bool {
    const SIGNS: [&str; 10] = [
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
