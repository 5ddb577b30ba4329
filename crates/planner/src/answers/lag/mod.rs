//! Why a consumer group's lag does not fall. A paste does not show what the application does, so the answer says what the
//! numbers prove, what they leave open, and which command decides it.

mod cause;
mod play;

use std::collections::BTreeMap;

use paste::group::{Group, PartitionName};
use paste::words::count;
use replication::base::coordinator::{CoordinatorType, OFFSETS_TOPIC};

use self::cause::{Cause, Surroundings};
use crate::Planner;
use crate::answer::{Answer, Tone};
use crate::trial::PartitionState;

impl Planner {
    pub(crate) fn lag(&self, name: &str) -> Result<Answer, String> {
        let group = self.layout.groups.get(name).ok_or_else(|| format!("The text has no group {name}."))?;
        let states: BTreeMap<_, _> =
            self.present.states().into_iter().map(|state| ((state.topic.clone(), state.number), state)).collect();
        let stored_in = states.get(&(OFFSETS_TOPIC.into(), self.offsets_partition(name)));
        let mut causes: BTreeMap<Cause, Vec<&PartitionName>> = BTreeMap::new();
        for (partition, progress) in &group.partitions {
            let around = Surroundings {
                cannot_commit: stored_in.is_some_and(|state| !state.is_writable()),
                is_offline: states.get(partition).is_some_and(|state| state.leader.is_none()),
                hangs_at: self.layout.hanging.get(partition).copied(),
            };
            causes.entry(Cause::of(group, progress, around)).or_default().push(partition);
        }

        let mut answer = Answer::to(format!("Why does the lag of {name} not fall?"));
        for (cause, partitions) in &mut causes {
            partitions.sort_by_key(|partition| std::cmp::Reverse(group.partitions[*partition].now.lag()));
            answer.find(cause.tone(), cause.words().0, partitions.iter().map(|(topic, n)| format!("{topic}-{n}")));
            self.add_lag_steps(&mut answer, name, *cause, partitions[0], stored_in);
        }
        match causes.first_key_value() {
            Some((cause, partitions)) => {
                let (verdict, explanation) = cause.words();
                answer.conclude(
                    cause.tone(),
                    format!("{verdict}."),
                    format!("{} {explanation}", numbers(group, partitions)),
                );
                // A group needs its own partition of the topic, and a paste may list only some.
                let can_coordinate =
                    stored_in.map_or(!self.layout.has_topic(OFFSETS_TOPIC), PartitionState::is_writable);
                let state = states.get(partitions[0]).filter(|state| can_coordinate && state.is_writable());
                answer.play = state.and_then(|state| play::lines(name, state, *cause)).unwrap_or_default();
            }
            None if group.is_rebalancing || group.is_empty => {
                let cause = if group.is_empty { Cause::NoMember } else { Cause::Rebalancing };
                answer.conclude(cause.tone(), format!("{}.", cause.words().0), cause.words().1);
            }
            None => answer.conclude(Tone::Warning, "Unknown.", "The text has no offsets of this group."),
        }
        let text = "Run this after half a minute, and add its output below the paste: two outputs show what moves.";
        answer.step(text, self.group_tool(name, "--describe"));
        Ok(answer)
    }

    fn offsets_partition(&self, group: &str) -> i32 {
        let (_, broker) = self.present.0.cluster.brokers().next().expect("a cluster has a broker");
        CoordinatorType::Group.partition_for(group, broker.config.broker())
    }

    fn add_lag_steps(
        &self,
        answer: &mut Answer,
        name: &str,
        cause: Cause,
        partition: &PartitionName,
        stored_in: Option<&PartitionState>,
    ) {
        let (topic, number) = partition;
        let group = &self.layout.groups[name];
        let place = format!("--topic {topic} --partition {number}");
        let transactions = |action: &str| self.tool("transactions", &format!("{action} {place}"));
        match cause {
            Cause::CannotCommit => answer.step(
                format!("Bring back the replicas of {}.", stored_in.map(PartitionState::name).unwrap_or_default()),
                self.tool("topics", &format!("--describe --topic {OFFSETS_TOPIC}")),
            ),
            Cause::NoLeader => answer.step("See which broker the partition waits for.", self.describe("unavailable")),
            Cause::Hanging => answer.step(
                "Abort the transaction. read_committed consumers then skip its records for good.",
                format!("{} --start-offset {}", transactions("abort"), self.layout.hanging[partition]),
            ),
            Cause::BeyondTheEnd => answer.step(
                "Stop the members and choose where they go on. This shows a reset to the start; --execute in place of --dry-run does it.",
                self.group_tool(name, &format!("--reset-offsets --topic {topic}:{number} --to-earliest --dry-run")),
            ),
            Cause::Rebalancing | Cause::NoMember => answer.step(
                "Check that the consumers run. One that takes longer than max.poll.interval.ms between two polls leaves the group, and logs that.",
                self.group_tool(name, "--describe --members --verbose"),
            ),
            Cause::StandsStill | Cause::Behind => {
                answer.step(
                    format!("If a CurrentTransactionStartOffset is at the saved offset of {topic}-{number}, that producer holds read_committed consumers back."),
                    transactions("describe-producers"),
                );
                answer.step("If it stays there, add the output of this command to the paste.", transactions("find-hanging"));
            }
            Cause::NeverCommitted => answer.step("Check enable.auto.commit, or that the application commits.", None),
            Cause::TooSlow => {
                let partitions = count(group.partitions.keys().filter(|(other, _)| other == topic).count(), "partition");
                answer.step(format!("Process faster, or add members. {topic} has {partitions} here, and each keeps at most one member busy."), None);
            }
            Cause::Marker => {
                let offset = group.partitions[partition].now.committed.unwrap_or_default();
                answer.step(
                    format!("Read offset {offset} of {topic}-{number}. If nothing with that offset comes, it is a marker and nothing is unread. If it is a record that was processed, the application commits without adding 1."),
                    self.tool("console-consumer", &format!("{place} --offset {offset} --max-messages 1 --timeout-ms 10000 --formatter-property print.offset=true")),
                );
            }
            Cause::Falling | Cause::CaughtUp => {}
        }
    }
}

/// Of the first of the partitions that share a cause.
fn numbers(group: &Group, partitions: &[&PartitionName]) -> String {
    let (topic, number) = partitions[0];
    let now = group.partitions[partitions[0]].now;
    let [saved, end] = [now.committed, now.end].map(|offset| offset.map_or("none".into(), |offset| offset.to_string()));
    let others = match partitions.len() - 1 {
        0 => String::new(),
        more => format!("; {} alike", count(more, "more partition")),
    };
    format!("{topic}-{number}: saved offset {saved}, log end {end}{others}.")
}
