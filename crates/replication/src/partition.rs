//! One replica of one partition on one broker, and what it does as leader or as follower.
//!
//! A partition is told its role by metadata (`role.rs`). As leader it appends (`append.rs`), serves reads (`read.rs`),
//! remembers its followers (`replica.rs`), proposes ISR changes (`isr.rs`) and moves the high watermark
//! (`high_watermark.rs`). As follower it appends what it fetched and truncates what its leader does not have
//! (`truncation.rs`). The log itself lies on the broker's disk and is passed in.
//!
//! Source: Partition.

pub mod append;
pub mod high_watermark;
pub mod isr;
pub mod preferred_replica;
pub mod read;
pub mod replica;
pub mod role;
pub mod truncation;

use std::sync::Arc;

use crate::base::config::{NodeConfig, TopicConfig};
use crate::base::epoch::{BrokerEpoch, LeaderEpoch, PartitionEpoch};
use crate::base::id::{BrokerId, TopicPartition};
use crate::base::map::Map;
use crate::base::offset::Offset;
use crate::base::time::SimTime;
use crate::base::version::KafkaVersion;
use crate::base::why::Why;
use crate::message::broker_lifecycle::BrokerRegistration;
use crate::message::metadata::CurrentLeader;
use isr::IsrState;
use replica::Replica;

/// The in-memory state of one hosted replica. After a restart the high watermark comes from its last checkpoint.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Partition {
    pub id: TopicPartition,
    /// The broker that hosts this replica.
    pub local: BrokerId,
    pub role: Role,
    /// Undefined until metadata gives the first role.
    pub leader_epoch: LeaderEpoch,
    /// -1 until metadata gives the first role.
    pub partition_epoch: PartitionEpoch,
    /// Everything below is committed, as far as this replica knows.
    /// `log_start_offset <= high_watermark <= log_end_offset`.
    pub high_watermark: Offset,
    /// The topic's settings. Within one metadata update, they are applied after the role changes.
    pub topic_config: Arc<TopicConfig>,
    /// The version that the broker runs.
    pub version: KafkaVersion,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Role {
    Leader(Leader),
    Follower(Follower),
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Leader {
    /// Where the log ended when this leader epoch began.
    pub epoch_start_offset: Offset,
    pub isr_state: IsrState,
    /// The other assigned replicas, by ascending broker id.
    pub remote_replicas: Vec<Replica>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Follower {
    /// `None`: nobody leads the partition.
    pub leader: Option<BrokerId>,
}

/// The broker's state that a partition's rules read: the time, the configuration and the registered brokers.
#[derive(Clone, Copy, Debug)]
pub struct PartitionContext<'a> {
    pub at: SimTime,
    pub config: &'a NodeConfig,
    pub brokers: &'a Map<BrokerId, BrokerRegistration>,
    /// The local broker's epoch; unknown before it is registered.
    pub broker_epoch: BrokerEpoch,
}

impl PartitionContext<'_> {
    /// A broker's epoch, if it is registered and not fenced. Source: KRaftMetadataCache.getAliveBrokerEpoch.
    fn alive_broker_epoch(&self, broker: BrokerId) -> Option<BrokerEpoch> {
        self.brokers
            .get(&broker)
            .filter(|registration| !registration.fenced)
            .map(|registration| registration.broker_epoch)
    }
}

impl Leader {
    pub fn replica(&self, broker: BrokerId) -> Option<&Replica> {
        self.remote_replicas.iter().find(|replica| replica.broker == broker)
    }

    fn replica_mut(&mut self, broker: BrokerId) -> Option<&mut Replica> {
        self.remote_replicas.iter_mut().find(|replica| replica.broker == broker)
    }

    /// Number of assigned replicas, those being added included.
    pub fn assigned_replicas(&self) -> i32 {
        self.remote_replicas.len() as i32 + 1
    }
}

impl Partition {
    /// A replica that has not been told its role yet. `checkpointed` is its high watermark as last written to disk.
    /// Source: Partition.createLog.
    pub fn new(
        id: TopicPartition,
        local: BrokerId,
        checkpointed: Offset,
        log: &crate::log::log::Log,
        topic_config: Arc<TopicConfig>,
        version: KafkaVersion,
    ) -> Self {
        Partition {
            id,
            local,
            role: Role::Follower(Follower { leader: None }),
            leader_epoch: LeaderEpoch::UNDEFINED,
            partition_epoch: PartitionEpoch(-1),
            high_watermark: checkpointed.clamp(log.log_start_offset(), log.log_end_offset()),
            topic_config,
            version,
        }
    }

    pub fn as_leader(&self) -> Option<&Leader> {
        match &self.role {
            Role::Leader(leader) => Some(leader),
            Role::Follower(_) => None,
        }
    }

    /// The leader according to this replica's metadata.
    pub fn leader(&self) -> Option<BrokerId> {
        match &self.role {
            Role::Leader(_) => Some(self.local),
            Role::Follower(follower) => follower.leader,
        }
    }

    pub fn current_leader(&self) -> CurrentLeader {
        CurrentLeader { leader: self.leader(), leader_epoch: self.leader_epoch }
    }

    /// `min(min.insync.replicas, assigned replicas)`, except in 3.6. Source: Partition.effectiveMinIsr.
    pub fn effective_min_insync_replicas(&self, leader: &Leader) -> i32 {
        self.version.effective_min_isr(self.topic_config.min_insync_replicas, leader.assigned_replicas())
    }

    /// Judged by the ISR that the controller last confirmed, not by a proposed one. Source: Partition.isUnderMinIsr.
    pub fn is_under_min_isr(&self, leader: &Leader) -> bool {
        (leader.isr_state.isr().len() as i32) < self.effective_min_insync_replicas(leader)
    }

    /// The limit for read_committed consumers: the first offset of the earliest transaction that is open or whose
    /// marker is not yet committed, and at most the high watermark.
    /// Source: UnifiedLog.lastStableOffset, maybeIncrementFirstUnstableOffset.
    pub fn last_stable_offset(&self, log: &crate::log::log::Log) -> Offset {
        if !log.producers.has_transactions() {
            return self.high_watermark;
        }
        match log.producers.first_unstable_offset(self.high_watermark) {
            Some(unstable) => unstable.max(log.log_start_offset()).min(self.high_watermark),
            None => self.high_watermark,
        }
    }

    fn not_leader(&self) -> Why {
        Why::NotLeader {
            partition: self.id,
            broker: self.local,
            leader: self.leader(),
            leader_epoch: self.leader_epoch,
        }
    }
}
