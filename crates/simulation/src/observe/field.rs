//! How the fields of an event reach the page: brokers by id, other things by name, offsets and epochs as numbers.

use std::sync::Arc;

use replication::base::cause::{Halt, WriteError};
use replication::base::config::ConfigResource;
use replication::base::epoch::{BrokerEpoch, LeaderEpoch};
use replication::base::error_code::ErrorCode;
use replication::base::group::GroupState;
use replication::base::group_event::RebalanceCause;
use replication::base::id::{BrokerId, ClientId, NodeId, TopicId, TopicPartition};
use replication::base::offset::Offset;
use replication::base::why::DeletionCause;

use super::text::deletion_cause;
use crate::cluster::Cluster;
use crate::names::Label;

/// An event's kind, and a value or a type for each of its fields.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Fields<T> {
    pub kind: &'static str,
    pub fields: Vec<(&'static str, T)>,
}

/// A field's value as the page gets it. `Text(None)` is `null`, also for a missing number.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Value {
    Bool(bool),
    Number(i64),
    Brokers(Vec<i32>),
    Text(Option<String>),
}

/// A type that the page can be given.
pub trait Field {
    fn typescript() -> &'static str
    where
        Self: Sized;
    fn value(&self, cluster: &Cluster) -> Value;
}

/// An event with these fields. All events share this function, which keeps the WebAssembly module small.
pub(super) fn values(
    kind: &'static str,
    names: &[&'static str],
    fields: &[&dyn Field],
    cluster: &Cluster,
) -> Fields<Value> {
    Fields { kind, fields: names.iter().zip(fields).map(|(name, field)| (*name, field.value(cluster))).collect() }
}

/// Implements `Field`. A row reads `Rust types => "TypeScript type", |field, cluster| value;`.
macro_rules! fields {
    ($($($type:ty),+ => $typescript:literal, |$field:ident, $cluster:pat_param| $value:expr;)*) => {
        $($(impl Field for $type {
            fn typescript() -> &'static str {
                $typescript
            }
            fn value(&self, $cluster: &Cluster) -> Value {
                let $field = self;
                $value
            }
        })+)*
    };
}

fields! {
    bool => "boolean", |flag, _| Value::Bool(*flag);
    i32, u32 => "number", |number, _| Value::Number(i64::from(*number));
    u64 => "number", |number, _| Value::Number(*number as i64);
    Option<u64> => "number | null", |number, _| number.map_or(Value::Text(None), |number| Value::Number(number as i64));
    BrokerId, LeaderEpoch => "number", |number, _| Value::Number(i64::from(number.0));
    Offset, BrokerEpoch => "number", |number, _| Value::Number(number.0);
    Vec<BrokerId> => "Array<number>", |ids, _| Value::Brokers(ids.iter().map(|id| id.0).collect());
    NodeId, ClientId, TopicId, TopicPartition => "string", |id, cluster| Value::Text(Some(id.label(cluster)));
    Arc<str> => "string", |text, _| Value::Text(Some(text.to_string()));
    Option<Arc<str>> => "string | null", |text, _| Value::Text(text.as_deref().map(String::from));
    Option<ClientId> => "string | null", |id, cluster| Value::Text(id.map(|id| id.label(cluster)));
    GroupState, Halt, RebalanceCause, WriteError => "string", |word, _| Value::Text(Some(word.name().into()));
    DeletionCause => "string", |cause, _| Value::Text(Some(deletion_cause(*cause).into()));
    ErrorCode => "string", |error, _| Value::Text(Some(error.name().into()));
    ConfigResource => "string", |resource, _| Value::Text(Some(match resource {
        ConfigResource::Topic(topic) => topic.to_string(),
        ConfigResource::Broker(broker) => broker.to_string(),
        ConfigResource::Cluster => String::new(),
    }));
}
