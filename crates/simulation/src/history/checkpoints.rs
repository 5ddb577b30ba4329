//! Checkpoints: copies of the simulation's whole state, from which any position of a run is reached by replaying steps.
//!
//! A position is a number of steps. Checkpoints are spaced by *cost*, an estimate of the time that a replay takes: each
//! step costs 1, and 1 more for each replica or metadata record that it changes. A short run has them close together, so
//! that seeking is nearly free. As the run grows their number stays bounded and they move apart evenly.

use std::sync::Arc;

use crate::event::Position;
use crate::shrink::shrink_unshared;
use crate::world::World;

/// A checkpoint takes some 35 KB in a small busy cluster. Fewer would make seeking in a long run slower.
const MAX_CHECKPOINTS: usize = 40;
/// The least and the most cost after which the next checkpoint is taken. A cost of 1 is about a microsecond.
const MIN_SPACING: u64 = 400;
const MAX_SPACING: u64 = 5_000;

#[derive(Clone, Debug)]
struct Checkpoint {
    /// The cost of the run up to this checkpoint.
    cost: u64,
    world: Arc<World>,
}

#[derive(Clone, Debug)]
pub(crate) struct Checkpoints {
    /// Oldest first. The first is at position 0.
    kept: Vec<Checkpoint>,
    /// The replay cost of the whole run.
    cost: u64,
}

impl Checkpoints {
    pub fn new(start: &World) -> Self {
        Checkpoints { kept: vec![Checkpoint { cost: 0, world: Arc::new(start.clone()) }], cost: 0 }
    }

    pub fn cost(&self) -> u64 {
        self.cost
    }

    pub fn worlds(&self) -> impl DoubleEndedIterator<Item = &World> {
        self.kept.iter().map(|checkpoint| checkpoint.world.as_ref())
    }

    /// Accounts for a new step at the end of the run, and keeps the world after it if a checkpoint is due.
    pub fn step_played(&mut self, cost: u64, world: &mut World) {
        self.cost += cost;
        let spacing = (self.cost / MAX_CHECKPOINTS as u64).clamp(MIN_SPACING, MAX_SPACING);
        if self.cost - self.newest().cost < spacing {
            return;
        }
        shrink_to_fit(world);
        self.kept.push(Checkpoint { cost: self.cost, world: Arc::new(world.clone()) });
        if self.kept.len() > MAX_CHECKPOINTS {
            // Drop the checkpoint whose removal leaves the smallest gap. The first and the newest always stay.
            let gap_without = |index: &usize| self.kept[index + 1].cost - self.kept[index - 1].cost;
            let index_to_drop = (1..MAX_CHECKPOINTS).min_by_key(gap_without).expect("the range is not empty");
            self.kept.remove(index_to_drop);
        }
    }

    /// Drops the checkpoints after a position.
    /// The steps after the last remaining checkpoint then cost 1 each, because their true cost is not kept.
    pub fn truncate(&mut self, position: Position) {
        self.kept.retain(|checkpoint| checkpoint.world.cluster.steps <= position);
        let Checkpoint { cost, world } = self.newest();
        self.cost = cost + position - world.cluster.steps;
    }

    fn newest(&self) -> &Checkpoint {
        self.kept.last().expect("position 0 is always kept")
    }
}

/// Frees unused capacity in the world's collections, which a checkpoint would keep allocated for the rest of the run.
/// Only the parts that have changed since the last checkpoint need this. The others are shared with that checkpoint.
fn shrink_to_fit(world: &mut World) {
    world.cluster.network.shrink_to_fit();
    // A slot holds one process and its disk.
    for slot in world.cluster.slots.values_mut().filter_map(shrink_unshared) {
        slot.process.as_mut().and_then(shrink_unshared);
        let Some(disk) = Arc::get_mut(&mut slot.disk) else { continue };
        for log in disk.logs.values_mut() {
            shrink_unshared(log);
        }
    }
    // The simulation keeps a list of every record and batch that each client has sent.
    for sender in world.truth.senders.values_mut() {
        sender.records.shrink_to_fit();
        sender.batches.shrink_to_fit();
    }
}
