//! A busy leader that hands over loses the acks=1 records of its last few milliseconds.

use kafka_tools::TOOLS;
use scenario::runner::{Runner, run};
use scenario::story::Story;
use simulation::ledger::{Fate, Ledger};

const HANDOVERS: [&str; 3] = ["stop b1", "elect preferred t-0", "reassign t-0 replicas=2,3"];

/// Broker 1 leads, and broker 2 is the preferred leader.
fn play(cluster: &str, seed: u32, producer: &str, lines: &str) -> Runner {
    let text = format!(
        "cluster brokers=3 seed={seed} {cluster}\ntopic t assignment=1,2,3 min.insync.replicas=2\nproducer p {producer}\n\
         reassign t-0 replicas=2,3,1\nproduce t warm-up from=p\nsettle\nrun 2s\nbegin\n{lines}\n"
    );
    run(&Story::parse(&text, TOOLS).unwrap()).unwrap_or_else(|error| panic!("{text}{error}"))
}

/// The acknowledged records that each of six seeds loses at 500 records a second. The ledger must blame the handover.
fn losses(cluster: &str, producer: &str, handover: &str) -> Vec<u32> {
    let lines = format!("produce t k{{n}} rate=500 count=150 from=p\nrun 200ms\n{handover}\nrun 2s");
    let lost_with = |seed| {
        let history = play(cluster, seed, producer, &lines).history;
        let ledger = Ledger::new(history.world(), history.track());
        let batches = history.world().truth.senders.values().flat_map(|sender| sender.batches.iter());
        let lost = Vec::from_iter(batches.filter(|it| ledger.is_acknowledged(it) && ledger.fate(it) == Fate::Lost));
        for cause in lost.iter().map(|batch| ledger.explain_loss(batch).cause) {
            assert!(cause.is_handover(), "{cause:?}");
        }
        lost.iter().map(|batch| batch.records).sum()
    };
    (1..=6).map(lost_with).collect()
}

/// In six clean stops, Kafka 4.3.1 lost 0, 4, 3, 4, 0 and 3 records, and with `linger.ms=0` lost 4, 3, 3, 6, 2 and 5.
#[test]
fn a_handover_under_load_usually_loses_a_few_records_with_acks_1_and_none_with_acks_all() {
    for cluster in ["", "controllers=3", "controllers=3 process.roles=broker,controller"] {
        for handover in HANDOVERS {
            for (producer, least_runs) in [("acks=1", 4), ("acks=1 linger.ms=0", 6)] {
                let lost = losses(cluster, producer, handover);
                let is_like_kafka =
                    lost.iter().filter(|it| **it > 0).count() >= least_runs && lost.iter().all(|it| *it <= 7);
                assert!(is_like_kafka, "{cluster}, {handover}, {producer}: {lost:?}");
            }
            assert_eq!(losses(cluster, "acks=all", handover), [0; 6], "{cluster}, {handover}");
        }
    }
}

#[test]
fn an_idle_leader_steps_down_as_soon_as_its_successor_takes_over() {
    let lines = "elect preferred t-0\nrun until b2.t-0 role=leader\nrun until b1.t-0 role=follower max=1ms";
    for seed in 1..=6 {
        play("", seed, "acks=1", lines);
    }
}
