//! What got worse between two trials.

use paste::words::{count, list};
use replication::base::id::{ControllerId, NodeId};

use super::names;
use crate::Planner;
use crate::answer::{Answer, Tone};
use crate::trial::{PartitionState, Trial};

/// Partitions are in the state that they had before.
#[derive(Default)]
pub(super) struct Impact {
    /// Acknowledged records are missing from the new leader, or from every disk.
    pub lost: Vec<PartitionState>,
    pub leaderless: Vec<PartitionState>,
    /// Includes partitions that refused before and now have even fewer replicas in sync.
    pub refusing: Vec<PartitionState>,
    /// With the new leader.
    pub moved: Vec<(PartitionState, i32)>,
    pub loses_quorum: bool,
}

impl Planner {
    /// `after` is `before` without the `ended` brokers.
    pub(super) fn impact(&self, before: &Trial, after: &Trial, ended: &[i32]) -> Impact {
        let mut impact = Impact { loses_quorum: !after.has_majority(), ..Impact::default() };
        for (before, after) in before.states().into_iter().zip(after.states()) {
            if after.end < before.end {
                impact.lost.push(before.clone());
            }
            if after.refuses && after.isr != before.isr {
                impact.refusing.push(before.clone());
            }
            // Without a controller, a broker that is gone stays the leader in name.
            match after.leader.filter(|id| !ended.contains(id)) {
                leader if leader == before.leader => {}
                Some(leader) => impact.moved.push((before, leader)),
                None => impact.leaderless.push(before),
            }
        }
        impact
    }

    pub(super) fn impact_of_stop(&self, before: &Trial, brokers: &[i32]) -> Result<Impact, String> {
        Ok(self.impact(before, &before.stopping(brokers)?, brokers))
    }

    pub(crate) fn voters_down(&self, trial: &Trial) -> Vec<i32> {
        let is_down = |id: &i32| trial.0.cluster.node(NodeId::Controller(ControllerId(*id))).is_none();
        self.layout.quorum.voters.iter().copied().filter(is_down).collect()
    }
}

impl Impact {
    pub fn harmed(&self) -> impl Iterator<Item = &PartitionState> {
        self.lost.iter().chain(&self.leaderless).chain(&self.refusing)
    }

    pub fn is_harmless(&self) -> bool {
        self.tone() == Tone::Good
    }

    pub fn tone(&self) -> Tone {
        if self.loses_quorum || !self.lost.is_empty() || !self.leaderless.is_empty() {
            Tone::Bad
        } else if self.refusing.is_empty() {
            Tone::Good
        } else {
            Tone::Warning
        }
    }

    /// Orders impacts from harmless to grave.
    pub fn gravity(&self) -> (usize, bool, usize, usize) {
        (self.lost.len(), self.loses_quorum, self.leaderless.len(), self.refusing.len())
    }

    /// The gravest harm in a few words: "2 partitions would refuse writes".
    pub fn headline(&self) -> Option<String> {
        let kinds = [
            (&self.lost, "may lose records"),
            (&self.leaderless, "would be offline"),
            (&self.refusing, "would refuse writes"),
        ];
        let gravest = kinds.into_iter().find(|(states, _)| !states.is_empty());
        let of_partitions = gravest.map(|(states, harm)| format!("{} {harm}", count(states.len(), "partition")));
        self.loses_quorum.then(|| "No controller would be active".into()).or(of_partitions)
    }

    pub fn sentences(&self) -> String {
        if self.is_harmless() {
            let moved = match self.moved.len() {
                0 => "no leader changes".into(),
                n => format!("{} would be led by another broker", count(n, "partition")),
            };
            return format!("Every partition that takes writes now still does, and {moved}.");
        }
        let quorum =
            "The controllers would lose their majority, so no leader or ISR could change until they regain it.";
        let kinds = [
            (&self.lost, "may lose acknowledged records"),
            (&self.leaderless, "would have no leader: no writes, no reads"),
            (&self.refusing, "would refuse new records with acks=all"),
        ];
        let present = kinds.into_iter().filter(|(states, _)| !states.is_empty());
        let sentences = present.map(|(states, harm)| format!("{} {harm}.", list(names(states))));
        Vec::from_iter(self.loses_quorum.then(|| quorum.to_string()).into_iter().chain(sentences)).join(" ")
    }

    pub fn add_findings(&self, answer: &mut Answer) {
        answer.find(Tone::Bad, "May lose acknowledged records", names(&self.lost));
        answer.find(Tone::Bad, "No leader", names(&self.leaderless));
        answer.find(Tone::Warning, "Refuse acks=all", names(&self.refusing));
        for (state, leader) in &self.moved {
            answer.find(Tone::Good, &format!("Led by broker {leader} instead"), [state.name()]);
        }
    }
}
