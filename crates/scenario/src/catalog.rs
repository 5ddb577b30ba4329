//! The shipped stories. The questions, titles and groups under which the page offers them are in `stories.json`.
//!
//! The WebAssembly modules do not link them. `tools/released_engine.mjs` reads the list below for its order and groups.

use crate::language::error::{Code, SourceLocation, StoryError};
use crate::language::value::quoted;
use crate::story::{summary, title};

/// A story that is embedded in the engine.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ShippedStory {
    /// The file name without `.story`.
    pub name: &'static str,
    /// The story's text, without its recorded output and its questions.
    pub text: &'static str,
    /// The heading under which it is listed; `None` for the stories in which all of Kafka's rules are on.
    pub group: Option<&'static str>,
}

impl ShippedStory {
    /// The name written as a sentence, without its underscores.
    pub fn title(&self) -> String {
        title(self.name)
    }

    /// The first comment line.
    pub fn summary(&self) -> String {
        summary(self.text)
    }
}

macro_rules! stories {
    ($($group:expr => { $($name:literal),* $(,)? })*) => {
        /// Every story.
        pub static STORIES: &[ShippedStory] = &[
            $($(ShippedStory {
                name: $name,
                text: include_str!(concat!(env!("OUT_DIR"), "/", $name, ".story")),
                group: $group,
            }),*),*
        ];
    };
}

stories! {
    None => {
        "the_life_of_a_batch",
        "acks_0_1_and_all_wait_for_different_things",
        "high_watermark_waits_for_the_slowest_in_sync_replica",
        "followers_learn_the_high_watermark_one_fetch_later",
        "a_follower_that_cannot_fetch_leaves_the_isr_after_its_lag_time",
        "a_follower_that_caught_up_joins_the_isr_again",
        "min_isr_refuses_before_the_append",
        "appended_then_stuck_below_min_isr",
        "before_3_7_an_error_came_after_the_append",
        "produce_to_a_follower_finds_the_leader",
        "one_broker_leads_and_follows",
        "writes_do_not_pass_through_the_controller",
        "two_producers_one_order",
        "two_clients_put_one_key_into_two_partitions",
        "replication_factor_one",
        "more_copies_survive_more_and_cost_more",
        "consumer_lag_is_not_replication_lag",
        "a_group_reads_again_what_it_could_not_commit",
        "a_new_leader_does_not_rebalance_a_group",
        "one_copy_of_the_offsets_topic_stops_a_group",
        "an_offset_out_of_range_is_reset",
        "a_consumer_reads_from_the_follower_in_its_rack",
        "a_slow_disk_makes_a_follower_lag",
        "acks_1_record_is_lost_when_its_leader_dies",
        "old_leader_truncates_its_divergent_tail",
        "longest_log_does_not_win",
        "preferred_leader_takes_over_again",
        "controlled_shutdown_moves_leaders_first",
        "a_deleted_topic_does_not_come_back_with_its_broker",
        "leadership_drifts_and_is_rebalanced",
        "a_partition_moves_by_adding_before_it_removes",
        "a_reassignment_changes_the_replication_factor",
        "a_new_broker_gets_no_partitions",
        "a_broker_is_removed_after_its_replicas_have_moved",
        "three_replicas_need_three_registered_brokers",
        "a_paused_follower_is_fenced_first",
        "slow_follower_cannot_become_leader",
        "isolated_leader_is_a_zombie_until_it_learns",
        "acks_0_producer_never_knows",
        "response_lost_record_kept",
        "a_retry_after_a_lost_answer_is_recognised",
        "librdkafka_writes_twice_what_java_writes_once",
        "five_in_flight_stay_in_order_after_the_first_failed",
        "a_gap_in_the_sequence_is_refused",
        "a_batch_given_up_ends_the_epoch_of_its_producer",
        "read_committed_stops_at_the_last_stable_offset",
        "a_commit_marker_leaves_a_lag_of_1",
        "an_abandoned_transaction_blocks_read_committed",
        "a_lost_marker_leaves_a_hanging_transaction",
        "exactly_once_covers_output_and_offsets",
        "min_isr_equal_to_replication_factor_stops_writes_at_one_failure",
        "rolling_restart_with_no_headroom",
        "metrics_follow_an_outage",
        "every_replica_down_then_back",
        "all_crashed_then_the_last_known_leader_leads",
        "power_loss_of_the_last_replica",
        "kafka_3_9_trusts_the_last_replica_after_a_power_loss",
        "unclean_election_loses_committed_records",
        "the_active_controller_crashes",
        "an_isolated_controller_steps_down",
        "brokers_go_on_without_a_majority_of_controllers",
        "every_controller_and_broker_restarts",
        "a_controller_returns_with_a_longer_log",
        "combined_nodes_lose_two_of_three",
        "a_topic_whose_creation_timed_out_exists",
        "a_reassignment_competes_with_producers",
        "a_throttled_move_races_the_writes",
        "a_disk_fills_up",
        "a_crashed_broker_recovers_its_log",
        "a_restarted_pod_opens_its_port",
        "one_of_three_zones_fails",
        "two_data_centres_lose_their_link",
    }
    // Each of these stories switches one of Kafka's safety rules off.
    Some("What if Kafka did not …?") => {
        "without_truncation_by_epoch_a_follower_throws_away_committed_records",
        "without_the_epoch_in_the_answer_a_fork_stays_in_the_logs",
        "without_fencing_by_leader_epoch_a_follower_is_counted_and_then_truncates",
        "without_the_epoch_start_test_a_lagging_replica_joins_the_isr",
        "without_the_high_watermark_test_a_lagging_replica_joins_the_isr",
        "without_waiting_for_unknown_followers_a_new_leader_commits_alone",
        "without_the_leaving_member_a_shrink_commits_too_early",
        "without_the_joining_member_an_expansion_commits_too_early",
        "without_broker_epochs_a_restarted_broker_joins_on_old_merits",
        "without_a_fresh_start_in_each_epoch_a_follower_is_refused_for_ever",
        "without_comparing_offsets_a_late_answer_leaves_a_hole",
        "without_comparing_epochs_a_late_answer_cuts_committed_records",
        "without_the_frozen_high_watermark_a_record_is_committed_on_one_replica",
        "without_unclean_shutdowns_noticed_a_replica_that_lost_records_leads",
        "without_emptying_the_elr_a_stale_replica_leads",
        "without_forgetting_empty_epochs_a_follower_diverges_for_ever",
        "without_the_test_of_the_last_known_leader_a_fenced_broker_leads",
        "without_consent_an_unclean_election_loses_committed_records",
        "without_the_end_of_the_old_session_one_epoch_has_two_histories",
        "without_a_pending_proposal_a_leader_believes_in_an_isr_that_never_was",
        "without_the_high_watermark_for_readers_a_consumer_reads_what_goes_again",
        "without_recognising_copies_a_lost_answer_makes_two_records",
        "without_refusing_gaps_a_retry_comes_after_what_was_sent_after_it",
    }
}

/// A story by its name.
pub fn find(name: &str) -> Result<&'static ShippedStory, StoryError> {
    STORIES.iter().find(|story| story.name == name).ok_or_else(|| {
        let names: Vec<&str> = STORIES.iter().map(|story| story.name).collect();
        StoryError::new(
            Code::UnknownStory,
            SourceLocation::START,
            quoted(name),
            format!("stories are {}", names.join(", ")),
        )
    })
}
