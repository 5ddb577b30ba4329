// Loads the sentences for engine answers and user actions, which the first picture does not need.

import { loadMessages } from './messages';

type Beyond = typeof import('./narration');

let loaded: Beyond | null = null;

/** Await this before showing any answer of the engine. After a failure the next call tries again. */
export async function fetchBeyond(): Promise<void> {
  if (loaded !== null) return;
  [loaded] = await Promise.all([import('./narration'), loadMessages()]);
}

export function beyond(): Beyond {
  if (loaded === null) throw new Error('The engine has answered before its words were there.');
  return loaded;
}
