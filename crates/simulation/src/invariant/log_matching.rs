//! I-08: two replicas have the same records below the lower of their high watermarks.
//!
//! Not checked while the partition is exempt: after an unclean election, a returning replica keeps its old high
//! watermark until its first fetch.

use replication::base::id::TopicPartition;

use super::{Check, Invariant, Report, first_difference, is_exempt};
use crate::world::World;

pub const INVARIANT: Invariant = Invariant {
    code: "I-08",
    statement: "records below two replicas' high watermarks are the same",
    source: "KIP-101, KIP-279, KIP-320; LogMatching of the TLA+ model",
    check: Check::State(check),
    situation: "two replicas have different high watermarks",
    is_reached: |world, partition| {
        let replicas = world.cluster.replicas(partition);
        replicas.windows(2).any(|pair| pair[0].1.high_watermark != pair[1].1.high_watermark)
    },
};

fn check(world: &World, partition: TopicPartition, report: &mut Report) {
    if is_exempt(world, partition) {
        return;
    }
    let replicas = world.cluster.replicas(partition);
    for (n, (one, a)) in replicas.iter().enumerate() {
        for (other, b) in &replicas[n + 1..] {
            let logs = (world.cluster.log(*one, partition), world.cluster.log(*other, partition));
            let (Some(x), Some(y)) = logs else { continue };
            let bound = a.high_watermark.min(b.high_watermark);
            if let Some(offset) =
                first_difference(world, partition, x, y, report.committed_from(&[*one, *other])..bound)
            {
                report.violation(&[*one, *other], &[("offset", offset.0), ("below", bound.0)]);
            }
        }
    }
}
