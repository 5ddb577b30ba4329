// The caption and the suggestion that follow a user's act. crates/explain chooses them.

import type { Narration, Sentence, Suggestion } from '../engine/explain';
import type { Timeline } from '../engine/timeline';
import { say } from '../text/messages';
import { firstFrom } from './grouping';
import type { Run } from './run';
import type { ShownRun } from './state';

export function captionOf({ headline, text, subjects }: Narration): NonNullable<ShownRun['caption']> {
  const joined = (sentences: Sentence[]) => sentences.map(say).join(' ');
  return { headline: joined(headline), text: joined(text), subjects };
}

/** The engine tries each suggestion on a clone, so the result is kept until the number of past `moments` changes. */
const cached = new WeakMap<Timeline, { moments: number; suggestion: Suggestion | null }>();

/** What to try next in free play: offered once nothing more is about to happen, unless it cannot wait. */
export function suggestionAt(run: Run, shown: Omit<ShownRun, 'suggestion'>): Suggestion | null {
  const { isFreePlay: live, narration, nextAction: next, timeline, position, time } = shown;
  if (!live || narration === null) return null;
  // Offer only an urgent suggestion while a stop lies ahead, or while the future is not computed yet, as right after an act.
  if (narration.urgent !== null || next === 'step' || timeline.end.time <= time) return narration.urgent;
  const moments = firstFrom(timeline.moments, position + 1);
  if (cached.get(timeline)?.moments !== moments)
    cached.set(timeline, { moments, suggestion: run.session.suggestion(position) });
  return cached.get(timeline)?.suggestion ?? null;
}
