// Titles of stories, and the hint of the Produce form.

import { pageLabels } from './labels/page';
import type { Words } from './words';

export function changedStoryTitle(words: Words, title: string): string {
  const labels = pageLabels(words);
  return title === '' ? labels.changedUntitledStory : labels.changedStoryTitle({ title });
}

/** Restores case and punctuation in a title that the engine derived from a file name. */
export function storyTitle(title: string): string {
  return title
    .replace(/\b(?:isr|elr)\b/gi, (name) => name.toUpperCase())
    .replace('in sync replica', 'in-sync replica')
    .replace('Acks 0 1 and all', 'acks=0, 1 and all')
    .replace(/^Acks (?=\d)/, 'acks=');
}

/** Says where a record with this key goes. `partition` is the one that the key hashes to, if known. */
export function partitionHint(words: Words, key: string, partition: number | null): string {
  const labels = pageLabels(words);
  if (key === '') return labels.noKeyHint;
  return partition === null ? '' : labels.hashedKeyHint({ partition });
}
