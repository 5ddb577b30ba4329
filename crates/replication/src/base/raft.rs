//! Types that the metadata quorum shares with its messages, its log and the code that displays or checks it. The
//! protocol is in `quorum::raft`.

use super::cause::Halt;
use super::epoch::LeaderEpoch;
use super::id::{BrokerId, ControllerId, DirectoryId, NodeId, TopicId, TopicPartition};

pub const METADATA_TOPIC: &str = "__cluster_metadata";
/// Stands for the metadata log where a partition has to be named. No metadata image lists it.
pub const METADATA_PARTITION: TopicPartition = TopicPartition { topic: TopicId(u32::MAX - 1), partition: 0 };

/// A member of the voter set. Source: ReplicaKey; KIP-853.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Voter {
    pub id: ControllerId,
    /// `None` in a static quorum, which therefore cannot tell that a voter has lost its disk.
    pub directory: Option<DirectoryId>,
}

impl Voter {
    /// Whether the node with this log directory is this voter.
    pub fn is(&self, node: NodeId, directory: DirectoryId) -> bool {
        node == NodeId::Controller(self.id) && self.directory.is_none_or(|own| own == directory)
    }
}

/// The number of votes needed to elect a leader or commit a record.
pub fn majority(voters: usize) -> usize {
    voters / 2 + 1
}

/// The end of a log, or of one epoch in it. The greater of two is the more up to date. Source: OffsetAndEpoch.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct LogEnd {
    pub epoch: LeaderEpoch,
    pub offset: i64,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum RaftTimer {
    /// Ends the current role: a follower's fetch time-out, a leader's check-quorum time-out, otherwise the election time-out.
    Role,
    /// A leader announces itself to voters that do not fetch.
    BeginQuorumEpoch,
    /// `controller.quorum.append.linger.ms`.
    Linger,
    /// `metadata.max.idle.interval.ms`.
    NoOp,
    /// The request to this peer times out, or the back-off after a failed one ends.
    Peer(ControllerId),
    /// The pause after a Fetch that found no leader ends.
    FindLeader,
    /// The leader has held the named node's Fetch for its maximum wait.
    ParkedFetch(NodeId),
    /// A request to add or remove a voter times out.
    VoterChange,
    /// A stopping controller exits without waiting any longer.
    Shutdown,
    /// A broker sends again, or gives up, its requests for the active controller.
    Channel,
}

/// The response to a Vote, with the reason for a rejection.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Verdict {
    Granted,
    HasLeader,
    AlreadyVoted,
    LogBehind,
}

impl Verdict {
    pub fn name(self) -> &'static str {
        match self {
            Verdict::Granted => "granted",
            Verdict::HasLeader => "has-leader",
            Verdict::AlreadyVoted => "already-voted",
            Verdict::LogBehind => "log-behind",
        }
    }
}

/// What a member of the quorum reports for traces and the page. It never affects what the cluster does.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum RaftEvent {
    RoleChanged { controller: NodeId, role: &'static str, epoch: LeaderEpoch },
    VoteAnswered { voter: NodeId, candidate: ControllerId, epoch: LeaderEpoch, pre_vote: bool, verdict: Verdict },
    Activated { controller: NodeId, epoch: LeaderEpoch },
    Appended { controller: NodeId, from: i64, to: i64, as_leader: bool },
    Truncated { node: NodeId, from: i64, to: i64 },
    VotersChanged { controller: NodeId, voter: ControllerId, added: bool },
    ControllerFound { broker: BrokerId, controller: ControllerId },
    NotController { controller: NodeId, asker: NodeId },
    Halted { node: NodeId, because: Halt },
}
