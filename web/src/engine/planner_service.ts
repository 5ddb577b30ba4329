// Answers one request to the planner. It runs in a worker, or on the page's thread where workers are forbidden.

import init, { isPlainStory, Planner } from '../../engine/planner.js';
import type { Choices, Question } from './plan';
import type { WorkerReply, WorkerRequest } from './worker_client';

export interface PlannerInput {
  text: string;
  choices: Choices;
}

export type PlannerCall =
  | { want: 'is-story' }
  | { want: 'overview' }
  | { want: 'answer'; question: Question }
  | { want: 'columns'; question: Question; filter: string; limit: number };

/** Reading a paste costs more than most answers, so the planner for the latest paste is kept. */
let last: { input: PlannerInput; planner: Planner | null } | null = null;
let wasmReady: Promise<unknown> | undefined;

export async function serve({ module, input, call }: WorkerRequest<PlannerInput, PlannerCall>): Promise<WorkerReply> {
  try {
    wasmReady ??= init({ module_or_path: module });
    await wasmReady;
    if (input !== null && input !== last?.input) {
      last?.planner?.free();
      last = { input, planner: null };
    }
    if (last === null) throw new Error('the planner has no input');
    if (call.want === 'is-story') return { json: String(isPlainStory(last.input.text)) };
    last.planner ??= new Planner(last.input.text, JSON.stringify(last.input.choices));
    return { json: answer(last.planner, call) };
  } catch (error) {
    if (typeof error === 'string') return { refused: error };
    last = null;
    wasmReady = undefined;
    return { failed: String(error) };
  }
}

function answer(planner: Planner, call: Exclude<PlannerCall, { want: 'is-story' }>): string {
  if (call.want === 'overview') return planner.overview();
  const question = JSON.stringify(call.question);
  return call.want === 'answer' ? planner.answer(question) : planner.columns(question, call.filter, call.limit);
}
