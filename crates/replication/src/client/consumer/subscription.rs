//! A consumer's position in each assigned partition, and how a leader change affects it.
//!
//! A position is the next offset to read. It is used only in the state `Fetching`. After a leader change it is first
//! validated, that is, compared with the new leader's log, if the consumer knows the epoch of what it read last
//! (KIP-320); a position set by hand or by a reset has no such epoch and is never compared.
//!
//! Differs: an exception that Kafka throws from every `poll()` until the application seeks is reported once, and the
//! partition then waits in `Failed`.
//!
//! Source: SubscriptionState.

use crate::base::config::AutoOffsetReset;
use crate::base::epoch::LeaderEpoch;
use crate::base::id::{BrokerId, TopicPartition};
use crate::base::offset::Offset;
use crate::base::time::{Millis, SimTime};
use crate::client::metadata::LeaderAndEpoch;
use crate::message::admin::NamedPartition;
use crate::message::application::ReadError;
use crate::message::list_offsets::OffsetSpec;

/// Source: SubscriptionState.FetchPosition.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct FetchPosition {
    /// Next offset to hand to the application.
    pub offset: Offset,
    /// Leader epoch of the batch that was read last; none after a seek or a reset.
    pub offset_epoch: Option<LeaderEpoch>,
    /// The leader this position was set or checked against.
    pub current_leader: LeaderAndEpoch,
}

/// Source: SubscriptionState.FetchStates.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum FetchState {
    Fetching(FetchPosition),
    /// The leader is asked where the log begins or ends.
    AwaitReset(ResetStrategy),
    /// The leader is asked whether its log still has the position.
    AwaitValidation(FetchPosition),
    /// An exception was reported, and the application has not called seek yet.
    Failed(FetchPosition, ReadError),
    /// The group's coordinator is asked for the committed offset.
    Initializing,
}

/// Where a consumer without a position begins. Source: AutoOffsetResetStrategy.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ResetStrategy {
    Earliest,
    Latest,
    ByDuration(Millis),
}

impl ResetStrategy {
    /// What ListOffsets asks for at this time.
    pub fn spec(self, at: SimTime) -> OffsetSpec {
        match self {
            ResetStrategy::Earliest => OffsetSpec::Earliest,
            ResetStrategy::Latest => OffsetSpec::Latest,
            ResetStrategy::ByDuration(age) => OffsetSpec::Timestamp((at.as_millis() - age.0).max(0)),
        }
    }
}

/// The state of a ListOffsets or OffsetForLeaderEpoch request for a partition's position.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum OffsetRequestState {
    NotSent,
    InFlight {
        broker: BrokerId,
        since: SimTime,
    },
    /// Not to be repeated before this time, at which `Timer::RetryBackoff` fires.
    NotBefore(SimTime),
}

impl OffsetRequestState {
    pub fn may_send(self, at: SimTime) -> bool {
        match self {
            OffsetRequestState::NotSent => true,
            OffsetRequestState::InFlight { .. } => false,
            OffsetRequestState::NotBefore(time) => time <= at,
        }
    }
}

/// The follower that the leader told the consumer to read from, and when that preference expires (KIP-392).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct PreferredReadReplica {
    pub broker: BrokerId,
    pub until: SimTime,
}

/// Source: SubscriptionState.TopicPartitionState.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct AssignedPartition {
    pub state: FetchState,
    pub offset_request: OffsetRequestState,
    /// Not fetched: it is being revoked, or the application does not poll.
    pub is_paused: bool,
    /// The position that a pending reset gave up; kept only to explain the jump.
    pub reset_from: Option<Offset>,
    /// This and the next two are from the last Fetch response, and `None` before the first.
    pub high_watermark: Option<Offset>,
    pub last_stable_offset: Option<Offset>,
    pub log_start_offset: Option<Offset>,
    pub preferred_read_replica: Option<PreferredReadReplica>,
}

/// What the leader's OffsetForLeaderEpoch response means for the position.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Validation {
    /// The leader's log has the position.
    Valid,
    /// The log was truncated: rewind to the divergence point.
    Truncated { to: Offset, epoch: LeaderEpoch },
    /// The leader knows nothing of the position's epoch: start over as `auto.offset.reset` says.
    Reset(ResetStrategy),
    /// Truncation or an unknown epoch with `auto.offset.reset=none`: `poll()` throws.
    Failed(ReadError),
}

impl AssignedPartition {
    pub fn new(state: FetchState) -> Self {
        AssignedPartition {
            state,
            offset_request: OffsetRequestState::NotSent,
            is_paused: false,
            reset_from: None,
            high_watermark: None,
            last_stable_offset: None,
            log_start_offset: None,
            preferred_read_replica: None,
        }
    }

    /// The position, usable or not; none while it is being reset.
    pub fn position(&self) -> Option<FetchPosition> {
        match self.state {
            FetchState::Fetching(position)
            | FetchState::AwaitValidation(position)
            | FetchState::Failed(position, _) => Some(position),
            FetchState::AwaitReset(_) | FetchState::Initializing => None,
        }
    }

    /// Goes to a position, through validation if both it and the leader have an epoch.
    /// Source: SubscriptionState.seekUnvalidated, TopicPartitionState.validatePosition.
    pub fn seek_unvalidated(&mut self, position: FetchPosition) {
        self.offset_request = OffsetRequestState::NotSent;
        self.state = match (position.offset_epoch, position.current_leader.epoch) {
            (Some(_), Some(_)) => FetchState::AwaitValidation(position),
            _ => FetchState::Fetching(position),
        };
    }

    pub fn request_reset(&mut self, to: ResetStrategy) {
        self.offset_request = OffsetRequestState::NotSent;
        self.preferred_read_replica = None;
        self.reset_from = self.position().map(|position| position.offset);
        self.state = FetchState::AwaitReset(to);
    }

    /// Starts a validation if the leader has changed. Returns whether the state changed. Source:
    /// SubscriptionState.maybeValidatePositionForCurrentLeader.
    pub fn maybe_validate_position(&mut self, current_leader: LeaderAndEpoch) -> bool {
        let (FetchState::Fetching(position) | FetchState::AwaitValidation(position)) = self.state else {
            return false;
        };
        if current_leader.leader.is_none() || position.current_leader == current_leader {
            return false;
        }
        self.preferred_read_replica = None;
        self.seek_unvalidated(FetchPosition { current_leader, ..position });
        true
    }

    /// The replica to read from instead of the leader. Source: SubscriptionState.preferredReadReplica.
    pub fn preferred_read_replica(&self, at: SimTime) -> Option<BrokerId> {
        self.preferred_read_replica.filter(|preferred| at <= preferred.until).map(|preferred| preferred.broker)
    }

    /// Stores the replica that the leader named. Naming the same one again does not extend its expiry. Source:
    /// SubscriptionState.updatePreferredReadReplica.
    pub fn update_preferred_read_replica(&mut self, broker: BrokerId, at: SimTime, max_age: Millis) {
        if self.preferred_read_replica(at) != Some(broker) {
            let until = at + max_age;
            self.preferred_read_replica = Some(PreferredReadReplica { broker, until });
        }
    }
}

/// How to reset a position that does not exist. `None` means that `poll()` throws.
pub fn reset_strategy(policy: AutoOffsetReset) -> Option<ResetStrategy> {
    match policy {
        AutoOffsetReset::Earliest => Some(ResetStrategy::Earliest),
        AutoOffsetReset::Latest => Some(ResetStrategy::Latest),
        AutoOffsetReset::ByDuration(age) => Some(ResetStrategy::ByDuration(age)),
        AutoOffsetReset::None => None,
    }
}

/// Validates a position against the end offset of its epoch in the leader's log. The epoch in the response is not
/// compared. Source: SubscriptionState.maybeCompleteValidation; KIP-320.
pub fn validate(
    position: FetchPosition,
    respond_with_epoch: LeaderEpoch,
    end_offset: Offset,
    policy: AutoOffsetReset,
) -> Validation {
    let is_epoch_unknown = respond_with_epoch < LeaderEpoch::ZERO || end_offset < Offset::ZERO;
    let truncation =
        |divergent_offset| Validation::Failed(ReadError::LogTruncation { position: position.offset, divergent_offset });
    match reset_strategy(policy) {
        Some(strategy) if is_epoch_unknown => Validation::Reset(strategy),
        None if is_epoch_unknown => truncation(None),
        _ if end_offset >= position.offset => Validation::Valid,
        Some(_) => Validation::Truncated { to: end_offset, epoch: respond_with_epoch },
        None => truncation(Some(end_offset)),
    }
}

/// A partition in an unanswered request, by topic name and by topic id.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct RequestedPartition<Q> {
    pub name: NamedPartition,
    pub id: TopicPartition,
    /// What was requested, to recognise a response that no longer applies.
    pub requested: Q,
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Naming the same replica again does not extend the preference; naming another starts a new period.
    #[test]
    fn a_preferred_replica_is_used_until_its_time_is_over() {
        let mut partition = AssignedPartition::new(FetchState::AwaitReset(ResetStrategy::Latest));
        partition.update_preferred_read_replica(BrokerId(42), SimTime(10), Millis(0));
        partition.update_preferred_read_replica(BrokerId(42), SimTime(10), Millis(99));
        let used = |partition: &AssignedPartition, at| partition.preferred_read_replica(SimTime(at));
        assert_eq!(used(&partition, 9), Some(BrokerId(42)));
        assert_eq!(used(&partition, 10), Some(BrokerId(42)));
        assert_eq!(used(&partition, 11), None);
        partition.update_preferred_read_replica(BrokerId(43), SimTime(20), Millis(0));
        assert_eq!(used(&partition, 11), Some(BrokerId(43)));
    }

    #[test]
    fn only_the_end_of_the_epoch_is_compared() {
        let position = FetchPosition {
            offset: Offset(10),
            offset_epoch: Some(LeaderEpoch(5)),
            current_leader: LeaderAndEpoch::UNKNOWN,
        };
        let truncated = |to, epoch| Validation::Truncated { to: Offset(to), epoch: LeaderEpoch(epoch) };
        let table = [
            (5, 15, Validation::Valid),
            (5, 10, Validation::Valid),
            (3, 12, Validation::Valid),
            (5, 9, truncated(9, 5)),
            (7, 5, truncated(5, 7)),
            (-1, -1, Validation::Reset(ResetStrategy::Latest)),
        ];
        for (epoch, end, expected) in table {
            let found = validate(position, LeaderEpoch(epoch), Offset(end), AutoOffsetReset::Latest);
            assert_eq!(found, expected, "({epoch}, {end})");
        }
    }
}
