//! The facts that a story can ask about a group, its offsets and its members.

use replication::base::group::CommittedOffset;
use replication::client::consumer::group::GroupClient;
use simulation::cluster::Cluster;
use simulation::names::Label;

use crate::language::condition::Found;
use crate::language::value::PartitionName;

#[inline(never)]
pub fn of_group(cluster: &Cluster, group: &str, fact: &str) -> Option<Found> {
    if fact == "coordinator" {
        return Some(Found::Broker(cluster.group_coordinator(group).map(|broker| broker.0)));
    }
    let group = cluster.group(group)?;
    let state = group.state?;
    Some(match fact {
        "state" => Found::Text(state.name().into()),
        "protocol" => Found::Text(group.protocol.name().into()),
        "epoch" => Found::Number(group.epoch.into()),
        _ => Found::Number(group.members.len() as i64),
    })
}

#[inline(never)]
pub fn of_offset(cluster: &Cluster, group: &str, partition: &PartitionName, fact: &str) -> Option<Found> {
    let (group, name) = (cluster.group(group), partition.named());
    let number =
        |committed: Option<&CommittedOffset>| Found::Number(committed.map_or(-1, |committed| committed.offset.0));
    Some(match fact {
        "saved" => number(group.as_ref().and_then(|group| group.offsets.get(&name))),
        "pending" => number(group.as_ref().and_then(|group| group.pending.get(&name))),
        "owner" => Found::Text(group?.owner(&name)?.id.client.label(cluster)),
        _ => {
            let (_, leader) = cluster.acting_leader(cluster.partition_named(&name.topic, name.partition)?)?;
            Found::Number(leader.high_watermark.0 - group?.offsets.get(&name)?.offset.0)
        }
    })
}

#[inline(never)]
pub fn of_member(member: &GroupClient, fact: &str) -> Option<Found> {
    Some(match fact {
        "epoch" => Found::Number(member.generation.into()),
        "commit" if member.awaits_manual_commit() => Found::Text("waiting".into()),
        "commit" => Found::Text(member.last_manual_commit?.map_or_else(|failure| failure.exception, |()| "ok").into()),
        _ => Found::Text(member.error.as_deref()?.into()),
    })
}
