//! A work limit for untrusted runs, such as a stranger's link.
//!
//! Counted and not timed: the same run costs the same on every machine. A unit is a step of a small cluster. A step of a
//! large one counts for more, since its checkpoints and its pictures cost more.

use replication::client::producer::Producer;
use replication::node::Node;
use simulation::cluster::Cluster;

/// The number of connections, replicas or queued records that add one unit to a step.
const LINKS: u64 = 150;
const REPLICAS: u64 = 100;
const PENDING: u64 = 50;
/// The cost of a step is recomputed at this interval.
const RECOUNT_STEPS: u64 = 32;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Effort {
    /// Units that may still be spent; unlimited if `None`.
    left: Option<u64>,
    /// Units of one step, as the cluster is now.
    step: u64,
}

impl Effort {
    pub fn new(most: Option<u64>) -> Effort {
        Effort { left: most, step: 1 }
    }

    /// Charges one step. Fails, with the step's cost, if that exceeds what is left.
    pub fn spend(&mut self, cluster: &Cluster) -> Result<(), Exhausted> {
        let Some(left) = self.left else { return Ok(()) };
        if cluster.steps.is_multiple_of(RECOUNT_STEPS) {
            self.step = units(cluster);
        }
        match left.checked_sub(self.step) {
            Some(left) => {
                self.left = Some(left);
                Ok(())
            }
            None => Err(Exhausted { step: self.step }),
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Exhausted {
    /// Units of one step.
    pub step: u64,
}

fn units(cluster: &Cluster) -> u64 {
    let links = cluster.network.links().count() as u64;
    let registrations = cluster.metadata().into_iter().flat_map(|image| &image.partitions);
    let replicas: usize = registrations.map(|(_, of)| of.replicas.len()).sum();
    let processes = cluster.slots.values().filter_map(|slot| slot.process.as_deref());
    let pending: usize = processes
        .map(|process| match process {
            Node::Producer(producer) => pending(producer),
            _ => 0,
        })
        .sum();
    1 + links / LINKS + replicas as u64 / REPLICAS + pending as u64 / PENDING
}

/// Records handed over that have not been sent.
fn pending(producer: &Producer) -> usize {
    let queues = producer.accumulator().queues().values();
    let queued: usize = queues.flat_map(|queue| &queue.batches).map(|batch| batch.records().len()).sum();
    producer.calls().len() + queued
}
