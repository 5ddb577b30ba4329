//! The record of causes: what the processes reported when they decided, kept for as long as an explanation may need it.
//!
//! *Why*, the ledger and the captions read it instead of inferring a cause from the state. An entry that is missing
//! means that the cause is not known, as for a broker that a story declares fenced.

use std::sync::Arc;

use replication::base::cause::{Fencing, Halt};
use replication::base::chunks::Chunks;
use replication::base::id::{BrokerId, NodeId, RecordId, TopicId, TopicPartition};
use replication::base::map::Map;
use replication::base::offset::Offset;
use replication::base::raft::RaftEvent;
use replication::base::set::Set;
use replication::base::time::SimTime;
use replication::base::why::Why;
use replication::message::application::{Completion, SendError, SendOutcome};

use super::{BatchTruth, ErrorResponse, GroundTruth};
use crate::cluster::StepTime;
use crate::event::Step;

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Causes {
    /// Why and since when each fenced broker is fenced.
    pub fencings: Arc<Map<BrokerId, (Fencing, SimTime)>>,
    /// The followers that had never caught up in their leader's epoch when it last proposed to take them out of the ISR.
    /// It does that whatever `replica.lag.time.max.ms` is.
    pub never_caught_up: Arc<Set<(TopicPartition, BrokerId)>>,
    /// Every batch that a producer has reported as failed, oldest first.
    pub failed_sends: Chunks<FailedSend>,
    /// The partition and base offset of each batch that a leader has recognised as a retry, and the step in which it did.
    recognised_retries: Chunks<(TopicPartition, Offset, u64)>,
    /// Every time that a leader of the quorum replaced committed metadata, oldest first.
    pub metadata_losses: Vec<MetadataLoss>,
    /// The topics that vanished in such a loss.
    pub forgotten_topics: Set<TopicId>,
    /// The tombstones that a follower with an older value of their key never got. This is a gap in Kafka's guarantees.
    pub missed_tombstones: Arc<Set<(TopicPartition, Offset)>>,
    /// The same for markers, by the id of their producer.
    pub missed_markers: Arc<Set<(TopicPartition, i64)>>,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct FailedSend {
    /// The batch's first record.
    pub first: RecordId,
    pub records: u32,
    /// `None` if it failed before it had one. Unlike `BatchTruth::partition`, this is also known if it was never sent.
    pub partition: Option<TopicPartition>,
    pub error: SendError,
    /// The setting whose limit it had reached, if that is why it failed.
    pub setting: Option<&'static str>,
    /// The error in the last response that the producer got for it.
    pub error_response: Option<ErrorResponse>,
    pub when: StepTime,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct MetadataLoss {
    /// The controller that leads without the records.
    pub leader: NodeId,
    pub when: StepTime,
}

impl FailedSend {
    /// The last rejection, unless it is the error that the application got.
    pub fn earlier_rejection(&self) -> Option<ErrorResponse> {
        self.error_response.filter(|error_response| self.error != SendError::Broker(error_response.error))
    }
}

impl Causes {
    /// Whether a leader has answered a retry of this batch with the offset of its first copy.
    pub fn was_recognised(&self, batch: &BatchTruth) -> bool {
        let Some(append) = batch.append else { return false };
        let mut since = self.recognised_retries.iter().rev().take_while(|(.., step)| *step >= append.step);
        since.any(|(partition, offset, _)| (Some(*partition), *offset) == (batch.partition, append.base_offset))
    }

    /// How a batch failed, if a producer has reported that.
    pub fn failure_of(&self, batch: &BatchTruth) -> Option<&FailedSend> {
        let step = batch.result?.step;
        let mut since = self.failed_sends.iter().rev().take_while(|failed| failed.when.step >= step);
        since.find(|failed| failed.first == batch.first)
    }
}

impl GroundTruth {
    /// Keeps the causes that were reported in a step. A quorum reports those of its decisions when it commits them.
    pub(crate) fn note_causes(&mut self, step: &Step) {
        for why in &step.explained {
            match *why {
                Why::Fenced { broker, because } => {
                    Arc::make_mut(&mut self.causes.fencings).insert(broker, (because, step.at));
                }
                Why::OutOfSync { partition, replica, last_caught_up: None, .. } => {
                    Arc::make_mut(&mut self.causes.never_caught_up).insert((partition, replica));
                }
                Why::OutOfSync { partition, replica, .. } => {
                    Arc::make_mut(&mut self.causes.never_caught_up).remove(&(partition, replica));
                }
                Why::DuplicateBatch { partition, base_offset, .. } => {
                    self.causes.recognised_retries.push((partition, base_offset, step.number));
                }
                Why::Raft(RaftEvent::Halted { node, because }) => self.note_halt(step, Some(node), because),
                Why::MissedTombstone { partition, offset, .. } => {
                    Arc::make_mut(&mut self.causes.missed_tombstones).insert((partition, offset));
                }
                Why::MissedMarker { partition, producer_id, .. } => {
                    Arc::make_mut(&mut self.causes.missed_markers).insert((partition, producer_id));
                }
                Why::CountedAcrossGap { partition } => {
                    if let Some(tracked) = self.partition_mut(partition) {
                        tracked.gaps.counted_across_gap = true;
                    }
                }
                Why::DirectoryFailed { broker, because, is_fatal: true, .. } => {
                    self.note_halt(step, Some(NodeId::Broker(broker)), because.halt())
                }
                Why::StartRefused { broker, because } => self.note_halt(step, Some(NodeId::Broker(broker)), because),
                Why::DiskFull { .. } => self.note_halt(step, step.actor(), Halt::DiskFull),
                Why::StartedOnFullDisk { broker } => self.note_halt(step, Some(NodeId::Broker(broker)), Halt::DiskFull),
                _ => {}
            }
        }
        for completion in &step.completed {
            if let Completion::Sent { records, partition, outcome: SendOutcome::Failed { error, .. }, .. } = completion
                && let Some(&first) = records.first()
            {
                let setting = step.explained.iter().find_map(|why| match why {
                    Why::GaveUp { record, setting } if *record == first => Some(*setting),
                    _ => None,
                });
                self.causes.failed_sends.push(FailedSend {
                    first,
                    records: records.len() as u32,
                    partition: *partition,
                    error: *error,
                    setting,
                    error_response: self.record(first).and_then(|(_, batch)| batch?.error_response),
                    when: StepTime { step: step.number, at: step.at },
                });
            }
        }
    }

    /// Marks the processes that have ended in this step: the one that halted, and the other role of its combined node.
    fn note_halt(&mut self, step: &Step, halted: Option<NodeId>, because: Halt) {
        for index in (0..self.ends.len()).rev() {
            match self.ends.get_mut(index) {
                Some(ended) if ended.step == step.number => ended.halt = halted.map(|node| (node, because)),
                _ => break,
            }
        }
    }
}
