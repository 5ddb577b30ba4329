//! What a topic and its producer lack of the recommended settings: acks=all, no unclean elections, at least three
//! replicas, and a `min.insync.replicas` of at least 2 that leaves one to spare.
//!
//! This is a rule and no search, because counting failures cannot tell good settings from bad ones. With acks=all, the
//! fewest failures that lose a record is the replication factor, whatever the other settings are.

use std::collections::BTreeSet;
use std::fmt;

use paste::basis::{Fact, SAFE_COPIES, SAFE_MIN_ISR};
use paste::facts::MIN_ISR;
use paste::words::list;
use replication::base::version::{KafkaVersion, VERSION_SETTING};
use serde::Serialize;

use super::LossCase;
use super::configuration::REPLICATION_FACTOR;
use super::trial::Trial;
use crate::settings::UNCLEAN_ELECTION;

/// A reason to change something, the most serious first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum Weakness {
    EphemeralStorage,
    OneReplica,
    AcksZero,
    AcksOne,
    MinIsrOne,
    UncleanElection,
    /// A story has switched off one of Kafka's safety rules.
    RuleOff,
    NoSpareReplica,
    /// The setting is on, but this version ignores it.
    DormantUncleanElection,
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct SettingChange {
    #[cfg_attr(
        feature = "typescript",
        ts(type = "'acks' | 'unclean.leader.election.enable' | 'replication.factor' | 'min.insync.replicas' | \
                   'flush.messages'")
    )]
    pub name: &'static str,
    pub value: String,
}

/// The advice for all topics that have the same settings.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Recommendation {
    pub case: LossCase,
    pub topics: Vec<String>,
    /// Empty if these are the recommended settings.
    pub weaknesses: Vec<Weakness>,
    /// In the order in which to make them.
    pub changes: Vec<SettingChange>,
}

/// One recommendation for each combination of settings, the weakest first.
pub(super) fn recommendations(starts: &[Trial], is_ephemeral: bool) -> Vec<Recommendation> {
    let mut all = Vec::<Recommendation>::new();
    for start in starts {
        let case = &start.case.summary;
        let topics = [&case.topic].into_iter().chain(&start.case.alike_topics).cloned();
        match all.iter_mut().find(|known| (known.case.copies, &known.case.settings) == (case.copies, &case.settings)) {
            Some(known) => known.topics.extend(topics),
            None => all.push(Recommendation {
                case: case.clone(),
                topics: topics.collect(),
                weaknesses: weaknesses(case, is_ephemeral),
                changes: missing_recommendations(case),
            }),
        }
    }
    // A topic is not in order as long as one of its producers or partitions needs a change.
    let weak = BTreeSet::from_iter(all.iter().filter(|one| one.severity() > 0).flat_map(|one| one.topics.clone()));
    for recommendation in &mut all {
        recommendation.topics.retain(|topic| !recommendation.weaknesses.is_empty() || !weak.contains(topic));
        recommendation.topics.sort();
        recommendation.topics.dedup();
    }
    all.retain(|one| !one.topics.is_empty());
    all.sort_by_key(|one| std::cmp::Reverse(one.severity()));
    all
}

impl Recommendation {
    /// Each weakness outweighs all milder ones together.
    fn severity(&self) -> u32 {
        self.weaknesses.iter().map(|weakness| 1 << (u32::BITS - 1 - *weakness as u32)).sum()
    }
}

impl LossCase {
    fn value(&self, name: &str) -> Option<&str> {
        self.settings.iter().find_map(|setting| setting.strip_prefix(name)?.strip_prefix('='))
    }

    fn min_isr(&self) -> usize {
        self.value(MIN_ISR).and_then(|value| value.parse().ok()).unwrap_or(1)
    }
}

fn weaknesses(case: &LossCase, is_ephemeral: bool) -> Vec<Weakness> {
    let version = case.value(VERSION_SETTING).and_then(KafkaVersion::named).unwrap_or_default();
    let (is_replicated, is_unclean) = (case.copies > 1, case.value(UNCLEAN_ELECTION).is_some());
    let all = [
        (Weakness::EphemeralStorage, is_ephemeral),
        (Weakness::OneReplica, !is_replicated),
        (Weakness::AcksZero, case.value("acks") == Some("0")),
        (Weakness::AcksOne, case.value("acks") == Some("1")),
        (Weakness::MinIsrOne, is_replicated && case.min_isr() == 1),
        (Weakness::UncleanElection, is_unclean && version.obeys_unclean_election_setting()),
        (Weakness::RuleOff, case.settings.iter().any(|setting| setting.ends_with("=off"))),
        (Weakness::NoSpareReplica, is_replicated && case.min_isr() >= case.copies),
        (Weakness::DormantUncleanElection, is_unclean && !version.obeys_unclean_election_setting()),
    ];
    all.into_iter().filter_map(|(weakness, applies)| applies.then_some(weakness)).collect()
}

/// The changes that lead to the recommended settings. In this order, the replicas are there before a higher minimum
/// needs them, and the minimum can be met before acks=all makes it count.
pub(super) fn missing_recommendations(case: &LossCase) -> Vec<SettingChange> {
    let copies = case.copies.max(SAFE_COPIES);
    let all = [
        (REPLICATION_FACTOR, copies.to_string(), case.copies < copies),
        (MIN_ISR, SAFE_MIN_ISR.to_string(), !(SAFE_MIN_ISR..copies).contains(&case.min_isr())),
        (UNCLEAN_ELECTION, "false".into(), case.value(UNCLEAN_ELECTION).is_some()),
        ("acks", "all".into(), case.value("acks") != Some("all")),
    ];
    all.into_iter()
        .filter_map(|(name, value, is_missing)| is_missing.then_some(SettingChange { name, value }))
        .collect()
}

impl Weakness {
    pub(super) fn depends_on(self, fact: Fact) -> bool {
        match self {
            Weakness::EphemeralStorage => fact == Fact::Storage,
            Weakness::OneReplica => fact == Fact::Copies,
            Weakness::AcksZero | Weakness::AcksOne => fact == Fact::Acks,
            Weakness::MinIsrOne => fact == Fact::MinIsr,
            Weakness::UncleanElection | Weakness::DormantUncleanElection => fact == Fact::UncleanElection,
            Weakness::NoSpareReplica => matches!(fact, Fact::Copies | Fact::MinIsr),
            Weakness::RuleOff => false,
        }
    }

    fn describe(self) -> &'static str {
        match self {
            Weakness::EphemeralStorage => {
                "The storage is ephemeral, so a restarted broker can come back empty. Use persistent volumes."
            }
            Weakness::OneReplica => "With one replica, a failed disk loses every record, and a restart stops writes.",
            Weakness::AcksZero => "With acks=0, a record counts as sent before any broker has it.",
            Weakness::AcksOne => "With acks=1, a record is acknowledged before any follower has it.",
            Weakness::MinIsrOne => {
                "With min.insync.replicas=1, a record can be acknowledged while only one broker has it."
            }
            Weakness::UncleanElection => "An unclean election can pick a leader that is missing acknowledged records.",
            Weakness::RuleOff => "One of Kafka's safety rules is switched off.",
            Weakness::NoSpareReplica => {
                "min.insync.replicas leaves no replica to spare, so every restart stops acks=all writes."
            }
            Weakness::DormantUncleanElection => {
                "This version ignores the unclean election setting in KRaft mode, but after an upgrade it can lose \
                 records."
            }
        }
    }
}

/// As `highwater find-loss` prints it.
impl fmt::Display for Recommendation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let topics = list(&self.topics);
        if self.weaknesses.is_empty() {
            return writeln!(f, "No change is recommended for {topics}.");
        }
        writeln!(f, "Recommended change for {topics}:")?;
        self.weaknesses.iter().try_for_each(|weakness| writeln!(f, "  {}", weakness.describe()))?;
        self.changes.iter().try_for_each(|SettingChange { name, value }| match *name {
            REPLICATION_FACTOR => {
                writeln!(
                    f,
                    "  - Raise the replication factor to {value}. That needs at least {value} brokers, and a \
                     reassignment for an existing topic."
                )?;
                // Kafka caps the minimum at the number of replicas, including those that are still being added.
                // Source: Partition.effectiveMinIsr.
                let copies = self.case.copies;
                if self.case.min_isr() > copies {
                    writeln!(f, "    Set {MIN_ISR}={copies} until it has finished, or it will block acks=all writes.")?;
                }
                Ok(())
            }
            MIN_ISR => writeln!(f, "  - Set {name}={value} on the topic, once {value} replicas are in sync."),
            UNCLEAN_ELECTION => writeln!(f, "  - Set {name}={value} on the topic."),
            _ => writeln!(f, "  - Set {name}={value} on every producer."),
        })
    }
}
