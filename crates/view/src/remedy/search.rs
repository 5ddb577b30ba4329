//! Searches for the remedy that loses the fewest records, and stops at the first that loses none.
//!
//! A candidate is first watched for a few seconds. Only if it reaches the goal, and does better than all before it, is it
//! trimmed to the steps that it needs and then judged, which takes six more minutes of model time.

use replication::base::id::{BrokerId, NodeId};
use replication::base::time::{Micros, SimTime};
use scenario::facts::state;
use scenario::remedy::{Budget, Failure, Trial, Verdict, count, last_election_check, longest_log_recovery};
use scenario::session::Session;
use simulation::cluster::End;
use simulation::world::World;

use super::goal::{Goal, Recovery};
use super::rescue::Rescue;
use super::step::{Step, lines};
use super::{Loss, Plan, Remedy, Waiting};
use crate::problem::delay::{Delay, reassignments_on};
use crate::problem::fault::{Fault, Faults};
use crate::problem::{ProblemKind, add_new};
use crate::steady::is_sending;

const BUDGET: u64 = 2_000_000;
/// Past the end of a broker's session, and the election or the catching up after it.
const BRIEFLY: Micros = Micros(15_000_000);
/// Past a request's timeout, and the removal of a lagging follower from the ISR.
const PATIENTLY: Micros = Micros(60_000_000);
/// Past the controller's periodic elections.
const AT_LENGTH: Micros = Micros(360_000_000);
/// How often a trial checks its goal, and for how long that must hold.
const CHECK_INTERVAL: Micros = Micros(500_000);
const LASTING: Micros = Micros(1_000_000);
/// Remedies that reach the goal within this time of each other are equally quick.
const TOLERANCE: Micros = Micros(2_000_000);
/// A throttled reassignment gets one part in this many of the saturated resource.
const THROTTLE_DIVISOR: u64 = 10;

/// Steps that have reached the goal in a trial.
#[derive(Clone)]
struct Attempt<'a> {
    steps: Vec<Step>,
    trial: Trial<'a>,
    reached_at: SimTime,
    /// So far.
    lost: u32,
}

struct Judged {
    steps: Vec<Step>,
    reached_at: SimTime,
    how: Option<Recovery>,
    verdict: Verdict,
}

impl Judged {
    fn loss(&self) -> Loss {
        Loss { records: self.verdict.lost_count(), anyway: count(&self.verdict.lost_anyway) }
    }
}

struct Search<'a> {
    session: &'a Session,
    faults: &'a Faults,
    goal: &'a Goal,
    budget: Budget,
    /// The candidates that need no second trial, because they were judged or have failed within this limit.
    tried: Vec<(Vec<Step>, Micros)>,
    waiting: Option<Judged>,
    best: Option<Judged>,
}

/// The remedy at the session's position. `None` if the search runs out of budget.
pub(super) async fn find(session: &Session, faults: &Faults, goal: &Goal) -> Option<Remedy> {
    let mut search =
        Search { session, faults, goal, budget: Budget(BUDGET), tried: Vec::new(), waiting: None, best: None };
    search.run().await.ok()?;
    search.result().await.ok()
}

impl<'a> Search<'a> {
    fn world(&self) -> &'a World {
        self.session.history().world()
    }

    async fn run(&mut self) -> Result<(), Failure> {
        let may_lag = self.goal.has(|kind| matches!(kind, ProblemKind::Stalled | ProblemKind::Blocked));
        self.consider_waiting(if may_lag { PATIENTLY } else { BRIEFLY }).await?;

        let causes = self.goal.causes();
        let mut everything = causes.clone();
        add_new(&mut everything, &self.faults.all);
        // Each cause is also tried alone, in case another one does harm.
        let sets = [&causes[..], &everything].into_iter().chain(causes.chunks(1)).filter(|set| !set.is_empty());
        let undoing = sets.map(|set| (Step::Undo(set.to_vec()), BRIEFLY));
        for (step, limit) in self.relief().into_iter().map(|step| (step, PATIENTLY)).chain(undoing) {
            self.consider(vec![step], limit).await?;
        }
        if !self.has_lossless_remedy() {
            self.consider_restarts(&everything).await?;
        }
        if self.has_lossless_remedy() {
            return Ok(());
        }

        let rescue = Rescue::new(self.session, self.faults, self.goal, &mut self.budget).await?;
        for may_stop in [false, true] {
            for order in rescue.orders() {
                let steps = rescue.plan(&order, may_stop, &mut self.budget).await?;
                self.consider(steps, PATIENTLY).await?;
                if self.has_lossless_remedy() {
                    return Ok(());
                }
            }
        }

        // What remains is slow: a long catch-up, a client's timeout, or a periodic election.
        let cluster = &self.world().cluster;
        let limit = if is_sending(cluster) && last_election_check(cluster).is_none() { PATIENTLY } else { AT_LENGTH };
        self.consider_waiting(limit).await?;
        if self.best.is_none() && self.waiting.is_none() && !everything.is_empty() {
            self.consider(vec![Step::Undo(everything)], limit).await?;
        }
        Ok(())
    }

    /// What could relieve a saturated network or disk, the least drastic first.
    fn relief(&self) -> Vec<Step> {
        let (cluster, mut all) = (&self.world().cluster, Vec::new());
        for delay in self.goal.delays(cluster) {
            let Delay::Saturation { limit, moved } = delay else { continue };
            let broker = BrokerId(limit.broker);
            all.extend(
                moved.map(|_| Step::Throttle(reassignments_on(cluster, broker), limit.limit / THROTTLE_DIVISOR)),
            );
            all.push(Step::AddBandwidth(broker));
        }
        all
    }

    fn has_lossless_remedy(&self) -> bool {
        self.best.iter().chain(&self.waiting).any(|it| it.verdict.lost_count() == 0)
    }

    fn beats_waiting(&self, lost: u32, reached_at: SimTime) -> bool {
        self.waiting.as_ref().is_none_or(|it| (lost, reached_at + TOLERANCE) < (it.verdict.lost_count(), it.reached_at))
    }

    fn is_better(&self, lost: u32, reached_at: SimTime) -> bool {
        self.beats_waiting(lost, reached_at) && self.best.as_ref().is_none_or(|best| lost < best.verdict.lost_count())
    }

    async fn consider_waiting(&mut self, limit: Micros) -> Result<(), Failure> {
        if self.goal.may_end_by_itself()
            && let Some(attempt) = self.attempt(Vec::new(), limit).await?
        {
            self.waiting = self.judge(attempt).await?;
        }
        Ok(())
    }

    async fn consider(&mut self, steps: Vec<Step>, limit: Micros) -> Result<(), Failure> {
        if steps.is_empty() || !self.is_better(0, self.world().cluster.now) {
            return Ok(());
        }
        let attempt = self.attempt(steps, limit).await?;
        let Some(whole) = attempt.filter(|it| self.is_better(it.lost, it.reached_at)) else { return Ok(()) };
        let trimmed = self.trim(whole.clone()).await?;
        // A step that seemed needless may be the one that prevents a later loss.
        let whole = (whole.steps != trimmed.steps).then_some(whole);
        for attempt in [trimmed].into_iter().chain(whole) {
            if self.is_better(attempt.lost, attempt.reached_at)
                && let Some(judged) = self.judge(attempt).await?
                && self.is_better(judged.verdict.lost_count(), judged.reached_at)
            {
                self.best = Some(judged);
            }
        }
        Ok(())
    }

    /// A broker that is shutting down has no fault yet. A trial shows which ones exit once nothing holds them up.
    async fn consider_restarts(&mut self, faults: &[Fault]) -> Result<(), Failure> {
        let mut steps = Vec::from_iter((!faults.is_empty()).then(|| Step::Undo(faults.to_vec())));
        let Some(mut trial) = self.start(&steps).await? else { return Ok(()) };
        trial.run_to(trial.world.cluster.now + BRIEFLY, &mut self.budget).await?;
        let ends = trial.world.truth.ends.iter().skip(self.world().truth.ends.len());
        let stops = ends.filter(|it| it.end == End::Stopped && it.halt.is_none());
        let brokers = Vec::from_iter(stops.filter_map(|it| it.node.broker()));
        if brokers.is_empty() {
            return Ok(());
        }
        steps.extend([Step::AwaitExit(brokers.clone()), Step::Start(brokers)]);
        self.consider(steps, PATIENTLY).await
    }

    /// `None` if a step is not possible.
    async fn start(&mut self, steps: &[Step]) -> Result<Option<Trial<'a>>, Failure> {
        match Trial::start(self.session, &self.lines(steps), &mut self.budget).await {
            Err(Failure::Step(_)) => Ok(None),
            trial => trial.map(Some),
        }
    }

    /// Leaves out each fault without which the goal is reached about as quickly, beginning with the last.
    async fn trim(&mut self, mut attempt: Attempt<'a>) -> Result<Attempt<'a>, Failure> {
        let limit = attempt.reached_at.since(self.world().cluster.now) + TOLERANCE;
        for (index, step) in attempt.steps.clone().iter().enumerate().rev() {
            let Step::Undo(faults) = step else { continue };
            for fault in faults.iter().rev() {
                let mut fewer = attempt.steps.clone();
                match &mut fewer[index] {
                    Step::Undo(faults) if faults.len() > 1 => faults.retain(|it| it != fault),
                    _ => _ = fewer.remove(index),
                }
                if !fewer.is_empty()
                    && let Some(shorter) = self.attempt(fewer, limit).await?
                    && shorter.lost <= attempt.lost
                    && self.is_better(shorter.lost, shorter.reached_at)
                {
                    attempt = shorter;
                }
            }
        }
        Ok(attempt)
    }

    /// Adds the steps that give each controller that is started on a new disk its vote back.
    fn with_voters(&self, steps: &[Step]) -> Vec<Step> {
        let (cluster, started) = (&self.world().cluster, Vec::from_iter(steps.iter().flat_map(Step::started)));
        let replaced = cluster.voter_keys().iter().filter(|voter| !cluster.has_its_disk(voter));
        let replaced = replaced.map(|voter| voter.id).filter(|id| started.contains(&NodeId::Controller(*id)));
        steps.iter().cloned().chain(replaced.map(Step::ReplaceVoter)).collect()
    }

    fn lines(&self, steps: &[Step]) -> String {
        lines(&self.with_voters(steps), self.world(), self.faults, /* awaits_last */ false)
    }

    /// A broker that is started but can't register halts a minute later.
    fn has_worked(&self, steps: &[Step], world: &World) -> bool {
        steps.iter().flat_map(Step::started).all(|node| state(&world.cluster, node) == "running")
            && self.goal.is_reached(self.world(), self.faults, world)
    }

    /// `None` unless the steps are possible, and reach the goal within `limit` of the last one. Time that brokers spend
    /// on log recovery doesn't count.
    async fn attempt(&mut self, steps: Vec<Step>, limit: Micros) -> Result<Option<Attempt<'a>>, Failure> {
        if self.tried.iter().any(|(known, watched)| *known == steps && *watched >= limit) {
            return Ok(None);
        }
        let Some(mut trial) = self.start(&steps).await? else { return Ok(None) };
        let (start, mut reached_at) = (trial.world.cluster.now, None);
        let (mut time, mut deadline) = (start, start + limit);
        while time < reached_at.map_or(deadline, |at| at + LASTING) {
            // Only the first moments need a close look.
            time = time + CHECK_INTERVAL.max(Micros(time.since(start).0 / 50));
            trial.run_to(time, &mut self.budget).await?;
            reached_at = self.has_worked(&steps, &trial.world).then(|| reached_at.unwrap_or(time));
            if longest_log_recovery(&trial.world.cluster) > Micros(0) {
                deadline = deadline.max(time + longest_log_recovery(&trial.world.cluster) + BRIEFLY);
            }
        }
        let Some(reached_at) = reached_at else {
            self.tried.push((steps, limit));
            return Ok(None);
        };
        Ok(Some(Attempt { lost: trial.interim_verdict().await.lost_count(), steps, trial, reached_at }))
    }

    /// `None` if the cure doesn't last, or the steps weaken the quorum.
    async fn judge(
        &mut self,
        Attempt { steps, trial, reached_at, .. }: Attempt<'a>,
    ) -> Result<Option<Judged>, Failure> {
        self.tried.push((steps.clone(), Micros(u64::MAX)));
        let how = self.goal.recovery(&self.world().cluster, &trial.world.cluster);
        let verdict = trial.conclude(&mut self.budget).await?;
        let is_sound = self.has_worked(&steps, &verdict.world) && (steps.is_empty() || !verdict.is_quorum_weaker);
        Ok(is_sound.then_some(Judged { steps, reached_at, how, verdict }))
    }

    async fn result(mut self) -> Result<Remedy, Failure> {
        let mut best = self.best.take().filter(|it| self.beats_waiting(it.verdict.lost_count(), it.reached_at));
        if let Some(best) = best.as_mut().filter(|best| best.verdict.has_lost_uncommitted()) {
            let budget = &mut self.budget;
            match &self.waiting {
                Some(waiting) => best.verdict.discount(&waiting.verdict),
                None => best.verdict.discount(&Trial::start(self.session, "", budget).await?.conclude(budget).await?),
            }
        }
        // Likewise, waiting isn't to blame for a tail that no plan keeps.
        let waiting = self.waiting.take().map(|mut it| {
            let alternative = best.as_ref().unwrap_or(&it).verdict.clone();
            it.verdict.discount(&alternative);
            Waiting { until: it.reached_at, loss: it.loss(), how: it.how }
        });
        let plan =
            best.map(|it| Plan { steps: self.with_voters(&it.steps), lines: self.lines(&it.steps), loss: it.loss() });
        Ok(Remedy { plan, waiting })
    }
}
