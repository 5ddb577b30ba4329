//! Decides from a verdict whether a remedy is a fix.

use replication::base::id::{NodeId, TopicPartition};

use super::verdict::{Verdict, count, health};

/// Lasting damage other than lost records, the worst first.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Harm {
    LosesMetadata,
    Halts(Vec<NodeId>),
    /// These partitions had a leader, and end up without one.
    TakesOffline(Vec<TopicPartition>),
    /// These partitions keep a leader, but end up without their minimum ISR or their full ISR.
    ShrinksIsr(Vec<TopicPartition>),
    WeakensQuorum,
}

/// The price of a remedy.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Effects {
    pub harms: Vec<Harm>,
    /// How many acknowledged records are still on a disk, and won't survive.
    pub lost: u32,
    /// How many more are lost that were never committed, and that the alternative doesn't keep either.
    pub lost_anyway: u32,
    /// See `Verdict::lost_waiting`.
    pub lost_waiting: u32,
    /// The partitions that are offline only for a while. That is a cost, but doesn't rule out a fix.
    pub interrupted: Vec<TopicPartition>,
    /// The other partitions that reject acks=all writes for a while, which is a cost too.
    pub rejecting: Vec<TopicPartition>,
}

/// Ranks remedies. No number of records that are still waiting in a producer outweighs one that is already on a disk.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Loss {
    pub stored: u32,
    waiting: u32,
}

impl Effects {
    pub fn loss(&self) -> Loss {
        Loss { stored: self.lost, waiting: self.lost_waiting }
    }

    pub fn is_fix(&self) -> bool {
        self.harms.is_empty() && self.loss() == Loss::default()
    }
}

impl Verdict {
    /// Given the verdict on `waiting`, it leaves out the harm and the outages that come without the remedy too.
    pub fn effects(&self, waiting: Option<&Verdict>) -> Effects {
        // Every field is named, so a new one doesn't compile until it has been weighed here.
        let Verdict {
            // What a remedy achieves is for its goal to judge.
            fixed: _,
            worse,
            interrupted,
            dipped,
            lost,
            lost_internal,
            lost_anyway,
            lost_waiting,
            deleted,
            changes_retention,
            // These records are still on a disk. If their partition had a leader before, it is in `worse`.
            stranded: _,
            halted,
            has_lost_metadata,
            is_quorum_weaker,
            world,
        } = self;
        let health_after = |id: &TopicPartition| health(&world.cluster, *id);
        let is_own = |id: &TopicPartition| waiting.is_none_or(|it| health_after(id) < health(&it.world.cluster, *id));
        let (offline, shrunk): (Vec<_>, Vec<_>) =
            worse.iter().copied().filter(is_own).partition(|id| health_after(id).is_none());
        let halted = halted.iter().filter(|node| waiting.is_none_or(|it| !it.halted.contains(node)));
        let halted = Vec::from_iter(halted.copied());
        let harms = [
            (*has_lost_metadata && waiting.is_none_or(|it| !it.has_lost_metadata)).then_some(Harm::LosesMetadata),
            (!halted.is_empty()).then_some(Harm::Halts(halted)),
            (!offline.is_empty()).then_some(Harm::TakesOffline(offline)),
            (!shrunk.is_empty()).then_some(Harm::ShrinksIsr(shrunk)),
            is_quorum_weaker.then_some(Harm::WeakensQuorum),
        ];
        let stays_online = |id: &TopicPartition| {
            waiting.is_none_or(|it| !it.interrupted.contains(id) && health(&it.world.cluster, *id).is_some())
        };
        let keeps_minimum = |id: &TopicPartition| {
            waiting.is_none_or(|it| !it.dipped.contains(id) && health(&it.world.cluster, *id).is_some_and(|it| it.0))
        };
        // A broker that returns applies the retention that was set all along, which is no loss.
        let deleted = if *changes_retention { count(deleted) } else { 0 };
        Effects {
            harms: harms.into_iter().flatten().collect(),
            lost: count(lost) + lost_internal + deleted,
            lost_anyway: count(lost_anyway),
            lost_waiting: *lost_waiting,
            interrupted: interrupted.iter().copied().filter(stays_online).collect(),
            rejecting: dipped.iter().copied().filter(|id| !interrupted.contains(id) && keeps_minimum(id)).collect(),
        }
    }
}
