//! Invariant I-15 (docs/reference/invariants.md): a leader's high watermark does not change while its ISR, as the
//! controller has confirmed it, is below min ISR. Kafka 3.6 does not promise this.
//!
//! A broker applies the partition changes of one metadata update before its config changes. If the same update refills the
//! ISR and raises `min.insync.replicas`, the high watermark rightly moves in between, under the old setting.
//! Source: BrokerMetadataPublisher.onMetadataUpdate.

use replication::base::id::TopicPartition;
use replication::base::rule::Rule;

use super::{Check, Invariant, PartitionSnapshot, Report};
use crate::queries::Role;
use crate::world::World;

pub const INVARIANT: Invariant = Invariant {
    code: "I-15",
    statement: "the high watermark does not advance while the ISR is below min.insync.replicas",
    source: "Partition.maybeIncrementLeaderHW, isUnderMinIsr; KIP-966",
    check: Check::Step(check),
    exercised_when: "a leader below min ISR has records above its high watermark",
    is_exercised: |world, partition| {
        world.cluster.acting_leader(partition).is_some_and(|(broker, replica)| {
            let leading = world.cluster.leading(broker, partition);
            replica.high_watermark < replica.log_end_offset && leading.is_some_and(|leading| leading.under_min_isr)
        })
    },
};

fn check(before: &PartitionSnapshot, after: &World, partition: TopicPartition, report: &mut Report) {
    if !after.cluster.rules.version.has_rule(Rule::MinIsrHoldsHighWatermark) {
        return;
    }
    for (broker, new) in after.cluster.replicas(partition) {
        let Some(old) = before.replica(broker) else {
            continue;
        };
        // It has led in one epoch throughout the step: below min ISR before, and now under both the old and the new
        // setting.
        if (old.role, old.leader_epoch) == (Role::Leader, new.leader_epoch)
            && let Some(was) = before.leading(broker).filter(|was| was.under_min_isr)
            && let Some(is) = after.cluster.leading(broker, partition)
            && (is.isr.len() as i32) < was.min_isr.min(is.min_isr)
        {
            report.expect(
                old.high_watermark == new.high_watermark,
                &[broker],
                &[("from", old.high_watermark.0), ("to", new.high_watermark.0)],
            );
        }
    }
}
