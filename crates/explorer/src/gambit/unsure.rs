//! Fault plans that leave a producer unsure about a batch: responses are lost or late, it retries at another broker, or
//! it is idle until its producer id expires.

use super::moves::{end, everyday, hand_over, leader_and_follower, short};
use crate::walk::Walk;

/// Batches are appended, but their responses are late or lost. Then the leader may change.
pub(crate) fn lost_answer(walk: &mut Walk) {
    let picked = walk.pick_partition();
    let Some((leader, follower)) = leader_and_follower(walk, &picked) else {
        return everyday(walk);
    };
    if walk.dice.percent(40) {
        walk.run_line(format!("hold {follower}>{leader}:fetch"));
    }
    let deed = walk.dice.pick(&["lose", "lose", "hold", "cut"]);
    let answers_only = walk.dice.percent(70);
    let between = if answers_only { ">" } else { "-" };
    if walk.dice.percent(50) {
        walk.produce(picked.partition);
        walk.run(3_000);
    }
    walk.run_line(format!("{deed} {leader}{between}careful"));
    for _ in 0..walk.dice.between(1, 4) {
        walk.produce(picked.partition);
        let wait = walk.dice.pick(&[500, 6_000, 60_000]);
        walk.run(wait);
    }
    match walk.dice.between(0, 3) {
        0 => walk.pause(),
        1 => walk.run_line(format!("reset {leader}-careful")),
        2 => {
            let wait = walk.patience + walk.dice.between(0, 2_000_000);
            walk.run(wait);
        }
        _ => short(walk),
    }
    if walk.is_up(leader) && walk.dice.percent(60) {
        hand_over(walk, &picked, leader);
        let wait = walk.session + 500_000;
        walk.run(wait);
    }
    if walk.dice.percent(80) {
        walk.run_line("release all".into());
        walk.heal_all();
    }
    walk.produce(picked.partition);
    walk.pause();
    // A new leader, which knows the producer only from its log.
    let next = walk.state_of(picked.partition);
    if let Some(next_leader) = next.leader().filter(|next| walk.is_up(*next))
        && walk.dice.percent(40)
    {
        end(walk, next_leader);
        walk.produce(picked.partition);
        let wait = walk.session + 500_000;
        walk.run(wait);
    }
}

/// The producer is idle until its state expires, then continues with its next sequence number.
pub(crate) fn long_silence(walk: &mut Walk) {
    let picked = walk.pick_partition();
    walk.produce(picked.partition);
    short(walk);
    if let Some((leader, _)) = leader_and_follower(walk, &picked)
        && walk.dice.percent(40)
    {
        hand_over(walk, &picked, leader);
    }
    let Some(remembered) = walk.remembered else {
        return walk.pause();
    };
    let silence = remembered + walk.dice.between(0, remembered);
    walk.run(silence);
    for _ in 0..walk.dice.between(1, 2) {
        walk.produce(picked.partition);
        walk.pause();
    }
}
