//! Identifiers of brokers, controllers, clients, topics and partitions.
//!
//! Kafka identifies a topic by a 128-bit `Uuid` next to its name; here a topic id is a small number handed out by the
//! controller in creation order, so that a run is reproducible. A topic that is deleted and created again under the same
//! name gets a new id, as in Kafka.

use std::fmt;
use std::sync::Arc;

/// `node.id` of a broker, 0 or more.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct BrokerId(pub i32);

/// `node.id` of a KRaft controller. On a combined node it is the broker's id too.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct ControllerId(pub i32);

/// A producer, consumer or admin process, numbered in the order in which the run introduced it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct ClientId(pub u16);

/// Identifies one start of a broker process. Kafka uses a random `Uuid`; here starts are counted.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct IncarnationId(pub u32);

/// Any process of a run.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum NodeId {
    Controller(ControllerId),
    Broker(BrokerId),
    Client(ClientId),
}

impl NodeId {
    pub fn controller(self) -> Option<ControllerId> {
        match self {
            NodeId::Controller(id) => Some(id),
            NodeId::Broker(_) | NodeId::Client(_) => None,
        }
    }

    pub fn broker(self) -> Option<BrokerId> {
        match self {
            NodeId::Broker(id) => Some(id),
            NodeId::Controller(_) | NodeId::Client(_) => None,
        }
    }

    pub fn client(self) -> Option<ClientId> {
        match self {
            NodeId::Client(id) => Some(id),
            NodeId::Broker(_) | NodeId::Controller(_) => None,
        }
    }
}

/// Stands for Kafka's topic `Uuid`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct TopicId(pub u32);

/// One partition of one topic.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct TopicPartition {
    pub topic: TopicId,
    /// Index within the topic, from 0.
    pub partition: i32,
}

/// By topic, then by index. Both are packed into one number, because this comparison is on the hot path.
impl Ord for TopicPartition {
    #[inline]
    fn cmp(&self, other: &Self) -> std::cmp::Ordering {
        // The distance from `i32::MIN` makes the index unsigned and keeps its order.
        let sort_key = |id: &Self| u64::from(id.topic.0) << 32 | u64::from(id.partition.abs_diff(i32::MIN));
        sort_key(self).cmp(&sort_key(other))
    }
}

impl PartialOrd for TopicPartition {
    #[inline]
    fn partial_cmp(&self, other: &Self) -> Option<std::cmp::Ordering> {
        Some(self.cmp(other))
    }
}

impl TopicPartition {
    pub fn new(topic: TopicId, partition: i32) -> Self {
        TopicPartition { topic, partition }
    }
}

/// Correlates a response with its request; unique per sending process.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct CorrelationId(pub u64);

/// The n-th record given to a producer. It exists only to explain a run; no Kafka rule reads it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct RecordId {
    pub producer: ClientId,
    /// From 0, in the order of the producer's `send` calls.
    pub n: u32,
}

impl RecordId {
    /// The id of every record that a broker wrote itself: a transaction marker, or a coordinator's state.
    pub const CONTROL: RecordId = RecordId { producer: ClientId(u16::MAX), n: 0 };
}

/// The identity of an idempotent producer. It bumps the epoch when it restarts its sequences.
/// Source: ProducerIdAndEpoch; KIP-98, KIP-360.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct ProducerIdAndEpoch {
    pub id: i64,
    pub epoch: i16,
}

impl fmt::Display for BrokerId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "b{}", self.0)
    }
}

impl fmt::Display for ControllerId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "c{}", self.0)
    }
}

/// `directory.id` of a broker's log directory. Kafka draws one when it formats a disk; here a broker's disks are numbered from 0.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct DirectoryId(pub u32);

/// A partition identified by its topic's name, for protocols without topic ids.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct NamedPartition {
    pub topic: Arc<str>,
    pub partition: i32,
}

impl fmt::Display for NamedPartition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-{}", self.topic, self.partition)
    }
}

/// Java's `String.hashCode` of a name.
pub fn java_hash(name: &str) -> i32 {
    name.encode_utf16().fold(0, |hash: i32, unit| hash.wrapping_mul(31).wrapping_add(unit.into()))
}
