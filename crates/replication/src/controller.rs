//! The active controller. It manages broker registrations and sessions, leaders and ISRs, topics and settings.
//!
//! It turns requests and timers into records of the metadata log, applies them at once to its image (the cluster state
//! that the log describes), and responds. Decisions are pure functions of the image; this file writes their records and
//! routes requests. Brokers fetch the log asynchronously (`metadata_fetch.rs`), so their images lag behind this one.
//!
//! Simplified: the single controller that a story has by default commits what it writes at once, and is active as soon
//! as it starts. As a member of a quorum (`raft/`) it does neither.
//!
//! Source: QuorumController, ReplicationControlManager, ClusterControlManager, ControllerApis.

mod alter_partition;
mod alter_reassignment;
mod bootstrap;
mod broker_heartbeat;
mod config_control;
mod create_partitions;
mod directory;
mod election;
mod election_schedule;
pub mod election_trial;
mod fencing;
#[cfg(test)]
mod harness;
mod metadata_fetch;
pub mod metrics;
pub mod partition_change;
pub mod placement;
mod producer_ids;
pub mod raft;
pub mod reassignment;
mod registration;
mod session;
mod topic_creation;
mod topic_deletion;
mod unregister;

use std::sync::Arc;

use crate::base::config::{ControllerConfig, NodeConfig};
use crate::base::id::{BrokerId, ControllerId, TopicId, TopicPartition};
use crate::base::map::Map;
use crate::base::rule::Rules;
use crate::base::time::SimTime;
use crate::base::timer::Timer;
use crate::base::why::Why;
use crate::input::Input;
use crate::log::disk::Disk;
use crate::log::metadata_record::MetadataRecord;
use crate::message::api_versions::ApiVersionsResponse;
use crate::message::{Body, Envelope, Request, Response};
use crate::outbox::Outbox;
use crate::quorum::image::MetadataImage;

use self::election_schedule::ElectionCheck;
pub use broker_heartbeat::{BrokerControlState, BrokerHeartbeatState};
pub use election::why_leader;
use metadata_fetch::ParkedMetadataFetch;
use partition_change::BuildResult;
use placement::Random;
pub use session::BrokerHeartbeatTracker;

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Controller {
    id: ControllerId,
    /// All records written so far, applied.
    image: Arc<MetadataImage>,
    /// The time of each broker's last heartbeat.
    sessions: BrokerHeartbeatTracker,
    /// The state from heartbeats, per registered broker.
    heartbeats: Map<BrokerId, BrokerHeartbeatState>,
    /// Fetches of the metadata log that wait for a record; one per broker.
    parked_fetches: Map<BrokerId, ParkedMetadataFetch>,
    /// The id for the next new topic. The id of a deleted topic is not used again.
    next_topic: TopicId,
    /// The random numbers for automatic replica placement.
    placement_draws: Random,
    /// The checks that wait until a partition needs them. Only Kafka 3 has such.
    idle_checks: Vec<ElectionCheck>,
    meters: metrics::Meters,
    /// `None` for the single controller that a story has by default.
    pub quorum: Option<Box<raft::Member>>,
}

/// The context for handling one input: what the controller may read and change besides its own state.
struct ControllerContext<'a> {
    disk: &'a mut Disk,
    at: SimTime,
    config: &'a ControllerConfig,
    rules: &'a Rules,
    out: &'a mut Outbox,
}

/// The metadata records of one operation, and the reasons for them to show to the user.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
struct Batch {
    records: Vec<MetadataRecord>,
    reasons: Vec<Why>,
}

impl Batch {
    fn of(records: Vec<MetadataRecord>) -> Self {
        Batch { records, reasons: Vec::new() }
    }

    fn append(&mut self, other: Batch) {
        self.records.extend(other.records);
        self.reasons.extend(other.reasons);
    }

    fn changed_partitions(&self) -> Vec<TopicPartition> {
        Vec::from_iter(self.records.iter().filter_map(|record| match record {
            MetadataRecord::Partition { partition, .. } | MetadataRecord::PartitionChange { partition, .. } => {
                Some(*partition)
            }
            _ => None,
        }))
    }

    /// Adds the result of a partition change builder, with the reasons for a new leader and for each departure.
    fn change(&mut self, partition: TopicPartition, built: BuildResult) {
        let Some(change) = built.change else {
            return;
        };
        if change.leader.is_some() {
            self.reasons.push(built.elected.why(partition));
        }
        for (broker, because) in built.departures {
            self.reasons.push(Why::Departed { partition, broker, because });
        }
        self.records.push(MetadataRecord::PartitionChange { partition, change });
    }
}

impl Controller {
    /// Starts the process: reads its metadata log, or writes the first records of a fresh cluster, and becomes active.
    pub fn start(id: ControllerId, disk: &mut Disk, at: SimTime, config: &NodeConfig, out: &mut Outbox) -> Self {
        let mut controller = Controller::blank(id);
        for record in disk.metadata_log.iter() {
            controller.replay(record);
        }
        let context = &mut ControllerContext { disk, at, config: config.controller(), rules: &config.rules, out };
        if context.disk.raft.is_some() {
            controller.join_quorum(context);
        } else {
            controller.activate(context);
        }
        controller
    }

    /// A controller that has applied no record yet.
    fn blank(id: ControllerId) -> Self {
        Controller {
            id,
            image: Arc::default(),
            sessions: BrokerHeartbeatTracker::default(),
            heartbeats: Map::new(),
            parked_fetches: Map::new(),
            next_topic: TopicId(0),
            placement_draws: Random::default(),
            idle_checks: Vec::new(),
            meters: metrics::Meters::default(),
            quorum: None,
        }
    }

    pub fn handle(&mut self, disk: &mut Disk, at: SimTime, config: &NodeConfig, input: Input<'_>, out: &mut Outbox) {
        let end_offset = self.image.end_offset;
        let context = &mut ControllerContext { disk, at, config: config.controller(), rules: &config.rules, out };
        if self.quorum.is_some() {
            return self.handle_as_member(input, context);
        }
        match input {
            Input::Message(envelope) => self.serve(envelope, context),
            Input::Timer(timer) => self.fire(timer, context),
            Input::Disconnected(connection) => self.forget_metadata_fetches(connection, context),
            Input::WriteMetadata(records) => self.write(Batch::of(records.to_vec()), context),
            Input::Stop => context.out.exit(),
            // Application commands are only for clients.
            Input::Command(_) | Input::Connected(_) | Input::Retention(..) | Input::HeldBack(_) => {}
        }
        if self.image.end_offset > end_offset {
            self.complete_metadata_fetches(context);
        }
    }

    pub fn id(&self) -> ControllerId {
        self.id
    }

    /// The controller's metadata image, which is the newest in the cluster.
    pub fn image(&self) -> &MetadataImage {
        &self.image
    }

    /// The image as a shared pointer, for callers that keep it after this process has ended.
    pub fn shared_image(&self) -> Arc<MetadataImage> {
        self.image.clone()
    }

    /// The last heartbeat of each broker incarnation.
    pub fn sessions(&self) -> &BrokerHeartbeatTracker {
        &self.sessions
    }

    /// The state from a registered broker's heartbeats.
    pub fn heartbeat_state(&self, broker: BrokerId) -> Option<&BrokerHeartbeatState> {
        self.heartbeats.get(&broker)
    }

    /// Source: ControllerApis.handle.
    fn serve(&mut self, envelope: &Envelope, context: &mut ControllerContext<'_>) {
        let Body::Request(request) = &envelope.body else {
            return;
        };
        let response = match request {
            Request::BrokerRegistration(request) => {
                Response::BrokerRegistration(self.register_broker(request, context))
            }
            Request::BrokerHeartbeat(request) => {
                Response::BrokerHeartbeat(self.process_broker_heartbeat(request, context))
            }
            Request::AlterPartition(request) => Response::AlterPartition(self.alter_partition(request, context)),
            Request::MetadataFetch(request) => {
                self.fetch_metadata(request, envelope.connection, envelope.correlation, context);
                return;
            }
            Request::CreateTopics(request) => Response::CreateTopics(self.create_topics(request, context)),
            Request::DeleteTopics(request) => Response::DeleteTopics(self.delete_topic(request, context)),
            Request::CreatePartitions(request) => Response::CreatePartitions(self.create_partitions(request, context)),
            Request::UnregisterBroker(request) => Response::UnregisterBroker(self.unregister_broker(request, context)),
            Request::ElectLeaders(request) => Response::ElectLeaders(self.elect_leaders(request, context)),
            Request::AlterConfigs(request) => Response::AlterConfigs(self.alter_configs(request, context)),
            Request::AlterPartitionReassignments(request) => {
                Response::AlterPartitionReassignments(self.alter_partition_reassignments(request, context))
            }
            Request::ListPartitionReassignments(request) => {
                Response::ListPartitionReassignments(self.list_partition_reassignments(request))
            }
            Request::AllocateProducerIds(request) => {
                Response::AllocateProducerIds(self.allocate_producer_ids(request, context))
            }
            Request::AssignReplicasToDirs(request) => {
                Response::AssignReplicasToDirs(self.assign_replicas_to_dirs(request, context))
            }
            Request::ApiVersions(_) => Response::ApiVersions(ApiVersionsResponse::default()),
            // A controller's listener does not serve the other APIs: it closes the connection.
            _ => {
                context.out.disconnect(envelope.connection);
                return;
            }
        };
        if self.quorum.is_some() {
            return self.respond_when_committed(envelope, response, context);
        }
        context.out.reply(envelope.connection, envelope.correlation, response);
    }

    fn fire(&mut self, timer: Timer, context: &mut ControllerContext<'_>) {
        match timer {
            Timer::FenceStaleBroker => self.maybe_fence_stale_broker(context),
            Timer::PreferredLeaderCheck => self.maybe_balance_partition_leaders(context),
            Timer::UncleanElectionCheck => self.maybe_elect_unclean_leaders(context),
            Timer::DelayedMetadataFetch(broker) => self.expire_metadata_fetch(broker, context),
            // Timers of other kinds of process.
            _ => {}
        }
    }

    /// Appends records to the metadata log and applies them. In a quorum they still have to be committed.
    /// Source: QuorumController.ControllerWriteEvent.
    fn write(&mut self, batch: Batch, context: &mut ControllerContext<'_>) {
        let changed = if self.idle_checks.is_empty() { Vec::new() } else { batch.changed_partitions() };
        self.append(batch, context);
        self.wake_checks(&changed, context);
    }

    fn append(&mut self, batch: Batch, context: &mut ControllerContext<'_>) {
        if self.quorum.is_some() && !batch.records.is_empty() {
            return self.propose(batch, context);
        }
        for why in batch.reasons {
            context.out.explain(why);
        }
        if batch.records.is_empty() {
            return;
        }
        let log = Arc::make_mut(&mut context.disk.metadata_log);
        for record in batch.records {
            self.count_election(&record);
            self.replay(&record);
            log.push(Arc::new(record));
        }
    }

    /// Applies the next record to all state that is derived from the log.
    fn replay(&mut self, record: &MetadataRecord) {
        let offset = self.image.end_offset;
        match record {
            MetadataRecord::RegisterBroker { broker, .. } => {
                self.heartbeats.insert(*broker, BrokerHeartbeatState::registered_at(offset));
            }
            MetadataRecord::UnregisterBroker { broker, .. } => {
                self.heartbeats.remove(broker);
            }
            MetadataRecord::Topic { topic, .. } => self.next_topic = self.next_topic.max(TopicId(topic.0 + 1)),
            _ => {}
        }
        Arc::make_mut(&mut self.image).apply(record);
    }
}
