// Recognises the story of somebody's own cluster, whose names must not reach a link unasked.

import type { Store } from './store';

export const NAMES_REPLACED = '# The names of topics and racks are replaced.';

export function isImported(story: string): boolean {
  return /^[ \t]*given\s/im.test(story);
}

export function hasPastedNames(story: string): boolean {
  return isImported(story) && !story.startsWith(NAMES_REPLACED);
}

export function showsPastedNames(store: Store): boolean {
  return store.read(({ story }) => hasPastedNames(story)) ?? false;
}
