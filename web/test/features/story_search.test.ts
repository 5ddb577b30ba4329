// Tests the search for stories by what people type. It searches the engine's listing of each story (title and summary),
// joined with the story's entry in the catalogue, stories.json (the question that it answers, and keywords).

import { expect, it } from 'vitest';
import catalogue from '../../../crates/scenario/stories.json';
import { storySearch } from '../../features/finder/search';
import { englishWords } from '../../src/text/words';
import type { StoryListing } from '../../types/view';
// @ts-expect-error: a script without types.
import { startEngine } from '../fixtures/engine_in_node.mjs';

const listings: StoryListing[] = startEngine().stories();
const entries = catalogue.flatMap(({ group, stories }) => stories.map((entry) => ({ ...entry, group })));
const search = storySearch(
  englishWords,
  listings.map((listing) => ({ ...listing, ...entries.find(({ name }) => name === listing.name) })),
);
const names = (stories: readonly { name: string }[] | null) => stories?.map(({ name }) => name) ?? [];

it('stories.json has one entry for every shipped story', () => {
  expect(names(entries).sort()).toEqual(names(listings).sort());
});

it('every story is found by its own question', () => {
  for (const { name, question } of entries) {
    expect(question).toMatch(/\?$/);
    expect(names(search(question)).slice(0, 3), question).toContain(name);
  }
});

it.each([
  ['duplicate', 'response_lost_record_kept'],
  ['dupl', 'response_lost_record_kept'],
  ['same message twice', 'response_lost_record_kept'],
  ['lost', 'acks_1_record_is_lost_when_its_leader_dies'],
  ['lose record acks=all', 'a_rare_race_loses_a_record_with_acks_all'],
  ['Why are my messages missing?', 'acks_1_record_is_lost_when_its_leader_dies'],
  ['data loss', 'unclean_election_loses_committed_records'],
  ['restart', 'rolling_restart_with_no_headroom'],
  ['can I reboot a server', 'rolling_restart_with_no_headroom'],
  ['ACKS = 0', 'acks_0_producer_never_knows'],
  ['org.apache.kafka.common.errors.NotEnoughReplicasException', 'min_isr_refuses_before_the_append'],
  ['replica.lag.time.max.ms', 'a_follower_that_cannot_fetch_leaves_the_isr_after_its_lag_time'],
  ['split-brain', 'isolated_leader_is_a_zombie_until_it_learns'],
  // Misspelt on purpose.
  ['idempotense', 'a_retry_after_a_lost_answer_is_recognised'],
  ['lag stuck at 1', 'a_commit_marker_leaves_a_lag_of_1'],
  ['exactly once', 'exactly_once_covers_output_and_offsets'],
  ['consumer rebalance', 'a_new_leader_does_not_rebalance_a_group'],
  ['KRaft', 'the_active_controller_crashes'],
  ['fsync', 'power_loss_of_the_last_replica'],
  ['monitoring', 'metrics_follow_an_outage'],
  ['KIP-392', 'a_consumer_reads_from_the_follower_in_its_rack'],
])('%j has %s among its first three', (query, name) => {
  expect(names(search(query)).slice(0, 3)).toContain(name);
});

it.each([
  ['what happens when a server dies', 'longest_log_does_not_win'],
  ['producer hangs', 'appended_then_stuck_below_min_isr'],
  ['safest settings so I never lose data', 'min_isr_equal_to_replication_factor_stops_writes_at_one_failure'],
  ['under replicated partitions', 'a_follower_that_cannot_fetch_leaves_the_isr_after_its_lag_time'],
  ['add a second consumer', 'a_new_leader_does_not_rebalance_a_group'],
  ['data center goes down', 'two_data_centres_lose_their_link'],
  ['disk is full', 'a_disk_fills_up'],
  ['what if a machine fails', 'longest_log_does_not_win'],
  ['send blocks forever', 'appended_then_stuck_below_min_isr'],
  ['best configuration for durability', 'min_isr_equal_to_replication_factor_stops_writes_at_one_failure'],
  ['scale out consumers', 'a_new_leader_does_not_rebalance_a_group'],
  ['availability zone outage', 'one_of_three_zones_fails'],
  ['no space left on device', 'a_disk_fills_up'],
  ['reassignment is stuck', 'a_throttled_move_races_the_writes'],
  ['producers slow during reassignment', 'a_reassignment_competes_with_producers'],
  ['broker startup is slow', 'a_crashed_broker_recovers_its_log'],
  ['readiness probe', 'a_restarted_pod_opens_its_port'],
  ['add a new broker', 'a_new_broker_gets_no_partitions'],
  ['increase the replication factor', 'a_reassignment_changes_the_replication_factor'],
  ['decommission a broker', 'a_broker_is_removed_after_its_replicas_have_moved'],
  ['Replication factor: 3 larger than available brokers: 1', 'three_replicas_need_three_registered_brokers'],
  ['COORDINATOR_NOT_AVAILABLE', 'one_copy_of_the_offsets_topic_stops_a_group'],
  ['OffsetOutOfRangeException', 'an_offset_out_of_range_is_reset'],
  ['which alerts do I need', 'metrics_follow_an_outage'],
  ['what is the high watermark', 'high_watermark_waits_for_the_slowest_in_sync_replica'],
])('%j finds %s first', (query, name) => {
  expect(names(search(query))[0]).toBe(name);
});

it('a query of only filler words gives null (no search), and an unknown word gives no results', () => {
  expect(search(' why is ? ')).toBeNull();
  expect(search('giraffe')).toEqual([]);
});
