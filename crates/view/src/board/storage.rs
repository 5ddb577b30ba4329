//! What the board says about log directories and compaction. A cluster that uses neither has none of it.

use serde::Serialize;

#[derive(Clone, PartialEq, Debug)]
pub struct LogDirView {
    pub path: String,
    pub used: u64,
    pub capacity: Option<u64>,
    pub replicas: u32,
    /// Its disk takes no write, whether or not the broker has noticed.
    pub is_broken: bool,
    /// `full` or `broken`, if its running broker has taken it offline.
    pub offline: Option<&'static str>,
}

#[derive(Serialize, Clone, PartialEq, Debug, Default)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ReplicaStorage {
    /// Its log directory, if its broker has several.
    pub dir: Option<String>,
    pub moving_to: Option<String>,
    /// The failed directory that keeps it offline.
    pub failed_dir: Option<String>,
    pub is_compacted: bool,
    /// The first few deleted keys of which it still has a value, because it never got their tombstones.
    #[serde(skip)]
    pub undeleted_keys: Vec<String>,
}

/// What compaction has left of the end of a log.
#[derive(Serialize, Clone, PartialEq, Debug)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct CompactionView {
    /// From this offset on, every record is removed unless it is one of the `survivors`.
    pub from: i64,
    /// Their offsets, the newest first.
    pub survivors: Vec<i64>,
}
