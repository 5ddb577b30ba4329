//! Each of Kafka's safety rules, switched off, violates an invariant in a shipped story; switched on, the same story
//! violates none. `cargo test -p scenario --test all rules -- --nocapture` prints the table.
//!
//! Codes such as I-10 are those of docs/reference/invariants.md. A *finding* is a violation of an invariant.
//!
//! Two safeguards have no switch. An answer never reaches a later process of the same broker, because its connection
//! ends with the process. And a follower is judged only while its Fetch is handled, in the epoch that Fetch names.

use std::collections::BTreeSet;
use std::fmt::Write;

use kafka_tools::TOOLS;
use scenario::catalog::{STORIES, find};
use scenario::checking::{unexpected, violation_at_step};
use scenario::language::value::print_duration;
use scenario::runner::{Runner, run};
use scenario::story::Story;

/// A shipped story that switches rules off, and what that is expected to cause.
struct Mutation {
    /// The rules that are switched on again for the comparison. A story may switch off more: an older rule that a newer
    /// one covers.
    rules: &'static [&'static str],
    story: &'static str,
    effect: Effect,
}

enum Effect {
    /// At least these invariants are violated.
    Violations(&'static [&'static str]),
    /// After all faults have ended, a live replica does not rejoin the ISR. With the rule it does.
    NeverRejoins,
}

use Effect::{NeverRejoins, Violations};

const MUTATIONS: &[Mutation] = &[
    Mutation {
        rules: &["truncation-by-epoch"],
        story: "without_truncation_by_epoch_a_follower_throws_away_committed_records",
        effect: Violations(&["I-10", "I-12"]),
    },
    // The fork needs an unclean election, after which I-08 does not apply. I-07 still does.
    Mutation {
        rules: &["divergence-names-epoch"],
        story: "without_the_epoch_in_the_answer_a_fork_stays_in_the_logs",
        effect: Violations(&["I-07"]),
    },
    Mutation {
        rules: &["fetch-fenced-by-leader-epoch"],
        story: "without_fencing_by_leader_epoch_a_follower_is_counted_and_then_truncates",
        effect: Violations(&["I-10", "I-12"]),
    },
    Mutation {
        rules: &["joins-from-epoch-start"],
        story: "without_the_epoch_start_test_a_lagging_replica_joins_the_isr",
        effect: Violations(&["I-13", "I-12"]),
    },
    Mutation {
        rules: &["joins-from-high-watermark"],
        story: "without_the_high_watermark_test_a_lagging_replica_joins_the_isr",
        effect: Violations(&["I-13", "I-12"]),
    },
    Mutation {
        rules: &["unknown-follower-holds-high-watermark"],
        story: "without_waiting_for_unknown_followers_a_new_leader_commits_alone",
        effect: Violations(&["I-11", "I-12"]),
    },
    Mutation {
        rules: &["leaving-member-holds-high-watermark"],
        story: "without_the_leaving_member_a_shrink_commits_too_early",
        effect: Violations(&["I-11", "I-12"]),
    },
    Mutation {
        rules: &["joining-member-holds-high-watermark"],
        story: "without_the_joining_member_an_expansion_commits_too_early",
        effect: Violations(&["I-11", "I-12"]),
    },
    Mutation {
        rules: &["isr-members-are-current", "proposes-current-incarnation", "fetch-from-current-incarnation"],
        story: "without_broker_epochs_a_restarted_broker_joins_on_old_merits",
        effect: Violations(&["I-17", "I-12"]),
    },
    Mutation {
        rules: &["new-epoch-restarts-fetching"],
        story: "without_a_fresh_start_in_each_epoch_a_follower_is_refused_for_ever",
        effect: NeverRejoins,
    },
    Mutation {
        rules: &["answer-is-for-present-offset"],
        story: "without_comparing_offsets_a_late_answer_leaves_a_hole",
        effect: Violations(&["I-01"]),
    },
    // Records of the old epoch are cut again by the next fetch, so that I-07 and I-08 see nothing; an old answer that says
    // where to cut takes committed records.
    Mutation {
        rules: &["answer-is-for-present-epoch"],
        story: "without_comparing_epochs_a_late_answer_cuts_committed_records",
        effect: Violations(&["I-10", "I-13", "I-12"]),
    },
    Mutation {
        rules: &["min-isr-holds-high-watermark"],
        story: "without_the_frozen_high_watermark_a_record_is_committed_on_one_replica",
        effect: Violations(&["I-13", "I-12"]),
    },
    Mutation {
        rules: &["unclean-shutdown-leaves-elr"],
        story: "without_unclean_shutdowns_noticed_a_replica_that_lost_records_leads",
        effect: Violations(&["I-13", "I-12"]),
    },
    Mutation {
        rules: &["full-isr-empties-elr"],
        story: "without_emptying_the_elr_a_stale_replica_leads",
        effect: Violations(&["I-03", "I-13"]),
    },
    Mutation {
        rules: &["truncation-forgets-empty-epochs"],
        story: "without_forgetting_empty_epochs_a_follower_diverges_for_ever",
        effect: NeverRejoins,
    },
    Mutation {
        rules: &["last-known-leader-is-active"],
        story: "without_the_test_of_the_last_known_leader_a_fenced_broker_leads",
        effect: Violations(&["I-05"]),
    },
    Mutation {
        rules: &["unclean-election-needs-consent"],
        story: "without_consent_an_unclean_election_loses_committed_records",
        effect: Violations(&["I-12"]),
    },
    Mutation {
        rules: &["old-session-ends-first", "new-incarnation-leaves-isr"],
        story: "without_the_end_of_the_old_session_one_epoch_has_two_histories",
        effect: Violations(&["I-07"]),
    },
    Mutation {
        rules: &["refused-proposal-stays-pending"],
        story: "without_a_pending_proposal_a_leader_believes_in_an_isr_that_never_was",
        effect: Violations(&["I-11"]),
    },
    Mutation {
        rules: &["consumers-read-committed"],
        story: "without_the_high_watermark_for_readers_a_consumer_reads_what_goes_again",
        effect: Violations(&["I-25"]),
    },
    Mutation {
        rules: &["duplicates-are-recognised"],
        story: "without_recognising_copies_a_lost_answer_makes_two_records",
        effect: Violations(&["I-23"]),
    },
    Mutation {
        rules: &["sequences-have-no-gaps"],
        story: "without_refusing_gaps_a_retry_comes_after_what_was_sent_after_it",
        effect: Violations(&["I-23", "I-24"]),
    },
];

fn run_story(name: &str, text: &str) -> (Story, Runner) {
    let story = Story::parse(text, TOOLS).unwrap_or_else(|error| panic!("{name}: {error}"));
    let runner = run(&story).unwrap_or_else(|error| panic!("{name}: {error}"));
    (story, runner)
}

fn text_of(mutation: &Mutation) -> &'static str {
    find(mutation.story).unwrap_or_else(|error| panic!("{error}")).text
}

fn found_codes(runner: &Runner) -> BTreeSet<&'static str> {
    let found = runner.history.track().violations().iter();
    found.map(|(_, violation)| violation.invariant).collect()
}

/// The invariants that are reported as violated once the story's `expect finding` lines are removed.
fn unexpected_violations(mutation: &Mutation) -> BTreeSet<&'static str> {
    let lines = text_of(mutation).lines();
    let lines: Vec<&str> = lines.filter(|line| !line.starts_with("expect finding")).collect();
    let (story, mut runner) = run_story(mutation.story, &lines.join("\n"));
    let left = unexpected(&story, &mut runner.history);
    left.iter().map(|(_, violation)| violation.invariant).collect()
}

#[test]
fn without_its_rule_each_story_violates_an_invariant() {
    let mut table = String::new();
    for mutation in MUTATIONS {
        let (story, mut runner) = run_story(mutation.story, text_of(mutation));
        let left = unexpected(&story, &mut runner.history);
        assert!(left.is_empty(), "{}: {left:?}", mutation.story);
        assert_eq!(unexpected_violations(mutation), found_codes(&runner));
        let begin = runner.begin.expect("it begins");
        let found = runner.history.track().violations().to_vec();
        let codes = found_codes(&runner);
        let what = match mutation.effect {
            Violations(expected) => {
                let all = expected.iter().all(|code| codes.contains(code));
                assert!(all, "{}: {codes:?}", mutation.story);
                let (position, first) = &found[0];
                let time = runner.history.world_at(*position).cluster.now.0 - begin.time;
                let codes: Vec<&str> = codes.into_iter().collect();
                format!(
                    "{}; first {} at step {position}, {} and {} steps after begin",
                    codes.join(" "),
                    first.invariant,
                    print_duration(time),
                    position - begin.position,
                )
            }
            NeverRejoins => {
                assert!(codes.is_empty(), "{}: {codes:?}", mutation.story);
                "still out of the ISR two minutes after the last harm".to_string()
            }
        };
        let rules = mutation.rules.join(", ");
        let _ = writeln!(table, "{rules}\n     {}\n     {what}", mutation.story);
    }
    println!("{table}");
}

/// The same acts with the rule on, and without the expectations of damage.
fn story_with_rule_on(mutation: &Mutation) -> String {
    let kept = |line: &&str| {
        let switches = |rule| line.starts_with(&format!("rule {rule} off"));
        !line.starts_with("expect ") && !mutation.rules.iter().any(switches)
    };
    let lines: Vec<&str> = text_of(mutation).lines().filter(kept).collect();
    let mut text = lines.join("\n");
    if matches!(mutation.effect, NeverRejoins) {
        text.push_str("\nsettle\nexpect orders.placed-0 isr=1,2,3");
    }
    text
}

#[test]
fn with_its_rule_each_story_violates_nothing() {
    for mutation in MUTATIONS {
        let (_, mut runner) = run_story(mutation.story, &story_with_rule_on(mutation));
        let mut found = runner.history.track().violations().to_vec();
        found.extend(runner.history.check());
        let world = runner.history.world();
        let texts: Vec<String> = found.iter().map(|(at, violation)| violation_at_step(world, *at, violation)).collect();
        assert!(texts.is_empty(), "{}:\n{}", mutation.story, texts.join("\n"));
    }
}

/// The catalog's stories that lack a rule are those of `MUTATIONS`, in the same order.
#[test]
fn the_stories_of_missing_rules_are_all_here() {
    let listed = STORIES.iter().filter(|story| story.lacks_rule).map(|story| story.name);
    let listed: Vec<&str> = listed.collect();
    let here: Vec<&str> = MUTATIONS.iter().map(|mutation| mutation.story).collect();
    assert_eq!(listed, here);
}
