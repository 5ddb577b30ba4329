//! The state of a controller quorum, as stored in a recording of a story on real Kafka.
//!
//! An idle leader appends two no-op records a second, so offsets mean nothing here. A log is described by the records
//! in it that change a broker or a partition.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::by_node::by_node;

/// A recording's header has this property if the story has a quorum. Its value is 0 for static voters, 1 for dynamic
/// ones.
pub const KRAFT_VERSION: &str = "kraft.version";
/// The property that marks combined nodes: controller 100 runs in the process of broker 1, and so on.
pub const PROCESS_ROLES: &str = "process.roles";

#[derive(Serialize, Deserialize, Clone, PartialEq, Debug)]
pub struct Quorum {
    /// The node id of the active controller, if there is one.
    pub active: Option<i32>,
    /// The epoch of the latest leader.
    pub epoch: i32,
    pub voters: Vec<i32>,
    /// The topics whose creation is committed.
    pub topics: Vec<String>,
    /// The state of each controller, by node id.
    #[serde(deserialize_with = "by_node")]
    pub on: BTreeMap<i32, Controller>,
}

/// The state of one controller. A change is a metadata record about a broker or a partition.
#[derive(Serialize, Deserialize, Clone, PartialEq, Debug)]
pub struct Controller {
    /// `up`, `down` or `paused`.
    pub state: String,
    /// Its log lacks a committed change.
    pub behind: bool,
    /// The types of the changes in its log that are not committed.
    pub uncommitted: Vec<String>,
    /// The topics whose creation is in its log but not committed.
    pub uncommitted_topics: Vec<String>,
}
