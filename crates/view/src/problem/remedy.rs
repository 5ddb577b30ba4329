//! Finds what ends a problem, by trying it on clones of the world: waiting, or undoing as few faults as possible.
//!
//! A fix is rejected if more records are lost with it than without it.

use std::cell::OnceCell;

use replication::base::time::{Micros, SimTime};
use scenario::session::Session;
use scenario::session::loader::SessionLoader;
use simulation::act::Act;
use simulation::ledger::{Fate, Ledger};
use simulation::world::World;

use super::fault::{Fault, Faults};
use super::{Problem, ProblemKind, open_problems};
use crate::board::tally::TallyIndex;

/// How long a trial runs: past the end of a broker's session, and the election or the catching up after it.
pub const HORIZON: Micros = Micros(15_000_000);
const MAX_STEPS: usize = 20_000;
/// How often a trial looks whether the problem is over, and how long that must last.
const CHECK_INTERVAL: Micros = Micros(200_000);
const LASTING: Micros = Micros(1_000_000);
/// Ways that end the problem within this time of each other are equally quick.
const TOLERANCE: Micros = Micros(2_000_000);

#[derive(Clone, PartialEq, Debug)]
pub enum Remedy {
    /// It ends by itself after this time, and no fix is much quicker.
    Wait(Micros),
    Undo {
        faults: Vec<Fault>,
        lines: String,
        /// When it would end by itself, if that is within the horizon.
        or_wait: Option<Micros>,
    },
    /// Undoing these faults ends it, but loses records.
    OnlyWithLoss(Vec<Fault>),
    /// Partitions stay without a leader when these faults, which may be none, are undone. An unclean election then ends it.
    UncleanElection(Vec<Fault>),
    /// Neither waiting nor undoing faults ends it within the horizon.
    Unknown,
}

struct Outcome {
    /// When the problem was over.
    after: Option<Micros>,
    lost: u32,
}

struct Trials<'a> {
    session: &'a Session,
    faults: &'a Faults,
    problem: &'a Problem,
    /// Made at the present position, and so valid in every future.
    index: TallyIndex,
    lost_now: u32,
    waiting: OnceCell<Outcome>,
}

/// What ends an open problem at the session's position.
pub fn find(session: &Session, faults: &Faults, problem: &Problem) -> Remedy {
    use ProblemKind::*;
    let mut index = TallyIndex::default();
    let lost_now = lost_records(session, session.history().world(), &mut index);
    let trials = Trials { session, faults, problem, index, lost_now, waiting: OnceCell::new() };
    let outlasts_its_causes =
        matches!(problem.kind, Offline | NoController | DeadLeader | DeadFollower | Stalled | Rejected);
    let by_itself = (outlasts_its_causes || problem.causes.is_empty()).then(|| trials.waiting().after).flatten();
    if let Some(after) = by_itself.filter(|after| *after <= TOLERANCE) {
        return Remedy::Wait(after);
    }
    let is_worth_it = |after: Micros| by_itself.is_none_or(|by_itself| after + TOLERANCE < by_itself);
    // First its own causes, then all faults, and then each cause alone, in case that another one does harm.
    let mut everything = problem.causes.clone();
    everything.extend(faults.all.iter().filter(|fault| !problem.causes.contains(fault)).cloned());
    let mut candidates = vec![problem.causes.clone(), everything.clone()];
    candidates.dedup();
    let (mut index, mut with_loss) = (0, None);
    while let Some(candidate) = candidates.get(index).cloned() {
        index += 1;
        let limit = by_itself.unwrap_or(HORIZON);
        let Some(outcome) = trials.undoing(&candidate, limit) else { continue };
        let Some(after) = outcome.after.filter(|after| is_worth_it(*after)) else { continue };
        if !trials.does_harm(&outcome) {
            let faults = trials.fewest(candidate, after, &is_worth_it);
            return Remedy::Undo { lines: trials.lines(&faults), faults, or_wait: by_itself };
        }
        if with_loss.is_none() && candidate.len() > 1 {
            candidates.extend(problem.causes.iter().map(|cause| vec![cause.clone()]));
        }
        with_loss.get_or_insert(candidate);
    }
    let found = by_itself.map(Remedy::Wait).or(with_loss.map(Remedy::OnlyWithLoss));
    found
        .or_else(|| trials.electing(&everything).map(|_| Remedy::UncleanElection(everything)))
        .unwrap_or(Remedy::Unknown)
}

impl Trials<'_> {
    fn lines(&self, faults: &[Fault]) -> String {
        self.faults.undo(self.session.history().world(), faults)
    }

    fn waiting(&self) -> &Outcome {
        self.waiting.get_or_init(|| self.run(self.session.history().world().clone(), HORIZON))
    }

    /// `None` if there is nothing to undo, or the lines are not possible now.
    fn undoing(&self, faults: &[Fault], limit: Micros) -> Option<Outcome> {
        faults.first()?;
        Some(self.run(after(self.session, &self.lines(faults))?.history().world().clone(), limit))
    }

    /// When the problem is over after an unclean election. `None` unless undoing the faults leaves partitions offline.
    fn electing(&self, faults: &[Fault]) -> Option<Micros> {
        let partitions = &self.problem.partitions;
        partitions.iter().find(|id| self.session.history().world().cluster.acting_leader(**id).is_none())?;
        let repaired = after(self.session, format!("{}\nrun {}us", self.lines(faults), HORIZON.0).trim_start())?;
        let cluster = &repaired.history().world().cluster;
        partitions.iter().find(|id| cluster.registration(**id).is_some_and(|record| record.leader.is_none()))?;
        self.run(after(&repaired, "elect unclean")?.history().world().clone(), HORIZON).after
    }

    fn does_harm(&self, outcome: &Outcome) -> bool {
        outcome.lost > self.lost_now && outcome.lost > self.waiting().lost
    }

    /// Leaves out each fault without which the problem ends about as quickly, beginning with the last.
    fn fewest(&self, mut faults: Vec<Fault>, after: Micros, is_worth_it: &dyn Fn(Micros) -> bool) -> Vec<Fault> {
        for index in (0..faults.len()).rev() {
            let mut fewer = faults.clone();
            fewer.remove(index);
            let outcome = self.undoing(&fewer, after + TOLERANCE);
            if outcome.is_some_and(|outcome| outcome.after.is_some_and(is_worth_it) && !self.does_harm(&outcome)) {
                faults = fewer;
            }
        }
        faults
    }

    /// Runs a clone until the problem is over for good, or has not ended within `limit`.
    fn run(&self, mut world: World, limit: Micros) -> Outcome {
        let (start, mut steps) = (world.cluster.now, 0);
        let (mut time, mut over_at): (SimTime, Option<SimTime>) = (start, None);
        while over_at.map_or(time.since(start) < limit, |at| time.since(at) < LASTING) && steps < MAX_STEPS {
            let failures = world.truth.causes.failed_sends.len();
            time = time + CHECK_INTERVAL;
            while world.cluster.next_due_at().is_some_and(|due| due <= time) && steps < MAX_STEPS {
                world.act(&Act::Due);
                steps += 1;
            }
            let is_over = self.is_over(&world);
            // A wait also ends when its producer gives up, which is no remedy unless later records get through.
            let has_given_up = self.problem.kind.is_wait() && world.truth.causes.failed_sends.len() > failures;
            if is_over && over_at.is_none() && has_given_up && !self.has_committed_more(&world) {
                break;
            }
            over_at = is_over.then(|| over_at.unwrap_or(time));
        }
        Outcome {
            after: over_at.map(|at| at.since(start)),
            lost: lost_records(self.session, &world, &mut self.index.clone()),
        }
    }

    /// Whether the high watermark of each of the problem's partitions has advanced in a trial.
    fn has_committed_more(&self, world: &World) -> bool {
        let high_watermark = |world: &World, id| Some(world.cluster.acting_leader(id)?.1.high_watermark);
        let (before, partitions) = (self.session.history().world(), &self.problem.partitions);
        !partitions.is_empty() && partitions.iter().all(|id| high_watermark(world, *id) > high_watermark(before, *id))
    }

    /// A problem is not over if it has only turned into a worse one.
    fn is_over(&self, world: &World) -> bool {
        use ProblemKind::*;
        let problem = self.problem;
        let shares_partition = |other: &Problem| other.partitions.iter().any(|id| problem.partitions.contains(id));
        let continues = |other: &Problem| match problem.kind {
            Rejected | Stalled => {
                let is_elsewhere =
                    !problem.partitions.is_empty() && !other.partitions.is_empty() && !shares_partition(other);
                other.kind.is_wait() && problem.processes.contains(&other.processes[0]) && !is_elsewhere
            }
            Offline | DeadLeader => matches!(other.kind, Offline | DeadLeader) && shares_partition(other),
            UnderMinIsr | DeadFollower | Blocked | UnderReplicated => {
                let is_as_bad = other.kind == problem.kind || matches!(other.kind, Offline | UnderMinIsr);
                is_as_bad && shares_partition(other)
            }
            Halted | Fault => {
                other.kind == problem.kind && problem.causes.iter().any(|it| it.lives_on_in(&other.causes[0]))
            }
            _ => other.kind == problem.kind,
        };
        // A write that was stalled is done only when it has its result, also if it has not waited long yet.
        let has_result =
            |id| world.truth.record(id).is_some_and(|(_, batch)| batch.is_some_and(|it| it.result.is_some()));
        let has_leader =
            |id: &_| !matches!(problem.kind, Offline | DeadLeader) || world.cluster.acting_leader(*id).is_some();
        problem.wait().is_none_or(|wait| has_result(wait.oldest))
            && problem.partitions.iter().all(has_leader)
            && !open_problems(world, &Faults::in_force(world, &self.faults.baseline)).iter().any(continues)
    }
}

/// A copy of the run after these lines. `None` if they are not possible.
fn after(session: &Session, lines: &str) -> Option<Session> {
    session.start_act(session.history().position(), lines).and_then(SessionLoader::finish).ok()
}

fn lost_records(session: &Session, world: &World, index: &mut TallyIndex) -> u32 {
    let spans = index.lost_and_waiting(&Ledger::new(world, session.history().track()));
    spans.iter().filter(|span| span.fate == Fate::Lost).flat_map(|span| &span.batches).map(|(_, records)| records).sum()
}
