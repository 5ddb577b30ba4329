//! Fault plans: short sequences of faults aimed at the places where replication could go wrong. Each one picks its
//! victims and its timing at random, and may leave its faults in place for the next.

mod capacity;
mod election;
mod group;
mod isr;
mod operator;
mod producer;
mod quorum;
mod txn;

use self::election::{all_replicas_down, diverging_logs, isolated_leader, late_metadata, old_epochs, successor_fails};
use self::isr::{lagging_follower, restart_during_proposal};
use self::operator::{deletion, move_away_and_back, reassignment};
use self::producer::{idle_producer, lost_response};
use crate::actions::{FaultPlan, heal_and_wait, produce_and_wait, single_fault};
use crate::run::FuzzRun;

/// The plans that any run can use. `FuzzRun::weights` has one weight for each, in this order.
pub(crate) static FAULT_PLANS: [FaultPlan; 16] = [
    produce_and_wait,
    single_fault,
    lagging_follower,
    late_metadata,
    successor_fails,
    restart_during_proposal,
    all_replicas_down,
    diverging_logs,
    isolated_leader,
    old_epochs,
    lost_response,
    idle_producer,
    reassignment,
    deletion,
    move_away_and_back,
    controller_outage,
];

/// Runs the next fault plan, sometimes after plans for the run's optional features. `chance` takes a percentage.
pub(crate) fn run_fault_plan(run: &mut FuzzRun) {
    if run.group.is_some() && run.random.chance(60) {
        group::run_fault_plan(run);
    }
    if run.transactions.is_some() && run.random.chance(40) {
        txn::run_fault_plan(run);
    }
    if run.quorum.is_some() && run.random.chance(50) {
        quorum::run_fault_plan(run);
    }
    if run.capacity && run.random.chance(60) {
        capacity::run_fault_plan(run);
    }
    if run.storage && run.random.chance(60) {
        crate::storage::run_fault_plan(run);
    }
    // The plans address this controller: the only one, or the latest leader of the quorum.
    run.controller = run.world().cluster.deciding_controller().unwrap_or(run.controller);
    // About one plan in eight ignores the seed's weights, so that every plan can occur.
    let plan_index = if run.random.chance(12) || run.weights.iter().sum::<u64>() == 0 {
        run.random.between(0, FAULT_PLANS.len() as u64 - 1) as usize
    } else {
        let weights = run.weights.clone();
        run.random.weighted_index(&weights)
    };
    FAULT_PLANS[plan_index](run);
    if run.random.chance(55) {
        heal_and_wait(run);
    }
}

/// Takes the controller down while records are produced and another fault occurs. With a quorum, runs one of the
/// quorum's plans instead.
fn controller_outage(run: &mut FuzzRun) {
    if run.quorum.is_some() {
        return quorum::run_fault_plan(run);
    }
    let way = run.random.pick(&["crash", "stop"]);
    run.execute(format!("{way} c1"));
    produce_and_wait(run);
    single_fault(run);
    run.execute("start c1".into());
    run.wait_random();
}
