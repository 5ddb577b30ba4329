//! Whether the consumer groups have settled. Heartbeats and the next auto-commit do not count as pending work; the
//! session of a dead member does.
//!
//! *Settled* means that only periodic work is left.

use replication::base::config::{ConsumerConfig, Isolation};
use replication::base::id::{ClientId, NamedPartition, NodeId};
use replication::client::consumer::Consumer;
use replication::client::consumer::group::Phase;
use replication::client::consumer::subscription::{AssignedPartition, FetchState};
use replication::client::producer::txn::SessionState;

use crate::cluster::Cluster;
use crate::group::members_of;
use crate::settle::NotSettled;
use crate::txn;

/// Adds to `pending` every reason why a group has not settled.
pub(super) fn unsettled(cluster: &Cluster, pending: &mut Vec<NotSettled>) {
    for (client, name, config) in cluster.group_consumers() {
        let is_paused = cluster.slot(NodeId::Client(client)).is_some_and(|slot| slot.paused);
        let consumer = cluster.consumer(client).filter(|_| !is_paused);
        if can_write(cluster, name) && !agrees_with_coordinator(cluster, client, consumer, name) {
            pending.push(match cluster.group_partition(name) {
                Some(_) => NotSettled::MemberBusy(client),
                None => NotSettled::NoOffsetsPartition(client),
            });
        }
        let Some(consumer) = consumer else { continue };
        for (partition, assigned) in consumer.assigned() {
            pending.extend(unfinished_read(cluster, client, config, partition, assigned));
        }
    }
}

/// Whether the coordinator can write. There is no point in waiting while its partition has no leader or is below min
/// ISR. A partition that does not exist yet is worth waiting for.
fn can_write(cluster: &Cluster, group: &str) -> bool {
    let Some(id) = cluster.group_partition(group) else { return true };
    cluster
        .group_coordinator(group)
        .and_then(|leader| cluster.leading(leader, id))
        .is_some_and(|leading| !leading.under_min_isr)
}

/// Whether a consumer is idle and has the membership and assignment that its coordinator lists. `consumer` is `None` while
/// it is down or paused; the coordinator must then have removed it.
fn agrees_with_coordinator(cluster: &Cluster, client: ClientId, consumer: Option<&Consumer>, name: &str) -> bool {
    let membership = cluster.coordinated_group(name).map(|group| &group.membership);
    let members = membership.map(members_of).unwrap_or_default();
    let mut listed = members.iter().filter(|member| member.id.client == client);
    let Some((consumer, consumers_view)) = consumer.zip(consumer.and_then(Consumer::group)) else {
        return listed.next().is_none();
    };
    let lacks_position =
        consumer.assigned().values().any(|one| one.state == FetchState::Initializing && !one.is_paused)
            && !waits_for_open_transaction(cluster, name, consumer);
    // `listed` yields the members that the coordinator has for this client. Two mean that an old one has yet to expire.
    match (listed.next(), listed.next()) {
        _ if consumers_view.is_busy() || lacks_position => false,
        (None, _) => consumers_view.phase != Phase::Stable,
        (Some(member), None) => {
            (consumers_view.member, consumers_view.generation, consumers_view.coordinator)
                == (Some(member.id), member.epoch, cluster.group_coordinator(name))
                && membership.is_some_and(|group| {
                    !group.state().is_rebalancing() && group.topics_of(member.id) == Some(&consumers_view.topics)
                })
                && (!consumers_view.polling || consumer.assigned().keys().eq(&member.assigned))
        }
        _ => false,
    }
}

/// Whether the coordinator withholds the member's offsets for a transaction that only its application can end.
fn waits_for_open_transaction(cluster: &Cluster, group: &str, consumer: &Consumer) -> bool {
    let mut sessions = cluster.slots.keys().filter_map(|node| txn::session(cluster, node.client()?));
    sessions.any(|session| {
        let pending = || {
            cluster
                .coordinated_group(group)?
                .pending
                .get(&txn::describe(cluster, &session.transactional_id)?.metadata.producer.id)
        };
        session.state == SessionState::InTransaction
            && pending().is_some_and(|pending| pending.keys().any(|name| consumer.assigned().contains_key(name)))
    })
}

/// Why a member has not finished reading an assigned partition, if it has not.
fn unfinished_read(
    cluster: &Cluster,
    client: ClientId,
    config: &ConsumerConfig,
    name: &NamedPartition,
    assigned: &AssignedPartition,
) -> Option<NotSettled> {
    let partition = cluster.partition_named(&name.topic, name.partition).filter(|_| !assigned.is_paused)?;
    let (broker, leader) = cluster.acting_leader(partition)?;
    let high_watermark = leader.high_watermark;
    let unstable = cluster.log(broker, partition)?.producers.first_unstable_offset(high_watermark);
    let end = unstable
        .filter(|_| config.isolation == Isolation::ReadCommitted)
        .map_or(high_watermark, |first| first.min(high_watermark));
    match assigned.state {
        FetchState::Initializing | FetchState::Failed(..) => None,
        FetchState::Fetching(at) if at.offset < end => {
            Some(NotSettled::ConsumerBehind { client, partition, next: at.offset, high_watermark })
        }
        FetchState::Fetching(at) if at.offset <= leader.log_end_offset => None,
        // Its position is being reset or validated, or lies beyond the leader's log.
        _ => Some(NotSettled::RequestOpen(client)),
    }
}
