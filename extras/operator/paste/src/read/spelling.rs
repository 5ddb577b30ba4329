//! Recognises misspelt names of the settings that decide an answer. Kafka ignores a setting that it does not know, but
//! a user who pastes one believes that it applies.

use super::values;
use crate::basis::Fact;
use crate::facts::{MIN_ISR, UNCLEAN_ELECTION};

const DECISIVE: [&str; 7] = [
    MIN_ISR,
    UNCLEAN_ELECTION,
    "default.replication.factor",
    "replication.factor",
    "enable.idempotence",
    "flush.messages",
    "broker.rack",
];
const MAX_EDITS: usize = 2;

/// The decisive setting that a name resembles without being it.
fn meant_setting(written: &str) -> Option<&'static str> {
    let written = written.trim_matches([' ', '\t', '"', '\'', '-']).to_ascii_lowercase();
    // No setting has a digit, so each one takes an edit.
    if DECISIVE.contains(&written.as_str()) || written.bytes().filter(u8::is_ascii_digit).count() > MAX_EDITS {
        return None;
    }
    let name = written.replace(['_', '-'], ".");
    match name.as_str() {
        "min.isr" => Some(MIN_ISR),
        // Too many valid names are within two edits of one that is so short.
        "logs.dirs" | "log.directories" => Some("log.dirs"),
        _ => DECISIVE.into_iter().find(|known| is_within(&name, known, MAX_EDITS)),
    }
}

/// Like `meant_setting`, for any name to which `value` is assigned. Only a name in Kafka's own notations can be
/// misspelt: `enableIdempotency` may be right for some library.
pub(super) fn misspelt_name(name: &str, value: &str) -> Option<&'static str> {
    let last = name.rsplit(['.', '_', '-']).next().unwrap_or_default().to_ascii_lowercase();
    let is_singular = ["acknowledgment", "acknowledgement"].contains(&last.as_str())
        || last.ends_with("mode") && super::mention::words(name).iter().any(|word| word == "ack");
    if is_singular || last.starts_with('a') && last != "acks" && is_within(&last, "acks", 1) {
        let is_level = |value: &&str| Fact::Acks.parse(value).is_some() || value.eq_ignore_ascii_case("leader");
        return values::name(value).filter(is_level).map(|_| "acks");
    }
    match name.strip_prefix("KAFKA_") {
        Some(variable) => meant_setting(&variable.trim_start_matches("CFG_").replace('_', ".")),
        None => meant_setting(name).filter(|_| name.contains('.')),
    }
}

/// Like `meant_setting`, for an item of a list such as `a.b=1,c.d=2`. It may also be cut off, or lack its `=`.
pub(super) fn meant_in_list(item: &str) -> Option<&'static str> {
    match item.split_once('=') {
        Some((name, _)) => meant_setting(name),
        None => DECISIVE.into_iter().find(|known| !item.is_empty() && known.starts_with(item) || item.contains(known)),
    }
}

fn is_within(written: &str, known: &str, edits: usize) -> bool {
    written.chars().count().abs_diff(known.len()) <= edits && strsim::osa_distance(written, known) <= edits
}
