//! Epochs: increasing numbers by which a process recognises stale messages.

use std::fmt;

/// Rises by 1 each time the controller writes a leader for the partition, also when it writes "none".
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct LeaderEpoch(pub i32);

impl LeaderEpoch {
    pub const ZERO: LeaderEpoch = LeaderEpoch(0);
    /// The protocol's "undefined epoch" (-1).
    pub const UNDEFINED: LeaderEpoch = LeaderEpoch(-1);
    pub fn next(self) -> LeaderEpoch {
        LeaderEpoch(self.0 + 1)
    }
}

/// Rises by 1 with every change of the partition's metadata, ISR changes included.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct PartitionEpoch(pub i32);

impl PartitionEpoch {
    pub fn next(self) -> PartitionEpoch {
        PartitionEpoch(self.0 + 1)
    }
}

/// Identifies one registration of a broker. It is the metadata offset of the registration record.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct BrokerEpoch(pub i64);

impl BrokerEpoch {
    /// Makes the receiver skip its epoch check. It is sent for a follower whose broker epoch the leader does not know.
    pub const UNKNOWN: BrokerEpoch = BrokerEpoch(-1);
}

impl fmt::Display for LeaderEpoch {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.0)
    }
}
