// Draws the tally of the run's records on a producer's card. Its entries are also the legend of the records' looks. A
// card that has no room for it keeps only its notes about records in trouble, such as the lost and the failed.

import type { Tally as RunTally } from '../../../types/view';
import { stageLabels } from '../../text/labels/stage';
import type { Words } from '../../text/words';
import { LINE_HEIGHT } from '../../tokens/looks';
import { bottom, clamp, middle, type Rect, right, sum } from '../geometry';
import { markPath } from '../marks';
import { type Shape, textShape } from '../shape';
import { fitsIn, numerals, shorten, type Typography } from '../typesetting';
import { flow, type Note, notesOf, PRIORITY } from './notes';

export interface Tally extends RunTally {
  /** It counts the records of other cards too, and says so. */
  isShared: boolean;
  /** It stands beside the send button or a tape, and is never left out. */
  isPinned: boolean;
}

/** In em: the height of one line of entries. */
const LINE = 1.25;
/** In em. */
const SWATCH = { width: 0.62, height: 1.05, gap: 0.28 };
/** In em: between a count and its name, and the least and the most before the next entry's mark. */
const GAP = { name: 0.22, entry: 0.45, maxEntry: 1.2 };
/** These counts are kept before the state of a transaction, but after an error. */
const PINNED_PRIORITY = PRIORITY.pinned + 0.5;
const TALLY_LOOKS = {
  safe: 'strong',
  waiting: 'strong',
  atRisk: 'fault',
  failed: 'fault',
  lost: 'loss',
  open: 'strong',
  aborted: 'strong',
  twice: 'fault',
} as const;
const STATES = ['safe', 'waiting', 'atRisk', 'lost'] as const;
const OTHERS = ['failed', 'open', 'aborted', 'twice'] as const;
const OUTCOMES = ['lost', ...OTHERS] as const;

type Count = keyof typeof TALLY_LOOKS;
const countOf = ({ states, twice }: RunTally, name: Count) => (name === 'twice' ? twice : states[name]);
const nameOf = (words: Words, name: Count, count: number) =>
  name === 'lost' ? stageLabels(words).lostAfterCount({ count }) : stageLabels(words).tally[name];

/** The counts that are not zero. They are shown together or not at all, because some alone would mislead. */
export function countNotes(words: Words, tally: RunTally, names: readonly Count[]): Note[] {
  const labels = stageLabels(words);
  return names
    .filter((name) => countOf(tally, name) > 0)
    .map((name, index) => ({
      part: 'count',
      wordings: [labels.counted({ count: countOf(tally, name), what: nameOf(words, name, countOf(tally, name)) })],
      look: TALLY_LOOKS[name],
      attributes: { 'data-count': name },
      isAttached: index > 0,
    }));
}

const headingNotes = (words: Words, { isShared }: Tally) => notesOf([isShared && stageLabels(words).allProducers]);

/** These counts on a line of their own. If they include the records of other cards, they say so. */
function countLine(words: Words, tally: Tally, names: readonly Count[], priority: number): Note[] {
  const counts = countNotes(words, tally, names);
  const notes = counts.length === 0 ? [] : [...headingNotes(words, tally), ...counts];
  return notes.map((note, index) => ({ ...note, priority, startsLine: index === 0, isAttached: index > 0 }));
}

/** The counts that `tallyShape` has no entry for. */
export const otherCountNotes = (words: Words, tally: Tally): Note[] => countLine(words, tally, OTHERS, PINNED_PRIORITY);

/** What a card says even without its tally. */
export function outcomeNotes(words: Words, tally: Tally): Note[] {
  const priority = OUTCOMES.some((name) => countOf(tally, name) > 0) ? PRIORITY.outcome : PRIORITY.important;
  return countLine(words, tally, ['atRisk', ...OUTCOMES], priority);
}

/** In em. It has room for a second line, because the stage's height is settled before any text is measured. */
export const tallyHeight = ({ isShared }: Tally): number => 2 * LINE + Number(isShared) * LINE_HEIGHT;

const swatchRoom = ({ em }: Typography) => (SWATCH.width + SWATCH.gap) * em;

/**
 * The columns: four on one line, or if that is too narrow, two on two lines. `spare` is the width that they leave. The
 * counts that rise and fall keep room for a second digit, so that they don't push their neighbours to and fro.
 */
function divideTally(words: Words, { states }: Tally, width: number, type: Typography) {
  const { em, small, measure } = type;
  const total = sum(STATES.map((name) => states[name]));
  const largest = { safe: total, waiting: Math.min(total, 99), atRisk: Math.min(total, 99), lost: 0 };
  const needs = STATES.map((name) => {
    const digits = '0'.repeat(`${Math.max(states[name], largest[name])}`.length);
    const texts = measure(digits, small, true) + measure(nameOf(words, name, 0), small) + 1;
    return swatchRoom(type) + texts + GAP.name * em;
  });
  const within = (widths: number[]) => ({ widths, spare: width - sum(widths) - (widths.length - 1) * GAP.entry * em });
  const oneLine = within(needs);
  return oneLine.spare >= 0 ? oneLine : within([0, 1].map((at) => Math.max(needs[at] ?? 0, needs[at + 2] ?? 0)));
}

/** Whether `tallyShape` can write every name and number in full. */
export const fitsTally = (words: Words, tally: Tally, width: number, type: Typography): boolean =>
  divideTally(words, tally, width, type).spare >= 0;

/** A state's mark, followed by its count and its name. All three are grey while the count is zero. */
function entryShape(words: Words, name: (typeof STATES)[number], count: number, rect: Rect, type: Typography): Shape {
  const { em, small } = type;
  const size = { width: Math.round(SWATCH.width * em), height: Math.round(SWATCH.height * em) };
  const mark = `${name}Mark` as const;
  const look = count === 0 && name !== 'waiting' ? 'dormantMark' : mark;
  const swatch = { x: Math.round(rect.x), y: Math.round(middle(rect).y - size.height / 2), ...size };
  const box = { ...rect, x: rect.x + swatchRoom(type), width: rect.width - swatchRoom(type) };
  const digits = numerals(count).find(fitsIn(box.width - em, type, true)) ?? '…';
  const number = textShape('count', box, count === 0 ? 'quiet' : TALLY_LOOKS[name], digits, type);
  const x = box.x + type.measure(digits, small, true) + GAP.name * em;
  const nameAt = { ...box, x, width: right(box) - x };
  const text = shorten(nameOf(words, name, count), fitsIn(nameAt.width, type));
  const children: Shape[] = [
    { part: 'swatch', rect: swatch, paths: [{ d: markPath(mark, { x: 0, y: 0, ...size }), look }] },
    { ...number, attributes: { 'data-count': name } },
    { part: 'note', rect: nameAt, look: count === 0 ? 'quiet' : 'plain', text, fontSize: small },
  ];
  return { part: 'legend-entry', rect, children, attributes: { 'data-state': name } };
}

/** The four states, from the top of `area`. A single line stands at the bottom of its room, unless it `isCentred`. */
export function tallyShape(
  words: Words,
  tally: Tally,
  area: Omit<Rect, 'height'>,
  type: Typography,
  isCentred: boolean,
): Shape {
  const { em } = type;
  const rect = { ...area, height: tallyHeight(tally) * em };
  const { widths, spare } = divideTally(words, tally, area.width, type);
  const columns = widths.length;
  const lines = STATES.length / columns;
  const height = LINE * em;
  const top = bottom(rect) - (isCentred ? 1 + lines / 2 : lines) * height;
  const gap = clamp(GAP.entry * em + spare / (columns - 1), GAP.entry * em, GAP.maxEntry * em);
  const fitted = widths.map((width) => width + Math.min(0, spare) / columns);
  const entries = STATES.map((name, index) => {
    const column = index % columns;
    const x = rect.x + sum(fitted.slice(0, column)) + column * gap;
    const place = { x, y: top + Math.floor(index / columns) * height, width: fitted[column] ?? 0, height };
    return entryShape(words, name, tally.states[name], place, type);
  });
  const above = { ...rect, y: top - LINE_HEIGHT * em, height: LINE_HEIGHT * em + 1 };
  return { part: 'tally', rect, children: [...flow(headingNotes(words, tally), above, type).shapes, ...entries] };
}
