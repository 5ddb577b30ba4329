//! A sentence can have the right figures and yet mislead. This reads a caption in English, and checks what a visitor
//! would take its words to imply.

use explain::narration::claim::Loss::{MoreLost, RecordLost, RecordsLost};
use explain::narration::claim::{Claim, Partition, Statement};
use replication::base::id::{BrokerId, NodeId};
use replication::message::Purpose;
use simulation::network::Path;
use view::board::{ProblemKind, ProblemView};

use super::claims::{Checker, number, word};
use super::english;

/// The sentences that imply something false. `before` has the problems that were open when the act began.
pub fn false_implications(checker: &Checker<'_>, before: &[ProblemView]) -> Vec<String> {
    let misleads = |it: &&Statement| !implies_truth(checker, it) || !is_rightly_called_old(it, before);
    checker.narration.statements.iter().filter(misleads).map(|it| format!("misleading: {it:?}")).collect()
}

fn implies_truth(checker: &Checker<'_>, Statement { claim, message, .. }: &Statement) -> bool {
    let (sentence, partitions) = (english(std::slice::from_ref(message)), checker.user_partitions());
    let says = |words| sentence.contains(words);
    if says("nothing can be written") {
        partitions.iter().all(|(_, it)| it.leader.is_none())
    } else if says("the leader's session") || says("The leader's heartbeats") {
        partitions.len() <= 1
    } else if says("of lag") && says("will be removed from the ISR.") {
        // Unlike a fencing, a lag check removes a broker only where it lags.
        partitions.len() <= 1
    } else if matches!(claim, Claim::Loss(RecordLost | RecordsLost | MoreLost) | Claim::Problem(ProblemKind::Lost)) {
        // Otherwise acks=all would seem to have broken its promise.
        checker.has_lost_acknowledged()
    } else if says("without closing its connections") && english(&checker.narration.headline).contains("Writes") {
        checker.board.producers.iter().any(|it| Some(&it.node) == word(message, "client").as_ref())
    } else if says("once its fetches show") {
        partitions.iter().any(|(_, it)| it.leader.is_some())
    } else if says("needed a new one") {
        let mut others = partitions.iter().filter(|(name, _)| !says(name));
        others.all(|(_, it)| it.leader == it.replicas.first().copied())
    } else if says("Only clients can reach") {
        checker.cluster().brokers().any(|(id, _)| checker.names(&id.to_string()) && !checker.is_down(id))
    } else if says("has to register") || says("can't register again") {
        !is_cut_off_from_controller(checker, BrokerId(number(message, "broker").unwrap() as i32))
    } else if matches!(claim, Claim::Removal(_)) && (says("truncate") || says("which erased") || says("which held")) {
        // The stage draws only the user's records.
        let mut removals = checker.facts.iter().filter(|it| it.kind == "truncated");
        let has_own = removals.any(|it| {
            (it.reasons == ["truncation"]) == says("truncate") && !it.partition.as_ref().unwrap().starts_with("__")
        });
        has_own != says("internal topic")
    } else {
        true
    }
}

pub fn is_cut_off_from_controller(checker: &Checker<'_>, broker: BrokerId) -> bool {
    let (cluster, node) = (checker.cluster(), NodeId::Broker(broker));
    let is_cut = |from, to| cluster.network.condition_of(Path { from, to, purpose: Some(Purpose::Heartbeat) }).cut;
    cluster.deciding_controller().map(NodeId::Controller).is_some_and(|it| is_cut(node, it) || is_cut(it, node))
}

/// "Still" says that as many partitions were at least as badly off before the act.
fn is_rightly_called_old(Statement { claim, message, .. }: &Statement, before: &[ProblemView]) -> bool {
    use ProblemKind::*;
    let earlier: &[_] = match claim {
        _ if word(message, "adverb").as_deref() != Some("still") => return true,
        Claim::Problem(Offline) => &[Offline],
        Claim::Problem(DeadLeader) => &[Offline, DeadLeader],
        Claim::Problem(Rejected) | Claim::Partition(Partition::UnderMinIsr) => &[Offline, UnderMinIsr],
        Claim::Problem(Blocked) => &[Offline, DeadLeader, UnderMinIsr, DeadFollower, Blocked],
        _ => return true,
    };
    let count: u32 = before.iter().filter(|it| earlier.contains(&it.kind)).map(|it| it.partition_count).sum();
    // An internal partition is counted only once it is in use.
    number(message, "count").unwrap() - number(message, "internal").unwrap() <= i64::from(count)
}
