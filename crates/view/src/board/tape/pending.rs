//! The records that producers still hold for a partition, and that its leader's log does not have. Only the producer
//! knows the partition of a record that it has not sent yet.

use replication::base::id::TopicPartition;
use replication::base::map::Map;
use simulation::ground_truth::appends;
use simulation::world::World;

use super::log::LeaderLog;
use crate::process::held_batches;

#[derive(Clone, Copy, Default)]
pub(super) struct Pending {
    pub records: i64,
    pub refusal: Option<&'static str>,
}

/// For each partition that has any. One that is missing from `logs` has no log on any broker.
pub(super) fn pending(world: &World, logs: &Map<TopicPartition, LeaderLog<'_>>) -> Map<TopicPartition, Pending> {
    let mut all = Map::<TopicPartition, Pending>::new();
    for batch in world.cluster.slots.values().flat_map(|slot| held_batches(slot)) {
        let Some(first) = batch.records().first() else { continue };
        let Some((_, truth)) = world.truth.record(first.id) else { continue };
        let stored_at = |offset| logs.get(&batch.partition)?.log.batch_at(offset);
        let is_at = |offset| stored_at(offset).is_some_and(|stored| stored.id_at(offset) == Some(first.id));
        if truth.as_deref().is_some_and(|it| it.result.is_some() || appends(it).any(|it| is_at(it.base_offset))) {
            continue;
        }
        let pending = all.entry(batch.partition).or_default();
        pending.records += batch.records().len() as i64;
        pending.refusal =
            pending.refusal.or(truth.and_then(|it| it.error_response).map(|rejection| rejection.error.name()));
    }
    all
}
