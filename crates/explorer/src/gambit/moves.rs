//! Steps that several gambits share.

use replication::base::id::BrokerId;

use crate::walk::{PartitionState, Walk};

/// Records, and time.
pub fn everyday(walk: &mut Walk) {
    for _ in 0..walk.dice.between(1, 3) {
        let picked = walk.pick_partition();
        walk.produce(picked.partition);
        walk.pause();
    }
}

/// Of a partition: its leader, and one of the others, both up.
pub fn leader_and_follower(walk: &mut Walk, picked: &PartitionState) -> Option<(BrokerId, BrokerId)> {
    let leader = picked.leader().filter(|leader| walk.is_up(*leader))?;
    let others: Vec<BrokerId> =
        picked.record.replicas.iter().copied().filter(|broker| *broker != leader && walk.is_up(*broker)).collect();
    Some((leader, walk.dice.maybe(&others)?))
}

/// Obstructs the connections between the replicas that remain after the leader.
pub fn slow_to_tell(walk: &mut Walk, picked: &PartitionState, gone: BrokerId) {
    let left: Vec<BrokerId> = picked.record.replicas.iter().copied().filter(|broker| *broker != gone).collect();
    for _ in 0..walk.dice.between(1, 2) {
        let (Some(from), Some(to)) = (walk.dice.maybe(&left), walk.dice.maybe(&left)) else {
            return;
        };
        if from != to {
            walk.run_line(format!("hold {from}>{to}:fetch"));
        }
    }
}

/// The leader gives up its role, one way or another, if an earlier stop has not ended it by now.
pub fn hand_over(walk: &mut Walk, picked: &PartitionState, leader: BrokerId) {
    if !walk.is_up(leader) {
        return;
    }
    match walk.dice.between(0, 4) {
        0 => walk.run_line(format!("stop {leader}")),
        1 => elect(walk, picked),
        2 => end(walk, leader),
        _ => walk.run_line(format!("crash {leader}")),
    }
}

pub fn elect(walk: &mut Walk, picked: &PartitionState) {
    let election = walk.dice.pick(&["preferred", "preferred", "preferred", "unclean"]);
    walk.run_line(format!("elect {election} {}", picked.name()));
}

/// Ends a process, if it is up.
pub fn end(walk: &mut Walk, broker: BrokerId) {
    if !walk.is_up(broker) {
        return;
    }
    let ways: &[&str] = match walk.lossy {
        true => &["crash", "stop", "power-loss", "power-loss", "lose-disk"],
        false => &["crash", "crash", "stop"],
    };
    let way = walk.dice.pick(ways);
    walk.run_line(format!("{way} {broker}"));
}

pub fn any_link(walk: &mut Walk, picked: &PartitionState) -> String {
    let mut ends: Vec<String> = picked.record.replicas.iter().map(ToString::to_string).collect();
    ends.extend([walk.controller.to_string(), "careful".into(), "hasty".into()]);
    let from = walk.dice.between(0, ends.len() as u64 - 1) as usize;
    let mut to = walk.dice.between(0, ends.len() as u64 - 2) as usize;
    to += usize::from(to >= from);
    let between = walk.dice.pick(&["-", ">"]);
    let (from, to) = (&ends[from], &ends[to]);
    match walk.dice.between(0, 2) {
        0 => format!("{from}{between}{to}"),
        _ => {
            let purpose = walk.dice.pick(&["fetch", "heartbeat", "alter-partition", "metadata"]);
            format!("{from}{between}{to}:{purpose}")
        }
    }
}

pub fn short(walk: &mut Walk) {
    let micros = walk.dice.pick(&[2_000, 12_000, 60_000, 300_000, 800_000]);
    let micros = micros + walk.dice.between(0, micros);
    walk.run(micros);
}
