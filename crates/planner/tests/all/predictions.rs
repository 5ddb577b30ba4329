//! On random clusters, what an answer predicts is what its story shows. The story runs with history, ledger and
//! invariants, goes on for another minute, and sends real records.

use std::collections::BTreeSet;

use paste::layout::{Partition, Topic};
use paste::words::commas;
use planner::answer::{Answer, Fault, Question, Target};
use simulation::digest::Digest;

use crate::{partitions_labelled, planner, run};

const SEEDS: u64 = 20;
/// Broker ids, as irregular as those of real clusters.
const IDS: [i32; 5] = [0, 11, 100, 1003, 44256];

/// A paste with five brokers in three racks, one of which may be down, and two topics of up to three partitions.
fn random_cluster(seed: u64) -> String {
    let mut draws = 0u64;
    let mut random_below = |n: usize| {
        draws += 1;
        (Digest::of(&(seed, draws)) >> 24) as usize % n
    };
    // An index past the five ids, which is drawn 7 times in 12, means that no broker is down.
    let (down, has_elr) = (IDS.get(random_below(12)), random_below(2) == 0);
    let node = |id: &i32| format!("k:9092 (id: {id} rack: r{} isFenced: {})\n", id % 3, Some(id) == down);
    let mut text: String = IDS.iter().map(node).collect();
    text += "LeaderId: 7\nMaxFollowerLag: 0\nCurrentVoters: [7]\n";
    for topic in ["a", "b"] {
        let (copies, min_isr, unclean) =
            ([1usize, 2, 3, 3, 3, 4][random_below(6)], [1, 2, 2, 3][random_below(4)], random_below(4) == 0);
        text += &format!(
            "Topic: {topic} Configs: min.insync.replicas={min_isr},unclean.leader.election.enable={unclean}\n"
        );
        for number in 0..3 {
            let mut free = IDS.to_vec();
            let replicas: Vec<i32> = (0..copies).map(|_| free.remove(random_below(free.len()))).collect();
            let (isr, mut elr): (Vec<i32>, Vec<i32>) =
                replicas.iter().partition(|id| Some(*id) != down && random_below(5) > 0);
            if !isr.is_empty() {
                elr.truncate(copies.min(min_isr).saturating_sub(isr.len()));
                let (leader, elr) = (isr[random_below(isr.len())], if has_elr { commas(elr) } else { "N/A".into() });
                let (replicas, isr) = (commas(replicas), commas(isr));
                text += &format!(
                    "Topic: {topic} Partition: {number} Leader: {leader} Replicas: {replicas} Isr: {isr} Elr: {elr}\n"
                );
            }
        }
    }
    text
}

/// Story lines that fail unless the partition is as the answer says.
fn expectations_for(answer: &Answer, topic: &Topic, before: &Partition) -> String {
    let name = format!("{}-{}", topic.name, before.number);
    let has_finding = |label: &str| partitions_labelled(answer, label).contains(&name);
    if has_finding("No leader") {
        return format!("expect {name} leader=none\n");
    }
    let leader =
        IDS.into_iter().find(|id| has_finding(&format!("Led by broker {id} instead"))).or(before.leader).unwrap();
    // In the story a leader has three records, and a replica that is out of sync has two.
    let records = if has_finding("May lose acknowledged records") { 2 } else { 3 };
    let error = if has_finding("Refuse acks=all") || before.isr.len() < topic.min_isr.min(before.replicas.len()) {
        "NOT_ENOUGH_REPLICAS"
    } else {
        "NONE"
    };
    format!(
        "expect {name} leader={leader} leo={records}\n\
         request produce b{leader} {name} value=x\nrun 100ms\nexpect answer error={error}\n"
    )
}

#[test]
fn outages_turn_out_as_predicted() {
    let mut labels = BTreeSet::new();
    for seed in 0..SEEDS {
        let cluster = planner(&random_cluster(seed));
        let running = Vec::from_iter(cluster.layout().brokers.iter().filter(|broker| !broker.down));
        let broker = running[seed as usize % running.len()];
        let target = if seed % 3 == 0 { Target::Rack(broker.rack.clone().unwrap()) } else { Target::Broker(broker.id) };
        for fault in [Fault::Stop, Fault::Crash, Fault::Gone] {
            let answer = cluster.answer(&Question::WhatIf { target: target.clone(), fault }).unwrap();
            let partitions = cluster
                .layout()
                .topics
                .iter()
                .flat_map(|topic| topic.partitions.iter().map(move |partition| (topic, partition)));
            let expectations: String =
                partitions.map(|(topic, before)| expectations_for(&answer, topic, before)).collect();
            run(&format!("{}{}run 1min\n{expectations}", answer.setup, answer.play));
            labels.extend(answer.findings.into_iter().map(|finding| finding.label));
        }
    }
    for label in ["No leader", "Refuse acks=all", "May lose acknowledged records", "Led by broker 0 instead"] {
        assert!(labels.contains(label), "no random cluster led to: {label}");
    }
}

/// The lab, which runs stories on a real Kafka, recorded what kafka-topics printed, then stopped broker 2 and wrote to
/// every partition.
#[test]
fn on_a_real_cluster_the_same_partitions_refuse_writes() {
    let recording =
        include_str!("../../../lab/recordings/a_planned_restart_makes_the_foretold_partitions_refuse.jsonl");
    let acts: Vec<serde_json::Value> = recording.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    let pasted = acts.iter().find(|act| act["do"] == "describe").unwrap()["result"].as_str().unwrap();
    let refused = acts.iter().filter(|act| act["result"]["error"] == "NOT_ENOUGH_REPLICAS");
    let refused = Vec::from_iter(refused.filter_map(|act| act["partition"].as_str()));
    assert_eq!(refused.len(), 2);
    assert_eq!(partitions_labelled(&crate::what_if(&planner(pasted), 2, Fault::Stop), "Refuse acks=all"), refused);
}
