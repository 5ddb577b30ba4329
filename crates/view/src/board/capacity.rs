//! Bandwidth, disk space and backlogs on the board, the snapshot of the cluster that the page draws.
//! Amounts are in bytes, rates in bytes per second, and times in µs since the story's `begin`.

use serde::Serialize;

/// A broker's limited resources. One without a limit is none.
#[derive(Clone, PartialEq, Debug)]
pub struct BandwidthView {
    pub network_in: Option<ResourceView>,
    pub network_out: Option<ResourceView>,
    pub disk: Option<ResourceView>,
}

/// A resource's limit, and the rates at which it is used at this instant.
#[derive(Clone, PartialEq, Debug)]
pub struct ResourceView {
    pub limit: u64,
    pub produce: u64,
    pub replication: u64,
    pub consume: u64,
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct DiskView {
    pub used: u64,
    pub capacity: u64,
    /// The part of `used` that is deleted, but whose files have not been removed yet.
    #[serde(skip)]
    pub awaiting_deletion: u64,
}

/// The log recovery of a broker that was started after an unclean stop.
#[derive(Clone, PartialEq, Debug)]
pub struct RecoveryView {
    pub bytes: u64,
    pub bytes_left: u64,
    pub ends_at: i64,
}

/// A broker's `leader.replication.throttled.rate` and `follower.replication.throttled.rate`.
#[derive(Serialize, Clone, PartialEq, Debug)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ThrottleView {
    #[serde(skip)]
    pub leader: Option<u64>,
    pub follower: Option<u64>,
}

/// What a follower still has to copy. The rates and the end are measured by running a clone of the cluster.
#[derive(Clone, PartialEq, Debug)]
pub struct BacklogView {
    pub bytes: u64,
    pub outlook: Outlook,
    /// The average rate at which the follower copies.
    pub rate: u64,
    /// The average rate at which the leader appends.
    pub write_rate: u64,
    /// When it will have caught up if nobody acts. Present only if it is catching up.
    pub ends_at: Option<i64>,
    /// A replication throttle applies to it.
    pub throttled: bool,
    pub bottleneck: Option<Bottleneck>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Outlook {
    CatchingUp,
    NotCatchingUp,
    /// The clone could not be run for long enough to measure the rates.
    Unknown,
}

/// The limit that decides how fast something is copied.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Bottleneck {
    pub broker: i32,
    pub kind: BottleneckKind,
    pub limit: u64,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum BottleneckKind {
    LeaderThrottle,
    FollowerThrottle,
    NetworkIn,
    NetworkOut,
    Disk,
}

impl BottleneckKind {
    pub fn is_throttle(self) -> bool {
        matches!(self, BottleneckKind::LeaderThrottle | BottleneckKind::FollowerThrottle)
    }
}

/// The progress of a message whose records cross a limited network or disk.
#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct TransferView {
    /// How much of its way it has come, in thousandths. The latency after the last byte is part of the way.
    pub progress: u32,
    #[serde(skip)]
    pub bytes_left: u64,
    /// 0 while it is stalled or queued behind another message, and when it is complete.
    #[serde(skip)]
    pub rate: u64,
    #[serde(skip)]
    pub bottleneck: Option<Bottleneck>,
}
