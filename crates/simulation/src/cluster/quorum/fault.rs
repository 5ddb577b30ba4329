//! Operations on a cluster with a controller quorum: formatting disks, faults that hit both roles of a combined node,
//! and choosing the broker to which a tool connects.
//!
//! A *combined node* runs a broker and a controller, its two *roles*, in one process.

use std::sync::Arc;

use replication::base::epoch::LeaderEpoch;
use replication::base::id::{ControllerId, DirectoryId, NodeId};
use replication::base::map::Map;
use replication::base::raft::Voter;
use replication::log::raft::{Election, RaftDisk, RaftLog};
use replication::message::Purpose;
use replication::message::application::Command;

use crate::act::DirectoryAct;
use crate::act::Operation;
use crate::cluster::{Cluster, End, Observer, StepContext};
use crate::event::{Deferred, Event, Rejected};
use crate::raft::{DiskFault, Quorum, Setup};

impl Cluster {
    /// Makes the controllers that are added later a quorum. Rejected once the cluster has any process.
    pub(crate) fn format_quorum(&mut self, setup: &Setup) -> Result<(), Rejected> {
        if let Some(node) = self.slots.keys().next() {
            return Err(Rejected::AlreadyThere(*node));
        }
        self.last_metadata = Some(Arc::default());
        self.quorum = Some(Arc::new(Quorum {
            setup: setup.clone(),
            committed: RaftLog::default(),
            committed_by: setup.first_leader,
            leaders: Vec::new(),
            aliases: Map::new(),
            static_voter_lost_disk: false,
            rewritten_from: None,
            replaced: Vec::new(),
        }));
        Ok(())
    }

    /// Formats every new disk, like `kafka-storage format`. Also updates each node's bootstrap servers, as an operator
    /// would.
    pub(crate) fn format_disks(&mut self) {
        let setup = self.quorum_mut().setup.clone();
        let mut bootstrap = setup.voters.clone();
        bootstrap.extend(self.controllers().filter(|id| !setup.voters.contains(id)));
        let bootstrap: Arc<[ControllerId]> = bootstrap.into();
        for (&node, slot) in &mut self.slots {
            if node.client().is_none() && slot.disk.raft.as_ref().is_none_or(|stored| stored.bootstrap != bootstrap) {
                let disk = Arc::make_mut(&mut Arc::make_mut(slot).disk);
                let directory = disk.directory();
                let stored = disk.raft.get_or_insert_with(|| Arc::new(setup.format(node, directory)));
                Arc::make_mut(stored).bootstrap = bootstrap.clone();
            }
        }
    }

    pub(crate) fn operate_with_quorum<W: Observer>(
        &mut self,
        operation: &Operation,
        context: &mut StepContext<'_, '_, W>,
    ) -> Result<(), Rejected> {
        for part in self.expand(operation) {
            match part {
                Operation::AliasController { name, id } => drop(self.quorum_mut().aliases.insert(name, id)),
                Operation::ControllerDisk { id, fault: DiskFault::Lost } => self.lose_controller_disk(id, context)?,
                Operation::ControllerDisk { id, fault: DiskFault::Slow(by) } => {
                    self.slot_mut(NodeId::Controller(id))?.slow_disk = by
                }
                _ => self.operate(&part, context)?,
            }
        }
        Ok(())
    }

    /// Expands an operation: one on a combined node applies to both of its roles, and an admin request goes through a
    /// broker.
    fn expand(&self, operation: &Operation) -> Vec<Operation> {
        // The roles of a process. The controller comes first: it stops last, so it tells whether the process is up.
        // `NodeId` sorts controllers before brokers.
        let roles = |node: NodeId| match self.colocated_node(node) {
            Some(other) => vec![node.min(other), node.max(other)],
            None => vec![node],
        };
        // The same roles, without the broker of a combined node if that has already exited.
        let running = |node| {
            let mut roles = roles(node);
            roles.pop_if(|role| {
                role.broker().is_some() && self.colocated_node(*role).is_some() && self.node(*role).is_none()
            });
            roles
        };
        let on_each = |roles: &[NodeId], operation: &dyn Fn(NodeId) -> Operation| {
            roles.iter().map(|role| operation(*role)).collect()
        };
        let on_disks = |node, fault: DiskFault| on_each(&roles(node), &|role| Operation::on_disk(role, fault));
        match *operation {
            Operation::Start(node) => on_each(&roles(node), &Operation::Start),
            Operation::Crash(node) => on_each(&running(node), &Operation::Crash),
            Operation::Pause(node) => on_each(&running(node), &Operation::Pause),
            Operation::Resume(node) => on_each(&running(node), &Operation::Resume),
            // Only the last running role is stopped. When a broker exits, its controller is stopped in turn.
            Operation::Stop(node) => on_each(running(node).pop().as_slice(), &Operation::Stop),
            Operation::PowerLoss(id) => on_disks(NodeId::Broker(id), DiskFault::PowerLoss),
            Operation::LoseDisk(id) => on_disks(NodeId::Broker(id), DiskFault::Lost),
            Operation::SlowDisk { broker, per_append } => on_disks(NodeId::Broker(broker), DiskFault::Slow(per_append)),
            Operation::Directory { broker, ref path, act: DirectoryAct::Replace }
                if self.log_dirs(broker).iter().any(|dir| dir.path == *path) =>
            {
                let on_controller = self.colocated_node(NodeId::Broker(broker)).and_then(|node| {
                    match self.has_metadata_in(broker, path) {
                        true => Some(Operation::on_disk(node, DiskFault::Lost)),
                        false => self.node(node).map(|_| Operation::Crash(node)),
                    }
                });
                on_controller.into_iter().chain([operation.clone()]).collect()
            }
            Operation::ControllerDisk { id, fault } => on_disks(NodeId::Controller(id), fault),
            // The two roles of a combined node do not talk over the network.
            Operation::Cut(links)
            | Operation::Hold(links)
            | Operation::HoldRequests(links)
            | Operation::Lose(links)
            | Operation::Reset(links)
            | Operation::Slow { links, .. }
                if self.colocated_node(links.from) == Some(links.to) =>
            {
                Vec::new()
            }
            Operation::Command {
                client,
                command: Command::Request { to: to @ NodeId::Controller(_), ref request, tag },
            } if request.is_forwarded() => {
                let to = self.forwarding_broker().unwrap_or(to);
                vec![Operation::Command { client, command: Command::Request { to, request: request.clone(), tag } }]
            }
            _ => vec![operation.clone()],
        }
    }

    /// The broker that forwards a tool's request to the controller. Kafka's tools pick any live broker; this prefers
    /// the first one that is running and can reach the quorum's leader.
    pub fn forwarding_broker(&self) -> Option<NodeId> {
        let leader = self.latest_leader().map(NodeId::Controller);
        let mut best = None;
        for (id, slot) in self.brokers() {
            let broker = NodeId::Broker(id);
            let serves = !slot.paused && slot.node().is_some_and(crate::queries::is_running);
            // A serving broker wins, then one that reaches the leader.
            let rank = (serves, leader.is_some_and(|leader| self.can_talk(broker, leader, Purpose::Forwarding)));
            if best.is_none_or(|(_, best_rank)| rank > best_rank) {
                best = Some((broker, rank));
            }
        }
        best.map(|(broker, _)| broker)
    }

    fn lose_controller_disk<W: Observer>(
        &mut self,
        id: ControllerId,
        context: &mut StepContext<'_, '_, W>,
    ) -> Result<(), Rejected> {
        let node = NodeId::Controller(id);
        if self.slot_mut(node)?.process.is_some() {
            self.kill(node, End::DiskLost, context);
        }
        let slot = self.slot_mut(node)?;
        slot.disk = Arc::new(slot.disk.replacement());
        self.format_disks();
        let quorum = self.quorum_mut();
        // A static voter keeps its vote on an empty disk, and may cast it twice in one epoch.
        quorum.static_voter_lost_disk |= !quorum.setup.dynamic;
        Ok(())
    }

    /// Ends the other role of a combined node after one has exited. After the broker, the controller is stopped
    /// cleanly. A controller exits first only if it has halted, and then its broker dies with it.
    /// Source: KafkaRaftServer.shutdown.
    pub(crate) fn end_colocated_node<W: Observer>(&mut self, ended: NodeId, context: &mut StepContext<'_, '_, W>) {
        match self.colocated_node(ended).filter(|other| self.node(*other).is_some()) {
            Some(broker @ NodeId::Broker(_)) => self.kill(broker, End::Crashed, context),
            Some(controller) => {
                let seq = self.take_seq();
                self.queue.insert((self.now, seq), Event::Deferred(controller, Deferred::Stop));
            }
            None => {}
        }
    }
}

impl Setup {
    /// A node's freshly formatted disk. The first leader's original disk has already voted for it in `first_epoch`.
    fn format(&self, node: NodeId, directory: DirectoryId) -> RaftDisk {
        let first_disk = DirectoryId::default();
        let voters = self.voters.iter().map(|&id| Voter { id, directory: self.dynamic.then_some(first_disk) });
        let first = Voter { id: self.first_leader, directory: Some(first_disk) };
        RaftDisk {
            election: match first.is(node, directory) {
                true => Election { epoch: self.first_epoch, leader: None, voted_for: Some(first) },
                false => Election::undecided(LeaderEpoch::ZERO),
            },
            log: RaftLog::default(),
            initial_voters: voters.collect(),
            bootstrap: Arc::default(),
            is_combined: self.combined && node.broker().is_some_and(|id| self.voters.contains(&ControllerId(id.0))),
        }
    }
}
