//! The answers to the user's "Why?" questions, as messages. `view::why::read` finds the causes.

mod cause;
mod question;

use replication::base::id::RecordId;
use serde::Serialize;
use view::ledger::record_name::Names;
use view::session::SessionView;
use view::why::{Cause, Question};

use crate::{Message, records};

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

/// Answers at the session's current position.
pub fn ask(view: &mut SessionView, question: &Question) -> Answer {
    let chain = view.why(question);
    let history = view.session().history();
    let names = Names::new(history);
    // The name of the record asked about.
    let own = match question {
        Question::Acknowledgement { producer, n } | Question::Loss { producer, n } => {
            history.world().cluster.client_named(producer).map(|producer| names.of(RecordId { producer, n: *n }))
        }
        _ => None,
    };
    // A refusal is explained by the state at its time, and the offset may hold another record by now. So its answer
    // names no records.
    let is_past = matches!(question, Question::Refusal { .. } | Question::LastRefusal { .. });
    let names = Some(&names).filter(|_| !is_past);
    let records = Records { names, partition: partition_of(question), own: own.filter(|name| !name.is_empty()) };
    phrase(question, &chain, &records)
}

/// Phrases a chain of causes without a session, and so with offsets in place of names.
pub fn answer(question: &Question, chain: &[Cause]) -> Answer {
    phrase(question, chain, &Records::default())
}

fn phrase(question: &Question, chain: &[Cause], records: &Records<'_>) -> Answer {
    let title = question::heading(question, chain.first().map(|cause| &cause.fact), records);
    Answer { title, chain: steps(chain, records) }
}

fn steps(chain: &[Cause], records: &Records<'_>) -> Vec<Step> {
    let step = |cause: &Cause| Step {
        message: cause::message(&cause.fact, records),
        branches: cause.branches.iter().map(|branch| steps(&branch.chain, records)).collect(),
    };
    chain.iter().map(step).collect()
}

/// Names the records of one answer.
#[derive(Default)]
struct Records<'a> {
    /// `None` if records are to be given by their offsets alone.
    names: Option<&'a Names<'a>>,
    /// The question's partition.
    partition: Option<&'a String>,
    /// The name of the record asked about, if the question identifies it by producer and number.
    own: Option<String>,
}

impl Records<'_> {
    /// The phrase for the record at an offset of `partition`, by default the question's.
    fn at(&self, partition: Option<&String>, offset: i64) -> Message {
        let name = partition.or(self.partition).and_then(|partition| self.names?.at(partition, offset));
        records::at(name.as_slice(), offset, 1)
    }

    /// The phrase for the record asked about: its name, or "this record".
    fn own(&self) -> Message {
        records::named(self.own.as_slice(), 1).unwrap_or_else(|| message!("asked-this-record"))
    }
}
