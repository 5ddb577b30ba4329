//! Accounts for the lines from which no reader has taken a fact. Each is one of four kinds:
//!
//! | kind | example | shown | allows a "Yes" |
//! | --- | --- | --- | --- |
//! | irrelevant | a prompt, a routine log line | as a count | yes |
//! | error | an exception, a tool that timed out | quoted | no |
//! | unreadable entry | a damaged row, a misspelt setting | quoted | no |
//! | other | a sentence, an unknown banner | quoted | yes |

use super::{Reader, log, spelling, table};
use crate::facts::ToolFailure;

const MAX_QUOTED_CHARACTERS: usize = 120;

impl Reader {
    /// Files a line that no reader has understood.
    pub(super) fn unread_line(&mut self, text: &str) {
        // The paste may be a story (a scenario of the playground), whose commands name leaders and replicas too.
        if self.facts.listing.is_story && !text.contains(':') {
            self.not_understood(self.line, text);
        } else if is_irrelevant(text) {
            self.facts.irrelevant_lines += 1;
        } else if is_error(text) {
            self.error(text);
        } else if let Some(meant) = text.split_once(['=', ':']).and_then(|(name, _)| spelling::meant_setting(name)) {
            self.misspelt(text, meant);
        } else if looks_like_entry(text) {
            self.unreadable(self.line, text);
        } else {
            self.not_understood(self.line, text);
        }
    }

    /// Records text that was skipped, but does not seem to be about the cluster's state.
    pub(super) fn not_understood(&mut self, line: usize, text: &str) {
        self.facts.unread.insert(line, excerpt(text));
    }

    /// Records an entry that could not be read: a row, a setting or a part of a plan.
    pub(super) fn unreadable(&mut self, line: usize, text: &str) {
        self.facts.unreadable.insert(line);
        self.not_understood(line, text);
    }

    pub(super) fn misspelt(&mut self, written: &str, meant: &str) {
        self.unreadable(self.line, &format!("{written:.60}; did you mean {meant}?"));
    }

    /// Records an error that the current line reports.
    pub(super) fn error(&mut self, text: &str) {
        self.facts.errors.entry(self.line).or_insert_with(|| excerpt(text));
    }

    /// Reads the failures that the collecting script can run into. Returns whether the line has one.
    /// Source: KafkaAdminClient.Call.handleTimeoutFailure, TopicCommand.TopicService.describeTopic.
    pub(super) fn tool_failure(&mut self, text: &str) -> bool {
        // Brokers that use ZooKeeper have no quorum to describe, which is no fault.
        if text.contains("does not support DESCRIBE_QUORUM") {
            self.facts.uses_zookeeper = true;
            return true;
        }
        let is_missing = ["not found", "No such file", "not recognized"].iter().any(|words| text.contains(words));
        let failure = if text.contains("Call(callName=") || text.contains("Timed out waiting") {
            // kafka-topics asks the controller for the reassignments after a broker has described the topics. A
            // broker forwards the quorum's description, unless none is found to send it to.
            let needs_controller = text.contains("listPartitionReassignments")
                || text.contains("describeMetadataQuorum") && !text.contains("node assignment");
            if needs_controller { ToolFailure::ControllerTimeout } else { ToolFailure::BrokerTimeout }
        } else if is_missing && regex!(r#"\bkafka-[a-z-]+(?:\.sh|\.bat)?['"]?(?::| is not| was not)"#).is_match(text) {
            ToolFailure::NotInstalled
        } else {
            return false;
        };
        self.facts.tool_failures.insert(failure);
        self.error(text);
        true
    }
}

fn excerpt(text: &str) -> String {
    let mut excerpt = String::from_iter(text.chars().take(MAX_QUOTED_CHARACTERS)).replace('\t', " ");
    if excerpt.len() < text.len() {
        excerpt.push('…');
    }
    excerpt
}

/// A shell's prompt, alone or with a command.
pub(super) fn is_prompt(text: &str) -> bool {
    let prompt = regex!(
        r"^(?:\(\S+\) )?(?:[$%❯➜]|\[?[\w. !-]+@[\w.-]+[: ][^$#%]*[$#%]|[\w.-]+[$#]|[/~]\S* ?[$#]|(?:PS )?[A-Z]:\\[^>]*>\S*)(?: |$)"
    );
    text.contains(['$', '#', '%', '❯', '➜', '>']) && prompt.is_match(text)
}

/// The level of a log entry: the first such word in the line.
fn log_level(text: &str) -> Option<&str> {
    words(text).take(16).find(|word| ["TRACE", "DEBUG", "INFO", "WARN", "WARNING", "ERROR", "FATAL"].contains(word))
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_ascii_alphabetic()).filter(|word| !word.is_empty())
}

fn has_word(text: &str, wanted: &[&str]) -> bool {
    words(text).any(|word| wanted.iter().any(|wanted| word.eq_ignore_ascii_case(wanted)))
}

/// Whether the line is known to say nothing about replication.
fn is_irrelevant(text: &str) -> bool {
    /// What logins, Java, kubectl and spreadsheets print around a tool's output.
    const STARTS: [&str; 21] = [
        "Last login",
        "Last failed login",
        "Welcome to",
        "Documentation:",
        "Management:",
        "Support:",
        "System information",
        "Connection to ",
        "SLF4J",
        "log4j:WARN",
        "Picked up ",
        "OpenJDK ",
        "Java HotSpot",
        "Defaulted container",
        "Defaulting container",
        "Unable to use a TTY",
        "If you don't see a command prompt",
        "No partition reassignments found",
        "There is no active reassignment",
        "Clearing ",
        "sep=",
    ];
    const PHRASES: [&str; 6] = [
        "[usable: ",
        "): UNSUPPORTED",
        "isn't a known config",
        "were supplied but are not used",
        "warning: setlocale",
        "failed login attempt",
    ];
    match log_level(text) {
        _ if PHRASES.iter().any(|phrase| text.contains(phrase)) => true,
        Some("TRACE" | "DEBUG" | "INFO") => !text.contains("Exception") && !log::is_about_isr(text),
        // "Connection to node 1 could not be established" is a client's, and "Connection to host closed" is ssh's.
        _ if text.starts_with("Connection to node") => false,
        _ => STARTS.iter().any(|start| text.starts_with(start)) || is_prompt(text) || matches!(text, "exit" | "logout"),
    }
}

/// Whether the line reports that something has failed.
pub(super) fn is_error(text: &str) -> bool {
    const PHRASES: [&str; 7] = [
        "command not found",
        "No such file",
        "ermission denied",
        "onnection refused",
        "imed out",
        "terminated with exit code",
        "_NOT_AVAILABLE",
    ];
    /// These also occur in banners, so they count only next to one of `SUBJECTS`.
    const TROUBLE: [&str; 14] = [
        "error",
        "failed",
        "failure",
        "unable",
        "down",
        "dead",
        "crashed",
        "offline",
        "unavailable",
        "unreachable",
        "disconnected",
        "fenced",
        "corrupt",
        "stopping",
    ];
    const SUBJECTS: [&str; 12] = [
        "broker",
        "brokers",
        "node",
        "controller",
        "leader",
        "partition",
        "partitions",
        "replica",
        "replicas",
        "topic",
        "dir",
        "quorum",
    ];
    let level = log_level(text);
    if matches!(level, Some("TRACE" | "DEBUG" | "INFO")) {
        return false;
    }
    let is_throwable = |word: &str| word.ends_with("Exception") || word.ends_with("Error");
    let is_denial = ["not be", "not available", "not exist", "not enough"].iter().any(|words| text.contains(words));
    matches!(level, Some("ERROR" | "FATAL"))
        || words(text).any(is_throwable)
        || words(text).next().is_some_and(|first| has_word(first, &["error", "fatal", "killed"]))
        || PHRASES.iter().any(|phrase| text.contains(phrase))
        || (is_denial || has_word(text, &TROUBLE)) && has_word(text, &SUBJECTS)
}

/// Whether a line may have been a row of some tool's output, or a setting that decides an answer.
fn looks_like_entry(text: &str) -> bool {
    if log_level(text).is_some() {
        return log::is_about_isr(text);
    }
    let lower = text.to_ascii_lowercase();
    let keys = ["partition", "leader", "replica", "isr"].into_iter().filter(|key| lower.contains(key));
    let has_value = text.contains(|c: char| c.is_ascii_digit());
    let is_row = keys.count() >= 2 || table::is_mostly_numbers(&Vec::from_iter(text.split_whitespace()));
    let names_entry = has_word(text, &["acks", "insync", "Follower", "Observer", "CurrentVoters"]);
    has_value && (is_row || names_entry || super::brokers::is_node(text))
}
