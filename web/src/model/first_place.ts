// Finds the place (a position with its time) at which a story opens, unless a link or an attribute names another.

import { captionStop } from '../engine/timeline';
import type { Mark } from '../engine/view';
import { emptyViewport } from '../engine/viewport';
import type { Run } from './run';

const SETUP_COMMANDS = ['cluster', 'topic', 'producer', 'console-producer', 'consumer'];

/**
 * A story with a `begin` line opens there. With `atCaptionStop`, if a caption starts there, it opens at that caption's pause instead.
 * A story without `begin` starts before there is a cluster, so it opens after its setup: at its first caption or just before
 * its first other act. `timeline.begin` stays at zero then, because links and `run to` count time from it.
 */
export function firstPlace(run: Run, atCaptionStop = false): Mark {
  const { begin, end, acts, captions } = run.timeline;
  const hasBeginLine = begin.position > 0;
  if (hasBeginLine) return atCaptionStop && captions[0]?.position === begin.position ? captionStop(captions[0]) : begin;
  const firstAction = acts.find(({ command }) => !SETUP_COMMANDS.includes(command));
  const beforeAction = firstAction === undefined ? end.position : firstAction.position - 1;
  const setupEnd = acts.findLast(({ position }) => position <= beforeAction)?.position ?? 0;
  const captionAfterSetup = captions.find(({ position }) => position >= setupEnd);
  const position = Math.min(beforeAction, captionAfterSetup?.position ?? beforeAction);
  return { position, time: run.board(position, emptyViewport).time };
}
