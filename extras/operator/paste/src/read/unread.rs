//! Accounts for the lines from which no reader has taken a fact. Each is one of four kinds:
//!
//! | kind | example | shown | allows a "Yes" |
//! | --- | --- | --- | --- |
//! | irrelevant | a prompt, a routine log line | as a count | yes |
//! | error | an exception, a tool that timed out | quoted | no |
//! | unreadable entry | a damaged row, a misspelt setting | by its key | no |
//! | other | a sentence, an unknown banner | by its key | only with a condition |

use super::log_entry::{self, log_level};
use super::prompt::{after_prompt, is_prompt};
use super::{Reader, brokers, failure, secrets, table, values};

impl Reader {
    /// Files a line that no reader has understood.
    pub(super) fn unread_line(&mut self, text: &str) {
        // The paste may be a story, whose commands name leaders and replicas too.
        if self.facts.listing.is_story && !text.contains(':') {
            self.not_understood(self.line, text);
        } else if is_banner(text) || is_quarkus_key(text) || is_framework_variable(text) {
            self.facts.irrelevant_lines += 1;
        } else if failure::is_error(after_prompt(text)) {
            self.error(text);
        } else if is_prompt(text)
            || matches!(log_level(text), Some("TRACE" | "DEBUG" | "INFO")) && !log_entry::is_about_isr(text)
        {
            self.facts.irrelevant_lines += 1;
        } else if looks_like_entry(text) || is_loose_section(text) {
            self.unreadable(self.line, text);
        } else {
            self.not_understood(self.line, text);
        }
    }

    /// Records text that was skipped, but does not seem to be about the cluster's state.
    pub(super) fn not_understood(&mut self, line: usize, text: &str) {
        self.facts.unread.insert(line, secrets::key_of(text));
    }

    /// Records an entry that could not be read: a row, a setting or a part of a plan.
    pub(super) fn unreadable(&mut self, line: usize, text: &str) {
        self.facts.unreadable.insert(line);
        self.not_understood(line, text);
    }

    /// Like `unreadable`, with an explanation that has nothing of the line.
    pub(super) fn unreadable_because(&mut self, line: usize, explanation: impl Into<String>) {
        self.facts.unreadable.insert(line);
        self.facts.unread.insert(line, explanation.into());
    }

    pub(super) fn misspelt(&mut self, written: &str, meant: &str) {
        let name = values::name(written).unwrap_or_default();
        self.unreadable_because(self.line, format!("{name:.60}; did you mean {meant}?"));
    }
}

/// A key that brings settings or volumes into a container, from a file that couldn't be parsed.
fn is_loose_section(text: &str) -> bool {
    ["<<:", "env_file:", "envFrom:", "volumes:", "volumeMounts:"].iter().any(|key| text.starts_with(key))
}

/// A profile, a key in one, or a key of a channel with a quoted name. Those that matter have been read by now.
fn is_quarkus_key(text: &str) -> bool {
    text.starts_with(['%', '"', '\'', 'm'])
        && regex!(r#"^(?:["']%[a-z][\w,-]*["']:$|(?:%[a-z][\w,-]*\.|mp\.messaging\.)[\w."-]+ ?=)"#)
            .is_match(values::beginning(text))
}

/// `producer_keys` and `framework_source` have judged these.
fn is_framework_variable(text: &str) -> bool {
    let text = values::beginning(values::without_lead(text));
    text.starts_with(['S', 'M', 'Q']) && regex!(r"^(?:SPRING|MP_MESSAGING|QUARKUS)_\w+=").is_match(text)
}

/// Whether the line is known to say nothing about replication.
fn is_banner(text: &str) -> bool {
    const PHRASES: [&str; 8] = [
        "Config values:",
        "Will not attempt to authenticate using SASL",
        "[usable: ",
        "): UNSUPPORTED",
        "isn't a known config",
        "were supplied but are not used",
        "warning: setlocale",
        "failed login attempt",
    ];
    begins_banner(text) || phrases!(PHRASES).any_in(text) || matches!(text, "exit" | "logout" | "EOF")
}

pub(super) fn begins_banner(text: &str) -> bool {
    /// What logins, Java, kubectl, images and spreadsheets print around a tool's output.
    const STARTS: [&str; 25] = [
        "-----BEGIN ",
        "-----END ",
        "[Configuring] ",
        "Excluding KAFKA_",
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
    // "Connection to node 1 could not be established" is a client's, and "Connection to host closed" is ssh's.
    phrases!(STARTS).any_in(text)
        && STARTS.iter().any(|start| text.starts_with(start))
        && !text.starts_with("Connection to node")
}

/// Whether the line is neither an error nor an entry.
pub(super) fn is_plain(text: &str) -> bool {
    !failure::is_error(text) && !looks_like_entry(text)
}

/// Whether a line may have been a row of some tool's output.
fn looks_like_entry(text: &str) -> bool {
    if log_level(text).is_some() {
        return log_entry::is_about_isr(text);
    }
    if !text.bytes().any(|byte| byte.is_ascii_digit()) {
        return false;
    }
    let mut first_key = None;
    let keys = phrases!(any_case ["partition", "leader", "replica", "isr"]);
    let has_two_keys = keys.search(text.as_bytes(), &mut |_, key| *first_key.get_or_insert(key) != key);
    let is_row = has_two_keys || table::is_mostly_numbers(&Vec::from_iter(text.split_ascii_whitespace()));
    let names_entry = phrases!(any_case ["Follower", "Observer", "CurrentVoters"]).any_word_in(text);
    is_row || names_entry || brokers::is_node(text)
}
