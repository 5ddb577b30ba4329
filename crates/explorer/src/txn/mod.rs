//! Transactions in a walk.
//!
//! Three applications write to the topics `t` and `u`; two of them share a `transactional.id`. They move on whenever a
//! gambit produces, so every fault plan meets transactions. In some walks they also copy a topic exactly once.

mod copy;
mod gambit;

use replication::base::id::NodeId;
use replication::client::producer::txn::{SessionState, TxnSession};
use replication::message::txn::TxnCall;
use simulation::exemption::was_ever_exempt;
use simulation::invariant::coordinator_has_forgotten;
use simulation::txn;
use simulation::world::World;

pub(crate) use self::copy::APPLICATIONS;
pub(crate) use self::gambit::gambit;
use crate::walk::Walk;

/// Name and `transactional.id`.
const PRODUCERS: [(&str, &str); 3] = [("pay", "pay"), ("ship", "ship"), ("rival", "pay")];
const LONGEST_TIMEOUT_MS: u64 = 20_000;
const CHECK_INTERVAL_MS: u64 = 3_000;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Kind {
    Writing,
    Copying,
}

/// Draws the kind of the walk, and adds what it needs to the settings of the cluster line.
pub(crate) fn add_settings(walk: &mut Walk, settings: &mut String) {
    walk.transactions = Some(walk.dice.pick(&[Kind::Writing, Kind::Writing, Kind::Copying]));
    *settings +=
        &format!(" transaction.version={} transaction.state.log.num.partitions=1", walk.dice.pick(&[2, 2, 2, 1]));
    *settings += &format!(" transaction.abort.timed.out.transaction.cleanup.interval.ms={CHECK_INTERVAL_MS}");
    if !settings.contains("offsets.topic.num.partitions") {
        *settings += " offsets.topic.num.partitions=1";
    }
}

pub(crate) fn set_up(walk: &mut Walk) {
    for topic in ["__transaction_state", "u"] {
        let replicas = walk.dice.pick(&["1,2,3", "2,3,1", "3,1,2", "3,2,1"]);
        walk.run_line(format!("topic {topic} assignment={replicas} min.insync.replicas=2"));
    }
    for (name, id) in PRODUCERS {
        let timeout = walk.dice.pick(&[4_000, LONGEST_TIMEOUT_MS, LONGEST_TIMEOUT_MS]);
        let (patience, batch) = (walk.dice.pick(&[3_000, 20_000]), walk.dice.pick(&[1, 16_384]));
        walk.run_line(format!(
            "producer {name} transactional.id={id} transaction.timeout.ms={timeout} max.block.ms={patience} \
             delivery.timeout.ms={patience} request.timeout.ms=2000 retry.backoff.ms=500 batch.size={batch}"
        ));
    }
    walk.run_line("crash rival".into());
    walk.run_line("config consumer reader isolation.level=read_committed".into());
    if walk.transactions == Some(Kind::Copying) {
        copy::set_up(walk);
    }
}

fn session<'a>(world: &'a World, name: &str) -> Option<&'a TxnSession> {
    txn::session(&world.cluster, world.cluster.client_named(name)?)
}

/// One application takes its next steps.
pub(crate) fn go_on(walk: &mut Walk) {
    let name = walk.dice.pick(&["pay", "ship"]);
    if write(walk, name) && walk.dice.percent(50) {
        end(walk, name);
    }
}

/// Deals with errors as Kafka's documentation asks. Returns the state if the application is free to go on.
fn recover(walk: &mut Walk, name: &str) -> Option<SessionState> {
    let Some(session) = session(walk.world(), name) else {
        walk.run_line(format!("start {name}"));
        return None;
    };
    let line = match (session.to_repeat(), session.state) {
        _ if session.is_busy() => return None,
        (_, SessionState::FatalError(_)) => "crash",
        // With version 1, a batch that expires during an abort leaves the producer like this for good.
        (None, SessionState::Initializing) => "crash",
        (Some(TxnCall::Init), _) => "transaction init",
        (Some(TxnCall::Commit), _) => "transaction commit",
        (Some(_), _) | (None, SessionState::AbortableError(_)) => "transaction abort",
        (None, state) => return Some(state),
    };
    walk.run_line(format!("{line} {name}"));
    recover(walk, name)
}

/// Sends records in a transaction, if the application can.
fn write(walk: &mut Walk, name: &str) -> bool {
    let Some(state) = recover(walk, name) else { return false };
    if state == SessionState::Ready && !(walk.transactions == Some(Kind::Copying) && copy::begin(walk, name)) {
        walk.run_line(format!("transaction begin {name}"));
    }
    let (partition, count) = (walk.pick_partition().partition, walk.dice.between(1, 2));
    walk.run_line(format!("produce t x count={count} partition={partition} from={name}"));
    if walk.dice.percent(60) {
        walk.run_line(format!("produce u x from={name}"));
    }
    true
}

fn end(walk: &mut Walk, name: &str) {
    let result = walk.dice.pick(&["commit", "commit", "abort"]);
    walk.run_line(format!("transaction {result} {name}"));
}

/// The applications vanish, whatever they were doing.
pub(crate) fn abandon(walk: &mut Walk) {
    for (name, _) in PRODUCERS {
        let cluster = &walk.world().cluster;
        if cluster.client_named(name).is_some_and(|id| cluster.node(NodeId::Client(id)).is_some()) {
            walk.run_line(format!("crash {name}"));
        }
    }
}

/// A broker that came back on a new disk is elected only by the next preferred-leader check.
pub(crate) fn await_leaders(walk: &mut Walk) {
    walk.run_to(300_000_000, |_, world| {
        world.cluster.metadata().is_some_and(|image| image.partitions.values().all(|record| record.leader.is_some()))
    });
}

/// Gives the coordinator of a healed cluster the time to abort what was abandoned.
pub(crate) fn await_timeouts(walk: &mut Walk) {
    if txn::list(&walk.world().cluster).iter().any(|known| known.metadata.deadline().is_some()) {
        walk.run((LONGEST_TIMEOUT_MS + 2 * CHECK_INTERVAL_MS) * 1_000);
    }
}

/// A transaction that hangs in `__consumer_offsets` keeps its offsets pending, and a new member gets
/// UNSTABLE_OFFSET_COMMIT until an operator aborts it (OffsetMetadataManager.fetchOffsets). Only a loss excuses that.
pub(crate) fn abort_hanging_offsets(walk: &mut Walk) {
    let holder_after_loss = |world: &World| {
        let cluster = &world.cluster;
        let offsets = cluster.partition_named("__consumer_offsets", 0)?;
        let has_lost =
            was_ever_exempt(world, offsets) || coordinator_has_forgotten(world, txn::state_partition(cluster, "pay")?);
        txn::holder(cluster, cluster.acting_leader(offsets)?.0, offsets).filter(|_| has_lost)
    };
    let mut previous = None;
    while let Some(holder) = holder_after_loss(walk.world()).filter(|holder| previous.as_ref() != Some(holder)) {
        if holder.hold == txn::Hold::Hanging {
            walk.run_line(format!(
                "kafka-transactions abort __consumer_offsets-0 start-offset={}",
                holder.first_offset.0
            ));
        }
        // One that times out by itself may hide another that hangs.
        walk.run((LONGEST_TIMEOUT_MS + 2 * CHECK_INTERVAL_MS) * 1_000);
        previous = Some(holder);
    }
}

/// Every transaction has ended and every record was copied once, unless a partition that it depends on has lost records.
pub(crate) fn verdict(world: &World) -> Option<String> {
    let cluster = &world.cluster;
    let is_intact = |id| !was_ever_exempt(world, id) && cluster.acting_leader(id).is_some();
    let state = txn::state_partition(cluster, "pay")?;
    if coordinator_has_forgotten(world, state) || !is_intact(state) {
        return None;
    }
    let unfinished = txn::list(cluster).into_iter().find(|known| {
        let partitions = &known.metadata.partitions;
        !partitions.is_empty() && partitions.iter().copied().all(is_intact)
    });
    if let Some(known) = unfinished {
        return Some(format!("the transaction of {} stays {}", known.transactional_id, known.metadata.state.name()));
    }
    // A marker that waits for one partition may be owed to the others too.
    let have_all_ended = txn::list(cluster).iter().all(|known| known.metadata.partitions.is_empty());
    let of_copy = ["source", "sink", "__consumer_offsets"].map(|topic| cluster.partition_named(topic, 0));
    copy::verdict(cluster).filter(|_| have_all_ended && of_copy.into_iter().flatten().all(is_intact))
}
