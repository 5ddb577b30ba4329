// Draws the tally of the run's records on a producer's card. Its entries are also the legend of the records' looks. A
// card that has no room for it keeps only its notes about records that are at risk, lost, aborted or stored twice.

import type { Tally as RunTally } from '../../engine/view';
import { stageLabels } from '../../text/labels/stage';
import type { Words } from '../../text/words';
import { LINE_HEIGHT } from '../../tokens/looks';
import { bottom, clamp, middle, type Rect, sum } from '../geometry';
import { markPath } from '../marks';
import type { Shape } from '../shape';
import { fitsIn, numerals, shorten, type Typography } from '../typesetting';
import { flow, type Note, notesOf, PRIORITY } from './notes';

export interface Tally extends RunTally {
  /** It counts the records of other cards too, and says so. */
  isShared: boolean;
  /** It stands beside the send button or a tape, and is never left out. */
  isPinned: boolean;
}

/** In em. */
const SIZE = { height: 2.8, digits: 1.3, maxWidth: 28 };
const SWATCH = { width: 0.5, height: 2.1, gap: 0.22 };
const ENTRY_GAP_PX = 3.5;
/** Above the state of a transaction, and below an error. */
const PINNED_PRIORITY = PRIORITY.pinned + 0.5;
const TALLY_LOOKS = {
  safe: 'strongAccent',
  waiting: 'strong',
  atRisk: 'fault',
  failed: 'loss',
  lost: 'loss',
  open: 'strong',
  aborted: 'strong',
  twice: 'fault',
} as const;
const STATES = ['safe', 'waiting', 'atRisk', 'lost'] as const;
const OTHERS = ['open', 'aborted', 'twice'] as const;
const OUTCOMES = ['lost', ...OTHERS] as const;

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

/** The counts that `tallyShape` has no entry for. */
export const otherCountNotes = (words: Words, tally: RunTally): Note[] =>
  countNotes(words, tally, OTHERS).map((note, index) => ({
    ...note,
    priority: PINNED_PRIORITY,
    startsLine: index === 0,
  }));

/** What a card says even without its tally. */
export function outcomeNotes(words: Words, tally: Tally): Note[] {
  const counts = countNotes(words, tally, ['atRisk', ...OUTCOMES]);
  const notes = counts.length === 0 ? [] : [...headingNotes(words, tally), ...counts];
  const priority = OUTCOMES.some((name) => countOf(tally, name) > 0) ? PRIORITY.outcome : PRIORITY.important;
  return notes.map((note, index) => ({ ...note, priority, startsLine: index === 0, isAttached: index > 0 }));
}

/** In em, with its entries on so many lines. The stage's height is settled before any text is measured. */
export const tallyHeight = ({ isShared }: Tally, lines = 1): number =>
  lines * SIZE.height + Number(isShared) * LINE_HEIGHT;

const swatchRoom = ({ em }: Typography) => (SWATCH.width + SWATCH.gap) * em;

/**
 * The widths of the entries, which don't depend on the numbers, so that nothing moves. Spare width goes to those with
 * short names. A card that is too narrow for the marks has only the numbers and the names. On two lines, each entry has
 * half of the width.
 */
function divideTally(words: Words, width: number, lines: number, type: Typography) {
  const names = STATES.map((name) => type.measure(stageLabels(words).tally[name], type.small) + ENTRY_GAP_PX);
  const needs = lines === 1 ? names : names.map(() => Math.max(...names));
  const total = lines * width;
  const indent = sum(needs) + STATES.length * swatchRoom(type) <= total ? swatchRoom(type) : 0;
  const spare = total - sum(needs) - STATES.length * indent;
  const wishes = needs.map((need) => (spare < 0 ? need : Math.max(1, total / STATES.length - need - indent)));
  return {
    indent,
    spare,
    widths: needs.map((need, index) => indent + need + (spare * (wishes[index] ?? 0)) / sum(wishes)),
  };
}

/** Whether `tallyShape` can write every name and number in full. */
export function fitsTally(words: Words, { states }: Tally, width: number, lines: number, type: Typography): boolean {
  const { indent, spare, widths } = divideTally(words, width, lines, type);
  return (
    spare >= 0 &&
    STATES.every((name, index) => fitsIn((widths[index] ?? 0) - indent - ENTRY_GAP_PX, type, true)(`${states[name]}`))
  );
}

/** A count above the name of its state. Its mark stands in the `indent`, and is too tall to pass for a digit. */
function entryShape(
  words: Words,
  name: (typeof STATES)[number],
  count: number,
  rect: Rect,
  indent: number,
  type: Typography,
): Shape {
  const { em, small, measure } = type;
  const line = LINE_HEIGHT * small;
  const top = { x: rect.x + indent, y: rect.y, width: rect.width - indent, height: rect.height - line };
  const size = { width: Math.round(SWATCH.width * em), height: Math.round(SWATCH.height * em) };
  const paths = [{ d: markPath(`${name}Mark`, { x: 0, y: 0, ...size }), look: `${name}Mark` } as const];
  const swatch = { x: Math.round(rect.x), y: Math.round(middle(rect).y - size.height / 2), ...size };
  const digits = numerals(count).find(fitsIn(top.width, type, true)) ?? '…';
  const fontSize = clamp(
    (small * (top.width - 2 * ENTRY_GAP_PX)) / measure(digits, small, true),
    small,
    SIZE.digits * em,
  );
  const look = count === 0 ? 'quiet' : TALLY_LOOKS[name];
  const text = shorten(stageLabels(words).tally[name], fitsIn(top.width, type));
  const children: Shape[] = [
    ...(indent > 0 ? [{ part: 'swatch', rect: swatch, paths }] : []),
    { part: 'count', rect: top, look, text: digits, fontSize, attributes: { 'data-count': name } },
    { part: 'note', rect: { ...top, y: bottom(top), height: line }, look: 'quiet', text, fontSize: small },
  ];
  return { part: 'legend-entry', rect, children, attributes: { 'data-state': name } };
}

/** The four states side by side, on one line or two, from the top of `area`. */
export function tallyShape(
  words: Words,
  tally: Tally,
  area: Omit<Rect, 'height'>,
  lines: number,
  type: Typography,
): Shape {
  const width = Math.min(area.width, SIZE.maxWidth * type.em);
  const rect = { ...area, width, height: tallyHeight(tally, lines) * type.em };
  const height = SIZE.height * type.em;
  const top = bottom(rect) - lines * height;
  const { indent, widths } = divideTally(words, width, lines, type);
  const entries = STATES.map((name, index) => {
    const line = Math.floor((index * lines) / STATES.length);
    const x = rect.x + sum(widths.slice(0, index)) - line * width;
    const place = { x, y: top + line * height, width: widths[index] ?? 0, height };
    return entryShape(words, name, tally.states[name], place, indent, type);
  });
  const heading = flow(headingNotes(words, tally), { ...rect, height: top - rect.y + 1 }, type);
  return { part: 'tally', rect, children: [...heading.shapes, ...entries] };
}
