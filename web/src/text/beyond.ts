// Loads the sentences for engine answers and user actions, which the first picture does not need.

import { loadMessages } from './messages';

type Beyond = typeof import('./because_beyond') & typeof import('./narration');

let loaded: Beyond | null = null;

/** Await this before showing any answer of the engine. After a failure the next call tries again. */
export async function fetchBeyond(): Promise<void> {
  if (loaded !== null) return;
  const [because, narration] = await Promise.all([import('./because_beyond'), import('./narration'), loadMessages()]);
  loaded = { ...because, ...narration };
}

/** Whether a story has a quorum, groups or transactions. Its reel then needs these sentences too. */
export const needsBeyond = (story: string): boolean =>
  /\b(controllers|controller-ids|group\.id|transactional(\.id)?)=/.test(story);

export function beyond(): Beyond {
  if (loaded === null) throw new Error('The engine has answered before its words were there.');
  return loaded;
}
