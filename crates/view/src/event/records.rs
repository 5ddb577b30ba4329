//! Finds the records that an event is about, so that its sentence can name them.

use std::sync::Arc;

use replication::base::id::{BrokerId, RecordId, TopicPartition};
use replication::base::offset::Offset;
use replication::log::record_batch::RecordBatch;
use replication::message::application::Completion;
use simulation::observe::Change;
use simulation::world::World;

use crate::record::name::Names;
use crate::record::{batch_at, record_in};

/// If an event has more records than this, only the first and the last are named.
const MOST_NAMED: i64 = 3;

/// A record's id, with its key if that is known.
pub type Mention = (RecordId, Option<Arc<str>>);

/// The records that an event is about, read from the world right after the change. Empty if one of them cannot be
/// found.
pub fn mentioned(change: &Change, after: &World) -> Vec<Mention> {
    let in_log = |broker: &BrokerId, partition: &TopicPartition, from: &Offset, to: Offset| {
        let log = after.cluster.log(*broker, *partition)?;
        mentions_between(*from, to, &|offset| log.batch_at(offset).map(|batch| &**batch))
    };
    let found = match change {
        Change::Appended { broker, partition, base_offset: from, next_offset: to, .. }
        | Change::HighWatermarkMoved { broker, partition, from, to, is_leader: true, .. } => {
            in_log(broker, partition, from, *to)
        }
        Change::FetchAnswered { broker, partition, base_offset, records, .. } => {
            in_log(broker, partition, base_offset, Offset(base_offset.0 + i64::from(*records)))
        }
        Change::Truncated { broker, partition, from, to } => {
            let loss = after.truth.losses.iter().rfind(|it| (it.broker, it.partition) == (*broker, *partition));
            loss.and_then(|loss| mentions_between(*to, *from, &|offset| batch_at(&loss.batches, offset)))
        }
        Change::Completed { completion: Completion::Received { batches, left_out, from, next, .. }, .. } => {
            // If batches were left out, the consumer did not get every record between the two offsets.
            mentions_between(*from, *next, &|offset| batch_at(batches, offset)).filter(|_| left_out.is_empty())
        }
        Change::Completed { completion: Completion::Sent { records, .. }, .. } => {
            sample_mentions(records.len() as i64, &|index| Some((*records.get(index as usize)?, None)))
        }
        Change::ProduceSent { first, records, .. } => sample_mentions(i64::from(*records), &|index| {
            Some((after.truth.records_of_batch(*first, index as u32).next()?, None))
        }),
        _ => None,
    };
    found.unwrap_or_default()
}

/// The records' names. Empty if one has no name, as with a transaction marker.
pub fn named(mentions: &[Mention], names: &Names<'_>) -> Vec<String> {
    let mut all = Vec::new();
    for (id, key) in mentions {
        let name = match key {
            Some(key) => names.with_key(*id, Some(key)).unwrap_or_default(),
            None => names.of(*id),
        };
        if name.is_empty() {
            return Vec::new();
        }
        all.push(name);
    }
    all
}

/// The mentions of `count` consecutive records: all of them, or only the first and the last.
fn sample_mentions(count: i64, mention_at: &dyn Fn(i64) -> Option<Mention>) -> Option<Vec<Mention>> {
    let stride = if count > MOST_NAMED { count - 1 } else { 1 };
    let mut mentions = Vec::new();
    for index in (0..count).step_by(stride as usize) {
        mentions.push(mention_at(index)?);
    }
    Some(mentions)
}

fn mentions_between<'a>(
    from: Offset,
    to: Offset,
    batch_at: &dyn Fn(Offset) -> Option<&'a RecordBatch>,
) -> Option<Vec<Mention>> {
    sample_mentions(to.0 - from.0, &|index| {
        let offset = Offset(from.0 + index);
        record_in(batch_at(offset).filter(|batch| batch.cleaning_at(offset).is_none())?, offset)
            .map(|record| (record.id, record.key()))
    })
}
