//! Read-only access to consumer groups, for a story's conditions, Kafka's tools, the invariants and the page.
//!
//! A *shard* is a coordinator's state for one partition of `__consumer_offsets`.

pub(crate) mod changes;
pub mod ground_truth;
pub(crate) mod settle;

use std::sync::Arc;

use replication::base::config::{ConsumerConfig, GroupProtocol, ProcessConfig};
use replication::base::coordinator::{CoordinatorType, OFFSETS_TOPIC};
use replication::base::group::{CommittedOffset, GroupState, MemberId};
use replication::base::id::{BrokerId, ClientId, NamedPartition, NodeId, TopicPartition};
use replication::base::map::Map;
use replication::base::set::Set;
use replication::broker::coordinator::Coordinators;
use replication::broker::group::GroupShard;
use replication::broker::group::store::{Group, GroupStore, Membership};
use replication::client::consumer::Consumer;
use replication::node::Node;

use crate::cluster::Cluster;

/// A group as its coordinator would describe it to a tool.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct GroupSummary {
    pub name: Arc<str>,
    /// Its partition of `__consumer_offsets`.
    pub partition: Option<TopicPartition>,
    /// The running broker that leads that partition.
    pub coordinator: Option<BrokerId>,
    /// The coordinator is still reading that partition.
    pub loading: bool,
    pub protocol: GroupProtocol,
    /// `None`: no coordinator knows the group now.
    pub state: Option<GroupState>,
    /// The generation, or the group epoch.
    pub epoch: i32,
    /// The group epoch for which the target assignment was computed. For a classic group, the generation.
    pub assignment_epoch: i32,
    pub members: Vec<MemberSummary>,
    /// Every consumer with this `group.id`, member or not.
    pub consumers: Vec<ClientId>,
    /// The offsets whose commits are replicated. Without a coordinator, these and the members are read from a replica's log.
    pub offsets: Map<NamedPartition, CommittedOffset>,
    /// Committed in transactions that have not ended.
    pub pending: Map<NamedPartition, CommittedOffset>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct MemberSummary {
    pub id: MemberId,
    /// During a rolling upgrade, it can differ from the group's.
    pub protocol: GroupProtocol,
    pub epoch: i32,
    pub assigned: Vec<NamedPartition>,
    /// The partitions that it will have once the rebalance is complete.
    pub target: Vec<NamedPartition>,
}

impl GroupSummary {
    pub fn owner(&self, partition: &NamedPartition) -> Option<&MemberSummary> {
        self.members.iter().find(|member| member.assigned.contains(partition))
    }
}

pub fn members_of(membership: &Membership) -> Vec<MemberSummary> {
    match membership {
        Membership::Classic(group) => Vec::from_iter(group.members.iter().map(|(id, member)| {
            // During a rebalance this is still the previous assignment. Source: ClassicGroupMember.describeNoMetadata.
            let assigned = Vec::from_iter(member.assignment.iter().cloned());
            MemberSummary {
                id: *id,
                protocol: GroupProtocol::Classic,
                epoch: group.generation,
                target: assigned.clone(),
                assigned,
            }
        })),
        Membership::Consumer(group) => Vec::from_iter(group.members.iter().map(|(id, member)| {
            MemberSummary {
                id: *id,
                protocol: match member.metadata.classic_session_timeout {
                    Some(_) => GroupProtocol::Classic,
                    None => GroupProtocol::Consumer,
                },
                epoch: member.current.epoch,
                // Includes the partitions that it is still revoking. Source:
                // ConsumerGroupMember.asConsumerGroupDescribeMember.
                assigned: Set::from_iter(member.current.assigned.keys().chain(member.current.revoking.keys()))
                    .into_iter()
                    .cloned()
                    .collect(),
                target: member.target.iter().flatten().cloned().collect(),
            }
        })),
    }
}

impl Cluster {
    /// All groups that a consumer is configured with or a coordinator knows, sorted by name.
    #[inline(never)]
    pub fn groups(&self) -> Vec<GroupSummary> {
        let shards = self.brokers().filter_map(|(id, _)| self.coordinators_of(id)).flat_map(|all| all.groups.values());
        let known = shards.flat_map(|shard| shard.latest.groups.keys().map(|name| &**name));
        let names: Set<&str> = self.group_consumers().map(|(_, name, _)| name).chain(known).collect();
        names.into_iter().filter_map(|name| self.group(name)).collect()
    }

    /// Describes a group from its coordinator, or from a replica's log while there is none or it is still loading.
    #[inline(never)]
    pub fn group(&self, name: &str) -> Option<GroupSummary> {
        let partition = self.group_partition(name);
        let coordinator = self.group_coordinator(name);
        let led = coordinator.and_then(|id| self.coordinators_of(id)?.led.get(&partition?));
        let loading = led.is_some_and(|led| !led.is_loaded);
        let from_log = partition.filter(|_| coordinator.is_none() || loading).and_then(|id| self.stored_groups(id));
        let shard = partition.and_then(|id| self.group_shard(id));
        let stored = from_log.as_ref().or(shard.map(|shard| &shard.committed)).and_then(|store| store.groups.get(name));
        // A classic group is written to the log only when a rebalance completes, so its current state is read from
        // memory.
        let classic = self.coordinated_group(name).filter(|group| matches!(group.membership, Membership::Classic(_)));
        let membership = stored.map(|stored| &classic.unwrap_or(stored).membership);
        let consumers = Vec::from_iter(self.group_consumers().filter(|(_, group, _)| *group == name));
        let (protocol, assignment_epoch) = match membership {
            Some(Membership::Classic(group)) => (GroupProtocol::Classic, group.generation),
            Some(Membership::Consumer(group)) => (GroupProtocol::Consumer, group.assignment_epoch),
            // Nothing is stored yet, so the protocol is the one in the first consumer's settings.
            None => (consumers.first()?.2.group_protocol, 0),
        };
        let offsets = stored.iter().flat_map(|group| &group.offsets);
        let pending = stored.iter().flat_map(|group| group.pending.values().flatten());
        Some(GroupSummary {
            name: name.into(),
            partition,
            coordinator,
            loading,
            protocol,
            state: membership.filter(|_| from_log.is_none()).map(Membership::state),
            epoch: membership.map_or(0, Membership::epoch),
            assignment_epoch,
            members: membership.map(members_of).unwrap_or_default(),
            consumers: consumers.iter().map(|(id, ..)| *id).collect(),
            offsets: offsets.map(|(name, stored)| (name.clone(), stored.committed)).collect(),
            pending: pending.map(|(name, stored)| (name.clone(), stored.committed)).collect(),
        })
    }

    /// The group's partition of `__consumer_offsets`, if that exists.
    pub fn group_partition(&self, name: &str) -> Option<TopicPartition> {
        let (_, broker) = self.brokers().next()?;
        let id =
            self.partition_named(OFFSETS_TOPIC, CoordinatorType::Group.partition_for(name, broker.config.broker()))?;
        self.registration(id).map(|_| id)
    }

    pub fn group_coordinator(&self, name: &str) -> Option<BrokerId> {
        self.group_leader(self.group_partition(name)?)
    }

    /// The leader in the metadata, if it acts as leader. It may still be in an earlier epoch.
    fn group_leader(&self, id: TopicPartition) -> Option<BrokerId> {
        let leader = self.registration(id)?.leader?;
        self.replica(leader, id)?.leader.filter(|believed| *believed == leader)
    }

    /// The group in its coordinator's memory, including changes that are not replicated yet.
    pub fn coordinated_group(&self, name: &str) -> Option<&Group> {
        self.group_shard(self.group_partition(name)?)?.latest.groups.get(name)
    }

    pub fn group_shard(&self, id: TopicPartition) -> Option<&GroupShard> {
        self.coordinators_of(self.group_leader(id)?)?.groups.get(&id).map(Arc::as_ref)
    }

    fn coordinators_of(&self, broker: BrokerId) -> Option<&Coordinators> {
        match self.node(NodeId::Broker(broker))? {
            Node::Broker(broker) => broker.coordinators.as_deref(),
            _ => None,
        }
    }

    /// The groups in the shortest log among the ISR and ELR, which survive any clean election.
    fn stored_groups(&self, id: TopicPartition) -> Option<GroupStore> {
        let record = self.registration(id)?;
        let logs = record.isr.iter().chain(&record.elr).filter_map(|broker| self.log(*broker, id));
        logs.min_by_key(|log| log.log_end_offset()).map(|log| GroupStore::of_log(log, log.log_end_offset()))
    }

    /// Consumers that have a `group.id`, running or not, each with that id.
    pub fn group_consumers(&self) -> impl Iterator<Item = (ClientId, &str, &ConsumerConfig)> {
        self.slots.iter().filter_map(|(id, slot)| match &slot.config.process {
            ProcessConfig::Consumer(config) => Some((id.client()?, config.group_id.as_deref()?, config)),
            _ => None,
        })
    }

    /// The running consumer that has this member id.
    pub fn group_member(&self, id: MemberId) -> Option<&Consumer> {
        self.consumer(id.client).filter(|consumer| consumer.group().is_some_and(|group| group.member == Some(id)))
    }
}
