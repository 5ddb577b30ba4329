//! The value of `leader.replication.throttled.replicas` and `follower.replication.throttled.replicas`.
//!
//! Source: ThrottledReplicaListValidator, TopicConfigHandler.parseThrottledPartitions.

use super::id::BrokerId;
use super::set::Set;

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum ThrottledReplicas {
    /// Written as `*`.
    All,
    /// Pairs of partition and broker id, written as `0:1,0:2`.
    Listed(Set<(i32, i32)>),
}

impl ThrottledReplicas {
    pub fn contains(&self, partition: i32, broker: BrokerId) -> bool {
        match self {
            ThrottledReplicas::All => true,
            ThrottledReplicas::Listed(replicas) => replicas.contains(&(partition, broker.0)),
        }
    }

    pub fn is_empty(&self) -> bool {
        matches!(self, ThrottledReplicas::Listed(replicas) if replicas.is_empty())
    }

    pub(super) fn from_text(text: &str) -> Option<Self> {
        if text.trim_ascii() == "*" {
            return Some(ThrottledReplicas::All);
        }
        // Kafka's check passes a number of any length, and an asterisk between commas. Neither names a replica.
        let number = |digits: &str| {
            let is_number = !digits.is_empty() && digits.bytes().all(|digit| digit.is_ascii_digit());
            is_number.then(|| digits.parse().unwrap_or(i32::MAX))
        };
        let mut replicas = Set::new();
        let entries = Vec::from_iter(text.split(',').map(str::trim_ascii).filter(|entry| !entry.is_empty()));
        for entry in entries.iter().filter(|_| entries != ["*"]) {
            let (partition, broker) = entry.split_once(':')?;
            replicas.insert((number(partition)?, number(broker)?));
        }
        Some(ThrottledReplicas::Listed(replicas))
    }

    pub(super) fn to_text(&self) -> String {
        match self {
            ThrottledReplicas::All => "*".into(),
            ThrottledReplicas::Listed(replicas) => {
                Vec::from_iter(replicas.iter().map(|(partition, broker)| format!("{partition}:{broker}"))).join(",")
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_list_is_an_asterisk_or_pairs_of_numbers() {
        for valid in ["", " ", "*", "* ", "100:10", "100:10,12:10", "100:10, 12:10 ", "100:10,", "*,", "0:99999999999"]
        {
            assert!(ThrottledReplicas::from_text(valid).is_some(), "{valid}");
        }
        for invalid in ["100", "100:", ":10", "100:0,10", "100: 0", "-1:2", "+1:2", "1:2:3", "*,100:10", "**"] {
            assert_eq!(ThrottledReplicas::from_text(invalid), None, "{invalid}");
        }
        let list = ThrottledReplicas::from_text("0:4,1:2").unwrap();
        assert!(list.contains(0, BrokerId(4)) && !list.contains(0, BrokerId(2)) && !list.contains(4, BrokerId(0)));
    }
}
