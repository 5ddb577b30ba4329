//! One seed: a whole walk and its verdict.

use scenario::checking::finding_text;
use scenario::language::error::StoryError;
use simulation::history::Position;
use simulation::invariant::Coverage;

use crate::gambit::{GAMBITS, gambit};
use crate::rest::{repair, verdict};
use crate::walk::Walk;

/// What is the same for every seed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Plan {
    /// Model time, in µs, after which all faults are healed.
    pub length: u64,
    /// Rules that are switched off from the beginning.
    pub without: Vec<&'static str>,
    /// Voters of a controller quorum; `None` for the single controller.
    pub controllers: Option<u64>,
    /// Whether transactional producers take part.
    pub transactions: bool,
    /// Whether a consumer group takes part.
    pub groups: bool,
}

impl Default for Plan {
    fn default() -> Self {
        Plan { length: 600_000_000, without: Vec::new(), controllers: None, transactions: false, groups: false }
    }
}

/// A walk ends early after this many steps, so that its story stays within the limits of the language.
const STEPS: u64 = 800_000;

/// What a seed came to.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Outcome {
    pub steps: u64,
    /// Of all state at the end.
    pub digest: u64,
    pub coverage: Coverage,
    pub found: Option<Found>,
}

/// Something that does not hold.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Found {
    /// The step that showed it.
    pub position: Position,
    /// `I-12`, or `liveness`.
    pub what: &'static str,
    pub text: String,
    /// A story that does it again.
    pub story: String,
}

/// Runs one seed to its end or to the first violation.
pub fn fuzz(seed: u64, plan: &Plan) -> Outcome {
    let (walk, ended) = walked(seed, plan);
    let world = walk.world();
    let finding = walk.findings().first();
    let found = match (finding, ended) {
        (Some((position, finding)), _) => Some((*position, finding.invariant, finding_text(world, *position, finding))),
        (None, Err(error)) => Some((world.cluster.steps, "liveness", error.to_string())),
        (None, Ok(())) => verdict(world).map(|text| (world.cluster.steps, "liveness", text)),
    };
    Outcome {
        steps: world.cluster.steps,
        digest: world.state_digest(),
        coverage: walk.coverage(),
        found: found.map(|(position, what, text)| Found { position, what, story: walk.story(seed, &text), text }),
    }
}

fn walked(seed: u64, plan: &Plan) -> (Walk, Result<(), StoryError>) {
    let mut walk = Walk::start(seed, plan, GAMBITS.len());
    while walk.now() < plan.length && walk.world().cluster.steps < STEPS && walk.findings().is_empty() {
        gambit(&mut walk);
    }
    if !walk.findings().is_empty() {
        return (walk, Ok(()));
    }
    let ended = repair(&mut walk);
    (walk, ended)
}

/// Seeds and digests of short walks, one a line: equal on every machine.
pub fn digests() -> String {
    let plan = Plan { length: 60_000_000, ..Plan::default() };
    let line = |seed| format!("{seed} {:016x}\n", fuzz(seed, &plan).digest);
    (1..=20).map(line).collect()
}
