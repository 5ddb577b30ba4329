//! The acts of a recording: concrete operations that can be applied both to a real cluster and to the engine.
//!
//! A story's `produce` leaves it to the client which broker to ask and how often. An act is a single request to a
//! single broker, so it means the same on both sides. Partitions are written `orders.placed-0`. Nodes are numbers, and
//! controllers start at 100. A field `to` is the broker that gets the request. A recording is the file of what a real
//! Kafka cluster did in a story. The lab is the program that makes it, and its proxy sits between Kafka's processes.

use std::collections::BTreeMap;
use std::fmt;

use replication::base::cause::Halt;
use serde::{Deserialize, Serialize};

/// The first controller's number; the others follow.
pub const FIRST_CONTROLLER: i32 = 100;

#[derive(Serialize, Deserialize, Clone, PartialEq, Debug)]
#[serde(tag = "do", rename_all = "snake_case")]
pub enum Act {
    CreateTopic {
        topic: String,
        /// The replicas of each partition. If empty, the controller places them by `partitions` and
        /// `replication_factor`.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        assignment: Vec<Vec<i32>>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        partitions: Option<i32>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        replication_factor: Option<i32>,
        #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
        config: BTreeMap<String, String>,
    },
    /// One Produce request. The story continues after `patience_ms`, answered or not.
    Produce {
        partition: String,
        to: i32,
        acks: i16,
        /// The key and value of each record.
        records: Vec<(Option<String>, Option<String>)>,
        timeout_ms: i32,
        patience_ms: u32,
        /// The producer id, epoch and sequence, if the batch is idempotent.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        numbered: Option<Numbered>,
        /// Each value is padded with zero bytes to this size. A recording omits the padding.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        size: Option<u32>,
    },
    /// Waits for the response to the Produce with act number `of`, which was still pending.
    Answer {
        of: u32,
    },
    /// A consumer's Fetch request.
    Fetch {
        partition: String,
        to: i32,
        offset: i64,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        epoch: Option<i32>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        last_fetched_epoch: Option<i32>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        rack: Option<String>,
        #[serde(default, skip_serializing_if = "is_zero")]
        max_wait_ms: i32,
        #[serde(default, skip_serializing_if = "is_zero")]
        min_bytes: i32,
        #[serde(default, skip_serializing_if = "is_false")]
        read_committed: bool,
    },
    /// A consumer's Fetch in a fetch session. Epoch 0 opens a session; other epochs use the most recent one.
    SessionFetch {
        partition: String,
        to: i32,
        session_epoch: i32,
        /// If `None`, the request omits the partition.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        offset: Option<i64>,
    },
    /// `at` is a timestamp, or -1 for the latest offset, -2 for the earliest, and -3 for that of the largest timestamp.
    ListOffsets {
        partition: String,
        to: i32,
        at: i64,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        epoch: Option<i32>,
    },
    /// OffsetForLeaderEpoch, as a consumer asks it.
    EpochEndOffset {
        partition: String,
        to: i32,
        epoch: i32,
        current_epoch: i32,
    },
    DeleteRecords {
        partition: String,
        to: i32,
        before: i64,
        timeout_ms: i32,
    },
    /// kill -9.
    Crash {
        node: i32,
    },
    /// kill -9, and an empty, formatted directory in place of the old one.
    LoseDisk {
        node: i32,
    },
    /// Sends SIGTERM and waits for the process to exit.
    Stop {
        node: i32,
    },
    /// Starts a node. For a broker, waits until it is registered and unfenced, or has exited; see `failed_start`.
    Start {
        node: i32,
    },
    /// Changes the properties of a broker that is down.
    Configure {
        broker: i32,
        set: BTreeMap<String, String>,
    },
    Pause {
        node: i32,
    },
    Resume {
        node: i32,
    },
    /// Sets the size of a broker's file system; `None` removes the limit.
    Capacity {
        broker: i32,
        bytes: Option<u64>,
    },
    /// Puts a file in the place of a log directory, so that the broker can create nothing in it.
    FailDisk {
        broker: i32,
        dir: String,
    },
    /// Undoes `FailDisk`.
    RepairDisk {
        broker: i32,
        dir: String,
    },
    /// Like `LoseDisk`, for one log directory.
    ReplaceDisk {
        broker: i32,
        dir: String,
    },
    /// Like `Capacity`, for one log directory.
    ResizeDisk {
        broker: i32,
        dir: String,
        bytes: Option<u64>,
    },
    /// Makes the proxy queue the messages on these links, until `Release` or `Step`.
    Hold {
        links: Vec<Link>,
    },
    Release {
        links: Vec<Link>,
    },
    /// Resets the connections on these links, and refuses new ones until they are healed.
    Cut {
        links: Vec<Link>,
    },
    Heal {
        links: Vec<Link>,
    },
    /// Closes the current connections on these links. New ones are allowed.
    Reset {
        links: Vec<Link>,
    },
    /// Drops the next message and closes its connection.
    Lose {
        link: Link,
    },
    /// Lets one held message through.
    Step {
        link: Link,
    },
    /// An unclean or a preferred leader election.
    Elect {
        unclean: bool,
        /// `None` means all partitions.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        partition: Option<String>,
    },
    Reassign {
        partition: String,
        /// `None` cancels the reassignment.
        replicas: Option<Vec<i32>>,
    },
    /// Reassigns several partitions in one request.
    ReassignPlan {
        plan: BTreeMap<String, Option<Vec<i32>>>,
        allow_replication_factor_change: bool,
        /// Allowed while another reassignment runs, as with `--additional`.
        additional: bool,
    },
    /// Changes the settings of a topic, of a broker, or with neither the cluster-wide defaults. A null value deletes a
    /// setting.
    Config {
        #[serde(default, skip_serializing_if = "Option::is_none")]
        topic: Option<String>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        broker: Option<i32>,
        set: BTreeMap<String, Option<String>>,
    },
    /// Raises the topic's number of partitions to `count`.
    CreatePartitions {
        topic: String,
        count: i32,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        assignment: Option<Vec<Vec<i32>>>,
    },
    Unregister {
        broker: i32,
    },
    /// Starts a controller as an observer.
    AddController {
        node: i32,
    },
    /// `kafka-metadata-quorum add-controller` or `remove-controller`.
    ChangeVoter {
        node: i32,
        add: bool,
    },
    /// A story line for a Java client, or for a tool of groups or transactions. The engine runs it as written.
    Line {
        text: String,
    },
    /// Runs one of Kafka's tools with the command line that the page's console shows.
    Tool(Tool),
    Describe {
        topic: String,
    },
}

/// A run of one of Kafka's tools. `Line` covers every tool that the story language has; the forms after it also take
/// arguments that the language would reject, such as a topic that does not exist.
#[derive(Serialize, Deserialize, Clone, PartialEq, Debug)]
#[serde(tag = "tool", rename_all = "snake_case")]
pub enum Tool {
    /// A story line that is written as one of Kafka's commands. It is run word for word.
    Typed {
        text: String,
        /// Whether the command may change the cluster.
        #[serde(default, skip_serializing_if = "is_false")]
        changes: bool,
    },
    /// The tool that a story line stands for.
    Line {
        // Renamed, because `line` in a recording is the line number.
        #[serde(rename = "text")]
        line: String,
        /// Whether the tool changes the cluster.
        #[serde(default, skip_serializing_if = "is_false")]
        changes: bool,
    },
    Describe {
        #[serde(default, skip_serializing_if = "Option::is_none")]
        topic: Option<String>,
        /// A filter, named after the tool's option.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        only: Option<String>,
        #[serde(default)]
        exclude_internal: bool,
        /// The broker that is asked.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        from: Option<i32>,
    },
    GetOffsets {
        #[serde(default, skip_serializing_if = "Option::is_none")]
        topic: Option<String>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        partition: Option<i32>,
        /// The value of `--time`; the latest offset by default.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        time: Option<String>,
        #[serde(default)]
        exclude_internal: bool,
    },
    /// `kafka-reassign-partitions` with these options and a plan. It may set or clear throttles.
    ReassignWith {
        options: String,
        plan: BTreeMap<String, Vec<i32>>,
    },
    ReassignList,
    ReassignVerify {
        plan: BTreeMap<String, Vec<i32>>,
    },
    ReassignGenerate {
        topics: Vec<String>,
        brokers: Vec<i32>,
    },
    /// Sends the request of `act` through Kafka's tool for it.
    Ask {
        act: Box<Act>,
    },
}

/// The result of an `Act::Start` whose broker has exited. One that a full or broken disk has halted has no result, and
/// is listed in the next snapshot.
pub fn failed_start(cause: Option<Halt>) -> serde_json::Value {
    serde_json::json!({"exited": cause.map_or("other", Halt::name)})
}

fn is_zero(n: &i32) -> bool {
    *n == 0
}

fn is_false(flag: &bool) -> bool {
    !flag
}

/// Producer id, epoch and sequence of an idempotent batch.
#[derive(Serialize, Deserialize, Clone, Copy, PartialEq, Eq, Debug)]
pub struct Numbered {
    pub producer_id: i64,
    pub producer_epoch: i16,
    pub sequence: i32,
    #[serde(default, skip_serializing_if = "is_false")]
    pub transactional: bool,
}

/// What a connection is for.
#[derive(Serialize, Deserialize, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
#[serde(rename_all = "kebab-case")]
pub enum Purpose {
    Fetch,
    Heartbeat,
    AlterPartition,
    Metadata,
    Forwarding,
    TxnMarkers,
    TxnVerification,
}

/// The messages that one process sends to another, whichever of the two opened the connection. With `both_ways`, also
/// those in the opposite direction.
#[derive(Serialize, Deserialize, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Link {
    pub from: i32,
    pub to: i32,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub purpose: Option<Purpose>,
    #[serde(default, skip_serializing_if = "is_false")]
    pub both_ways: bool,
}

impl Link {
    /// Whether a message in flight is on this link.
    pub fn covers(&self, from: i32, to: i32, purpose: Purpose) -> bool {
        let has_same_ends = (self.from, self.to) == (from, to) || self.both_ways && (self.to, self.from) == (from, to);
        has_same_ends && self.purpose.is_none_or(|only| only == purpose)
    }
}

impl Act {
    /// The act's name in a recording.
    pub fn name(&self) -> String {
        let json = serde_json::to_value(self).unwrap_or_default();
        json["do"].as_str().unwrap_or_default().to_string()
    }
}

impl fmt::Display for Link {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let node = |id: i32| match id >= FIRST_CONTROLLER {
            true => format!("c{}", id - FIRST_CONTROLLER + 1),
            false => format!("b{id}"),
        };
        let way = if self.both_ways { "-" } else { ">" };
        write!(f, "{}{way}{}", node(self.from), node(self.to))?;
        match self.purpose {
            Some(Purpose::Fetch) => f.write_str(":fetch"),
            Some(Purpose::Heartbeat) => f.write_str(":heartbeat"),
            Some(Purpose::AlterPartition) => f.write_str(":alter-partition"),
            Some(Purpose::Metadata) => f.write_str(":metadata"),
            Some(Purpose::Forwarding) => f.write_str(":forwarding"),
            Some(Purpose::TxnMarkers) => f.write_str(":txn-markers"),
            Some(Purpose::TxnVerification) => f.write_str(":txn-verification"),
            None => Ok(()),
        }
    }
}
