//! The log directories of a broker (`log.dirs`), each on a disk of its own.
//!
//! Source: LogManager, MetaPropertiesEnsemble; KIP-112, KIP-858.

use std::sync::Arc;

use crate::base::config::DEFAULT_LOG_DIR;
use crate::base::id::DirectoryId;

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct LogDir {
    pub path: Arc<str>,
    /// From the file `meta.properties`.
    pub id: DirectoryId,
    /// The space for record batches, in bytes; `None` is unlimited.
    pub capacity: Option<u64>,
    /// Every write fails. A running broker does not know that until it tries one.
    pub is_broken: bool,
    /// A broker has started with its `__cluster_metadata-0` here.
    pub has_metadata_log: bool,
    /// The total size of the logs that were renamed to `…-stray`.
    pub stray_bytes: u64,
    /// What a failed append wrote before the space ran out. It stays until the logs are recovered.
    pub partial_write_bytes: u64,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct LogDirs {
    /// In the order of `log.dirs`, and never empty.
    pub all: Vec<LogDir>,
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
        let mut dirs = LogDirs { all: Vec::new(), formatted: 0 };
        dirs.all = paths.iter().map(|path| dirs.format(path, None)).collect();
        dirs
    }

    /// An empty directory with a new id.
    pub(super) fn format(&mut self, path: &str, capacity: Option<u64>) -> LogDir {
        let id = DirectoryId(self.formatted);
        self.formatted += 1;
        LogDir {
            path: path.into(),
            id,
            capacity,
            is_broken: false,
            has_metadata_log: false,
            stray_bytes: 0,
            partial_write_bytes: 0,
        }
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
}

impl LogDir {
    /// Whether a write can fail, so that its size has to be checked.
    pub fn may_reject(&self) -> bool {
        self.is_broken || self.capacity.is_some()
    }
}
