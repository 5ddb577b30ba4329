// Answers one request to the planner. It runs in a worker, or on the page's thread where workers are forbidden.

import init, { Planner } from '../../engine/planner.js';
import type { Choices, Question } from './plan';

export interface PlannerInput {
  text: string;
  choices: Choices;
}

export interface PlannerRequest extends PlannerInput {
  module: WebAssembly.Module;
  /** Null asks for the overview. */
  question: Question | null;
}

/** `refused` is a message for the user; `failed` is a fault of ours. */
export type PlannerReply = { json: string } | { refused: string } | { failed: string };

/** Restoring a cluster costs more than most answers, so the last one is kept. */
let last: { text: string; choices: string; planner: Planner } | null = null;

export async function serve({ module, text, choices: chosen, question }: PlannerRequest): Promise<PlannerReply> {
  try {
    await init({ module_or_path: module });
    const choices = JSON.stringify(chosen);
    if (last?.text !== text || last.choices !== choices) {
      const planner = new Planner(text, choices);
      last?.planner.free();
      last = { text, choices, planner };
    }
    return { json: question === null ? last.planner.overview() : last.planner.answer(JSON.stringify(question)) };
  } catch (error) {
    if (typeof error === 'string') return { refused: error };
    last = null;
    return { failed: String(error) };
  }
}
