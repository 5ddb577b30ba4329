//! Finds a record by its offset. `name` names it, and `state` says what has become of it.

pub mod name;
pub mod state;

use std::sync::Arc;

use replication::base::epoch::LeaderEpoch;
use replication::base::id::TopicPartition;
use replication::base::offset::Offset;
use replication::log::record::Record;
use replication::log::record_batch::RecordBatch;
use simulation::cluster::Slot;
use simulation::world::World;

pub fn batch_at(batches: &[Arc<RecordBatch>], offset: Offset) -> Option<&RecordBatch> {
    batches.get(batches.partition_point(|batch| batch.next_offset() <= offset)).map(|batch| &**batch)
}

pub fn record_in(batch: &RecordBatch, offset: Offset) -> Option<&Record> {
    batch.records.get(usize::try_from(offset.0 - batch.base_offset.0).ok()?)
}

/// A record that a log holds or once held, with its batch.
pub fn record_at<'a>(
    world: &'a World,
    partition: TopicPartition,
    offset: Offset,
    epoch: LeaderEpoch,
) -> Option<(&'a RecordBatch, &'a Record)> {
    let with_record = |batch: Option<&'a RecordBatch>| {
        let batch = batch.filter(|batch| batch.leader_epoch == epoch)?;
        Some((batch, record_in(batch, offset)?))
    };
    let held = |(_, slot): (_, &'a Slot)| with_record(slot.disk.log(partition)?.batch_at(offset).map(AsRef::as_ref));
    let mut losses = world.truth.losses.iter().filter(|loss| loss.partition == partition);
    world
        .cluster
        .brokers()
        .find_map(held)
        .or_else(|| losses.find_map(|loss| with_record(batch_at(&loss.batches, offset))))
}
