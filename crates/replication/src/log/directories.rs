//! The log directories of a broker (`log.dirs`), each on a disk of its own, and which log is in which.
//!
//! Source: LogManager, MetaPropertiesEnsemble; KIP-112, KIP-858.

use std::sync::Arc;

use crate::base::config::DEFAULT_LOG_DIR;
use crate::base::id::{DirectoryId, TopicPartition};
use crate::base::map::Map;
use crate::base::offset::Offset;

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct LogDir {
    pub path: Arc<str>,
    /// From the file `meta.properties`.
    pub id: DirectoryId,
    /// The space for record batches, in bytes; `None` is unlimited.
    pub capacity: Option<u64>,
    /// Every write fails. A running broker does not know that until it tries one.
    pub is_broken: bool,
    /// The total size of the logs that were renamed to `…-stray`.
    pub stray_bytes: u64,
    /// What a failed append wrote before the space ran out. It stays until the logs are recovered.
    pub partial_write_bytes: u64,
}

/// The copy of a log that a move builds up in another directory, named `…-future`.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct FutureLog {
    pub directory: DirectoryId,
    pub end_offset: Offset,
    pub bytes: u64,
    /// It has reached the end of the current log once, so the controller is told of the new directory.
    pub has_caught_up: bool,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct LogDirs {
    /// In the order of `log.dirs`, and never empty.
    pub all: Vec<LogDir>,
    /// The directory of each log. A log without an entry is in the first.
    pub placement: Map<TopicPartition, DirectoryId>,
    pub future_logs: Map<TopicPartition, FutureLog>,
    /// How many ids have been given out.
    formatted: u32,
}

impl Default for LogDirs {
    fn default() -> Self {
        LogDirs::new(&[DEFAULT_LOG_DIR])
    }
}

impl LogDirs {
    pub fn new(paths: &[&str]) -> Self {
        let mut dirs = LogDirs { all: Vec::new(), placement: Map::new(), future_logs: Map::new(), formatted: 0 };
        dirs.all = paths.iter().map(|path| dirs.format(path, None)).collect();
        dirs
    }

    /// An empty directory with a new id.
    pub(super) fn format(&mut self, path: &str, capacity: Option<u64>) -> LogDir {
        let id = DirectoryId(self.formatted);
        self.formatted += 1;
        LogDir { path: path.into(), id, capacity, is_broken: false, stray_bytes: 0, partial_write_bytes: 0 }
    }

    pub fn are_several(&self) -> bool {
        self.all.len() > 1
    }

    pub fn at_path(&self, path: &str) -> Option<&LogDir> {
        self.all.iter().find(|dir| *dir.path == *path)
    }

    /// Panics if the broker has no such directory.
    pub fn get(&self, id: DirectoryId) -> &LogDir {
        self.all.iter().find(|dir| dir.id == id).expect("the id is of this disk")
    }

    pub fn get_mut(&mut self, id: DirectoryId) -> &mut LogDir {
        self.all.iter_mut().find(|dir| dir.id == id).expect("the id is of this disk")
    }

    /// The directory of a partition's log.
    pub fn of(&self, partition: TopicPartition) -> &LogDir {
        self.placement.get(&partition).map_or(&self.all[0], |id| self.get(*id))
    }
}

impl LogDir {
    /// Whether a write can fail, so that its size has to be checked.
    pub fn may_refuse(&self) -> bool {
        self.is_broken || self.capacity.is_some()
    }
}
