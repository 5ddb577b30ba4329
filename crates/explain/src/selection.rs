//! What the user has selected. The inspector lists its fields, and *Why* offers questions about it.

use serde::Deserialize;
use view::board::{Board, PartitionView, ReplicaView};
use view::number::saturating;

/// Something on the board (the engine's view of the cluster at one step), by the names that the board gives it. A
/// `node` is a process's name, such as `c1`, and a `key` identifies a request or response.
#[derive(Deserialize, Clone, PartialEq, Eq, Debug)]
#[serde(tag = "kind", rename_all = "kebab-case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum Selection {
    Broker {
        #[serde(deserialize_with = "saturating")]
        id: i32,
    },
    Controller {
        node: String,
    },
    Partition {
        name: String,
    },
    Replica {
        partition: String,
        #[serde(deserialize_with = "saturating")]
        broker: i32,
    },
    Record {
        partition: String,
        #[serde(deserialize_with = "saturating")]
        broker: i32,
        #[serde(deserialize_with = "saturating")]
        offset: i64,
    },
    /// A request or response in flight.
    Message {
        key: String,
    },
    /// A request that waits at a broker, in Kafka's purgatory.
    Parked {
        key: String,
    },
    Producer {
        node: String,
    },
    Consumer {
        node: String,
    },
    Group {
        name: String,
    },
    /// Between two processes; without `to`, all connections of `from`.
    Connection {
        from: String,
        to: Option<String>,
    },
}

impl Selection {
    /// Whether this selects the connection between the processes `a` and `b`, in either direction.
    pub(crate) fn connects(&self, a: &str, b: &str) -> bool {
        let Selection::Connection { from, to } = self else { return false };
        let matches = |a: &str, b: &str| from == a && to.as_ref().is_none_or(|to| to == b);
        matches(a, b) || matches(b, a)
    }
}

pub(crate) fn replica<'a>(board: &'a Board, name: &str, broker: i32) -> Option<(&'a PartitionView, &'a ReplicaView)> {
    let partition = board.partitions.iter().find(|partition| partition.name == name)?;
    Some((partition, partition.replicas.iter().find(|replica| replica.broker == broker)?))
}
