//! `docs/reference/not-modelled.md`, "the list", says what the model leaves out, and the page shows it. These tests
//! compare it with the code: every file that marks a simplification is named there, and every file named there has a
//! marker.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

/// The markers of a deviation from Kafka.
const MARKERS: [&str; 4] = ["Not modelled", "Simplified:", "Differs:", "Not printed"];

/// The folders that are searched for markers. The list names a file by its path below one of them, after the
/// prefix that stands beside it.
const SOURCE_FOLDERS: [(&str, &str); 6] = [
    ("replication/src", ""),
    ("simulation/src", ""),
    ("kafka_tools/src", ""),
    ("scenario/src", ""),
    ("printed/src", "crates/printed/src/"),
    ("kafka_settings/src", "crates/kafka_settings/src/"),
];

fn crates() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..")
}

/// Adds the Rust files in and below `folder` to `found`.
fn sources(folder: &Path, found: &mut Vec<PathBuf>) {
    for entry in fs::read_dir(folder).expect("the folder is there") {
        let path = entry.expect("it can be read").path();
        if path.is_dir() {
            sources(&path, found);
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            found.push(path);
        }
    }
}

/// Files with a marker, as the list names them: `broker/fetcher.rs`.
fn files_with_markers() -> BTreeSet<String> {
    let mut files_with_markers = BTreeSet::new();
    for (folder, prefix) in SOURCE_FOLDERS {
        let folder = crates().join(folder);
        let mut found = Vec::new();
        sources(&folder, &mut found);
        for path in found {
            let text = fs::read_to_string(&path).expect("it is text");
            let has_marker = |line: &str| {
                let comment = line.trim_start().starts_with("//");
                comment && MARKERS.iter().any(|marker| line.contains(marker))
            };
            if text.lines().any(has_marker) {
                let name = path.strip_prefix(&folder).expect("it is below").to_string_lossy();
                files_with_markers.insert(prefix.to_string() + &name.replace('\\', "/"));
            }
        }
    }
    files_with_markers
}

fn list() -> String {
    fs::read_to_string(crates().join("../docs/reference/not-modelled.md")).expect("the list is there")
}

#[test]
fn every_file_that_simplifies_is_in_the_list_and_the_list_names_no_other() {
    let list = list();
    let named: BTreeSet<String> = list.split('`').filter(|word| word.ends_with(".rs")).map(String::from).collect();
    let files_with_markers = files_with_markers();
    let missing: Vec<_> = files_with_markers.difference(&named).collect();
    assert!(missing.is_empty(), "docs/reference/not-modelled.md does not name {missing:?}");
    let without_marker: Vec<_> = named.difference(&files_with_markers).collect();
    assert!(
        without_marker.is_empty(),
        "docs/reference/not-modelled.md names {without_marker:?}, which simplify nothing"
    );
}

#[test]
fn every_entry_names_the_simplification_and_its_consequence() {
    let list = list();
    // An entry reads `- **A distinct title.** Some more text`.
    let points = list.lines().filter(|line| line.starts_with("- "));
    let mut titles = BTreeSet::new();
    for point in points {
        let title = point.strip_prefix("- **").and_then(|rest| rest.split_once(".** "));
        let (title, rest) = title.unwrap_or_else(|| panic!("{point}"));
        assert!(!rest.is_empty() && titles.insert(title), "{point}");
    }
    assert!(titles.len() > 30, "{}", titles.len());
}
