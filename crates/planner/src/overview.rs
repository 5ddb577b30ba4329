//! The cluster as the page draws it.

use std::collections::BTreeMap;

use paste::group::{Group, Progress};
use paste::layout::{Broker, Note, NoteKind};
use paste::words::commas;
use serde::Serialize;

use crate::answer::Tone;
pub use crate::trial::PartitionState;
use crate::{Planner, story};

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Overview {
    pub summary: String,
    pub notes: Vec<Note>,
    pub brokers: Vec<BrokerRow>,
    pub racks: Vec<String>,
    pub partitions: Vec<Column>,
    /// By topic.
    pub min_isr: BTreeMap<String, usize>,
    pub min_isr_unknown: bool,
    pub has_reassignment: bool,
    pub controllers: Vec<ControllerRow>,
    /// The one with the largest lag first.
    pub groups: Vec<GroupTable>,
    /// The story up to `begin`.
    pub story: String,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ControllerRow {
    pub id: i32,
    pub active: bool,
    pub down: bool,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct GroupTable {
    pub name: String,
    pub rows: Vec<LagRow>,
}

/// Offsets are text, as the tool prints them: JavaScript's numbers do not hold all of them.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct LagRow {
    pub partition: String,
    pub saved: String,
    pub end: String,
    pub lag: String,
    pub member: String,
}

fn group_table((name, group): (&String, &Group)) -> GroupTable {
    let rows = group.partitions.iter().map(|((topic, number), Progress { now, owner, .. })| {
        let [saved, end, lag] = [now.committed, now.end, now.lag()].map(|n| n.map_or("-".into(), |n| n.to_string()));
        LagRow { partition: format!("{topic}-{number}"), saved, end, lag, member: owner.member().unwrap_or("-").into() }
    });
    GroupTable { name: name.clone(), rows: rows.collect() }
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct BrokerRow {
    pub broker: Broker,
    /// What a restart would do, in a few words.
    pub verdict: String,
    pub tone: Tone,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Column {
    pub name: String,
    pub topic: String,
    pub number: i32,
    /// As kafka-topics prints the partition.
    pub description: String,
    /// By broker.
    pub roles: BTreeMap<i32, Role>,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum Role {
    Leader,
    Copy,
    Late,
    /// A reassignment adds it, and it has not caught up.
    New,
    Down,
}

impl Planner {
    pub fn partitions(&self) -> Vec<PartitionState> {
        self.present.states()
    }

    fn column(&self, state: &PartitionState) -> Column {
        let role = |id: &i32| match state.isr.contains(id) {
            _ if !self.present.runs(*id) => Role::Down,
            true if state.leader == Some(*id) => Role::Leader,
            true => Role::Copy,
            false if state.adding.contains(id) => Role::New,
            false => Role::Late,
        };
        let leader = state.leader.map_or("none".into(), |id| id.to_string());
        let [replicas, isr, elr] = [&state.replicas, &state.isr, &state.elr].map(commas);
        Column {
            name: state.name(),
            topic: state.topic.clone(),
            number: state.number,
            description: format!("Leader: {leader} Replicas: {replicas} Isr: {isr} Elr: {elr}"),
            roles: state.replicas.iter().map(|id| (*id, role(id))).collect(),
        }
    }

    pub fn overview(&self) -> Result<Overview, String> {
        let layout = &self.layout;
        let row = |broker: &Broker| {
            let (tone, verdict) = self.restart_label(broker)?;
            Ok(BrokerRow { broker: broker.clone(), verdict, tone })
        };
        // This story may end up in a link. Lines that were not understood could be anything, passwords included.
        let shareable = layout.notes.partition_point(|note| note.kind < NoteKind::NotUnderstood);
        let (active, down) = (self.present.0.cluster.working_controller(), self.voters_down(&self.present));
        let controller = |id: &i32| ControllerRow {
            id: *id,
            active: active.is_some_and(|active| active.0 == *id),
            down: down.contains(id),
        };
        Ok(Overview {
            controllers: layout.quorum.voters.iter().map(controller).collect(),
            groups: self.groups_by_lag().into_iter().map(group_table).collect(),
            summary: layout.summary(),
            notes: layout.notes.clone(),
            brokers: layout.brokers.iter().map(row).collect::<Result<_, String>>()?,
            racks: self.racks(),
            partitions: self.partitions().iter().map(|state| self.column(state)).collect(),
            min_isr: layout.topics.iter().map(|topic| (topic.name.clone(), topic.min_isr)).collect(),
            min_isr_unknown: layout.min_isr_unknown,
            has_reassignment: self.has_reassignment(),
            story: story::setup(layout, &layout.notes[..shareable]),
        })
    }
}
