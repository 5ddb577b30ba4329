//! A view of one partition: the state of its sample, with slots translated to real broker ids.
//!
//! A *sample* is a small engine run that similar partitions share. A *slot* is a broker's number within that run.

use std::rc::Rc;

use super::sample::{Slot, State};

pub(crate) struct Partition<'a> {
    /// Its position among all partitions of the pasted cluster.
    pub index: usize,
    pub state: Rc<State>,
    /// The broker id of each slot.
    pub(super) brokers: &'a [i32],
}

impl Partition<'_> {
    pub fn ids(&self, slots: &[Slot]) -> Vec<i32> {
        slots.iter().map(|slot| self.brokers[*slot as usize]).collect()
    }

    /// Whether the broker fills one of `slots`, for example one of `state.isr`.
    pub fn has(&self, slots: &[Slot], broker: i32) -> bool {
        slots.iter().any(|slot| self.brokers[*slot as usize] == broker)
    }

    pub fn leader(&self) -> Option<i32> {
        self.state.leader.map(|slot| self.brokers[slot as usize])
    }

    pub fn replicas(&self) -> Vec<i32> {
        self.ids(&self.state.replicas)
    }

    /// The replicas that it has once a running reassignment has ended.
    pub fn target(&self) -> Vec<i32> {
        self.ids(&Vec::from_iter(self.state.staying()))
    }

    pub fn out_of_sync(&self) -> Vec<i32> {
        self.ids(&Vec::from_iter(self.state.out_of_sync()))
    }
}

impl State {
    /// Whether it has a leader that accepts acks=all.
    pub fn is_writable(&self) -> bool {
        self.leader.is_some() && !self.rejects
    }

    pub fn is_moving(&self) -> bool {
        !self.adding.is_empty() || !self.removing.is_empty()
    }

    /// The replicas that no reassignment is removing.
    pub fn staying(&self) -> impl Iterator<Item = Slot> {
        self.replicas.iter().copied().filter(|slot| !self.removing.contains(slot))
    }

    pub fn runs(&self, slot: Slot) -> bool {
        self.stopped_by[slot as usize].is_none()
    }

    /// The replicas that are down or outside the ISR, and worth waiting for. An observer is not, because it never joins
    /// the ISR. Nor is a replica that is being removed, unless there is no leader: then it may be needed to lead.
    pub fn out_of_sync(&self) -> impl Iterator<Item = Slot> {
        self.replicas.iter().copied().filter(|slot| {
            let is_exempt = self.observers.contains(slot) || self.removing.contains(slot) && self.leader.is_some();
            !(is_exempt || self.isr.contains(slot) && self.runs(*slot))
        })
    }

    /// Whether a replica is down or outside the ISR. Observers do not count, nor, as in kafka-topics, does a replica
    /// that is being added.
    pub fn is_under_replicated(&self) -> bool {
        let is_exempt = |slot: &Slot| self.adding.contains(slot) || self.observers.contains(slot);
        self.replicas.iter().any(|slot| !(is_exempt(slot) || self.isr.contains(slot) && self.runs(*slot)))
    }

    pub fn is_healthy(&self) -> bool {
        self.is_writable() && self.out_of_sync().next().is_none()
    }

    /// Whether the preferred replica is in sync while another replica leads.
    pub fn can_elect_preferred(&self) -> bool {
        self.isr.contains(&self.replicas[0]) && self.leader.is_some_and(|leader| leader != self.replicas[0])
    }
}
