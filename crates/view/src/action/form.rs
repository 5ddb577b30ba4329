//! Splits a command's arguments into those that its subject determines and the fields of a form, with their defaults.

use scenario::language::menu::{MenuTarget, Prefill};
use scenario::language::spec::{Arg, Presence, Spec};
use serde::Serialize;
use simulation::act::DelayPlace;

use super::{Context, Subject, join, topic_of, unused_name};
use crate::story::command::{ArgKind, arg_kind};

/// A form proposes Kafka's usual three replicas, and has buttons for up to five.
const USUAL_REPLICATION_FACTOR: usize = 3;
const MAX_PRESET_REPLICATION_FACTOR: usize = 5;

/// An argument or a setting that the user may fill in.
#[derive(Serialize, Clone, PartialEq, Debug, Default)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct FormFieldView {
    pub name: String,
    pub help: String,
    /// The id of that message, by which the page translates it. May be empty.
    pub help_id: &'static str,
    /// All valid values, if they are a fixed set.
    pub choices: Vec<String>,
    /// Values to offer as buttons.
    pub presets: Vec<String>,
    pub initial: String,
    /// Kafka's default for a setting, which applies while the field is empty.
    pub fallback: String,
    pub is_optional: bool,
    /// It is shown at once; the other fields are collapsed.
    pub is_common: bool,
    /// It is left empty once one of these fields is filled in.
    pub replaced_by: Vec<String>,
}

/// The arguments of a command for one subject.
pub struct Arguments {
    /// The names and values of those that the subject determines.
    pub fixed: Vec<(String, String)>,
    pub open: Vec<&'static Arg>,
}

pub fn arguments(context: Context<'_>, spec: &Spec, subject: Subject<'_>) -> Arguments {
    let mut arguments = Arguments { fixed: Vec::new(), open: Vec::new() };
    // Only a story has use for `as=`, which names the response.
    for arg in spec.positional.iter().chain(spec.named).filter(|arg| arg.name != "as") {
        // A run keeps its kind of delay, so the form of `slow` doesn't ask for it.
        if arg.name == "where" {
            let is_on_the_wire = context.session.delay_place() == DelayPlace::Wire;
            arguments.fixed.push((arg.name.to_string(), if is_on_the_wire { "wire" } else { "sender" }.to_string()));
            continue;
        }
        match fixed_value(context, arg, subject) {
            Some(value) => arguments.fixed.push((arg.name.to_string(), value)),
            // An argument may be listed both as positional and as named.
            None if arguments.open.iter().any(|open| open.name == arg.name) => {}
            None => arguments.open.push(arg),
        }
    }
    arguments
}

/// The value of an argument, if the subject determines it.
fn fixed_value(context: Context<'_>, arg: &Arg, Subject { kind, name }: Subject<'_>) -> Option<String> {
    use ArgKind::{Broker, Connection, Consumer, Partition, Producer, Server, Topic};
    match (kind, arg_kind(arg.kind), arg.name) {
        // A menu always executes; only the console offers the dry run.
        (_, _, "execute") => Some("true".into()),
        // The clock must not leap to the end of a line. In a challenge, the line has to match one of the moves.
        (_, _, "background") if context.session.attempt().is_none() => Some("true".into()),
        (_, _, "max") if context.session.attempt().is_none() => Some(String::new()),
        // These stay empty, so that the command covers all topics or connections.
        (MenuTarget::Cluster, Topic | Connection, _) if arg.presence == Presence::Optional => Some(String::new()),
        (MenuTarget::Rack, Broker | Server | Connection, _) => Some(format!("rack:{name}")),
        (MenuTarget::Broker | MenuTarget::Controller, Broker | Server, _)
        | (MenuTarget::Producer, Producer | Server, _)
        | (MenuTarget::Producer, _, "from")
        | (MenuTarget::Consumer, Consumer | Server, _)
        | (MenuTarget::Consumer, _, "by")
        | (MenuTarget::Group, _, "group")
        | (MenuTarget::Connection, Connection, _)
        | (MenuTarget::Topic, Topic, _)
        | (MenuTarget::Partition, Partition, _) => Some(name.into()),
        (MenuTarget::Partition, Topic, _) => Some(topic_of(name).into()),
        (MenuTarget::Partition, _, "partition") => Some(context.partition(name)?.partition.to_string()),
        _ => None,
    }
}

/// The fields for the `open` arguments, and for the Kafka settings that the command takes.
pub fn fields(context: Context<'_>, spec: &Spec, subject: &str, open: &[&Arg]) -> Vec<FormFieldView> {
    let for_arguments = open.iter().map(|arg| FormFieldView {
        name: arg.name.into(),
        help: if arg.help_id.is_empty() { arg.kind.describe() } else { help::argument(arg.help_id).english.into() },
        help_id: arg.help_id,
        choices: choices(context, arg),
        is_optional: arg.presence == Presence::Optional,
        ..FormFieldView::default()
    });
    let for_settings = spec.extra.settings().into_iter().map(|setting| {
        let meaning = help::setting(setting.name, setting.scope);
        FormFieldView {
            name: setting.name.into(),
            help: meaning.english.into(),
            help_id: meaning.id,
            choices: strings(kafka_settings::choices(setting.kind)),
            fallback: setting.default.into(),
            is_optional: true,
            ..FormFieldView::default()
        }
    });
    for_arguments.chain(for_settings).map(|field| with_default(context, spec, subject, field)).collect()
}

pub fn initial_values(fields: &[FormFieldView]) -> Vec<(String, String)> {
    fields.iter().map(|field| (field.name.clone(), field.initial.clone())).collect()
}

fn choices(context: Context<'_>, arg: &Arg) -> Vec<String> {
    match arg_kind(arg.kind) {
        ArgKind::Broker => context.broker_names(),
        ArgKind::Topic => context.topic_names(),
        ArgKind::Partition => context.partition_names(),
        ArgKind::Producer => context.producer_names(),
        ArgKind::Consumer => context.consumer_names(),
        _ => strings(arg.kind.choices()),
    }
}

fn with_default(context: Context<'_>, spec: &Spec, subject: &str, mut field: FormFieldView) -> FormFieldView {
    let declared = spec.menu.form.iter().find(|declared| declared.name == field.name);
    if let Some(declared) = declared
        && let Some((initial, presets)) = prefill(context, spec, subject, declared.prefill)
    {
        return FormFieldView {
            initial,
            presets,
            is_common: true,
            replaced_by: strings(declared.replaced_by),
            ..field
        };
    }
    if !field.is_optional {
        field.is_common = true;
        field.initial = field.choices.first().cloned().unwrap_or_default();
    }
    field
}

/// A field's initial value and presets. `None` if this subject has no use for the field.
fn prefill(context: Context<'_>, spec: &Spec, subject: &str, prefill: Prefill) -> Option<(String, Vec<String>)> {
    let board = context.board;
    let usual_replicas = board.brokers.len().min(USUAL_REPLICATION_FACTOR);
    let initial = match prefill {
        Prefill::Fixed { initial, presets } => return Some((initial.into(), strings(presets))),
        Prefill::ReplicationFactor => {
            let presets = strings(1..=board.brokers.len().min(MAX_PRESET_REPLICATION_FACTOR));
            return Some((usual_replicas.to_string(), presets));
        }
        Prefill::MinInsyncReplicas => return Some((String::new(), strings(1..=usual_replicas))),
        Prefill::MorePartitions => {
            let count = context.partition_names().iter().filter(|name| topic_of(name) == subject).count();
            return Some(((count + 1).to_string(), strings([count + 1, count + 2, 2 * count + 2])));
        }
        Prefill::LogDirectory => {
            let dirs = board.log_dirs(subject);
            let likeliest = dirs.iter().find(|dir| dir.is_broken).or(dirs.last())?;
            return Some((likeliest.path.clone(), dirs.iter().map(|dir| dir.path.clone()).collect()));
        }
        Prefill::UnusedTopicName => unused_name("topic", &context.topic_names()),
        Prefill::UnusedClientName => context.unused_client_name(spec.name),
        Prefill::FirstBroker => board.brokers.first()?.node.clone(),
        Prefill::AllButFirstBroker => join(board.brokers.iter().skip(1).map(|broker| &broker.node), ","),
        Prefill::AssignedReplicas => join(&context.partition(subject)?.assigned, ","),
        Prefill::HighWatermark => {
            let replicas = context.partition(subject)?.replicas.iter();
            replicas.filter_map(|replica| replica.high_watermark).max().unwrap_or(0).to_string()
        }
        Prefill::FirstFollower => {
            let partition = context.partition(subject)?;
            let follower = partition.assigned.iter().copied().find(|id| Some(*id) != partition.leader);
            format!("b{}", follower.or(partition.leader)?)
        }
        Prefill::ConsumedPartition => {
            if board.groups.iter().flatten().flat_map(|group| &group.members).any(|member| member.node == subject) {
                return None;
            }
            let consumer = board.consumers.iter().find(|consumer| consumer.node == subject)?;
            consumer.partitions.first().map(|position| position.partition.clone()).unwrap_or_default()
        }
    };
    Some((initial, Vec::new()))
}

fn strings(items: impl IntoIterator<Item = impl ToString>) -> Vec<String> {
    items.into_iter().map(|item| item.to_string()).collect()
}
