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
const REPLICAS: Arg = required("replicas", Kind::Replicas, "the target replicas, the preferred leader first");
const ADDITIONAL: Arg = optional(
    "additional",
    Kind::Bool,
    "if false, the line is refused while another reassignment is running; default: true",
);
const FACTOR_CHANGE: Arg =
    optional("allow-replication-factor-change", Kind::Bool, "whether the number of replicas may change; default: true");

const THROTTLE: Arg = optional(
    "throttle",
    Kind::Amount(Amount { least: 0, most: limits::BYTES, is_rate: true, may_be_off: false }),
    "limits the copying, like --throttle, until `reassign verify` clears it; repeat the line to change it",
);

const ELECT: Spec = Spec {
    name: "elect",
    group: Group::Administration,
    positional: &[
        ELECTION,
        optional("partition", Kind::Partition, "the partition that elects a leader; default: every partition"),
    ],
    named: &[ANSWER_NAME],
    extra: Extra::Nothing,
    help: "Asks the controller for an election, like kafka-leader-election. `preferred` elects the first replica of the \
           assignment; `unclean` elects any live replica of a partition without a leader.",
    example: "elect preferred orders-0",
    menu: Menu::of(&[(MenuTarget::Partition, "Elect a leader"), (MenuTarget::Cluster, "Elect all leaders")])
        .rare_choices(&["unclean"]),
    lab: Lab::Runs,
    build: elect,
};

const ELECT_EACH: Spec = Spec {
    name: "elect each",
    positional: &[ELECTION, repeated("partition", Kind::Partition, "")],
    help: "Asks for elections in several partitions with one request, like kafka-leader-election --path-to-json-file.",
    example: "elect each preferred orders-0 orders-1",
    menu: Menu::NONE,
    lab: Lab::Refuses("the lab writes no file of partitions; use one elect line for each"),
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
    help: "Changes which brokers hold the partition. As with kafka-reassign-partitions --execute, added replicas copy \
           the log before removed ones are deleted. With as= or throttle= it also refuses a target broker that is down, as the tool \
           does; otherwise it behaves like the Admin client, which accepts one.",
    example: "reassign orders-0 replicas=2,3",
    menu: Menu::of(&[(MenuTarget::Partition, "Move to other brokers")]).form(&[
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
    help: "Reassigns several partitions in one request.",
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
    help: "Cancels a running reassignment and restores the previous replicas. It works like kafka-reassign-partitions \
           --cancel --preserve-throttles.",
    example: "reassign cancel orders-0",
    menu: Menu::of(&[(MenuTarget::Partition, "Cancel the move")]).rare(),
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
    help: "Removes the broker from the cluster's metadata. As after kafka-cluster unregister, a broker that still runs \
           has its heartbeats refused until it restarts.",
    example: "unregister b3",
    menu: Menu::of(&[(MenuTarget::Broker, "Unregister")]).rare(),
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
