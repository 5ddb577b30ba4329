//! Operator's plans: reassignments while brokers are slow or down, and deletion of records.

use replication::base::id::BrokerId;

use super::moves::{end, everyday, hand_over, leader_and_follower, short};
use crate::rest::start_those_down;
use crate::walk::{PartitionState, Walk};

/// Reassigns a partition. Meanwhile the new replica or the leader may be slow or down, and the move may be changed or
/// cancelled.
pub(crate) fn move_of_replicas(walk: &mut Walk) {
    let picked = walk.pick_partition();
    let Some((leader, _)) = leader_and_follower(walk, &picked) else {
        return everyday(walk);
    };
    let target = target(walk, &picked);
    let newcomers: Vec<BrokerId> =
        (target.iter().copied()).filter(|broker| !picked.record.replicas.contains(broker)).collect();
    let newcomer = walk.dice.maybe(&newcomers);
    if let Some(newcomer) = newcomer.filter(|_| walk.dice.percent(50)) {
        walk.run_line(format!("hold {newcomer}>{leader}:fetch"));
    }
    if walk.dice.percent(20) {
        walk.run_line(format!("hold {leader}>{}:alter-partition", walk.controller));
    }
    if walk.dice.percent(20) {
        walk.run_line(format!("hold {}>{leader}:metadata", walk.controller));
    }
    reassign(walk, &picked, &target);
    short(walk);
    walk.produce(picked.partition);
    short(walk);
    match walk.dice.between(0, 5) {
        0 => walk.run_line(format!("reassign cancel {}", picked.name())),
        1 => {
            // A second reassignment before the first has completed.
            let next = self::target(walk, &picked);
            reassign(walk, &picked, &next);
        }
        2 => {
            if let Some(newcomer) = newcomer {
                end(walk, newcomer);
            }
        }
        3 => hand_over(walk, &picked, leader),
        _ => {}
    }
    walk.pause();
    if walk.dice.percent(60) {
        walk.run_line("release all".into());
        walk.produce(picked.partition);
    }
    walk.pause();
}

/// A partition shrinks to its leader, which leaves the dropped replicas in the ELR. The leader stops, and somebody tries to add
/// the others again, who have deleted their logs by now.
pub(crate) fn move_away_and_back(walk: &mut Walk) {
    super::calm(walk);
    let picked = walk.pick_partition();
    let (partition, replicas) = (picked.partition, &picked.record.replicas);
    let is_whole = picked.record.isr.len() == replicas.len() && picked.record.adding_replicas.is_empty();
    // The controller takes min ISR from the replica count of partition 0, so partitions of unequal size break its promises.
    let Some(leader) = picked.leader().filter(|_| is_whole && walk.partition_states().len() == 1) else {
        return everyday(walk);
    };
    walk.produce(partition);
    short(walk);
    reassign(walk, &picked, &[leader]);
    walk.run(walk.session);
    if walk.is_up(leader) {
        walk.run_line(format!("stop {leader}"));
    }
    walk.run(walk.session);
    // Kafka refuses only if it would elect such a broker at once. A fenced one it adds, elects later, and loses the records.
    let is_active = |broker: &BrokerId| {
        walk.is_up(*broker) && walk.world().cluster.metadata().is_some_and(|image| image.is_active(*broker))
    };
    if walk.state_of(partition).record.elr.iter().any(is_active) {
        reassign(walk, &picked, replicas);
        short(walk);
    }
    start_those_down(walk);
    walk.run_to(3 * walk.session, |walk, world| walk.leader_in(world, partition).is_some());
    if walk.state_of(partition).leader().is_some() {
        reassign(walk, &picked, replicas);
    }
    walk.pause();
}

/// Other replicas, two to four, or the same in another order.
fn target(walk: &mut Walk, picked: &PartitionState) -> Vec<BrokerId> {
    let mut from = match walk.dice.percent(20) {
        true => picked.record.replicas.clone(),
        false => walk.brokers(),
    };
    let replicas = picked.record.replicas.len().clamp(2, 4).min(from.len());
    let mut target = Vec::new();
    while target.len() < replicas {
        let one = walk.dice.pick(&from);
        from.retain(|other| *other != one);
        target.push(one);
    }
    target
}

fn reassign(walk: &mut Walk, picked: &PartitionState, target: &[BrokerId]) {
    let target: Vec<String> = target.iter().map(|broker| broker.0.to_string()).collect();
    walk.run_line(format!("reassign {} replicas={}", picked.name(), target.join(",")));
}

/// Records are deleted from the start, by request or by the age of one replica's segments.
pub(crate) fn deletion(walk: &mut Walk) {
    let picked = walk.pick_partition();
    let Some((leader, follower)) = leader_and_follower(walk, &picked) else {
        return everyday(walk);
    };
    walk.produce(picked.partition);
    short(walk);
    if walk.dice.percent(30) {
        walk.run_line(format!("hold {follower}>{leader}:fetch"));
    }
    let name = picked.name();
    if walk.dice.percent(50) {
        walk.run_line(format!("request delete-records {leader} {name} timeout=2s"));
    } else {
        let broker = walk.dice.pick(&[leader, follower]);
        let ends = walk.batch_ends(broker, picked.partition);
        if let Some(below) = walk.dice.maybe(&ends).filter(|_| walk.is_up(broker)) {
            walk.run_line(format!("retention {broker} {name} below={below}"));
        }
    }
    short(walk);
    if walk.dice.percent(40) {
        hand_over(walk, &picked, leader);
    }
    walk.pause();
    if walk.dice.percent(50) {
        walk.run_line("release all".into());
    }
}
