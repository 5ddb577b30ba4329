// Titles of stories, and the hint of the Produce form.

import { pageWords } from './labels/page';
import { produceWords } from './labels/produce';

export function changedStoryTitle(title: string): string {
  return title === '' ? pageWords.changedUntitledStory : pageWords.changedStoryTitle({ title });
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
export function partitionHint(key: string, partition: number | null): string {
  if (key === '') return produceWords.noKeyHint;
  return partition === null ? '' : produceWords.hashedKeyHint({ partition });
}
