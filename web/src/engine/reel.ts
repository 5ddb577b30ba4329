// The format of a reel. The engine records it
// at build time (tools/build/reels/record.mjs).

import type { Answer, LogLine, Narration, Suggestion } from '../../types/explain';
import type {
  ActionRequest,
  Board,
  Lanes,
  MomentKindView,
  Place,
  RecentEvent,
  StoryListing,
  TimelinePart,
} from '../../types/view';
import { createDeltaReader } from './delta';
import type { PackedVerbs, RecordedSweep } from './recorded_figures';

/** The reel of a shipped story. */
export interface Reel extends Recording {
  listing: StoryListing;
  /** The engine's `storyHash` of the story, with which a link to it is checked. */
  hash: string;
  /** The next story in the list of shipped stories. */
  next: StoryListing | null;
}

/** What every reel has. `highwater-playground record` writes one for an author's story. */
export interface Recording {
  /** The version of the engine that recorded it. */
  engine: string;
  /** In an author's recording: the story's text, by which the element knows that the recording is current. */
  source?: string;
  /** In an author's recording of a story with a `sweep` line. */
  sweep?: RecordedSweep;
  /** In an author's recording of a story with verbs. */
  verbs?: PackedVerbs;
  /** For each caption, the first position at which it is no longer known to be true. */
  captionEnds: number[];
  text: string;
  kinds: MomentKindView[];
  timeline: TimelinePart;
  /** The full history of each partition, as the timeline draws it. */
  lanes: Lanes;
  /** The events of all recorded positions. */
  happened: RecentEvent[];
  frames: ReelFrame[];
  /** The user's act as story lines. Only the reel of a `PrecomputedAct` has it. */
  byHand?: string;
  /** What free play suggests before the first act. */
  suggestion?: Suggestion;
  /** The user's likeliest first acts. Only free play (the open-ended story) has them; they are a separate download. */
  precomputedActs?: PrecomputedAct[];
}

/** A recording of what follows if this story line is the user's first act. */
export interface PrecomputedAct {
  line: string;
  /** The requests that lead to this act, each with the engine's story lines for it. */
  requests: [ActionRequest, string][];
  /** Where the line starts to run, and where it ends. */
  at: Place;
  end: Place;
  /** The story's reel as it would be with this act. */
  reel(): Reel;
}

/** The precomputed act that a story line or a request leads to, if the reel has one. */
export function precomputedActFor({ precomputedActs }: Recording, wanted: string | ActionRequest) {
  if (typeof wanted === 'string') return precomputedActs?.find(({ line }) => line === wanted);
  return precomputedActs?.find(({ requests }) => requests.some(([request]) => isSameRequest(request, wanted)));
}

function isSameRequest(a: ActionRequest, b: ActionRequest): boolean {
  // With a list of keys, `stringify` writes them in that order.
  const keys = Object.keys({ ...a, ...('records' in a && a.records) });
  return JSON.stringify(a, keys) === JSON.stringify(b, keys);
}

/** One recorded position with its time. Most idle positions are left out. */
export interface ReelFrame extends Place {
  /**
   * Until when (µs) this frame is right: the time of the next position if the reel lacks that position, otherwise
   * infinity.
   */
  validUntil: number;
  /** Decodes the frame when it is first called. */
  content(): FrameContent;
}

/** Its texts are already formatted, whereas the engine returns messages that the page must format. */
interface FrameContent {
  board: Board;
  /** Why each partition's high watermark is where it is, by the partition's name. */
  why: Record<string, Answer>;
  /** The event log's lines that end at this position. */
  lines: LogLine[];
  /** The caption that describes the user's act. Present only after a precomputed act. */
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

/**
 * Reads free play's precomputed first acts. Their file omits the frames before each act, which `storyReel` supplies.
 */
export function parsePrecomputedActs(text: string, storyReel: Reel): PrecomputedAct[] {
  const acts = JSON.parse(text) as (Omit<PrecomputedAct, 'reel'> & { reel: EncodedReel })[];
  return acts.map(({ reel, ...act }) => ({
    ...act,
    reel() {
      const isBefore = ({ position }: { position: number }) => position <= act.at.position;
      const framesBefore = storyReel.frames.filter(isBefore);
      const reelAfter = decodeReel(reel, framesBefore.at(-1));
      return {
        ...storyReel,
        ...reelAfter,
        precomputedActs: [],
        text: storyReel.text + reelAfter.text,
        happened: [...storyReel.happened.filter(isBefore), ...reelAfter.happened],
        frames: [...framesBefore, ...reelAfter.frames],
      };
    },
  }));
}

/** The first frame is a delta against `start`; if `start` is absent, against an empty frame. */
function decodeReel({ times: timeFields, frames, ...reel }: EncodedReel, start?: ReelFrame): Reel {
  const applyDelta = createDeltaReader(timeFields);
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
