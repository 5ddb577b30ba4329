//! Fault plans around the ISR: followers fall behind, restart and return while AlterPartition requests about them are
//! in flight.

use super::moves::{end, everyday, hand_over, leader_and_follower, short, slow_to_tell};
use crate::walk::Walk;

/// A follower falls behind, leaves the ISR and comes back while messages about it are on their way.
pub(crate) fn lagging_follower(walk: &mut Walk) {
    let picked = walk.pick_partition();
    let Some((leader, follower)) = leader_and_follower(walk, &picked) else {
        return everyday(walk);
    };
    walk.run_line(format!("hold {follower}>{leader}:fetch"));
    if walk.dice.percent(30) {
        walk.run_line(format!("hold {leader}>{}:alter-partition", walk.controller));
    }
    if walk.dice.percent(70) {
        let early = walk.dice.between(100_000, walk.lag + 100_000);
        walk.run(early);
    }
    walk.produce(picked.partition);
    let late = walk.lag + walk.dice.between(0, walk.lag);
    walk.run(late);
    if walk.dice.percent(50) {
        walk.produce(picked.partition);
        walk.pause();
    }
    for link in [
        format!("{}>{leader}:alter-partition", walk.controller),
        format!("{}>{leader}:metadata", walk.controller),
        format!("{leader}>{follower}:fetch"),
        format!("{leader}>{}:alter-partition", walk.controller),
    ] {
        if walk.dice.percent(35) {
            walk.run_line(format!("hold {link}"));
        }
    }
    walk.run_line(format!("release {follower}>{leader}:fetch"));
    short(walk);
    if walk.dice.percent(40) {
        walk.run_line(format!("hold {leader}>{follower}:fetch"));
    }
    if walk.dice.percent(70) {
        walk.produce(picked.partition);
    }
    walk.pause();
    if walk.dice.percent(75) {
        hand_over(walk, &picked, leader);
        if walk.dice.percent(50) {
            slow_to_tell(walk, &picked, leader);
        }
        let wait = walk.session + 500_000;
        walk.run(wait);
        if walk.dice.percent(40) {
            let next = walk.pick_partition();
            if let Some(leader) = next.leader().filter(|leader| walk.is_up(*leader)) {
                hand_over(walk, &next, leader);
                walk.run(wait);
            }
        }
    }
}

/// A broker restarts, perhaps without its last records, while a proposal about it is on its way.
pub(crate) fn restart_in_the_middle(walk: &mut Walk) {
    let picked = walk.pick_partition();
    let Some((leader, follower)) = leader_and_follower(walk, &picked) else {
        return everyday(walk);
    };
    if walk.dice.percent(60) {
        // Out of the ISR first, so that there is a proposal to take it in again.
        walk.run_line(format!("hold {follower}>{leader}:fetch"));
        let wait = walk.lag + walk.dice.between(0, walk.lag);
        walk.produce(picked.partition);
        walk.run(wait);
    }
    if walk.dice.percent(70) {
        walk.run_line(format!("hold {leader}>{}:alter-partition", walk.controller));
    }
    walk.run_line(format!("release {follower}>{leader}:fetch"));
    let wait = walk.dice.between(10_000, 1_500_000);
    walk.run(wait);
    if walk.is_up(follower) {
        end(walk, follower);
    }
    if walk.dice.percent(60) {
        let wait = walk.session + 500_000;
        walk.run(wait);
    } else {
        short(walk);
    }
    if walk.dice.percent(60) {
        walk.run_line(format!("hold {follower}>{leader}:fetch"));
    }
    if walk.is_down(follower) {
        walk.run_line(format!("start {follower}"));
    }
    let wait = walk.session + 1_000_000;
    walk.run(wait);
    walk.run_line(format!("release {leader}>{}:alter-partition", walk.controller));
    short(walk);
    if walk.dice.percent(50) {
        walk.produce(picked.partition);
        short(walk);
    }
    if walk.is_up(leader) && walk.dice.percent(70) {
        hand_over(walk, &picked, leader);
    }
    walk.pause();
}
