// Turns the engine's messages (an id with arguments) into text. A language's sentences load with the engine. A reel's
// sentences are text already, so the page can draw before that.

import type { Arg } from '../engine/explain';
import { type Language, language } from './language';

const formatters = new Map<Language | null, (value: Arg) => string>();

/** Await this before showing anything from the engine. After a failure the next call tries again. */
export async function loadMessages(wanted = language): Promise<void> {
  if (!formatters.has(wanted)) formatters.set(wanted, await loadFormatter(wanted));
}

async function loadFormatter(wanted: Language | null) {
  const catalog = wanted?.loadSentences() ?? import('./catalog');
  const [{ createFormatter }, { sentences, dictionary }] = await Promise.all([import('./formatter'), catalog]);
  if (wanted !== null) Object.assign(wanted.dictionary, dictionary);
  return createFormatter([sentences], wanted?.tag);
}

/** A message as text in the current language. A string is returned as it is. */
export function say(sentence: Arg): string {
  if (typeof sentence === 'string') return sentence;
  const format = formatters.get(language);
  if (format === undefined) throw new Error('The engine answered before the message catalog had loaded.');
  return format(sentence);
}
