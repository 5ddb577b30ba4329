//! How stories, traces and the page name processes, partitions, connections and times.

pub use byte_size::print_bytes;
use replication::base::id::{ClientId, NodeId, TopicId, TopicPartition};
use replication::base::raft::{METADATA_PARTITION, METADATA_TOPIC};
use replication::base::sort::sort;
use replication::log::disk::Disk;
use replication::message::Purpose;
use replication::message::application::SendError;

use crate::cluster::Cluster;
use crate::queries::Role;

/// An id that has a name in a cluster.
pub trait Label {
    fn label(self, cluster: &Cluster) -> String;
}

impl Label for NodeId {
    fn label(self, cluster: &Cluster) -> String {
        node_name(cluster, self)
    }
}

impl Label for ClientId {
    fn label(self, cluster: &Cluster) -> String {
        node_name(cluster, NodeId::Client(self))
    }
}

impl Label for TopicId {
    fn label(self, cluster: &Cluster) -> String {
        if self == METADATA_PARTITION.topic {
            return METADATA_TOPIC.into();
        }
        cluster.metadata().and_then(|image| image.topic_label(self)).map_or("?".into(), ToString::to_string)
    }
}

impl Label for TopicPartition {
    fn label(self, cluster: &Cluster) -> String {
        partition_name(cluster, self)
    }
}

/// A broker's renamed log directories, sorted, without the random part of their names: `orders-0-delete`, `orders-1-stray`.
pub fn renamed_logs(cluster: &Cluster, disk: &Disk) -> Vec<String> {
    let mut names = Vec::new();
    for deleted in disk.logs_to_delete.iter() {
        names.push(deleted.partition.label(cluster) + "-delete");
    }
    for id in disk.stray_logs.iter() {
        names.push(id.label(cluster) + "-stray");
    }
    sort(&mut names);
    names
}

/// `orders.placed-0`
pub fn partition_name(cluster: &Cluster, partition: TopicPartition) -> String {
    format!("{}-{}", partition.topic.label(cluster), partition.partition)
}

/// How a story names a process.
pub fn node_name(cluster: &Cluster, id: NodeId) -> String {
    match id {
        NodeId::Broker(id) => id.to_string(),
        NodeId::Controller(id) => id.to_string(),
        NodeId::Client(id) => cluster.clients.get(usize::from(id.0)).map_or("client".into(), ToString::to_string),
    }
}

pub fn role(role: Role) -> &'static str {
    match role {
        Role::Leader => "leader",
        Role::Follower => "follower",
        Role::Offline => "offline",
    }
}

/// The name of the error or exception that an application would see.
pub fn send_error(error: SendError) -> &'static str {
    match error {
        SendError::Broker(code) => code.name(),
        SendError::Timeout { .. } => "TimeoutException",
        SendError::Librdkafka { error, .. } => error.name(),
        SendError::BufferExhausted => "BufferExhaustedException",
        SendError::BatchAboveBuffer => "IllegalArgumentException",
        SendError::NotInTransaction => "IllegalStateException",
        SendError::TransactionAborted => "TransactionAbortedException",
    }
}

/// The purposes of connections, each with the word that a story uses for it.
pub const PURPOSES: [(&str, Purpose); 9] = [
    ("fetch", Purpose::Fetch),
    ("heartbeat", Purpose::Heartbeat),
    ("alter-partition", Purpose::AlterPartition),
    ("metadata", Purpose::Metadata),
    ("client", Purpose::Client),
    ("forwarding", Purpose::Forwarding),
    ("coordinator", Purpose::Coordinator),
    ("txn-markers", Purpose::TxnMarkers),
    ("txn-verification", Purpose::TxnVerification),
];

/// `fetch`, `alter-partition`, …
pub fn purpose_name(purpose: Purpose) -> &'static str {
    PURPOSES.iter().find(|(_, p)| *p == purpose).map_or("client", |(name, _)| name)
}

/// A length of time as a story writes it: exact, in the largest of us, ms and s that it reaches.
pub fn print_duration(micros: u64) -> String {
    let (unit, name) = match micros {
        0..1_000 => (1, "us"),
        1_000..1_000_000 => (1_000, "ms"),
        _ => (1_000_000, "s"),
    };
    // The part after the point, in millionths of the unit.
    let fraction = format!("{:06}", micros % unit * (1_000_000 / unit));
    let fraction = fraction.trim_end_matches('0');
    match fraction {
        "" => format!("{}{name}", micros / unit),
        _ => format!("{}.{fraction}{name}", micros / unit),
    }
}

/// The name of the controller that committed the latest metadata. Without a quorum it is always c1.
pub fn committer(cluster: &Cluster) -> String {
    cluster.quorum.as_ref().map_or("c1".into(), |quorum| quorum.committed_by.to_string())
}
