//! Tries a suggestion on a clone of the run, and has the goals that it can be asked to reach there.

use replication::base::error_code::ErrorCode;
use replication::base::id::{BrokerId, NodeId, RecordId, TopicPartition};
use replication::log::metadata_record::PartitionRegistration;
use scenario::session::Session;
use scenario::session::loader::SessionLoader;
use simulation::act::{Operation, StepInput};
use simulation::ground_truth::BatchTruth;
use simulation::ledger::{Fate, Ledger};
use simulation::world::World;

use super::run::{self, Run};

/// A trial gives up after this much model time (µs). A follower that lags leaves the ISR within 45 s, but
/// that starts again if the leader changes.
const TRIAL_MICROS: u64 = 100_000_000;
/// A trial also gives up after this many steps.
const TRIAL_STEPS: usize = 10_000;

/// The world right after lines that are run now. `None` if they are not possible.
pub fn world_after(session: &Session, lines: &str) -> Option<World> {
    let session = session.start_act(session.history().position(), lines).and_then(SessionLoader::finish).ok()?;
    Some(session.history().world().clone())
}

pub fn reaches_goal(world: World, goal: &dyn Fn(&World) -> bool) -> bool {
    first_state(world, goal).is_some()
}

/// Runs a clone until it reaches the goal. `None` if it reaches a limit first.
pub fn first_state(mut world: World, goal: &dyn Fn(&World) -> bool) -> Option<World> {
    let until = world.cluster.now.0 + TRIAL_MICROS;
    for _ in 0..TRIAL_STEPS {
        if world.cluster.next_due_at().is_none_or(|due| due.0 > until) {
            break;
        }
        world.act(&StepInput::Due);
        if goal(&world) {
            return Some(world);
        }
    }
    None
}

/// Whether the batch is lost under the next leader, if this one crashes now. `None` if no other broker takes over.
pub fn crash_loses(session: &Session, leader: BrokerId, batch: &BatchTruth) -> Option<bool> {
    is_lost_in_failover(session, after_crash(session.history().world(), leader), leader, batch)
}

/// Like `crash_loses`, if the leader is isolated now. That also stops the responses that it has on the wire.
pub fn isolation_loses(session: &Session, leader: BrokerId, batch: &BatchTruth) -> Option<bool> {
    is_lost_in_failover(session, world_after(session, &format!("isolate {leader}"))?, leader, batch)
}

fn is_lost_in_failover(session: &Session, world: World, leader: BrokerId, batch: &BatchTruth) -> Option<bool> {
    let id = batch.partition?;
    let world = first_state(world, &|world| world.cluster.acting_leader(id).is_some_and(|(next, _)| next != leader))?;
    Some(Ledger::new(&world, session.history().track()).fate(batch) == Fate::Lost)
}

fn after_crash(world: &World, broker: BrokerId) -> World {
    let mut world = world.clone();
    world.act(&StepInput::Operate(Operation::Crash(NodeId::Broker(broker))));
    world
}

/// One state of the clone.
pub struct Trial<'a> {
    /// As it was before the press.
    run: &'a Run<'a>,
    world: &'a World,
    /// The record that the goals are about.
    record: Option<RecordId>,
}

impl Trial<'_> {
    /// Whether the lines lead to the goal. Without a `record`, the goal is about the first that they send.
    pub(super) fn reaches(run: &Run<'_>, lines: &str, record: Option<RecordId>, goal: fn(&Trial<'_>) -> bool) -> bool {
        let Some(world) = world_after(run.session, lines) else { return false };
        let record = record.or_else(|| run.first_sent_in(&world));
        reaches_goal(world, &|world| goal(&Trial { run, world, record }))
    }

    fn batch(&self) -> Option<BatchTruth> {
        Some(self.world.truth.record(self.record?)?.1?.into_owned())
    }

    fn ledger(&self) -> Ledger<'_> {
        Ledger::new(self.world, self.run.session.history().track())
    }

    fn partitions(&self) -> impl Iterator<Item = (TopicPartition, &PartitionRegistration)> {
        self.run.partitions.iter().filter_map(|id| Some((*id, self.world.cluster.registration(*id)?)))
    }

    pub fn is_committed(&self) -> bool {
        self.batch().is_some_and(|batch| batch.committed.is_some())
    }

    pub fn is_acknowledged(&self) -> bool {
        self.batch().is_some_and(|batch| run::is_acknowledged(&batch))
    }

    pub fn is_rejected(&self) -> bool {
        self.batch().and_then(|batch| batch.error_response).is_some_and(|it| it.error == ErrorCode::NotEnoughReplicas)
    }

    pub fn is_saved_by_retry(&self) -> bool {
        self.batch().is_some_and(|batch| run::is_saved_by_retry(&batch))
    }

    pub fn is_lost(&self) -> bool {
        self.batch().is_some_and(|batch| {
            let has_leader = batch.partition.is_some_and(|id| self.world.cluster.acting_leader(id).is_some());
            has_leader && self.ledger().fate(&batch) == Fate::Lost
        })
    }

    /// Whether the record has not left its leader, and crashing that now leads to another goal. A send that only sets
    /// up a crash needs this check, or it would be offered again and again when the crash can't reach its goal.
    pub fn crash_of_only_holder_leads_to(&self, goal: fn(&Trial<'_>) -> bool) -> bool {
        let uncommitted = self.batch().filter(|batch| batch.committed.is_none());
        uncommitted.and_then(|batch| run::stuck_at(&self.ledger(), &batch)).is_some_and(|leader| {
            reaches_goal(after_crash(self.world, leader), &|world| goal(&Trial { world, ..*self }))
        })
    }

    pub fn can_be_lost_now(&self) -> bool {
        self.is_acknowledged() && self.crash_of_only_holder_leads_to(|later| later.is_lost())
    }

    pub fn are_all_in_sync(&self) -> bool {
        self.partitions().all(|(_, it)| it.isr.len() == it.replicas.len())
    }

    pub fn is_under_min_isr(&self) -> bool {
        let leading = |id, it: &PartitionRegistration| self.world.cluster.leading(it.leader?, id);
        self.partitions().any(|(id, it)| leading(id, it).is_some_and(|leading| leading.under_min_isr))
    }

    /// Whether every partition has a working leader, and some have another than before.
    pub fn has_failed_over(&self) -> bool {
        let leader_before = |id| self.run.cluster().registration(id).and_then(|it| it.leader);
        self.partitions().any(|(id, it)| it.leader != leader_before(id))
            && self.partitions().all(|(id, _)| self.world.cluster.acting_leader(id).is_some())
    }

    pub fn has_restored_preferred_leader(&self) -> bool {
        let leader = |id| self.world.cluster.acting_leader(id).map(|(leader, _)| leader);
        self.run.displaced().iter().any(|(id, preferred)| leader(*id) == Some(*preferred))
    }
}
