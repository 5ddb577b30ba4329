// The caption and the suggestion that follow a user's act. crates/explain chooses them.

import type { Narration, Sentence, Suggestion } from '../engine/explain';
import type { Timeline } from '../engine/timeline';
import { say } from '../text/messages';
import { countUpTo } from './grouping';
import type { Run } from './run';
import type { ShownRun } from './state';

export function captionOf({ headline, text, subjects }: Narration): NonNullable<ShownRun['caption']> {
  const joined = (sentences: Sentence[]) => sentences.map(say).join(' ');
  return { headline: joined(headline), text: joined(text), subjects };
}

/** The engine tries each suggestion on a clone, so the result is kept until another moment has passed. */
const cache = new WeakMap<Timeline, { momentCount: number; suggestion: Suggestion | null }>();

/** What to try next in free play: offered once nothing more is about to happen, unless it cannot wait. */
export function suggestionAt(run: Run, shown: Omit<ShownRun, 'suggestion'>): Suggestion | null {
  const { isFreePlay, narration, nextAction, timeline, position, time } = shown;
  if (!isFreePlay || narration === null) return null;
  // Right after an act, the run ends at the time on screen, so nothing is known yet about what follows.
  const mayMoreHappen = nextAction === 'step' || timeline.end.time <= time;
  if (narration.urgent !== null || mayMoreHappen) return narration.urgent;
  const momentCount = countUpTo(timeline.moments, position);
  if (cache.get(timeline)?.momentCount !== momentCount)
    cache.set(timeline, { momentCount, suggestion: run.session.suggestion(position) });
  return cache.get(timeline)?.suggestion ?? null;
}
