//! The inspector's fields for brokers and controllers.

use view::board::{
    Board, BrokerView, ControllerView, MetadataBatchView, MetadataChange, PartitionView, ProcessState,
    QuorumMemberView, QuorumView, RoleStatus,
};

use super::{Inspection, capacity, or_not_known, variant_name};
use crate::Message;

/// Longer lists of partitions end in "and 3 more".
const MAX_LISTED: usize = 4;

pub(super) fn broker(board: &Board, broker: &BrokerView) -> Inspection {
    let mut out = Inspection::new(&message!("inspect-process", node = broker.node));
    leadership_notes(board, broker, &mut out);
    // A broker halts when its disk is full.
    let state = match (broker.halted, &broker.recovery) {
        (Some(_), _) => message!("means-halted"),
        (_, Some(_)) if broker.state != ProcessState::Paused => message!("means-recovering"),
        _ => state_meaning(broker.state),
    };
    out.field(&"state", &variant_name(&broker.state), state);
    out.field(&"fenced", &broker.fenced, message!("means-is-fenced"));
    let (session, meaning) = match broker.session_ends.map(|end| end - board.time) {
        Some(..=0) => (message!("value-session-ended"), message!("means-session")),
        Some(micros) => (message!("value-session-ends", micros), message!("means-session")),
        None => (message!("value-no-session"), why_no_session(board, broker)),
    };
    out.field(&"broker.session.timeout.ms", &session, meaning);
    out.field(&"brokerEpoch", &broker.broker_epoch, message!("means-broker-epoch"));
    let offset =
        message!("value-metadata-offset", offset = broker.metadata_offset, behind = broker.metadata_behind.max(0));
    out.field(&message!("label-metadata-offset"), &offset, message!("means-metadata-offset"));
    if let Some(rack) = &broker.rack {
        out.field(&"broker.rack", rack, message!("means-rack"));
    }
    if broker.slow_disk != 0 {
        let latency = message!("value-slow-disk", micros = broker.slow_disk);
        out.field(&message!("label-slow-disk"), &latency, message!("means-slow-disk"));
    }
    capacity::broker(broker, board.time, &mut out);
    out
}

fn state_meaning(state: ProcessState) -> Message {
    match state {
        ProcessState::Starting => message!("means-starting"),
        ProcessState::Running => message!("means-running"),
        ProcessState::Fenced => message!("means-fenced"),
        ProcessState::Stopping => message!("means-stopping"),
        ProcessState::Paused => message!("means-paused"),
        ProcessState::Down => message!("means-down"),
    }
}

fn why_no_session(board: &Board, broker: &BrokerView) -> Message {
    if broker.broker_epoch < 0 {
        message!("means-not-registered")
    } else if board.controllers.iter().any(|controller| controller.active) {
        message!("means-no-session")
    } else {
        message!("means-no-controller")
    }
}

/// What the broker leads, follows, does not host, and wrongly believes that it leads.
fn leadership_notes(board: &Board, broker: &BrokerView, out: &mut Inspection) {
    let id = broker.id;
    let partitions_where =
        |wanted: &dyn Fn(&PartitionView) -> bool| Vec::from_iter(board.partitions.iter().filter(|one| wanted(one)));
    let first_names = |all: &[&PartitionView]| Vec::from_iter(all.iter().take(MAX_LISTED).map(|one| one.name.clone()));

    // For a large cluster, `board` (the state that the page shows) has only the visible partitions, so the total comes
    // from the broker. In the messages below, `partitions` and `more` count those that are not named.
    let names = first_names(&partitions_where(&|partition| partition.leader == Some(id)));
    out.note(match broker.leads as usize {
        0 => message!("inspect-leads-nothing", broker = id),
        total => message!("inspect-leads", broker = id, names, partitions = total.saturating_sub(names.len())),
    });

    let followed = partitions_where(&|partition| partition.assigned.contains(&id) && partition.leader != Some(id));
    if !followed.is_empty() {
        let led_by = |one: &&PartitionView| message!("inspect-led-by", partition = one.name, leader = one.leader);
        let others = Vec::from_iter(followed.iter().take(MAX_LISTED).map(led_by));
        out.note(message!("inspect-does-not-lead", others, more = followed.len() - others.len()));
    }

    let not_hosted = partitions_where(&|partition| !partition.assigned.contains(&id));
    if !not_hosted.is_empty() {
        let names = first_names(&not_hosted);
        out.note(message!("inspect-no-replica", names, partitions = not_hosted.len() - names.len()));
    }

    for partition in &board.partitions {
        let mut replicas = partition.replicas.iter();
        // A stale leader believes that it leads, though the controller's metadata does not have it as the leader.
        if replicas
            .any(|one| one.broker == id && one.role_status == RoleStatus::BelievesToLead && !one.is_recorded_leader)
        {
            out.note(message!("inspect-stale-leader", partition = partition.name));
        }
    }
}

pub(super) fn controller(board: &Board, controller: &ControllerView) -> Inspection {
    let mut out = Inspection::new(&message!("inspect-process", node = controller.node));
    // Without a `quorum`, the cluster has a single controller.
    let meaning = match (controller.state, &board.quorum) {
        (ProcessState::Running, None) => message!("means-controller-running"),
        (ProcessState::Paused, None) => message!("means-controller-paused"),
        (ProcessState::Down, None) => message!("means-controller-down"),
        (ProcessState::Paused | ProcessState::Down, Some(_)) => state_meaning(controller.state),
        _ => message!("means-voter-state"),
    };
    out.field(&"state", &variant_name(&controller.state), meaning);
    out.field(&"active", &controller.active, message!("means-active"));
    if let Some(quorum) = &board.quorum
        && let Some(member) = quorum.members.iter().find(|member| member.node == controller.node)
    {
        quorum_member(controller, member, quorum, &mut out);
    } else {
        out.note(message!("inspect-lone-controller", active = controller.active));
        out.field(&message!("label-metadata-offset"), &controller.metadata_offset, message!("means-metadata-log-end"));
    }
    out
}

fn quorum_member(controller: &ControllerView, member: &QuorumMemberView, quorum: &QuorumView, out: &mut Inspection) {
    out.note(message!("inspect-quorum", majority = quorum.majority, voters = quorum.voters));
    if let Some(broker) = member.broker {
        out.note(message!("inspect-combined", broker));
    }
    if let Some(role) = member.role {
        out.field(&"current-state", &role, message!("means-quorum-role", role));
    }
    out.field(&"current-epoch", &member.epoch, message!("means-quorum-epoch"));
    out.field(&"current-vote", &member.voted_for, message!("means-vote"));
    out.field(&"log-end-offset", &controller.metadata_offset, message!("means-quorum-log-end"));
    out.field(&"high-watermark", &or_not_known(&member.high_watermark), message!("means-quorum-high-watermark"));
    out.section(&message!("inspect-metadata-changes"));
    for MetadataBatchView { offset, records, epoch, change, subject, .. } in member.batches.iter().rev() {
        let meaning = match change {
            MetadataChange::Elected => message!("means-change-elected", subject),
            MetadataChange::Voters => message!("means-change-voters", subject),
            MetadataChange::Registered => message!("means-change-registered", subject),
            MetadataChange::Unregistered => message!("means-change-unregistered", subject),
            MetadataChange::Disks => message!("means-change-disks", subject),
            MetadataChange::Fenced => message!("means-change-fenced", subject),
            MetadataChange::Unfenced => message!("means-change-unfenced", subject),
            MetadataChange::Stopping => message!("means-change-stopping", subject),
            MetadataChange::Topic => message!("means-change-topic", subject),
            MetadataChange::Deleted => message!("means-change-deleted", subject),
            MetadataChange::Leader => message!("means-change-leader", subject),
            MetadataChange::Isr => message!("means-change-isr", subject),
            MetadataChange::Replicas => message!("means-change-replicas", subject),
            MetadataChange::Config => message!("means-change-config"),
            MetadataChange::ProducerIds => message!("means-change-producer-ids", subject),
        };
        out.field(&message!("label-offsets", offset, records), &message!("value-epoch", epoch), meaning);
    }
}
