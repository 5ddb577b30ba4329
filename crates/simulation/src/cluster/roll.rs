//! Runs the rolling restarts that go on beside everything else, like an operator's script.
//!
//! A roll stops a process, starts it as soon as it has ended, and waits until it is back before it stops the next one.
//! It looks at the cluster after every step, and schedules its next operation as a step of its own.

use std::hash::{Hash, Hasher};

use replication::base::id::{NodeId, TopicPartition};

use crate::act::Operation;
use crate::cluster::{Cluster, Observer, StepContext};
use crate::event::{Event, Rejected, StepKind};
use crate::queries::is_running;

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct Roll {
    /// The process that was stopped last, and then those that are still to be restarted.
    nodes: Vec<NodeId>,
    /// The incarnation that was stopped. A later one means that the process has been started, by whomever.
    stopped_incarnation: u32,
    awaits_isr: bool,
}

/// The rolls in progress.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct Rolls {
    all: Vec<Roll>,
    is_scheduled: bool,
}

/// A cluster without a roll adds nothing to a digest.
impl Hash for Rolls {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.all.iter().for_each(|roll| roll.hash(state));
    }
}

impl Cluster {
    /// Takes over the restart of the first of `nodes`, which has just been told to stop.
    pub(crate) fn begin_roll(&mut self, nodes: &[NodeId], awaits_isr: bool) -> Result<(), Rejected> {
        let stopped_incarnation = self.incarnation_of(*nodes.first().ok_or(Rejected::NothingDue)?);
        self.rolls.all.push(Roll { nodes: nodes.to_vec(), stopped_incarnation, awaits_isr });
        Ok(())
    }

    /// The processes that a roll is working on.
    pub fn rolling_nodes(&self) -> impl Iterator<Item = NodeId> {
        self.rolls.all.iter().map(|roll| roll.nodes[0])
    }

    /// Called after every step.
    pub(crate) fn watch_rolls(&mut self) {
        if self.rolls.all.is_empty() || self.rolls.is_scheduled {
            return;
        }
        let mut all = std::mem::take(&mut self.rolls.all);
        for roll in &mut all {
            // A process that is down when its turn comes is left as it is.
            while self.is_back(roll) && roll.nodes.get(1).is_some_and(|next| self.node(*next).is_none()) {
                roll.nodes.remove(1);
            }
        }
        all.retain(|roll| roll.nodes.len() > 1 || !self.is_started(roll));
        if let Some(roll) = all.iter().find(|roll| self.next_operation(roll).is_some()) {
            let seq = self.take_seq();
            self.queue.insert((self.now, seq), Event::Roll(roll.nodes[0]));
            self.rolls.is_scheduled = true;
        }
        self.rolls.all = all;
    }

    /// Carries out the operation that a roll is ready for. Another step of the same microsecond may have made it
    /// unnecessary.
    pub(crate) fn continue_roll<W: Observer>(&mut self, context: &mut StepContext<'_, '_, W>) -> StepKind {
        self.rolls.is_scheduled = false;
        let mut rolls = self.rolls.all.iter().enumerate();
        let Some((index, operation)) = rolls.find_map(|(index, roll)| Some((index, self.next_operation(roll)?))) else {
            return StepKind::Waited;
        };
        if let Operation::Stop(next) = operation {
            self.rolls.all[index].stopped_incarnation = self.incarnation_of(next);
            self.rolls.all[index].nodes.remove(0);
        }
        let kind = self.carry_out(&operation, context);
        // Like a script, a roll ends at its first failure.
        if kind != StepKind::Operated {
            self.rolls.all.remove(index);
        }
        kind
    }

    fn next_operation(&self, roll: &Roll) -> Option<Operation> {
        let node = roll.nodes[0];
        if self.is_started(roll) {
            return roll.nodes.get(1).filter(|_| self.is_back(roll)).map(|next| Operation::Stop(*next));
        }
        let mut roles = [Some(node), self.colocated_node(node)].into_iter().flatten();
        roles.all(|role| self.node(role).is_none()).then_some(Operation::Start(node))
    }

    fn incarnation_of(&self, node: NodeId) -> u32 {
        self.slot(node).map_or(0, |slot| slot.incarnation)
    }

    fn is_started(&self, roll: &Roll) -> bool {
        self.incarnation_of(roll.nodes[0]) != roll.stopped_incarnation
    }

    fn is_back(&self, roll: &Roll) -> bool {
        let node = roll.nodes[0];
        self.is_started(roll)
            && self.node(node).is_some_and(|process| node.broker().is_none() || is_running(process))
            && (self.quorum.is_none() || self.has_rejoined_quorum(node))
            && (!roll.awaits_isr || self.partitions_out_of_sync(node).next().is_none())
    }

    /// The partitions in whose ISR this broker is missing, except those that `hold-replica` keeps it from fetching.
    pub fn partitions_out_of_sync(&self, node: NodeId) -> impl Iterator<Item = TopicPartition> {
        let partitions = self.metadata().into_iter().flat_map(|image| &image.partitions);
        partitions.filter_map(move |(partition, registration)| {
            let broker = node.broker()?;
            let is_missing = registration.replicas.contains(&broker) && !registration.isr.contains(&broker);
            (is_missing && !self.is_held_back(broker, *partition)).then_some(*partition)
        })
    }
}
