// Narrows the cells of a story's log that does not fit its column. Names are shortened before records are folded.

import type { PartitionView } from '../../../types/view';
import { byImportance } from '../importance';
import { modeOf } from '../mode';
import { describedReplica } from '../parts/described';
import type { Grid, StageLayout, StagePlan } from '../parts/plan';
import { printable, widestOf } from '../typesetting';
import { CELL, CELL_GAP, CELL_PADDING_PX, halvesOf, recordLabel } from './cell';
import { foldedSpans, type LogToFold, type Widths } from './folds';

/** A log, with the room that it has. Lengths are in px. */
export interface LogInRoom {
  plan: StagePlan;
  layout: StageLayout;
  partition: PartitionView;
  log: LogToFold;
  /** The most records that the log has in the whole run. */
  length: number;
  /** The offsets that the caption names. */
  focused: number[];
  fold: Widths['fold'];
  logWidth: number;
  /** The widest fold, and the folds around the record that matters most. */
  foldWidth: number;
  foldsWidth: number;
  /** The number of empty slots after the log. */
  slots: number;
  /** The greatest height of a cell. */
  side: number;
}

/** One way to lay out a log. A step is a cell's width with its gap. */
export interface Columns extends Pick<Grid, 'step' | 'slotStep' | 'gap'> {
  folded: ReturnType<typeof foldedSpans>;
}

export function columnsAt(
  { log, logWidth, slots, fold }: LogInRoom,
  step: number,
  slotStep: number,
  gap: number,
): Columns {
  const folded = foldedSpans(log, { available: logWidth - slots * slotStep, cell: step, fold });
  return { step, slotStep, gap: Math.min(gap, CELL_GAP.maxShare * step), folded };
}

/** Fewer cells than this hardly look like a log. */
const FEW_CELLS = 2;

/** Where the reader acts on a phone, the newest records and one at risk must all fit. */
const leastStep = ({ plan, layout }: Pick<LogInRoom, 'plan' | 'layout'>): number =>
  (modeOf(plan.frame).isHandsOn && layout.format === 'narrow' ? CELL.legibleStep : CELL.tightStep) * layout.em;

/** The part of a name that tells it from its neighbours: its number, or else its last letters. */
const ENDING = /\d{1,4}$|\d\D{1,4}$|.{1,3}$/u;

/**
 * The least steps for a crowded log: with whole names, and with only their ends. A record that is not `needed` may
 * lose its label, and all but the last word or letter of its name.
 */
function tightSteps(needed: readonly number[], { plan, layout, partition, side }: LogInRoom) {
  const { small, measure, lineHeight } = layout;
  const widthOf = (text = '') => measure(text, small, true);
  const widths = { whole: 0, ends: 0 };
  for (const { broker, records } of partition.replicas) {
    const described = describedReplica(plan.frame, partition.name, broker);
    for (const record of records) {
      const isNeeded = needed.includes(record.offset);
      if (record.cleaned !== undefined && !isNeeded) continue;
      const key = printable(record.name ?? '');
      const label = recordLabel(plan, described, record).at(-1);
      const lines = label === undefined && side >= 2 * lineHeight ? halvesOf(key) : [key];
      const whole = Math.min(CELL.nameWidth * small, widestOf(lines, layout));
      const end = isNeeded
        ? Math.max(Math.min(whole, widthOf(`…${key.match(ENDING) ?? ''}`)), widthOf(label))
        : Math.min(widthOf(lines.at(-1)), widthOf(`…${key.at(-1) ?? ''}`));
      widths.whole = Math.max(widths.whole, whole, widthOf(label));
      widths.ends = Math.max(widths.ends, end);
    }
  }
  const stepOf = (width: number) =>
    Math.max(leastStep({ plan, layout }), width + CELL_PADDING_PX + CELL_GAP.minPx + 0.1);
  return { whole: stepOf(widths.whole), ends: stepOf(widths.ends) };
}

/** The columns that show the most of the log: `roomy`, or narrower ones. */
export function tightColumns(roomy: Columns, crowded: LogInRoom): Columns {
  const { log, length, logWidth, foldWidth, foldsWidth, slots } = crowded;
  const needed = [...log.wanted, ...(log.compaction?.survivors ?? [])];
  const least = tightSteps(needed, crowded);
  const slotStep = Math.min(roomy.step, leastStep(crowded));
  const available = logWidth - slots * slotStep;
  // A folded lag looks shorter than it is, so cells shrink for it too. A fold and a cell stand before it.
  const lagStart = Math.min(log.end, ...log.landmarks);
  const hidesLag = roomy.folded.some(({ from, isFold }) => isFold && from >= lagStart);
  const filling = Math.min(roomy.step, available / Math.min(length, hidesLag ? log.end - lagStart + 2 : length));
  const maxStep = Math.max(roomy.step, available - foldsWidth);
  // The records that matter lose even the ends of their names, rather than have one of them folded.
  const sharing = Math.min(least.ends, (available - foldWidth) / needed.length);
  const tight = [least.whole, least.ends, Math.max(sharing, tightSteps([], crowded).ends)].map((step) =>
    columnsAt(crowded, Math.min(Math.max(step, filling), maxStep), slotStep, CELL_GAP.minPx),
  );
  // The whole log counts most, then the records that matter, then having a few cells, and then whole names.
  const merit = ({ step, folded }: Columns) => {
    const cells = folded.filter(({ isFold }) => !isFold);
    const shown = cells.filter(({ from }) => needed.includes(from)).length;
    const isWhole = length * step <= available + 0.5 && cells.length === folded.length;
    return 1000 * Number(isWhole) + 10 * shown + 2 * Math.min(cells.length, FEW_CELLS) + Number(step >= least.whole);
  };
  return byImportance(hidesLag ? [...tight, roomy] : [roomy, ...tight], merit)[0] ?? roomy;
}
