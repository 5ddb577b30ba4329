// The worker's script for the planner, the WebAssembly module that reads a pasted cluster.

import init, { isPlainStory, Planner } from '../../engine/planner.js';
import type { Choices, Question } from './plan';
import { createService } from './worker_service';

export interface PlannerInput {
  /** The pasted text. `choices` are the user's answers where the text leaves something open. */
  text: string;
  choices: Choices;
}

export type PlannerCall =
  /** Asks whether the text is a story, rather than the output of Kafka's tools. */
  | { kind: 'is-story' }
  /** A summary of the pasted cluster. */
  | { kind: 'overview' }
  | { kind: 'answer'; question: Question }
  /** The partitions to show beside an answer, each as a column: at most `limit` of those whose name matches `filter`. */
  | { kind: 'columns'; question: Question; filter: string; limit: number };

export const serve = createService<PlannerInput, PlannerCall, Planner>(
  init,
  ({ text, choices }) => new Planner(text, JSON.stringify(choices)),
  (getPlanner, call, { text }) => {
    if (call.kind === 'is-story') return JSON.stringify(isPlainStory(text));
    if (call.kind === 'overview') return getPlanner().overview();
    const question = JSON.stringify(call.question);
    if (call.kind === 'answer') return getPlanner().answer(question);
    return getPlanner().columns(question, call.filter, call.limit);
  },
);
