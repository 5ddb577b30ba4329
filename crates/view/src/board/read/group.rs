//! Builds the consumer groups of the board (the snapshot that the page draws) from their coordinators and members.

use replication::base::id::{ClientId, NodeId};
use replication::base::set::Set;
use replication::client::consumer::Consumer;
use replication::log::group_record::{GroupEntry, GroupRecord};
use replication::message::admin::NamedPartition;
use simulation::cluster::Cluster;
use simulation::group::GroupSummary;

use crate::board::{Board, GroupOffsetView, GroupView, MemberView};
use crate::name;

/// Adds the groups, and sets the `saved` offsets of each member to its group's committed offsets.
pub(super) fn add_groups(cluster: &Cluster, board: &mut Board) {
    let groups: Vec<_> = cluster.groups().iter().map(|summary| group(cluster, summary)).collect();
    for consumer in &mut board.consumers {
        let Some(group) = groups.iter().find(|group| group.members.iter().any(|member| member.node == consumer.node))
        else {
            continue;
        };
        for read in &mut consumer.partitions {
            read.saved = group.offsets.iter().find(|row| row.partition == read.partition).and_then(|row| row.saved);
        }
    }
    board.groups = (!groups.is_empty()).then_some(groups);
}

fn group(cluster: &Cluster, summary: &GroupSummary) -> GroupView {
    // Every partition that has a committed or pending offset, is assigned to a member, or is being read.
    let mut partitions = Set::new();
    let mut add = |more: &mut dyn Iterator<Item = &NamedPartition>| partitions.extend(more.cloned());
    add(&mut summary.offsets.keys());
    add(&mut summary.pending.keys());
    for member in &summary.members {
        add(&mut member.assigned.iter());
    }
    for client in &summary.consumers {
        if let Some(consumer) = cluster.consumer(*client) {
            add(&mut consumer.assigned().keys());
        }
    }
    let offsets: Vec<_> = partitions.iter().map(|partition| offset(cluster, summary, partition)).collect();
    GroupView {
        add_member: None,
        name: summary.name.to_string(),
        protocol: summary.protocol.name(),
        state: summary.state.map(|state| state.name()),
        epoch: summary.epoch,
        stored_in: summary.partition.map(|id| name::partition(cluster.metadata(), id)),
        coordinator: summary.coordinator.map(|broker| broker.0),
        loading: summary.loading,
        members: summary.consumers.iter().map(|client| member(cluster, summary, *client)).collect(),
        lag: offsets.iter().filter_map(|row| row.lag).reduce(i64::saturating_add),
        offsets,
    }
}

/// One view per consumer. The coordinator lists a restarted consumer twice until its old session ends, so its
/// entries are merged.
fn member(cluster: &Cluster, summary: &GroupSummary, client: ClientId) -> MemberView {
    let listed = || summary.members.iter().filter(|member| member.id.client == client);
    MemberView {
        node: name::node(cluster, NodeId::Client(client)),
        listed: listed().next().is_some(),
        owns: listed().flat_map(|member| &member.assigned).map(ToString::to_string).collect(),
        polling: cluster.consumer(client).and_then(Consumer::group).is_some_and(|group| group.polling),
    }
}

fn offset(cluster: &Cluster, summary: &GroupSummary, partition: &NamedPartition) -> GroupOffsetView {
    let saved = summary.offsets.get(partition).map(|committed| committed.offset.0);
    let lag = || {
        let id = cluster.partition_named(&partition.topic, partition.partition)?;
        let (leader, _) = cluster.acting_leader(id)?;
        Some(cluster.replica(leader, id)?.high_watermark.0 - saved?)
    };
    GroupOffsetView {
        partition: partition.to_string(),
        saved,
        pending: summary.pending.get(partition).map(|sent| sent.offset.0),
        lag: lag(),
    }
}

/// A short label for a record of `__consumer_offsets`.
pub(super) fn gist(record: &GroupRecord) -> String {
    match &record.entry {
        GroupEntry::Offset(_, Some(committed)) => format!("at {}", committed.offset),
        GroupEntry::Offset(_, None) => "delete".into(),
        _ => "group".into(),
    }
}
