//! Read-only access to the state of processes, for the simulation's own records, the invariants and the page.
//!
//! These functions return what a broker believes or what the controller has recorded, and decide nothing. Decisions and
//! their reasons are in the replication crate.

use replication::base::config::ProcessConfig;
use replication::base::epoch::{BrokerEpoch, LeaderEpoch, PartitionEpoch};
use replication::base::id::{BrokerId, ClientId, ControllerId, NodeId, TopicPartition};
use replication::base::metric::Metric;
use replication::base::offset::Offset;
use replication::base::set::Set;
use replication::broker::Broker;
use replication::broker::fetcher::Fetcher;
use replication::broker::lifecycle::BrokerState;
use replication::client::consumer::Consumer;
use replication::log::disk::Disk;
use replication::log::log::Log;
use replication::log::metadata_record::PartitionRegistration;
use replication::message::fetch::{FetchPartition, FetchRequest};
use replication::message::fetch_session::FetchSessionHandler;
use replication::message::{Connection, Purpose};
use replication::node::Node;
use replication::partition::{self, Partition};
use replication::quorum::image::MetadataImage;

use crate::cluster::{Cluster, Slot};

/// The role of a replica according to its own broker.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Role {
    Leader,
    Follower,
    /// The broker knows of no leader.
    Offline,
}

/// The state of a replica in its broker's memory.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Replica {
    pub role: Role,
    /// The broker that it follows, or itself as leader.
    pub leader: Option<BrokerId>,
    pub leader_epoch: LeaderEpoch,
    pub partition_epoch: PartitionEpoch,
    pub log_start_offset: Offset,
    pub high_watermark: Offset,
    pub log_end_offset: Offset,
}

/// The state that only a leader has.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LeaderState {
    /// The ISR that the controller last confirmed.
    pub isr: Set<BrokerId>,
    /// The union of the confirmed and the proposed ISR.
    pub maximal_isr: Set<BrokerId>,
    /// The ISR in an AlterPartition request that is still pending.
    pub proposed_isr: Option<Set<BrokerId>>,
    /// Members that the proposal names without a broker epoch.
    pub proposed_without_epoch: Set<BrokerId>,
    /// The effective `min.insync.replicas` in the leader's own metadata.
    pub min_isr: i32,
    pub under_min_isr: bool,
    pub epoch_start_offset: Offset,
    pub followers: Vec<FollowerState>,
}

impl LeaderState {
    pub fn follower(&self, broker: BrokerId) -> Option<&FollowerState> {
        self.followers.iter().find(|follower| follower.broker == broker)
    }
}

/// A follower as its leader knows it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct FollowerState {
    pub broker: BrokerId,
    /// -1 before its first fetch in this epoch.
    pub log_end_offset: Offset,
    /// The broker epoch in its last fetch, if that had one.
    pub broker_epoch: Option<BrokerEpoch>,
}

/// `None` unless the node is a broker that hosts the replica.
pub fn replica_of(node: &Node, disk: &Disk, partition: TopicPartition) -> Option<Replica> {
    let Node::Broker(broker) = node else { return None };
    Some(replica_in(broker.partitions.get(&partition)?, disk.log(partition)?))
}

pub(crate) fn replica_in(hosted: &Partition, log: &Log) -> Replica {
    Replica {
        role: match &hosted.role {
            partition::Role::Leader(_) => Role::Leader,
            partition::Role::Follower(follower) if follower.leader.is_some() => Role::Follower,
            partition::Role::Follower(_) => Role::Offline,
        },
        leader: hosted.leader(),
        leader_epoch: hosted.leader_epoch,
        partition_epoch: hosted.partition_epoch,
        log_start_offset: log.log_start_offset(),
        high_watermark: hosted.high_watermark,
        log_end_offset: log.log_end_offset(),
    }
}

/// `None` unless the node leads the partition.
pub fn leading_of(node: &Node, partition: TopicPartition) -> Option<LeaderState> {
    let Node::Broker(broker) = node else { return None };
    leading_in(broker.partitions.get(&partition)?)
}

pub(crate) fn leading_in(hosted: &Partition) -> Option<LeaderState> {
    let leader = hosted.as_leader()?;
    let follower = |replica: &partition::replica::Replica| FollowerState {
        broker: replica.broker,
        log_end_offset: replica.log_end_offset,
        broker_epoch: replica.broker_epoch.filter(|epoch| *epoch != BrokerEpoch::UNKNOWN),
    };
    let (mut proposed, mut proposed_without_epoch) = (Set::new(), Set::new());
    for &(broker, epoch) in leader.isr_state.sent().map_or(&[][..], |sent| &sent.new_isr) {
        proposed.insert(broker);
        if epoch == BrokerEpoch::UNKNOWN {
            proposed_without_epoch.insert(broker);
        }
    }
    Some(LeaderState {
        isr: leader.isr_state.isr().clone(),
        maximal_isr: leader.isr_state.maximal_isr(),
        proposed_isr: leader.isr_state.sent().map(|_| proposed),
        proposed_without_epoch,
        min_isr: hosted.effective_min_insync_replicas(leader),
        under_min_isr: hosted.is_under_min_isr(leader),
        epoch_start_offset: leader.epoch_start_offset,
        followers: leader.remote_replicas.iter().map(follower).collect(),
    })
}

/// Whether the node leads the partition and has a pending ISR proposal.
pub fn proposes(node: &Node, partition: TopicPartition) -> bool {
    let Node::Broker(broker) = node else { return false };
    let leader = broker.partitions.get(&partition).and_then(|hosted| hosted.as_leader());
    leader.is_some_and(|leader| leader.isr_state.sent().is_some())
}

/// The brokers from which this node fetches the partition.
pub fn fetches_from(node: &Node, partition: TopicPartition) -> Vec<BrokerId> {
    let Node::Broker(broker) = node else { return Vec::new() };
    let fetches_partition = |fetcher: &Fetcher| fetcher.state(partition).is_some();
    broker.fetchers.iter().filter(|(_, fetcher)| fetches_partition(fetcher)).map(|(source, _)| *source).collect()
}

/// Whether a broker process considers itself running, that is registered, caught up and unfenced.
pub fn is_running(node: &Node) -> bool {
    matches!(node, Node::Broker(broker) if broker.lifecycle.state == BrokerState::Running)
}

/// Whether a broker's port is open. With a quorum, a restarted broker holds its old roles before that, and serves nobody.
pub fn accepts_requests(node: &Node) -> bool {
    matches!(node, Node::Broker(broker) if broker.lifecycle.accepts_requests)
}

/// The metadata that a process has applied: the controller's own, or a broker's copy.
pub fn image_of(node: &Node) -> Option<&MetadataImage> {
    match node {
        Node::Controller(controller) => Some(controller.image()),
        Node::Broker(broker) => Some(&broker.metadata.image),
        Node::Producer(_) | Node::Consumer(_) | Node::Admin(_) => None,
    }
}

impl Slot {
    /// What the process reports to JMX; nothing while it is down.
    pub fn metrics(&self) -> Vec<Metric> {
        match self.node() {
            Some(Node::Broker(broker)) => broker.metrics(&self.disk),
            Some(Node::Controller(controller)) => controller.metrics(),
            _ => Vec::new(),
        }
    }

    /// The process, if it is up, paused or not.
    pub fn node(&self) -> Option<&Node> {
        self.process.as_deref()
    }
}

impl Cluster {
    pub fn slot(&self, id: NodeId) -> Option<&Slot> {
        self.slots.get(&id).map(AsRef::as_ref)
    }

    /// The process, if it is up.
    pub fn node(&self, id: NodeId) -> Option<&Node> {
        self.slots.get(&id)?.node()
    }

    pub(crate) fn broker(&self, id: BrokerId) -> Option<&Broker> {
        match self.node(NodeId::Broker(id))? {
            Node::Broker(broker) => Some(broker),
            _ => None,
        }
    }

    pub fn consumer(&self, id: ClientId) -> Option<&Consumer> {
        match self.node(NodeId::Client(id))? {
            Node::Consumer(consumer) => Some(consumer),
            _ => None,
        }
    }

    /// Whether a consumer has a `group.id`, or a broker coordinates a group.
    pub fn has_groups(&self) -> bool {
        self.slots.values().any(|slot| match (&slot.config.process, slot.node()) {
            (ProcessConfig::Consumer(config), _) => config.group_id.is_some(),
            (_, Some(Node::Broker(broker))) => broker.coordinators.as_ref().is_some_and(|all| !all.groups.is_empty()),
            _ => false,
        })
    }

    /// `None` while the broker is down.
    pub fn replica(&self, broker: BrokerId, partition: TopicPartition) -> Option<Replica> {
        let slot = self.slots.get(&NodeId::Broker(broker))?;
        replica_of(slot.node()?, &slot.disk, partition)
    }

    /// `None` unless the broker is up and believes that it leads the partition.
    pub fn leading(&self, broker: BrokerId, partition: TopicPartition) -> Option<LeaderState> {
        leading_of(self.node(NodeId::Broker(broker))?, partition)
    }

    /// Whether the leader's fetch session counts its current high watermark and log start as sent, and no response is
    /// in flight. A follower that discarded that response gets them again only when they change or records arrive.
    pub fn session_omits_watermarks(&self, leader: BrokerId, follower: BrokerId, partition: TopicPartition) -> bool {
        let connection =
            Connection { from: NodeId::Broker(follower), to: NodeId::Broker(leader), purpose: Purpose::Fetch };
        let (Some(Node::Broker(process)), Some(replica)) = (self.node(connection.to), self.replica(leader, partition))
        else {
            return false;
        };
        let session = self.fetch_session(connection).and_then(|handler| process.fetch_sessions.get(handler.id()?));
        let last_sent_offsets = session.and_then(|session| session.partitions.get(&partition)?.last_sent);
        let is_on_its_way =
            self.network.find(connection).is_some_and(|link| !self.network.link(link).responses.packets.is_empty());
        last_sent_offsets == Some((replica.high_watermark, replica.log_start_offset)) && !is_on_its_way
    }

    /// The fetch session of the follower or consumer on this connection.
    pub fn fetch_session(&self, connection: Connection) -> Option<&FetchSessionHandler> {
        let source = connection.to.broker()?;
        match self.node(connection.from)? {
            Node::Broker(follower) => Some(&follower.fetchers.get(&source)?.session),
            Node::Consumer(consumer) => consumer.fetch_session(source),
            _ => None,
        }
    }

    /// All partitions that a Fetch in flight reads, including those that an incremental request omits.
    pub fn fetched_partitions(&self, connection: Connection, fetch: &FetchRequest) -> Vec<FetchPartition> {
        match self.fetch_session(connection) {
            Some(session) if session.id() == Some(fetch.session.id) => session.partitions().values().copied().collect(),
            _ => fetch.partitions.clone(),
        }
    }

    /// A replica's log on disk, whether or not its broker is up.
    pub fn log(&self, broker: BrokerId, partition: TopicPartition) -> Option<&Log> {
        self.slots.get(&NodeId::Broker(broker))?.disk.log(partition)
    }

    /// The latest committed metadata, even while the controller is down. `None` before a controller was added.
    pub fn metadata(&self) -> Option<&MetadataImage> {
        self.running_controllers_image().or(self.last_metadata.as_deref())
    }

    /// Whether the single controller is up (paused or not), or a majority of the quorum can communicate.
    pub fn controller_is_up(&self) -> bool {
        if self.quorum.is_some() { self.has_majority() } else { self.running_controllers_image().is_some() }
    }

    pub fn controllers(&self) -> impl Iterator<Item = ControllerId> {
        // Controllers sort before all other nodes.
        self.slots.keys().map_while(|id| id.controller())
    }

    /// The single controller, or the latest leader of the quorum, whether or not it is up.
    pub fn deciding_controller(&self) -> Option<ControllerId> {
        let leader = self.quorum.as_ref().and_then(|quorum| quorum.leaders.last());
        leader.map(|(_, id)| *id).or_else(|| self.controllers().next())
    }

    /// The end of the committed metadata, not counting NoOp records at its end; -1 before there is a controller.
    pub fn metadata_changed_at(&self) -> i64 {
        match &self.quorum {
            Some(quorum) => quorum.committed.idle_from,
            None => self.metadata().map_or(-1, |image| image.end_offset),
        }
    }

    /// The metadata of the single controller while it is up; `None` with a quorum.
    fn running_controllers_image(&self) -> Option<&MetadataImage> {
        if self.quorum.is_some() {
            return None;
        }
        let controllers = self.slots.iter().filter(|(id, _)| matches!(id, NodeId::Controller(_)));
        controllers.filter_map(|(_, slot)| slot.node()).find_map(image_of)
    }

    /// A partition's replicas, ISR, leader and epochs in the controller's metadata.
    pub fn registration(&self, partition: TopicPartition) -> Option<&PartitionRegistration> {
        self.metadata()?.partitions.get(&partition).map(AsRef::as_ref)
    }

    /// All partitions in the metadata.
    pub fn partitions(&self) -> Vec<TopicPartition> {
        self.metadata().map_or(Vec::new(), |image| image.partitions.keys().copied().collect())
    }

    /// Every replica of a partition that a running process holds.
    pub fn replicas(&self, partition: TopicPartition) -> Vec<(BrokerId, Replica)> {
        let mut replicas = Vec::new();
        for (broker, _) in self.brokers() {
            if let Some(replica) = self.replica(broker, partition) {
                replicas.push((broker, replica));
            }
        }
        replicas
    }

    /// Every log of a partition, whether or not its process is up.
    pub fn logs(&self, partition: TopicPartition) -> Vec<(BrokerId, &Log)> {
        let mut logs = Vec::new();
        for (broker, slot) in self.brokers() {
            if let Some(log) = slot.disk.log(partition) {
                logs.push((broker, log));
            }
        }
        logs
    }

    /// The leader in the metadata, if it has taken up that epoch and accepts requests.
    pub fn acting_leader(&self, partition: TopicPartition) -> Option<(BrokerId, Replica)> {
        let registration = self.registration(partition)?;
        let broker = registration.leader?;
        let replica = self.replica(broker, partition)?;
        let acts = replica.role == Role::Leader && replica.leader_epoch == registration.leader_epoch;
        (acts && self.node(NodeId::Broker(broker)).is_some_and(accepts_requests)).then_some((broker, replica))
    }

    /// The acting leader and its log.
    pub fn leaders_log(&self, partition: TopicPartition) -> Option<(BrokerId, &Log)> {
        let (leader, _) = self.acting_leader(partition)?;
        Some((leader, self.log(leader, partition)?))
    }

    /// A broker's `broker.rack`.
    pub fn rack_of(&self, broker: BrokerId) -> Option<&str> {
        self.slot(NodeId::Broker(broker))?.config.broker().rack.as_deref()
    }

    pub fn brokers_in_rack(&self, rack: &str) -> Vec<BrokerId> {
        self.brokers().map(|(broker, _)| broker).filter(|broker| self.rack_of(*broker) == Some(rack)).collect()
    }

    /// Whether any producer has a `transactional.id`.
    pub fn uses_transactions(&self) -> bool {
        self.slots.values().any(
            |slot| matches!(&slot.config.process, ProcessConfig::Producer(config) if config.transactional_id.is_some()),
        )
    }

    pub fn partition_named(&self, topic: &str, partition: i32) -> Option<TopicPartition> {
        let id = self.metadata()?.topic_ids.get(topic)?;
        Some(TopicPartition::new(*id, partition))
    }
}
