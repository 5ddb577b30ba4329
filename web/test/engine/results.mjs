// @ts-check
// The data in the modules' results, for a fixed set of samples. A field can keep its type and still lose its data,
// which interface.mjs would not notice.

import { readFileSync } from 'node:fs';
import * as planner from '../../engine/planner.js';
import { RESULT_FILES, withoutInternalFields } from './interface.mjs';
import { libraryResults } from './library_results.mjs';
import { emptyViewport, startEngine } from './shipped.mjs';

/** Together, their captions fill most fields of a board. */
const STORIES = [
  'exactly_once_covers_output_and_offsets',
  'brokers_go_on_without_a_majority_of_controllers',
  'a_reassignment_competes_with_producers',
  'without_waiting_for_unknown_followers_a_new_leader_commits_alone',
  'one_disk_fills_while_the_other_is_empty',
  'two_data_centres_lose_their_link',
  'five_in_flight_stay_in_order_after_the_first_failed',
  'two_producers_one_order',
  'writes_do_not_pass_through_the_controller',
  'more_copies_survive_more_and_cost_more',
  'isolated_leader_is_a_zombie_until_it_learns',
  'librdkafka_writes_twice_what_java_writes_once',
];

const PASTE = `Topic: invoices  PartitionCount: 2  ReplicationFactor: 3  Configs: min.insync.replicas=2
  Topic: invoices  Partition: 0  Leader: 11  Replicas: 11,12,13  Isr: 11,12,13
  Topic: invoices  Partition: 1  Leader: 12  Replicas: 12,13,14  Isr: 12,13
Topic: audit  PartitionCount: 1  ReplicationFactor: 2  Configs: min.insync.replicas=1
  Topic: audit  Partition: 0  Leader: 14  Replicas: 14,12  Isr: 14,12`;

/** @type {import('../../types/plan').Question[]} */
const QUESTIONS = [
  { kind: 'health' },
  { kind: 'weak-spots' },
  { kind: 'rolling-restart' },
  { kind: 'what-if', target: 11, fault: 'stop' },
  { kind: 'what-if', target: 12, fault: 'crash' },
  { kind: 'what-if', target: 13, fault: 'gone' },
];

/** These captions had no stop when their boards were first stored, so they are still sampled where they begin. */
const SAMPLED_AT_START = ['writes_do_not_pass_through_the_controller/resumed'];

/** @param {string[]} files */
const publicPartIn = (...files) => withoutInternalFields(files.map((file) => readFileSync(file, 'utf8')));

/** The name and the result of each sample. @returns {Generator<[string, unknown]>} */
function* sampleResults() {
  const engine = startEngine();
  const ofEngine = publicPartIn(RESULT_FILES.view, RESULT_FILES.explain);
  const ofPlanner = publicPartIn(RESULT_FILES.plan);
  const viewport = { ...emptyViewport, records: 4, paginationThreshold: 40 };
  for (const story of STORIES) {
    const session = engine.open(engine.storyText(story));
    const { captions, end } = session.timeline(0);
    const boards = captions.map(({ id, stop, position }) =>
      session.board(stop && !SAMPLED_AT_START.includes(`${story}/${id}`) ? stop.position : position, viewport),
    );
    const ledger = session.ledgerAt(end.position, 4);
    yield [story, { boards: ofEngine(boards, 'DescribedBoard'), ledger: ofEngine(ledger, 'ExplainedLedger') }];
    session.free();
  }
  planner.initSync({ module: readFileSync('web/engine/planner_bg.wasm') });
  const cluster = new planner.Planner(PASTE, '{}');
  yield ['overview', ofPlanner(JSON.parse(cluster.overview()), 'Overview')];
  for (const question of QUESTIONS) {
    const answer = JSON.parse(cluster.answer(JSON.stringify(question)));
    yield [Object.values(question).join(' '), ofPlanner(answer, 'Answer')];
  }
  cluster.free();
  yield* libraryResults();
}

/** Wording may change, so the data of a sentence are its numbers, and names such as orders-0 or min.insync.replicas. */
const DATA_IN_TEXT = /[\w-]*\d\w*|\w+(?:\.\w+)+/g;

/**
 * The distinct values in each field, by a path that leaves out the indexes of lists.
 * @param {unknown} value
 * @param {Map<string, Set<string>>} fields
 */
export function dataOf(value, path = '', fields = new Map()) {
  if (Array.isArray(value)) for (const item of value) dataOf(item, path, fields);
  else if (value instanceof Object)
    for (const [key, item] of Object.entries(value)) dataOf(item, `${path}.${key}`, fields);
  else if (value !== null && value !== '') {
    const text = String(value);
    const data = /\s/.test(text) ? ['(text)', ...(text.match(DATA_IN_TEXT) ?? [])] : [text];
    fields.set(path, new Set([...(fields.get(path) ?? []), ...data]));
  }
  return fields;
}

/** The data of each sample, without the internal fields. */
export const currentResults = () => new Map([...sampleResults()].map(([sample, result]) => [sample, dataOf(result)]));
