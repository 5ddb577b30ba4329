//! The source of all randomness in a run.
//!
//! A simulated process never draws a number: it gives a range, and the simulation asks a *chooser* function. The
//! default answer is a hash of the seed, the question and how often it was asked before. With a sequential generator,
//! one changed setting would reshuffle every later latency. A scripted chooser answers from its list first.

use std::hash::Hash;

use replication::base::id::{BrokerId, NodeId, TopicPartition};
use replication::base::timer::Timer;

use crate::digest::Digest;

/// A request for a random number in `min..=max`.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Question {
    pub subject: Subject,
    /// How many draws had the same subject earlier in this run.
    pub nth: u32,
    pub min: u64,
    pub max: u64,
}

/// What the random number decides.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Subject {
    /// How long a timer runs, in µs.
    TimerLength { node: NodeId, timer: Timer },
    /// How many batches above the recovery point survive a power loss. By default none.
    SurvivingBatches { broker: BrokerId, partition: TopicPartition },
}

/// Supplies the random numbers of a run.
pub type Chooser<'a> = dyn FnMut(&Question) -> u64 + 'a;

/// A uniformly distributed number in `min..=max` that depends only on `seed` and `about`.
pub fn draw(seed: u64, about: &impl Hash, min: u64, max: u64) -> u64 {
    let span = max.saturating_sub(min).saturating_add(1);
    // Scales the 64-bit hash down to `0..span`.
    min + ((u128::from(Digest::of(&(seed, about))) * u128::from(span)) >> 64) as u64
}

/// The default chooser.
pub fn by_seed(seed: u64) -> impl FnMut(&Question) -> u64 {
    move |question| match question.subject {
        Subject::TimerLength { .. } => draw(seed, &(question.subject, question.nth), question.min, question.max),
        Subject::SurvivingBatches { .. } => question.min,
    }
}

/// A chooser that uses up `answers` in order, clamped to each question's range, and then continues like `by_seed`.
pub fn scripted(answers: impl IntoIterator<Item = u64>, seed: u64) -> impl FnMut(&Question) -> u64 {
    let mut answers = answers.into_iter();
    let mut otherwise = by_seed(seed);
    move |question| match answers.next() {
        Some(answer) => answer.clamp(question.min, question.max),
        None => otherwise(question),
    }
}
