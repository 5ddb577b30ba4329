//! Metrics: those of kafka_exporter, the brokers' own as the JMX exporter names them, and the rate of writes.

use super::mention::{Meaning, Mention};
use super::{Filter, Reader, values};
use crate::facts::{Form, Row, Symptom};

/// A broker's or controller's counts of what is unhealthy, in lower case.
const ALARMS: [&str; 7] = [
    "underreplicatedpartitions",
    "underminisrpartitioncount",
    "offlinepartitionscount",
    "offlinereplicacount",
    "offlinelogdirectorycount",
    "fencedbrokercount",
    "logdirectoryoffline",
];

/// A line in Prometheus' text format.
struct Sample<'a> {
    /// In lower case.
    name: String,
    labels: &'a str,
    value: &'a str,
}

impl<'a> Sample<'a> {
    fn parse(text: &'a str) -> Option<Sample<'a>> {
        ["kafka_", "jvm_", "jmx_", "process_", "go_"].iter().find(|prefix| text.starts_with(*prefix))?;
        let (name, rest) = text.split_at(text.find(['{', ' ', '\t'])?);
        let (labels, rest) = rest.strip_prefix('{').map_or(Some(("", rest)), |inside| inside.rsplit_once('}'))?;
        let value = rest.split_whitespace().next().filter(|value| value.parse::<f64>().is_ok())?;
        // `kafka_producer_acks: 0` is a setting.
        (!name.ends_with([':', '='])).then_some(())?;
        Some(Sample { name: name.to_ascii_lowercase(), labels, value })
    }

    fn label(&self, name: &str) -> Option<&'a str> {
        values::name(self.labels.split(',').find_map(|label| label.trim().strip_prefix(name)?.strip_prefix('='))?)
    }

    /// The name of a broker's metric in lower case. The exporter puts it at the end, or into the label `name`.
    fn jmx_name(&self) -> String {
        let last_word = self.name.trim_end_matches("_value").rsplit('_').next();
        self.label("name").or(last_word).unwrap_or_default().to_ascii_lowercase()
    }

    /// Whether its name or that of a label is a deciding fact's.
    fn has_setting(&self) -> bool {
        let labels = self.labels.split(',').filter_map(|label| Some(label.split_once('=')?.0));
        let mut mentions = labels.chain([self.name.as_str()]).filter_map(Mention::of);
        mentions.any(|mention| !matches!(mention.meaning, Meaning::Obscure | Meaning::Possible))
    }

    fn count(&self) -> Option<usize> {
        values::number(self.value)
    }
}

impl Reader {
    /// Returns whether the line is one of these metrics.
    pub(super) fn metric_line(&mut self, text: &str) -> bool {
        if self.write_rate(text).is_some() {
            return true;
        }
        let Some(sample) = Sample::parse(text) else { return false };
        if sample.name.starts_with("kafka_topic_partition") || sample.name.starts_with("kafka_cluster_partition") {
            return self.partition_metric(&sample).is_some();
        }
        match ALARMS.contains(&sample.jmx_name().as_str()) {
            true if sample.count() != Some(0) => self.error(text),
            true => {}
            false if sample.has_setting() => return false,
            false => self.facts.irrelevant_lines += 1,
        }
        true
    }

    /// The OneMinuteRate of BytesInPerSec, as kafka-jmx prints it with `--report-format properties` or as Prometheus
    /// has it. It is added to the topic's sum, as each broker reports its own.
    /// Source: BrokerTopicMetrics.
    fn write_rate(&mut self, text: &str) -> Option<()> {
        phrases!(any_case["bytesinpersec"]).any_in(text).then_some(())?;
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

    /// Apart from the leader, the values are counts and not broker ids. Source: Partition's gauges.
    fn partition_metric(&mut self, sample: &Sample<'_>) -> Option<()> {
        let topic = sample.label("topic")?;
        if sample.name == "kafka_topic_partitions" {
            self.facts.topic(topic).partition_count = sample.count();
            return Some(());
        }
        let number = values::number(sample.label("partition")?)?;
        let metric = sample.name.strip_prefix("kafka_topic_partition_").map_or_else(|| sample.jmx_name(), String::from);
        let mut row = Row { line: self.line, ..Row::default() };
        match (metric.as_str(), sample.count()) {
            ("leader", _) => row.leader = values::leader(sample.value),
            ("replicas", count) => row.replica_count = count,
            ("in_sync_replica", count) => row.isr_size = count,
            // Every replica's broker has these gauges, and all but the leader report 0.
            (_, Some(0)) => {}
            ("replicascount", count) => row.replica_count = count,
            ("insyncreplicascount", count) => row.isr_size = count,
            ("underreplicated" | "under_replicated_partition", _) => {
                self.facts.report(topic, number, Symptom::UnderReplicated);
            }
            ("atminisr", _) => self.at_or_under_min_isr.push(((topic.into(), number), Filter::AtMinIsr)),
            ("underminisr", _) => {
                self.facts.report(topic, number, Symptom::Rejecting);
                self.at_or_under_min_isr.push(((topic.into(), number), Filter::UnderMinIsr));
            }
            _ => {}
        }
        self.facts.forms.insert(Form::Metrics);
        if row.leader.is_some() || row.replica_count.is_some() || row.isr_size.is_some() {
            self.facts.add_row(topic, number, row);
        }
        Some(())
    }

    /// Infers `min.insync.replicas`, or a lower bound, once the size of each ISR has been read too.
    pub(super) fn end_metrics(&mut self) {
        for ((topic, number), filter) in std::mem::take(&mut self.at_or_under_min_isr) {
            let Some(topic) = self.facts.topics.get_mut(&topic) else { continue };
            let Some(size) = topic.rows.get(&number).and_then(|row| row.isr_size) else { continue };
            topic.infer_min_isr(filter, size);
        }
    }
}
