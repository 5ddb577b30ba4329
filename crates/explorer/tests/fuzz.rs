//! Two hundred seeds of ten model minutes: invariants hold after every step, and the cluster settles once faults are
//! healed. `highwater fuzz` runs more.

use explorer::{GROUP_MUTATIONS, MUTATIONS, Plan, QUORUM_MUTATIONS, TRANSACTION_MUTATIONS, fuzz};

/// A range of seeds for each test, so that the test runner's threads share the work.
fn clean(first: u64, seeds: u64) {
    for seed in first..first + seeds {
        if let Some(found) = fuzz(seed, &Plan::default()).found {
            panic!("seed {seed}: {}\n{}", found.text, found.story);
        }
    }
}

#[test]
fn seeds_1_to_50_find_nothing() {
    clean(1, 50);
}

#[test]
fn seeds_51_to_100_find_nothing() {
    clean(51, 50);
}

#[test]
fn seeds_101_to_150_find_nothing() {
    clean(101, 50);
}

#[test]
fn seeds_151_to_200_find_nothing() {
    clean(151, 50);
}

/// A consumer that spins, deleted records that return without epochs, and a min ISR that a leader has not heard of.
#[test]
fn seeds_that_reach_rare_corners_find_nothing() {
    for seed in [1123, 1595, 2968, 3417, 7853, 7896] {
        clean(seed, 1);
    }
}

/// Twenty seeds of one model minute. WebAssembly must give the same digests.
#[test]
fn twenty_seeds_come_to_the_digests_on_record() {
    assert_eq!(explorer::digests(), include_str!("../digests.txt"));
}

#[test]
fn a_walk_notices_a_rule_that_is_missing_and_tells_it_as_a_story() {
    let mutation =
        MUTATIONS.iter().find(|mutation| mutation.rules == ["joins-from-high-watermark"]).expect("it is listed");
    let plan = Plan { without: mutation.rules.to_vec(), ..Plan::default() };
    let (seed, found) =
        (1..100).find_map(|seed| Some((seed, fuzz(seed, &plan).found?))).expect("a lagging follower joins the ISR");
    assert!(found.story.contains("rule joins-from-high-watermark off"), "{}", found.story);
    let again = fuzz(seed, &plan).found.expect("the same seed does the same");
    assert_eq!(again, found);
}

#[test]
fn a_quorum_keeps_its_invariants_and_needs_each_of_its_rules() {
    let plan = Plan { controllers: Some(3), length: 120_000_000, ..Plan::default() };
    for seed in 1..=20 {
        assert_eq!(fuzz(seed, &plan).found, None, "seed {seed}");
    }
    for (mutation, invariant) in QUORUM_MUTATIONS.iter().zip(["Q-01", "Q-02", "Q-03", "Q-04"]) {
        let plan = Plan { without: mutation.rules.to_vec(), ..plan.clone() };
        assert!(
            (1..=50).filter_map(|seed| fuzz(seed, &plan).found).any(|found| found.what == invariant),
            "{mutation:?}"
        );
    }
}

#[test]
fn transactions_keep_their_invariants_and_need_each_of_their_rules() {
    let plan = Plan { transactions: true, length: 120_000_000, ..Plan::default() };
    for seed in 1..=20 {
        assert_eq!(fuzz(seed, &plan).found, None, "seed {seed}");
    }
    for (mutation, invariant) in TRANSACTION_MUTATIONS.iter().zip(["I-50", "I-50", "I-51", "I-51", "I-52", "I-52"]) {
        let plan = Plan { without: mutation.rules.to_vec(), ..plan.clone() };
        assert!(
            (1..=100).filter_map(|seed| fuzz(seed, &plan).found).any(|found| found.what == invariant),
            "{mutation:?}"
        );
    }
}

#[test]
fn groups_keep_their_invariants_and_need_each_of_their_rules() {
    let plan = Plan { groups: true, length: 120_000_000, ..Plan::default() };
    for seed in 1..=20 {
        assert_eq!(fuzz(seed, &plan).found, None, "seed {seed}");
    }
    for (mutation, invariant) in GROUP_MUTATIONS.iter().zip(["I-40", "I-40", "I-41"]) {
        let plan = Plan { without: mutation.rules.to_vec(), ..plan.clone() };
        let found = (1..100).find_map(|seed| fuzz(seed, &plan).found);
        assert_eq!(found.map(|found| found.what), Some(invariant), "{:?}", mutation.rules);
    }
}

/// Brokers that act before they have registered, and transactions that lose their state.
#[test]
fn rare_corners_of_quorum_groups_and_transactions_together_find_nothing() {
    let plan = Plan { controllers: Some(3), groups: true, transactions: true, length: 120_000_000, ..Plan::default() };
    for seed in [170, 536, 1072, 1728, 3156, 3625, 5323, 8808] {
        assert_eq!(fuzz(seed, &plan).found, None, "seed {seed}");
    }
}

/// A follower stuck on reused offsets, a raised min ISR, a cut within a batch, a refused cancellation, and a proposal
/// overtaken by metadata.
#[test]
fn rare_corners_of_long_runs_find_nothing() {
    let plan = Plan { controllers: Some(3), groups: true, transactions: true, ..Plan::default() };
    for seed in [1043, 3547, 3942, 4192, 4529] {
        assert_eq!(fuzz(seed, &plan).found, None, "seed {seed}");
    }
}

/// A cancelled move that leaves a fenced broker in the ISR, and a follower that loses its log while it is proposed.
#[test]
fn gaps_of_the_controller_are_not_reported() {
    for seed in [636, 7293] {
        assert_eq!(fuzz(seed, &Plan { controllers: Some(3), ..Plan::default() }).found, None, "seed {seed}");
    }
}

/// A producer epoch that is handed out twice, and a transaction that hangs in an offline `__consumer_offsets`.
#[test]
fn coordinators_that_lost_records_come_to_rest() {
    let plan = Plan { groups: true, transactions: true, length: 120_000_000, ..Plan::default() };
    for seed in [3497, 9721] {
        assert_eq!(fuzz(seed, &plan).found, None, "seed {seed}");
    }
}

/// A former replica in the ELR that two reassignments add back, and a marker among deleted records.
#[test]
fn what_was_deleted_on_purpose_is_not_missed() {
    for seed in [125, 4620] {
        assert_eq!(
            fuzz(seed, &Plan { groups: true, transactions: true, ..Plan::default() }).found,
            None,
            "seed {seed}"
        );
    }
}
