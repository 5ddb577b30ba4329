//! The state that survives a process: logs, checkpoints, the clean-shutdown marker and the metadata log.
//!
//! A process reads and writes only its own disk. A crash leaves the disk unchanged, a power loss removes what was not
//! flushed, and a lost disk is replaced by an empty one. Simplified: one log directory per broker.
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

/// What one process has on disk. Controllers keep the metadata log here, and brokers their logs and checkpoints.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Disk {
    /// The id of the log directory, from the file `meta.properties`.
    pub directory: DirectoryId,
    /// The space for record batches, in bytes; `None` is unlimited.
    pub capacity: Option<u64>,
    /// The speed of the disk. The broker uses it only for log recovery; the simulation applies it to all other I/O.
    pub bytes_per_second: Option<u64>,
    pub logs: Map<TopicPartition, Arc<Log>>,
    /// Directories renamed to `…-delete`, oldest first, each with the time of its removal and its size.
    pub logs_to_delete: Vec<(TopicPartition, SimTime, u64)>,
    /// Segment files renamed to `….deleted`: the time of their removal, and their size.
    pub segments_to_delete: Vec<(SimTime, u64)>,
    /// Directories renamed to `…-stray`, which are kept but no longer used.
    pub stray_logs: Vec<TopicPartition>,
    /// The total size of `stray_logs`.
    pub stray_bytes: u64,
    /// What a failed append wrote before the space ran out. It stays until the logs are recovered.
    pub partial_write_bytes: u64,
    /// File `replication-offset-checkpoint`: high watermarks as last written.
    pub high_watermark_checkpoint: Map<TopicPartition, Offset>,
    /// File `recovery-point-offset-checkpoint`.
    pub recovery_point_checkpoint: Map<TopicPartition, Offset>,
    /// File `log-start-offset-checkpoint`.
    pub log_start_offset_checkpoint: Map<TopicPartition, Offset>,
    /// File `.kafka_cleanshutdown`: the broker epoch at the last clean shutdown. It is deleted when the logs are
    /// loaded.
    pub clean_shutdown: Option<BrokerEpoch>,
    /// Replicas that the story command `hold-replica` keeps from fetching. Kafka has no such file; it is here so that
    /// it survives a restart.
    pub held_back: Set<TopicPartition>,
    /// The controller's `__cluster_metadata-0`. Entry n has offset n.
    pub metadata_log: Arc<Vec<Arc<MetadataRecord>>>,
    /// In a cluster with a quorum it replaces `metadata_log`, and brokers have one too.
    pub raft: Option<Arc<RaftDisk>>,
}

impl Disk {
    /// The empty, freshly formatted disk that takes the place of this one.
    pub fn replacement(&self) -> Disk {
        Disk {
            directory: DirectoryId(self.directory.0 + 1),
            capacity: self.capacity,
            bytes_per_second: self.bytes_per_second,
            ..Disk::default()
        }
    }

    /// The size of all record batches on the disk, including deleted and stray ones.
    pub fn used_bytes(&self) -> u64 {
        self.logs.values().map(|log| log.size_in_bytes()).sum::<u64>()
            + self.bytes_awaiting_deletion()
            + self.stray_bytes
    }

    /// Whether nothing more can be written.
    pub fn is_full(&self) -> bool {
        self.capacity.is_some_and(|capacity| self.used_bytes() + self.partial_write_bytes >= capacity)
    }

    /// The size of the deleted logs and segments that `log.segment.delete.delay.ms` still keeps on the disk.
    pub fn bytes_awaiting_deletion(&self) -> u64 {
        let logs = self.logs_to_delete.iter().map(|(.., bytes)| bytes);
        logs.chain(self.segments_to_delete.iter().map(|(_, bytes)| bytes)).sum()
    }

    /// The bytes that a start would have to scan. After an unclean stop, these are all segments from the one that
    /// contains the checkpointed recovery point, so the active segment is scanned even if it was flushed.
    /// Source: LogLoader.recoverLog.
    pub fn recovery_bytes(&self) -> u64 {
        let bytes_to_scan = |(id, log): (&TopicPartition, &Arc<Log>)| {
            let checkpoint = self.recovery_point_checkpoint.get(id).copied().unwrap_or(Offset::ZERO);
            let recovery_segment_end = log.segment_end(checkpoint).min(log.log_end_offset());
            log.segments()
                .filter(|segment| segment.end_offset >= recovery_segment_end)
                .map(|segment| segment.bytes)
                .sum::<u64>()
        };
        if self.clean_shutdown.is_some() { 0 } else { self.logs.iter().map(bytes_to_scan).sum() }
    }

    pub fn log(&self, partition: TopicPartition) -> Option<&Log> {
        self.logs.get(&partition).map(Arc::as_ref)
    }

    /// Copies the log first if a clone of this disk shares it.
    pub fn log_mut(&mut self, partition: TopicPartition) -> Option<&mut Log> {
        self.logs.get_mut(&partition).map(Arc::make_mut)
    }

    /// Creates an empty log if there is none.
    pub fn log_or_new(&mut self, partition: TopicPartition) -> &mut Log {
        Arc::make_mut(self.logs.entry(partition).or_default())
    }
}
