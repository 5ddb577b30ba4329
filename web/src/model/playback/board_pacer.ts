// Reading a board and laying it out takes most of a frame, but little changes from one board of a busy cluster to the
// next. So while tapes or tiles are playing, the state advances only ten times a second. The frames in between go
// straight to the stage, which moves its marks and messages to their time.

import type { Place } from '../../engine/view';
import type { State } from '../store/state';
import { hasOverview } from '../subjects/picture';
import type { SchedulePoint } from './schedule';

/** Just under six frames at 60 Hz, so that the sixth reads a board even if it is early. */
const BOARD_INTERVAL_MS = 95;
/** A screen of 120 Hz or more gets every second or third frame. */
const MIN_FRAME_MS = 10;

export class BoardPacer {
  /** Moves the stage to a time. Without it, every frame reads a board. */
  onMove: ((time: number) => void) | null = null;
  #boardReadMs = Number.NEGATIVE_INFINITY;
  #drawnMs = Number.NEGATIVE_INFINITY;
  #ahead: { point: SchedulePoint; of: Place } | null = null;

  /** Handles the frame at `now` if it can do without a new board. Returns false if it can't. */
  moveOnly(state: State, point: SchedulePoint, now: number): boolean {
    const { shownRun, playing, reducedMotion, whatIf } = state;
    // A board has no marks for earlier times, and a hold must show its own moment.
    const isGliding = playing === 'forwards' && point.segment.mode !== 'hold' && !reducedMotion;
    const isBoardRecent = now - this.#boardReadMs < BOARD_INTERVAL_MS;
    if (!(this.onMove && shownRun && isGliding && isBoardRecent && whatIf === null && hasOverview(state))) {
      this.#boardReadMs = this.#drawnMs = now;
      this.#ahead = null;
      return false;
    }
    if (now - this.#drawnMs >= MIN_FRAME_MS) {
      this.#drawnMs = now;
      this.#ahead = { point, of: shownRun };
      this.onMove(point.time);
    }
    return true;
  }

  /** The point that the stage has moved to. Null if the state has caught up with it, or has gone elsewhere. */
  pointAheadOf({ shownRun, playing }: State): SchedulePoint | null {
    const ahead = playing === 'forwards' ? this.#ahead : null;
    return ahead && ahead.of.position === shownRun?.position && ahead.of.time === shownRun.time ? ahead.point : null;
  }
}
