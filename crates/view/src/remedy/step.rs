//! The steps of a remedy, and the story lines that carry them out.

use replication::base::id::{BrokerId, ControllerId, NodeId, TopicPartition};
use simulation::world::World;

use crate::name;
use crate::problem::fault::{Fault, FaultKind, Faults};

#[derive(Clone, PartialEq, Debug)]
pub enum Step {
    Undo(Vec<Fault>),
    /// Waits until the controller has noticed that these partitions have lost their leaders.
    AwaitOffline(Vec<TopicPartition>),
    /// Stops brokers that an unclean election would prefer to a replica with more records.
    Stop(Vec<BrokerId>),
    Elect(Vec<Election>),
    /// Waits until these brokers have finished a controlled shutdown, which nothing can cancel.
    AwaitExit(Vec<BrokerId>),
    /// Starts the brokers of `Stop` or `AwaitExit` again.
    Start(Vec<BrokerId>),
    /// Removes a voter that has lost its disk from a dynamic quorum, and adds it again with its new directory.
    ReplaceVoter(ControllerId),
    /// Limits the reassignments of these partitions to a rate in bytes per second.
    Throttle(Vec<TopicPartition>, u64),
    /// Lifts the limits on a broker's network and disk.
    AddBandwidth(BrokerId),
}

/// An unclean election.
#[derive(Clone, PartialEq, Debug)]
pub struct Election {
    pub partition: TopicPartition,
    pub leader: BrokerId,
    /// The replicas that are down and have fewer records. One of them could be elected if it returned first.
    pub keep_down: Vec<BrokerId>,
}

impl Step {
    /// The processes that it starts, with both roles of a combined node.
    pub fn started(&self) -> Vec<NodeId> {
        match self {
            Step::Undo(faults) => {
                faults.iter().filter(|it| it.kind <= FaultKind::Halted).flat_map(Fault::holders).collect()
            }
            Step::Start(brokers) => brokers.iter().copied().map(NodeId::Broker).collect(),
            _ => Vec::new(),
        }
    }

    /// The lines of the step, and the conditions that hold once it has taken effect.
    fn lines_and_effects(&self, world: &World, faults: &Faults) -> (Vec<String>, Vec<String>) {
        let cluster = &world.cluster;
        let partition = |id: &TopicPartition| name::partition(cluster.metadata(), *id);
        match self {
            Step::Undo(undone) => {
                let brokers = undone.iter().filter(|it| it.kind <= FaultKind::Isolated).flat_map(|it| &it.nodes);
                let effects = brokers.filter_map(|node| Some(format!("{} state=running", node.broker()?)));
                (vec![faults.undo(world, undone)], effects.collect())
            }
            Step::AwaitOffline(all) => {
                (Vec::new(), all.iter().map(|id| format!("{} leader=none", partition(id))).collect())
            }
            Step::AwaitExit(all) => (Vec::new(), all.iter().map(|id| format!("{id} state=down")).collect()),
            Step::Stop(all) => all.iter().map(|id| (format!("stop {id}"), format!("{id} state=down"))).unzip(),
            Step::Start(all) => all.iter().map(|id| (format!("start {id}"), format!("{id} state=running"))).unzip(),
            Step::Elect(all) => {
                let named = all.iter().map(|it| (partition(&it.partition), it.leader.0));
                named.map(|(name, leader)| (format!("elect unclean {name}"), format!("{name} leader={leader}"))).unzip()
            }
            Step::ReplaceVoter(id) => {
                let lines = format!("run until quorum state=active\nremove-voter {id}\nrun 3s\nadd-voter {id}");
                (vec![lines], vec![format!("{id} role=follower")])
            }
            Step::Throttle(all, rate) => {
                let line = |id| {
                    let record = cluster.registration(id)?;
                    let target = record.replicas.iter().filter(|broker| !record.removing_replicas.contains(broker));
                    let target = Vec::from_iter(target.map(|broker| broker.0.to_string())).join(",");
                    Some(format!("reassign {} replicas={target} throttle={rate}B/s additional=true", partition(&id)))
                };
                (all.iter().copied().filter_map(line).collect(), Vec::new())
            }
            Step::AddBandwidth(broker) => (vec![format!("bandwidth {broker} off")], Vec::new()),
        }
    }
}

/// Each step waits until the one before it has taken effect. With `awaits_last`, the lines also wait for the last one.
pub(super) fn lines(steps: &[Step], world: &World, faults: &Faults, awaits_last: bool) -> String {
    let mut all = Vec::new();
    for (index, step) in steps.iter().enumerate() {
        let (lines, effects) = step.lines_and_effects(world, faults);
        all.extend(lines);
        // A broker that is on its way out won't be running again first.
        if steps.get(index + 1).map_or(awaits_last, |next| !matches!(next, Step::AwaitExit(_))) {
            all.extend(effects.iter().map(|effect| format!("run until {effect} max=60s")));
            // The conditions are about the controller's metadata, which the brokers have yet to apply.
            all.push("run 1s".into());
        }
    }
    all.join("\n")
}
