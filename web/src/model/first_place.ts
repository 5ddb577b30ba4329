// Where a story is opened when no moment is asked for.

import { captionStop } from '../engine/timeline';
import type { Mark } from '../engine/view';
import { emptyViewport } from '../engine/viewport';
import type { Run } from './run';

const SETUP_COMMANDS = ['cluster', 'topic', 'producer', 'console-producer', 'consumer'];

/**
 * A story with a `begin` line opens there. With `atCaptionStop`, and a caption at `begin`, it opens where playback pauses for it.
 * A story without the line starts before there is a cluster, so it opens after its setup: at its first caption or just before
 * its first action. Time zero does not move, because links and `run to` count from it.
 */
export function firstPlace(run: Run, atCaptionStop = false): Mark {
  const { begin, end, acts, captions } = run.timeline;
  const hasBeginLine = begin.position > 0;
  if (hasBeginLine) return atCaptionStop && captions[0]?.position === begin.position ? captionStop(captions[0]) : begin;
  const firstAction = acts.find(({ command }) => !SETUP_COMMANDS.includes(command));
  const beforeAction = firstAction === undefined ? end.position : firstAction.position - 1;
  const lastSetup = acts.findLast(({ position }) => position <= beforeAction)?.position ?? 0;
  const caption = captions.find(({ position }) => position >= lastSetup);
  const position = Math.min(beforeAction, caption?.position ?? beforeAction);
  return { position, time: run.board(position, emptyViewport).time };
}
