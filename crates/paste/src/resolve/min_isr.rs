//! The `min.insync.replicas` of a topic, or the values that it can have where the pasted text does not give it. The
//! planner, which answers questions about the cluster, tries each of them.

use std::ops::RangeInclusive;

use super::{Resolver, positive};
use crate::facts::{MIN_ISR, TopicFacts, Version};
use crate::layout::NoteKind::{Missing, Read};
use crate::layout::Partition;

/// An unknown value is tried up to at least this, even with fewer replicas: the planner may advise adding replicas up
/// to three, and then a higher value matters.
const MIN_UPPER_BOUND: usize = 3;

impl Resolver<'_> {
    /// The possible values, from the first source that has one: the topic's own setting, the user's default, the
    /// brokers' defaults, then Kafka's default. Without any, the range has every value that fits the partitions.
    pub(super) fn min_isr(&mut self, name: &str, partitions: &[Partition]) -> RangeInclusive<usize> {
        let no_facts = TopicFacts::default();
        let topic = self.facts.topics.get(name).unwrap_or(&no_facts);
        let exactly = |value: usize| value.max(1)..=value.max(1);
        if let Some(topic_value) = self.choices.topic_min_isr.get(name).copied().or(positive(&topic.settings, MIN_ISR))
        {
            return exactly(topic_value);
        }
        if let Some(chosen) = self.choices.min_isr {
            // The flag says that the text lacks the value, which stays true although the user has chosen one.
            self.layout.min_isr_unknown = true;
            return exactly(chosen);
        }
        // An ELR only has members while the ISR is below the minimum.
        let below_min_isr =
            partitions.iter().filter(|partition| !partition.elr.is_empty() && partition.leader.is_some());
        // A leader is in its own ISR, so it refuses nothing at a minimum of 1.
        let was_refused = !self.layout.refused.is_empty()
            && partitions.iter().any(|partition| self.layout.refused.contains(&format!("{name}-{}", partition.number)));
        let at_least = topic.min_isr_at_least.max(if was_refused { 2 } else { 1 });
        let lower_bound = below_min_isr.map(|partition| partition.isr.len() + 1).fold(at_least, usize::max);
        // The brokers' defaults from the source with the highest precedence.
        let defaults = self.facts.default_min_isr.last_key_value().map(|(_, values)| values);
        if let Some((&lowest, &highest)) = defaults.and_then(|values| values.first().zip(values.last())) {
            if lowest != highest {
                self.layout.min_isr_unknown = true;
                self.remark(Missing, name, "the brokers' defaults of min.insync.replicas differ. Each is tried.");
            }
            return lowest..=highest;
        }
        // kafka-topics prints every setting that is not Kafka's default, whether it is the topic's or the broker's.
        // Through ZooKeeper it printed only the topic's. Source: TopicCommand.TopicDescription.printDescription.
        let has_full_header =
            topic.has_configs_column && topic.partition_count.is_some() && self.facts.version != Version::Before3_7;
        if has_full_header && lower_bound == 1 {
            self.remark(Read, name, "the header has no min.insync.replicas, so it is Kafka's default of 1.");
            return exactly(1);
        }
        if self.choices.added_topics.iter().any(|added| added.name == name) {
            return exactly(1);
        }
        self.layout.min_isr_unknown = true;
        self.remark(Missing, name, "no min.insync.replicas. Every possible value is tried.");
        let copies = partitions.iter().map(|partition| partition.replicas.len());
        lower_bound..=copies.fold(lower_bound.max(MIN_UPPER_BOUND), usize::max)
    }
}
