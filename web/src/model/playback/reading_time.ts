// Gives a generated caption the time to be read: playback stands still just before the event that would replace it,
// because a caption that stayed after it would be untrue. An author's caption has a hold in the schedule instead.

import { narratedAct } from '../run/narration';
import type { ShownRun } from '../store/state';
import { hasSeveralRecordsUnderWay } from './free_play';
import { MIN_HEADLINE_MS } from './pacing';

/** A caption that lasts less than this on the schedule (ms) only leads up to the next one, and gives way to it. */
export const BRIEF_MS = 150;
/** About 250 words a minute. Bytes are counted, because a Chinese character says as much as three letters. */
const READING_MS = { base: 1000, perByte: 30, max: 6500 };
/** Under traffic a hold stops every record, so only a lesson gets more than the time to take in its headline. */
const GLANCE_MS = 1500;
/** Within this time, the controller has answered a request or a shutdown, and the brokers have heard the result. */
const IMMEDIATE_MICROS = 50_000;
/** After this long on the schedule (ms), even the longest caption has been read, and a waiting send becomes tedious. */
const STALE_MS = 10_000;

interface Sentences {
  headline: string;
  text: string;
}

/** A figure in the text that keeps changing, such as the bytes left to copy, does not make another caption. */
const withoutFigures = (text = '') => text.replace(/[\d.]+/g, '');

export const isSameCaption = (one: Sentences | null, other: Sentences | null): boolean =>
  one?.headline === other?.headline && withoutFigures(one?.text) === withoutFigures(other?.text);

/** Under traffic the figures of a headline keep changing too, as in "41 records are lost." */
const isSameButForFigures = (one: Sentences | null, other: Sentences | null): boolean =>
  withoutFigures(one?.headline) === withoutFigures(other?.headline) &&
  withoutFigures(one?.text) === withoutFigures(other?.text);

const sentencesOf = (text = '') => text.split(/(?<=[.?!]) |(?<=[。？！])/);

/** Only the sentences that the caption before didn't have in the same part have to be read. */
export function readingMs(caption: Sentences | null, before: Sentences | null): number {
  const news = (['headline', 'text'] as const).map((part) => {
    const known = sentencesOf(before?.[part]);
    return sentencesOf(caption?.[part])
      .filter((sentence) => !known.includes(sentence))
      .join(' ');
  });
  const ms = READING_MS.base + READING_MS.perByte * new TextEncoder().encode(news.join('')).length;
  return Math.max(MIN_HEADLINE_MS, Math.min(READING_MS.max, ms));
}

/**
 * The act that a frame's caption tells of, if it is a fault, a repair or another change that the user has made. A start
 * doesn't count, because the captions that follow it go on saying that the broker is back.
 */
function usersChange({ timeline, position }: ShownRun) {
  // The page follows a `heal` with lines of its own, which restore the network's usual delays.
  const narrated = narratedAct(timeline, position);
  const act = narrated && timeline.acts.findLast((one) => one.position <= narrated.position && !one.isIncidental);
  const isRepair = act?.moment?.kind === 'repair' && act.command !== 'start';
  return act?.isUserAction && (act.moment?.kind === 'change' || isRepair) ? act : null;
}

/** A hold would put off what the act does at once, and the user's next act would then happen at the same instant. */
function isActTakingEffect(frame: ShownRun): boolean {
  const act = usersChange(frame);
  return act !== null && frame.time - act.time < IMMEDIATE_MICROS;
}

/** Whether playback waits for a frame's caption: not for a healthy send, and under traffic only after a change. */
export const isBeingRead = (frame: ShownRun): boolean =>
  frame.narration !== null &&
  !frame.narration.isRoutine &&
  (!hasSeveralRecordsUnderWay(frame.board) || usersChange(frame) !== null);

export class ReadingTime {
  /** The frame that first showed the caption on screen, when it did, and how long that takes to read. */
  #first: { frame: ShownRun; atMs: number; readingMs: number } | null = null;
  /** The last caption that stayed long enough. */
  #read: Sentences | null = null;
  /** The text at which playback has paused, while it stays. Its headline may change, as by naming another follower. */
  #textAtPause = '';
  #holdsUntilMs = 0;

  isHolding(now: number): boolean {
    return now < this.#holdsUntilMs;
  }

  holdUntil(ms: number): void {
    this.#holdsUntilMs = ms;
  }

  /** Whether this frame's caption has been on screen for much longer than it takes to read. */
  isStale({ caption, wallMs }: ShownRun): boolean {
    const first = this.#first?.frame;
    return first !== undefined && wallMs - first.wallMs > STALE_MS && isSameCaption(first.caption, caption);
  }

  /** Playback has paused at this frame, so its caption needs no hold once the user plays on. */
  takeAsRead({ caption }: ShownRun): void {
    this.#first = null;
    this.#textAtPause = caption?.text ?? '';
  }

  /** Ends a hold, and takes its caption as read. */
  release(): void {
    if (this.#first !== null && this.#holdsUntilMs > 0) this.#first.readingMs = 0;
    this.#holdsUntilMs = 0;
  }

  /**
   * Whether the frame `next` would replace the caption of `last` too soon, in which case a hold begins. `merges` says
   * whether its caption takes the place of the one that began at a position.
   */
  mustHold(last: ShownRun, next: ShownRun, now: number, speed: number, merges: (since: number) => boolean): boolean {
    this.#holdsUntilMs = 0;
    const isBusy = hasSeveralRecordsUnderWay(last.board);
    const isSame = isBusy ? isSameButForFigures : isSameCaption;
    if (last.caption?.text !== this.#textAtPause) this.#textAtPause = '';
    if (this.#first === null || !isSame(this.#first.frame.caption, last.caption))
      this.#first = { frame: last, atMs: now, readingMs: this.#textAtPause ? 0 : readingMs(last.caption, this.#read) };
    if (isSame(last.caption, next.caption)) return false;
    const { frame, atMs } = this.#first;
    const isBrief = Math.abs(next.wallMs - frame.wallMs) < BRIEF_MS;
    if (isBrief || isActTakingEffect(last) || merges(frame.position)) return false;
    const maxMs = isBusy && !frame.narration?.isLesson ? GLANCE_MS : Infinity;
    const readAtMs = atMs + Math.min(this.#first.readingMs, maxMs) / speed;
    if (now < readAtMs) this.#holdsUntilMs = readAtMs;
    else this.#read = last.caption;
    return now < readAtMs;
  }
}
