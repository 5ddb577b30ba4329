//! One file for each kind of question. `impact` compares two trials, and `healing` says what to wait for.

mod controllers;
mod healing;
mod health;
mod impact;
mod lag;
mod reassignment;
mod rolling_restart;
mod weak_spots;
mod what_if;

use crate::Planner;
use crate::trial::PartitionState;

fn names<'a>(states: impl IntoIterator<Item = &'a PartitionState>) -> Vec<String> {
    states.into_iter().map(PartitionState::name).collect()
}

impl Planner {
    /// Fills a list of replicas up to `copies` with running brokers, from racks that it lacks first. `turn` spreads the
    /// choices of successive partitions. `None` if there are too few brokers.
    fn filled_up(&self, mut replicas: Vec<i32>, copies: usize, avoided: &[i32], turn: usize) -> Option<Vec<i32>> {
        while replicas.len() < copies {
            let running = self.layout.brokers.iter().filter(|broker| !broker.down).map(|broker| broker.id);
            let mut free: Vec<_> = running.filter(|id| !replicas.contains(id) && !avoided.contains(id)).collect();
            let in_same_rack = |id: &i32| replicas.iter().filter(|r| self.rack_of(**r) == self.rack_of(*id)).count();
            let fewest = free.iter().map(in_same_rack).min()?;
            free.retain(|id| in_same_rack(id) == fewest);
            replicas.push(free[turn % free.len()]);
        }
        Some(replicas)
    }
}
