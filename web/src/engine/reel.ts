// A reel is a recording of a shipped story, which lets the page play it before the engine has loaded. The engine records it
// at build time (tools/reels/record.mjs).

import { type Clock, changed, type Slots } from './change';
import type { Answer, LogLine } from './explain';
import type { Board, Happened, Lanes, MomentKindView, StoryListing, TimelinePart } from './view';

export interface Reel {
  /** The version of the engine that recorded it. */
  engine: string;
  listing: StoryListing;
  /** The story after it in the list. */
  next: StoryListing | null;
  text: string;
  kinds: MomentKindView[];
  timeline: TimelinePart;
  /** The full lanes of all partitions. */
  lanes: Lanes;
  happened: Happened[];
  frames: ReelFrame[];
}

/** One recorded position. Most idle positions are left out. */
export interface ReelFrame {
  position: number;
  time: number;
  /** The time of the next position, where that is not on the reel. */
  lasts: number;
  readonly board: Board;
  /** Why each partition's high watermark is where it is, by the partition's name. */
  readonly why: Record<string, Answer>;
  /** The log lines that end at this position. Like `why`, they hold text instead of messages. */
  readonly lines: LogLine[];
}

interface WrittenReel extends Omit<Reel, 'frames'> {
  times: string[];
  frames: [position: number, time: number, change: unknown, lasts?: number][];
}

export function readReel(text: string): Reel {
  const { times, frames, ...reel } = JSON.parse(text) as WrittenReel;
  const decoded: Pick<ReelFrame, 'board' | 'why' | 'lines'>[] = [];
  const clock: Clock = { names: times, now: 0 };
  const slots: Slots = [];
  let shown: unknown = { board: null, why: null, lines: null };
  // Each frame is a delta against the one before. Decode lazily: the first picture needs only the first.
  const decode = (nth: number) => {
    for (const [, time, change] of frames.slice(decoded.length, nth + 1)) {
      clock.now = time;
      shown = changed(shown, change, clock, slots);
      decoded.push(shown as ReelFrame);
    }
    return decoded[nth] as ReelFrame;
  };
  return {
    ...reel,
    frames: frames.map(([position, time, , lasts = Number.POSITIVE_INFINITY], nth) => ({
      position,
      time,
      lasts,
      get board() {
        return decode(nth).board;
      },
      get lines() {
        return decode(nth).lines;
      },
      get why() {
        return decode(nth).why;
      },
    })),
  };
}
