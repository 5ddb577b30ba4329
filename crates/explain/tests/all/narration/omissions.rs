//! Reads a caption in English, as a visitor does. It must tell every loss, truncation, failed send and outage, and must
//! not contradict the producer's card or the tally.

use replication::base::id::{BrokerId, NodeId};
use view::board::{RecordMark, Safety, SendResult};
use view::ledger::{LedgerRow, LossCause};

use super::claims::Checker;
use super::english;
use super::implications::is_cut_off_from_controller;

const OF_NO_LEADER: [&str; 4] = ["no leader", "No new leader", "can't serve", "for a leader"];
const OF_PAUSED_LEADER: [&str; 3] = ["paused", "waiting for the leader", "can't be committed"];
const OF_TOO_FEW: [&str; 5] = ["too few", "Too few", "lack of in-sync", "more in-sync", "ewer than"];
const OF_NO_CONTROLLER: [&str; 6] =
    ["controller is down", "no active controller", "majority", "No controller", "vote", "won the"];

/// What the caption leaves out, and what it contradicts.
pub fn omissions(checker: &Checker<'_>) -> Vec<String> {
    let caption = english(&[&checker.narration.headline[..], &checker.narration.text].concat());
    let owed = owed(checker);
    // A caption has four sentences.
    let untold = owed.iter().filter(|(_, words)| owed.len() <= 4 && !words.iter().any(|word| caption.contains(word)));
    untold.map(|(what, _)| format!("untold: {what}")).chain(contradictions(checker, &caption)).collect()
}

/// Each thing that must be told, with the words of which one must be in the caption.
fn owed(checker: &Checker<'_>) -> Vec<(&'static str, &'static [&'static str])> {
    let (cluster, partitions) = (checker.cluster(), checker.user_partitions());
    let has_user_partition = |name: &Option<String>| partitions.iter().any(|(own, _)| Some(own) == name.as_ref());
    let has_removal = |reason: &str| {
        checker
            .facts
            .iter()
            .any(|it| it.kind == "truncated" && it.reasons == [reason] && has_user_partition(&it.partition))
    };
    let has_leader =
        |name: &str| {
            let id = checker.id_of(name).unwrap();
            cluster.registration(id).unwrap().leader.is_some_and(|leader| {
                view::problem::health::is_unregistered(cluster, leader) == checker.is_down(leader)
            })
        };
    let is_short = |name: &str| {
        let id = checker.id_of(name).unwrap();
        (cluster.registration(id).unwrap().isr.len() as i32)
            < cluster.metadata().unwrap().effective_min_insync_replicas(id)
    };
    let has_controller = cluster.controllers().any(|id| is_running(checker, NodeId::Controller(id)));
    let is_paused = |id| cluster.slot(NodeId::Broker(id)).is_some_and(|slot| slot.paused && slot.node().is_some());
    let all: [(_, _, &[_]); 8] = [
        (checker.lost.iter().any(|row| has_user_partition(&row.partition)), "a loss", &[" lost"]),
        (has_removal("truncation"), "a truncation", &["truncate"]),
        (
            has_removal("power-loss") || has_removal("disk-loss"),
            "a wiped log",
            &["which erased", "which held", "is lost", "are lost", "being lost"],
        ),
        (
            checker.applications.iter().any(|it| it.kind == "send-failed"),
            "a failed send",
            &["failed", "given up", "threw"],
        ),
        (partitions.iter().any(|(name, _)| !has_leader(name)), "a missing leader", &OF_NO_LEADER),
        (
            partitions.iter().any(|(name, _)| has_leader(name) && is_short(name)),
            "too few in-sync replicas",
            &OF_TOO_FEW,
        ),
        (partitions.iter().any(|(_, it)| it.leader.is_some_and(is_paused)), "a paused leader", &OF_PAUSED_LEADER),
        (!has_controller, "a missing controller", &OF_NO_CONTROLLER),
    ];
    all.into_iter().filter(|(applies, ..)| *applies).map(|(_, what, words)| (what, words)).collect()
}

fn is_running(checker: &Checker<'_>, node: NodeId) -> bool {
    checker.cluster().slot(node).is_some_and(|slot| slot.node().is_some() && !slot.paused)
}

/// Such a broker doesn't learn that it has been replaced, and so goes on accepting records.
fn is_isolated_and_running(checker: &Checker<'_>, broker: BrokerId) -> bool {
    is_running(checker, NodeId::Broker(broker)) && is_cut_off_from_controller(checker, broker)
}

fn contradictions(checker: &Checker<'_>, caption: &str) -> Vec<String> {
    let Checker { board, narration, lost, time, .. } = checker;
    let (mut wrong, caption) = (Vec::new(), caption.replace("Record", "record"));
    let mut expect = |words: &str, holds: bool| {
        wrong.extend((caption.contains(words) && !holds).then(|| format!("contradicted: {words}")))
    };
    expect("Nothing was lost.", board.tally.unwrap().lost == 0);
    expect("so nothing was lost", board.tally.unwrap().lost == 0);
    // A count that is still rising would be out of date before anybody has read it.
    let is_rising = |row: &&LedgerRow| {
        time - row.sent_at < 500_000
            && match row.loss.as_ref().unwrap().cause {
                LossCause::NeverAppended { .. } | LossCause::DeposedLeader { .. } => true,
                LossCause::NotCopied { appended_by, .. } => is_isolated_and_running(checker, BrokerId(appended_by)),
                _ => false,
            }
    };
    let newest = lost.iter().copied().max_by_key(|row| row.sent_at);
    expect("records are lost", board.sending.is_none() || !newest.as_ref().is_some_and(is_rising));
    let is_rejected = caption.split(". ").any(|it| it.starts_with("Writes") && it.contains("being rejected"));
    expect("being rejected", !is_rejected || board.sending.as_ref().is_none_or(|it| it.acks == "all"));
    let card = narration.record.as_ref().and_then(|sent| {
        board.producers.iter().find(|it| it.node == sent.producer)?.told.as_ref()?.iter().find(|it| it.n == sent.n)
    });
    if let Some(card) = card {
        let (record, is_done) =
            (format!("record {}", card.name), matches!(card.result, SendResult::Written | SendResult::Sent));
        let is_safe = is_done && card.safety == Some(Safety::Safe) && !card.is_at_risk;
        expect(&format!("{record} is safe"), is_safe);
        expect(&format!("{record} is now safe"), is_safe);
        expect(&format!("{record} isn't safe"), !is_safe);
        expect(&format!("{record} is being replicated"), !is_safe);
        expect(&format!("whether {record} will survive"), !is_safe && card.mark != Some(RecordMark::Lost));
        expect(&format!("{record} is acknowledged"), card.result == SendResult::Written);
        expect(&format!("{record} isn't acknowledged"), !is_done);
        expect(&format!("{record} is lost"), card.mark == Some(RecordMark::Lost));
        expect("given up on your record", card.result == SendResult::Failed);
    }
    wrong
}
