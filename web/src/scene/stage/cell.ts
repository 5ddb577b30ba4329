// The cell of one record in a lettered log: its sizes, its look and its two lines of text.

import type { RecordRun, ReplicaNotes } from '../../../types/explain';
import type { RecordView } from '../../../types/view';
import { stageLabels } from '../../text/labels/stage';
import type { BoxLook } from '../../tokens/looks';
import type { Frame } from '../frame';
import { worded } from '../parts/described';
import type { StagePlan } from '../parts/plan';
import { isCaptionAbout } from '../parts/subjects';

/** In em. A cell is at most `max` high, and shrinks to `shrunk` of that before old records leave the picture. */
export const CELL = {
  max: 4.5,
  maxStacked: 3.7,
  maxNarrow: 3,
  min: 2,
  minInline: 2.6,
  minAboveNote: 2.2,
  minStep: 2.25,
  slotStep: 2.6,
  tightStep: 2.1,
  legibleStep: 1.8,
  nameWidth: 5,
  maxNameWidth: 12,
  shrunk: 0.68,
};
/** Between two cells: a share of their height, within limits, and at most `maxShare` of their step. */
export const CELL_GAP = { share: 0.13, minPx: 4, max: 0.6, maxShare: 0.14 };
/** The borders and padding of a cell, on both sides together. */
export const CELL_PADDING_PX = 7;

/** The state of a record in a replica's log. */
const runAt = ({ records }: ReplicaNotes, offset: number): RecordRun | undefined =>
  records.findLast(({ from }) => from <= offset);

export function recordLook(frame: Frame, described: ReplicaNotes, offset: number): BoxLook {
  const { look = 'uncommitted', doom, isAtRisk } = runAt(described, offset) ?? {};
  if (doom !== undefined && !frame.hidesForecasts) return doom;
  return isAtRisk ? 'atRisk' : look;
}

/** The line below a record's name: its sequence number if the caption is about those, or what kind of record it is. */
export function recordLabel({ frame }: StagePlan, described: ReplicaNotes, record: RecordView): string[] {
  if (record.sequence !== undefined && isCaptionAbout(frame, 'sequences'))
    return [stageLabels(frame.words).sequence({ number: record.sequence })];
  const label = runAt(described, record.offset)?.label;
  return label === undefined ? [] : worded(frame, label);
}

/** A long name in two lines, broken at the punctuation nearest to its middle. */
export function halvesOf(name: string): string[] {
  const breaks = [...name.matchAll(/[-_ .…](?=.)/g)].map(({ index }) => index + 1);
  const [at] = breaks.sort((a, b) => Math.abs(a - name.length / 2) - Math.abs(b - name.length / 2));
  return at === undefined ? [name] : [name.slice(0, at), name.slice(at)];
}
