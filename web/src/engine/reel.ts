// A reel is a recording of a shipped story, which lets the page play it before the engine has loaded. The engine records it
// at build time (tools/reels/record.mjs).

import { applyDelta, type Clock, type Slots } from './delta';
import type { Answer, LogLine, Narration } from './explain';
import type { Board, Lanes, Mark, MomentKindView, StoryListing, TimedEvent, TimelinePart } from './view';

export interface Reel {
  /** The version of the engine that recorded it. */
  engine: string;
  listing: StoryListing;
  /** The story after it in the list. */
  next: StoryListing | null;
  text: string;
  kinds: MomentKindView[];
  timeline: TimelinePart;
  /** The full history of each partition, as the time line draws it. */
  lanes: Lanes;
  happened: TimedEvent[];
  frames: ReelFrame[];
  /** As `Session.byHand` writes it; absent without an act. */
  byHand?: string;
  /** Free play only, once their file has arrived. */
  firstActs?: RecordedAct[];
}

/** What follows when a line is the user's first act. */
export interface RecordedAct {
  line: string;
  /** Where the line starts to run, and where it ends. */
  at: Mark;
  end: Mark;
  /** The story's reel as it would be with this act. */
  reel(): Reel;
}

/** One recorded position. Most idle positions are left out. */
export interface ReelFrame {
  position: number;
  time: number;
  /** The time (µs) of the next position if that one is not on the reel; otherwise infinity. */
  lasts: number;
  /** Decodes the frame when it is first called. */
  content(): FrameContent;
}

interface FrameContent {
  board: Board;
  /** Why each partition's high watermark is where it is, by the partition's name. */
  why: Record<string, Answer>;
  /** The log lines that end at this position. Like `why`, they hold text instead of messages. */
  lines: LogLine[];
  /** Only after a recorded act; as text too. */
  narration?: Narration | null;
}

interface EncodedReel extends Omit<Reel, 'frames'> {
  /** The names of the fields that hold a model time; see `Clock`. */
  times: string[];
  frames: [position: number, time: number, delta: unknown, lasts?: number][];
}

export function readReel(text: string): Reel {
  return decodeReel(JSON.parse(text));
}

/** Reads free play's recorded first acts. Their file omits the frames before each act, which `story` supplies. */
export function readFirstActs(text: string, story: Reel): RecordedAct[] {
  const acts = JSON.parse(text) as (Omit<RecordedAct, 'reel'> & { reel: EncodedReel })[];
  return acts.map(({ reel, ...act }) => ({
    ...act,
    reel() {
      const isBefore = ({ position }: { position: number }) => position <= act.at.position;
      const before = story.frames.filter(isBefore);
      const after = decodeReel(reel, before.at(-1));
      return {
        ...story,
        ...after,
        firstActs: [],
        text: story.text + after.text,
        happened: [...story.happened.filter(isBefore), ...after.happened],
        frames: [...before, ...after.frames],
      };
    },
  }));
}

/** The first frame is a delta against `start`. */
function decodeReel({ times, frames, ...reel }: EncodedReel, start?: ReelFrame): Reel {
  const decoded: FrameContent[] = [];
  const clock: Clock = { names: times, now: 0 };
  const slots: Slots = [];
  let current: unknown = { board: null, why: null, lines: null, ...start?.content(), narration: null };
  // Each frame is a delta against the one before. Decode lazily: the first picture needs only the first.
  const decode = (nth: number) => {
    for (const [, time, delta] of frames.slice(decoded.length, nth + 1)) {
      clock.now = time;
      current = applyDelta(current, delta, clock, slots);
      decoded.push(current as FrameContent);
    }
    return decoded[nth] as FrameContent;
  };
  return {
    ...reel,
    frames: frames.map(([position, time, , lasts = Number.POSITIVE_INFINITY], nth) => ({
      position,
      time,
      lasts,
      content: () => decode(nth),
    })),
  };
}
