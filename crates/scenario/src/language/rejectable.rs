//! Arguments of a controller request that has a name (`as=`).
//!
//! Such a line may be rejected, so it may name a topic, partition, broker or setting that does not exist. Kafka's error
//! is then its answer. The form of each argument and the limits of a story are still checked.

use super::declared::Declarations;
use super::error::{SourceLocation, StoryError};
use super::limits;
use super::value::{Kind, NodeName, PartitionName, Value, has_only_topic_characters};

/// Reads an argument like `Kind::read`, but also accepts values that are left for the controller to reject.
pub fn read(kind: Kind, text: &str, at: SourceLocation, declared: &Declarations) -> Result<Value, StoryError> {
    kind.read(text, at, declared).or_else(|error| read_without_declarations(kind, text, declared).ok_or(error))
}

/// Reads a value that `Kind::read` has rejected. `None` if it is not one to leave to the controller.
fn read_without_declarations(kind: Kind, text: &str, declared: &Declarations) -> Option<Value> {
    Some(match kind {
        Kind::Topic => Value::Text(text.into()),
        // Let a bad name through only if the controller will reject it. Otherwise it would create a topic that a story
        // cannot have.
        Kind::NewTopic if declared.topics.contains_key(text) || !has_only_topic_characters(text) => {
            Value::Text(text.into())
        }
        Kind::Broker => Value::Node(NodeName::Broker(text.strip_prefix('b')?.parse().ok()?)),
        Kind::Partition => {
            let (topic, partition) = text.rsplit_once('-')?;
            Value::Partition(PartitionName { topic: topic.into(), partition: partition.parse().ok()? })
        }
        Kind::Replicas => Value::Replicas(ids(text)?),
        Kind::Assignment if text.is_empty() => Value::Assignment(Vec::new()),
        Kind::Assignment if text.split('/').count() as i64 <= limits::PARTITIONS => {
            let mut partitions = Vec::new();
            for list in text.split('/') {
                partitions.push(ids(list)?);
            }
            Value::Assignment(partitions)
        }
        // A count bounded by the number of brokers is a replication factor. Accept any that Kafka's protocol can carry.
        Kind::Count { most: limits::BROKERS, .. } => Value::Number(text.parse::<i16>().ok()?.into()),
        // Too small a number, such as `partitions=0`, is left for the controller to reject.
        Kind::Count { .. } => Value::Number(text.parse::<i32>().ok().filter(|count| *count <= 0)?.into()),
        _ => return None,
    })
}

fn ids(list: &str) -> Option<Vec<i32>> {
    let mut ids = Vec::new();
    for id in list.split(',') {
        ids.push(id.parse().ok()?);
    }
    Some(ids)
}
