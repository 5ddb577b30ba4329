//! A plan: actions that were executed in order on a clone of the cluster, and the resulting cluster.
//!
//! The layout is the cluster as read from the paste, the text that the user pasted. A partition is given by its index
//! among all partitions of the layout.

use std::rc::Rc;

use paste::layout::Layout;

use super::Action;
use crate::model::cluster::Cluster;
use crate::model::impact::Impact;
use crate::model::sample::StopKind;

#[derive(Debug)]
pub(crate) struct ExecutedStep {
    pub action: Action,
    /// The harm that the action does, such as lost records or rejected writes.
    pub impact: Impact,
    /// The broker that the action starts, if it is unfenced afterwards. That needs an active controller.
    pub joined: Option<i32>,
    /// The action starts a broker while no controller is active.
    pub cannot_register: bool,
    /// The cluster before the action, kept only for a reassignment, to compute the advised throttle.
    pub before: Option<Cluster>,
}

/// A step can only be added by executing it, so every plan is known to work on the model.
#[derive(Clone, Debug)]
pub(crate) struct Plan<'a> {
    pub layout: &'a Layout,
    /// The failure that the plan responds to: how nodes stopped, and their ids.
    failure: Option<(StopKind, Vec<i32>)>,
    steps: Vec<Rc<ExecutedStep>>,
    cluster: Cluster,
}

impl<'a> Plan<'a> {
    pub fn new(layout: &'a Layout, cluster: &Cluster) -> Plan<'a> {
        Plan { layout, failure: None, steps: Vec::new(), cluster: cluster.clone() }
    }

    /// An empty plan for the cluster as it is after these nodes have stopped.
    pub fn after_failure(
        layout: &'a Layout,
        cluster: &Cluster,
        stop_kind: StopKind,
        nodes: &[i32],
    ) -> Result<Self, String> {
        let mut plan = Plan { failure: Some((stop_kind, nodes.to_vec())), ..Plan::new(layout, cluster) };
        plan.cluster.stop_nodes(stop_kind, nodes)?;
        Ok(plan)
    }

    pub fn cluster(&self) -> &Cluster {
        &self.cluster
    }

    pub fn steps(&self) -> &[Rc<ExecutedStep>] {
        &self.steps
    }

    /// Adds a step and returns the harm that it does. If the action fails, the plan stays as it was.
    pub fn run(&mut self, action: Action) -> Result<&Impact, String> {
        let mut after = self.cluster.clone();
        action.execute(&mut after, self.layout)?;
        let mut impact = Impact::between(&self.cluster, &after);
        impact.loses_quorum = matches!(action, Action::Stop(_)) && !after.has_working_majority();
        impact.lost.extend(action.unclean_leaders(&self.cluster));
        if !self.cluster.has_controller() && after.has_controller() {
            impact.lost.extend(self.raced_elections(&action, &after));
        }
        impact.lost.sort_unstable();
        impact.lost.dedup();
        let started = action.started().filter(|id| self.layout.broker(*id).is_some());
        let joined = started.filter(|_| after.has_controller());
        let cannot_register = started.is_some() && joined.is_none();
        let before = std::mem::replace(&mut self.cluster, after);
        let before = matches!(action, Action::Reassign { .. }).then_some(before);
        self.steps.push(Rc::new(ExecutedStep { action, impact, joined, cannot_register, before }));
        Ok(&self.steps[self.steps.len() - 1].impact)
    }

    /// When a controller returns, the brokers that have waited for it register in any order. These are the partitions
    /// in which an unclean election takes a stale replica if that replica registers first.
    fn raced_elections(&self, action: &Action, after: &Cluster) -> Vec<usize> {
        let actions = self.steps.iter().map(|step| &step.action).chain([action]);
        // The nodes that this plan has started, which are taken to have waited for the controller.
        let waiting = Vec::from_iter(actions.filter_map(Action::started));
        let mut raced = self.cluster.select(&|state| state.settings.unclean_election);
        raced.retain(|index| {
            let partition = self.cluster.partition(*index);
            let complete = [partition.ids(&partition.state.isr), partition.ids(&partition.state.elr)].concat();
            let is_registered = |id: &i32| after.runs(*id) && !waiting.contains(id);
            let has_stale = partition.replicas().iter().any(|id| after.runs(*id) && !complete.contains(id));
            has_stale && !complete.iter().any(is_registered)
        });
        raced
    }

    /// Returns a clone of this plan with the steps that `more` adds. Fails if one of them fails.
    pub fn then(&self, more: impl FnOnce(&mut Plan<'a>) -> Result<(), String>) -> Result<Plan<'a>, String> {
        let mut plan = self.clone();
        more(&mut plan)?;
        Ok(plan)
    }

    /// Whether all steps from index `first` on are harmless.
    pub fn is_harmless_from(&self, first: usize) -> bool {
        self.steps[first..].iter().all(|step| step.impact.is_harmless())
    }

    /// How many records the partitions have after the plan. A paste has no records, so the model assumes a few in each.
    pub fn records_kept(&self) -> i64 {
        self.cluster.partitions().map(|partition| partition.state.end).sum()
    }

    /// Whether the same steps work on `other`, another cluster that the pasted text could describe.
    /// Each step must succeed there and do no more harm than here, and whatever the plan repairs (partitions, the
    /// quorum) must end up healthy there too.
    pub fn works_for(&self, other: &Cluster) -> bool {
        let start = match &self.failure {
            Some((stop_kind, nodes)) => Plan::after_failure(self.layout, other, *stop_kind, nodes),
            None => Ok(Plan::new(self.layout, other)),
        };
        let Ok(mut replay) = start else { return false };
        let mut is_as_announced = |step: &Rc<ExecutedStep>| {
            replay.run(step.action.clone()).is_ok_and(|impact| impact.is_within(&step.impact))
                && (step.joined.is_none() || replay.cluster.has_controller())
        };
        if !self.steps.iter().all(&mut is_as_announced) {
            return false;
        }
        let repairs_quorum = self.steps.iter().any(|step| matches!(step.action, Action::AwaitVoter(_)));
        if repairs_quorum && replay.cluster.voters_down().iter().any(|id| self.cluster.runs(*id)) {
            return false;
        }
        self.awaited_partitions().into_iter().all(|index| {
            !self.cluster.partition(index).state.is_healthy() || replay.cluster.partition(index).state.is_healthy()
        })
    }

    /// The partitions that a step waits for, moves, or forces an election in.
    fn awaited_partitions(&self) -> Vec<usize> {
        let of_step = |step: &Rc<ExecutedStep>| match &step.action {
            Action::AwaitIsr { partitions, .. } | Action::ElectUnclean(partitions) => partitions.clone(),
            Action::AwaitMoves(moves) => moves.iter().map(|planned| planned.partition).collect(),
            _ => Vec::new(),
        };
        self.steps.iter().flat_map(of_step).collect()
    }
}
