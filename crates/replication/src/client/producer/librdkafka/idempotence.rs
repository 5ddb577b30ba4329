//! Sequence numbers and epochs of librdkafka's idempotent producer.
//!
//! Every record uses up a sequence number, even one that expires before it is sent. After a gap the producer waits until
//! no request of any partition is in flight, raises its epoch, and numbers each partition's remaining batches from 0.
//! Unlike Java's producer, it does so only if the gap is its own. If a leader rejects the batch that directly follows
//! the last acknowledged one, the cluster has lost records, and the producer sends nothing ever again.
//!
//! Source: rdkafka_idempotence.c, rd_kafka_handle_idempotent_Produce_error, rd_kafka_toppar_producer_serve.

use crate::base::id::{BrokerId, ProducerIdAndEpoch, TopicPartition};
use crate::base::map::Map;
use crate::base::set::Set;
use crate::base::why::{BatchWaits, Why};
use crate::client::producer::batch::{ProducerBatch, ProducerState};
use crate::client::producer::identity::IdState;
use crate::log::record_batch::increment_sequence;

/// A partition sends no further batch while this many of its records are unanswered. It is meant as a limit on
/// requests, but is compared with the count of records. Source: RD_KAFKA_IDEMP_MAX_INFLIGHT.
const MAX_RECORDS_IN_FLIGHT: usize = 5;

/// One partition's numbering in one epoch.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct Sequences {
    producer: ProducerIdAndEpoch,
    /// The sequence number of the next record that has none.
    next: i32,
    /// The one after the last acknowledged record.
    next_to_acknowledge: i32,
    /// A batch is to be retried, which waits until the partition has none in flight.
    is_draining: bool,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Idempotence {
    pub id: IdState,
    partitions: Map<TopicPartition, Sequences>,
    /// The partitions with a gap. While there is one, nothing is sent until the epoch is raised.
    gaps: Set<TopicPartition>,
    /// The fatal error has been raised.
    has_failed: bool,
}

impl Idempotence {
    pub(super) fn new() -> Self {
        Idempotence { id: IdState::Wanted, partitions: Map::new(), gaps: Set::new(), has_failed: false }
    }

    pub fn has_failed(&self) -> bool {
        self.has_failed
    }

    pub(super) fn fail(&mut self) {
        self.has_failed = true;
    }

    /// Why a partition may not send to its leader now. `in_flight` has its unanswered batches, with their brokers.
    pub(super) fn stops(
        &self,
        partition: TopicPartition,
        leader: Option<BrokerId>,
        in_flight: &[(BrokerId, &ProducerBatch)],
    ) -> Option<BatchWaits> {
        if self.has_failed {
            return Some(BatchWaits::ProducerHasFailed);
        }
        if self.id.producer().is_none() {
            return Some(BatchWaits::NoProducerId);
        }
        if !self.gaps.is_empty() {
            return Some(BatchWaits::EpochBumpPending);
        }
        let first = in_flight.iter().filter_map(|(_, batch)| Some(batch.producer_state()?.base_sequence)).min()?;
        let is_draining = self.partitions.get(&partition).is_some_and(|sequences| sequences.is_draining);
        if is_draining || in_flight.iter().any(|(broker, _)| Some(*broker) != leader) {
            return Some(BatchWaits::EarlierSequenceInFlight { first });
        }
        let records: usize = in_flight.iter().map(|(_, batch)| batch.records().len()).sum();
        (records >= MAX_RECORDS_IN_FLIGHT).then_some(BatchWaits::RecordsInFlight)
    }

    /// Numbers a batch that is about to be sent. A retry keeps its numbers within an epoch.
    /// Source: rd_kafka_toppar_pid_change.
    pub(super) fn number(&mut self, batch: &mut ProducerBatch) {
        let Some(producer) = self.id.producer() else { return };
        let first = || Sequences { producer, next: 0, next_to_acknowledge: 0, is_draining: false };
        let sequences = self.partitions.entry(batch.partition).or_insert_with(first);
        if sequences.producer != producer {
            *sequences = first();
        }
        sequences.is_draining = false;
        if let Some(base_sequence) = sequences.take_numbers_for(batch) {
            batch.set_producer_state(ProducerState { producer, base_sequence });
        }
    }

    /// A queued batch has failed, and leaves its numbers unused.
    pub(super) fn skip(&mut self, batch: &ProducerBatch) {
        if let Some(sequences) = self.partitions.get_mut(&batch.partition) {
            sequences.take_numbers_for(batch);
        }
    }

    /// Source: rd_kafka_handle_idempotent_Produce_success.
    pub(super) fn acknowledged(&mut self, batch: &ProducerBatch) {
        if let (Some(sequences), Some(state)) = (self.partitions.get_mut(&batch.partition), batch.producer_state()) {
            sequences.next_to_acknowledge = increment_sequence(state.base_sequence, batch.records().len() as i32);
        }
    }

    /// Whether a record before this batch is not acknowledged, which explains why a leader finds it out of order.
    pub(super) fn follows_unacknowledged(&self, batch: &ProducerBatch) -> bool {
        let known = self.partitions.get(&batch.partition).zip(batch.producer_state());
        known.is_some_and(|(sequences, state)| state.base_sequence > sequences.next_to_acknowledge)
    }

    /// Source: rd_kafka_idemp_drain_toppar.
    pub(super) fn drain(&mut self, partition: TopicPartition) {
        if let Some(sequences) = self.partitions.get_mut(&partition) {
            sequences.is_draining = true;
        }
    }

    /// Source: rd_kafka_idemp_drain_epoch_bump.
    pub(super) fn request_epoch_bump(&mut self, partition: TopicPartition) {
        if self.id.producer().is_some() && !self.has_failed {
            self.gaps.insert(partition);
        }
    }

    /// Raises the epoch if that was requested. No batch may be in flight. After the highest epoch comes 0.
    /// Source: rd_kafka_idemp_drain_done, rd_kafka_pid_bump.
    pub(super) fn maybe_bump_epoch(&mut self) -> Option<Why> {
        let old = self.id.producer().filter(|_| !self.gaps.is_empty() && !self.has_failed)?;
        let producer = ProducerIdAndEpoch { epoch: old.epoch.checked_add(1).unwrap_or(0), ..old };
        self.id = IdState::Known(producer);
        let partitions = std::mem::take(&mut self.gaps).iter().copied().collect();
        Some(Why::EpochBumped { producer: Some(producer), partitions })
    }

    /// Follows a topic that was created again under a new id; `moved` maps a partition's old id to its new one.
    pub fn move_partitions(&mut self, moved: &dyn Fn(TopicPartition) -> TopicPartition) {
        for (id, sequences) in std::mem::take(&mut self.partitions) {
            self.partitions.insert(moved(id), sequences);
        }
    }
}

impl Sequences {
    /// Uses up the next numbers for a batch and returns the first. `None` if the batch has numbers of this epoch.
    fn take_numbers_for(&mut self, batch: &ProducerBatch) -> Option<i32> {
        if batch.producer_state().is_some_and(|state| state.producer == self.producer) {
            return None;
        }
        let after = increment_sequence(self.next, batch.records().len() as i32);
        Some(std::mem::replace(&mut self.next, after))
    }
}
