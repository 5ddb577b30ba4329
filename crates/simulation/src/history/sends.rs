//! An index of the acts that send records. It finds the act that sent a record without reading all acts of the run.
//!
//! A producer numbers its records in the order in which it gets them (`RecordId::n`). An explicit send carries the
//! numbers of its records. A *feed*, which sends at a rate, takes the numbers that are left between them.

use std::sync::Arc;

use replication::base::id::{ClientId, RecordId};
use replication::base::map::Map;
use replication::log::record::{Payload, Record};
use replication::message::Request;
use replication::message::application::{Command, RecordToSend};

use super::feeds::Stretch;
use crate::act::{Operation, StepInput};
use crate::event::Position;
use crate::feed::Feed;

/// The act that sent a record.
#[derive(Clone, Copy, Debug)]
pub struct Origin<'a> {
    /// The number of steps before the act.
    pub position: Position,
    /// How many `letters` the records before this one have taken, if its own act's earlier records have no keys.
    pub letters_used: u64,
    id: RecordId,
    source: Source<'a>,
    /// The record's index in `source`.
    index: u64,
}

impl Origin<'_> {
    /// Whether a feed sent the record.
    pub fn is_streamed(&self) -> bool {
        matches!(self.source, Source::Feed(_))
    }

    /// The key that the act gives the record. If two feeds of one producer interleave, the record may have another.
    pub fn key(&self) -> Option<String> {
        self.source.key(self.id, self.index)
    }

    /// `None` if a feed sent the record, because the acts do not tell which feed that was.
    pub fn arguments(&self) -> Option<SendArguments> {
        let index = self.index as usize;
        let (topic, partition, payload) = match self.source {
            Source::Send(topic, records) => (Some(topic), records[index].partition, &records[index].payload),
            Source::Raw(records) => (None, None, &records[index].payload),
            Source::Feed(_) => return None,
        };
        Some(SendArguments::new(self.position, topic, partition, payload, self.id))
    }
}

/// What an application passed to `send()`.
#[derive(Clone, Debug, Default)]
pub struct SendArguments {
    /// The number of steps before the act that sent it. In a feed, the records that follow each other share one.
    pub position: Position,
    /// `None` in a raw request, whose batch names the partition.
    pub topic: Option<Arc<str>>,
    /// `None` unless the application chose one.
    pub partition: Option<i32>,
    pub key: Option<Arc<str>>,
    pub value: Option<Arc<str>>,
}

impl SendArguments {
    fn new(
        position: Position,
        topic: Option<&Arc<str>>,
        partition: Option<i32>,
        payload: &Payload,
        id: RecordId,
    ) -> Self {
        SendArguments {
            position,
            topic: topic.cloned(),
            partition,
            key: payload.key_of(id),
            value: payload.value_of(id),
        }
    }

    pub(super) fn of_feed(stretch: &Stretch, id: RecordId) -> Self {
        let mut payload = stretch.feed.payload.clone();
        payload.renumber(id, stretch.number_of(id.n));
        SendArguments::new(stretch.position, Some(&stretch.feed.topic), stretch.feed.partition, &payload, id)
    }
}

/// How an act sends records: by `send()` calls, in a batch of a raw Produce request, or as a stream at a rate.
#[derive(Clone, Copy, Debug)]
enum Source<'a> {
    Send(&'a Arc<str>, &'a [RecordToSend]),
    Raw(&'a [Record]),
    Feed(&'a Feed),
}

impl Source<'_> {
    /// The first record's number. `None` for a feed, whose records get theirs only when they are due.
    fn first(self) -> Option<u64> {
        match self {
            Source::Send(_, records) => records.first().map(|record| record.id.n.into()),
            Source::Raw(records) => records.first().map(|record| record.id.n.into()),
            Source::Feed(_) => None,
        }
    }

    fn count(self) -> u64 {
        match self {
            Source::Send(_, records) => records.len() as u64,
            Source::Raw(records) => records.len() as u64,
            Source::Feed(feed) => feed.left,
        }
    }

    /// The key of the record `id`, which is at `index` in this source.
    fn key(self, id: RecordId, index: u64) -> Option<String> {
        match self {
            Source::Send(_, records) => records.get(index as usize).and_then(|it| it.payload.key_of(it.id)),
            Source::Raw(records) => records.get(index as usize).and_then(Record::key),
            Source::Feed(feed) => {
                let mut payload = feed.payload.clone();
                payload.renumber(id, feed.next.saturating_add_unsigned(index));
                payload.key_of(id)
            }
        }
        .as_deref()
        .map(String::from)
    }
}

/// The source of this index among those of an act, and its producer. Only a raw request can have more than one.
fn source_of(input: &StepInput, index: usize) -> Option<(ClientId, Source<'_>)> {
    let StepInput::Operate(operation) = input else { return None };
    match operation {
        Operation::Feed { client, feed } if index == 0 => Some((*client, Source::Feed(feed))),
        Operation::Command { client, command: Command::Send { topic, records } } if index == 0 => {
            Some((*client, Source::Send(topic, records)))
        }
        Operation::Command { client, command: Command::Request { request, .. } } => {
            let Request::Produce(produce) = &**request else { return None };
            produce.batches.get(index).map(|(_, batch)| (*client, Source::Raw(&batch.records)))
        }
        _ => None,
    }
}

/// The records of one source.
#[derive(Clone, Copy, Debug)]
struct Series {
    position: Position,
    source_index: usize,
    /// The number of its first record; 0 for a feed.
    first: u64,
    count: u64,
    /// The number of records in its list up to and including its own.
    total: u64,
    /// The number of `letters` that all earlier series of the run have taken.
    letters_used: u64,
}

/// The series of one producer, oldest first.
#[derive(Clone, Debug, Default)]
struct Lists {
    explicit: Vec<Series>,
    feeds: Vec<Series>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Sends {
    by_producer: Map<ClientId, Lists>,
    /// The number of `letters` that all series have taken. A record without a key is named by the next one.
    letters_used: u64,
}

impl Sends {
    /// Adds the records, if any, of the act that follows `position`, the end of the run.
    pub fn record(&mut self, position: Position, input: &StepInput) {
        for (source_index, (producer, source)) in (0..).map_while(|index| source_of(input, index)).enumerate() {
            let lists = self.by_producer.entry(producer).or_default();
            let list = if source.first().is_some() { &mut lists.explicit } else { &mut lists.feeds };
            let count = source.count();
            list.push(Series {
                position,
                source_index,
                first: source.first().unwrap_or(0),
                count,
                total: list.last().map_or(0, |last| last.total) + count,
                letters_used: self.letters_used,
            });
            // The first record decides for the whole series. A blank key counts as none.
            self.letters_used += match source.key(RecordId { producer, n: 0 }, 0) {
                // A key that is the next letter takes it, or the next record without a key would have the same name.
                Some(key) if !key.trim().is_empty() => u64::from(*key == *letters(self.letters_used)),
                _ => count,
            };
        }
    }

    /// Forgets the acts from `position` on.
    pub fn truncate(&mut self, position: Position) {
        for list in self.by_producer.values_mut().flat_map(|lists| [&mut lists.explicit, &mut lists.feeds]) {
            let kept = before(list, position).len();
            self.letters_used =
                list.get(kept).map_or(self.letters_used, |dropped| dropped.letters_used.min(self.letters_used));
            list.truncate(kept);
        }
    }

    /// The position of the newest act before `position` that sends records.
    pub fn newest_before(&self, position: Position) -> Option<Position> {
        let lists = self.by_producer.values().flat_map(|lists| [&lists.explicit, &lists.feeds]);
        lists.filter_map(|list| before(list, position).last()).map(|series| series.position).max()
    }

    /// Finds a record among the acts before `position`. `act_at` gives the act that follows a position.
    pub fn origin<'a>(
        &self,
        id: RecordId,
        position: Position,
        act_at: impl FnOnce(Position) -> Option<&'a StepInput>,
    ) -> Option<Origin<'a>> {
        let lists = self.by_producer.get(&id.producer)?;
        let n = u64::from(id.n);
        let explicit = before(&lists.explicit, position);
        let (series, index) = match explicit[..explicit.partition_point(|series| series.first <= n)].last() {
            Some(series) if n - series.first < series.count => (series, n - series.first),
            earlier => {
                let among_feeds = n.saturating_sub(earlier.map_or(0, |series| series.total));
                let feeds = before(&lists.feeds, position);
                let feed = feeds.get(feeds.partition_point(|feed| feed.total <= among_feeds))?;
                (feed, among_feeds - (feed.total - feed.count))
            }
        };
        let (_, source) = source_of(act_at(series.position)?, series.source_index)?;
        Some(Origin { position: series.position, letters_used: series.letters_used + index, id, source, index })
    }
}

/// The series whose acts come before `position`.
fn before(list: &[Series], position: Position) -> &[Series] {
    &list[..list.partition_point(|series| series.position < position)]
}

/// A to Z, then AA, AB and so on, like the columns of a spreadsheet.
pub fn letters(number: u64) -> String {
    let mut name = if number < 26 { String::new() } else { letters(number / 26 - 1) };
    name.push(char::from(b'A' + (number % 26) as u8));
    name
}
