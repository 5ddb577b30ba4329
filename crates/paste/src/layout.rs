//! A complete cluster, and the notes that say which parts of it were read and which were guessed.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;

use crate::facts::{Quorum, Settings};
use crate::group::{Group, PartitionName};
use crate::words::count;

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Layout {
    /// By ascending id.
    pub brokers: Vec<Broker>,
    /// By name. Each has at least one partition.
    pub topics: Vec<Topic>,
    /// Broker settings and cluster-wide defaults, modelled or not.
    pub settings: Settings,
    pub elr_enabled: bool,
    /// Some topic has no `min.insync.replicas` in the text.
    pub min_isr_unknown: bool,
    /// The ISRs come from the text, or the cluster was built by hand.
    pub has_isr: bool,
    /// Guesses that would make answers too kind if they were wrong. Each continues "This assumes that".
    pub caveats: BTreeSet<&'static str>,
    /// The replication throttle in bytes per second.
    pub throttle: Option<i64>,
    pub quorum: Quorum,
    /// Their partitions need not be among those of `topics`.
    pub groups: BTreeMap<String, Group>,
    /// The first offset of each hanging transaction.
    pub hanging: BTreeMap<PartitionName, i64>,
    pub bootstrap_server: Option<String>,
    pub notes: Vec<Note>,
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Broker {
    pub id: i32,
    pub rack: Option<String>,
    pub down: bool,
    /// The text does not tell whether it is down or only late.
    pub guessed: bool,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Topic {
    pub name: String,
    pub min_isr: usize,
    pub marked_for_deletion: bool,
    pub settings: Settings,
    /// By ascending number. Partitions that the text leaves out are absent.
    pub partitions: Vec<Partition>,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Partition {
    pub number: i32,
    /// Never empty. Includes the leader and the members of the five lists below.
    pub replicas: Vec<i32>,
    pub leader: Option<i32>,
    pub isr: Vec<i32>,
    pub elr: Vec<i32>,
    pub last_known_elr: Vec<i32>,
    pub adding: Vec<i32>,
    pub removing: Vec<i32>,
    /// Where a pasted plan puts it.
    pub target: Option<Vec<i32>>,
    /// The text has only the plan, so `replicas` is a copy of `target`.
    pub only_planned: bool,
    /// Late replicas that have caught up since the paste.
    pub caught_up: Vec<i32>,
    /// What a replica has to copy, by broker, where the text tells.
    pub backlog: BTreeMap<i32, Backlog>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Backlog {
    Records(i64),
    Bytes(i64),
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Note {
    pub kind: NoteKind,
    pub text: String,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum NoteKind {
    Read,
    Guessed,
    Missing,
    Conflict,
    Assumed,
    #[serde(rename = "Not understood")]
    NotUnderstood,
}

impl std::fmt::Display for Note {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self.kind {
            NoteKind::NotUnderstood => write!(f, "Not understood: {}", self.text),
            kind => write!(f, "{kind:?}: {}", self.text),
        }
    }
}

impl Layout {
    /// Every partition with its name, such as `orders-0`.
    pub fn partitions(&self) -> impl Iterator<Item = (String, &Partition)> {
        self.topics.iter().flat_map(|topic| {
            topic.partitions.iter().map(|partition| (format!("{}-{}", topic.name, partition.number), partition))
        })
    }

    /// Panics if there is no such topic.
    pub fn topic(&self, name: &str) -> &Topic {
        &self.topics[self.topics.binary_search_by(|topic| topic.name.as_str().cmp(name)).expect("the topic exists")]
    }

    pub fn has_topic(&self, name: &str) -> bool {
        self.topics.iter().any(|topic| topic.name == name)
    }

    /// Brokers and controllers share one range of ids, so a voter with a broker's id is that broker.
    pub fn is_combined(&self) -> bool {
        self.brokers.iter().any(|broker| self.quorum.voters.contains(&broker.id))
    }

    pub fn down(&self) -> Vec<i32> {
        self.brokers.iter().filter(|broker| broker.down).map(|broker| broker.id).collect()
    }

    /// "3 brokers, 1 topic, 6 partitions".
    pub fn summary(&self) -> String {
        let always =
            [(self.brokers.len(), "broker"), (self.topics.len(), "topic"), (self.partitions().count(), "partition")];
        let if_any = [(self.quorum.voters.len(), "controller"), (self.groups.len(), "group")];
        let counts = always.into_iter().chain(if_any.into_iter().filter(|(n, _)| *n > 0));
        Vec::from_iter(counts.map(|(n, noun)| count(n, noun))).join(", ")
    }

    pub fn note(&mut self, kind: NoteKind, text: impl Into<String>) {
        let place = self.notes.partition_point(|note| note.kind <= kind);
        self.notes.insert(place, Note { kind, text: text.into() });
    }
}
