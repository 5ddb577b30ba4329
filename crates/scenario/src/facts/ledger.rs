//! Reads the facts that a story can test about lost and duplicated records. They come from the ledger, which tells what
//! became of every record sent, and from `truth`, the simulation's own record of what happened.

use replication::base::id::ClientId;
use simulation::ground_truth::{BatchTruth, appends};
use simulation::history::History;
use simulation::ledger::{Fate, Ledger};

use crate::language::condition::FactValue;

/// `lost` and `duplicated`; `None` for any other fact.
pub fn of_producer(history: &History, producer: ClientId, name: &str) -> Option<FactValue> {
    let is_counted: fn(&Ledger<'_>, &BatchTruth) -> bool = match name {
        "lost" => |ledger, batch| ledger.is_acknowledged(batch) && ledger.fate(batch) == Fate::Lost,
        "duplicated" => |ledger, batch| ledger.appends_at_leader(batch).count() > 1,
        _ => return None,
    };
    let ledger = Ledger::new(history.world(), history.track());
    let mut count = 0;
    if let Some(sender) = history.world().truth.senders.get(&producer) {
        for batch in sender.batches.iter() {
            if is_counted(&ledger, &batch) {
                count += i64::from(batch.records);
            }
        }
    }
    Some(FactValue::Number(count))
}

/// `read-then-lost` and `duplicated`; `None` for any other fact.
pub fn of_consumer(history: &History, consumer: ClientId, name: &str) -> Option<FactValue> {
    let wants_lost = match name {
        "read-then-lost" => true,
        "duplicated" => false,
        _ => return None,
    };
    let ledger = Ledger::new(history.world(), history.track());
    let (min_reads, mut count) = (if wants_lost { 1 } else { 2 }, 0);
    for sender in history.world().truth.senders.values() {
        for batch in sender.batches.iter() {
            if !wants_lost || ledger.fate(&batch) == Fate::Lost {
                count += (0..batch.records)
                    .filter(|index| times_read(history, consumer, &batch, *index) >= min_reads)
                    .count();
            }
        }
    }
    Some(FactValue::Number(count as i64))
}

/// How often a consumer was given one record of a batch, summed over every offset and epoch at which a leader
/// appended it. `index` is the record's place in the batch.
fn times_read(history: &History, consumer: ClientId, batch: &BatchTruth, index: u32) -> usize {
    let truth = &history.world().truth;
    let Some(partition) = batch.partition else { return 0 };
    let Some(reads) = truth.reads.get(&(consumer, partition)) else { return 0 };
    let delivered = appends(batch).filter(|append| !truth.has_skipped(consumer, partition, append.base_offset));
    let times = delivered.map(|append| {
        let offset = append.base_offset + i64::from(index);
        reads.iter().filter(|read| read.epoch == append.epoch && read.has(offset)).count()
    });
    times.sum()
}
