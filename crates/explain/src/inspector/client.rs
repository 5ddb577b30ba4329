//! The inspector's fields for producers, consumers and groups.

use view::board::{ConsumerView, GroupView, ProducerView, TransactionView};

use super::{Inspection, or, or_not_known};
use crate::message::acks_arg;

pub(super) fn producer(producer: &ProducerView) -> Inspection {
    let mut out = Inspection::new(&producer.node);
    out.note(match producer.client {
        None => message!("inspect-producer"),
        Some(_) => message!("inspect-librdkafka-producer"),
    });
    out.field(&"acks", &producer.acks, message!("means-acks", acks = acks_arg(&producer.acks)));
    let records = |records: u32| message!("n-records", records);
    out.field(&message!("label-sent"), &records(producer.sent), message!("means-sent"));
    out.field(&message!("label-acknowledged"), &records(producer.acknowledged), message!("means-acknowledged"));
    out.field(&message!("label-failed"), &records(producer.failed), message!("means-failed"));
    out.field(&message!("label-in-accumulator"), &records(producer.waiting), message!("means-in-accumulator"));
    out.field(&message!("label-in-flight"), &records(producer.in_flight), message!("means-in-flight"));
    if let Some(transaction_view) = &producer.transaction {
        transaction(transaction_view, &mut out);
    }
    out
}

fn transaction(transaction: &TransactionView, out: &mut Inspection) {
    out.section(&message!("inspect-transaction"));
    out.field(&"transactional.id", &transaction.id, message!("means-transactional-id"));
    out.field(&"state", &transaction.state.unwrap_or("down"), message!("means-producer-state"));
    if let Some(exception) = &transaction.exception {
        out.field(&"exception", exception, message!("means-exception"));
    }
    let Some(at_coordinator) = &transaction.coordinated else { return };
    out.section(&message!("inspect-at-coordinator", broker = at_coordinator.broker));
    out.field(
        &"TransactionState",
        &at_coordinator.state,
        message!("means-transaction-state", partition = at_coordinator.stored_in),
    );
    out.field(&"ProducerId", &at_coordinator.producer_id, message!("means-producer-id"));
    out.field(&"ProducerEpoch", &at_coordinator.producer_epoch, message!("means-producer-epoch"));
    out.field(&"TopicPartitions", &at_coordinator.partitions, message!("means-transaction-partitions"));
}

pub(super) fn consumer(consumer: &ConsumerView) -> Inspection {
    let isolation = &consumer.isolation;
    let mut out = Inspection::new(&consumer.node);
    out.note(message!("inspect-consumer"));
    out.field(&"isolation.level", isolation, message!("means-isolation", isolation));
    for progress in &consumer.partitions {
        out.section(&progress.partition);
        out.field(&"position", &or_not_known(&progress.position), message!("means-position"));
        out.field(&message!("label-saved"), &or(&progress.saved, &message!("value-nothing")), message!("means-saved"));
        out.field(&"records-lag", &or_not_known(&progress.lag), message!("means-records-lag", isolation));
    }
    out
}

pub(super) fn group(group: &GroupView) -> Inspection {
    let GroupView { state, protocol, loading, .. } = group;
    let mut out = Inspection::new(&message!("inspect-group-title", group = group.name));
    out.note(message!("inspect-group"));
    out.field(&"state", &or_not_known(state), message!("means-group-state", state));
    out.field(&"group.protocol", protocol, message!("means-group-protocol", protocol));
    let epoch_name = if *protocol == "classic" { "generation" } else { "group epoch" };
    out.field(&epoch_name, &group.epoch, message!("means-group-epoch"));
    let stored_in = or(&group.stored_in, &message!("value-nowhere-yet"));
    out.field(&message!("label-stored-in"), &stored_in, message!("means-stored-in"));
    out.field(&"coordinator", &group.coordinator, message!("means-coordinator", loading));
    for offset in &group.offsets {
        out.section(&offset.partition);
        let owner =
            group.members.iter().find(|member| member.owns.contains(&offset.partition)).map(|member| &member.node);
        out.field(&message!("label-owner"), &or(&owner, &message!("value-nobody")), message!("means-owner"));
        out.field(&"CURRENT-OFFSET", &or(&offset.saved, &"-"), message!("means-current-offset"));
        if let Some(pending) = offset.pending {
            out.field(&message!("label-pending"), &pending, message!("means-pending"));
        }
        out.field(&"LAG", &or(&offset.lag, &"-"), message!("means-group-lag"));
    }
    out
}
