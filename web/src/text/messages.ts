// Turns the engine's messages (an id with arguments) into text. The catalog of Fluent templates loads with the engine.
// A reel's sentences are text already, so the page can draw before the catalog has loaded.

import type { Arg } from '../engine/explain';

let format: ((value: Arg) => string) | null = null;

/** Await this before showing anything from the engine. After a failure the next call tries again. */
export async function loadMessages(): Promise<void> {
  format ??= (await import('./catalog')).format;
}

/** A message as text in the page's language. A string is returned as it is. */
export function say(sentence: Arg): string {
  if (typeof sentence === 'string') return sentence;
  if (format === null) throw new Error('The engine answered before the message catalog had loaded.');
  return format(sentence);
}
