//! The nodes of a cluster and their properties.
//!
//! The lab, which runs stories on a real Kafka, numbers controllers from 100. A controller on a combined node
//! (`process.roles=broker,controller`) keeps such a number here, but shares process, disk and
//! `node.id` with its broker.

use std::collections::{BTreeMap, BTreeSet};

use lab::act::FIRST_CONTROLLER;
use lab::quorum::{KRAFT_VERSION, PROCESS_ROLES};
use replication::base::config::Setting;

pub const ELR_VERSION: &str = "eligible.leader.replicas.version";
pub const TRANSACTION_VERSION: &str = "transaction.version";
/// Feature levels. They are listed among the properties, but are set when a disk is formatted.
pub const FEATURES: [&str; 3] = [ELR_VERSION, KRAFT_VERSION, TRANSACTION_VERSION];

#[derive(Clone, PartialEq, Debug, Default)]
pub struct ClusterSpec {
    pub brokers: Vec<i32>,
    pub controllers: Vec<i32>,
    pub racks: BTreeMap<i32, String>,
    /// The brokers whose data is on a tmpfs, because the story limits the size of their disk.
    pub on_tmpfs: BTreeSet<i32>,
    /// The properties of every node.
    pub properties: BTreeMap<String, String>,
    /// By broker: the properties that the story has changed since.
    pub own_properties: BTreeMap<i32, BTreeMap<String, String>>,
}

impl ClusterSpec {
    /// Whether the story declares its controllers, so that the quorum is recorded.
    pub fn has_quorum(&self) -> bool {
        self.properties.contains_key(KRAFT_VERSION)
    }

    /// Whether the story names its brokers' log directories.
    pub fn has_log_dirs(&self) -> bool {
        self.properties.contains_key("log.dirs")
    }

    /// The properties of the process with this `node.id`.
    pub fn properties_of(&self, process: i32) -> BTreeMap<String, String> {
        let mut properties = self.properties.clone();
        properties.extend(self.own_properties.get(&process).cloned().unwrap_or_default());
        properties
    }

    pub fn has_dynamic_voters(&self) -> bool {
        self.properties.get(KRAFT_VERSION).is_some_and(|version| version != "0")
    }

    /// The `node.id` of the process in which a broker or controller runs.
    pub fn process(&self, node: i32) -> i32 {
        // On combined nodes, controller 100 runs in broker 1, controller 101 in broker 2, and so on.
        let broker = node - FIRST_CONTROLLER + 1;
        if self.properties.contains_key(PROCESS_ROLES) && self.brokers.contains(&broker) { broker } else { node }
    }

    /// The node that sends KRaft requests in a process: its controller, or else its broker.
    pub fn raft_node(&self, process: i32) -> i32 {
        self.controllers.iter().copied().find(|controller| self.process(*controller) == process).unwrap_or(process)
    }
}

/// The settings whose value differs from Kafka's default.
pub fn changed_settings(settings: &[Setting], value: impl Fn(&str) -> Option<String>) -> BTreeMap<String, String> {
    let changed =
        |setting: &Setting| Some((setting.name.into(), value(setting.name).filter(|value| value != setting.default)?));
    settings.iter().filter_map(changed).collect()
}
