//! `kafka-console-consumer`: one line per consumed record.
//!
//! Works for any consumer of a run. Not printed: the exception that ended reading.
//!
//! Source: ConsoleConsumer, DefaultMessageFormatter.

use std::fmt::Write;

use itertools::Itertools;
use replication::base::id::{NodeId, TopicPartition};
use replication::base::offset::Offset;
use replication::log::record::Record;
use replication::message::application::Completion;
use replication::node::Node;
use simulation::cluster::Cluster;
use simulation::event::Step;
use simulation::world::World;

use super::console_producer::acting_node;

/// The `--formatter-property` values and `--max-messages`. Each flag says whether that part of a record is printed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Formatter {
    pub timestamp: bool,
    pub partition: bool,
    pub offset: bool,
    pub delivery: bool,
    pub epoch: bool,
    pub headers: bool,
    pub key: bool,
    pub value: bool,
    /// `key.separator`, which Kafka puts between all fields.
    pub separator: String,
    pub line_separator: String,
    pub headers_separator: String,
    pub null_literal: String,
    pub max_messages: Option<u64>,
}

impl Default for Formatter {
    /// Only the value.
    fn default() -> Self {
        Formatter {
            timestamp: false,
            partition: false,
            offset: false,
            delivery: false,
            epoch: false,
            headers: false,
            key: false,
            value: true,
            separator: "\t".into(),
            line_separator: "\n".into(),
            headers_separator: ",".into(),
            null_literal: "null".into(),
            max_messages: None,
        }
    }
}

/// How many records the tool has printed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct MessageCount {
    pub messages: u64,
    /// Whether it has exited after `--max-messages`.
    pub has_exited: bool,
}

/// The command line that corresponds to the named consumer.
pub fn command(cluster: &Cluster, name: &str, formatter: &Formatter) -> String {
    let mut command = String::from("kafka-console-consumer.sh");
    let node = cluster.client_named(name).and_then(|id| cluster.node(NodeId::Client(id)));
    if let Some(Node::Consumer(consumer)) = node
        && let Some(group) = consumer.group()
        && let Some(topic) = group.topics.iter().next()
    {
        let _ = write!(command, " --topic {topic} --group {}", group.name);
    } else if let Some(Node::Consumer(consumer)) = node
        && let Some(first) = consumer.assigned().keys().next()
    {
        let _ = write!(command, " --topic {} --partition {}", first.topic, first.partition);
    }
    for (property, printed) in [
        ("timestamp", formatter.timestamp),
        ("partition", formatter.partition),
        ("offset", formatter.offset),
        ("epoch", formatter.epoch),
        ("headers", formatter.headers),
        ("key", formatter.key),
    ] {
        if printed {
            let _ = write!(command, " --formatter-property print.{property}=true");
        }
    }
    if !formatter.value {
        command += " --formatter-property print.value=false";
    }
    if let Some(max) = formatter.max_messages {
        let _ = write!(command, " --max-messages {max}");
    }
    command
}

/// What the named consumer prints in one step of the simulation. `count` is carried from step to step.
pub fn lines(step: &Step, world: &World, name: &str, formatter: &Formatter, count: &mut MessageCount) -> String {
    let mut out = String::new();
    for_each_record(step, world, name, &mut |partition, offset, record| {
        if count.has_exited {
            return;
        }
        line(&mut out, formatter, partition.partition, offset, record);
        count.messages += 1;
        if formatter.max_messages == Some(count.messages) {
            count.has_exited = true;
            out += &total(count.messages);
        }
    });
    out
}

/// The last line of the tool.
pub fn total(messages: u64) -> String {
    format!("Processed a total of {messages} messages\n")
}

/// Visits the records that one step handed to the consumer's application.
pub fn for_each_record(step: &Step, world: &World, name: &str, visit: &mut dyn FnMut(TopicPartition, Offset, &Record)) {
    if world.cluster.client_named(name).is_none_or(|id| acting_node(step) != Some(NodeId::Client(id))) {
        return;
    }
    for completion in &step.completed {
        let Completion::Received { partition, batches, left_out, from, next } = completion else {
            continue;
        };
        // The application gets the offsets `from..next`, except those of the batches that start at a `left_out` offset.
        for batch in batches.iter().filter(|batch| !left_out.contains(&batch.base_offset)) {
            for (offset, record) in batch.kept_records() {
                if (*from..*next).contains(&offset) {
                    visit(*partition, offset, record);
                }
            }
        }
    }
}

/// Source: DefaultMessageFormatter.writeTo.
fn line(out: &mut String, formatter: &Formatter, partition: i32, offset: Offset, record: &Record) {
    let mut fields: Vec<String> = Vec::new();
    if formatter.timestamp {
        fields.push(format!("CreateTime:{}", record.timestamp()));
    }
    if formatter.partition {
        fields.push(format!("Partition:{partition}"));
    }
    if formatter.offset {
        fields.push(format!("Offset:{}", offset.0));
    }
    if formatter.delivery {
        // Only the records of a share group have a delivery count.
        fields.push("Delivery:NOT_PRESENT".into());
    }
    if formatter.epoch {
        // The tool copies each record for its formatter without the epoch. Source: ConsoleConsumer.process; observed on 4.3.1.
        fields.push("Epoch:NOT_PRESENT".into());
    }
    if formatter.headers {
        let mut headers = record.headers().iter().map(|header| format!("{}:{}", header.key, header.value));
        fields.push(match record.headers().is_empty() {
            true => "NO_HEADERS".into(),
            false => headers.join(&formatter.headers_separator),
        });
    }
    let text = |text: &Option<std::sync::Arc<str>>| text.as_deref().unwrap_or(&formatter.null_literal).to_string();
    if formatter.key {
        fields.push(text(&record.key()));
    }
    if formatter.value {
        fields.push(text(&record.value()));
    }
    if !fields.is_empty() {
        out.push_str(&fields.join(&formatter.separator));
        out.push_str(&formatter.line_separator);
    }
}
