//! What this broker would report to JMX, by Kafka's own names.
//!
//! Gauges are computed on request, and meters are counts since the process started. A partition without a leader
//! appears only in the controller's `OfflinePartitionsCount`.
//!
//! Simplified: rates are counts. Directories do not fail, so `OfflineReplicaCount` and `OfflineLogDirectoryCount` are not here.
//!
//! Source: ReplicaManager, Partition, AbstractFetcherManager, DelayedOperationPurgatory.

use super::Broker;
use crate::base::metric::Metric;
use crate::log::disk::Disk;
use crate::partition::{Leader, Partition};

/// Counts since the process started.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Meters {
    /// ISR shrinks confirmed by an AlterPartition response. Those that the controller makes, or that arrive first by
    /// metadata, do not count.
    pub isr_shrinks: u32,
    pub isr_expands: u32,
    /// AlterPartition errors and proposals not attempted. Responses that arrive after newer metadata do not count.
    pub failed_isr_updates: u32,
    /// Partitions of parked (waiting) produces that timed out.
    pub produce_expires: u32,
    /// Parked follower fetches that timed out.
    pub follower_fetch_expires: u32,
    /// Parked consumer fetches that timed out.
    pub consumer_fetch_expires: u32,
}

pub const REPLICA_MANAGER: &str = "kafka.server:type=ReplicaManager";
const FETCHER_MANAGER: &str = "kafka.server:type=ReplicaFetcherManager,clientId=Replica";
const PRODUCE_PURGATORY: &str = "kafka.server:type=DelayedOperationPurgatory,delayedOperation=Produce";
const FETCH_PURGATORY: &str = "kafka.server:type=DelayedOperationPurgatory,delayedOperation=Fetch";
const PRODUCE_EXPIRES: &str = "kafka.server:type=DelayedProduceMetrics";
const FOLLOWER_EXPIRES: &str = "kafka.server:type=DelayedFetchMetrics,fetcherType=follower";
const CONSUMER_EXPIRES: &str = "kafka.server:type=DelayedFetchMetrics,fetcherType=consumer";

impl Broker {
    pub fn metrics(&self, disk: &Disk) -> Vec<Metric> {
        // Counts the partitions led here that meet a condition.
        let count_led = |condition: fn(&Broker, &Partition, &Leader) -> bool| {
            let counted = |partition: &&std::sync::Arc<Partition>| {
                partition.as_leader().is_some_and(|leader| condition(self, partition, leader))
            };
            self.partitions.values().filter(counted).count() as i64
        };
        let under_min_isr = count_led(|_, partition, leader| partition.is_under_min_isr(leader));
        let at_min_isr =
            count_led(|_, partition, leader| isr_size(leader) == partition.effective_min_insync_replicas(leader));
        let reassigning = count_led(|broker, partition, _| broker.is_reassigning(partition));
        let logs = self.partitions.keys().filter_map(|id| disk.log(*id));
        let producers = logs.map(|log| log.producers.producers().len() as i64).sum();
        let mut max_lag = 0;
        for fetcher in self.fetchers.values() {
            max_lag = fetcher.partitions.values().map(|state| state.reported_lag).fold(max_lag, i64::max);
        }
        let awaited_partitions = self.fetches.iter().map(|(_, parked)| self.awaited_by(parked).len() as i64).sum();

        let meters = &self.meters;
        let mut metrics = Vec::new();
        let mut add = |mbean, name, value| metrics.push(Metric { mbean, name, value });
        add(REPLICA_MANAGER, "UnderReplicatedPartitions", count_led(Broker::is_under_replicated));
        add(REPLICA_MANAGER, "UnderMinIsrPartitionCount", under_min_isr);
        add(REPLICA_MANAGER, "AtMinIsrPartitionCount", at_min_isr);
        add(REPLICA_MANAGER, "LeaderCount", count_led(|_, _, _| true));
        add(REPLICA_MANAGER, "PartitionCount", self.partitions.len() as i64);
        add(REPLICA_MANAGER, "ReassigningPartitions", reassigning);
        add(REPLICA_MANAGER, "IsrShrinksPerSec", meters.isr_shrinks.into());
        add(REPLICA_MANAGER, "IsrExpandsPerSec", meters.isr_expands.into());
        add(REPLICA_MANAGER, "FailedIsrUpdatesPerSec", meters.failed_isr_updates.into());
        add(REPLICA_MANAGER, "ProducerIdCount", producers);
        add(FETCHER_MANAGER, "MaxLag", max_lag);
        add(FETCHER_MANAGER, "FailedPartitionsCount", self.failed_partitions.len() as i64);
        add(PRODUCE_PURGATORY, "PurgatorySize", self.produces.size());
        add(FETCH_PURGATORY, "PurgatorySize", awaited_partitions);
        add(PRODUCE_EXPIRES, "ExpiresPerSec", meters.produce_expires.into());
        add(FOLLOWER_EXPIRES, "ExpiresPerSec", meters.follower_fetch_expires.into());
        add(CONSUMER_EXPIRES, "ExpiresPerSec", meters.consumer_fetch_expires.into());
        metrics
    }

    /// Whether the ISR is smaller than the assignment, not counting replicas that are being added.
    /// Source: Partition.isUnderReplicated.
    fn is_under_replicated(&self, partition: &Partition, leader: &Leader) -> bool {
        let registration = self.metadata.image.partitions.get(&partition.id);
        let adding = registration.map_or(0, |registration| registration.adding_replicas.len() as i32);
        leader.assigned_replicas() - adding > isr_size(leader)
    }

    /// Source: Partition.isReassigning.
    fn is_reassigning(&self, partition: &Partition) -> bool {
        let registration = self.metadata.image.partitions.get(&partition.id);
        registration.is_some_and(|registration| {
            !registration.adding_replicas.is_empty() || !registration.removing_replicas.is_empty()
        })
    }
}

fn isr_size(leader: &Leader) -> i32 {
    leader.isr_state.isr().len() as i32
}
