// The hash by which a link tells whether a shipped story is still the one it was made with.

import { hash } from './hash';
import released from './released_hashes.json';

/** Commands that describe or check a run without changing it. */
const NARRATION = new Set(['say', 'focus', 'show', 'pace', 'expect', 'ask', 'answer', 'reveal']);

/** A word of a story line. Double quotes hold blanks together. */
const WORD = /(?:"(?:\\.|[^"\\])*"|[^\s"])+/g;

/**
 * Stays the same when only comments, captions, questions, expectations or spacing are edited.
 *
 * Links of version 0.1.0 hold a hash of the story's whole text. `released_hashes.json` maps the commands of each story of that
 * version to that hash, so such a story keeps it until its commands change. The file never needs an update.
 */
export function storyHash(text: string): string {
  const ofCommands = hash(commandsOf(text));
  return (released as Record<string, string>)[ofCommands] ?? ofCommands;
}

function commandsOf(text: string): string {
  return text
    .split('\n')
    .map(wordsOf)
    .filter(([command]) => command !== undefined && !NARRATION.has(command))
    .map((words) => words.join(' '))
    .join('\n');
}

function wordsOf(line: string): string[] {
  const words = line.match(WORD) ?? [];
  const comment = words.findIndex((word) => word.startsWith('#'));
  return comment < 0 ? words : words.slice(0, comment);
}
