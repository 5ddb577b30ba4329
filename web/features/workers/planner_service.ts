// The worker's script for the planner, a WebAssembly module. The planner reads pasted output of Kafka's tools, and
// plans maintenance of that cluster: whether a broker can be restarted safely, for example, and by which steps.

import init, { isPlainStory, Planner, storable } from '../../engine/planner.js';
import type { Choices, Question } from '../../types/plan';
import { createService } from './worker_service';

export interface PlannerInput {
  /** The pasted text. `choices` has what the user has added or corrected, such as a missing `min.insync.replicas`. */
  text: string;
  choices: Choices;
  /** The file that the text is from, if it is from just one. Messages name it once another is added. */
  name?: string;
}

export type PlannerCall =
  /**
   * Whether the text is a story to play (`isPlainStory`), rather than tool output or a story that was made from such
   * output.
   */
  | { kind: 'is-story' }
  /** What was understood of the text, which gets the same answers. */
  | { kind: 'storable-text' }
  /** A summary of the pasted cluster. */
  | { kind: 'overview' }
  /** The verdict on one of the page's fixed questions, such as "What if broker 2 crashes?", with the steps to take. */
  | { kind: 'answer'; question: Question }
  /**
   * The partitions for the grid beside that verdict, one for each column: at most `limit` of those whose name matches
   * `filter`.
   */
  | { kind: 'columns'; question: Question; filter: string; limit: number };

export const serve = createService<PlannerInput, PlannerCall, Planner>(
  init,
  ({ text, choices }) => new Planner(text, JSON.stringify(choices)),
  (getPlanner, call, { text }) => {
    if (call.kind === 'is-story') return JSON.stringify(isPlainStory(text));
    if (call.kind === 'storable-text') return JSON.stringify(storable(text) ?? null);
    if (call.kind === 'overview') return getPlanner().overview();
    const question = JSON.stringify(call.question);
    if (call.kind === 'answer') return getPlanner().answer(question);
    return getPlanner().columns(question, call.filter, call.limit);
  },
);
