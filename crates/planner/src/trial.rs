//! A cluster to try things on. Cloning is cheap, because clones share what they have not changed.

use replication::base::id::{BrokerId, NodeId, TopicPartition};
use replication::base::offset::Offset;
use replication::base::time::Micros;
use replication::message::application::Command;
use replication::message::reassignment::{AlterPartitionReassignmentsRequest, ReassignablePartition};
use replication::message::{Request, admin::NamedPartition};
use simulation::act::{Act, Operation};
use simulation::chooser::by_seed;
use simulation::queries::image_of;
use simulation::restore::WRITER;
use simulation::settle::is_settled;
use simulation::world::World;

/// The seed of a story that names none.
const SEED: u64 = 1;
/// How long to run between two checks whether a trial has settled. A check visits every replica.
const CHECK_INTERVAL: Micros = Micros(100_000);
/// Ten minutes: twice as long as a broker tries to shut down in a controlled way.
const PATIENCE: Micros = Micros(600_000_000);

/// The world's ghosts stay empty: acts are applied to its cluster directly.
#[derive(Clone, Debug)]
pub(crate) struct Trial(pub World);

/// One partition at one moment.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PartitionState {
    pub topic: String,
    pub number: i32,
    pub leader: Option<i32>,
    pub replicas: Vec<i32>,
    pub isr: Vec<i32>,
    pub elr: Vec<i32>,
    pub adding: Vec<i32>,
    pub removing: Vec<i32>,
    /// Its leader answers acks=all with NOT_ENOUGH_REPLICAS.
    pub refuses: bool,
    /// The end of the leader's log or, without a leader, of the longest log on any disk.
    pub(crate) end: Offset,
}

impl PartitionState {
    pub fn name(&self) -> String {
        format!("{}-{}", self.topic, self.number)
    }

    pub(crate) fn is_writable(&self) -> bool {
        self.leader.is_some() && !self.refuses
    }

    pub(crate) fn is_moving(&self) -> bool {
        !self.adding.is_empty() || !self.removing.is_empty()
    }

    pub(crate) fn out_of_sync(&self) -> impl Iterator<Item = i32> {
        self.replicas.iter().copied().filter(|id| !self.isr.contains(id))
    }
}

pub(crate) fn node(broker: i32) -> NodeId {
    NodeId::Broker(BrokerId(broker))
}

pub(crate) fn broker_ids(ids: &[i32]) -> Vec<BrokerId> {
    ids.iter().copied().map(BrokerId).collect()
}

impl Trial {
    pub fn new() -> Trial {
        Trial(World::new(SEED))
    }

    fn act(&mut self, act: &Act) {
        self.0.cluster.apply(act, &mut by_seed(SEED));
    }

    pub fn operate(&mut self, operation: Operation) {
        self.act(&Act::Operate(operation));
    }

    fn run_until(&mut self, is_done: &dyn Fn(&World) -> bool) -> Result<(), String> {
        let deadline = self.0.cluster.now + PATIENCE;
        while !is_done(&self.0) {
            let next = self.0.cluster.now + CHECK_INTERVAL;
            if next > deadline {
                return Err("The cluster did not come to rest in the model. Check the pasted time-outs.".into());
            }
            while self.0.cluster.next_due_at().is_some_and(|due| due <= next) {
                self.act(&Act::Due);
            }
            self.act(&Act::Wait(next));
        }
        Ok(())
    }

    pub fn settle(&mut self) -> Result<(), String> {
        self.run_until(&is_settled)
    }

    /// A clone in which the controller has dealt with the end of these brokers, and all others have heard of it; or in
    /// which no controller can do so any more.
    pub fn without(&self, brokers: &[i32], end: fn(i32) -> Operation) -> Result<Trial, String> {
        let mut trial = self.clone();
        brokers.iter().for_each(|id| trial.operate(end(*id)));
        trial.run_until(&|world| {
            let Some(newest) = world.cluster.metadata() else { return false };
            let mut images = world.cluster.brokers().filter_map(|(_, slot)| image_of(slot.node()?));
            // A broker that is a voter keeps its vote until its shutdown is over.
            let still_votes =
                |id: &i32| world.cluster.other_half(node(*id)).is_some_and(|half| world.cluster.node(half).is_some());
            !world.cluster.controller_is_up()
                || brokers.iter().all(|id| !newest.is_active(BrokerId(*id)) && !still_votes(id))
                    && images.all(|image| image.end_offset >= world.cluster.metadata_changed_at())
        })?;
        Ok(trial)
    }

    pub fn stopping(&self, brokers: &[i32]) -> Result<Trial, String> {
        self.without(brokers, |id| Operation::Stop(node(id)))
    }

    /// A clone in which these brokers run and have caught up wherever there is a leader.
    pub fn healed(&self, brokers: &[i32]) -> Result<Trial, String> {
        let mut trial = self.clone();
        for id in brokers {
            trial.operate(Operation::Start(node(*id)));
            trial.release(*id, self.0.cluster.partitions());
        }
        trial.settle()?;
        Ok(trial)
    }

    pub fn release(&mut self, broker: i32, partitions: Vec<TopicPartition>) {
        self.operate(Operation::HoldReplicas { broker: BrokerId(broker), partitions, held: false });
    }

    /// A clone in which these reassignments were asked for and have gone as far as they can. No target cancels one.
    pub fn reassigned(&self, moves: &[(&PartitionState, Option<&[i32]>)]) -> Result<Trial, String> {
        let partitions = moves.iter().map(|(state, target)| ReassignablePartition {
            partition: NamedPartition { topic: state.topic.as_str().into(), partition: state.number },
            replicas: target.map(broker_ids),
        });
        let request = Box::new(Request::AlterPartitionReassignments(AlterPartitionReassignmentsRequest {
            allow_replication_factor_change: true,
            partitions: partitions.collect(),
        }));
        let client = self.0.cluster.client_named(WRITER).expect("a restored cluster has its writer");
        // In a quorum, the request finds its way to the active one.
        let any = self.0.cluster.controllers().next().expect("a cluster has a controller");
        let command = Command::Request { to: NodeId::Controller(any), request, tag: 0 };
        let mut trial = self.clone();
        trial.operate(Operation::Command { client, command });
        trial.settle()?;
        Ok(trial)
    }

    pub fn has_majority(&self) -> bool {
        self.0.cluster.controller_is_up()
    }

    pub fn runs(&self, broker: i32) -> bool {
        self.0.cluster.node(node(broker)).is_some()
    }

    /// All partitions, in the order of the layout.
    pub fn states(&self) -> Vec<PartitionState> {
        let cluster = &self.0.cluster;
        let image = cluster.metadata().expect("metadata was committed when the cluster was restored");
        let ids = |ids: &[BrokerId]| ids.iter().map(|id| id.0).collect();
        let states = image.partitions.iter().map(|(id, of)| {
            let holders = if of.leader.is_some() { of.leader.as_slice() } else { &of.replicas };
            let ends = holders.iter().filter_map(|broker| Some(cluster.log(*broker, *id)?.log_end_offset()));
            PartitionState {
                topic: image.topic_name(id.topic).map(ToString::to_string).unwrap_or_default(),
                number: id.partition,
                leader: of.leader.map(|leader| leader.0),
                replicas: ids(&of.replicas),
                isr: ids(&of.isr),
                elr: ids(&of.elr),
                adding: ids(&of.adding_replicas),
                removing: ids(&of.removing_replicas),
                refuses: of.leader.and_then(|leader| cluster.leading(leader, *id)).is_some_and(|l| l.under_min_isr),
                end: ends.max().unwrap_or(Offset::ZERO),
            }
        });
        states.collect()
    }
}
