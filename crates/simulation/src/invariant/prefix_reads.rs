//! Invariant I-26 (docs/reference/invariants.md): each read of a consumer continues where the previous one ended,
//! unless its position was set or reset.
//!
//! Not checked while the partition is *exempt*: outside Kafka's guarantees, as after an unclean election
//! (`exemption.rs`).

use replication::base::id::TopicPartition;

use super::{Check, Invariant, Report, is_exempt, last_recovery};
use crate::world::World;

pub const INVARIANT: Invariant = Invariant {
    code: "I-26",
    statement: "a consumer neither skips nor repeats records unless its position is changed",
    source: "SubscriptionState, Fetcher; KIP-320",
    check: Check::WholeLog(check),
    exercised_when: "a consumer has read ten offsets in a row",
    is_exercised: |world, partition| {
        let reads = world.truth.reads.iter().filter(|((_, of), _)| *of == partition);
        reads.flat_map(|(_, reads)| reads.iter()).any(|read| read.next.0 - read.from.0 >= 10)
    },
};

fn check(world: &World, partition: TopicPartition, report: &mut Report) {
    if is_exempt(world, partition) {
        return;
    }
    // A jump is a read that did not continue the previous one. Those up to the end of the last exemption are excused.
    let exempt_until = last_recovery(world, partition).map_or(0, |recovery| recovery.step);
    for jump in world.truth.jumps.iter().filter(|jump| jump.partition == partition && jump.step > exempt_until) {
        report.violation(&[], &[("from", jump.from.0), ("to", jump.to.0)]);
    }
}
