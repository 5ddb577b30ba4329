//! Tells whether a difference between the engine and a recording of real Kafka is a bug in the engine or a race.
//!
//! A difference counts as a bug only if it appears again when Kafka runs a second time, and when the engine runs with
//! other latencies. Otherwise the story has more than one outcome.

use crate::compare::{Comparison, Difference, compare};
use crate::recording::Recording;
use crate::replay::replay_from_seed;

/// Seeds for further replays. Each gives the engine other message latencies.
const OTHER_SEEDS: [u64; 4] = [101, 201, 301, 401];

/// Replays the recording of a real Kafka once for each of `OTHER_SEEDS`, and compares each replay with it.
pub fn with_other_latencies(kafka: &Recording) -> Vec<Comparison> {
    if kafka.header.steady_story.is_some() {
        // It was compared with several seeds to begin with.
        return Vec::new();
    }
    let replays = OTHER_SEEDS.iter().filter_map(|seed| replay_from_seed(kafka, /* without */ None, *seed).ok());
    replays.map(|ours| compare(kafka, &ours)).collect()
}

/// Whether one of the other comparisons of the same story lacks this difference. Differences are matched by story line
/// and field, because act numbers may vary between runs.
pub fn is_race(difference: &Difference, others: &[Comparison]) -> bool {
    let is_same = |other: &Difference| (other.line, &other.field) == (difference.line, &difference.field);
    others.iter().any(|comparison| !comparison.differences.iter().any(is_same))
}
