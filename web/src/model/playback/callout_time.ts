// Keeps the callout from flickering during playback. It appears once its headline has lasted a second, and playback
// stands still rather than take it away within another. A caption's reading time usually covers both.

import { captionStop } from '../../engine/timeline';
import type { ShownRun } from '../store/state';
import { isSameCallout } from '../subjects/callout';

const DELAY_MS = 1000;
const MIN_SHOWN_MS = 1000;

/** An author's caption stays while the run moves on, but is written for the place at which playback stops. */
const isAtItsPlace = ({ narration, timeline, position }: ShownRun) =>
  narration !== null || timeline.captions.some((caption) => captionStop(caption).position === position);

export class CalloutTime {
  /** The first frame for which the same callout was ready, and when that was on screen. */
  #first: { frame: ShownRun; atMs: number } | null = null;
  #staysUntilMs = 0;

  /** Playback has stopped. */
  reset(): void {
    this.#first = null;
  }

  /** Whether the callout that is ready for the frame on screen should now appear. */
  isDue(frame: ShownRun, now: number): boolean {
    if (frame.callout !== null) return false;
    if (frame.readyCallout === null || !isAtItsPlace(frame)) this.#first = null;
    else if (this.#first === null || !isSameCallout(this.#first.frame.readyCallout, frame.readyCallout))
      this.#first = { frame, atMs: now };
    if (this.#first === null || now - this.#first.atMs < DELAY_MS) return false;
    this.#first = null;
    this.#staysUntilMs = now + MIN_SHOWN_MS;
    return true;
  }

  /** Until when playback has to stay at the frame `last`, because `next` would take its callout away too soon. */
  holdsUntil(last: ShownRun, next: ShownRun): number {
    return last.callout !== null && next.callout === null ? this.#staysUntilMs : 0;
  }
}
