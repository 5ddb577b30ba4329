//! Read-only access to the quorum.

use std::sync::Arc;

use replication::base::id::{BrokerId, ControllerId, NodeId};
use replication::base::raft::{Voter, majority};
use replication::controller::raft::Member;
use replication::log::metadata_record::MetadataRecord;
use replication::log::raft::RaftDisk;
use replication::message::Purpose;
use replication::node::Node;
use replication::quorum::raft::RaftClient;

use crate::cluster::Cluster;
use crate::network::Path;
use crate::raft::ROLES;

impl Cluster {
    /// A running controller's state as a member of the quorum.
    pub fn member(&self, id: ControllerId) -> Option<&Member> {
        let Node::Controller(controller) = self.node(NodeId::Controller(id))? else { return None };
        controller.quorum.as_deref()
    }

    /// The raft client of a running controller, or of a running broker that is a process of its own.
    pub fn raft(&self, node: NodeId) -> Option<&RaftClient> {
        match self.node(node)? {
            Node::Controller(controller) => Some(&controller.quorum.as_ref()?.client),
            Node::Broker(broker) => broker.quorum.as_ref()?.client.as_ref(),
            _ => None,
        }
    }

    pub fn raft_disk(&self, node: NodeId) -> Option<&RaftDisk> {
        self.slot(node)?.disk.raft.as_deref()
    }

    /// The name of a controller's role in Raft, such as "leader"; `None` while it is down.
    pub fn raft_role(&self, id: ControllerId) -> Option<&'static str> {
        let node = NodeId::Controller(id);
        let is_voter = self.raft_disk(node)?.voters().iter().any(|voter| voter.id == id && self.has_its_disk(voter));
        Some(self.raft(node)?.role.name(is_voter))
    }

    /// The leader of the quorum according to this process.
    pub fn believed_leader(&self, node: NodeId) -> Option<ControllerId> {
        match self.node(node)? {
            Node::Broker(broker) => broker.quorum.as_ref()?.channel.leader,
            _ => self.raft_disk(node)?.election.leader,
        }
    }

    /// The winner of the latest election, even if it is down or has resigned.
    pub fn latest_leader(&self) -> Option<ControllerId> {
        self.quorum.as_ref()?.leaders.last().map(|(_, id)| *id)
    }

    /// The latest leader, while it acts as the controller. It may be paused or cut off.
    pub fn active_controller(&self) -> Option<ControllerId> {
        self.latest_leader().filter(|id| self.member(*id).is_some_and(|member| member.is_active))
    }

    /// The voters with their directory ids: those in the latest leader's log, or the committed ones if that log is
    /// behind.
    pub fn voter_keys(&self) -> &[Voter] {
        let Some(quorum) = &self.quorum else { return &[] };
        let leader = NodeId::Controller(self.latest_leader().unwrap_or(quorum.setup.first_leader));
        let stored =
            self.raft_disk(leader).filter(|stored| stored.log.end() >= quorum.committed.end() || !quorum.setup.dynamic);
        let committed = quorum.committed.last_voters.as_ref().map(|(_, voters)| voters);
        stored.map(RaftDisk::voters).or(committed).map_or(&[], |voters| voters)
    }

    /// The voters, sorted by id.
    pub fn voters(&self) -> Vec<ControllerId> {
        self.controllers().filter(|id| self.voter_keys().iter().any(|voter| voter.id == *id)).collect()
    }

    /// Whether a voter still has the directory that it was added with. On a new disk, a dynamic voter is only an
    /// observer.
    pub fn has_its_disk(&self, voter: &Voter) -> bool {
        let node = NodeId::Controller(voter.id);
        self.slot(node).is_some_and(|slot| voter.is(node, slot.disk.directory()))
    }

    /// Whether both processes are running and messages of this purpose pass in both directions.
    pub fn can_talk(&self, one: NodeId, other: NodeId, purpose: Purpose) -> bool {
        [(one, other), (other, one)].into_iter().all(|(from, to)| {
            let faults = self.network.condition_of(Path { from, to, purpose: Some(purpose) });
            !faults.cut && !faults.held && self.slot(from).is_some_and(|slot| slot.process.is_some() && !slot.paused)
        })
    }

    /// The voters that a controller can talk to, itself included.
    pub fn voters_reached_by(&self, id: ControllerId) -> Vec<ControllerId> {
        let voters = self.voter_keys().iter().filter(|voter| self.has_its_disk(voter)).map(|voter| voter.id);
        voters
            .filter(|voter| self.can_talk(NodeId::Controller(id), NodeId::Controller(*voter), Purpose::Metadata))
            .collect()
    }

    pub fn reaches_majority(&self, id: ControllerId) -> bool {
        self.voters_reached_by(id).len() >= majority(self.voter_keys().len())
    }

    /// Whether some voter can talk to a majority of the voters.
    pub fn has_majority(&self) -> bool {
        self.voter_keys().iter().any(|voter| self.has_its_disk(voter) && self.reaches_majority(voter.id))
    }

    /// The active controller, if it can commit.
    pub fn working_controller(&self) -> Option<ControllerId> {
        self.active_controller().filter(|id| self.reaches_majority(*id))
    }

    pub fn quorum_state(&self) -> &'static str {
        match self.working_controller() {
            Some(_) => "active",
            None if self.has_majority() => "electing",
            None => "no-majority",
        }
    }

    /// The controller that has this role now, or was given this alias.
    pub fn controller_named(&self, name: &str) -> Option<ControllerId> {
        let voters = self.voters().into_iter();
        let log_end = |id| self.raft_disk(NodeId::Controller(id)).map(|stored| stored.log.end_offset());
        match name {
            "active" => self.active_controller(),
            // The lowest id wins a tie.
            "longest-log" => voters.reduce(|longest, id| if log_end(id) > log_end(longest) { id } else { longest }),
            // `standby1` is the first voter other than the latest leader, and so on. Any other name is an alias.
            _ => match ROLES[1..].iter().position(|role| *role == name) {
                Some(index) => voters.filter(|id| Some(*id) != self.latest_leader()).nth(index),
                None => self.quorum.as_ref()?.aliases.get(name).copied(),
            },
        }
    }

    /// The other role of a combined node (a broker and a controller in one process): its controller for a broker, and
    /// its broker for a controller.
    pub fn colocated_node(&self, node: NodeId) -> Option<NodeId> {
        let other = match node {
            NodeId::Broker(id) => NodeId::Controller(ControllerId(id.0)),
            NodeId::Controller(id) => NodeId::Broker(BrokerId(id.0)),
            NodeId::Client(_) => return None,
        };
        (self.quorum.as_ref()?.setup.combined && self.slots.contains_key(&other)).then_some(other)
    }

    /// Whether a controller is stopping, or only one role of a combined node is still up.
    pub fn is_leaving_quorum(&self, node: NodeId) -> bool {
        let is_half_down =
            self.colocated_node(node).is_some_and(|other| self.node(other).is_some() != self.node(node).is_some());
        is_half_down || self.raft(node).is_some_and(|client| client.is_stopping)
    }

    /// The records in a controller's log that are not committed, whether or not it is up.
    pub fn uncommitted(&self, id: ControllerId) -> Vec<Arc<MetadataRecord>> {
        let Some((stored, quorum)) = self.raft_disk(NodeId::Controller(id)).zip(self.quorum.as_ref()) else {
            return Vec::new();
        };
        stored.log.records(stored.log.common_end(&quorum.committed), i64::MAX)
    }
}
