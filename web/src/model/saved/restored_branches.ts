// Turns the branches of saved work back into runs.

import type { StoryMetadata } from '../run/branch';
import type { BranchRecord } from '../run/branches';
import { Run } from '../run/run';
import type { SavedBranches } from './saved_work';

/** `currentRun` is computed already; the others are computed when they are visited. */
export function restoredBranches({ heads, texts, all, current }: SavedBranches, currentRun: Run): BranchRecord[] {
  const { engine } = currentRun;
  // The page may be in another language now, so shipped stories get their titles anew.
  const listingOf = (story: StoryMetadata) => engine.stories().find(({ name }) => name === story.name);
  const stories = heads.map((head) => head && { ...head, ...listingOf(head) });
  return all.map(({ head, text, byHand, played, joinedActs = [], parted: forkPoint, ...fields }) => ({
    ...fields,
    forkPoint,
    story: stories[head] ?? null,
    run: fields.id === current ? currentRun : Run.fromSaved(engine, texts[text] ?? '', { byHand, played, joinedActs }),
  }));
}
