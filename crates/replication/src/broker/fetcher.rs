//! What a follower remembers of its fetching from one broker.
//!
//! One fetcher per source broker fetches for all partitions that this broker follows there: one request at a time, for all
//! that are ready, those that made progress last. A partition with an error waits by itself; the others go on.
//!
//! Simplified: `num.replica.fetchers` is 1.
//!
//! Differs: when no partition is ready, Kafka closes the fetch session with an empty Fetch. Here the next Fetch closes it.
//!
//! Source: AbstractFetcherThread, PartitionFetchState, PartitionStates.

use crate::base::epoch::LeaderEpoch;
use crate::base::id::{CorrelationId, TopicPartition};
use crate::base::map::Map;
use crate::base::offset::Offset;
use crate::base::rule::{Rule, Rules};
use crate::base::set::Set;
use crate::base::time::SimTime;
use crate::log::disk::Disk;
use crate::log::log::Log;
use crate::message::fetch::FetchPartition;
use crate::message::fetch_session::{FetchRequestData, FetchSessionHandler};

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Fetcher {
    pub partitions: Map<TopicPartition, FetchState>,
    /// The request in flight. Nothing else is sent until it is answered.
    pub awaited: Option<Awaited>,
    pub session: FetchSessionHandler,
    /// Partitions whose offset the leader does not have; it will be asked where its log begins and ends.
    pub out_of_range: Vec<TopicPartition>,
    /// Partitions that are delayed, or were changed or removed since the last Fetch. An incremental Fetch looks at no others.
    changed: Set<TopicPartition>,
    /// Those of the last Fetch.
    settings: FetchSettings,
    last_turn: u64,
    /// Set while the thread sleeps because no partition was ready. Only a new partition wakes it earlier.
    pub sleeps_until: Option<SimTime>,
    /// Whether the timer for an overdue answer is running.
    pub(super) timeout_timer: bool,
}

/// How far the follower is in one partition. Source: PartitionFetchState.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct FetchState {
    /// The follower's log end offset.
    pub fetch_offset: Offset,
    pub current_leader_epoch: LeaderEpoch,
    /// Epoch of the last record it holds; `None` for a log that never had one.
    pub last_fetched_epoch: Option<LeaderEpoch>,
    /// The leader's high watermark minus this log's end, at the last response that made progress.
    pub lag: Option<i64>,
    /// The same at the latest response; this is the metric.
    /// Source: FetcherLagStats.
    pub reported_lag: i64,
    /// Left out until then, after an error.
    pub delayed_until: Option<SimTime>,
    /// It was delayed and has made no progress since. A truncation then starts the delay again.
    pub was_delayed: bool,
    /// A Fetch names partitions in ascending order of this.
    pub(super) turn: u64,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Awaited {
    pub correlation: CorrelationId,
    pub since: SimTime,
    pub question: Question,
}

/// What a fetcher has asked.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Question {
    Records,
    /// Out of range: where does the leader's log end?
    LeaderEnd {
        partition: TopicPartition,
        leader_epoch: LeaderEpoch,
    },
    /// The leader's log ends further on: where does it begin?
    LeaderStart {
        partition: TopicPartition,
        leader_epoch: LeaderEpoch,
        leader_end: Offset,
    },
}

/// What a Fetch says alike for every partition.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct FetchSettings {
    pub partition_max_bytes: i32,
    pub compares_epochs: bool,
}

impl FetchState {
    pub fn is_delayed(&self, at: SimTime) -> bool {
        self.delayed_until.is_some_and(|until| until > at)
    }
}

impl Fetcher {
    /// Where the request on its way reads a partition; none when it was sent without it.
    pub fn asks_for(&self, id: TopicPartition) -> Option<Offset> {
        let awaited = self.awaited.filter(|awaited| awaited.question == Question::Records);
        let requested = self.session.partitions().get(&id);
        Some(requested.filter(|_| awaited.is_some())?.fetch_offset)
    }

    pub fn state(&self, partition: TopicPartition) -> Option<&FetchState> {
        self.partitions.get(&partition)
    }

    pub(super) fn state_mut(&mut self, partition: TopicPartition) -> Option<&mut FetchState> {
        self.mark_changed(partition);
        self.partitions.get_mut(&partition)
    }

    pub(super) fn mark_changed(&mut self, partition: TopicPartition) {
        self.changed.insert(partition);
    }

    pub(super) fn add(&mut self, partition: TopicPartition, state: FetchState) {
        self.partitions.insert(partition, state);
        self.mark_changed(partition);
        self.move_to_end(partition);
    }

    pub(super) fn remove(&mut self, partition: TopicPartition) {
        if self.partitions.remove(&partition).is_some() {
            self.mark_changed(partition);
            self.out_of_range.retain(|id| *id != partition);
        }
    }

    /// Its turn comes after all others. Source: PartitionStates.moveToEnd.
    pub(super) fn move_to_end(&mut self, partition: TopicPartition) {
        if let Some(state) = self.partitions.get_mut(&partition) {
            self.last_turn += 1;
            state.turn = self.last_turn;
        }
    }

    /// Leaves a partition out for a while; one that is left out already is not left out longer.
    /// Source: AbstractFetcherThread.delayPartitions.
    pub(super) fn delay(&mut self, partition: TopicPartition, at: SimTime, until: SimTime) {
        if let Some(state) = self.state_mut(partition)
            && !state.is_delayed(at)
        {
            state.delayed_until = Some(until);
            state.was_delayed = true;
            self.move_to_end(partition);
        }
    }

    /// Delays every partition, keeping their order.
    pub(super) fn delay_all(&mut self, at: SimTime, until: SimTime) {
        let by_turn: Map<_, _> = self.partitions.iter().map(|(id, state)| (state.turn, *id)).collect();
        by_turn.into_values().for_each(|partition| self.delay(partition, at, until));
    }

    /// Prepares the next Fetch; `None` if no partition is ready. Source: RemoteLeaderEndPoint.buildFetch.
    pub(super) fn build_fetch(
        &mut self,
        disk: &Disk,
        at: SimTime,
        settings: FetchSettings,
    ) -> Option<FetchRequestData> {
        if std::mem::replace(&mut self.settings, settings) != settings || self.session.id().is_none() {
            self.changed.extend(self.partitions.keys().copied());
        }
        let (mut wanted, mut unwanted) = (Map::new(), Vec::new());
        self.changed.retain(|&partition| match self.partitions.get_mut(&partition) {
            Some(state) if !state.is_delayed(at) => {
                state.delayed_until = None;
                let asked = FetchPartition {
                    partition,
                    fetch_offset: state.fetch_offset,
                    current_leader_epoch: Some(state.current_leader_epoch),
                    last_fetched_epoch: state.last_fetched_epoch.filter(|_| settings.compares_epochs),
                    log_start_offset: disk.log(partition).map_or(Offset::ZERO, Log::log_start_offset),
                    partition_max_bytes: settings.partition_max_bytes,
                };
                wanted.insert(state.turn, asked);
                false
            }
            delayed => {
                unwanted.push(partition);
                delayed.is_some()
            }
        });
        let request = self.session.build(wanted.into_values().collect(), unwanted);
        if self.session.partitions().is_empty() {
            self.session.start_over();
            return None;
        }
        Some(request)
    }

    /// Whether an answer for this partition is about the present state: still fetched here, not delayed meanwhile, asked for at
    /// the present offset and in the present epoch. Source: AbstractFetcherThread.processFetchRequest.
    pub(super) fn answer_fits(&self, partition: TopicPartition, at: SimTime, rules: &Rules) -> bool {
        let Some(state) = self.state(partition) else {
            return false;
        };
        let Some(requested) = self.session.partitions().get(&partition) else {
            return false;
        };
        let same_offset = requested.fetch_offset == state.fetch_offset || !rules.on(Rule::AnswerIsForPresentOffset);
        let same_epoch = requested.current_leader_epoch == Some(state.current_leader_epoch)
            || !rules.on(Rule::AnswerIsForPresentEpoch);
        same_offset && same_epoch && !state.is_delayed(at)
    }
}
