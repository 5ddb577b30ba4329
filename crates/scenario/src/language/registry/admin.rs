//! The story commands for elections, reassignments and unregistering a broker.

use replication::message::Request;
use replication::message::admin::{ElectLeadersRequest, ElectionType, UnregisterBrokerRequest};
use replication::message::reassignment::{AlterPartitionReassignmentsRequest, ReassignablePartition};

use super::arguments::{ANSWER_NAME, PARTITION_ARG, ask_controller, broker_ids, plan};
use crate::language::amount::Amount;
use crate::language::command::{Group, Lab};
use crate::language::limits;
use crate::language::menu::{Menu, MenuTarget, Prefill, field, prefilled};
use crate::language::spec::{Arg, Args, BuildResult, Extra, Spec, optional, repeated, required, unwrap_required};
use crate::language::value::{Kind, PartitionName};

pub static COMMANDS: &[Spec] = &[ELECT, ELECT_EACH, REASSIGN, REASSIGN_PLAN, REASSIGN_CANCEL, UNREGISTER];

const ELECTION: Arg = required("election", Kind::Word(&["preferred", "unclean"]), "");
const REPLICAS: Arg = required("replicas", Kind::Replicas, "argument-reassign-replicas");
const ADDITIONAL: Arg = optional("additional", Kind::Bool, "argument-reassign-additional");
const FACTOR_CHANGE: Arg =
    optional("allow-replication-factor-change", Kind::Bool, "argument-reassign-allow-replication-factor-change");

const THROTTLE: Arg = optional(
    "throttle",
    Kind::Amount(Amount { least: 0, most: limits::BYTES, is_rate: true, may_be_off: false }),
    "argument-reassign-throttle",
);

const ELECT: Spec = Spec {
    name: "elect",
    group: Group::Administration,
    positional: &[ELECTION, optional("partition", Kind::Partition, "argument-elect-partition")],
    named: &[ANSWER_NAME],
    extra: Extra::Nothing,
    example: "elect preferred orders-0",
    menu: Menu::of(&[MenuTarget::Partition, MenuTarget::Cluster]).rare_choices(&["unclean"]),
    lab: Lab::Runs,
    build: elect,
};

const ELECT_EACH: Spec = Spec {
    name: "elect each",
    positional: &[ELECTION, repeated("partition", Kind::Partition, "")],
    example: "elect each preferred orders-0 orders-1",
    menu: Menu::NONE,
    lab: Lab::Rejects("the lab doesn't write the JSON file of partitions, so use one elect line per partition"),
    ..ELECT
};

fn elect(args: &mut Args<'_>) -> BuildResult {
    let election = match args.required_text("election").as_str() {
        "unclean" => ElectionType::Unclean,
        _ => ElectionType::Preferred,
    };
    let partitions: Vec<_> = std::iter::from_fn(|| Some(args.partition("partition")?.named())).collect();
    // `None` asks for an election in every partition.
    let partitions = (!partitions.is_empty()).then_some(partitions);
    ask_controller(args, Request::ElectLeaders(ElectLeadersRequest { election, partitions }))
}

const REASSIGN: Spec = Spec {
    name: "reassign",
    group: Group::Administration,
    positional: &[PARTITION_ARG],
    named: &[REPLICAS, THROTTLE, ADDITIONAL, FACTOR_CHANGE, ANSWER_NAME],
    extra: Extra::Nothing,
    example: "reassign orders-0 replicas=2,3",
    menu: Menu::of(&[MenuTarget::Partition]).form(&[
        prefilled("replicas", Prefill::AssignedReplicas),
        field("throttle", "", &["100KB/s", "1MB/s", "10MB/s"]),
    ]),
    lab: Lab::Runs,
    build: reassign,
};

fn reassign(args: &mut Args<'_>) -> BuildResult {
    let partition = reassignable(&args.required_partition("partition"), args.replicas("replicas").as_deref());
    alter_reassignments(args, vec![partition])
}

const REASSIGN_PLAN: Spec = Spec {
    name: "reassign plan",
    group: Group::Administration,
    positional: &[],
    named: &[THROTTLE, ADDITIONAL, FACTOR_CHANGE, ANSWER_NAME],
    extra: Extra::Plan,
    example: "reassign plan orders-0=2,3 orders-1=3,1",
    menu: Menu::NONE,
    lab: Lab::Runs,
    build: reassign_plan,
};

fn reassign_plan(args: &mut Args<'_>) -> BuildResult {
    let partitions: Vec<_> = plan(args)?.iter().map(|(name, replicas)| reassignable(name, Some(replicas))).collect();
    alter_reassignments(args, partitions)
}

const REASSIGN_CANCEL: Spec = Spec {
    name: "reassign cancel",
    group: Group::Administration,
    positional: &[repeated("partition", Kind::Partition, "")],
    named: &[ANSWER_NAME],
    extra: Extra::Nothing,
    example: "reassign cancel orders-0",
    menu: Menu::of(&[MenuTarget::Partition]).rare(),
    lab: Lab::Runs,
    build: reassign_cancel,
};

fn reassign_cancel(args: &mut Args<'_>) -> BuildResult {
    let partitions: Vec<_> = std::iter::from_fn(|| Some(reassignable(&args.partition("partition")?, None))).collect();
    alter_reassignments(args, partitions)
}

const UNREGISTER: Spec = Spec {
    name: "unregister",
    group: Group::Administration,
    positional: &[required("broker", Kind::Broker, "")],
    named: &[ANSWER_NAME],
    extra: Extra::Nothing,
    example: "unregister b3",
    menu: Menu::of(&[MenuTarget::Broker]).rare(),
    lab: Lab::Runs,
    build: unregister,
};

fn unregister(args: &mut Args<'_>) -> BuildResult {
    let broker = unwrap_required(args.broker("broker"));
    ask_controller(args, Request::UnregisterBroker(UnregisterBrokerRequest { broker }))
}

fn alter_reassignments(args: &mut Args<'_>, partitions: Vec<ReassignablePartition>) -> BuildResult {
    let request = AlterPartitionReassignmentsRequest {
        allow_replication_factor_change: args.bool("allow-replication-factor-change").unwrap_or(true),
        partitions,
    };
    ask_controller(args, Request::AlterPartitionReassignments(request))
}

/// A partition with its target replicas; `None` cancels its reassignment.
fn reassignable(name: &PartitionName, replicas: Option<&[i32]>) -> ReassignablePartition {
    ReassignablePartition { partition: name.named(), replicas: replicas.map(broker_ids) }
}
