//! Which brokers are down. Few texts say so, but leaders and ISRs give most of it away.

use super::Resolver;
use crate::layout::Broker;
use crate::layout::NoteKind::{self, Conflict, Guessed, Read};
use crate::read::is_name_character;

/// What the partitions show about one broker.
#[derive(Default)]
struct Evidence {
    leads: bool,
    /// It is in the ISR of a partition that has a leader.
    in_sync: bool,
    /// A partition has no leader although this broker could be elected.
    not_elected: bool,
    out_of_sync: bool,
    /// It is outside an ISR for a reason that needs no failure: it is being added, or its leader logged its lag.
    copying: bool,
    /// A plan moves a replica to it.
    planned: bool,
}

impl Resolver<'_> {
    pub(super) fn decide_liveness(&mut self) {
        for id in self.ids.clone() {
            let (down, reason) = self.is_down(id);
            let chosen = self.choices.down.get(&id).copied();
            if let (Some((kind, text)), None) = (reason, chosen) {
                self.remark(kind, format!("broker {id}"), text);
            }
            let guessed = matches!(reason, Some((Guessed | Conflict, _)));
            let rack = self.rack(id);
            self.layout.brokers.push(Broker { id, rack, down: chosen.unwrap_or(down), guessed });
        }
    }

    fn rack(&mut self, id: i32) -> Option<String> {
        let written = self.choices.racks.get(&id).or_else(|| self.facts.brokers.get(&id)?.rack.as_ref())?.trim();
        let name: String = written.chars().take(60).map(|c| if is_name_character(c) { c } else { '-' }).collect();
        if name != written {
            self.remark(
                Read,
                format!("broker {id}"),
                "the rack's name is reduced to 60 letters, digits, dots and dashes.",
            );
        }
        (!name.is_empty()).then_some(name)
    }

    fn is_down(&self, id: i32) -> (bool, Option<(NoteKind, &'static str)>) {
        let seen = self.evidence(id);
        let is_ours = self.choices.added_brokers.contains(&id) || self.stand_ins.contains(&id);
        let unlisted =
            (self.facts.lists_live_brokers && !is_ours || self.layout.quorum.silent.contains(&id)).then_some(false);
        let (down, kind, text) = match self.facts.brokers.get(&id).and_then(|broker| broker.alive).or(unlisted) {
            Some(false) if seen.in_sync => {
                (false, Conflict, "reported as down, but in sync somewhere. Taken as running.")
            }
            Some(false) => (true, Read, "down."),
            Some(true) if seen.out_of_sync => (false, Read, "running, but not in sync everywhere."),
            Some(true) => return (false, None),
            None if seen.not_elected && seen.leads => {
                (false, Conflict, "leads one partition, but was not elected for another. Taken as running.")
            }
            None if seen.not_elected && seen.in_sync => {
                (false, Conflict, "in sync for one partition, but not elected for another. It may just have failed.")
            }
            None if seen.in_sync => return (false, None),
            None if seen.not_elected => (true, Read, "down, or a partition without a leader would have elected it."),
            None if seen.copying => (false, Guessed, "in no ISR, but seen copying. Taken as running and late."),
            None if seen.out_of_sync => (true, Guessed, "missing from every ISR. Taken as down, but may only be late."),
            None if seen.planned => (false, Guessed, "only named in the plan. Taken as running and empty."),
            None => return (false, None),
        };
        (down, Some((kind, text)))
    }

    fn evidence(&self, id: i32) -> Evidence {
        let mut seen = Evidence::default();
        for topic in self.layout.topics.iter().filter(|topic| !topic.marked_for_deletion) {
            for partition in &topic.partitions {
                let in_isr = partition.isr.contains(&id);
                seen.leads |= partition.leader == Some(id);
                seen.in_sync |= in_isr && partition.leader.is_some() && !partition.only_planned;
                seen.not_elected |= partition.leader.is_none() && (in_isr || partition.elr.contains(&id));
                seen.out_of_sync |= !in_isr && partition.replicas.contains(&id);
                seen.copying |= partition.adding.contains(&id) || partition.backlog.contains_key(&id);
                seen.planned |= !partition.only_planned && partition.target.iter().flatten().any(|to| *to == id);
            }
        }
        seen
    }
}
