//! Client activity for the timeline: one mark for each request sent, rejected, acknowledged, failed or read.
//!
//! A long run has too many to keep or draw. Each mark is then merged with the next one of the same activity and
//! partition, whatever other marks lie between them.
//!
//! A *mark* is one entry of this trace. A *raw* request is one that the admin client sends exactly as given, without a
//! producer.

use replication::base::id::{TopicId, TopicPartition};
use replication::base::map::Map;
use replication::base::time::SimTime;
use replication::message::Response;
use replication::message::application::{Answer, Completion, SendOutcome};

use crate::event::{Position, Step};
use crate::observe::Change;
use crate::packed::{PackedList, Row};

macro_rules! activities {
    ($($(#[$doc:meta])* $activity:ident $name:literal;)*) => {
        /// The kind of client activity that a mark stands for.
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
        pub enum ClientActivity { $($(#[$doc])* $activity),* }

        impl ClientActivity {
            const ALL: &[ClientActivity] = &[$(ClientActivity::$activity),*];

            pub fn name(self) -> &'static str { match self { $(ClientActivity::$activity => $name),* } }
        }
    };
}

activities! {
    /// A client sent records to a broker.
    Sent "sent";
    /// A broker answered a Produce with an error. A producer may try again.
    Refused "refused";
    /// A producer was told that its records are stored as its `acks` asks.
    Acknowledged "acknowledged";
    /// An application was told that its call failed for good.
    Failed "failed";
    /// A consumer's application was given records.
    Read "read";
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ClientMark {
    /// The position after the first of the merged steps.
    pub position: Position,
    pub at: SimTime,
    pub activity: ClientActivity,
    /// `None` for records that failed before they were assigned a partition.
    pub partition: Option<TopicPartition>,
    /// The number of records, or 0 if it is not counted: for a rejection, a failed read and the answer to a raw
    /// request.
    pub records: u64,
    /// The number of marks merged into this one.
    pub count: u32,
}

impl Row for ClientMark {
    type Columns = [u64; 7];

    /// `None` for a mark without a partition, which the list then keeps uncompressed.
    fn to_columns(&self) -> Option<Self::Columns> {
        let TopicPartition { topic, partition } = self.partition?;
        Some([
            self.position,
            self.at.0,
            self.activity as u64,
            topic.0.into(),
            partition as u64,
            self.records,
            self.count.into(),
        ])
    }

    fn from_columns(&[position, at, activity, topic, partition, records, count]: &Self::Columns) -> Self {
        let partition = Some(TopicPartition::new(TopicId(topic as u32), partition as i32));
        let activity = ClientActivity::ALL[activity as usize];
        ClientMark { position, at: SimTime(at), activity, partition, records, count: count as u32 }
    }
}

/// Above this number, marks are merged.
const MAX_MARKS: usize = 12_000;

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ClientTrace {
    /// Oldest first.
    marks: PackedList<ClientMark>,
}

impl ClientTrace {
    pub fn marks(&self) -> impl ExactSizeIterator<Item = ClientMark> {
        self.marks.iter().map(|mark| *mark)
    }

    pub(crate) fn record(&mut self, step: &Step, changes: &[Change]) {
        for change in changes {
            match change {
                Change::ProduceSent { partition, records, .. } => {
                    self.add(step, ClientActivity::Sent, Some(*partition), u64::from(*records));
                }
                Change::ProduceAnswered { partition, error, .. } if error.is_error() => {
                    self.add(step, ClientActivity::Refused, Some(*partition), 0);
                }
                _ => {}
            }
        }
        for completion in &step.completed {
            match completion {
                Completion::Sent { records, partition, outcome, .. } => {
                    let activity = match outcome {
                        SendOutcome::Acknowledged { .. } => ClientActivity::Acknowledged,
                        SendOutcome::Failed { .. } => ClientActivity::Failed,
                    };
                    self.add(step, activity, *partition, records.len() as u64);
                }
                Completion::Received { partition, from, next, .. } => {
                    let records = next.0.abs_diff(from.0);
                    self.add(step, ClientActivity::Read, Some(*partition), records);
                }
                Completion::ReadFailed { partition, .. } => self.add(step, ClientActivity::Failed, Some(*partition), 0),
                Completion::Answered { answer, .. } => self.record_raw_answer(step, answer),
            }
        }
    }

    /// Records an accepted raw Produce. A rejected one is recorded when the broker rejects it.
    fn record_raw_answer(&mut self, step: &Step, answer: &Answer) {
        let Answer::Response(response) = answer else { return };
        let Response::Produce(produced) = &**response else {
            return;
        };
        for result in produced.partitions.iter().filter(|result| !result.error.is_error()) {
            self.add(step, ClientActivity::Acknowledged, Some(result.partition), 0);
        }
    }

    fn add(&mut self, step: &Step, activity: ClientActivity, partition: Option<TopicPartition>, records: u64) {
        self.marks.push(ClientMark { position: step.number, at: step.at, activity, partition, records, count: 1 });
        if self.marks.len() > MAX_MARKS {
            self.merge_pairs();
        }
    }

    /// Among the marks of each activity and partition, merges the second into the first, the fourth into the third, and
    /// so on.
    fn merge_pairs(&mut self) {
        // Capacity for a little over half of the marks: each activity and partition can have one without a partner.
        let mut kept: Vec<ClientMark> = Vec::with_capacity(MAX_MARKS * 5 / 8);
        // For each activity and partition, the index in `kept` of the mark that still waits for its partner.
        let mut open: Map<_, Option<usize>> = Map::new();
        for mark in self.marks() {
            let open = open.entry((mark.activity, mark.partition)).or_default();
            match open.take() {
                Some(index) => {
                    let before = &mut kept[index];
                    before.records += mark.records;
                    before.count += mark.count;
                }
                None => {
                    *open = Some(kept.len());
                    kept.push(mark);
                }
            }
        }
        self.marks = PackedList::default();
        kept.into_iter().for_each(|mark| self.marks.push(mark));
    }

    pub(crate) fn truncate(&mut self, position: Position) {
        self.marks.truncate(self.marks.partition_point(|mark| mark.position <= position));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::event::{Rejected, StepKind};

    fn step(number: u64) -> Step {
        Step {
            number,
            at: SimTime(number * 10),
            kind: StepKind::Rejected(Rejected::NothingDue),
            explained: Vec::new(),
            completed: Vec::new(),
        }
    }

    #[test]
    fn merging_marks_keeps_their_counts() {
        let mut trace = ClientTrace::default();
        let partition = |n| Some(TopicPartition::new(TopicId(1), n));
        let total = 40_000u64;
        for n in 0..total {
            let activity = if n % 4 == 3 { ClientActivity::Refused } else { ClientActivity::Acknowledged };
            trace.add(&step(n), activity, partition((n % 2) as i32), 10);
        }
        assert!(trace.marks().len() <= MAX_MARKS);
        let sum = |activity| -> (u64, u64) {
            let of = trace.marks().filter(|mark| mark.activity == activity);
            of.fold((0, 0), |(count, records), mark| (count + u64::from(mark.count), records + mark.records))
        };
        assert_eq!(sum(ClientActivity::Refused), (total / 4, total / 4 * 10));
        assert_eq!(sum(ClientActivity::Acknowledged), (total / 4 * 3, total / 4 * 30));
        assert!(trace.marks().is_sorted_by_key(|mark| mark.position));
        assert_eq!(trace.marks().next().unwrap().position, 0);
    }
}
