//! Advice is a list of typed [`Action`]s. Each is executed on a clone of the cluster before it becomes a step, and its
//! sentence, its command and its story lines are generated from it.

mod action;
pub(crate) mod commands;
pub(crate) mod placer;
mod plan;
mod recovery;
mod wording;

pub(crate) use action::copy_to_new_replicas;
pub use action::{Action, Check, Move};
pub(crate) use plan::{ExecutedStep, Plan};
pub(crate) use recovery::LaggingReplicas;
