// Recognises the story of somebody's own cluster, whose names must not reach a link unasked.

import type { Store } from './store';

export function showsPastedNames(store: Store): boolean {
  return store.read(({ story }) => store.engine.hasPastedNames(story)) ?? false;
}
