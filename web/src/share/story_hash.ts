// The hash by which a link tells whether a shipped story is still the one it was made with.

import { fnv1aHash } from './hash';
import releasedHashes from './released_hashes.json';

/** Commands that describe or check a run without changing it. */
const NARRATION = new Set(['say', 'focus', 'draw', 'show', 'pace', 'expect', 'ask', 'answer', 'reveal']);

/** A word of a story line. Double quotes hold blanks together. */
const WORD = /(?:"(?:\\.|[^"\\])*"|[^\s"])+/g;

/**
 * Stays the same when only comments, captions, questions, expectations or spacing are edited.
 *
 * Links of version 0.1.0 hold a hash of the story's whole text. `released_hashes.json` maps the hash of each such
 * story's commands to that old hash, so the story keeps it until its commands change. The file never needs an update.
 */
export function storyHash(text: string): string {
  const lines = text.split('\n').map(wordsBeforeComment);
  const commands = lines.filter(([command]) => command !== undefined && !NARRATION.has(command));
  const hash = fnv1aHash(commands.map((words) => words.join(' ')).join('\n'));
  return (releasedHashes as Record<string, string>)[hash] ?? hash;
}

function wordsBeforeComment(line: string): string[] {
  const words = line.match(WORD) ?? [];
  const commentStart = words.findIndex((word) => word.startsWith('#'));
  return commentStart < 0 ? words : words.slice(0, commentStart);
}
