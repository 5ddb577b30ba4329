//! What the narration says about full disks, log recovery, followers that need time to catch up, and retention.

use replication::base::id::{BrokerId, NodeId};
use replication::broker::quota::Side;
use scenario::language::command::Command;
use simulation::bandwidth::TransferStatus;
use view::board::backlog::transfer_bottleneck;
use view::board::{BacklogView, Bottleneck, BottleneckKind, Outlook, PartitionView, ReplicaRole};
use view::event::consequence::{Kind, Reason};
use view::process::as_broker;

use super::caption::{Caption, Rank};
use super::placement;
use super::situation::{Situation, broker_of};
use crate::{Message, amount, bottleneck};

/// The caption for brokers that a full disk has halted since the act (the latest thing done to the cluster), or else
/// for one that the act has started and that is still recovering its logs.
pub fn caption(situation: &Situation<'_>) -> Option<Caption> {
    let since_act = |kind, id| situation.consequences.iter().any(|one| one.kind == kind && broker_of(one) == Some(id));
    let halted = situation.board.brokers.iter().filter(|it| it.halted.is_some() && since_act(Kind::Halted, it.id));
    let brokers = Vec::from_iter(halted.map(|broker| broker.id));
    if !brokers.is_empty() {
        let (headline, text) = (message!("narration-halted", brokers), message!("narration-halted-text"));
        let caption = Caption::new(Rank::Halted, headline, text, &[]);
        return Some(caption.preceded_by(placement::single_copies(situation, &brokers)));
    }
    let mut started = situation.board.brokers.iter().filter(|it| since_act(Kind::RecoveryBegan, it.id));
    let (broker, recovery) =
        started.find_map(|it| Some((it.id, situation.cluster().log_recovery(BrokerId(it.id))?)))?;
    let text =
        message!("narration-recovering-why", size = amount::bytes(recovery.bytes), rate = amount::rate(recovery.rate));
    Some(Caption::new(Rank::Recovering, message!("narration-recovering", broker), text, &[]).waiting())
}

/// Adds sentences to the caption: what limits the followers of the first partition with a backlog, and what
/// retention has done since the act. Adds nothing if the act cannot cause either, or if the caption is about a halt or a
/// recovery. The sentences have no figures that change with every fetch.
pub fn add_to(caption: &mut Caption, situation: &Situation<'_>) {
    use Command::*;
    let can_cause = match situation.command() {
        // A single record causes no backlog, but can wait behind one. The caption then has the sentence of `transfer`.
        Produce(produce) if produce.every.is_none() && produce.records.count == 1 => {
            caption.text.iter().any(|sentence| sentence.id == "narration-transfer")
        }
        Produce(_) => true,
        Admin(_) | Start(_) | Resume(_) | Heal(_) | HoldReplica { .. } | Rate { .. } => true,
        Bandwidth { .. } | Capacity { .. } | VerifyReassignment { .. } | KafkaTool => true,
        _ => false,
    };
    if !can_cause || matches!(caption.rank, Rank::Halted | Rank::Recovering) {
        return;
    }
    let limits =
        situation.user_partitions().map(|partition| backlogs(situation, partition)).find(|all| !all.is_empty());
    // For a broker that is back, they say more than the rule about catching up.
    if limits.is_some() && caption.rank == Rank::Back {
        caption.text.clear();
    }
    caption.text.extend(limits.unwrap_or_default());
    let latest = |kind| situation.consequences.iter().rfind(|one| one.kind == kind);
    let Some(change) = latest(Kind::FollowerRestarted).or_else(|| latest(Kind::RetentionDeleted)) else { return };
    let (broker, partition) = (broker_of(change), change.partition.map(|id| situation.partition_name(id)));
    caption.text.push(match change.reason {
        Reason::Retention { by_size } => message!("narration-retention-deleted", partition, by_size),
        _ => message!("narration-follower-restarted", broker, partition),
    });
}

/// A sentence for each limit that holds back followers of a partition. It names all of them, so that it stays the same
/// while they take turns.
fn backlogs(situation: &Situation<'_>, partition: &PartitionView) -> Vec<Message> {
    // A restarted leader has its role before it serves fetches.
    if situation.partition_id(partition).and_then(|id| situation.cluster().acting_leader(id)).is_none() {
        return Vec::new();
    }
    // The limit and whether they fall further behind, with the followers.
    let mut groups: Vec<((Bottleneck, bool), Vec<i32>)> = Vec::new();
    for replica in partition.replicas.iter().filter(|replica| replica.role == ReplicaRole::Follower) {
        let Some(BacklogView { bottleneck: Some(limit), outlook, .. }) = &replica.backlog else { continue };
        // The bottleneck comes from a run ahead, which may see a throttle that its broker does not have yet.
        let cluster = situation.cluster();
        let process = cluster.slot(NodeId::Broker(BrokerId(limit.broker))).and_then(as_broker);
        let rate = |side| Some(process?.quota(side, cluster.now)?.limit);
        let current = match limit.kind {
            BottleneckKind::LeaderThrottle => rate(Side::Leader),
            BottleneckKind::FollowerThrottle => rate(Side::Follower),
            _ => Some(limit.limit),
        };
        if current != Some(limit.limit) {
            continue;
        }
        let key = (*limit, *outlook == Outlook::NotCatchingUp);
        match groups.iter_mut().find(|(known, _)| *known == key) {
            Some((_, brokers)) => brokers.push(replica.broker),
            None => groups.push((key, vec![replica.broker])),
        }
    }
    let sentence = |((limit, falls_behind), brokers): ((Bottleneck, bool), Vec<i32>)| {
        let (partition, limit) = (&partition.name, bottleneck::phrase(limit));
        match falls_behind {
            true => message!("narration-not-catching-up", brokers, partition, limit),
            false => message!("narration-copying", brokers, partition, limit),
        }
    };
    groups.into_iter().map(sentence).collect()
}

/// What limits the records that are now being transferred from one process to another, if that takes at least 50 ms.
pub fn transfer(situation: &Situation<'_>, from: NodeId, to: NodeId) -> Option<Message> {
    let cluster = situation.cluster();
    // `bytes / rate` is at least a twentieth of a second.
    let is_slow = |it: &TransferStatus| it.bytes.saturating_mul(20) >= it.rate;
    let transfers = cluster.transfers();
    let transfer = transfers.iter().find(|it| (it.from, it.to) == (from, to) && is_slow(it))?;
    let (from, to) = (view::name::node(cluster, from), view::name::node(cluster, to));
    Some(message!("narration-transfer", from, to, limit = bottleneck::phrase(transfer_bottleneck(cluster, transfer)?)))
}
