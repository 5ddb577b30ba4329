// What is said after a person's own act. The sentences are in text/narration.ts and come with the engine.

import type { Timeline } from '../engine/timeline';
import type { Board } from '../engine/view';
import { beyond } from '../text/beyond';
import type { Narration } from '../text/narration';
import { actSince, firstFrom } from './grouping';
import type { Run } from './run';

import type { Shown } from './state';

export type { Narration };

/** The ledger looks at every record; beyond so many it is not asked at each step. */
const MOST_RECORDS = 2000;

/** Null while the story's own caption holds. `board` is the one that the run was asked for last. */
export function narrationAt(run: Run, timeline: Timeline, board: Board, focus: readonly string[]): Narration | null {
  const act = actSince(timeline, board.position);
  if (act === null) return null;
  const { moments, acts } = timeline;
  const partition = board.partitions.find(({ name }) => focus.includes(name)) ?? board.partitions[0];
  const [from, to] = [firstFrom(moments, act.position), firstFrom(moments, board.position + 1)];
  const sent = board.producers.reduce((sum, producer) => sum + producer.sent, 0);
  return beyond().narrate({
    board,
    partition,
    act,
    acts: acts.filter(({ byHand, position }) => byHand && position <= board.position),
    since: new Set(
      moments
        .slice(Math.max(from, to - MOST_RECORDS), to)
        .filter((moment) => moment.partition === partition?.name)
        .map(({ kind }) => kind),
    ),
    rows: sent > MOST_RECORDS ? [] : run.ledger(1).rows,
  });
}

/** What to try next: offered once nothing more is about to happen, unless it cannot wait. */
export function suggestionAt({ narration, next, timeline, time }: Shown): Narration['suggestion'] {
  const suggestion = narration?.suggestion ?? null;
  // Right after an act nothing lies ahead only because it is not computed yet.
  const isAtRest = next !== 'step' && timeline.end.time > time;
  return isAtRest || suggestion?.isUrgent ? suggestion : null;
}
