// Draws the tally of the run's records on a producer's card: as large numbers, or else as one line of notes.

import type { Tally as RunTally } from '../../engine/view';
import { stageLabels } from '../../text/labels/stage';
import type { Words } from '../../text/words';
import { LINE_HEIGHT } from '../../tokens/looks';
import { type Rect, sum } from '../geometry';
import type { Shape } from '../shape';
import type { Type } from '../typesetting';
import { flow, type Note, notesOf, PRIORITY } from './notes';

export interface Tally extends RunTally {
  /** It counts the records of other cards too, and says so. */
  isShared: boolean;
  /** It stands beside the send button, and is never left out. */
  isPinned: boolean;
}

/** In em. */
const SIZE = { height: 3.7, digits: 1.9 };
/** In em: the most that each takes of a line, in any language. `more` counts the card's other notes. */
const NOTE_WIDTH = { heading: 11, count: 8, more: 3 };
/** Above the state of a transaction, and below an error. */
const PINNED_PRIORITY = PRIORITY.pinned + 0.5;
const DIGITS_GAP = 0.7;
export const TALLY_LOOKS = {
  safe: 'strongAccent',
  waiting: 'strong',
  atRisk: 'fault',
  failed: 'loss',
  lost: 'loss',
  open: 'strong',
  aborted: 'strong',
  twice: 'fault',
} as const;
export const STATES = ['safe', 'waiting', 'atRisk', 'lost'] as const;
const OTHERS = ['open', 'aborted', 'twice'] as const;

type Count = keyof typeof TALLY_LOOKS;
const countOf = ({ states, twice }: RunTally, name: Count) => (name === 'twice' ? twice : states[name]);

/** The counts that are not zero. They are shown together or not at all, because some alone would mislead. */
export function countNotes(words: Words, tally: RunTally, names: readonly Count[]): Note[] {
  const labels = stageLabels(words);
  return names
    .filter((name) => countOf(tally, name) > 0)
    .map((name, index) => ({
      part: 'count',
      wordings: [labels.counted({ count: countOf(tally, name), what: labels.tally[name] })],
      look: TALLY_LOOKS[name],
      attributes: { 'data-count': name },
      isAttached: index > 0,
    }));
}

const headingNotes = (words: Words, { isShared }: Tally) => notesOf([isShared && stageLabels(words).allProducers]);

export function tallyNotes(words: Words, tally: Tally): Note[] {
  const counts = countNotes(words, tally, [...STATES, ...OTHERS]);
  const notes = counts.length === 0 ? [] : [...headingNotes(words, tally), ...counts];
  const hasOutcome = (['lost', ...OTHERS] as const).some((name) => countOf(tally, name) > 0);
  const usualPriority = hasOutcome ? PRIORITY.outcome : PRIORITY.important;
  const priority = tally.isPinned ? PINNED_PRIORITY : usualPriority;
  return notes.map((note, index) => ({ ...note, priority, startsLine: index === 0, isAttached: index > 0 }));
}

/** The lines to keep for its notes. The stage's height is settled before any text is measured. */
export function tallyLines(tally: Tally, widthEm: number): number {
  const count = [...STATES, ...OTHERS].filter((name) => countOf(tally, name) > 0).length;
  const width = Number(tally.isShared) * NOTE_WIDTH.heading + count * NOTE_WIDTH.count + NOTE_WIDTH.more;
  return count === 0 ? 0 : Math.ceil(width / widthEm);
}

/** The tally in large numbers, from the top of `area`, with the height that it needs. Null if it is too wide. */
export function largeTally(words: Words, tally: Tally, area: Omit<Rect, 'height'>, type: Type): Shape | null {
  const { em, small, measure } = type;
  const labels = stageLabels(words).tally;
  const digitWidths = STATES.map((name) => measure(`${countOf(tally, name)}`, small, true));
  const widths = STATES.map((name, index) => Math.max(measure(labels[name], small), digitWidths[index] ?? 0) + 1);
  if (sum(widths) + small > area.width) return null;
  const line = LINE_HEIGHT * small;
  const heading = flow(headingNotes(words, tally), { ...area, height: 2 * line }, type);
  const y = area.y + heading.height;
  const gap = (area.width - sum(widths)) / (STATES.length - 0.8);
  const digitsHeight = SIZE.height * em - line;
  const fitting = widths.map((width, index) => (small * (width + gap - DIGITS_GAP * em)) / (digitWidths[index] ?? 1));
  const fontSize = Math.max(small, Math.min(SIZE.digits * em, ...fitting));
  let { x } = area;
  const numbers = STATES.flatMap((name, index): Shape[] => {
    const count = `${countOf(tally, name)}`;
    const width = widths[index] ?? 0;
    const look = countOf(tally, name) === 0 ? 'quiet' : TALLY_LOOKS[name];
    const digits = { x, y, width: width + Math.max(0, gap - 4), height: digitsHeight };
    const label = { x, y: y + digitsHeight, width, height: line };
    x += width + gap;
    return [
      { part: 'count', rect: digits, look, text: count, fontSize, attributes: { 'data-count': name } },
      { part: 'note', rect: label, look: 'quiet', text: labels[name], fontSize: small },
    ];
  });
  const below = { ...area, y: y + SIZE.height * em, height: OTHERS.length * line };
  const others = flow(countNotes(words, tally, OTHERS), below, type);
  const rect = { ...area, height: below.y + others.height - area.y };
  return { part: 'tally', rect, children: [...heading.shapes, ...numbers, ...others.shapes] };
}
