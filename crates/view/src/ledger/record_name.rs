//! Names records for the page's picture and its captions. A name is the key, or a letter if the record has none.
//!
//! An act is something done to the cluster, and its position is the number of steps before it. Letters are given in the
//! order of the acts that send, so a record keeps its name whatever happens later. A feed is an act that sends a stream
//! of records at a fixed rate.

use replication::base::id::{ClientId, RecordId};
use replication::base::offset::Offset;
use replication::log::record::Record;
use replication::message::Request;
use replication::message::application::{Command, RecordToSend};
use simulation::act::{Act, Operation};
use simulation::feed::Feed;
use simulation::ground_truth::appends;
use simulation::history::History;
use simulation::world::World;

use crate::board::record_status::record_at;
use crate::event::records::record_in;
use crate::name::find_partition;

/// The maximum number of a key's characters in a name.
const MAX_KEY_CHARS: usize = 24;

/// The records of one act.
#[derive(Debug)]
struct Series<'a> {
    producer: ClientId,
    source: Source<'a>,
    /// The position of the act.
    position: u64,
    /// The number of records without a key in earlier acts.
    first_letter: u64,
}

/// How an act sends records: by `send()` calls, in a raw Produce request, or as a stream at a rate.
#[derive(Debug)]
enum Source<'a> {
    Send(&'a [RecordToSend]),
    Raw(&'a [Record]),
    Feed(&'a Feed),
}

/// Looks up the names of records.
#[derive(Debug)]
pub struct Names<'a> {
    world: &'a World,
    series: Vec<Series<'a>>,
}

impl Source<'_> {
    /// The first record's number (`RecordId::n`). `None` for a feed, whose records get theirs only when they are due.
    fn first(&self) -> Option<u64> {
        match self {
            Source::Send(records) => records.first().map(|record| record.id.n.into()),
            Source::Raw(records) => records.first().map(|record| record.id.n.into()),
            Source::Feed(_) => None,
        }
    }

    fn count(&self) -> u64 {
        match self {
            Source::Send(records) => records.len() as u64,
            Source::Raw(records) => records.len() as u64,
            Source::Feed(feed) => feed.left,
        }
    }

    /// The name made from the key of the record `id`, which is at `index` in this source. `None` if it has no key.
    fn key(&self, id: RecordId, index: u64) -> Option<String> {
        let key = match self {
            Source::Send(records) => records.get(index as usize).and_then(|it| it.payload.key_of(it.id)),
            Source::Raw(records) => records.get(index as usize).and_then(Record::key),
            Source::Feed(feed) => {
                let mut payload = feed.payload.clone();
                payload.renumber(id, feed.next.saturating_add_unsigned(index));
                payload.key_of(id)
            }
        };
        key.as_deref().and_then(from_key)
    }
}

impl<'a> Names<'a> {
    /// The names of the records sent up to the history's current position.
    pub fn new(history: &'a History) -> Self {
        Names::up_to(history, history.position())
    }

    /// The names of the records sent by the acts before `position`.
    pub fn up_to(history: &'a History, position: u64) -> Self {
        let (mut series, mut letters) = (Vec::new(), 0);
        for (position, choice) in history.choices().range(..position) {
            let mut add = |producer, source: Source<'a>| {
                // The first record decides for the whole series.
                let has_keys = source.key(RecordId { producer, n: 0 }, 0).is_some();
                let first_letter = letters;
                letters += if has_keys { 0 } else { source.count() };
                series.push(Series { producer, source, position: *position, first_letter });
            };
            match &choice.act {
                Act::Operate(Operation::Feed { client, feed }) => add(*client, Source::Feed(feed)),
                Act::Operate(Operation::Command { client, command: Command::Send { records, .. } }) => {
                    add(*client, Source::Send(records));
                }
                Act::Operate(Operation::Command { client, command: Command::Request { request, .. } }) => {
                    if let Request::Produce(produce) = &**request {
                        produce.batches.iter().for_each(|(_, batch)| add(*client, Source::Raw(&batch.records)));
                    }
                }
                _ => {}
            }
        }
        Names { world: history.world(), series }
    }

    /// The series that contains a record, and the record's index in it. Explicit sends know their record numbers; the
    /// remaining numbers go to the feeds, in the order of the feeds.
    fn find(&self, id: RecordId) -> Option<(&Series<'a>, u64)> {
        let producers_series = self.series.iter().filter(|series| series.producer == id.producer);
        // Subtracting the earlier explicit sends leaves the record's index among the records of feeds.
        let mut index = u64::from(id.n);
        for series in producers_series.clone().rev() {
            match series.source.first().and_then(|first| u64::from(id.n).checked_sub(first)) {
                Some(within) if within < series.source.count() => return Some((series, within)),
                Some(_) => index = index.saturating_sub(series.source.count()),
                None => {}
            }
        }
        producers_series.filter(|series| series.source.first().is_none()).find_map(|series| {
            let found = (index < series.source.count()).then_some((series, index));
            index = index.saturating_sub(series.source.count());
            found
        })
    }

    /// The position of the act that sent a record.
    pub fn sent_by_act(&self, id: RecordId) -> u64 {
        self.find(id).map_or(0, |(series, _)| series.position)
    }

    /// `None` for markers and coordinators' records.
    pub fn of_record(&self, record: &Record) -> Option<String> {
        self.with_key(record.id, record.key().as_deref())
    }

    /// Like `of_record`, for a record given by its id and key.
    pub fn with_key(&self, id: RecordId, key: Option<&str>) -> Option<String> {
        if id == RecordId::CONTROL {
            return None;
        }
        key.and_then(from_key).or_else(|| self.find(id).map(|(series, index)| letters(series.first_letter + index)))
    }

    /// The name of the record at an offset of the leader's log. If the leader has none there, of the record on which
    /// all other logs agree.
    pub fn at(&self, partition: &str, offset: i64) -> Option<String> {
        let (cluster, offset) = (&self.world.cluster, Offset(offset));
        let id = find_partition(cluster.metadata()?, partition)?;
        let leader = crate::why::read::acting_leader(cluster, cluster.metadata()?, id);
        let in_log = |broker| record_in(cluster.log(broker, id)?.batch_at(offset)?, offset);
        let agreed = || {
            let mut all = cluster.brokers().filter_map(|(broker, _)| in_log(broker));
            all.next().filter(|first| all.all(|other| other.id == first.id))
        };
        self.of_record(leader.and_then(in_log).or_else(agreed)?)
    }

    /// The name of any record that was sent, even if no log has it.
    pub fn of(&self, id: RecordId) -> String {
        let Some((series, index)) = self.find(id) else { return String::new() };
        // Two feeds of one producer can interleave. Then only the record itself has the right key.
        let stored = || {
            let batch = self.world.truth.record(id)?.1.filter(|_| series.source.first().is_none())?;
            let (partition, after_first) = (batch.partition?, i64::from(id.n - batch.first.n));
            appends(&batch).find_map(|at| record_at(self.world, partition, at.base_offset + after_first, at.epoch))
        };
        stored()
            .and_then(|(_, record)| self.of_record(record))
            .or_else(|| series.source.key(id, index))
            .unwrap_or_else(|| letters(series.first_letter + index))
    }
}

/// The name for a key, or `None` if it is blank. A long key loses its middle, because keys often differ only at the
/// end.
fn from_key(key: &str) -> Option<String> {
    let starts = || key.char_indices().map(|(at, _)| at);
    match (starts().nth(MAX_KEY_CHARS / 2), starts().nth_back(MAX_KEY_CHARS / 2 - 1)) {
        _ if key.trim().is_empty() => None,
        (Some(head), Some(tail)) if head < tail => Some(format!("{}…{}", &key[..head], &key[tail..])),
        _ => Some(key.into()),
    }
}

/// A to Z, then AA, AB and so on, like the columns of a spreadsheet.
fn letters(number: u64) -> String {
    let mut name = if number < 26 { String::new() } else { letters(number / 26 - 1) };
    name.push(char::from(b'A' + (number % 26) as u8));
    name
}
