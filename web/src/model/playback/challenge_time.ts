// The three buttons that let time pass in a challenge: *Wait*, *Let it run* and *One step*. The run is computed only up
// to the user's last act, so each of them first computes what lies ahead. `presenter` holds the run, and `player` moves
// through it.

import type { Place } from '../../engine/view';
import type { Presenter } from '../store/presenter';
import { nextStop } from './playback_plan';
import type { Player } from './player';

const SECOND = 1_000_000;
/** *Let it run* plays at least this far, even if nothing happens: a goal may have to hold for a while. */
const MIN_RUN_MICROS = 30 * SECOND;
/** *One step* tries these distances in turn until it finds a moment. The longest is enough for an ISR to shrink. */
const LOOK_AHEAD_MICROS = [SECOND, 15 * SECOND, 60 * SECOND];

/** Plays `micros` of model time and stops. With `skipsAnimation` it jumps to the end at once. */
export function playFor(presenter: Presenter, player: Player, micros: number, skipsAnimation: boolean): void {
  const target = extendAndPlan(presenter, micros);
  if (target === null) return;
  if (skipsAnimation) player.goTo(target);
  else player.play('forwards', target);
}

export function letItRun(presenter: Presenter, player: Player): void {
  extendAndPlan(presenter, MIN_RUN_MICROS);
  player.play('forwards');
}

/** Plays to the next moment. Returns false, without moving, if none comes within the longest look-ahead. */
export function playToNextMoment(presenter: Presenter, player: Player): boolean {
  const { run, shownRun } = presenter;
  if (run === null || shownRun === null) return false;
  const isFound = LOOK_AHEAD_MICROS.some((micros) => {
    run.extendToTime(shownRun.time + micros);
    presenter.replan();
    return presenter.plan !== null && nextStop(presenter.plan, shownRun.position) !== null;
  });
  presenter.refresh();
  if (isFound) player.next();
  return isFound;
}

/**
 * Computes the run up to `micros` after the time on screen, and plans its playback. Returns the position and time
 * reached.
 */
function extendAndPlan(presenter: Presenter, micros: number): Place | null {
  const { run, shownRun } = presenter;
  if (run === null || shownRun === null) return null;
  const targetTime = Math.round(shownRun.time) + micros;
  // A run ends at its last step, and even an idle cluster takes a step each second, so one more second covers the
  // target.
  run.extendToTime(targetTime + SECOND);
  const { end } = run.timeline;
  const time = Math.max(shownRun.time, Math.min(targetTime, end.time));
  const target = { position: run.positionAtTimeWithin(time, shownRun.position, end.position), time };
  presenter.replan(target);
  presenter.refresh();
  return target;
}
