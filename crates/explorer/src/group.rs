//! A consumer group in a walk.
//!
//! Three members read `t` and `jobs`. They commit whenever a gambit produces, and `__consumer_offsets` mostly has the
//! replicas of `t-0`, so that every fault plan aimed at that partition meets the coordinator too.

use replication::base::coordinator::OFFSETS_TOPIC;
use replication::base::id::{BrokerId, NodeId};
use replication::base::offset::Offset;
use replication::client::consumer::Consumer;
use replication::client::consumer::group::Phase;
use scenario::language::error::StoryError;
use scenario::reading::{partition_name, state};
use simulation::exemption::{has_uncovered_loss, is_exempt};
use simulation::ghost::PartitionGhost;
use simulation::world::World;

use crate::gambit::moves::end;
use crate::gambit::{Gambit, short};
use crate::walk::Walk;

const GROUP: &str = "workers";
pub(crate) const MEMBERS: [&str; 3] = ["w1", "w2", "w3"];

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Protocols {
    Classic,
    Consumer,
    /// The group is upgraded and downgraded as its members come and go.
    Mixed,
}

/// Draws the protocols, and returns the group's part of the `cluster` line.
pub(crate) fn settings(walk: &mut Walk) -> String {
    walk.group = Some(walk.dice.pick(&[Protocols::Classic, Protocols::Consumer, Protocols::Mixed]));
    let session = walk.dice.pick(&[8_000, 45_000]);
    format!(
        " offsets.topic.num.partitions=1 group.consumer.min.session.timeout.ms=8000 group.consumer.session.timeout.ms={session}"
    )
}

pub(crate) fn set_up(walk: &mut Walk) {
    let shared = Vec::from_iter(walk.state_of(0).record.replicas.iter().map(|id| id.0.to_string())).join(",");
    let (replicas, min_isr) = (walk.dice.pick(&[&*shared, &shared, "3,1,2"]), walk.dice.pick(&[1, 2, 2]));
    walk.run_line(format!("topic {OFFSETS_TOPIC} assignment={replicas} min.insync.replicas={min_isr}"));
    walk.run_line("topic jobs assignment=1/2".into());
    for name in MEMBERS {
        let is_classic =
            walk.group == Some(Protocols::Classic) || walk.group == Some(Protocols::Mixed) && name != MEMBERS[0];
        let protocol = match is_classic {
            true => format!("session.timeout.ms={}", walk.dice.pick(&[8_000, 45_000])),
            false => "group.protocol=consumer".into(),
        };
        let (auto_commit, reset) = (walk.dice.percent(50), walk.dice.pick(&["earliest", "latest"]));
        // Long waits and back-offs keep idle members from using up the walk's steps.
        walk.run_line(format!(
            "consumer {name} group.id={GROUP} {protocol} enable.auto.commit={auto_commit} auto.offset.reset={reset} \
             max.poll.interval.ms=20000 default.api.timeout.ms=15000 auto.commit.interval.ms=15000 \
             fetch.max.wait.ms=4000 retry.backoff.ms=500 retry.backoff.max.ms=3000 reconnect.backoff.max.ms=3000"
        ));
        walk.run_line(format!("subscribe t jobs by={name}"));
    }
}

fn state_of(walk: &Walk, name: &str) -> &'static str {
    let cluster = &walk.world().cluster;
    cluster.client_named(name).map_or("down", |id| state(cluster, NodeId::Client(id)))
}

fn consumer<'a>(world: &'a World, name: &str) -> Option<&'a Consumer> {
    world.cluster.consumer(world.cluster.client_named(name)?)
}

fn coordinator(walk: &Walk) -> Option<BrokerId> {
    walk.world().cluster.group_coordinator(GROUP)
}

/// Returns the member whose turn it was.
pub(crate) fn commit(walk: &mut Walk) -> &'static str {
    let (name, mode) = (walk.dice.pick(&MEMBERS), walk.dice.pick(&["sync", "async"]));
    if state_of(walk, name) != "down" {
        walk.run_line(format!("commit by={name} mode={mode}"));
    }
    name
}

pub(crate) fn gambit(walk: &mut Walk) {
    let plans: [Gambit; 4] = [change_member, change_member, failover_after_commit, failover_in_rebalance];
    walk.dice.pick(&plans)(walk);
    if walk.dice.percent(30) {
        revive(walk);
    }
}

fn change_member(walk: &mut Walk) {
    let name = walk.dice.pick(&MEMBERS);
    let line = match (state_of(walk, name), coordinator(walk)) {
        ("down", _) => format!("start {name}"),
        ("paused", _) => format!("resume {name}"),
        (_, Some(broker)) if walk.dice.percent(25) => {
            format!("{} {broker}>{name}:coordinator", walk.dice.pick(&["cut", "hold", "lose", "reset"]))
        }
        _ => {
            let starts = ["crash ", "close ", "pause ", "stop-polling ", "unsubscribe by=", "subscribe t by="];
            walk.dice.pick(&starts).to_string() + name
        }
    };
    walk.run_line(line);
    short(walk);
}

/// The coordinator goes the moment it has answered, perhaps with followers that are behind.
fn failover_after_commit(walk: &mut Walk) {
    let Some(broker) = coordinator(walk) else { return };
    for follower in walk.brokers_that(|_, other| other != broker) {
        if walk.dice.percent(30) {
            walk.run_line(format!("hold {broker}>{follower}:fetch"));
        }
    }
    let name = commit(walk);
    walk.run_to(1_000_000, |_, world| {
        consumer(world, name).and_then(Consumer::group).is_none_or(|group| !group.is_committing())
    });
    end(walk, broker);
    walk.pause();
}

fn failover_in_rebalance(walk: &mut Walk) {
    change_member(walk);
    let state = |world: &World| world.cluster.coordinated_group(GROUP).map(|group| group.membership.state());
    walk.run_to(6_000_000, |walk, ahead| state(ahead) != state(walk.world()));
    if let Some(broker) = coordinator(walk) {
        end(walk, broker);
    }
}

fn revive(walk: &mut Walk) {
    for name in MEMBERS {
        // After a fatal error the application needs a new consumer.
        if consumer(walk.world(), name).and_then(Consumer::group).is_some_and(|group| group.phase == Phase::Failed) {
            walk.run_line(format!("crash {name}"));
        }
        match state_of(walk, name) {
            "down" => walk.run_line(format!("start {name}")),
            "paused" => walk.run_line(format!("resume {name}")),
            _ => {}
        }
        walk.run_line(format!("resume-polling {name}"));
        // A member that was closing may have ended with that call.
        if state_of(walk, name) != "down" {
            walk.run_line(format!("subscribe t jobs by={name}"));
        }
    }
}

/// Forces an election for each of the group's own partitions that is offline.
pub(crate) fn elect_leaders(walk: &mut Walk) {
    let cluster = &walk.world().cluster;
    let own = [(OFFSETS_TOPIC, 0), ("jobs", 0), ("jobs", 1)].map(|(topic, n)| cluster.partition_named(topic, n));
    let offline = own.into_iter().flatten().filter(|id| cluster.acting_leader(*id).is_none());
    for name in Vec::from_iter(offline.map(|id| partition_name(cluster, id))) {
        walk.run_line(format!("elect unclean {name}"));
        walk.run(1_000_000);
    }
}

/// In a healed cluster: every member runs, polls and is subscribed again.
pub(crate) fn repair(walk: &mut Walk) -> Result<(), StoryError> {
    // A log that mixes two histories can give two members the same target, and one waits for ever. New processes have new ids.
    let World { cluster, ghosts, .. } = walk.world();
    let mixes_histories = |ghost: &PartitionGhost| ghost.gaps.logs_may_differ() || ghost.reused_below > Offset::ZERO;
    if cluster.group_partition(GROUP).is_some_and(|log| mixes_histories(&ghosts.partitions[&log])) {
        for name in MEMBERS {
            if state_of(walk, name) != "down" {
                walk.run_line(format!("crash {name}"));
            }
        }
    }
    // Twice: one that was closing, or whose group was lost, only finds out in the first round.
    for _ in 0..2 {
        revive(walk);
        walk.try_line("settle max=5min".into())?;
    }
    Ok(())
}

/// In the end exactly one member reads each partition.
pub(crate) fn verdict(world: &World) -> Option<String> {
    let cluster = &world.cluster;
    cluster.client_named(MEMBERS[0])?;
    let log = cluster.group_partition(GROUP)?;
    if (is_exempt(world, log) || has_uncovered_loss(world, log)) && cluster.acting_leader(log).is_none() {
        return None;
    }
    let read =
        Vec::from_iter(MEMBERS.iter().filter_map(|name| consumer(world, name)).flat_map(|one| one.assigned().keys()));
    let names = cluster.partitions().into_iter().map(|id| partition_name(cluster, id));
    names.filter(|name| name.starts_with("t-") || name.starts_with("jobs-")).find_map(|name| {
        let readers = read.iter().filter(|partition| partition.to_string() == name).count();
        (readers != 1).then(|| format!("{readers} members of {GROUP} read {name}"))
    })
}
