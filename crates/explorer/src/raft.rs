//! Fault plans for a controller quorum. They alternate with those for brokers, which go on under whatever these leave broken.
//!
//! Static voters never lose a disk here, and dynamic ones only one at a time: KRaft promises nothing beyond that.

use replication::base::id::{ControllerId, NodeId};
use scenario::reading::state;

use crate::gambit::{Gambit, everyday, one_thing, short};
use crate::walk::Walk;

/// What kind of quorum a seed has.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Kind {
    Static,
    Combined,
    /// Dynamic; c1 leaves the voters and joins them again at any moment.
    Reconfigured,
    /// Dynamic; voters lose their disks and are replaced.
    LosingDisks,
}

/// Draws the quorum, and returns its part of the `cluster` line.
pub(crate) fn settings(walk: &mut Walk, controllers: u64) -> String {
    let kind =
        match walk.dice.pick(&[Kind::Static, Kind::Static, Kind::Combined, Kind::Reconfigured, Kind::LosingDisks]) {
            Kind::Combined if controllers > walk.brokers().len() as u64 => Kind::Static,
            Kind::Reconfigured | Kind::LosingDisks if controllers < 3 => Kind::Static,
            kind => kind,
        };
    walk.quorum = Some(kind);
    walk.lossy &= kind != Kind::Combined;
    let mode = match kind {
        Kind::Static => "",
        Kind::Combined => " process.roles=broker,controller",
        Kind::Reconfigured | Kind::LosingDisks => " kraft.version=1",
    };
    // Without NoOp records logs are more often equally long, so that more voters can win.
    let (idle, linger) = (walk.dice.pick(&[500, 5_000, 0]), walk.dice.pick(&[25, 25, 0]));
    format!(
        " controllers={controllers}{mode} metadata.max.idle.interval.ms={idle} controller.quorum.append.linger.ms={linger}"
    )
}

pub(crate) fn gambit(walk: &mut Walk) {
    let plans: [Gambit; 7] =
        [leaders_in_a_row, uncommitted_tail, split_vote, lagging_voter, all_down, bad_link, change_voters];
    walk.dice.pick(&plans)(walk);
    if walk.dice.percent(70) {
        revive(walk);
    }
}

/// Starts or resumes every controller, and mends its disk.
pub(crate) fn revive(walk: &mut Walk) {
    for id in all(walk) {
        match state_of(walk, id) {
            "down" => walk.run_line(format!("start {id}")),
            "paused" => walk.run_line(format!("resume {id}")),
            _ => {}
        }
        if walk.world().cluster.slot(NodeId::Controller(id)).is_some_and(|slot| slot.slow_disk.0 > 0) {
            walk.run_line(format!("slow-disk {id} by=0ms"));
        }
    }
}

fn all(walk: &Walk) -> Vec<ControllerId> {
    walk.world().cluster.controllers().collect()
}

fn any(walk: &mut Walk) -> ControllerId {
    walk.dice.pick(&all(walk))
}

fn leader(walk: &Walk) -> ControllerId {
    walk.world().cluster.deciding_controller().expect("a cluster has a controller")
}

fn state_of(walk: &Walk, id: ControllerId) -> &'static str {
    state(&walk.world().cluster, NodeId::Controller(id))
}

fn take_out(walk: &mut Walk, id: ControllerId) {
    // On a combined node a power loss would take records from the broker.
    let hard = if walk.quorum == Some(Kind::Combined) { "crash" } else { "power-loss" };
    let way = walk.dice.pick(&["crash", hard, "stop", "pause", "isolate"]);
    if state_of(walk, id) == "running" {
        walk.run_line(format!("{way} {id}"));
    }
}

fn write_metadata(walk: &mut Walk) {
    let bytes = walk.dice.between(100_000, 999_999);
    walk.run_line(format!("config topic t max.message.bytes={bytes}"));
    short(walk);
}

/// Stops at the very step in which somebody wins.
fn await_election(walk: &mut Walk) {
    let elections = |world: &simulation::world::World| world.cluster.quorum.as_ref().map(|quorum| quorum.leaders.len());
    walk.run_to(6_000_000, |walk, ahead| elections(ahead) > elections(walk.world()));
}

/// Each new leader goes before it has committed anything, or just after.
fn leaders_in_a_row(walk: &mut Walk) {
    for _ in 0..walk.dice.between(1, 3) {
        revive(walk);
        take_out(walk, leader(walk));
        await_election(walk);
        if walk.dice.percent(50) {
            write_metadata(walk);
        }
    }
    everyday(walk);
}

/// The leader still hears the brokers and decides for them, but reaches no other voter.
fn uncommitted_tail(walk: &mut Walk) {
    let old = leader(walk);
    for other in all(walk).into_iter().filter(|other| *other != old) {
        let way = walk.dice.pick(&["cut", "hold"]);
        walk.run_line(format!("{way} {old}-{other}"));
    }
    write_metadata(walk);
    one_thing(walk);
    await_election(walk);
    walk.run_line(format!("heal {old}"));
    walk.run_line(format!("release {old}"));
    everyday(walk);
}

/// Slow links make the survivors stand at the same time.
fn split_vote(walk: &mut Walk) {
    let by = walk.dice.pick(&[20, 100, 400]);
    for pair in all(walk).windows(2) {
        walk.run_line(format!("slow {}-{} by={by}ms", pair[0], pair[1]));
    }
    take_out(walk, leader(walk));
    await_election(walk);
    short(walk);
}

/// A voter misses records, and returns just as the leader goes.
fn lagging_voter(walk: &mut Walk) {
    let late = any(walk);
    take_out(walk, late);
    write_metadata(walk);
    walk.pause();
    revive(walk);
    take_out(walk, leader(walk));
    walk.run_line(format!("heal {late}"));
    await_election(walk);
}

fn all_down(walk: &mut Walk) {
    write_metadata(walk);
    for id in all(walk) {
        take_out(walk, id);
        short(walk);
    }
    one_thing(walk);
    walk.heal_all();
    revive(walk);
}

fn bad_link(walk: &mut Walk) {
    let (from, to) = (any(walk), any(walk));
    let (fault, way) = (walk.dice.pick(&["cut", "hold", "reset", "lose"]), walk.dice.pick(&["-", ">"]));
    walk.run_line(if from == to { format!("slow-disk {from} by=300ms") } else { format!("{fault} {from}{way}{to}") });
    everyday(walk);
}

fn change_voters(walk: &mut Walk) {
    let cluster = &walk.world().cluster;
    let voters = cluster.voter_keys();
    let missing = cluster.controllers().find(|id| !cluster.voters().contains(id));
    let diskless = voters.iter().find(|voter| !cluster.has_its_disk(voter));
    let all_agree = cluster
        .controllers()
        .all(|id| cluster.raft_disk(NodeId::Controller(id)).is_some_and(|stored| **stored.voters() == *voters));
    let line = match (walk.quorum, missing, diskless) {
        (_, Some(id), _) => format!("add-voter {id}"),
        (_, _, Some(voter)) => format!("remove-voter {}", voter.id),
        (Some(Kind::Reconfigured), ..) => "remove-voter c1".into(),
        (Some(Kind::LosingDisks), ..) if all_agree => format!("lose-disk {}", any(walk)),
        _ => return leaders_in_a_row(walk),
    };
    walk.run_line(line);
    // Half of the time the leader goes in the middle of the change.
    let micros = walk.dice.between(500, 3_000);
    walk.run(micros);
    if walk.dice.percent(50) {
        take_out(walk, leader(walk));
    }
    everyday(walk);
}
