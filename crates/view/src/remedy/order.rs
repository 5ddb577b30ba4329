//! A person undoes several faults one at a time, in any order unless one is named.

use replication::base::id::BrokerId;
use simulation::world::World;

use super::step::{Step, starts_last};

/// The steps with each fault undone in a step of its own, in several orders. Each fault comes first in one of them, and
/// any two faults come in both orders. Empty if no step undoes more than one fault.
pub(super) fn one_at_a_time(steps: &[Step]) -> Vec<Vec<Step>> {
    let steps = starts_last(steps);
    let count = |step: &Step| if let Step::Undo(faults) = step { faults.len() } else { 1 };
    let most = steps.iter().map(count).max().unwrap_or(0);
    let rotations = (0..most).filter(|_| most > 1).map(|by| (by, false));
    let in_order = |(by, is_reversed): (usize, bool)| {
        let split = |step: &Step| {
            let Step::Undo(faults) = step else { return vec![step.clone()] };
            let mut single = Vec::from_iter(faults.iter().map(|fault| Step::Undo(vec![fault.clone()])));
            single.rotate_left(by % faults.len());
            if is_reversed {
                single.reverse();
            }
            single
        };
        steps.iter().flat_map(split).collect()
    };
    rotations.chain((most > 2).then_some((0, true))).map(in_order).collect()
}

/// How many intact brokers these steps start after one whose disk has lost records. Of two orders that do equally well in
/// a trial, the one with fewer is safer: combined nodes that wait for their quorum register in an order that nobody
/// chose, so the damaged one may have lost that race only by luck.
pub(super) fn starts_after_damaged(steps: &[Step], World { cluster, truth }: &World) -> usize {
    let is_damaged =
        |broker: &BrokerId| cluster.partitions().into_iter().any(|id| truth.disk_lost_records(*broker, id));
    let started = steps.iter().flat_map(Step::started).filter_map(|node| node.broker());
    started.skip_while(|broker| !is_damaged(broker)).filter(|broker| !is_damaged(broker)).count()
}
