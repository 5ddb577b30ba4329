//! Chooses the directory of a new log, and tells the controller in which directories the replicas are.
//!
//! After a disk was replaced, the controller believes until then that its replicas are lost, and does not elect them.
//!
//! Simplified: the request uses the connection over which producer ids are requested,
//! and is repeated at a fixed interval until the broker's
//! metadata shows its effect.
//!
//! Differs: in Kafka this request races with the heartbeat that unfences the broker, and a broker that starts slowly is elected
//! at once (both orders observed on 4.3.1). Here the heartbeat always comes first.
//!
//! Source: LogManager.nextLogDirs, ReplicaManager.maybeUpdateTopicAssignment, AssignmentsManager; KIP-858.

use std::sync::Arc;

use super::directory_move::Move;
use super::{Broker, Context};
use crate::base::cause::WriteError;
use crate::base::hash_order::sort_by_copied_partition;
use crate::base::id::DirectoryId;
use crate::base::id::TopicPartition;
use crate::base::sort::sort_by_key;
use crate::base::time::Millis;
use crate::base::timer::Timer;
use crate::log::disk::Disk;
use crate::log::log::Log;
use crate::message::broker_lifecycle::AssignReplicasToDirsRequest;
use crate::message::{Purpose, Request};

/// The shortest and the longest wait before a request. Source: AssignmentsManager.STANDARD_BACKOFF.
const FIRST_ATTEMPT_DELAY: Millis = Millis(100);
const RETRY_INTERVAL: Millis = Millis(10_000);

impl Broker {
    /// Creates the missing logs of these partitions, in the order in which Kafka's hash map has them. That order
    /// decides which log gets which directory. Source: TopicsDelta.localChanges; observed on 4.3.1.
    pub(super) fn place_logs(
        &mut self,
        context: &mut Context<'_>,
        partitions: &mut dyn Iterator<Item = TopicPartition>,
    ) {
        let image = &self.metadata.image;
        let mut named = Vec::from_iter(partitions.filter_map(|id| Some((image.topic_name(id.topic)?.clone(), id))));
        sort_by_copied_partition(&mut named, |(topic, id)| (topic, id.partition));
        for (_, id) in named {
            // A replica that went offline in this run stays offline, even if it is taken away and given back. But the
            // broker knows nothing of the logs in a directory that was offline from the start.
            // Source: ReplicaManager.getOrCreatePartition.
            if self.dirs.online_log(context.disk, id).is_some() || self.dirs.offline_replicas.contains(&id) {
                continue;
            }
            for directory in self.candidate_directories(context.disk, id) {
                if context.disk.dirs.get(directory).is_broken {
                    context.fail_write(directory, WriteError::Broken);
                    continue;
                }
                context.disk.add_log(id, Arc::new(Log::in_directory(directory)));
                self.dirs.requested.remove(&id);
                break;
            }
        }
    }

    /// Where a new log may go, the best first: the directory that was asked for or is recorded, and then the one with
    /// the fewest logs. Free space plays no part.
    /// Source: Partition.createLogInAssignedDirectoryId, LogManager.getOrCreateLog.
    fn candidate_directories(&self, disk: &Disk, id: TopicPartition) -> Vec<DirectoryId> {
        let mut online = self.dirs.online(disk);
        let recorded = self.metadata.image.directory_of(self.id, id);
        // The log may exist in a directory that cannot be read.
        if recorded.is_some_and(|recorded| !online.contains(&recorded)) && !self.dirs.offline.is_empty() {
            return Vec::new();
        }
        let preferred = self.dirs.requested.get(&id).copied().or(recorded);
        sort_by_key(&mut online, |&directory| {
            let future_logs = disk.future_logs.values().filter(|future| future.directory == directory);
            (Some(directory) != preferred, disk.logs_in(directory).count() + future_logs.count())
        });
        online
    }

    pub(super) fn schedule_directory_assignment(&mut self, context: &mut Context<'_>) {
        if !self.unreported_replicas(context.disk).is_empty() {
            self.dirs.is_report_scheduled = true;
            context.out.set_timer(Timer::DirectoryAssignment, FIRST_ATTEMPT_DELAY);
        }
    }

    /// After a log was created or moved. It does not put off a report that is about to be sent.
    pub(super) fn report_directories_soon(&mut self, context: &mut Context<'_>) {
        if !self.dirs.is_report_scheduled {
            self.schedule_directory_assignment(context);
        }
    }

    pub(super) fn assign_directories(&mut self, context: &mut Context<'_>) {
        self.dirs.is_report_scheduled = false;
        let partitions = self.unreported_replicas(context.disk);
        if partitions.is_empty() {
            return;
        }
        // The epoch comes from the metadata, so a restarted broker can report under its previous registration.
        // Source: AssignmentsManager, ClusterImage.brokerEpoch.
        let registration = self.metadata.image.brokers.get(&self.id);
        let broker_epoch = registration.map_or(self.broker_epoch(), |registration| registration.broker_epoch);
        let request = AssignReplicasToDirsRequest { broker: self.id, broker_epoch, partitions };
        self.send_to_controller(context, Purpose::Forwarding, Request::AssignReplicasToDirs(request));
        context.out.set_timer(Timer::DirectoryAssignment, RETRY_INTERVAL);
    }

    /// The replicas that the broker's metadata has in another directory, each with the right one. A move is reported
    /// before it takes effect.
    pub fn unreported_replicas(&self, disk: &Disk) -> Vec<(TopicPartition, DirectoryId)> {
        let image = &self.metadata.image;
        let unreported = |&id: &TopicPartition| {
            let partition = image.partitions.get(&id).filter(|partition| partition.replicas.contains(&self.id))?;
            let future = disk.future_logs.get(&id).filter(|_| self.dirs.moves.get(&id) == Some(&Move::CaughtUp));
            let actual = future.map_or(disk.dir_of(id).id, |future| future.directory);
            let was_never_seen = self.dirs.offline.contains_key(&actual) && !self.dirs.offline_replicas.contains(&id);
            if was_never_seen || future.is_none() && self.dirs.unannounced.contains(&id) {
                return None;
            }
            // A single directory is only news once the metadata has the broker's new registration.
            let may_differ = disk.dirs.are_several() || partition.in_lost_directory.contains(&self.id);
            (may_differ && image.directory_of(self.id, id) != Some(actual)).then_some((id, actual))
        };
        disk.logs.keys().filter_map(unreported).collect()
    }
}
