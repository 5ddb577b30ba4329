//! Consumer groups on the board, the snapshot of the cluster that the page draws.

use serde::Serialize;

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct GroupView {
    pub name: String,
    /// `classic` or `consumer`.
    #[serde(skip)]
    pub protocol: &'static str,
    /// Kafka's name of the group's state. None while no coordinator knows the group.
    #[serde(skip)]
    pub state: Option<&'static str>,
    /// The generation, or the group epoch.
    #[serde(skip)]
    pub epoch: i32,
    /// The partition of `__consumer_offsets` that stores the group.
    #[serde(skip)]
    pub stored_in: Option<String>,
    /// The running leader of that partition.
    #[serde(skip)]
    pub coordinator: Option<i32>,
    #[serde(skip)]
    pub loading: bool,
    pub members: Vec<MemberView>,
    #[serde(skip)]
    pub offsets: Vec<GroupOffsetView>,
    /// The sum of the lags that are known.
    #[serde(skip)]
    pub lag: Option<i64>,
    /// The story lines that add a member. None if there is no topic to read.
    pub add_member: Option<String>,
}

/// A consumer that is configured with the group's id. Its positions are in its `ConsumerView`.
#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct MemberView {
    pub node: String,
    /// The coordinator lists it as a member. After a crash this stays true until its session expires.
    pub listed: bool,
    /// Its partitions according to the coordinator.
    #[serde(skip)]
    pub owns: Vec<String>,
    /// Its application calls poll().
    #[serde(skip)]
    pub polling: bool,
}

#[derive(Clone, PartialEq, Debug)]
pub struct GroupOffsetView {
    pub partition: String,
    /// The committed offset.
    pub saved: Option<i64>,
    /// An offset that was sent in a transaction that has not ended yet.
    pub pending: Option<i64>,
    /// The leader's high watermark minus the committed offset, as kafka-consumer-groups prints it.
    pub lag: Option<i64>,
}
