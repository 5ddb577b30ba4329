// Answers one request to the planner. It runs in a worker, or on the page's thread where workers are forbidden.

import init, { isPlainStory, LossSearch, Planner } from '../../engine/planner.js';
import type { Choices, LossRequest, Question } from './plan';

export interface PlannerInput {
  text: string;
  choices: Choices;
}

export type PlannerCall =
  | { want: 'is-story' }
  | { want: 'find-loss'; request: LossRequest }
  | { want: 'overview' }
  | { want: 'answer'; question: Question }
  | { want: 'columns'; question: Question; filter: string; limit: number };

export interface PlannerRequest {
  module: WebAssembly.Module;
  /** Null means the same as in the request before: a paste can have many megabytes. */
  input: PlannerInput | null;
  call: PlannerCall;
}

/** `refused` is a message for the user; `failed` is a fault of ours. */
export type PlannerReply = { json: string } | { refused: string } | { failed: string };

/** Steps of the engine in one slice of a search. Where that runs on the page's thread, it takes about 50 ms. */
const SLICE_STEPS = 8_000;

/** Reading a paste costs more than most answers, so the last one is kept. */
let last: { input: PlannerInput; planner: Planner | null; search?: LossSearch } | null = null;
let started: Promise<unknown> | undefined;

export async function serve({ module, input, call }: PlannerRequest): Promise<PlannerReply> {
  try {
    started ??= init({ module_or_path: module });
    await started;
    if (input !== null && input !== last?.input) {
      last?.planner?.free();
      last?.search?.free();
      last = { input, planner: null };
    }
    if (last === null) throw new Error('the planner has no input');
    if (call.want === 'is-story') return { json: String(isPlainStory(last.input.text)) };
    if (call.want === 'find-loss') {
      last.search ??= new LossSearch(last.input.text, JSON.stringify(call.request));
      return { json: last.search.advance(SLICE_STEPS) };
    }
    last.planner ??= new Planner(last.input.text, JSON.stringify(last.input.choices));
    return { json: answer(last.planner, call) };
  } catch (error) {
    if (typeof error === 'string') return { refused: error };
    last = null;
    started = undefined;
    return { failed: String(error) };
  }
}

function answer(planner: Planner, call: Exclude<PlannerCall, { want: 'is-story' | 'find-loss' }>): string {
  if (call.want === 'overview') return planner.overview();
  const question = JSON.stringify(call.question);
  return call.want === 'answer' ? planner.answer(question) : planner.columns(question, call.filter, call.limit);
}
