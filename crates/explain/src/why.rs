//! The answers of Why as messages. `view::read_why` finds the causes.

mod cause;
mod group;
mod question;
mod quorum;
mod transaction;

use serde::Serialize;
use view::why::{Cause, Question};

use crate::Message;

pub use cause::message;
pub use question::{SuggestedQuestion, partition_of, questions_about};

#[derive(Serialize, Clone, PartialEq, Debug)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Answer {
    /// The question, phrased to fit its answer.
    pub title: Message,
    /// From the question to its root cause. Empty if the question's subject does not exist.
    pub chain: Vec<Step>,
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Step {
    pub message: Message,
    /// Chains of causes that hold at the same time. Only the last step of a chain has them.
    pub branches: Vec<Vec<Step>>,
}

pub fn answer(question: &Question, chain: &[Cause]) -> Answer {
    Answer { title: question::heading(question, chain.first().map(|cause| &cause.because)), chain: steps(chain) }
}

fn steps(chain: &[Cause]) -> Vec<Step> {
    let step = |cause: &Cause| Step {
        message: message(&cause.because),
        branches: cause.branches.iter().map(|branch| steps(&branch.chain)).collect(),
    };
    chain.iter().map(step).collect()
}
