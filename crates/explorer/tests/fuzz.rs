//! Two hundred seeds of ten model minutes: invariants hold after every step, and the cluster settles once faults are
//! healed. `highwater fuzz` runs more.

use explorer::{GROUP_MUTATIONS, MUTATIONS, Plan, QUORUM_MUTATIONS, TRANSACTION_MUTATIONS, fuzz};

/// A range of seeds for each test, so that the test runner's threads share the work.
fn clean(first: u64, seeds: u64) {
    let (mut total, mut exempt) = (0, 0);
    for seed in first..first + seeds {
        let outcome = fuzz(seed, &Plan::default());
        if let Some(found) = outcome.found {
            panic!("seed {seed}: {}\n{}", found.text, found.story);
        }
        (total, exempt) = (total + outcome.coverage.total, exempt + outcome.coverage.exempt);
    }
    // Finding nothing counts only while the invariants apply.
    assert!(exempt * 25 < total, "{exempt} of {total} µs of partition time were exempt");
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

#[test]
fn a_quorum_groups_and_transactions_keep_their_invariants_together() {
    let plan = Plan { controllers: Some(3), groups: true, transactions: true, length: 120_000_000, ..Plan::default() };
    for seed in 1..=10 {
        assert_eq!(fuzz(seed, &plan).found, None, "seed {seed}");
    }
}
