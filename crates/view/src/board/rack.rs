//! Racks and network splits on the board, the snapshot of the cluster that the page draws.

use serde::Serialize;

use super::Control;

/// The brokers that have the same `broker.rack`.
#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct RackView {
    pub name: String,
    /// The rack as a story line names it: `rack=a`.
    #[serde(skip)]
    pub target: String,
    pub brokers: Vec<i32>,
    pub state: RackState,
    /// Its brokers are cut off from all other brokers.
    pub isolated: bool,
    /// The acts on the whole rack that are possible now.
    pub controls: Vec<Control>,
}

#[derive(Serialize, Clone, Copy, PartialEq, Eq, Debug)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum RackState {
    Up,
    PartlyDown,
    Down,
}

/// Two groups of processes that cannot reach each other.
#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SplitView {
    pub sides: [Vec<String>; 2],
    /// The story line that ends it.
    pub heal: &'static str,
}
