//! Fault plans aimed at transactions.

use simulation::txn;

use super::{end, go_on, recover, session, write};
use crate::gambit::moves::{self, short};
use crate::walk::Walk;

pub(crate) fn gambit(walk: &mut Walk) {
    let plans: [fn(&mut Walk); 5] = [coordinator_fails, coordinator_fails, zombie, late_verification, busy];
    recover(walk, "pay");
    short(walk);
    walk.dice.pick(&plans)(walk);
}

/// The coordinator dies at some point of a commit, with its log or its markers held up.
fn coordinator_fails(walk: &mut Walk) {
    let Some(coordinator) = txn::coordinator(&walk.world().cluster, "pay").filter(|_| write(walk, "pay")) else {
        return;
    };
    short(walk);
    for other in walk.brokers_that(|_, other| other != coordinator) {
        for purpose in ["fetch", "txn-markers"] {
            if walk.dice.percent(40) {
                walk.run_line(format!("hold {coordinator}>{other}:{purpose}"));
            }
        }
    }
    end(walk, "pay");
    let micros = walk.dice.between(200, 4_000);
    walk.run(micros);
    moves::end(walk, coordinator);
    walk.run(walk.session + walk.session / 4);
    go_on(walk);
    walk.pause();
}

/// A second instance starts in the middle of a transaction, and both go on.
fn zombie(walk: &mut Walk) {
    let has_written = write(walk, "pay");
    short(walk);
    recover(walk, "rival");
    walk.run(1_200_000);
    let rival_has_written = write(walk, "rival");
    short(walk);
    for (name, is_open) in [("pay", has_written), ("rival", rival_has_written)] {
        if is_open {
            end(walk, name);
            short(walk);
        }
    }
    if session(walk.world(), "rival").is_some() {
        walk.run_line("crash rival".into());
    }
}

/// A leader's question, or its answer, arrives when the transaction may be over.
fn late_verification(walk: &mut Walk) {
    let ends = txn::coordinator(&walk.world().cluster, "pay").zip(walk.pick_partition().leader());
    let Some((coordinator, leader)) = ends.filter(|(coordinator, leader)| coordinator != leader) else { return };
    let (from, to) = walk.dice.pick(&[(coordinator, leader), (leader, coordinator)]);
    walk.run_line(format!("hold {from}>{to}:txn-verification"));
    for _ in 0..2 {
        write(walk, "pay");
        walk.pause();
    }
    walk.run_line(format!("release {from}>{to}:txn-verification"));
    short(walk);
}

/// Transactions back to back, and now and then a lost answer.
fn busy(walk: &mut Walk) {
    for _ in 0..walk.dice.between(3, 8) {
        if walk.dice.percent(25) {
            let brokers = walk.brokers();
            let broker = walk.dice.pick(&brokers);
            walk.run_line(format!("lose {broker}>pay"));
        }
        go_on(walk);
        short(walk);
    }
}
