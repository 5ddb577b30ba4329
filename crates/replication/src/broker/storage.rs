//! Loads and closes a broker's logs, and writes its checkpoint files.
//!
//! High watermarks are checkpointed every five seconds, so a crashed broker starts with older ones. That loses no
//! record, because truncation does not use them. A clean stop writes all checkpoints and a marker file, which the next
//! start deletes.
//!
//! Differs: after a restart, a log keeps its own `recovery_point`, where Kafka goes back to the checkpointed one.
//! Recovery takes time only on a disk with a limited speed,
//! and scans one log after another. Only record batches take up space.
//!
//! Source: LogManager, ReplicaManager.checkpointHighWatermarks, CleanShutdownFileHandler.

use std::sync::Arc;

use super::directory_failure::DirectoryState;
use super::lifecycle::BrokerState;
use super::{Broker, Context};
use crate::base::epoch::BrokerEpoch;
use crate::base::offset::Offset;
use crate::base::time::{Micros, SimTime};
use crate::base::timer::Timer;
use crate::base::why::Why;
use crate::log::directories::LogDir;
use crate::log::disk::Disk;
use crate::outbox::Delay;

/// A scan of the logs after an unclean stop.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct LogRecovery {
    /// How much has to be scanned.
    pub bytes: u64,
    pub since: SimTime,
}

/// The broker epoch that the last run left in its marker; unknown (-1) after an unclean stop.
/// Source: LogManager.readBrokerEpochFromCleanShutdownFiles.
pub fn previous_broker_epoch(disk: &Disk) -> BrokerEpoch {
    if disk.dirs.all.iter().any(|dir| dir.is_broken) {
        return BrokerEpoch::UNKNOWN;
    }
    disk.clean_shutdown.unwrap_or(BrokerEpoch::UNKNOWN)
}

/// Opens every log, once the broker has caught up with the metadata. It deletes the clean-shutdown marker, so that a
/// later crash counts as unclean.
/// Source: LogManager.startup, loadLogs.
pub(super) fn load(context: &mut Context<'_>, state: &DirectoryState) {
    let expired_until = context.producers_expired_until();
    let disk = &mut *context.disk;
    let marker = disk.clean_shutdown.take();
    // Source: LogLoader.removeTempFilesAndCollectSwapFiles.
    disk.segments_to_delete.clear();
    disk.dirs.all.iter_mut().for_each(|dir| dir.partial_write_bytes = 0);
    // Of two logs of one partition, the broker sees only the one whose directory is online.
    while let Some(index) = (disk.duplicate_logs.iter())
        .position(|it| state.is_online(&it.log) && state.online_log(disk, it.partition).is_none())
    {
        disk.use_duplicate(index);
    }
    for (partition, log) in
        (&mut disk.logs).into_iter().chain(&mut disk.future_logs).filter(|(_, log)| state.is_online(log))
    {
        let start = disk.log_start_offset_checkpoint.get(partition).copied();
        Arc::make_mut(log).load(marker.is_some(), start.unwrap_or(Offset::ZERO), expired_until);
    }
}

impl Broker {
    pub fn log_recovery(&self) -> Option<LogRecovery> {
        self.log_recovery
    }

    /// Loads the logs, at once or after the time that recovery takes. Until then the broker sends heartbeats but stays
    /// fenced. Source: LogManager.loadLogs, BrokerServer.startup.
    pub(super) fn start_loading_logs(&mut self, context: &mut Context<'_>) {
        if self.log_recovery.is_some() {
            return;
        }
        // Without a speed limit, or with nothing to scan, the logs are loaded at once.
        let work = context.disk.bytes_per_second.map(|rate| (context.disk.recovery_bytes(), rate.max(1)));
        let Some((bytes @ 1.., rate)) = work else { return self.publish_first(context) };
        self.log_recovery = Some(LogRecovery { bytes, since: context.at });
        context.out.explain(Why::LogRecoveryStarted { bytes });
        let duration = Micros(bytes.saturating_mul(1_000_000).div_ceil(rate));
        context.out.set_timer(Timer::LogRecovery, Delay::Exactly(duration));
    }

    /// Source: BrokerLifecycleManager.setReadyToUnfence.
    pub(super) fn end_log_recovery(&mut self, context: &mut Context<'_>) {
        self.log_recovery = None;
        context.out.explain(Why::LogRecoveryEnded);
        self.publish_first(context);
        if self.lifecycle.state == BrokerState::Recovery {
            self.lifecycle.accepts_requests = true;
            context.out.cancel_timer(Timer::BrokerHeartbeat);
            self.send_lifecycle_request(context);
        }
    }

    /// Starts the periodic tasks, once the logs are loaded. Source: ReplicaManager.startup, LogManager.startup.
    pub(super) fn start_background_tasks(&mut self, context: &mut Context<'_>) {
        self.shrink_isrs(context);
        self.checkpoint_high_watermarks(context);
        let delay = context.config.broker().initial_task_delay;
        context.out.set_timer(Timer::RecoveryPointCheckpoint, delay);

        self.schedule_directory_assignment(context);
        let interval = context.config.broker().producer_id_expiration_check_interval;
        context.out.set_timer(Timer::ProducerIdExpiration, interval);
    }

    /// Differs: Kafka has one timer per log, which starts when the log is opened.
    /// Source: UnifiedLog.removeExpiredProducers.
    pub(super) fn remove_expired_producers(&mut self, context: &mut Context<'_>) {
        let expired_until = context.producers_expired_until();
        for log in context.disk.logs.values_mut() {
            if log.producers.has_expired(expired_until) {
                Arc::make_mut(log).producers.remove_expired(expired_until);
            }
        }
        let interval = context.config.broker().producer_id_expiration_check_interval;
        context.out.set_timer(Timer::ProducerIdExpiration, interval);
    }

    pub(super) fn checkpoint_high_watermarks(&mut self, context: &mut Context<'_>) {
        let config = context.config.broker();
        context.write_checkpoint(&|disk, dir| disk.is_in_use(dir, config));
        self.write_high_watermarks(context.disk);
        let interval = context.config.broker().high_watermark_checkpoint_interval;
        context.out.set_timer(Timer::HighWatermarkCheckpoint, interval);
    }

    fn write_high_watermarks(&self, disk: &mut Disk) {
        let entry_of = |(id, partition): (&_, &Arc<crate::partition::Partition>)| (*id, partition.high_watermark);
        if !self.partitions.iter().map(entry_of).eq(disk.high_watermark_checkpoint.iter().map(|(id, hw)| (*id, *hw))) {
            // Each directory has its own file, and that of an offline one stays as it is.
            let kept =
                disk.high_watermark_checkpoint.iter().filter(|(id, _)| self.dirs.failure_of(disk, **id).is_some());
            disk.high_watermark_checkpoint =
                self.partitions.iter().map(entry_of).chain(kept.map(|(id, hw)| (*id, *hw))).collect();
        }
    }

    /// Source: LogManager.checkpointLogRecoveryOffsets.
    pub(super) fn checkpoint_recovery_points(&mut self, context: &mut Context<'_>) {
        context.write_checkpoint(&|_, _| true);
        write_recovery_points(context.disk);
        let config = context.config.broker();
        // While the two intervals are equal, this timer writes the log starts too. Otherwise they get their own timer.
        if self.checkpoints_coincide
            && config.start_offset_checkpoint_interval == config.flush_offset_checkpoint_interval
        {
            write_log_starts(context.disk);
        } else if std::mem::take(&mut self.checkpoints_coincide) {
            self.checkpoint_log_start_offsets(context);
        }
        context.repeat(Timer::RecoveryPointCheckpoint, context.config.broker().flush_offset_checkpoint_interval);
    }

    /// Writes the log start offsets to disk. Until then a crash undoes a DeleteRecords. Source:
    /// LogManager.checkpointLogStartOffsets.
    pub(super) fn checkpoint_log_start_offsets(&mut self, context: &mut Context<'_>) {
        write_log_starts(context.disk);
        context.repeat(Timer::LogStartOffsetCheckpoint, context.config.broker().start_offset_checkpoint_interval);
    }

    /// Logs that were never opened are left as they are. Source: ReplicaManager.shutdown, LogManager.shutdown.
    pub(super) fn close_logs(&mut self, disk: &mut Disk) {
        if !self.metadata.published {
            return;
        }
        self.write_high_watermarks(disk);
        let is_writable = |dir: &LogDir| !dir.is_broken && !self.dirs.offline.contains_key(&dir.id);
        for log in disk.logs.values_mut().chain(disk.future_logs.values_mut()) {
            if is_writable(disk.dirs.get(log.directory)) {
                Arc::make_mut(log).close();
            }
        }
        write_log_checkpoints(disk);
        disk.clean_shutdown = disk.dirs.all.iter().all(is_writable).then(|| self.broker_epoch());
    }
}

/// Writes recovery points and log start offsets: at a clean stop, and whenever a log is deleted.
/// Source: LogManager.shutdown, asyncDelete.
pub(super) fn write_log_checkpoints(disk: &mut Disk) {
    write_recovery_points(disk);
    write_log_starts(disk);
}

pub(super) fn write_recovery_points(disk: &mut Disk) {
    disk.recovery_point_checkpoint = disk.logs.iter().map(|(id, log)| (*id, log.recovery_point())).collect();
}

/// Lists only the logs that start later than their first segment does.
fn write_log_starts(disk: &mut Disk) {
    let raised = disk.logs.iter().filter(|(_, log)| log.log_start_offset() > log.segment_base_offset());
    disk.log_start_offset_checkpoint = raised.map(|(id, log)| (*id, log.log_start_offset())).collect();
}
