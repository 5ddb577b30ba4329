//! What a text states. `None` always means that the text does not say: an empty ISR and an unknown ISR are different facts.

use std::collections::{BTreeMap, BTreeSet};

use crate::group::{Group, PartitionName};

pub const MIN_ISR: &str = "min.insync.replicas";

/// Configuration by Kafka's names.
pub type Settings = BTreeMap<String, String>;

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Facts {
    pub forms: BTreeSet<Form>,
    pub brokers: BTreeMap<i32, BrokerFacts>,
    /// The text lists all live brokers, so any other broker is down.
    pub lists_live_brokers: bool,
    pub topics: BTreeMap<String, TopicFacts>,
    /// Broker settings and cluster-wide defaults.
    pub settings: Settings,
    /// Every status of the metadata quorum, in the order of the text.
    pub quorums: Vec<Quorum>,
    pub groups: BTreeMap<String, Group>,
    /// The first offset of each hanging transaction.
    pub hanging: BTreeMap<PartitionName, i64>,
    /// Partitions for which a producer logged NOT_ENOUGH_REPLICAS.
    pub refused: BTreeSet<String>,
    /// The address in a pasted command line.
    pub bootstrap_server: Option<String>,
    /// Lines that were not understood, by line number.
    pub unread: BTreeMap<usize, String>,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Form {
    Partitions,
    Brokers,
    Reassignment,
    Settings,
    Quorum,
    Log,
    LogDirs,
    ConsumerGroups,
    HangingTransactions,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct BrokerFacts {
    pub rack: Option<String>,
    pub alive: Option<bool>,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct TopicFacts {
    /// As a header announces them. The rows may disagree.
    pub partition_count: Option<usize>,
    pub replication_factor: Option<usize>,
    pub settings: Settings,
    pub marked_for_deletion: bool,
    /// Some partition is listed more than once, in different states.
    pub repeated: bool,
    pub rows: BTreeMap<i32, Row>,
}

/// One partition.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Row {
    pub line: usize,
    /// A tool listed the partition. That is the present state, while log lines tell the past.
    pub listed: bool,
    /// `Some(None)`: the partition has no leader.
    pub leader: Option<Option<i32>>,
    pub replicas: Option<Vec<i32>>,
    pub isr: Option<Vec<i32>>,
    /// From a refusal that gives the size of the ISR without its members.
    pub isr_size: Option<usize>,
    pub elr: Option<Vec<i32>>,
    pub last_known_elr: Option<Vec<i32>>,
    pub adding: Option<Vec<i32>>,
    pub removing: Option<Vec<i32>>,
    /// Where a reassignment plan puts the partition.
    pub target: Option<Vec<i32>>,
    /// Replicas that log lines name, which need not be all.
    pub mentioned: Vec<i32>,
    pub high_watermark: Option<i64>,
    /// Log end offsets by broker.
    pub end_offsets: BTreeMap<i32, i64>,
    /// Log sizes in bytes by broker.
    pub sizes: BTreeMap<i32, i64>,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Quorum {
    pub leader: Option<i32>,
    pub epoch: Option<i32>,
    pub voters: Vec<i32>,
    /// Voters that have stopped fetching.
    pub silent: Vec<i32>,
    pub observers: Option<Vec<i32>>,
}

impl Facts {
    pub(crate) fn broker(&mut self, id: i32) -> &mut BrokerFacts {
        self.brokers.entry(id).or_default()
    }

    pub(crate) fn topic(&mut self, name: &str) -> &mut TopicFacts {
        self.topics.entry(name.into()).or_default()
    }

    /// Merges a row into what is known of the partition. A listing wins over a log line, otherwise the later row wins.
    pub(crate) fn add_row(&mut self, topic: &str, partition: i32, new: Row) {
        let topic = self.topic(topic);
        let old = topic.rows.remove(&partition).unwrap_or_default();
        topic.repeated |= old.listed && new.listed && (old.leader != new.leader || old.isr != new.isr);
        let (wins, mut yields) = if old.listed && !new.listed { (old, new) } else { (new, old) };
        if wins.listed && yields.listed {
            // kafka-topics leaves these columns out once a reassignment is over.
            (yields.adding, yields.removing) = (None, None);
        }
        yields.end_offsets.extend(wins.end_offsets);
        yields.sizes.extend(wins.sizes);
        let merged = Row {
            leader: wins.leader.or(yields.leader),
            replicas: wins.replicas.or(yields.replicas),
            isr: wins.isr.or(yields.isr),
            isr_size: wins.isr_size.or(yields.isr_size),
            elr: wins.elr.or(yields.elr),
            last_known_elr: wins.last_known_elr.or(yields.last_known_elr),
            adding: wins.adding.or(yields.adding),
            removing: wins.removing.or(yields.removing),
            target: wins.target.or(yields.target),
            mentioned: distinct(yields.mentioned.into_iter().chain(wins.mentioned)),
            high_watermark: wins.high_watermark.or(yields.high_watermark),
            end_offsets: yields.end_offsets,
            sizes: yields.sizes,
            ..wins
        };
        topic.rows.insert(partition, merged);
    }
}

/// The ids in their order, each once.
pub(crate) fn distinct(ids: impl IntoIterator<Item = i32>) -> Vec<i32> {
    let mut seen = BTreeSet::new();
    ids.into_iter().filter(|id| seen.insert(*id)).collect()
}
