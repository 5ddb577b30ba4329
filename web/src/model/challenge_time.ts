// How the player of a challenge lets time pass. The run ends at the last move, so each way first computes what lies ahead.

import type { Mark } from '../engine/view';
import { nextStop } from './playback_plan';
import type { Player } from './player';
import type { Presenter } from './presenter';

const SECOND = 1_000_000;
/** *Let it run* plays at least this far (µs), even if nothing happens: a goal may have to hold for a while. */
const MIN_RUN_MICROS = 30 * SECOND;
/** *One step* tries these distances in turn until it finds a moment. The longest is enough for an ISR to shrink. */
const LOOK_AHEAD_MICROS = [SECOND, 15 * SECOND, 60 * SECOND];

/** Plays `micros` of model time and stops. With `jumps` it goes there at once. */
export function playFor(presenter: Presenter, player: Player, micros: number, jumps: boolean): void {
  const target = planAhead(presenter, micros);
  if (target === null) return;
  if (jumps) player.go(target);
  else player.play('forwards', target);
}

export function letItRun(presenter: Presenter, player: Player): void {
  planAhead(presenter, MIN_RUN_MICROS);
  player.play('forwards');
}

/** Plays to the next moment. Returns false, and stays, if none comes soon. */
export function playToNextMoment(presenter: Presenter, player: Player): boolean {
  const { run, state } = presenter;
  const { shown } = state;
  if (run === null || shown === null) return false;
  for (const micros of LOOK_AHEAD_MICROS) {
    run.extendToTime(shown.time + micros);
    presenter.replan();
    if (presenter.plan === null || nextStop(presenter.plan, shown.position) === null) continue;
    presenter.refresh();
    player.next();
    return true;
  }
  presenter.refresh();
  return false;
}

/** Extends the run and its plan to a place ahead, and returns that place. */
function planAhead(presenter: Presenter, micros: number): Mark | null {
  const { run } = presenter;
  const { shown } = presenter.state;
  if (run === null || shown === null) return null;
  const wanted = Math.round(shown.time) + micros;
  // A run ends at its last step, and even an idle cluster takes a step each second, so one more second is sure to cover `wanted`.
  run.extendToTime(wanted + SECOND);
  const { end } = run.timeline;
  const time = Math.max(shown.time, Math.min(wanted, end.time));
  const target = { position: run.positionAt(time, shown.position, end.position), time };
  presenter.replan(target);
  presenter.refresh();
  return target;
}
