//! Finds what ends the cluster's problems: waiting, or as few steps as possible.
//!
//! | module | job |
//! | --- | --- |
//! | `goal` | the problems that a remedy has to end, and whether it has |
//! | `step` | what a remedy consists of, and its story lines |
//! | `search` | tries candidates, and has `scenario::remedy` judge the chosen one |
//! | `rescue` | candidates for partitions in which the order of starts and elections matters |
//! | `cache` | runs a search in slices, once for each change of the problems |
//! | `verdict` | the judgement of steps that a caller has carried out itself |

pub(crate) mod cache;
mod goal;
mod rescue;
mod search;
mod step;
pub mod verdict;

use replication::base::time::SimTime;

pub use self::goal::{Goal, Recovery};
pub use self::step::{Election, Step};

/// If it has neither part, then nothing that was tried ends the problems.
#[derive(Clone, PartialEq, Debug)]
pub struct Remedy {
    /// Present only if it loses fewer records than waiting, or as many and is much quicker.
    pub plan: Option<Plan>,
    pub waiting: Option<Waiting>,
}

impl Remedy {
    /// Whether it ends the problems without losing records that could be kept.
    pub fn is_safe(&self) -> bool {
        let loss = self.plan.as_ref().map(|plan| plan.loss).or(self.waiting.as_ref().map(|waiting| waiting.loss));
        loss.is_some_and(|loss| loss.records == 0)
    }
}

#[derive(Clone, PartialEq, Debug)]
pub struct Plan {
    pub steps: Vec<Step>,
    pub lines: String,
    pub loss: Loss,
}

/// The problems end by themselves.
#[derive(Clone, PartialEq, Debug)]
pub struct Waiting {
    pub until: SimTime,
    pub how: Option<Recovery>,
    pub loss: Loss,
}

/// Acknowledged records that are still on a disk, and that won't survive.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Loss {
    pub records: u32,
    /// Further ones, which are uncommitted and which nothing that was tried keeps.
    pub anyway: u32,
}
