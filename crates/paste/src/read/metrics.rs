//! The partition metrics of kafka_exporter. Apart from the leader, their values are counts and not broker ids.

use super::{Reader, values};
use crate::facts::{Form, Row};

impl Reader {
    pub(super) fn metric_line(&mut self, text: &str) -> bool {
        text.strip_prefix("kafka_topic_partition").and_then(|rest| self.partition_metric(rest)).is_some()
    }

    fn partition_metric(&mut self, text: &str) -> Option<()> {
        let (metric, rest) = text.split_once('{')?;
        let (labels, value) = rest.rsplit_once('}')?;
        let label = |name: &str| labels.split(',').find_map(|label| label.trim().strip_prefix(name));
        let topic = values::name(label("topic=")?)?;
        let mut row = Row { line: self.line, ..Row::default() };
        match metric {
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
