// Where a story is opened when no moment is asked for.

import { stopOf } from '../engine/timeline';
import type { Mark } from '../engine/view';
import { emptyViewport } from '../engine/viewport';
import type { Run } from './run';

const SETS_UP = ['cluster', 'topic', 'producer', 'console-producer', 'consumer'];

/**
 * At its `begin`, or with `atStop` where the step of a caption there stops. A story without that line begins before there is a
 * cluster, so it is opened where its setup is done: at its first caption or just before its first action. Its time zero stays
 * where it is, because links and `run to` count from there.
 */
export function firstPlace(run: Run, atStop = false): Mark {
  const { begin, end, acts, captions } = run.timeline;
  if (begin.position > 0) return atStop && captions[0]?.position === begin.position ? stopOf(captions[0]) : begin;
  const action = acts.find(({ command }) => !SETS_UP.includes(command));
  const beforeAction = action === undefined ? end.position : action.position - 1;
  const lastSetup = acts.findLast(({ position }) => position <= beforeAction)?.position ?? 0;
  const caption = captions.find(({ position }) => position >= lastSetup);
  const position = Math.min(beforeAction, caption?.position ?? beforeAction);
  return { position, time: run.board(position, emptyViewport).time };
}
