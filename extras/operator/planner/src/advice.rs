//! Advice is a list of typed [`Action`]s. Each is executed on a clone of the cluster before it becomes a step of an
//! answer. The step's sentence, its shell command and the story lines that play it in the playground are generated from
//! the action.

mod action;
pub(crate) mod commands;
mod merge;
pub(crate) mod placer;
mod plan;
mod recovery;
mod wording;

pub(crate) use action::copy_to_new_replicas;
pub use action::{Action, Check, Move};
pub(crate) use plan::{ExecutedStep, Plan};
pub(crate) use recovery::LaggingReplicas;
