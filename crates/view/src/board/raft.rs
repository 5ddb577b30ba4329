//! The controller quorum on the board, the snapshot of the cluster that the page draws.

use serde::Serialize;

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct QuorumView {
    #[cfg_attr(test, ts(type = "'active' | 'electing' | 'no-majority'"))]
    pub state: &'static str,
    pub voters: u32,
    /// How many voters an election or a commit needs.
    pub majority: u32,
    /// Voters can be added and removed (KIP-853).
    #[serde(skip)]
    pub dynamic: bool,
    /// In the order of the board's controllers.
    pub members: Vec<QuorumMemberView>,
}

/// One controller's Raft state and metadata log.
#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct QuorumMemberView {
    pub node: String,
    /// The broker that runs in the same process.
    pub broker: Option<i32>,
    #[serde(skip)]
    pub is_voter: bool,
    /// None while it is down.
    #[cfg_attr(
        test,
        ts(
            type = "'leader' | 'follower' | 'observer' | 'unattached' | 'prospective' | 'candidate' | 'resigned' | null"
        )
    )]
    pub role: Option<&'static str>,
    pub epoch: i32,
    pub follows: Option<String>,
    #[serde(skip)]
    pub voted_for: Option<String>,
    /// The votes or pre-votes that it has collected, its own included.
    #[serde(skip)]
    pub votes: u32,
    #[serde(skip)]
    pub high_watermark: Option<i64>,
    /// Records in its log that the quorum has not committed.
    pub uncommitted: u32,
    /// The newest batches that change something.
    pub batches: Vec<MetadataBatchView>,
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct MetadataBatchView {
    /// Its index among the batches of this log, not counting no-op batches.
    pub index: u32,
    pub offset: i64,
    pub records: u32,
    pub epoch: i32,
    pub change: MetadataChange,
    /// The topic, process or ISR that the change names.
    pub subject: String,
    /// It is below the high watermark that this controller knows; none while it knows none.
    pub committed: Option<bool>,
    /// The quorum has committed something else in its place, so it will be truncated.
    pub diverges: bool,
}

/// The main change in a batch. If a batch has several, the variant that is declared first wins.
#[derive(Serialize, Clone, Copy, PartialEq, Eq, Debug)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum MetadataChange {
    Elected,
    Voters,
    Registered,
    Unregistered,
    /// One of a broker's log directories has failed.
    Disks,
    Fenced,
    Unfenced,
    Stopping,
    Topic,
    Deleted,
    Leader,
    Isr,
    Replicas,
    Config,
    ProducerIds,
}
