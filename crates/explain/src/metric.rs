//! Kafka's JMX metrics, each with what it counts.

use serde::Serialize;
use view::board::metric::MetricView;

use crate::Message;

#[derive(Serialize, Clone, PartialEq, Debug)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ExplainedMetric {
    pub mbean: &'static str,
    pub name: &'static str,
    pub value: i64,
    pub meaning: Message,
}

pub fn explain(&MetricView { mbean, name, value }: &MetricView) -> ExplainedMetric {
    // The value of the bean's last key, such as `Produce` in `…,delayedOperation=Produce`.
    let variant = mbean.rsplit('=').next();
    ExplainedMetric { mbean, name, value, meaning: message!("metric-meaning", name, variant) }
}
