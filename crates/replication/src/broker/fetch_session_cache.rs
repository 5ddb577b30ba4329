//! A broker's cache of fetch sessions (KIP-227), and its eviction rules.
//!
//! The cache has shards of equal size, which take new sessions in turn. Sessions live in memory: a restart forgets them all.
//!
//! Differs: Kafka draws session ids at random; here they count up, so among equal sessions the oldest is evicted.
//!
//! Source: FetchSession, FetchSessionCacheShard.

use std::sync::Arc;

use crate::base::id::{IncarnationId, TopicPartition};
use crate::base::map::Map;
use crate::base::offset::Offset;
use crate::base::set::Set;
use crate::base::time::{Millis, SimTime};
use crate::message::fetch::{FetchPartition, FetchedPartition};
use crate::message::fetch_session::SessionId;

/// Source: KafkaBroker.MIN_INCREMENTAL_FETCH_SESSION_EVICTION_MS.
const MIN_EVICTION_AGE: Millis = Millis(120_000);
/// Each incarnation of a broker has its own range of ids, so that an id from before a restart is not found.
const IDS_PER_INCARNATION: i32 = 1_000_000;

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct FetchSessionCache {
    sessions: Map<SessionId, Arc<FetchSession>>,
    /// The sessions of consumers.
    unprivileged: Set<SessionId>,
    shards: i32,
    /// The id given out last. It advances with every request for a new session, granted or not. An id modulo `shards`
    /// is its shard.
    last_id: SessionId,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct FetchSession {
    /// It belongs to a follower, and outranks the sessions of consumers.
    pub(super) privileged: bool,
    created: SimTime,
    /// When its last request arrived.
    pub(super) last_used: SimTime,
    /// The epoch that the next request must have.
    pub(super) epoch: i32,
    pub partitions: Map<TopicPartition, CachedPartition>,
    /// The partitions that the next Fetch reads. The others have not changed and are skipped: see `idle_partitions.rs`.
    pub(super) active: Set<TopicPartition>,
    /// The highest `CachedPartition::order` given out so far.
    last_order: u64,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct CachedPartition {
    pub requested: FetchPartition,
    /// High watermark and log start offset as last sent; `None` before that, and after an error.
    pub last_sent: Option<(Offset, Offset)>,
    /// Partitions are read in ascending order of this.
    pub(super) order: u64,
}

impl FetchSession {
    pub(super) fn new(privileged: bool, at: SimTime) -> Self {
        FetchSession {
            privileged,
            created: at,
            last_used: at,
            epoch: 1,
            partitions: Map::new(),
            active: Set::new(),
            last_order: 0,
        }
    }

    /// Source: FetchSession.update.
    pub(super) fn update(&mut self, updated: &[FetchPartition], forgotten: &[TopicPartition]) {
        for &requested in updated {
            self.last_order += 1;
            let added = CachedPartition { requested, last_sent: None, order: self.last_order };
            self.partitions.entry(requested.partition).or_insert_with(|| added).requested = requested;
            self.active.insert(requested.partition);
        }
        for id in forgotten {
            self.partitions.remove(id);
            self.active.remove(id);
        }
    }

    /// The cached requests for these partitions, in the order in which they are read.
    pub(super) fn in_read_order<'a>(&self, ids: impl Iterator<Item = &'a TopicPartition>) -> Vec<FetchPartition> {
        let by_order: Map<_, _> =
            ids.map(|id| &self.partitions[id]).map(|cached| (cached.order, cached.requested)).collect();
        by_order.into_values().collect()
    }

    /// Caches a partition's response data, and returns whether the response must include the partition. A high
    /// watermark counts as sent even if it came with a diverging epoch, in which case the follower ignores it.
    /// Source: CachedPartition.maybeUpdateResponseData.
    pub(super) fn update_response_data(&mut self, fetched: &FetchedPartition) -> bool {
        let Some(cached) = self.partitions.get_mut(&fetched.partition) else { return false };
        let last_sent = (!fetched.error.is_error()).then_some((fetched.high_watermark, fetched.log_start_offset));
        std::mem::replace(&mut cached.last_sent, last_sent) != last_sent
            || last_sent.is_none()
            || !fetched.records.is_empty()
            || fetched.diverging_epoch.is_some()
            || fetched.preferred_read_replica.is_some()
    }

    /// A partition that returned records is read last next time, so that it cannot starve the others.
    pub(super) fn move_to_end(&mut self, id: TopicPartition) {
        if let Some(cached) = self.partitions.get_mut(&id) {
            self.last_order += 1;
            cached.order = self.last_order;
        }
    }

    pub(super) fn is_idle(&self, id: TopicPartition) -> bool {
        !self.active.contains(&id) && self.partitions.contains_key(&id)
    }

    /// Followers outrank consumers; within each kind, a session with more partitions ranks higher.
    fn rank(&self) -> (bool, usize) {
        (self.privileged, self.partitions.len())
    }
}

/// The id for a new session, and the session to evict for it.
pub(super) struct Slot {
    pub id: SessionId,
    pub evict: Option<SessionId>,
}

impl FetchSessionCache {
    pub(super) fn new(incarnation: IncarnationId, shards: i32) -> Self {
        let range = incarnation.0 as i32 % (i32::MAX / IDS_PER_INCARNATION);
        let last_id = SessionId(range * IDS_PER_INCARNATION);
        FetchSessionCache { shards, sessions: Map::new(), unprivileged: Set::new(), last_id }
    }

    pub fn get(&self, id: SessionId) -> Option<&FetchSession> {
        self.sessions.get(&id).map(Arc::as_ref)
    }

    pub(super) fn get_mut(&mut self, id: SessionId) -> Option<&mut FetchSession> {
        self.sessions.get_mut(&id).map(Arc::make_mut)
    }

    pub(super) fn insert(&mut self, id: SessionId, session: FetchSession) {
        if !session.privileged {
            self.unprivileged.insert(id);
        }
        self.sessions.insert(id, Arc::new(session));
    }

    pub(super) fn remove(&mut self, id: SessionId) {
        self.unprivileged.remove(&id);
        self.sessions.remove(&id);
    }

    /// Among the followers' sessions, the earliest time of creation and the latest time of use.
    pub(super) fn follower_activity(&self) -> Option<(SimTime, SimTime)> {
        let spans = self
            .sessions
            .values()
            .filter(|session| session.privileged)
            .map(|session| (session.created, session.last_used));
        spans.reduce(|(first, last), (created, used)| (first.min(created), last.max(used)))
    }

    /// The sessions of consumers in which a partition is idle, that is, cached but not in `active`.
    pub(super) fn idle_consumers(&self, partition: TopicPartition) -> Vec<SessionId> {
        self.unprivileged.iter().copied().filter(|id| self.sessions[id].is_idle(partition)).collect()
    }

    /// Finds a slot in the next shard, or `None` if the session is rejected. `slots` is the size of the whole cache. A
    /// full shard evicts a session that was unused for two minutes, or else its lowest-ranked one if the new session
    /// outranks it. Sessions younger than two minutes are not evicted, except that a follower may evict a consumer.
    /// Source: FetchSessionCacheShard.maybeCreateSession, tryEvict, touch.
    pub(super) fn find_slot(&mut self, new: &FetchSession, slots: i32) -> Option<Slot> {
        self.last_id.0 += 1;
        let id = self.last_id;
        let shard = self.sessions.iter().filter(|(other, _)| other.0 % self.shards == id.0 % self.shards);
        if (shard.clone().count() as i32) < slots / self.shards {
            return Some(Slot { id, evict: None });
        }
        let exceeds_eviction_age = |from: SimTime, to: SimTime| to.since(from) > MIN_EVICTION_AGE.micros();
        let stale = shard
            .clone()
            .min_by_key(|(_, old)| old.last_used)
            .filter(|(_, old)| exceeds_eviction_age(old.last_used, new.created));
        let outranked = shard
            .filter(|(_, old)| exceeds_eviction_age(old.created, old.last_used) || (new.privileged && !old.privileged))
            .min_by_key(|(_, old)| old.rank())
            .filter(|(_, old)| old.rank() < new.rank());
        stale.or(outranked).map(|(evicted, _)| Slot { id, evict: Some(*evicted) })
    }
}
