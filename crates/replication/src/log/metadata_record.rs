//! Records of the cluster metadata log, and the partition registration they build.
//!
//! Source: metadata/src/main/resources/common/metadata/*.json; PartitionRegistration.

use std::sync::Arc;

use crate::base::config::ConfigResource;
use crate::base::epoch::{BrokerEpoch, LeaderEpoch, PartitionEpoch};
use crate::base::id::{BrokerId, ControllerId, DirectoryId, IncarnationId, TopicId, TopicPartition};
use crate::base::raft::Voter;
use crate::base::set::Set;

/// `Recovering` from an unclean election until the new leader reports that it has recovered.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum LeaderRecoveryState {
    Recovered,
    Recovering,
}

/// What the controller knows of one partition.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct PartitionRegistration {
    /// The assignment; the first is the preferred leader.
    pub replicas: Vec<BrokerId>,
    pub removing_replicas: Vec<BrokerId>,
    pub adding_replicas: Vec<BrokerId>,
    pub isr: Vec<BrokerId>,
    /// Eligible leader replicas: left the ISR below min ISR, so they hold everything committed (KIP-966).
    pub elr: Vec<BrokerId>,
    /// Despite Kafka's name, only the last leader, kept while the partition has none. It may be elected again when ISR
    /// and ELR are empty.
    pub last_known_elr: Vec<BrokerId>,
    /// The replicas in a directory that is not among their broker's online ones. Kafka works this out when it needs it;
    /// here `quorum/directories.rs` keeps it up to date.
    pub in_lost_directory: Vec<BrokerId>,
    pub leader: Option<BrokerId>,
    pub leader_epoch: LeaderEpoch,
    pub partition_epoch: PartitionEpoch,
    pub leader_recovery_state: LeaderRecoveryState,
}

/// The fields of a partition that one record changes; `None` leaves a field alone.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct PartitionChange {
    pub isr: Option<Vec<BrokerId>>,
    /// `Some(None)` writes "no leader". Any leader written raises the leader epoch.
    pub leader: Option<Option<BrokerId>>,
    pub replicas: Option<Vec<BrokerId>>,
    pub removing_replicas: Option<Vec<BrokerId>>,
    pub adding_replicas: Option<Vec<BrokerId>>,
    pub elr: Option<Vec<BrokerId>>,
    pub last_known_elr: Option<Vec<BrokerId>>,
    pub leader_recovery_state: Option<LeaderRecoveryState>,
    /// This broker's replica is now in that directory.
    pub directory: Option<(BrokerId, DirectoryId)>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum MetadataRecord {
    /// A broker registered; it begins fenced.
    RegisterBroker {
        broker: BrokerId,
        incarnation: IncarnationId,
        broker_epoch: BrokerEpoch,
        rack: Option<Arc<str>>,
        /// Its online log directories.
        directories: Vec<DirectoryId>,
        fenced: bool,
        in_controlled_shutdown: bool,
    },
    UnregisterBroker {
        broker: BrokerId,
        broker_epoch: BrokerEpoch,
    },
    BrokerRegistrationChange {
        broker: BrokerId,
        broker_epoch: BrokerEpoch,
        fenced: Option<bool>,
        in_controlled_shutdown: Option<bool>,
    },
    /// A log directory has failed, and these are left. In Kafka it is a BrokerRegistrationChangeRecord too.
    BrokerDirectories {
        broker: BrokerId,
        online: Vec<DirectoryId>,
    },
    Topic {
        topic: TopicId,
        name: Arc<str>,
    },
    Partition {
        partition: TopicPartition,
        registration: PartitionRegistration,
    },
    PartitionChange {
        partition: TopicPartition,
        change: PartitionChange,
    },
    RemoveTopic {
        topic: TopicId,
    },
    /// `value: None` removes the setting.
    Config {
        resource: ConfigResource,
        name: Arc<str>,
        value: Option<Arc<str>>,
    },
    /// A broker was given a block of producer ids. The next block starts at `next_producer_id`.
    ProducerIds {
        broker: BrokerId,
        broker_epoch: BrokerEpoch,
        next_producer_id: i64,
    },
    /// Empties the ELR of one topic, or of all; raises the epoch of each partition that this changes.
    ClearElr {
        topic: Option<Arc<str>>,
    },
    /// `metadata.version`, `eligible.leader.replicas.version`, …
    FeatureLevel {
        name: Arc<str>,
        level: i16,
    },
    /// Keeps the log of a quorum moving while nothing changes (KIP-835).
    NoOp,
    /// The first record of each epoch of a quorum.
    LeaderChange {
        leader: ControllerId,
    },
    /// The voter set of a dynamic quorum from here on.
    Voters {
        voters: Arc<[Voter]>,
    },
}

impl PartitionChange {
    /// Whether Kafka counts this as an unclean election. One that follows another before the partition has recovered
    /// does not count again. Source: PartitionRegistration.electionWasUnclean.
    pub fn begins_recovery(&self) -> bool {
        self.leader_recovery_state == Some(LeaderRecoveryState::Recovering)
    }
}

impl PartitionRegistration {
    /// The partition after this change. Source: PartitionRegistration.merge.
    pub fn merge(&self, change: &PartitionChange) -> PartitionRegistration {
        let mut merged = self.clone();
        let set = |field: &mut Vec<BrokerId>, new: &Option<Vec<BrokerId>>| {
            if let Some(new) = new {
                field.clone_from(new);
            }
        };
        set(&mut merged.isr, &change.isr);
        set(&mut merged.replicas, &change.replicas);
        set(&mut merged.removing_replicas, &change.removing_replicas);
        set(&mut merged.adding_replicas, &change.adding_replicas);
        set(&mut merged.elr, &change.elr);
        set(&mut merged.last_known_elr, &change.last_known_elr);
        merged.in_lost_directory.retain(|id| merged.replicas.contains(id));
        if let Some(leader) = change.leader {
            merged.leader = leader;
            merged.leader_epoch = self.leader_epoch.next();
        }
        if let Some(state) = change.leader_recovery_state {
            merged.leader_recovery_state = state;
        }
        merged.partition_epoch = self.partition_epoch.next();
        merged
    }

    /// Whether the leader of `new` may lack committed records. It has them all if it was in the ISR or ELR, or if the
    /// old leader proposed it for the ISR with the very change that completes a reassignment.
    pub fn elects_uncleanly(&self, new: &PartitionRegistration) -> bool {
        let completes_reassignment = self.leader.is_some()
            && self.replicas != new.replicas
            && self.adding_replicas.iter().all(|added| new.isr.contains(added))
            && new.leader_recovery_state == LeaderRecoveryState::Recovered;
        !completes_reassignment
            && new.leader.is_some_and(|leader| !self.isr.contains(&leader) && !self.elr.contains(&leader))
    }

    pub fn isr_set(&self) -> Set<BrokerId> {
        self.isr.iter().copied().collect()
    }

    pub fn preferred_leader(&self) -> Option<BrokerId> {
        self.replicas.first().copied()
    }
}
