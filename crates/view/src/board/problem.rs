//! The cluster's problems as the board lists them. `crate::problem` finds them.

use serde::Serialize;

/// Ordered from the worst to the least.
#[derive(Serialize, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum ProblemKind {
    /// Records have just been lost, and no fault has caused an outage since.
    Lost,
    /// Partitions have no leader.
    Offline,
    /// The only controller is not running, or the quorum has no leader that can commit.
    NoController,
    /// The controller still has a broker as the leader of partitions that is down, or has restarted since.
    DeadLeader,
    /// A leader rejects a producer's writes, because too few replicas are in sync.
    Rejected,
    /// A producer's records have had no result for over 2 s.
    Stalled,
    /// A client needs an internal topic, and there are too few brokers to create it.
    NoInternalTopic,
    /// A process has ended itself, and is still down.
    Halted,
    UnderMinIsr,
    /// The controller still has a follower that is down in the ISR of partitions.
    DeadFollower,
    /// No new record can be committed in partitions, because the leader is paused or a follower in the ISR cannot fetch.
    Blocked,
    UnderReplicated,
    /// A reassignment can never finish, because it both adds and removes the same broker.
    StuckReassignment,
    /// Something that was done to a process or a link is still in force.
    Fault,
    /// Records were lost earlier.
    PastLoss,
    /// A producer has reported sends as failed.
    FailedSends,
    /// A leader's log has records of a producer more than once.
    Duplicates,
}

impl ProblemKind {
    /// Whether part of the cluster is out of service.
    pub fn is_outage(self) -> bool {
        use ProblemKind::*;
        matches!(self, Offline | NoController | DeadLeader | Rejected | Stalled | NoInternalTopic | Halted)
    }

    /// Whether it keeps records from being written or committed, or has just lost some.
    pub fn harms_writes(self) -> bool {
        use ProblemKind::*;
        self.is_outage() || matches!(self, Lost | UnderMinIsr | DeadFollower | Blocked)
    }

    pub fn is_loss(self) -> bool {
        matches!(self, ProblemKind::Lost | ProblemKind::PastLoss)
    }

    /// Whether it is an outcome that nothing can undo. Such a problem never holds back a fix or a suggestion.
    pub fn is_past(self) -> bool {
        self.is_loss() || matches!(self, ProblemKind::FailedSends | ProblemKind::Duplicates)
    }

    /// Whether a producer's records are waiting.
    pub fn is_wait(self) -> bool {
        matches!(self, ProblemKind::Rejected | ProblemKind::Stalled)
    }
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ProblemView {
    pub kind: ProblemKind,
    /// When it began.
    #[serde(skip)]
    pub since: i64,
    /// The records that are lost, waiting, failed or duplicated, or else the partitions that it affects.
    pub count: u32,
    /// How many partitions it affects.
    #[serde(rename = "partitionCount")]
    pub partition_count: u32,
    /// Those of its partitions that the board has.
    pub partitions: Vec<String>,
    /// The producers whose records it affects, or the processes that have the fault.
    pub processes: Vec<String>,
    /// The processes whose faults cause it.
    pub causes: Vec<String>,
}
