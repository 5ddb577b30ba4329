//! The output of `kafka-consumer-groups`: listing and deleting groups, and what `describe.rs` and `reset.rs` share.
//!
//! Differs: without a coordinator the tool retries for some seconds before it fails; here it fails at once. Describing a
//! group does not create `__consumer_offsets`. Described groups and partitions are sorted where Kafka has hash order.
//!
//! Source: ConsumerGroupCommand.

mod describe;
mod reset;

use replication::base::config::GroupProtocol;
use replication::base::coordinator::OFFSETS_TOPIC;
use replication::base::error_code::ErrorCode;
use replication::base::id::{NamedPartition, NodeId};
use replication::base::time::Millis;
use simulation::cluster::Cluster;
use simulation::group::GroupSummary;

pub use self::describe::{details, notice};
pub use self::reset::ResetError;
pub use self::reset::{Reset, ResetTo};
use super::admin::{execution_failure, timed_out_call};
use super::hash_order;
use super::offsets::{self, Time};
use super::table::{Row, row, width};
use crate::text::join_lines;

/// The default of `--timeout`, which the tool passes to every call. Source: ConsumerGroupCommandOptions.
pub const TIMEOUT: Millis = Millis(30_000);

/// A read-only call of the tool. In `List`, `state` and `protocol` add those columns; in `Describe`, no group means all.
#[derive(Clone, PartialEq, Debug)]
pub enum GroupsTool {
    List { state: bool, protocol: bool },
    Describe { group: Option<String>, show: Show, verbose: bool },
    DryRun(Reset),
}

/// Which table `--describe` prints.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Show {
    Offsets,
    Members,
    State,
}

impl GroupsTool {
    pub fn command(&self) -> String {
        let flag = |is_set: bool, flag| if is_set { flag } else { "" };
        match self {
            GroupsTool::List { state, protocol } => {
                format!("kafka-consumer-groups.sh --list{}{}", flag(*protocol, " --type"), flag(*state, " --state"))
            }
            GroupsTool::Describe { group, show, verbose } => {
                let scope = group.as_ref().map_or("--all-groups".into(), |group| format!("--group {group}"));
                let flags = [
                    flag(*show == Show::Members, " --members"),
                    flag(*show == Show::State, " --state"),
                    flag(*verbose, " --verbose"),
                ];
                format!("kafka-consumer-groups.sh --describe {scope}{}", flags.concat())
            }
            GroupsTool::DryRun(reset) => reset.command(),
        }
    }

    pub(super) fn output(&self, cluster: &Cluster) -> String {
        if let Some(timeout) = without_brokers(cluster) {
            return timeout;
        }
        match self {
            GroupsTool::List { state, protocol } => list(cluster, &existing(cluster), *state, *protocol),
            GroupsTool::Describe { group: None, show, verbose } => {
                let describe = |group| notice(group) + &details(cluster, group, *show, *verbose);
                existing(cluster).iter().map(describe).collect()
            }
            GroupsTool::Describe { group: Some(name), show, verbose } => match find(cluster, name) {
                Ok(group) => notice(&group) + &details(cluster, &group, *show, *verbose),
                Err(printed) => printed,
            },
            GroupsTool::DryRun(reset) => reset.plan(cluster).1,
        }
    }
}

/// What the tool prints when no broker runs.
pub fn without_brokers(cluster: &Cluster) -> Option<String> {
    let all_down = cluster.brokers().all(|(_, slot)| slot.node().is_none());
    all_down.then(|| execution_failed(ErrorCode::RequestTimedOut, "Timed out waiting for a node assignment."))
}

/// What the tool prints when the brokers cannot filter by these types. Such brokers have only classic groups, so the
/// client drops a filter that includes them. Source: ListGroupsRequest.Builder.build; observed on 3.6.2.
pub fn unsupported_types(cluster: &Cluster, types: &[&str]) -> Option<String> {
    if cluster.rules.version.lists_group_types() || types.is_empty() || types.contains(&"Classic") {
        return None;
    }
    let (id, broker) = cluster.metadata()?.brokers.iter().find(|(_, broker)| !broker.fenced)?;
    let message = format!(
        "Error listing groups on {id}:9092 (id: {} rack: {} isFenced: false): The broker only supports ListGroups v4, \
         but we need v5 or newer to request groups by type. Requested group types: [Consumer].",
        id.0,
        broker.rack.as_deref().unwrap_or("null"),
    );
    Some(execution_failed(ErrorCode::UnsupportedVersion, &message))
}

/// The groups that a coordinator knows, sorted by name.
pub fn existing(cluster: &Cluster) -> Vec<GroupSummary> {
    cluster.groups().into_iter().filter(|group| group.state.is_some()).collect()
}

/// A group to describe, or the error that the tool prints.
pub fn find(cluster: &Cluster, name: &str) -> Result<GroupSummary, String> {
    let missing = || execution_failed(ErrorCode::GroupIdNotFound, &format!("Group {name} not found."));
    look_up(cluster, name)?.ok_or_else(missing)
}

/// What the coordinator knows of a group; `Err` is what the tool prints when none answers.
fn look_up(cluster: &Cluster, name: &str) -> Result<Option<GroupSummary>, String> {
    let group = cluster.group(name);
    let coordinator = cluster.group_coordinator(name).and_then(|id| cluster.slot(NodeId::Broker(id)));
    let coordinator_answers = match cluster.partition_named(OFFSETS_TOPIC, 0) {
        Some(_) => coordinator.is_some_and(|slot| !slot.paused) && !group.as_ref().is_some_and(|group| group.loading),
        // The tool's own FindCoordinator would create the topic, given enough brokers.
        None => cluster.brokers().all(|(_, slot)| {
            slot.config.broker().offsets_topic_replication_factor as usize <= cluster.brokers().count()
        }),
    };
    match coordinator_answers {
        true => Ok(group.filter(|group| group.state.is_some())),
        false => Err(failed(ErrorCode::RequestTimedOut, "describeConsumerGroups(api=FIND_COORDINATOR)")),
    }
}

pub fn type_name(group: &GroupSummary) -> &'static str {
    if group.protocol == GroupProtocol::Classic { "Classic" } else { "Consumer" }
}

/// What `--list` prints; `state` and `protocol` add those columns. The order is that of the Admin client's hash map.
/// Source: KafkaAdminClient.ListGroupsResults; observed on 4.3.1.
pub fn list(cluster: &Cluster, groups: &[GroupSummary], state: bool, protocol: bool) -> String {
    let names = hash_order::string_set(groups.iter().map(|group| &*group.name).collect());
    if !state && !protocol {
        return join_lines(&names);
    }
    let groups = names.iter().filter_map(|name| groups.iter().find(|group| *group.name == **name));
    let listed_type = |group| if cluster.rules.version.lists_group_types() { type_name(group) } else { "Unknown" };
    let rows: Vec<_> =
        groups.map(|group| row(&[&group.name, &listed_type(group), &group.state.unwrap_or_default().name()])).collect();
    // The first column is 10 wider than the longest name, which counts as at least 15 characters.
    let columns = [("GROUP", width(&rows, 0).max(15) + 10, true), ("TYPE", 20, protocol), ("STATE", 20, state)];
    // `[1..]` drops the empty line with which a table begins.
    table(&columns, &rows)[1..].into()
}

/// An empty line, the header and the rows.
/// Each column is given as its title, its least width (0: not padded), and whether it is shown.
fn table(columns: &[(&str, usize, bool)], rows: &[Row]) -> String {
    let mut lines = vec![String::new(); 1 + rows.len()];
    for (column, &(title, least, is_shown)) in columns.iter().enumerate() {
        if !is_shown {
            continue;
        }
        let width = if least == 0 { 0 } else { width(rows, column).max(least) };
        for (n, line) in lines.iter_mut().enumerate() {
            let cell = if n == 0 { title } else { &rows[n - 1][column] };
            // The first column is always shown.
            *line += &format!("{}{cell:width$}", if column == 0 { "" } else { " " });
        }
    }
    format!("\n{}\n", lines.join("\n"))
}

fn offset_at(cluster: &Cluster, name: &NamedPartition, time: Time) -> Option<i64> {
    offsets::offset(cluster, cluster.partition_named(&name.topic, name.partition)?, time).ok()?
}

/// How the output begins when the command fails with an exception.
pub const FAILED: &str = "\nError: Executing consumer group command failed due to";

fn execution_failed(error: ErrorCode, text: &str) -> String {
    format!("{FAILED} {}: {text}\n{}", error.exception(), execution_failure(error, text))
}

fn message(error: ErrorCode, call: &str) -> String {
    if error == ErrorCode::RequestTimedOut { timed_out_call(call) } else { error.message().into() }
}

/// What the tool prints when the Admin client's `call` fails.
pub fn failed(error: ErrorCode, call: &str) -> String {
    execution_failed(error, &message(error, call))
}

/// What `--delete` prints for one group.
pub fn deleted(group: &str, error: ErrorCode) -> String {
    if !error.is_error() {
        return format!("Deletion of requested consumer groups ('{group}') was successful.\n");
    }
    let cause = format!("{}: {}", error.exception(), message(error, "deleteConsumerGroups"));
    format!("{DELETION_FAILED}* Group '{group}' could not be deleted due to: {cause}\n")
}

const DELETION_FAILED: &str = "\nError: Deletion of some consumer groups failed:\n";

/// The output of one `--delete`, from what `deleted` gives for each of its groups.
/// Source: ConsumerGroupCommand.deleteGroups.
pub fn deleted_together(outputs: &[(&str, String)]) -> String {
    let (mut failures, mut names) = (String::new(), Vec::new());
    for (group, output) in outputs {
        match output.strip_prefix(DELETION_FAILED) {
            Some(failure) => failures += failure,
            None => names.push(format!("'{group}'")),
        }
    }
    match (failures.as_str(), names.join(", ").as_str()) {
        ("", "") => String::new(),
        ("", names) => format!("Deletion of requested consumer groups ({names}) was successful.\n"),
        (_, "") => format!("{DELETION_FAILED}{failures}"),
        (_, names) => {
            format!("{DELETION_FAILED}{failures}\nThese consumer groups were deleted successfully: {names}\n")
        }
    }
}
