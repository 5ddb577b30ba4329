//! The lanes of the timeline, reduced to screen resolution. A lane is one partition's row in it.
//!
//! The caller gives the position (the number of steps) at which each pixel column starts. Changes within a column are
//! merged, so the result's size depends on the screen and not on the length of the run.

pub mod read;

use serde::Serialize;

/// The pixel columns of the timeline.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Columns {
    /// Time and position of each column edge, ascending. Edges repeat where playback stands still.
    /// If the list is empty, nothing is merged.
    pub edges: Vec<(i64, u64)>,
    /// Marks for clients' sends, results and reads within this many columns are merged into one, with a count.
    pub per_mark: u32,
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Lanes {
    pub lanes: Vec<Lane>,
    /// Only for the partitions that were requested in full.
    pub clients: Vec<ClientMark>,
    /// The moments of those partitions that the timeline names.
    pub moments: Vec<PartitionMoment>,
}

/// The history of one partition.
#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Lane {
    /// Its index in `TimelinePart::partitions`.
    pub partition: u32,
    /// The leader and the ISR over time. Each band lasts until the next. If several fall into one column, the worst is
    /// shown there.
    pub bands: Vec<Band>,
    /// The leader's offsets over time. Empty unless the partition was requested in full.
    pub offsets: Vec<LaneOffsets>,
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Band {
    pub position: u64,
    pub time: i64,
    pub leader: Option<i32>,
    pub leader_epoch: i32,
    pub isr: Vec<i32>,
}

/// Within a column the lowest high watermark and the highest log end, so that a gap between them shows.
#[derive(Serialize, Clone, Copy, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct LaneOffsets {
    pub position: u64,
    pub time: i64,
    pub high_watermark: i64,
    pub log_end_offset: i64,
}

/// A mark for records that clients sent, read or got a result for.
#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ClientMark {
    /// `sent`, `refused`, `acknowledged`, `failed` or `read`.
    pub sign: String,
    /// None for records that were never assigned to a partition.
    pub partition: Option<u32>,
    pub count: u32,
    pub records: u64,
    /// The position and time of the first of the merged marks.
    pub position: u64,
    pub time: i64,
}

/// Something that has happened to a partition.
#[derive(Serialize, Clone, PartialEq, Eq, Debug)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct PartitionMoment {
    pub position: u64,
    pub time: i64,
    /// Its index in `TimelinePart::partitions`. None for records that were never assigned to a partition.
    pub partition: Option<u32>,
    pub change: PartitionChange,
}

#[derive(Serialize, Clone, Copy, PartialEq, Eq, Debug)]
#[serde(tag = "kind", rename_all = "kebab-case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum PartitionChange {
    /// It has another leader, or none.
    Leader { leader: Option<i32> },
    /// The ISR has shrunk or grown to this size, under the same leader.
    Isr { size: u32 },
    /// A broker has rejected a write.
    Refused,
    /// A producer has given up on a write.
    Failed,
}
