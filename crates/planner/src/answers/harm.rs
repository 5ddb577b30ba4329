//! An impact in words.

use paste::words::count;

use crate::Planner;
use crate::answer::{Answer, Tone};
use crate::model::impact::Impact;

/// With more new leaders than this, they are one finding.
const NAMED_LEADERS: usize = 4;

impl Planner {
    /// The gravest harm in a few words: "2 partitions would refuse writes".
    pub(crate) fn headline(&self, impact: &Impact) -> Option<String> {
        let kinds = [
            (&impact.lost, "may lose records"),
            (&impact.leaderless, "would be offline"),
            (&impact.refusing, "would refuse writes"),
        ];
        let gravest = kinds.into_iter().find(|(partitions, _)| !partitions.is_empty());
        let of_partitions =
            gravest.map(|(partitions, harm)| format!("{} {harm}", count(partitions.len(), "partition")));
        impact.loses_quorum.then(|| "No controller would be active".into()).or(of_partitions)
    }

    pub(crate) fn harm(&self, impact: &Impact) -> String {
        if impact.is_harmless() {
            let moved = match impact.moved.len() {
                0 => "no leader changes".into(),
                n => format!("{} would be led by another broker", count(n, "partition")),
            };
            let single = match &impact.single_copy[..] {
                [] => String::new(),
                partitions => format!(" Only one copy of {} would be in sync.", self.list(partitions)),
            };
            return format!("Every partition that takes writes now still does, and {moved}.{single}");
        }
        let quorum = "The controllers would have no majority, so no leader or ISR could change until they regain it.";
        let kinds = [
            (&impact.lost, "may lose acknowledged records"),
            (&impact.leaderless, "would have no leader: no writes, no reads"),
            (&impact.refusing, "would refuse new records with acks=all"),
        ];
        let present = kinds.into_iter().filter(|(partitions, _)| !partitions.is_empty());
        let sentences = present.map(|(partitions, harm)| format!("{} {harm}.", self.list(partitions)));
        Vec::from_iter(impact.loses_quorum.then(|| quorum.to_string()).into_iter().chain(sentences)).join(" ")
    }

    pub(super) fn add_findings(&self, answer: &mut Answer, impact: &Impact) {
        answer.find(Tone::Bad, "May lose acknowledged records", self.names(&impact.lost));
        answer.find(Tone::Bad, "No leader", self.names(&impact.leaderless));
        answer.find(Tone::Warning, "Refuse acks=all", self.names(&impact.refusing));
        answer.find(Tone::Warning, "One copy in sync", self.names(&impact.single_copy));
        let leaders = std::collections::BTreeSet::from_iter(impact.moved.iter().map(|(_, leader)| *leader));
        for (index, leader) in &impact.moved {
            let label = match leaders.len() {
                ..=NAMED_LEADERS => format!("Led by broker {leader} instead"),
                _ => "Led by another broker".into(),
            };
            answer.find(Tone::Good, &label, [self.name(*index)]);
        }
    }
}
