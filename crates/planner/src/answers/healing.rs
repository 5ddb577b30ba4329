//! Which brokers have to start or catch up, and how long that takes.

use std::collections::{BTreeMap, BTreeSet};

use paste::layout::Backlog;
use paste::words::{self, agree, count, list};

use super::impact::Impact;
use crate::answer::Answer;
use crate::trial::{PartitionState, Trial};
use crate::{Planner, commands, story};

/// For estimates, which state them. A paste tells neither the size of a record nor, without a throttle, the speed of copying.
const RECORD_BYTES: i64 = 1_000;
const BYTES_PER_SECOND: i64 = 10_000_000;

/// The names of the partitions in which each broker is out of sync.
#[derive(Default)]
pub(super) struct Healing(pub BTreeMap<i32, BTreeSet<String>>);

impl Healing {
    pub fn of<'a>(trial: &Trial, states: impl IntoIterator<Item = &'a PartitionState>) -> Healing {
        let mut healing = Healing::default();
        for state in states {
            for id in state.replicas.iter().filter(|id| !state.isr.contains(id) || !trial.runs(**id)) {
                healing.0.entry(*id).or_default().insert(state.name());
            }
        }
        healing
    }

    pub fn brokers(&self) -> Vec<i32> {
        self.0.keys().copied().collect()
    }

    /// "broker 3 is down and broker 1 has not caught up".
    pub fn cause(&self, trial: &Trial) -> String {
        let (late, down): (Vec<i32>, Vec<i32>) = self.0.keys().partition(|id| trial.runs(**id));
        let kinds = [(down, "is down", "are down"), (late, "has not caught up", "have not caught up")];
        let present = kinds.iter().filter(|(ids, ..)| !ids.is_empty());
        list(present.map(|(ids, one, many)| format!("{} {}", words::brokers(ids), agree(ids.len(), one, many))))
    }

    pub fn story_lines(&self, trial: &Trial) -> String {
        let line = |id: &i32| format!("{} b{id}\n", if trial.runs(*id) { "release-replica" } else { "start" });
        String::from_iter(self.0.keys().map(line)) + story::SETTLE
    }
}

/// Healing that makes a stop less harmful, the trial after it, and the harm that remains.
pub(super) struct Cure {
    pub healing: Healing,
    pub healed: Trial,
    pub remaining: Impact,
}

impl Cure {
    /// Every ISR that was joined since `before`, including those that the stop did not depend on.
    pub fn all_that_healed(&self, before: &Trial) -> Healing {
        let mut all = Healing(self.healing.0.clone());
        for (before, after) in before.states().iter().zip(self.healed.states()) {
            for id in before.out_of_sync().filter(|id| after.isr.contains(id)) {
                all.0.entry(id).or_default().insert(before.name());
            }
        }
        all
    }
}

impl Planner {
    pub(super) fn cure(&self, trial: &Trial, stopped: &[i32], impact: &Impact) -> Result<Option<Cure>, String> {
        let mut healing = Healing::of(trial, impact.harmed());
        for voter in self
            .voters_down(trial)
            .into_iter()
            .filter(|id| impact.loses_quorum && !self.layout.quorum.silent.contains(id))
        {
            healing.0.entry(voter).or_default();
        }
        healing.0.retain(|id, _| !stopped.contains(id));
        if healing.0.is_empty() {
            return Ok(None);
        }
        let healed = trial.healed(&healing.brokers())?;
        let remaining = self.impact_of_stop(&healed, stopped)?;
        Ok((remaining.gravity() < impact.gravity()).then_some(Cure { healing, healed, remaining }))
    }

    pub(super) fn add_healing_steps(&self, answer: &mut Answer, trial: &Trial, healing: &Healing) {
        for id in healing.0.keys().filter(|id| !trial.runs(**id)) {
            answer.step(format!("Start broker {id}, on its machine and with its disk."), commands::START.to_string());
        }
        let mut is_unknown = false;
        for (id, partitions) in healing.0.iter().filter(|(_, partitions)| !partitions.is_empty()) {
            let estimate = self.estimate(*id, partitions);
            is_unknown |= estimate.is_none();
            let text = format!(
                "Wait until broker {id} is in the ISR of {}.{}",
                list(partitions),
                estimate.unwrap_or_default()
            );
            answer.step(text, self.describe("under-replicated"));
        }
        if is_unknown {
            self.add_unknown_duration(answer);
        }
    }

    pub(super) fn add_unknown_duration(&self, answer: &mut Answer) {
        let text = "How long that takes is unknown: the text has no offsets or sizes. Watch the follower's MaxLag metric, \
                    or add the output of this command to the paste.";
        answer.step(text, self.tool("log-dirs", "--describe"));
    }

    /// A sentence with a leading blank. `None` unless the backlog is known for all these partitions.
    pub(super) fn estimate(&self, broker: i32, partitions: &BTreeSet<String>) -> Option<String> {
        let (mut records, mut bytes) = (0i64, 0i64);
        for (_, partition) in self.layout.partitions().filter(|(name, _)| partitions.contains(name)) {
            match partition.backlog.get(&broker)? {
                Backlog::Records(more) => records = records.saturating_add(*more),
                Backlog::Bytes(more) => bytes = bytes.saturating_add(*more),
            }
        }
        let total = bytes.saturating_add(records.saturating_mul(RECORD_BYTES));
        let lacks = match (records, bytes) {
            (0, _) => size(bytes),
            (_, 0) => format!("{} (taken as {} each)", count(records, "record"), size(RECORD_BYTES)),
            _ => format!("about {}", size(total)),
        };
        let (rate, source) =
            self.layout.throttle.map_or((BYTES_PER_SECOND, "an assumed"), |rate| (rate, "the throttle of"));
        let time = match total / rate {
            0 => "under a second".into(),
            seconds @ ..120 => format!("about {seconds} s"),
            seconds @ ..7_200 => format!("about {} min", seconds / 60),
            seconds => format!("about {} h", seconds / 3_600),
        };
        Some(format!(
            " It lacks {lacks}: {time} of fetching at {source} {}/s, longer while producers write.",
            size(rate)
        ))
    }
}

fn size(bytes: i64) -> String {
    let units = [(1_000_000_000, "GB"), (1_000_000, "MB"), (1_000, "kB")];
    let (unit, name) = units.into_iter().find(|(unit, _)| bytes >= *unit).unwrap_or((1, "B"));
    match bytes % unit * 10 / unit {
        0 => format!("{} {name}", bytes / unit),
        tenths => format!("{}.{tenths} {name}", bytes / unit),
    }
}
