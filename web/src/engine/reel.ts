// A reel is a recording of a shipped story, which lets the page play it before the engine has loaded. The engine records it
// at build time (tools/reels/record.mjs).

import { createDeltaReader } from './delta';
import type { Answer, LogLine, Narration } from './explain';
import type { Board, Lanes, Mark, MomentKindView, StoryListing, TimedEvent, TimelinePart } from './view';

export interface Reel {
  /** The version of the engine that recorded it. */
  engine: string;
  listing: StoryListing;
  /** The story after it in the list. */
  next: StoryListing | null;
  /** The story's text. */
  text: string;
  kinds: MomentKindView[];
  timeline: TimelinePart;
  /** The full history of each partition, as the time line draws it. */
  lanes: Lanes;
  /** The events of all recorded positions. */
  happened: TimedEvent[];
  frames: ReelFrame[];
  /** The user's act as story lines; absent without an act. */
  byHand?: string;
  /** The user's likeliest first acts. Only free play has them, once their own file has arrived. */
  firstActs?: RecordedAct[];
}

/** A recording of what follows if this story line is the user's first act. */
export interface RecordedAct {
  line: string;
  /** Where the line starts to run, and where it ends. */
  at: Mark;
  end: Mark;
  /** The story's reel as it would be with this act. */
  reel(): Reel;
}

/** One recorded position. Most idle positions are left out. */
export interface ReelFrame extends Mark {
  /** The time (µs) of the next position if that one is not on the reel; otherwise infinity. */
  validUntil: number;
  /** Decodes the frame when it is first called. */
  content(): FrameContent;
}

/** Where the engine would give messages to be formatted, a frame has the finished text. */
interface FrameContent {
  board: Board;
  /** Why each partition's high watermark is where it is, by the partition's name. */
  why: Record<string, Answer>;
  /** The event log's lines that end at this position. */
  lines: LogLine[];
  /** Present only after a recorded act. */
  narration?: Narration | null;
}

interface EncodedReel extends Omit<Reel, 'frames'> {
  /** The names of the fields that hold a model time. */
  times: string[];
  frames: [position: number, time: number, delta: unknown, validUntil?: number][];
}

export function parseReel(text: string): Reel {
  return decodeReel(JSON.parse(text));
}

/** Reads free play's recorded first acts. Their file omits the frames before each act, which `story` supplies. */
export function parseFirstActs(text: string, story: Reel): RecordedAct[] {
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

/** The first frame is a delta against `start`, or without that against an empty frame. */
function decodeReel({ times, frames, ...reel }: EncodedReel, start?: ReelFrame): Reel {
  const applyDelta = createDeltaReader(times);
  const decoded: FrameContent[] = [];
  const startContent = { board: null, why: null, lines: null, ...start?.content(), narration: null };
  // Each frame is a delta against the one before. Decode lazily: the first picture needs only the first.
  const decodeUpTo = (index: number) => {
    for (const [, time, delta] of frames.slice(decoded.length, index + 1))
      decoded.push(applyDelta(decoded.at(-1) ?? startContent, delta, time) as FrameContent);
    return decoded[index] as FrameContent;
  };
  const lazyFrames = frames.map(([position, time, , validUntil = Number.POSITIVE_INFINITY], index) => ({
    position,
    time,
    validUntil,
    content: () => decodeUpTo(index),
  }));
  return { ...reel, frames: lazyFrames };
}
