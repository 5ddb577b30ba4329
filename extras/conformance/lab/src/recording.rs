//! The format of recordings: what a real Kafka cluster did in a story, as JSON lines. `recordings/README.md` describes
//! it.
//!
//! A header is followed by acts (operations on the cluster) with their results, waits, snapshots of the settled
//! cluster, and the results of `expect` lines. A snapshot is stored as its difference from the previous one (see
//! `delta`).

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use crate::act::Act;
use crate::by_node::by_node;
use crate::delta::{apply, diff};
use crate::expectation::ExpectResult;
use crate::facts::Facts;
use crate::quorum::Quorum;

/// The version of the format, stored in every header.
pub const FORMAT: u32 = 3;
/// How long the real cluster and the engine are given for `WaitCondition::Reassigned`.
pub const REASSIGNMENT_TIMEOUT_MS: u32 = 180_000;
/// The property that a recording has in its header if its story has retention settings.
pub const RETENTION_CHECK_INTERVAL: &str = "log.retention.check.interval.ms";

/// One JSON line of a recording. In all of them, `n` is the number of the latest act or wait, `line` the story's line,
/// and `ms` the wall time since the recording began.
#[derive(Serialize, Deserialize, Clone, PartialEq, Debug)]
#[serde(tag = "kind", rename_all = "lowercase")]
pub enum Line {
    Header(Header),
    Act(RecordedAct),
    Wait(Wait),
    #[serde(rename = "look")]
    Snapshot(Box<Snapshot>),
    Expect(ExpectResult),
    End(End),
}

#[derive(Serialize, Deserialize, Clone, PartialEq, Debug)]
pub struct Header {
    pub format: u32,
    pub story: String,
    /// What the story is about.
    pub summary: String,
    /// Kafka's version.
    pub kafka: String,
    pub metadata_version: String,
    /// The day it was recorded, such as 2026-11-30.
    pub date: String,
    pub brokers: Vec<i32>,
    pub controllers: Vec<i32>,
    /// The rack of each broker.
    #[serde(deserialize_with = "by_node")]
    pub racks: BTreeMap<i32, String>,
    /// Story lines that were skipped, such as those that switch a safety rule off, which only the engine can.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub left_out: Vec<String>,
    /// The properties of every node, without addresses and paths.
    pub properties: BTreeMap<String, String>,
    /// The text of the story, if this is a steady run. The engine then plays that instead of the recorded acts.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub steady_story: Option<String>,
}

/// An act and its result. `n` numbers the acts and waits of a recording.
#[derive(Serialize, Deserialize, Clone, PartialEq, Debug)]
pub struct RecordedAct {
    pub n: u32,
    /// The story's line.
    pub line: u32,
    #[serde(flatten)]
    pub act: Act,
    #[serde(default, skip_serializing_if = "Value::is_null")]
    pub result: Value,
    /// Wall time since the recording began.
    pub ms: u64,
}

/// A wait for a condition.
#[derive(Serialize, Deserialize, Clone, PartialEq, Debug)]
pub struct Wait {
    pub n: u32,
    pub line: u32,
    #[serde(flatten)]
    pub condition: WaitCondition,
    /// Whether the condition was met before the time-out.
    #[serde(rename = "came")]
    pub met: bool,
    /// For `Reassigned`: the time between the metadata records that began and completed the reassignment.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub duration_ms: Option<u64>,
    pub ms: u64,
}

#[derive(Serialize, Deserialize, Clone, PartialEq, Debug)]
#[serde(tag = "until", rename_all = "lowercase")]
pub enum WaitCondition {
    /// The controller's record of a partition has these values, by the field names of `Partition`.
    Partition {
        partition: String,
        facts: BTreeMap<String, Value>,
    },
    /// The reassignment of a partition has ended.
    Reassigned {
        partition: String,
    },
    /// A fixed time has passed.
    Time {
        for_ms: u32,
    },
    /// The cluster has settled: nothing has changed for a while.
    Rest,
    /// The session of a broker has ended.
    Fenced {
        broker: i32,
    },
    Unfenced {
        broker: i32,
    },
    /// The quorum is stable, with this active controller or with none.
    Quorum {
        active: Option<i32>,
    },
    /// A group, a transaction or a Java client has these facts.
    Facts {
        subject: String,
        facts: BTreeMap<String, String>,
    },
    /// A message is queued on a link that an `Act::Hold` has blocked.
    Held {
        link: crate::act::Link,
    },
    /// A broker has sent an AlterPartition request.
    Proposed {
        broker: i32,
    },
}

/// The state of the settled cluster, and what happened since the previous snapshot.
#[derive(Serialize, Deserialize, Clone, PartialEq, Debug)]
pub struct Snapshot {
    pub n: u32,
    pub line: u32,
    /// It was taken during a throttled move or a steady write, so the logs were still growing.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub unsettled: bool,
    pub partitions: BTreeMap<String, Partition>,
    /// The brokers that are down because their disk was full.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub disk_full: Vec<i32>,
    /// By broker: log directories renamed for deletion or as stray. Recorded once a topic has been deleted.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub renamed_logs: BTreeMap<String, Vec<String>>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub quorum: Option<Quorum>,
    /// The state of groups, transactions and Java clients.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub facts: Facts,
    /// Records of the metadata log since the last snapshot.
    pub changes: Vec<Value>,
    /// AlterPartition requests since the last snapshot.
    pub proposals: Vec<Value>,
    /// Follower Fetches since the previous snapshot that brought records, an error or a new high watermark.
    pub fetches: Vec<Value>,
    pub ms: u64,
}

/// The controller's record of a partition, and in `on` the state of each replica, by broker.
#[derive(Serialize, Deserialize, Clone, PartialEq, Debug)]
pub struct Partition {
    /// -1 if there is none.
    pub leader: i32,
    pub leader_epoch: i32,
    pub partition_epoch: i32,
    pub replicas: Vec<i32>,
    pub adding: Vec<i32>,
    pub removing: Vec<i32>,
    pub isr: Vec<i32>,
    pub elr: Vec<i32>,
    pub last_known_elr: Vec<i32>,
    /// The leader recovery state: 0 is recovered, 1 is recovering.
    pub recovery: i32,
    #[serde(deserialize_with = "by_node")]
    pub on: BTreeMap<i32, Replica>,
}

/// One record of a log: its offset, leader epoch, key and value.
pub type Entry = (i64, i32, Option<String>, Option<String>);

#[derive(Serialize, Deserialize, Clone, PartialEq, Debug)]
pub struct Replica {
    /// `up`, `down` or `paused`.
    pub state: String,
    pub log: Vec<Entry>,
    /// The log end offset.
    pub leo: i64,
    /// The high watermark, or the error that a consumer got. Null if the broker is down.
    pub hw: Value,
    /// The high watermark in the checkpoint file.
    pub hw_checkpoint: Option<i64>,
    /// The leader epoch cache: each epoch and its start offset.
    pub epochs: Vec<(i32, i64)>,
    /// Its log directory, if the story sets `log.dirs`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub dir: Option<String>,
}

/// The last line of a recording.
#[derive(Serialize, Deserialize, Clone, PartialEq, Debug)]
pub struct End {
    pub ms: u64,
    /// The result of recording the story a second time, on a busy machine.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub again_under_load: Option<SecondRun>,
}

/// How a second recording of the story compared with the first. `fields` is the number of compared fields.
#[derive(Serialize, Deserialize, Clone, PartialEq, Debug)]
pub struct SecondRun {
    pub fields: u32,
    /// How often each field differed from the first run.
    pub differed: BTreeMap<String, u32>,
}

#[derive(Clone, PartialEq, Debug)]
pub struct Recording {
    pub header: Header,
    pub lines: Vec<Line>,
}

impl Partition {
    pub fn is_reassigning(&self) -> bool {
        !(self.adding.is_empty() && self.removing.is_empty())
    }
}

pub fn last_snapshot(lines: &[Line]) -> Option<&Snapshot> {
    lines.iter().rev().find_map(|line| match line {
        Line::Snapshot(snapshot) => Some(&**snapshot),
        _ => None,
    })
}

impl Recording {
    pub fn last_snapshot(&self) -> Option<&Snapshot> {
        last_snapshot(&self.lines)
    }

    /// Parses a recording, and expands the deltas into complete snapshots.
    pub fn parse(text: &str) -> Result<Recording, serde_json::Error> {
        let mut lines = text.lines();
        let header = match lines.next().map(serde_json::from_str) {
            Some(Ok(Line::Header(header))) if header.format == FORMAT => header,
            Some(Err(error)) => return Err(error),
            _ => {
                let expected = format!("a recording begins with its header, format {FORMAT}");
                return Err(serde::de::Error::custom(expected));
            }
        };
        let mut before = Map::new();
        let mut parse_line = |line: &str| -> Result<Line, serde_json::Error> {
            let mut line: Value = serde_json::from_str(line)?;
            if let Some(Value::Object(partitions)) = line.get_mut("partitions") {
                before = apply(&before, partitions);
                partitions.clone_from(&before);
            }
            serde_json::from_value(line)
        };
        let lines = lines.map(&mut parse_line).collect::<Result<_, _>>()?;
        Ok(Recording { header, lines })
    }

    /// Serialises the recording, with each snapshot as a delta.
    pub fn print(&self) -> String {
        let mut before = Map::new();
        let mut text = json(&Line::Header(self.header.clone())) + "\n";
        for line in &self.lines {
            let mut line = serde_json::to_value(line).expect("a line can be written as JSON");
            if let Some(Value::Object(partitions)) = line.get_mut("partitions") {
                let delta = diff(&before, partitions);
                before = std::mem::replace(partitions, delta);
            }
            text.push_str(&line.to_string());
            text.push('\n');
        }
        text
    }
}

fn json(line: &Line) -> String {
    serde_json::to_string(line).expect("a line can be written as JSON")
}

/// Whether a partition's record has these values. Lists of brokers are compared as sets.
pub fn has_facts(record: &Partition, facts: &BTreeMap<String, Value>) -> bool {
    let record = serde_json::to_value(record).unwrap_or_default();
    facts.iter().all(|(name, wanted)| sorted(&record[name]) == sorted(wanted))
}

fn sorted(value: &Value) -> Value {
    let Some(ids) = value.as_array() else {
        return value.clone();
    };
    let mut ids: Vec<i64> = ids.iter().filter_map(Value::as_i64).collect();
    ids.sort_unstable();
    ids.into()
}
