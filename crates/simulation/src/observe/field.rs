//! How the fields of an event reach its message: brokers by id, other things by name, offsets and epochs as numbers.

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

/// An event's kind, and the value of each of its fields.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Fields {
    pub kind: &'static str,
    pub fields: Vec<(&'static str, Value)>,
}

/// A field's value. `Text(None)` also stands for a missing number.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Value {
    Bool(bool),
    Number(i64),
    Brokers(Vec<i32>),
    Text(Option<String>),
}

/// A type that a message can be given.
pub trait Field {
    fn value(&self, cluster: &Cluster) -> Value;
}

/// An event with these fields. All events share this function, which keeps the WebAssembly module small.
pub(super) fn values(kind: &'static str, names: &[&'static str], fields: &[&dyn Field], cluster: &Cluster) -> Fields {
    Fields { kind, fields: names.iter().zip(fields).map(|(name, field)| (*name, field.value(cluster))).collect() }
}

/// Implements `Field`. A row reads `Rust types => |field, cluster| value;`.
macro_rules! fields {
    ($($($type:ty),+ => |$field:ident, $cluster:pat_param| $value:expr;)*) => {
        $($(impl Field for $type {
            fn value(&self, $cluster: &Cluster) -> Value {
                let $field = self;
                $value
            }
        })+)*
    };
}

fields! {
    bool => |flag, _| Value::Bool(*flag);
    i32, u32 => |number, _| Value::Number(i64::from(*number));
    u64 => |number, _| Value::Number(*number as i64);
    Option<u64> => |number, _| number.map_or(Value::Text(None), |number| Value::Number(number as i64));
    BrokerId, LeaderEpoch => |number, _| Value::Number(i64::from(number.0));
    Offset, BrokerEpoch => |number, _| Value::Number(number.0);
    Vec<BrokerId> => |ids, _| Value::Brokers(ids.iter().map(|id| id.0).collect());
    NodeId, ClientId, TopicId, TopicPartition => |id, cluster| Value::Text(Some(id.label(cluster)));
    Arc<str> => |text, _| Value::Text(Some(text.to_string()));
    Option<Arc<str>> => |text, _| Value::Text(text.as_deref().map(String::from));
    Option<ClientId> => |id, cluster| Value::Text(id.map(|id| id.label(cluster)));
    GroupState, Halt, RebalanceCause, WriteError => |word, _| Value::Text(Some(word.name().into()));
    DeletionCause => |cause, _| Value::Text(Some(deletion_cause(*cause).into()));
    ErrorCode => |error, _| Value::Text(Some(error.name().into()));
    ConfigResource => |resource, _| Value::Text(Some(match resource {
        ConfigResource::Topic(topic) => topic.to_string(),
        ConfigResource::Broker(broker) => broker.to_string(),
        ConfigResource::Cluster => String::new(),
    }));
}
