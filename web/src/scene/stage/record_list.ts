// The list of records shown at a client: a producer's results, or what a consumer has read. Each record is a chip, a
// small box with its name. Consecutive records with the same result share a line. A record's `mark` says that it is
// lost, duplicated or the like. `text.told` has the words for what a producer was told, and `text.toldMark` those for a
// mark after that.

import type { ConsumerView, RecordMark, SentRecordView } from '../../engine/view';
import { boardWords } from '../../text/labels/board';
import { stageWords as text } from '../../text/labels/stage';
import { sum } from '../geometry';
import { epochColorOf } from '../replica';
import { fillLines, textWidth } from '../text_width';
import { MAX_NAME_LENGTH, shortName } from './grid';

export interface ListedRecord {
  name: string;
  shortName?: string;
  /** Null until a leader has appended it. */
  epochColor: number | null;
  mark: RecordMark | null;
  label: string;
  error?: string | null;
  isWarning: boolean;
  /** Drawn filled: the client is done with it. */
  isDone: boolean;
}

/** A line without records continues the text of the line before. */
export interface RecordLine extends Pick<ListedRecord, 'label' | 'error' | 'isWarning'> {
  records: ListedRecord[];
  /** On which side records are left out. */
  ellipsis?: 'before' | 'after' | null;
}

/**
 * These three are multiples of the list's font size, as in clients.css. A chip's `size` is its height and its minimum
 * width.
 */
export const RECORD_LINE_HEIGHT = 1.75;
export const CHIP = { size: 1.5, padding: 0.6, margin: 0.2 };
const ELLIPSIS_WIDTH = 1.1;

/** Sent records with their results, oldest first. `acksOf` may give a record's acks, which are then shown too. */
export function sentRecords(sent: SentRecordView[], acksOf?: (record: SentRecordView) => string | undefined) {
  const oldestFirst = sent.toSorted((a, b) => a.sentAt - b.sentAt || a.act - b.act);
  return oldestFirst.map((record): ListedRecord => {
    const { name, epoch, result, error, mark } = record;
    const acks = acksOf?.(record);
    const label = resultLabel(record) + (acks ? ` (${boardWords.acks({ acks })})` : '');
    const isWarning = mark !== null || result === 'failed';
    const isDone = result === 'written';
    return { name, epochColor: epoch === null ? null : epochColorOf(epoch), mark, label, error, isWarning, isDone };
  });
}

function resultLabel({ result, mark, attempts }: SentRecordView): string {
  if (mark === null) return result === 'written' && attempts > 1 ? text.writtenOnTry({ attempts }) : text.told[result];
  // A lost record reads "written, but lost". After "failed" the loss is no surprise, so the "but" is dropped.
  const fate = mark === 'lost' && result === 'failed' ? text.lost : text.toldMark[mark];
  return text.resultAndFate({ result: text.told[result], fate });
}

/** The records that a consumer has read from these partitions. */
export function readRecords({ read = [] }: ConsumerView, partitions: readonly string[]): ListedRecord[] {
  return read.flatMap(({ name, partition, epoch, mark }) => {
    const [label, isWarning] = mark === null ? ['', false] : [text.readMark[mark], true];
    return partitions.includes(partition)
      ? { name, epochColor: epochColorOf(epoch), mark, label, isWarning, isDone: true }
      : [];
  });
}

/** A chip's width in px, including the margin to the next chip. */
export const chipWidth = (name: string, fontSize: number): number =>
  Math.max(CHIP.size, textWidth(name, 1, { mono: true }) + CHIP.padding) * fontSize + CHIP.margin * fontSize;

/** The space for a list, in px, and the names of the records that the caption mentions. */
interface ListSpace {
  width: number;
  maxLines: number;
  fontSize: number;
  namesInCaption?: string[];
}

/**
 * Arranges records in lines. If not all fit, the priority is: those in the caption, warnings and pending records, the
 * newest.
 */
export function arrangeRecords(records: ListedRecord[], space: ListSpace): RecordLine[] {
  const lines = fittingLines(records, space);
  const widthBesideEllipsis = space.width - ELLIPSIS_WIDTH * space.fontSize;
  return lines.some(({ ellipsis }) => ellipsis)
    ? fittingLines(records, { ...space, width: widthBesideEllipsis })
    : lines;
}

/**
 * Groups the records, leaves out the least important groups until the rest fit `maxLines`, and marks the gaps with an
 * ellipsis.
 */
function fittingLines(all: ListedRecord[], { width, maxLines, fontSize, namesInCaption = [] }: ListSpace) {
  const fits = (records: ListedRecord[], label: string) =>
    sum(records.map(({ shortName = '' }) => chipWidth(shortName, fontSize))) + textWidth(label, fontSize) <= width;
  // A group is a run of records with the same text. A single line is filled from the newest record, several from the
  // oldest.
  const groups: RecordLine[] = [];
  const isOldestFirst = maxLines > 1;
  const addInTimeOrder = <Item>(list: Item[], item: Item) => (isOldestFirst ? list.push(item) : list.unshift(item));
  for (const listed of isOldestFirst ? all : all.toReversed()) {
    const { label, error = null, isWarning } = listed;
    const openGroup = groups.at(isOldestFirst ? -1 : 0);
    const record = { ...listed, shortName: shortName(listed.name, MAX_NAME_LENGTH) };
    // A warning is long. Given several lines, it goes below its chips instead of being repeated for each.
    const beside = isWarning && isOldestFirst ? '' : label;
    if (openGroup?.label === label && openGroup.error === error && fits([record, ...openGroup.records], beside))
      addInTimeOrder(openGroup.records, record);
    else addInTimeOrder(groups, { records: [record], label, error, isWarning });
  }
  // Text breaks after a space, and the name of an error after an underscore or before a capital.
  const wrap = (label: string) => fillLines(label.match(/[A-Z][a-z]+|[^_ ]+[_ ]?/g) ?? [], width, fontSize);
  const linesOf = (group: RecordLine): RecordLine[] => {
    const [besideChips, belowChips] = fits(group.records, group.label) ? [group.label, ''] : ['', group.label];
    const textLines = [belowChips, group.error ?? '']
      .flatMap(wrap)
      .map((label) => ({ ...group, records: [], label, ellipsis: null }));
    return [{ ...group, label: besideChips }, ...textLines].slice(0, maxLines);
  };
  const isUrgent = (group: RecordLine) => group.isWarning || (group === groups.at(-1) && !group.records[0]?.isDone);
  const isInCaption = ({ records }: RecordLine) => records.some(({ name }) => namesInCaption.includes(name));
  const importance = (group: RecordLine) => 2 * Number(isInCaption(group)) + Number(isUrgent(group));
  const byImportance = groups.toReversed().sort((a, b) => importance(b) - importance(a));
  let usedLines = 0;
  const leftOut = byImportance.filter((group) => {
    usedLines += linesOf(group).length;
    return usedLines > maxLines;
  });
  const isLeftOut = (index: number) => leftOut.includes(groups[index] as RecordLine);
  return groups.flatMap((group, index) => {
    const ellipsisAfter = isLeftOut(index + 1) ? 'after' : null;
    return isLeftOut(index) ? [] : linesOf({ ...group, ellipsis: isLeftOut(index - 1) ? 'before' : ellipsisAfter });
  });
}
