//! Checkpoints: copies of the simulation's whole state, from which any position of a run is reached by replaying steps.
//!
//! They are spaced by the cost of replaying: a unit is a step, or a replica changed in one. A short run has them close together,
//! so that seeking is nearly free. As the run grows their number stays bounded and they move apart evenly.

use std::sync::Arc;

use crate::history::Position;
use crate::world::World;

/// A checkpoint takes some 35 KB in a small busy cluster. Fewer would make seeking in a long run slower.
const MAX_CHECKPOINTS: usize = 40;
/// Bounds of the cost after which the next checkpoint is taken. A unit takes about a microsecond.
const MIN_SPACING: u64 = 400;
const MAX_SPACING: u64 = 5_000;

#[derive(Clone, Debug)]
pub(crate) struct Checkpoints {
    /// Oldest first, each with the cost of the run up to it. The first is at position 0.
    kept: Vec<(u64, Arc<World>)>,
    /// The replay cost of the whole run.
    cost: u64,
}

impl Checkpoints {
    pub fn new(start: &World) -> Self {
        Checkpoints { kept: vec![(0, Arc::new(start.clone()))], cost: 0 }
    }

    pub fn cost(&self) -> u64 {
        self.cost
    }

    pub fn worlds(&self) -> impl Iterator<Item = &World> {
        self.kept.iter().map(|(_, world)| world.as_ref())
    }

    /// Accounts for a new step at the end of the run, and keeps the world after it if a checkpoint is due.
    pub fn step_played(&mut self, cost: u64, world: &mut World) {
        self.cost += cost;
        let spacing = (self.cost / MAX_CHECKPOINTS as u64).clamp(MIN_SPACING, MAX_SPACING);
        if self.cost - self.newest().0 < spacing {
            return;
        }
        shrink_to_fit(world);
        self.kept.push((self.cost, Arc::new(world.clone())));
        if self.kept.len() > MAX_CHECKPOINTS {
            // Drop the checkpoint whose removal leaves the smallest gap. The first and the newest always stay.
            let gap_without = |n: &usize| self.kept[n + 1].0 - self.kept[n - 1].0;
            let least_missed = (1..MAX_CHECKPOINTS).min_by_key(gap_without).expect("the range is not empty");
            self.kept.remove(least_missed);
        }
    }

    /// Drops the checkpoints after a position.
    /// The steps after the last remaining checkpoint then count as one unit each.
    pub fn truncate(&mut self, position: Position) {
        self.kept.retain(|(_, world)| world.cluster.steps <= position);
        let (cost, world) = self.newest();
        self.cost = cost + position - world.cluster.steps;
    }

    fn newest(&self) -> &(u64, Arc<World>) {
        self.kept.last().expect("position 0 is always kept")
    }
}

/// Frees the spare capacity of what has changed since the last checkpoint, which the new one would otherwise keep
/// allocated.
fn shrink_to_fit(world: &mut World) {
    world.cluster.network.shrink_to_fit();
    for slot in world.cluster.slots.values_mut().filter_map(shrink_unshared) {
        slot.process.as_mut().and_then(shrink_unshared);
        for log in Arc::get_mut(&mut slot.disk).into_iter().flat_map(|disk| disk.logs.values_mut()) {
            shrink_unshared(log);
        }
    }
    for sender in world.truth.senders.values_mut() {
        sender.records.shrink_to_fit();
        sender.batches.shrink_to_fit();
    }
}

/// Replaces a value by its clone, whose collections have no spare capacity, and returns it. A value with another owner
/// is left alone, and gives `None`.
pub(crate) fn shrink_unshared<T: Clone>(value: &mut Arc<T>) -> Option<&mut T> {
    let value = Arc::get_mut(value)?;
    *value = value.clone();
    Some(value)
}
