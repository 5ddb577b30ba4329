//! Masks what differs between any two clusters in the output of kafka-metadata-quorum, kafka-consumer-groups and
//! kafka-transactions. Values that mean "none", such as -1, are never masked.

use regex_lite::{Captures, Regex};

use crate::exclusion::Exclusion::{
    self, Address, MetadataOffset, OrderOfRows, ProducerId, QuorumEpoch, RandomId, WallTime,
};

const MASK: &str = "…";
/// How the tools print "none". The last is the zero UUID.
const NONE_VALUES: [&str; 4] = ["-1", "-", "None", "AAAAAAAAAAAAAAAAAAAAAA"];

/// Why a table's column, or a label of `describe --status`, is masked; `None` if it is compared.
fn masked_field(name: &str) -> Option<Exclusion> {
    Some(match name {
        "ClusterId" | "DirectoryId" | "CONSUMER-ID" => RandomId,
        "LeaderEpoch" => QuorumEpoch,
        "HighWatermark" | "MaxFollowerLag" | "LogEndOffset" | "Lag" => MetadataOffset,
        "ProducerId" => ProducerId,
        "MaxFollowerLagTimeMs" | "CurrentTransactionStartTimeMs" | "TransactionDurationMs" | "Duration(min)" => {
            WallTime
        }
        _ if name.ends_with("Timestamp") => WallTime,
        _ => return None,
    })
}

/// Patterns for running text and command lines. Of each match, the first capture group is kept and the rest is masked.
const PATTERNS: [(&str, Exclusion); 3] = [
    (r#"(directory[ -]id |directoryId=|"directoryId": ")[\w-]{22}"#, RandomId),
    (r"(//|\s)[\w.-]+:\d{4,5}\b", Address),
    (r"(--command-config )\S+", Address),
];

/// Whether the command runs one of the three tools whose output `masked` handles.
pub fn prints_tables(command: &str) -> bool {
    ["kafka-metadata-quorum", "kafka-consumer-groups", "kafka-transactions"]
        .iter()
        .any(|tool| command.starts_with(tool))
}

/// Masks a tool's output, and adds the reason for each mask to `left_out`. Cells are joined by a single blank, because
/// the width of a column depends on the values that were masked.
pub fn masked(printed: &[String], left_out: &mut Vec<Exclusion>) -> Vec<String> {
    let patterns = PATTERNS.map(|(pattern, kind)| (Regex::new(pattern).expect("a valid pattern"), kind));
    // For each column of the current table: why it is masked, or `None`.
    let mut columns: Vec<Option<Exclusion>> = Vec::new();
    let mut lines = Vec::new();
    for line in printed {
        let mut line = line.replace(" ms ago", "");
        for (pattern, kind) in &patterns {
            let mask = |found: &Captures<'_>| {
                left_out.push(*kind);
                format!("{}{MASK}", &found[1])
            };
            line = pattern.replace_all(&line, mask).into_owned();
        }
        let mut cells: Vec<&str> = line.split_whitespace().collect();
        // A heading decides which columns of the rows below it are masked. An empty line ends the table.
        if cells.is_empty() || cells.iter().any(|cell| masked_field(cell).is_some()) {
            columns = cells.iter().map(|cell| masked_field(cell)).collect();
        } else {
            // In a line such as `LeaderEpoch: 3`, the label decides instead.
            let labelled = cells[0].strip_suffix(':').map(|label| vec![None, masked_field(label)]);
            for (cell, kind) in cells.iter_mut().zip(labelled.as_ref().unwrap_or(&columns)) {
                if kind.is_some() && !NONE_VALUES.contains(cell) {
                    left_out.extend(kind);
                    *cell = MASK;
                }
            }
        }
        lines.push(with_sorted_replicas(cells.join(" "), left_out));
    }
    // Sort the rows whose order is random: group members, quorum replicas after the leader, and offsets by member.
    for table in lines.split_mut(String::is_empty).filter(|table| table.len() > 2) {
        for (header, first_sorted_row) in [("GROUP CONSUMER-ID ", 1), ("NodeId ", 2)] {
            if table[0].starts_with(header) {
                left_out.push(OrderOfRows);
                table[first_sorted_row..].sort();
            }
        }
        if table[0].starts_with("GROUP TOPIC ") && table[0].ends_with(" CLIENT-ID") {
            sort_by_member(&mut table[1..], left_out);
        }
    }
    lines
}

/// Kafka lists the offsets of members with equally many partitions in the order of their random ids. Each member's own
/// rows keep their order.
fn sort_by_member(rows: &mut [String], left_out: &mut Vec<Exclusion>) {
    // The last cell is the client id, or `-` in the rows without a member, which come last.
    let client = |row: &String| row.rsplit(' ').next().map(String::from);
    let rows_with_member = rows.iter().take_while(|row| !row.ends_with(" -")).count();
    if rows[..rows_with_member].iter().any(|row| client(row) != client(&rows[0])) {
        left_out.push(OrderOfRows);
        rows[..rows_with_member].sort_by_key(client);
    }
}

/// Sorts a list such as `CurrentVoters: [{"id": 2}, {"id": 1}]`.
fn with_sorted_replicas(line: String, left_out: &mut Vec<Exclusion>) -> String {
    let Some((label, list)) = line.strip_suffix("}]").and_then(|line| line.split_once("[{")) else { return line };
    let mut replicas: Vec<&str> = list.split("}, {").collect();
    replicas.sort_unstable();
    left_out.push(OrderOfRows);
    format!("{label}[{{{}}}]", replicas.join("}, {"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(printed: &[&str], expected: &[&str]) {
        assert_eq!(masked(&Vec::from_iter(printed.iter().map(ToString::to_string)), &mut Vec::new()), expected);
    }

    #[test]
    fn a_voter_that_never_fetched_stays_recognisable() {
        check(
            &["NodeId\tLogEndOffset\tStatus", "101\t57\tLeader", "102\t57\tFollower", "100\t-1\tFollower"],
            &["NodeId LogEndOffset Status", "101 … Leader", "100 -1 Follower", "102 … Follower"],
        );
        check(&["LeaderId:   101", "HighWatermark:   57"], &["LeaderId: 101", "HighWatermark: …"]);
    }

    #[test]
    fn a_group_s_offsets_and_lag_are_not_masked() {
        check(
            &["CURRENT-OFFSET  LAG  CONSUMER-ID  CLIENT-ID", "3  1  a-5f3a  a", "3  1  -  -"],
            &["CURRENT-OFFSET LAG CONSUMER-ID CLIENT-ID", "3 1 … a", "3 1 - -"],
        );
    }
}
