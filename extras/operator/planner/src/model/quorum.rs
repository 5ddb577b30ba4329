//! The controller quorum, simulated apart from the partitions, which depend only on whether some controller is active.

use replication::base::config::ControllerConfig;
use replication::base::epoch::LeaderEpoch;
use replication::base::id::{ControllerId, NodeId};
use scenario::engine_run::EngineRun;
use simulation::act::Operation;
use simulation::raft::Setup;

#[derive(Clone, Debug)]
pub(super) struct Quorum {
    /// The real node ids. In the engine a voter's id is its index here, so one run serves for any ids.
    pub voters: Vec<i32>,
    engine: EngineRun,
}

impl Quorum {
    /// Starts a quorum that the first voter leads.
    pub fn start(voters: Vec<i32>, config: &ControllerConfig) -> Result<Quorum, String> {
        let ids = Vec::from_iter((0..voters.len() as i32).map(ControllerId));
        let mut engine = EngineRun::default();
        engine.operate(Operation::FormatQuorum(Box::new(Setup {
            voters: ids.clone(),
            first_leader: ControllerId(0),
            first_epoch: LeaderEpoch(1),
            dynamic: false,
            combined: false,
        })));
        for id in ids {
            engine.operate(Operation::AddController { id, config: config.clone() });
        }
        engine.settle()?;
        Ok(Quorum { voters, engine })
    }

    fn node(&self, voter: i32) -> Option<NodeId> {
        let position = self.voters.iter().position(|id| *id == voter)?;
        Some(NodeId::Controller(ControllerId(position as i32)))
    }

    /// Applies the operation to those of the nodes that are voters.
    pub fn operate(&mut self, nodes: &[i32], operation: fn(NodeId) -> Operation) -> Result<(), String> {
        for node in Vec::from_iter(nodes.iter().filter_map(|id| self.node(*id))) {
            self.engine.operate(operation(node));
        }
        self.engine.settle()
    }

    pub fn runs(&self, voter: i32) -> bool {
        self.node(voter).is_some_and(|node| self.engine.cluster().node(node).is_some())
    }

    pub fn has_caught_up(&self, voter: i32) -> bool {
        self.runs(voter) && self.node(voter).is_some_and(|node| self.engine.cluster().has_rejoined_quorum(node))
    }

    /// The real node id of the active controller, if there is one.
    pub fn active(&self) -> Option<i32> {
        self.engine.cluster().working_controller().map(|id| self.voters[id.0 as usize])
    }
}
