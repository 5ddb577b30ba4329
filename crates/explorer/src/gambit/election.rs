//! Fault plans around elections: quick successive ones, delayed metadata, and leaders that are down or deposed without
//! knowing it.

use super::moves::{elect, end, everyday, hand_over, leader_and_follower, short, slow_to_tell};
use crate::rest::start_those_down;
use crate::walk::{PartitionState, Walk};

/// News of an election reaches one or two brokers late, and there is another election meanwhile.
pub(crate) fn late_news(walk: &mut Walk) {
    let picked = walk.pick_partition();
    let replicas = picked.record.replicas.clone();
    let behind = walk.dice.pick(&replicas);
    walk.run_line(format!("hold {}>{behind}:metadata", walk.controller));
    if walk.dice.percent(40) {
        walk.produce(picked.partition);
    }
    short(walk);
    for round in 0..walk.dice.between(1, 3) {
        let now = walk.pick_partition();
        let Some(leader) = now.leader().filter(|leader| walk.is_up(*leader)) else {
            break;
        };
        match walk.dice.between(0, 3) {
            // The broker stays up but cannot reach the controller.
            0 => {
                walk.run_line(format!("cut {leader}-{}", walk.controller));
                let wait = walk.session + 300_000;
                walk.run(wait);
                walk.run_line(format!("heal {leader}-{}", walk.controller));
                if walk.dice.percent(60) {
                    let wait = 500_000 + walk.dice.between(0, walk.lag);
                    walk.run(wait);
                }
            }
            1 => hand_over(walk, &now, leader),
            _ => elect(walk, &now),
        }
        if round == 0 && walk.dice.percent(40) {
            let other = walk.dice.pick(&replicas);
            walk.run_line(format!("hold {}>{other}:metadata", walk.controller));
        }
        short(walk);
        if walk.dice.percent(70) {
            walk.produce(picked.partition);
            short(walk);
        }
    }
    if walk.dice.percent(50) {
        walk.pause();
    }
    if walk.dice.percent(60) {
        // Deliver one metadata response or all of them. There may be none to deliver.
        let deed = walk.dice.pick(&["step", "release"]);
        if deed == "release" || walk.is_held_up(behind) {
            walk.run_line(format!("{deed} {}>{behind}:metadata", walk.controller));
        }
    }
    short(walk);
    let now = walk.pick_partition();
    if let Some(leader) = now.leader().filter(|leader| walk.is_up(*leader))
        && walk.dice.percent(60)
    {
        hand_over(walk, &now, leader);
        let wait = walk.session + 500_000;
        walk.run(wait);
        if walk.dice.percent(70) {
            walk.run_line("release all".into());
        }
    }
    walk.pause();
}

/// Two elections in two seconds. One broker hears of neither and another only of the first, so each knows a different
/// epoch. Then the first broker hears of the first election and follows a deposed leader.
pub(crate) fn old_epochs(walk: &mut Walk) {
    let picked = walk.pick_partition();
    let partition = picked.partition;
    let [preferred, _, others @ ..] = &picked.record.replicas[..] else {
        return everyday(walk);
    };
    let (preferred, behind) = (*preferred, walk.dice.maybe(others));
    let Some(behind) = behind.filter(|behind| walk.is_up(*behind) && walk.is_up(preferred)) else {
        return everyday(walk);
    };
    walk.run_line(format!("elect preferred {}", picked.name()));
    short(walk);
    walk.run_line(format!("cut {preferred}-{}", walk.controller));
    let at_most = walk.session + 2_000_000;
    walk.run_to(at_most, |walk, world| walk.leader_in(world, partition) != Some(preferred));
    walk.run_line(format!("hold {}>{behind}:metadata", walk.controller));
    walk.run_line(format!("heal {preferred}-{}", walk.controller));
    walk.run_to(1_500_000, |walk, world| walk.isr_in(world, partition).contains(&preferred));
    if let Some(between) = walk.state_of(partition).leader() {
        walk.run_line(format!("hold {}>{between}:metadata", walk.controller));
        walk.run_line(format!("elect preferred {}", picked.name()));
        // With a short lag time, replicas that do not follow the new leader leave its ISR.
        walk.run_to(1_200_000, |walk, world| !walk.isr_in(world, partition).contains(&between));
    }
    for _ in 0..walk.dice.between(1, 2) {
        walk.produce(partition);
        let wait = walk.dice.pick(&[8_000, 20_000, 100_000]);
        walk.run(wait);
    }
    if walk.is_held_up(behind) && walk.dice.percent(85) {
        walk.run_line(format!("step {}>{behind}:metadata", walk.controller));
        short(walk);
    }
    if walk.is_up(preferred) && walk.dice.percent(70) {
        hand_over(walk, &picked, preferred);
        let wait = walk.session + 500_000;
        walk.run(wait);
        walk.run_line("release all".into());
    }
    walk.pause();
}

/// The leader fails, and its successor fails too before any follower has fetched from it.
pub(crate) fn new_leader_in_trouble(walk: &mut Walk) {
    let picked = walk.pick_partition();
    let Some((leader, _)) = leader_and_follower(walk, &picked) else {
        return everyday(walk);
    };
    if walk.dice.percent(60) {
        walk.produce(picked.partition);
        short(walk);
    }
    if walk.dice.percent(25) {
        walk.run_line(format!("isolate {leader}"));
    } else {
        hand_over(walk, &picked, leader);
    }
    slow_to_tell(walk, &picked, leader);
    let wait = walk.session + walk.dice.between(0, 700_000);
    walk.run(wait);
    walk.produce(picked.partition);
    walk.pause();
    let next = walk.pick_partition();
    if let Some(next_leader) = next.leader().filter(|next| walk.is_up(*next)) {
        hand_over(walk, &next, next_leader);
        let wait = walk.session + 500_000;
        walk.run(wait);
        walk.produce(picked.partition);
    }
    walk.pause();
}

/// All replicas of a partition go down one by one and return in another order.
pub(crate) fn everybody_down(walk: &mut Walk) {
    let picked = walk.pick_partition();
    let mut replicas = picked.record.replicas.clone();
    while let Some(broker) = walk.dice.maybe(&replicas) {
        replicas.retain(|other| *other != broker);
        if walk.is_up(broker) {
            end(walk, broker);
            walk.pause();
            if walk.dice.percent(50) {
                walk.produce(picked.partition);
                short(walk);
            }
        }
    }
    let mut replicas = picked.record.replicas.clone();
    while let Some(broker) = walk.dice.maybe(&replicas) {
        replicas.retain(|other| *other != broker);
        if walk.is_down(broker) && walk.dice.percent(85) {
            walk.run_line(format!("start {broker}"));
            walk.pause();
            if walk.dice.percent(50) {
                walk.produce(picked.partition);
            }
        }
    }
    if walk.dice.percent(30) {
        walk.run_line(format!("elect unclean {}", picked.name()));
    }
    walk.pause();
}

/// Two replicas lead in turn, each without the other: two histories from one offset on.
pub(crate) fn fork(walk: &mut Walk) {
    let picked = walk.pick_partition();
    let Some((leader, follower)) = leader_and_follower(walk, &picked) else {
        return everyday(walk);
    };
    walk.run_line(format!("hold {leader}>{follower}:fetch"));
    short(walk);
    let partition = picked.partition;
    let one = |walk: &mut Walk| walk.produce(partition);
    one(walk);
    short(walk);
    for broker in picked.record.replicas.iter().filter(|broker| **broker != follower) {
        if walk.is_up(*broker) {
            end(walk, *broker);
        }
    }
    walk.run_line("release all".into());
    let wait = walk.session + 500_000;
    walk.run(wait);
    let unclean = |walk: &mut Walk, picked: &PartitionState| {
        if walk.dice.percent(70) {
            walk.run_line(format!("elect unclean {}", picked.name()));
            short(walk);
        }
    };
    unclean(walk, &picked);
    one(walk);
    short(walk);
    if walk.is_up(follower) {
        end(walk, follower);
    }
    walk.run(wait);
    if walk.is_down(leader) {
        walk.run_line(format!("start {leader}"));
    }
    walk.run(wait);
    unclean(walk, &picked);
    one(walk);
    short(walk);
    start_those_down(walk);
    walk.run(wait);
}

/// A leader is cut off and goes on leading for those who still reach it.
pub(crate) fn isolated_leader(walk: &mut Walk) {
    let picked = walk.pick_partition();
    let Some((leader, follower)) = leader_and_follower(walk, &picked) else {
        return everyday(walk);
    };
    match walk.dice.between(0, 3) {
        0 => walk.run_line(format!("isolate {leader}")),
        1 => walk.run_line(format!("cut {leader}-{}", walk.controller)),
        2 => walk.run_line(format!("pause {leader}")),
        _ => {
            walk.run_line(format!("cut {leader}>{}", walk.controller));
            walk.run_line(format!("cut {follower}-{leader}"));
        }
    }
    for _ in 0..walk.dice.between(1, 3) {
        walk.produce(picked.partition);
        walk.pause();
    }
    let wait = walk.session + 500_000;
    walk.run(wait);
    walk.produce(picked.partition);
    if walk.is_paused(leader) {
        walk.run_line(format!("resume {leader}"));
    }
    if walk.dice.percent(70) {
        walk.heal_all();
    }
    walk.pause();
}
