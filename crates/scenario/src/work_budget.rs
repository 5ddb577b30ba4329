//! A work limit for untrusted runs, such as a stranger's link.
//!
//! Work is counted, not timed, so the same run costs the same on every machine. One unit is a step of a small cluster.
//! A step of a large cluster costs more units, because it is more expensive to copy for going back, and to draw.

use replication::client::producer::Producer;
use replication::node::Node;
use simulation::cluster::Cluster;

/// The number of connections, replicas or queued records that add one unit to a step.
const CONNECTIONS_PER_UNIT: u64 = 150;
const REPLICAS_PER_UNIT: u64 = 100;
const QUEUED_RECORDS_PER_UNIT: u64 = 50;
/// `WorkBudget::step_cost` is recomputed once in this many steps.
const RECOUNT_STEPS: u64 = 32;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct WorkBudget {
    /// Units that may still be spent; unlimited if `None`.
    left: Option<u64>,
    /// The cost of one step at the cluster's current size.
    step_cost: u64,
}

impl WorkBudget {
    pub fn new(limit: Option<u64>) -> WorkBudget {
        WorkBudget { left: limit, step_cost: 1 }
    }

    /// The units that may still be spent; `None` if they are unlimited.
    pub fn left(&self) -> Option<u64> {
        self.left
    }

    /// Charges one step. Fails if its cost exceeds what is left.
    pub fn spend(&mut self, cluster: &Cluster) -> Result<(), BudgetExceeded> {
        let Some(left) = self.left else { return Ok(()) };
        if cluster.steps.is_multiple_of(RECOUNT_STEPS) {
            self.step_cost = step_cost_of(cluster);
        }
        match left.checked_sub(self.step_cost) {
            Some(left) => {
                self.left = Some(left);
                Ok(())
            }
            None => Err(BudgetExceeded),
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct BudgetExceeded;

/// The units of one step, without those for queued records.
pub(crate) fn cost_of_size(cluster: &Cluster) -> u64 {
    let links = cluster.network.links().count() as u64;
    let replicas: usize =
        cluster.metadata().map_or(0, |image| image.partitions.values().map(|of| of.replicas.len()).sum());
    1 + links / CONNECTIONS_PER_UNIT + replicas as u64 / REPLICAS_PER_UNIT
}

fn step_cost_of(cluster: &Cluster) -> u64 {
    let processes = cluster.slots.values().filter_map(|slot| slot.process.as_deref());
    let pending: usize = processes
        .map(|process| match process {
            Node::Producer(producer) => queued_records(producer),
            _ => 0,
        })
        .sum();
    cost_of_size(cluster) + pending as u64 / QUEUED_RECORDS_PER_UNIT
}

/// Records passed to `send()` that are still queued in the producer.
fn queued_records(producer: &Producer) -> usize {
    let mut queued = producer.calls().len();
    for queue in producer.accumulator().queues().values() {
        queued += queue.batches.iter().map(|batch| batch.records().len()).sum::<usize>();
    }
    queued
}
