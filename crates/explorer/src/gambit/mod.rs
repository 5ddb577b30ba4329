//! Gambits: short fault plans aimed at the places where replication could go wrong. Each varies its victims, its
//! timing, and whether it heals its faults afterwards.

mod election;
mod in_sync;
pub(crate) mod moves;
mod unsure;
mod upkeep;

use replication::base::id::BrokerId;

use crate::group;
use crate::raft;
use crate::rest::start_those_down;
use crate::txn;
use crate::walk::Walk;
use election::{everybody_down, fork, isolated_leader, late_news, new_leader_in_trouble, old_epochs};
use in_sync::{lagging_follower, restart_in_the_middle};
use moves::{any_link, elect, end};
pub(crate) use moves::{everyday, short};
use unsure::{long_silence, lost_answer};
use upkeep::{deletion, move_away_and_back, move_of_replicas};

/// One plan.
pub(crate) type Gambit = fn(&mut Walk);

pub(crate) static GAMBITS: [Gambit; 16] = [
    everyday,
    one_thing,
    lagging_follower,
    late_news,
    new_leader_in_trouble,
    restart_in_the_middle,
    everybody_down,
    fork,
    isolated_leader,
    old_epochs,
    lost_answer,
    long_silence,
    move_of_replicas,
    deletion,
    move_away_and_back,
    controller_outage,
];

/// Plays the next one.
pub(crate) fn gambit(walk: &mut Walk) {
    if walk.group.is_some() && walk.dice.percent(60) {
        group::gambit(walk);
    }
    if walk.transactions.is_some() && walk.dice.percent(40) {
        txn::gambit(walk);
    }
    if walk.quorum.is_some() && walk.dice.percent(50) {
        raft::gambit(walk);
    }
    walk.controller = walk.world().cluster.deciding_controller().unwrap_or(walk.controller);
    // One in eight is anything at all, whatever the seed's weights.
    let chosen = if walk.dice.percent(12) || walk.weights.iter().sum::<u64>() == 0 {
        walk.dice.between(0, GAMBITS.len() as u64 - 1) as usize
    } else {
        let weights = walk.weights.clone();
        walk.dice.weighed(&weights)
    };
    GAMBITS[chosen](walk);
    if walk.dice.percent(55) {
        calm(walk);
    }
}

/// Heals the current faults and lets some time pass.
fn calm(walk: &mut Walk) {
    walk.run_line("release all".into());
    walk.heal_all();
    for broker in walk.brokers_that(Walk::is_paused) {
        walk.run_line(format!("resume {broker}"));
    }
    start_those_down(walk);
    let wait = walk.dice.pick(&[300_000, 1_000_000, 5_000_000]);
    walk.run(wait);
    if walk.dice.percent(50) {
        let wait = walk.session + walk.lag.min(5_000_000);
        walk.run(wait);
    }
}

/// The controller is down for a while, and life goes on without it.
fn controller_outage(walk: &mut Walk) {
    if walk.quorum.is_some() {
        return raft::gambit(walk);
    }
    let way = walk.dice.pick(&["crash", "stop"]);
    walk.run_line(format!("{way} c1"));
    everyday(walk);
    one_thing(walk);
    walk.run_line("start c1".into());
    walk.pause();
}

/// A single random operation.
pub(crate) fn one_thing(walk: &mut Walk) {
    let picked = walk.pick_partition();
    match walk.dice.between(0, 9) {
        0 => {
            let up = walk.brokers_that(Walk::is_up);
            if let Some(broker) = walk.dice.maybe(&up) {
                end(walk, broker);
            }
        }
        1 => start_those_down(walk),
        2 => {
            let up = walk.brokers_that(Walk::is_up);
            if let Some(broker) = walk.dice.maybe(&up) {
                walk.run_line(format!("pause {broker}"));
            }
        }
        3 => {
            let paused = walk.brokers_that(Walk::is_paused);
            if let Some(broker) = walk.dice.maybe(&paused) {
                walk.run_line(format!("resume {broker}"));
            }
        }
        4 => elect(walk, &picked),
        5 => {
            let least = walk.dice.pick(&[1, 1, 2, 2, 3]);
            walk.run_line(format!("config topic t min.insync.replicas={least}"));
        }
        6 => {
            let broker = BrokerId(walk.dice.between(1, walk.brokers().len() as u64) as i32);
            let by = walk.dice.pick(&[0, 5, 200, 2_000]);
            walk.run_line(format!("slow-disk {broker} by={by}ms"));
        }
        _ => {
            let deed = walk.dice.pick(&["cut", "heal", "hold", "release", "reset", "lose", "slow"]);
            let link = any_link(walk, &picked);
            let by = if deed == "slow" { " by=40ms" } else { "" };
            walk.run_line(format!("{deed} {link}{by}"));
        }
    }
    walk.pause();
}
