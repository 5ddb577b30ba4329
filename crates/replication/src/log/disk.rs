//! Everything a process leaves behind when it stops: logs, checkpoints, the clean-shutdown marker, the metadata log.
//!
//! A process reads and writes only its own disk. The kinds of harm differ in what they do to it: a crash nothing, a power
//! loss takes what was not flushed, a lost disk takes all. Simplified: one log directory per broker.
//!
//! Source: LogManager, OffsetCheckpointFile, CleanShutdownFileHandler.

use std::sync::Arc;

use super::log::Log;
use super::raft::RaftDisk;
use crate::base::epoch::BrokerEpoch;
use crate::base::id::{DirectoryId, TopicPartition};
use crate::base::map::Map;
use crate::base::offset::Offset;
use crate::base::set::Set;
use crate::base::time::SimTime;
use crate::log::metadata_record::MetadataRecord;

/// What one process has on disk. Brokers use all of it but `metadata_log`; controllers only that.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Disk {
    /// File `meta.properties`.
    pub directory: DirectoryId,
    pub logs: Map<TopicPartition, Arc<Log>>,
    /// Directories renamed to `…-delete`, oldest first, each with the time of its removal.
    pub logs_to_delete: Vec<(TopicPartition, SimTime)>,
    /// Directories renamed to `…-stray`.
    pub stray_logs: Vec<TopicPartition>,
    /// File `replication-offset-checkpoint`: high watermarks as last written.
    pub high_watermark_checkpoint: Map<TopicPartition, Offset>,
    /// File `recovery-point-offset-checkpoint`.
    pub recovery_point_checkpoint: Map<TopicPartition, Offset>,
    /// File `log-start-offset-checkpoint`.
    pub log_start_offset_checkpoint: Map<TopicPartition, Offset>,
    /// File `.kafka_cleanshutdown`: the broker epoch of the run that ended orderly. Taken away at start.
    pub clean_shutdown: Option<BrokerEpoch>,
    /// Followers that do not fetch. Not a file of Kafka's; it is kept here because a backlog outlasts a restart.
    pub held_back: Set<TopicPartition>,
    /// The controller's `__cluster_metadata-0`. Entry n has offset n.
    pub metadata_log: Arc<Vec<Arc<MetadataRecord>>>,
    /// In a cluster with a quorum it replaces `metadata_log`, and brokers have one too.
    pub raft: Option<Arc<RaftDisk>>,
}

impl Disk {
    /// The empty, freshly formatted disk that takes the place of this one.
    pub fn replacement(&self) -> Disk {
        Disk { directory: DirectoryId(self.directory.0 + 1), ..Disk::default() }
    }

    pub fn log(&self, partition: TopicPartition) -> Option<&Log> {
        self.logs.get(&partition).map(Arc::as_ref)
    }

    /// The log for writing; a shared one is copied first.
    pub fn log_mut(&mut self, partition: TopicPartition) -> Option<&mut Log> {
        self.logs.get_mut(&partition).map(Arc::make_mut)
    }

    /// The log, made empty if there is none.
    pub fn log_or_new(&mut self, partition: TopicPartition) -> &mut Log {
        Arc::make_mut(self.logs.entry(partition).or_default())
    }
}
