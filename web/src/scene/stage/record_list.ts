// The list of records shown at a client: a producer's results, or what a consumer has read. Consecutive records with the same
// result share a line.

import type { ConsumerView, ProducerView, RecordMark } from '../../engine/view';
import { stageText as text } from '../../text/stage';
import { epochTones } from '../../tokens/tokens';
import { fillLines, textWidth } from '../text_width';
import { shortName } from './grid';

export interface ListedRecord {
  name: string;
  /** The name, shortened to fit. */
  shown?: string;
  /** The colour of its leader epoch; null until a leader has appended it. */
  tone: number | null;
  mark: RecordMark | null;
  words: string;
  error?: string | null;
  warns: boolean;
  /** Drawn filled: the client is done with it. */
  isDone: boolean;
}

export interface RecordLine extends Pick<ListedRecord, 'words' | 'error' | 'warns'> {
  records: ListedRecord[];
  /** On which side records are left out. */
  gap?: 'before' | 'after' | null;
}

/** In em of the small text: the height of a line, as in clients.css. */
export const RECORD_LINE = 1.75;
const ELLIPSIS_WIDTH = 1.1;
const MAX_NAME_LETTERS = 10;

/**
 * The records that producers have sent, with their results. Those sent before the time `since` are left out unless they are
 * marked (as lost, for example). `told` holds what a producer was told about each record.
 */
export function sentRecords(
  producers: readonly Pick<ProducerView, 'told'>[],
  since = Number.NEGATIVE_INFINITY,
): ListedRecord[] {
  return producers
    .flatMap(({ told = [] }) => told.filter(({ sentAt, mark }) => sentAt >= since || mark !== null))
    .sort((a, b) => a.sentAt - b.sentAt || a.act - b.act)
    .map(({ name, epoch, result, attempts, error, mark }) => ({
      name,
      tone: epoch === null ? null : epoch % epochTones,
      mark,
      words: resultText(result, mark, attempts),
      error,
      warns: mark !== null || result === 'failed',
      isDone: result === 'written',
    }));
}

function resultText(result: keyof typeof text.told, mark: RecordMark | null, attempts: number): string {
  if (mark === null) return text.told[result] + (result === 'written' && attempts > 1 ? text.onTry(attempts) : '');
  // A loss contradicts a success, but not a failure.
  return `${text.told[result]}, ${mark === 'lost' && result === 'failed' ? text.lost : text.toldMark[mark]}`;
}

/** The records that a consumer has read from these partitions. */
export function readRecords({ read = [] }: ConsumerView, partitions: readonly string[]): ListedRecord[] {
  return read
    .filter(({ partition }) => partitions.includes(partition))
    .map(({ name, epoch, mark }) => ({
      name,
      tone: epoch % epochTones,
      mark,
      words: mark === null ? '' : text.readMark[mark],
      warns: mark !== null,
      isDone: true,
    }));
}

const chipWidth = (name: string, size: number): number =>
  Math.max(1.5 * size, textWidth(name, size, { mono: true }) + 0.6 * size) + 0.2 * size;

/**
 * Arranges records in at most `count` lines. If not all fit, the priority is: records named in `inCaption`, warnings and
 * pending records, the newest. A line without records continues the text of the one before. `width` and the font `size` are in px.
 */
export function recordLines(all: ListedRecord[], width: number, count: number, size: number, inCaption: string[] = []) {
  const lines = fittingLines(all, width, count, size, inCaption);
  return lines.some(({ gap }) => gap)
    ? fittingLines(all, width - ELLIPSIS_WIDTH * size, count, size, inCaption)
    : lines;
}

/** Groups consecutive records with the same text into lines, and keeps the most important groups that fit into `count` lines. */
function fittingLines(all: ListedRecord[], width: number, count: number, size: number, inCaption: string[]) {
  const lineWidth = (records: ListedRecord[], words: string) =>
    records.reduce((sum, { shown = '' }) => sum + chipWidth(shown, size), textWidth(words, size));
  // A single line is filled from the newest record, several from the oldest.
  const groups: RecordLine[] = [];
  const add = <Item>(list: Item[], item: Item) => (count > 1 ? list.push(item) : list.unshift(item));
  for (const one of count > 1 ? all : all.toReversed()) {
    const [{ words, error = null, warns }, last] = [one, groups.at(count > 1 ? -1 : 0)];
    const record = { ...one, shown: shortName(one.name, MAX_NAME_LETTERS) };
    if (last?.words === words && last.error === error && lineWidth([record, ...last.records], words) <= width)
      add(last.records, record);
    else add(groups, { records: [record], words, error, warns });
  }
  const linesOf = (group: RecordLine): RecordLine[] => {
    const isWrapped = group.words !== '' && lineWidth(group.records, group.words) > width;
    const more = [isWrapped ? group.words : '', group.error ?? ''].flatMap((words) => wrapped(words, width, size));
    const first = isWrapped ? { ...group, words: '' } : group;
    return [first, ...more.map((words) => ({ ...group, records: [], words, gap: null }))].slice(0, count);
  };
  let freeLines = count;
  const isUrgent = (group: RecordLine) => group.warns || (group === groups.at(-1) && !group.records[0]?.isDone);
  const isInCaption = ({ records }: RecordLine) => records.some(({ name }) => inCaption.includes(name));
  const weight = (group: RecordLine) => 2 * Number(isInCaption(group)) + Number(isUrgent(group));
  const byImportance = groups.toReversed().sort((a, b) => weight(b) - weight(a));
  const kept = byImportance.filter((group) => {
    freeLines -= linesOf(group).length;
    return freeLines >= 0;
  });
  const isLeftOut = (group: RecordLine | undefined) => group !== undefined && !kept.includes(group);
  return groups.flatMap((group, index) => {
    const gap = isLeftOut(groups[index - 1]) ? 'before' : isLeftOut(groups[index + 1]) ? 'after' : null;
    return isLeftOut(group) ? [] : linesOf({ ...group, gap });
  });
}

/** Breaks words after a space, and the name of an error after an underscore or before a capital. */
const wrapped = (words: string, width: number, size: number) =>
  fillLines(words.match(/[A-Z][a-z]+|[^_ ]+[_ ]?/g) ?? [], width, size);
