//! Splits a line at the keys it contains: `Leader: 1`, `leader=1`, `"leader": 1`.
//!
//! Splitting at blanks would fail: values can be empty, and tabs turn into blanks or vanish. A value is whatever stands
//! between two known keys.

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Key {
    Topic,
    /// Names a topic only where partitions follow.
    Name,
    PartitionCount,
    ReplicationFactor,
    Configs,
    MarkedForDeletion,
    Partition,
    Leader,
    Replicas,
    Isr,
    Elr,
    LastKnownElr,
    Adding,
    Removing,
    Offline,
    Observers,
    LiveObservers,
    MinIsr,
    TopicId,
    /// A key whose value is not read. It is known only so that it ends the value before it.
    Ignored,
}

/// The spellings of each key. A space here matches a space, a dash, an underscore or nothing. A longer spelling must
/// come before any spelling that is its suffix.
const SPELLINGS: &[(&str, Key)] = &[
    ("topic name", Key::Topic),
    ("topic", Key::Topic),
    // The user missed the first letter when selecting the text.
    ("opic", Key::Topic),
    ("name", Key::Name),
    ("partition count", Key::PartitionCount),
    ("partitions", Key::PartitionCount),
    ("replication factor", Key::ReplicationFactor),
    ("configs", Key::Configs),
    ("marked for deletion", Key::MarkedForDeletion),
    ("partition", Key::Partition),
    ("partition id", Key::Partition),
    ("partition index", Key::Partition),
    ("preferred leader", Key::Ignored),
    ("leader", Key::Leader),
    ("leader id", Key::Leader),
    ("adding replicas", Key::Adding),
    ("adding", Key::Adding),
    ("removing replicas", Key::Removing),
    ("removing", Key::Removing),
    ("offline replicas", Key::Offline),
    ("offline", Key::Offline),
    ("out of sync replicas", Key::Ignored),
    ("in sync replicas", Key::Isr),
    ("eligible leader replicas", Key::Elr),
    ("all replicas", Key::Replicas),
    ("replicas", Key::Replicas),
    ("replica nodes", Key::Replicas),
    ("replica set", Key::Replicas),
    ("min isr", Key::MinIsr),
    ("out of sync", Key::Ignored),
    ("in sync", Key::Isr),
    ("isr", Key::Isr),
    ("isrs", Key::Isr),
    ("isr nodes", Key::Isr),
    ("last known elr", Key::LastKnownElr),
    ("elr", Key::Elr),
    ("live observers", Key::LiveObservers),
    ("observers", Key::Observers),
    ("topic id", Key::TopicId),
    ("leader epoch", Key::Ignored),
    ("authorized operations", Key::Ignored),
];

pub(super) struct Field<'a> {
    pub key: Key,
    /// The byte offset at which the key begins in the line.
    pub start: usize,
    pub value: &'a str,
}

/// The fields of a line, in order. A key is a known spelling just before a `:` or `=`.
pub(super) fn fields(text: &str) -> Vec<Field<'_>> {
    // kafka-topics output that lost its tabs has keys glued to the value before them: `Topic: tPartition: 0`.
    let may_lack_separators = text.starts_with("Topic:") || text.contains("opic:");
    // Each key, with the positions at which it and its value begin.
    let mut keys: Vec<(Key, usize, usize)> = Vec::new();
    for (separator_at, _) in text.bytes().enumerate().filter(|(_, byte)| matches!(byte, b':' | b'=')) {
        let before = text[..separator_at].trim_end().trim_end_matches(['"', '\'']).as_bytes();
        let last = before.last().map(u8::to_ascii_lowercase);
        // Comparing the last letter first rules out most spellings quickly.
        let mut candidates = SPELLINGS.iter().filter(|(spelling, _)| spelling.as_bytes().last() == last.as_ref());
        let found = candidates.find_map(|(spelling, key)| {
            let start = start_of(spelling, before)?;
            let begins_word = start == 0 || !super::values::is_name_character(before[start - 1] as char);
            (begins_word || may_lack_separators && before[start].is_ascii_uppercase()).then_some((
                *key,
                start,
                separator_at + 1,
            ))
        });
        // Confluent's placement constraints are JSON inside Configs, with keys such as "replicas".
        let is_inside_configs = matches!(keys.last(), Some((Key::Configs, ..))) && text[..separator_at].ends_with('"');
        keys.extend(found.filter(|_| !is_inside_configs));
    }
    let ends = keys.iter().skip(1).map(|(_, start, _)| *start).chain([text.len()]);
    keys.iter().zip(ends).map(|(&(key, start, from), to)| Field { key, start, value: text[from..to].trim() }).collect()
}

/// The key that a whole word spells: a column title, or a key of a JSON object.
pub(super) fn key_named(word: &str) -> Option<Key> {
    SPELLINGS.iter().find(|(spelling, _)| start_of(spelling, word.as_bytes()) == Some(0)).map(|(_, key)| *key)
}

/// Where the spelling begins, if the text ends with it. Case is ignored, and a space in the spelling also matches a
/// dash, an underscore or nothing.
fn start_of(spelling: &str, text: &[u8]) -> Option<usize> {
    let mut start = text.len();
    for wanted in spelling.bytes().rev() {
        let found = text[..start].last()?.to_ascii_lowercase();
        if found == wanted || wanted == b' ' && matches!(found, b'-' | b'_') {
            start -= 1;
        } else if wanted != b' ' {
            return None;
        }
    }
    Some(start)
}
