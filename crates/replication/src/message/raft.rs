//! The requests of the metadata quorum. Source: KIP-595, KIP-853 (voter changes), KIP-996 (pre-vote).

use std::sync::Arc;

use crate::base::epoch::LeaderEpoch;
use crate::base::error_code::ErrorCode;
use crate::base::id::{ControllerId, DirectoryId};
use crate::base::raft::{LogEnd, Voter};
use crate::log::raft::RaftBatch;

/// What every response among members carries, so that whoever is behind learns of the epoch and its leader.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct RaftStatus {
    pub error: ErrorCode,
    pub epoch: LeaderEpoch,
    pub leader: Option<ControllerId>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct VoteRequest {
    pub epoch: LeaderEpoch,
    pub candidate: Voter,
    /// Whom the candidate believes it is asking.
    pub voter: Voter,
    /// The end of the candidate's log.
    pub log_end: LogEnd,
    /// Only asks whether the vote would be granted.
    pub pre_vote: bool,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct VoteResponse {
    pub status: RaftStatus,
    pub granted: bool,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct BeginQuorumEpochRequest {
    pub epoch: LeaderEpoch,
    pub leader: ControllerId,
    /// Whom the leader believes it is telling.
    pub voter: Voter,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct EndQuorumEpochRequest {
    pub epoch: LeaderEpoch,
    pub leader: ControllerId,
    /// The other voters, the most up to date first.
    pub successors: Vec<Voter>,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct RaftFetchRequest {
    pub epoch: LeaderEpoch,
    pub directory: DirectoryId,
    /// The fetch offset and the last fetched epoch.
    pub log_end: LogEnd,
    /// The high watermark that the sender knows; a leader that knows a higher one responses at once (KIP-1166).
    pub high_watermark: i64,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct RaftFetchResponse {
    pub status: RaftStatus,
    /// `None` until the leader has committed a record of its own epoch.
    pub high_watermark: Option<i64>,
    /// Set if the sender's log has diverged: the leader's last epoch up to the sender's, and where it ends.
    pub diverging: Option<LogEnd>,
    pub batches: Vec<Arc<RaftBatch>>,
}

/// The response to AddRaftVoter and RemoveRaftVoter, whose request is the voter.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct VoterChangeResponse {
    pub error: ErrorCode,
    pub message: Option<String>,
}
