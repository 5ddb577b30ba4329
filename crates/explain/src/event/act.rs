//! An act of the story or the user as a line of the event log.

use replication::base::config::ConfigResource;
use replication::message::Request;
use replication::message::admin::ElectionType;
use scenario::language::command::{AdminRequest, Command, Line};
use scenario::language::group::GroupCommand;
use view::act::{command_name, main_command};

use crate::narration::act::{device, link, setting};
use crate::{Message, ToArg, amount};

/// Whether the act's immediate effect is an event that says the same.
pub fn has_own_event(line: &Line) -> bool {
    use Command::*;
    matches!(main_command(line), Crash(_) | Start(_) | Pause(_) | Resume(_) | Cut(_) | Heal(_) | Hold(_) | Slow { .. })
}

/// The log line for an act. The command's name selects a variant of the message `event-acted`, in which `$name` is what
/// the command acts on and `$value` its main argument.
pub fn describe(line: &Line, processes: &[String]) -> Message {
    if let Some(tool) = &line.tool {
        return message!("event-tool-run", program = tool.program());
    }
    let nothing = None::<bool>;
    let pair = |name: &dyn ToArg, value: &dyn ToArg| (name.to_arg(), value.to_arg());
    let (name, value) = match main_command(line) {
        Command::Bandwidth { rate, network, disk, .. } => pair(&device(*network, *disk), &rate.map(amount::rate)),
        Command::Capacity { bytes, .. } => pair(&nothing, &bytes.map(amount::bytes)),
        Command::Split(sides) => {
            let [side, other] = sides.each_ref().map(|side| Vec::from_iter(side.iter().map(ToString::to_string)));
            return message!(
                "event-acted",
                command = "split",
                nodes = side,
                link = nothing,
                name = nothing,
                value = other
            );
        }
        Command::VerifyReassignment { plan, .. } => {
            pair(&Vec::from_iter(plan.iter().map(|(name, _)| name.to_string())), &nothing)
        }
        Command::SlowDisk { per_append: by, .. } | Command::Slow { by, .. } => pair(&nothing, by),
        Command::HoldRequests(_) => pair(&nothing, &true),
        Command::Step { count, .. } => pair(&nothing, count),
        Command::Rate { every, .. } => pair(&nothing, every),
        Command::Rule { rule, on } => pair(&rule.name(), on),
        Command::Retention { partition, below, .. } => pair(&partition.to_string(), below),
        Command::Consume { partition, .. } | Command::Request { partition, .. } => {
            pair(&partition.to_string(), &nothing)
        }
        Command::HoldReplica { partition, .. } => pair(&partition.as_ref().map(ToString::to_string), &nothing),
        Command::Configure { settings, .. } => {
            pair(&nothing, &Vec::from_iter(settings.iter().map(|(name, value)| setting(name, value))))
        }
        Command::Group(GroupCommand::Subscribe { topics, .. }) => pair(topics, &nothing),
        Command::Group(GroupCommand::ResetOffsets(reset)) => pair(&reset.group, &nothing),
        Command::Group(GroupCommand::Delete { group }) => pair(group, &nothing),
        Command::Admin(admin) => match &admin.request {
            Request::CreateTopics(request) => pair(&request.topics.first().map(|topic| &*topic.name), &nothing),
            Request::CreatePartitions(request) => pair(&&*request.topic, &request.count),
            Request::DeleteTopics(request) => pair(&&*request.topic, &nothing),
            Request::ElectLeaders(request) => pair(&nothing, &(request.election == ElectionType::Unclean)),
            Request::AlterPartitionReassignments(request) => {
                let names = Vec::from_iter(request.partitions.iter().map(|one| one.partition.to_string()));
                let target = request.partitions.first().and_then(|one| one.replicas.as_ref());
                pair(&names, &target.map(view::name::numbers))
            }
            Request::AlterConfigs(request) => {
                let topic = if let ConfigResource::Topic(topic) = &request.resource { Some(&**topic) } else { None };
                let all =
                    request.configs.iter().map(|(name, value)| setting(name, value.as_deref().unwrap_or_default()));
                pair(&topic, &Vec::from_iter(all))
            }
            _ => pair(&nothing, &nothing),
        },
        _ => pair(&nothing, &nothing),
    };
    let command = command_name(line);
    let command = if command.starts_with("request ") { "request".into() } else { command.replace(' ', "-") };
    let acted = message!(
        "event-acted",
        command,
        nodes = processes,
        link = link(line, processes, &|ends| ends.to_arg()),
        name,
        value
    );
    match &line.command {
        Command::Admin(AdminRequest { throttle: Some(rate), .. }) => {
            message!("event-acted-with-throttle", acted, rate = amount::rate(*rate))
        }
        _ => acted,
    }
}
