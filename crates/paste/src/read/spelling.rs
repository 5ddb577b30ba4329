//! Recognises misspelt names of the settings that decide an answer. Kafka ignores a setting that it does not know, but
//! a user who pastes one believes that it applies.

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
pub(super) fn meant_setting(written: &str) -> Option<&'static str> {
    let written = written.trim_matches([' ', '\t', '"', '\'', '-']).to_ascii_lowercase();
    if DECISIVE.contains(&written.as_str()) || super::settings::is_acks(&written) {
        return None;
    }
    let name = written.replace(['_', '-'], ".");
    let last = name.rsplit('.').next().unwrap_or_default();
    // The broker's `offsets.commit.required.acks` is not a producer's.
    if last.starts_with('a') && is_within(last, "acks", 1) && !name.starts_with("offsets.") {
        return Some("acks");
    }
    DECISIVE.into_iter().find(|known| is_within(&name, known, MAX_EDITS)).or((name == "min.isr").then_some(MIN_ISR))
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
