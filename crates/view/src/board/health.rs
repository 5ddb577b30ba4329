//! A partition's health: under-replicated, under min ISR or offline.
//!
//! Kafka computes this on the leader; here it comes from the controller's metadata. Replicas that a reassignment is
//! adding do not count, and `min.insync.replicas` is capped at the number of replicas.
//!
//! Source: Partition.isUnderReplicated, isUnderMinIsr, effectiveMinIsr; OngoingReassignmentState.replicationFactor.

use replication::base::config::TopicConfig;
use replication::base::id::TopicPartition;
use replication::base::version::KafkaVersion;
use replication::log::metadata_record::PartitionRegistration;
use simulation::cluster::Cluster;

/// Ordered from best to worst.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Debug)]
pub enum Health {
    Healthy,
    UnderReplicated,
    UnderMinIsr,
    NoLeader,
}

impl Health {
    pub fn of(record: &PartitionRegistration, config: &TopicConfig, version: KafkaVersion) -> Health {
        if record.leader.is_none() {
            Health::NoLeader
        } else if is_under_min_isr(record, config, version) {
            Health::UnderMinIsr
        } else if is_under_replicated(record) {
            Health::UnderReplicated
        } else {
            Health::Healthy
        }
    }
}

pub fn is_under_replicated(record: &PartitionRegistration) -> bool {
    record.isr.len() + record.adding_replicas.len() < record.replicas.len()
}

pub fn effective_min_insync_replicas(
    record: &PartitionRegistration,
    config: &TopicConfig,
    version: KafkaVersion,
) -> i32 {
    version.effective_min_isr(config.min_insync_replicas, record.replicas.len() as i32)
}

/// How many in-sync replicas a partition's leader needs. Unlike the controller's own minimum, Kafka 3.6 doesn't cap it.
pub fn min_isr(cluster: &Cluster, id: TopicPartition) -> Option<i32> {
    let config = cluster.metadata()?.topic_config(id.topic);
    Some(effective_min_insync_replicas(cluster.registration(id)?, &config, cluster.rules.version))
}

pub fn is_under_min_isr(record: &PartitionRegistration, config: &TopicConfig, version: KafkaVersion) -> bool {
    (record.isr.len() as i32) < effective_min_insync_replicas(record, config, version)
}

#[cfg(test)]
mod tests {
    use replication::base::epoch::{LeaderEpoch, PartitionEpoch};
    use replication::base::id::BrokerId;
    use replication::log::metadata_record::LeaderRecoveryState;

    use super::*;

    fn record(replicas: &[i32], adding: &[i32], isr: &[i32]) -> PartitionRegistration {
        let brokers = |ids: &[i32]| ids.iter().copied().map(BrokerId).collect::<Vec<_>>();
        PartitionRegistration {
            replicas: brokers(replicas),
            removing_replicas: Vec::new(),
            adding_replicas: brokers(adding),
            isr: brokers(isr),
            elr: Vec::new(),
            in_lost_directory: Vec::new(),
            last_known_elr: Vec::new(),
            leader: isr.first().copied().map(BrokerId),
            leader_epoch: LeaderEpoch(0),
            partition_epoch: PartitionEpoch(0),
            leader_recovery_state: LeaderRecoveryState::Recovered,
        }
    }

    /// (replicas, of these being added, ISR, min.insync.replicas) → (under-replicated, under min ISR)
    #[test]
    fn replicas_being_added_do_not_make_a_partition_under_replicated() {
        for (replicas, adding, isr, min, expected) in [
            (&[1, 2, 3][..], &[][..], &[1, 2, 3][..], 2, (false, false)),
            (&[1, 2, 3], &[], &[1, 2], 2, (true, false)),
            (&[1, 2, 3], &[], &[1], 2, (true, true)),
            (&[1], &[], &[1], 2, (false, false)),
            (&[1, 2], &[], &[1], 3, (true, true)),
            (&[1, 2], &[], &[1, 2], 3, (false, false)),
            (&[1, 2, 3, 4], &[4], &[1, 2, 3], 2, (false, false)),
            (&[1, 2, 3, 4], &[4], &[1, 2], 2, (true, false)),
            (&[1, 2, 3], &[], &[], 1, (true, true)),
        ] {
            let record = record(replicas, adding, isr);
            let config = TopicConfig { min_insync_replicas: min, ..TopicConfig::default() };
            let found = (is_under_replicated(&record), is_under_min_isr(&record, &config, KafkaVersion::default()));
            assert_eq!(found, expected, "{replicas:?} adding {adding:?}, ISR {isr:?}, min {min}");
        }
    }
}
