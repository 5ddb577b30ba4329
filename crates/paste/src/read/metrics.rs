//! Metrics: the partition metrics of kafka_exporter, and the brokers' rate of writes.

use super::{Reader, values};
use crate::facts::{Form, Row};

impl Reader {
    /// Returns whether the line is one of these metrics.
    pub(super) fn metric_line(&mut self, text: &str) -> bool {
        let partition_metric = text.strip_prefix("kafka_topic_partition").and_then(|rest| self.partition_metric(rest));
        partition_metric.or_else(|| self.write_rate(text)).is_some()
    }

    /// The OneMinuteRate of BytesInPerSec, as kafka-jmx prints it with `--report-format properties` or as Prometheus
    /// has it. It is added to the topic's sum, as each broker reports its own.
    /// Source: BrokerTopicMetrics.
    fn write_rate(&mut self, text: &str) -> Option<()> {
        let lower = text.to_ascii_lowercase();
        let (before, _) = lower.split_once("bytesinpersec")?;
        // ReplicationBytesInPerSec and ReassignmentBytesInPerSec are other metrics.
        if before.ends_with(char::is_alphabetic) || !lower.contains("oneminuterate") {
            return None;
        }
        // In Prometheus' format the value follows the labels, and otherwise it ends the line.
        let value = match text.rsplit_once('}') {
            Some((_, rest)) => rest.split_whitespace().next(),
            None => text.rsplit(['=', ' ', '\t']).next(),
        };
        let rate = crate::rate::parse(value?)?;
        let topic = text.split_once("topic=").and_then(|(_, rest)| values::name(rest));
        let sum = self.facts.write_rates.entry(topic.map(String::from)).or_default();
        *sum = crate::rate::MAX_RATE.min(*sum + rate);
        self.facts.forms.insert(Form::WriteRates);
        Some(())
    }

    /// `text` follows `kafka_topic_partition` in the metric's name. Apart from the leader, the values are counts and
    /// not broker ids.
    fn partition_metric(&mut self, text: &str) -> Option<()> {
        let (metric, rest) = text.split_once('{')?;
        let (labels, value) = rest.rsplit_once('}')?;
        let label = |name: &str| labels.split(',').find_map(|label| label.trim().strip_prefix(name));
        let topic = values::name(label("topic=")?)?;
        let mut row = Row { line: self.line, ..Row::default() };
        match metric {
            // The last letter of `kafka_topic_partitions`, the topic's number of partitions.
            "s" => self.facts.topic(topic).partition_count = values::number(value),
            "_leader" => row.leader = values::leader(value),
            "_replicas" => row.replica_count = values::number(value),
            "_in_sync_replica" => row.isr_size = values::number(value),
            _ => {}
        }
        if row.leader.is_some() || row.replica_count.is_some() || row.isr_size.is_some() {
            self.facts.forms.insert(Form::Metrics);
            self.facts.add_row(topic, values::number(label("partition=")?)?, row);
        }
        Some(())
    }
}
