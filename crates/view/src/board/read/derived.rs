//! Adds the facts that follow from comparing the parts of a board: a follower with its leader, a timer with the
//! controllers, and a parked fetch with its sender.

use crate::board::{
    Board, BrokerView, IsrMembership, ParkedKind, PartitionView, ProcessState, ReplicaRole, RoleStatus,
};

pub fn add_derived_facts(board: &mut Board) {
    let has_majority = board.quorum.as_ref().is_none_or(|quorum| quorum.state != "no-majority");
    let can_fence = has_majority && board.controllers.iter().any(|it| it.state == ProcessState::Running);
    for broker in &mut board.brokers {
        broker.session_suspended = (broker.session_ends.is_some() && !can_fence).then_some(true);
    }
    for partition in &mut board.partitions {
        compare_with_leader(partition, &board.brokers);
        for replica in &mut partition.replicas {
            replica.removal_blocked = (replica.lag_ends.is_some() && !has_majority).then_some(true);
        }
    }
    for parked in board.parked.iter_mut().filter(|parked| parked.kind == ParkedKind::Fetch) {
        let sender = board.brokers.iter().find(|it| it.node == parked.from && it.state != ProcessState::Down);
        for part in &mut parked.parts {
            let partition = board.partitions.iter().find(|partition| partition.name == part.partition);
            let is_awaited = sender.zip(partition).is_some_and(|(sender, it)| it.assigned.contains(&sender.id));
            part.abandoned = (!is_awaited).then_some(true);
        }
    }
}

fn compare_with_leader(partition: &mut PartitionView, brokers: &[BrokerView]) {
    let leader = partition.replicas.iter().position(|replica| replica.role_status == RoleStatus::Leads);
    for index in 0..partition.replicas.len() {
        let replica = &partition.replicas[index];
        let is_leader_unaware = match replica.membership {
            // The leader treats a follower as joining until the controller's answer arrives.
            IsrMembership::Joining => partition.isr.contains(&replica.broker),
            // The controller removes a fenced follower by itself, and the leader waits for it until the news arrives.
            IsrMembership::Out => {
                replica.counts_for_high_watermark && brokers.iter().any(|it| it.id == replica.broker && it.fenced)
            }
            IsrMembership::In | IsrMembership::Leaving => false,
        };
        let followed = leader.filter(|_| replica.role == ReplicaRole::Follower).map(|it| &partition.replicas[it]);
        let compared = followed.zip(replica.epochs.last());
        let diverging_epoch = compared.and_then(|(leader, last)| {
            let is_unknown = leader.epochs.iter().all(|entry| entry.epoch != last.epoch);
            (replica.diverges_at.is_some() || is_unknown).then_some(last.epoch)
        });
        let is_behind_in_isr = replica.membership == IsrMembership::In && replica.behind > 0;
        let is_ignored = compared.is_some() && is_behind_in_isr && !replica.counts_for_high_watermark;

        let replica = &mut partition.replicas[index];
        replica.leader_unaware = is_leader_unaware.then_some(true);
        replica.ignored_by_leader = is_ignored.then_some(true);
        replica.diverging_epoch = diverging_epoch;
    }
}
