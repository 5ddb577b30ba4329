//! Takes a *look*: reads each partition's record and each replica's state once the cluster has settled.
//!
//! Logs and epochs are read from disk, so dead brokers are included. A live replica's high watermark comes from a
//! consumer Fetch, which followers serve too (KIP-392).

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use lab::facts::{self, Facts};
use lab::internal_log::without_idle_changes;
use lab::recording::{Look, Partition, Replica};
use serde_json::{Value, json};
use tokio::time::sleep;

use crate::asking::{Reading, fetch, list_offsets};
use crate::error::{LabError, Outcome};
use crate::gate::dialogue::Exchange;
use crate::lab::Lab;
use crate::request::partition_of;
use crate::{disk, internal_records};

/// After links were healed: longer than the longest wait of a node for another attempt to connect, 500 ms and a fifth.
pub const QUIET_AFTER_HEAL: Duration = Duration::from_millis(1_000);
/// After a step on held links nothing moves by itself.
pub const QUIET_AFTER_STEP: Duration = Duration::from_millis(150);
const POLL: Duration = Duration::from_millis(50);
const PATIENCE: Duration = Duration::from_secs(30);
/// Of the Fetches kept with one look.
const FETCHES: usize = 40;

const LATEST: i64 = -1;
const EARLIEST: i64 = -2;

impl Lab {
    /// Waits until nothing has moved for a while, and says how things stand.
    pub async fn settle(&mut self, mut quiet: Duration) -> Outcome<(BTreeMap<String, Partition>, Facts)> {
        if !self.java_clients.is_empty() {
            quiet = quiet.max(Duration::from_millis(facts::QUIET_MS.into()));
        }
        let begin = Instant::now();
        let mut last = self.snapshot().await?;
        let mut since = Instant::now();
        while since.elapsed() < quiet || facts::is_busy(&last.1) && begin.elapsed().as_millis() < facts::BUSY_MS.into()
        {
            sleep(POLL.max(self.poll_interval())).await;
            let now = self.snapshot().await?;
            let [before, after] = [&last, &now].map(|(partitions, facts)| (without_idle_changes(partitions), facts));
            if before != after {
                since = Instant::now();
                if begin.elapsed() > PATIENCE {
                    return Err(LabError(format!("the cluster does not come to rest: {before:?} became {after:?}")));
                }
            }
            last = now;
        }
        Ok(last)
    }

    /// Waits until a subject has these facts; false on time-out.
    pub(crate) async fn await_facts(&mut self, subject: &str, wanted: &BTreeMap<String, String>) -> Outcome<bool> {
        let begin = Instant::now();
        while begin.elapsed().as_millis() < facts::PATIENCE_MS.into() {
            let found = self.snapshot().await?.1.remove(subject).unwrap_or_default();
            if wanted.iter().all(|(name, value)| facts::is_met(value, found.get(name).map_or("none", String::as_str))) {
                return Ok(true);
            }
            sleep(self.poll_interval()).await;
        }
        Ok(false)
    }

    pub(crate) async fn snapshot(&mut self) -> Outcome<(BTreeMap<String, Partition>, Facts)> {
        let log = self.metadata();
        let mut partitions = BTreeMap::new();
        for (&(ref topic, number), record) in &log.partitions {
            let name = format!("{topic}-{number}");
            // A topic can come into being long after the request for it has timed out.
            if !self.partitions.contains(&name) {
                self.partitions.push(name.clone());
            }
            let mut record = record.clone();
            for broker in record.replicas.clone() {
                let mut replica = self.replica(broker, &name).await?;
                // A broker that is down may still have a deleted topic's log under this name.
                if disk::is_of_another_topic(&self.processes.replica(broker, topic, number), log.topics[topic]) {
                    replica = Replica { log: Vec::new(), leo: 0, epochs: Vec::new(), ..replica };
                }
                record.on.insert(broker, replica);
            }
            partitions.insert(name, record);
        }
        let facts = self.facts(&partitions).await?;
        Ok((partitions, facts))
    }

    async fn replica(&mut self, broker: i32, partition: &str) -> Outcome<Replica> {
        let (topic, number) = partition_of(partition)?;
        let folder = self.processes.replica(broker, topic, number);
        let records = disk::records(&folder);
        let state = self.processes.state(broker);
        let mut replica = Replica {
            state: state.into(),
            leo: records.last().map_or(0, |record| record.offset + 1),
            log: Vec::new(),
            hw: Value::Null,
            hw_checkpoint: disk::checkpoint(&self.processes.data(broker), topic, number),
            epochs: disk::epochs(&folder),
        };
        let mut start_offset = None;
        if state == "up" {
            let port = self.processes.client_port(broker);
            let live = list_offsets(port, partition, crate::asking::DEBUGGING, LATEST, None).await;
            if let Ok(live) = live
                && live["error"] == "NONE"
            {
                replica.leo = live["offset"].as_i64().unwrap_or(replica.leo);
            }
            let start = list_offsets(port, partition, crate::asking::DEBUGGING, EARLIEST, None).await;
            start_offset = start.ok().and_then(|start| start["offset"].as_i64()).filter(|start| *start >= 0);
            replica.hw = high_watermark(port, partition, start_offset.unwrap_or(0)).await;
        }
        // A segment is deleted as a whole, some time after its records are gone for everybody.
        let start = start_offset.or_else(|| disk::log_start(&self.processes.data(broker), topic, number)).unwrap_or(0);
        replica.log = records
            .iter()
            .map(|record| internal_records::entry(topic, record))
            .filter(|entry| entry.0 >= start)
            .collect();
        Ok(replica)
    }

    /// What a recording keeps of a moment of rest: how things stand, and what has happened since the last one.
    pub async fn look(&mut self, n: u32, line: u32, quiet: Duration, ms: impl Fn() -> u64) -> Outcome<Look> {
        let (partitions, facts) = self.settle(quiet).await?;
        let quorum = self.read_quorum().await;
        let log = self.metadata();
        let (exchanges, proposals) = (self.gate.exchanges(), self.gate.proposals());
        let [changes, fetches, proposed] = self.seen;
        self.seen = [log.changes.len(), exchanges.len(), proposals.len()];
        let news = news(&exchanges);
        let any_deleted = log.changes.iter().any(|change| change["rec"] == "RemoveTopicRecord");
        let brokers = self.processes.plan.brokers.iter().filter(|_| any_deleted);
        let renamed_logs =
            brokers.map(|id| (format!("b{id}"), disk::renamed_logs(&self.processes.data(*id)))).collect();
        Ok(Look {
            n,
            line,
            partitions,
            renamed_logs,
            quorum,
            facts,
            changes: log.changes[changes..].to_vec(),
            proposals: proposals[proposed..].iter().map(|proposal| proposal.json.clone()).collect(),
            fetches: news.into_iter().filter(|(at, _)| *at >= fetches).map(|(_, json)| json).take(FETCHES).collect(),
            ms: ms(),
        })
    }
}

/// The high watermark from a consumer Fetch at the log start, or its error.
async fn high_watermark(port: u16, partition: &str, start: i64) -> Value {
    let told = fetch(port, partition, Reading::at(start)).await;
    match told {
        Ok(answer) if answer["error"] == "NONE" => answer["hw"].clone(),
        Ok(answer) => answer["error"].clone(),
        Err(_) => "DISCONNECTED".into(),
    }
}

/// Fetches that brought records, a divergence, an error or another high watermark, each with its place among all.
fn news(exchanges: &[Exchange]) -> Vec<(usize, Value)> {
    let mut told: BTreeMap<(i32, i32, &str), i64> = BTreeMap::new();
    let mut found = Vec::new();
    for (at, exchange) in exchanges.iter().enumerate() {
        for (name, (asked, answered)) in &exchange.partitions {
            if answered.is_null() {
                continue;
            }
            let hw = answered["hw"].as_i64().unwrap_or(-1);
            let moved = told.insert((exchange.from, exchange.to, name), hw) != Some(hw);
            let records = answered["records"].as_array().is_some_and(|records| !records.is_empty());
            if moved || records || answered["error"] != "NONE" || !answered["diverging"].is_null() {
                let mut answered = answered.clone();
                if let Some(records) = answered["records"].as_array() {
                    let offsets: Vec<Value> = records.iter().map(|record| record[0].clone()).collect();
                    answered["records"] = offsets.into();
                }
                found.push((
                    at,
                    json!({"from": exchange.from, "to": exchange.to, "partition": name, "req": asked, "resp": answered}),
                ));
            }
        }
    }
    found
}
