// What playback and the picture need of a run, whether it is on a reel or in the engine.

import type { ActView, Board, MomentKindView } from '../../../types/view';
import type { Frames } from '../../engine/frames';
import { mergeTimeline, type Timeline } from '../../engine/timeline';
import type { Viewport } from '../../engine/viewport';

/**
 * The stored form of a run, whose names are fixed: `byHand` is the user's acts as text, `played` the position of its
 * end, and `joinedActs` as in `ActRecord`.
 */
export type SavedRun = { byHand: string; played: number; joinedActs?: readonly number[] };

export abstract class ReadableRun {
  #timeline: Timeline | null = null;
  /** The position from which the cached timeline is out of date. Infinity if it is current. */
  #timelineStaleFrom = 0;
  #board: { board: Board; viewport: Viewport } | null = null;

  abstract readonly story: string;
  abstract readonly frames: Frames;
  /** The first act that undo removes. */
  abstract readonly actToUndo: ActView | undefined;
  protected abstract readonly momentKinds: readonly MomentKindView[];

  get timeline(): Timeline {
    if (this.#timeline === null || Number.isFinite(this.#timelineStaleFrom)) {
      this.#timeline = this.timelineWith(this.frames, this.#timelineStaleFrom);
      this.#timelineStaleFrom = Number.POSITIVE_INFINITY;
    }
    return this.#timeline;
  }

  /** Cached until the position, the viewport or the run changes. */
  board(position: number, viewport: Viewport): Board {
    if (this.#board?.board.position !== position || this.#board.viewport !== viewport)
      this.#board = { board: this.frames.board(position, viewport), viewport };
    return this.#board.board;
  }

  /** The last position whose time is not after `time`, clamped to a range of positions. */
  positionAtTimeWithin(time: number, minPosition: number, maxPosition: number): number {
    if (minPosition >= maxPosition) return minPosition;
    return Math.min(maxPosition, Math.max(minPosition, this.frames.positionAt(Math.floor(time)).position));
  }

  /** The last position whose time is not after `time`, from the story's begin to the run's end. */
  positionAtTime(time: number): number {
    return this.positionAtTimeWithin(time, this.timeline.begin.position, Number.POSITIVE_INFINITY);
  }

  /** Limits a time to the last µs at which the board at a position is known to be right. */
  clampTime(_position: number, time: number): number {
    return time;
  }

  toSaved(): SavedRun {
    return { byHand: this.frames.userActsText(), played: this.timeline.end.position };
  }

  /** Releases its memory in the engine, if it has any. */
  free(): void {}

  /** The cached timeline up to the position `from`, followed by that of `frames`. */
  protected timelineWith(frames: Frames, from: number): Timeline {
    return mergeTimeline(this.#timeline, frames.timeline(from), from, this.momentKinds);
  }

  /** Spares a copy of a run from reading the whole timeline again. */
  protected shareTimelineOf(original: ReadableRun): void {
    this.#timeline = original.timeline;
    this.#timelineStaleFrom = Number.POSITIVE_INFINITY;
  }

  /** The frames have changed from this position on. */
  protected forgetFrom(position: number): void {
    if (position === 0) this.#timeline = null;
    this.#timelineStaleFrom = Math.min(this.#timelineStaleFrom, position);
    this.#board = null;
  }
}
