//! Compares the outcome of a steady run with what the engine predicts.

use serde_json::json;

use super::Comparer;
use crate::recording::Recording;
use crate::steady::Prediction;

impl Comparer {
    pub(super) fn outcome(&mut self, kafka: &Recording, predictions: &[Prediction]) {
        self.point = "the outcome".into();
        self.line = kafka.last_snapshot().map_or(0, |snapshot| snapshot.line);
        for prediction in predictions {
            let Prediction { producer, measure, values, .. } = prediction;
            let found = prediction.on_kafka(kafka);
            let on_kafka = found.map_or("not measured".into(), |value| measure.print_range(&[value]));
            let (field, ours) = (format!("{producer}, {}", measure.label()), measure.print_range(values));
            let agree = found.is_some_and(|value| prediction.allows(value));
            self.count(measure.label(), &field, &json!(on_kafka), &json!(ours), agree);
            self.result.measurements.push(format!("{field}: {on_kafka} on Kafka and {ours} on the engine."));
        }
    }
}
