//! Finds what ends the cluster's problems: waiting, or as few steps as possible.
//!
//! | module | job |
//! | --- | --- |
//! | `goal` | the problems that a remedy has to end, and whether it has |
//! | `step` | what a remedy consists of, and its story lines |
//! | `search` | tries candidates, and has `scenario::remedy` judge the chosen one |
//! | `order` | the orders in which someone could take steps that seem to be independent |
//! | `minimum` | the last resort of lowering `min.insync.replicas` |
//! | `rescue` | candidates for partitions in which the order of starts and elections matters |
//! | `cache` | runs a search in slices, once for each change of the problems |
//! | `verdict` | the judgement of steps that a caller has carried out itself |

pub(crate) mod cache;
mod goal;
mod minimum;
mod order;
mod rescue;
mod search;
mod step;
pub mod verdict;

use replication::base::time::SimTime;
use scenario::remedy::Effects;

pub use self::goal::{Goal, Recovery};
pub use self::minimum::LowerMinimum;
pub use self::step::{Election, Step};
use crate::problem::fault::Fault;

/// If it has neither a plan nor a wait, then nothing that was tried ends the problems without harm.
#[derive(Clone, PartialEq, Debug)]
pub struct Remedy {
    /// It may lose records, but does no other harm. Present only if it loses fewer records than waiting, or as many and
    /// is much quicker.
    pub plan: Option<Plan>,
    pub waiting: Option<Waiting>,
    /// Without a plan: the first steps that seemed to work but did harm, or else undoing every fault if that does harm.
    pub harmful: Option<Plan>,
    pub lower_minimums: Vec<LowerMinimum>,
}

impl Remedy {
    /// The effects of the plan, or without one those of waiting.
    pub fn effects(&self) -> Option<&Effects> {
        self.plan.as_ref().map(|plan| &plan.effects).or(self.waiting.as_ref().map(|waiting| &waiting.effects))
    }

    /// Whether it ends the problems without losing records that could be kept.
    pub fn is_safe(&self) -> bool {
        let waiting = || self.waiting.as_ref().is_some_and(|it| it.effects.lost == 0);
        self.plan.as_ref().map_or_else(waiting, |plan| plan.effects.is_fix())
    }
}

#[derive(Clone, PartialEq, Debug)]
pub struct Plan {
    pub steps: Vec<Step>,
    pub lines: String,
    pub effects: Effects,
    /// Present if another order of the steps did worse: how many more records the worst one lost.
    pub wrong_order_loses: Option<u32>,
}

impl Plan {
    pub fn undoes(&self, fault: &Fault) -> bool {
        self.steps.iter().any(|step| matches!(step, Step::Undo(all) if all.contains(fault)))
    }
}

/// The problems end by themselves.
#[derive(Clone, PartialEq, Debug)]
pub struct Waiting {
    pub until: SimTime,
    pub how: Option<Recovery>,
    pub effects: Effects,
}
