//! Compares the two quantities that depend on real time and that the engine still has to predict: how long a throttled
//! move takes, and how far the logs have grown meanwhile. `kafka` is the real cluster's value and `ours` the engine's.

use serde_json::json;

use super::Comparer;
use crate::exclusion::Exclusion;

/// The tolerance for short moves, whose duration is mostly the brokers' reaction time and so depends on the machine's
/// load.
const REACTION_MS: u64 = 2_000;
/// The tolerance for log end offsets, in records: the logs of a snapshot are read one after another, while Fetches
/// arrive.
const RECORDS_IN_FLIGHT: u64 = 2;

/// Whether the engine's value is within 25 % of Kafka's, or else within `slack` of it.
fn is_close(kafka: u64, ours: u64, slack: u64) -> bool {
    kafka.abs_diff(ours) <= (kafka / 4).max(slack)
}

impl Comparer {
    /// Compares two durations in ms. Does nothing if neither recording has one.
    pub(super) fn move_duration(&mut self, kafka: Option<u64>, ours: Option<u64>) {
        if kafka.is_none() && ours.is_none() {
            return;
        }
        let field = "duration of a throttled move in ms, within 25 %";
        let agree = kafka.zip(ours).is_some_and(|(kafka, ours)| is_close(kafka, ours, REACTION_MS));
        self.count(field, field, &json!(kafka), &json!(ours), agree);
        let seconds = |ms: u64| format!("{}.{} s", ms / 1000, ms % 1000 / 100);
        self.result.measurements.extend(kafka.zip(ours).map(|(kafka, ours)| {
            format!("A throttled move took {} on Kafka and {} on the engine.", seconds(kafka), seconds(ours))
        }));
    }

    /// Compares the end offsets of a log that is still growing. The rest of that log counts as excluded.
    pub(super) fn growing_log(&mut self, field: &str, kafka: i64, ours: i64) {
        self.exclude(Exclusion::GrowingLogs);
        let agree = is_close(kafka.unsigned_abs(), ours.unsigned_abs(), RECORDS_IN_FLIGHT);
        self.count("log end offset of a growing log, within 25 %", field, &json!(kafka), &json!(ours), agree);
    }
}
