//! Chooses brokers for new replicas round-robin, preferring racks in which the partition has no replica yet.

use std::collections::BTreeSet;

use paste::layout::Layout;

use crate::model::cluster::Cluster;

pub(crate) struct Placer<'a> {
    layout: &'a Layout,
    /// The ids of the brokers that may get a replica.
    candidates: Vec<i32>,
    /// The racks of the candidates.
    racks: BTreeSet<&'a str>,
    /// The index in `candidates` at which the next search starts.
    next: usize,
}

impl<'a> Placer<'a> {
    /// The candidates are the running brokers that certainly exist, except those in `avoided`. A broker may not exist
    /// if it was made up to fill a gap in the pasted text, or if only a reassignment plan names it.
    pub fn new(layout: &'a Layout, cluster: &Cluster, avoided: &[i32]) -> Placer<'a> {
        let is_excluded = |id: &i32| avoided.contains(id) || layout.open.planned_brokers.contains(id);
        let usable = layout
            .brokers
            .iter()
            .filter(|broker| cluster.runs(broker.id) && !broker.made_up && !is_excluded(&broker.id));
        let racks = usable.clone().filter_map(|broker| broker.rack.as_deref()).collect();
        Placer { layout, candidates: usable.map(|broker| broker.id).collect(), racks, next: 0 }
    }

    fn rack(&self, id: i32) -> Option<&'a str> {
        self.layout.broker(id)?.rack.as_deref()
    }

    /// Adds brokers to `replicas` until it has `copies` entries.
    pub fn fill(&mut self, replicas: Vec<i32>, copies: usize) -> Result<Vec<i32>, String> {
        self.fill_avoiding(replicas, copies, &[])
    }

    /// Like `fill`, but never adds a broker in `avoided`.
    pub fn fill_avoiding(
        &mut self,
        mut replicas: Vec<i32>,
        copies: usize,
        avoided: &[i32],
    ) -> Result<Vec<i32>, String> {
        while replicas.len() < copies {
            let used_racks = Vec::from_iter(replicas.iter().filter_map(|id| self.rack(*id)));
            let has_unused_rack = self.racks.iter().any(|rack| !used_racks.contains(rack));
            let is_suitable = |id: i32| {
                !replicas.contains(&id)
                    && !avoided.contains(&id)
                    && (!has_unused_rack || self.rack(id).is_some_and(|rack| !used_racks.contains(&rack)))
            };
            let mut round_robin = (0..self.candidates.len()).map(|n| (self.next + n) % self.candidates.len());
            let found =
                round_robin.find(|at| is_suitable(self.candidates[*at])).ok_or("Too few brokers are running.")?;
            replicas.push(self.candidates[found]);
            self.next = found + 1;
        }
        Ok(replicas)
    }
}
