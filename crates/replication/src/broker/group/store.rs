//! The groups of one partition of `__consumer_offsets`, as its log has them up to some offset.
//!
//! Source: GroupCoordinatorShard.replay, replayEndTransactionMarker; OffsetMetadataManager.replay.

use std::sync::Arc;

use super::classic::ClassicGroup;
use super::consumer::ConsumerGroup;
use super::context::{Deadline, Rebalance};
use crate::base::group::{CommittedOffset, GroupState, MemberId, Topics};
use crate::base::id::NamedPartition;
use crate::base::map::Map;
use crate::base::offset::Offset;
use crate::base::time::SimTime;
use crate::log::group_record::{GroupEntry, GroupRecord};
use crate::log::log::Log;
use crate::log::record_batch::TransactionResult;

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct GroupStore {
    pub groups: Map<Arc<str>, Group>,
    /// The log has been replayed below this offset.
    pub end: Offset,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Group {
    pub membership: Membership,
    pub offsets: Map<NamedPartition, StoredOffset>,
    /// Offsets of open transactions, by producer id.
    pub pending: Map<i64, Map<NamedPartition, StoredOffset>>,
    /// When each running time-out ends. In memory only: a new coordinator starts them at their full length.
    pub deadlines: Map<Deadline, SimTime>,
    /// Only serves to tell the user why the group rebalanced.
    pub last_rebalance: Option<Rebalance>,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct StoredOffset {
    pub committed: CommittedOffset,
    /// The offset of its record in `__consumer_offsets`.
    pub record: Offset,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Membership {
    Classic(ClassicGroup),
    Consumer(ConsumerGroup),
}

/// A group that only has offsets is an empty classic one.
impl Default for Membership {
    fn default() -> Self {
        Membership::Classic(ClassicGroup::default())
    }
}

impl Membership {
    pub fn state(&self) -> GroupState {
        match self {
            Membership::Classic(group) => group.state,
            Membership::Consumer(group) => group.state(),
        }
    }

    /// The generation, or the group epoch.
    pub fn epoch(&self) -> i32 {
        match self {
            Membership::Classic(group) => group.generation,
            Membership::Consumer(group) => group.epoch,
        }
    }

    pub fn topics_of(&self, member: MemberId) -> Option<&Topics> {
        Some(match self {
            Membership::Classic(group) => &group.members.get(&member)?.subscription.topics,
            Membership::Consumer(group) => &group.members.get(&member)?.metadata.subscription.topics,
        })
    }

    /// The records that delete this membership from the log.
    pub(super) fn tombstones(&self) -> Vec<GroupEntry> {
        match self {
            Membership::Classic(_) => vec![GroupEntry::Classic(None)],
            Membership::Consumer(group) => {
                let mut tombstones = Vec::new();
                for id in group.members.keys() {
                    tombstones.push(GroupEntry::Current(*id, None));
                }
                for id in group.members.keys() {
                    tombstones.push(GroupEntry::Target(*id, None));
                }
                tombstones.push(GroupEntry::TargetEpoch(None));
                for id in group.members.keys() {
                    tombstones.push(GroupEntry::Member(*id, None));
                }
                tombstones.push(GroupEntry::Epoch(None));
                tombstones
            }
        }
    }
}

/// Which records a replay applies. Transaction markers are always applied.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Replay {
    All,
    /// For a serving coordinator, which has changed the membership in memory before it wrote the records.
    OffsetsOnly,
}

impl GroupStore {
    pub fn of_log(log: &Log, until: Offset) -> Self {
        let mut store = GroupStore::default();
        store.replay(log, until, Replay::All);
        store
    }

    /// Applies the batches from `self.end` up to `until`.
    pub(super) fn replay(&mut self, log: &Log, until: Offset, scope: Replay) {
        for batch in log.batches_from(self.end).take_while(|batch| batch.next_offset() <= until) {
            let producer = batch.producer.map(|producer| producer.id);
            if let (Some(producer), Some(marker)) = (producer, batch.control) {
                self.groups.values_mut().for_each(|group| group.end_transaction(producer, marker.result));
            }
            for (record, offset) in batch.group_records().iter().zip(batch.base_offset.0..) {
                if scope == Replay::All || matches!(record.entry, GroupEntry::Offset(..)) {
                    self.apply(record, Offset(offset), producer);
                }
            }
            self.end = batch.next_offset();
        }
    }

    /// Applies one record; a value of `None` in it is a tombstone. `producer` is the producer id if the record is part
    /// of a transaction.
    fn apply(
        &mut self,
        GroupRecord { group: name, entry }: &GroupRecord,
        record_offset: Offset,
        producer: Option<i64>,
    ) {
        if let GroupEntry::Offset(partition, None) = entry {
            if let Some(group) = self.groups.get_mut(name) {
                for offsets in group.pending.values_mut().chain([&mut group.offsets]) {
                    offsets.remove(partition);
                }
            }
            return;
        }
        let group = self.groups.entry(name.clone()).or_default();
        match (entry, &mut group.membership) {
            (GroupEntry::Offset(partition, Some(committed)), _) => {
                let offsets = producer.map_or(&mut group.offsets, |id| group.pending.entry(id).or_default());
                offsets.insert(partition.clone(), StoredOffset { committed: *committed, record: record_offset });
            }
            (GroupEntry::Classic(Some(metadata)), membership) => *membership = Membership::Classic(metadata.into()),
            // Offsets outlive the tombstone of a group that changes its protocol.
            (GroupEntry::Classic(None) | GroupEntry::Epoch(None), membership) => {
                *membership = Membership::default();
                if group.offsets.is_empty() && group.pending.values().all(Map::is_empty) {
                    self.groups.remove(name);
                }
            }
            (_, Membership::Consumer(consumers)) => consumers.apply(entry),
            (_, membership) => {
                let mut consumers = ConsumerGroup::default();
                consumers.apply(entry);
                *membership = Membership::Consumer(consumers);
            }
        }
    }
}

impl Group {
    /// Commits or drops a producer's pending offsets. The offset with the later record wins, so a non-transactional
    /// commit made after the transaction's own is kept.
    fn end_transaction(&mut self, producer: i64, result: TransactionResult) {
        let committed = self.pending.remove(&producer).filter(|_| result == TransactionResult::Commit);
        for (partition, stored) in committed.unwrap_or_default() {
            if self.offsets.get(&partition).is_none_or(|known| known.record < stored.record) {
                self.offsets.insert(partition, stored);
            }
        }
    }
}
