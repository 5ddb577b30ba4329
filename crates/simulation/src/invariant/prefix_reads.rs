//! I-26: a consumer reads on from its position unless its application seeks.

use replication::base::id::TopicPartition;

use super::{Check, Invariant, Report, is_exempt, last_recovery};
use crate::world::World;

pub const INVARIANT: Invariant = Invariant {
    code: "I-26",
    statement: "a consumer skips nothing and reads nothing twice by itself",
    source: "SubscriptionState, Fetcher; KIP-320",
    check: Check::Whole(check),
    sometimes: "a consumer has read ten batches",
    seen: |world, partition| {
        let reads = world.ghosts.reads.iter().filter(|(key, _)| key.1 == partition);
        reads.flat_map(|(_, reads)| reads.iter()).any(|read| read.next.0 - read.from.0 >= 10)
    },
};

fn check(world: &World, partition: TopicPartition, report: &mut Report) {
    if is_exempt(world, partition) {
        return;
    }
    let exempt_until = last_recovery(world, partition).map_or(0, |recovery| recovery.step);
    for jump in world.ghosts.jumps.iter().filter(|jump| jump.partition == partition && jump.step > exempt_until) {
        report.broken(&[], &[("from", jump.from.0), ("to", jump.to.0)]);
    }
}
