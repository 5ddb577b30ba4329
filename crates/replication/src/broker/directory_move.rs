//! Moves a replica to another log directory of the same broker.
//!
//! The broker copies the log into a *future* log, reports the new directory once that has caught up, and swaps the two
//! when the controller has recorded it. Leader and ISR do not change.
//!
//! Simplified: a future log is only an end offset and a size, and the swap waits for the metadata instead of the
//! controller's answer. A move that a crash interrupts goes on, where Kafka may promote the shorter future log.
//!
//! Source: ReplicaManager.alterReplicaLogDirs, ReplicaAlterLogDirsThread, LocalLeaderEndPoint; KIP-113.

use super::sampled_rate::SampledRate;
use super::{Broker, Context};
use crate::base::error_code::ErrorCode;
use crate::base::id::TopicPartition;
use crate::base::offset::Offset;
use crate::base::time::{Micros, Millis};
use crate::base::timer::Timer;
use crate::base::why::Why;
use crate::log::directories::FutureLog;
use crate::message::reassignment::AlterReplicaLogDirsRequest;
use crate::outbox::Delay;

/// How long one fetch from the local log takes on a disk without a limited speed.
const FETCH_TIME: Millis = Millis(1);
/// Kafka's thread spins while it waits for the controller. The model looks again after this.
const PROMOTION_CHECK: Millis = Millis(50);

/// The defaults of `alter.log.dirs.replication.quota.window.num` and `….size.seconds`.
const QUOTA_WINDOWS: u32 = 11;
const QUOTA_WINDOW: Millis = Millis(1_000);

impl Broker {
    pub(super) fn alter_replica_log_dir(
        &mut self,
        context: &mut Context<'_>,
        request: &AlterReplicaLogDirsRequest,
    ) -> ErrorCode {
        let id = request.partition;
        let Some(directory) = context.disk.dirs.at_path(&request.path).map(|dir| dir.id) else {
            return ErrorCode::LogDirNotFound;
        };
        if self.dirs.offline.contains_key(&directory) || self.dirs.offline_replicas.contains(&id) {
            return ErrorCode::KafkaStorageError;
        }
        if let Err(error) = self.hosted(id) {
            self.dirs.requested.insert(id, directory);
            return if error == ErrorCode::NotLeaderOrFollower { ErrorCode::ReplicaNotAvailable } else { error };
        }
        if context.disk.dirs.future_logs.get(&id).is_some_and(|future| future.directory == directory) {
            return ErrorCode::None;
        }
        // Any other move is given up, so naming the current directory cancels one.
        self.delete_future_log(context, id);
        self.report_directories_soon(context);
        if context.disk.dirs.of(id).id == directory {
            return ErrorCode::None;
        }
        // Source: LogManager.getOrCreateLog.
        if !self.dirs.offline.is_empty() {
            return ErrorCode::KafkaStorageError;
        }
        let future = FutureLog { directory, end_offset: Offset::ZERO, bytes: 0, has_caught_up: false };
        context.disk.dirs.future_logs.insert(id, future);
        self.resume_directory_moves(context);
        ErrorCode::None
    }

    pub(super) fn delete_future_log(&self, context: &mut Context<'_>, id: TopicPartition) {
        if let Some(future) = context.disk.dirs.future_logs.remove(&id) {
            self.delete_later(context, id, future.directory, future.bytes);
        }
    }

    pub(super) fn resume_directory_moves(&self, context: &mut Context<'_>) {
        if !context.disk.dirs.future_logs.is_empty() {
            context.out.set_timer(Timer::DirectoryMove, FETCH_TIME);
        }
    }

    /// One fetch of the thread, which moves one replica after another.
    pub(super) fn move_replicas(&mut self, context: &mut Context<'_>) {
        let Some((&id, &future)) = context.disk.dirs.future_logs.iter().next() else { return };
        let (config, now_ms) = (context.config.broker(), context.at.as_millis());
        let limit = self.metadata.image.dynamic_broker_config(self.id).directory_move_rate as u64;
        let new_rate = || Box::new(SampledRate::new(QUOTA_WINDOWS, QUOTA_WINDOW.0));
        let rate = self.dirs.move_rate.get_or_insert_with(new_rate);
        rate.purge(now_ms);
        if rate.measure(now_ms) > limit {
            return context.out.set_timer(Timer::DirectoryMove, config.replica_fetch_backoff.max(FETCH_TIME));
        }
        let Some((bytes, is_complete)) = copy_next(context, id, future) else {
            return self.resume_directory_moves(context);
        };
        rate.record(bytes, now_ms);
        if is_complete && self.metadata.image.directory_of(self.id, id) == Some(future.directory) {
            self.promote(context, id, future);
            return self.resume_directory_moves(context);
        }
        if is_complete && !future.has_caught_up {
            self.report_directories_soon(context);
        }
        // The disk's speed is for all directories together, and each byte is read and written.
        let copying = context.disk.bytes_per_second.map_or(0, |speed| (2 * bytes * 1_000_000).div_ceil(speed.max(1)));
        let pause = if is_complete { PROMOTION_CHECK } else { FETCH_TIME };
        context.out.set_timer(Timer::DirectoryMove, Delay::Exactly(Micros(copying).max(pause.micros())));
    }

    fn promote(&self, context: &mut Context<'_>, id: TopicPartition, future: FutureLog) {
        let (old, bytes) = (context.disk.dirs.of(id).id, context.disk.logs[&id].size_in_bytes());
        self.delete_later(context, id, old, bytes);
        let dirs = &mut context.disk.dirs;
        dirs.future_logs.remove(&id);
        dirs.placement.insert(id, future.directory);
        context.out.explain(Why::ReplicaMoved { partition: id, path: dirs.of(id).path.clone() });
    }
}

/// Copies the next batches into the future log. Returns their size, and whether both logs now end at the same offset;
/// `None` if the write has failed.
fn copy_next(context: &mut Context<'_>, id: TopicPartition, future: FutureLog) -> Option<(u64, bool)> {
    let log = &context.disk.logs[&id];
    let (end, max_bytes) = (log.log_end_offset(), context.config.broker().replica_fetch_max_bytes);
    let (batches, _) = log.read(future.end_offset, end, max_bytes.into(), true);
    let end_offset = batches.last().map_or(end, |last| last.next_offset());
    let copied: u64 = batches.iter().map(|batch| batch.size).sum();
    // Truncation and retention may have shortened the log meanwhile.
    let bytes = (future.bytes + copied).min(log.size_in_bytes());
    if context.count_fitting(id, future.directory, &mut [copied].into_iter()) == 0 {
        return None;
    }
    let has_caught_up = future.has_caught_up || end_offset == end;
    context.disk.dirs.future_logs.insert(id, FutureLog { end_offset, bytes, has_caught_up, ..future });
    Some((copied, end_offset == end))
}
