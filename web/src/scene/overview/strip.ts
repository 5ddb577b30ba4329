// The strip above a partition's logs, which stands for the rest of a large cluster: the way back to the whole picture,
// the cluster's trouble, and a chip for each partition that fits. Constants are in em.

import type { PartitionView } from '../../../types/view';
import { overviewLabels } from '../../text/labels/overview';
import type { Frame } from '../frame';
import { clamp, type Rect, right, sum } from '../geometry';
import { byImportance, importanceOfPartition } from '../importance';
import { flow } from '../parts/notes';
import { opening, SYMBOLS } from '../parts/replica_summary';
import { healthOf, isStalled, summaryNotes, troubleLabel } from '../parts/summary';
import { button, chip, FOCUSABLE, type Shape } from '../shape';
import { fitsIn, shortenBefore, type Typography } from '../typesetting';

/** In px. */
export const STRIP_HEIGHT = 44;
const CHIP = { height: 2, padding: 1, gap: 0.3, maxWidth: 11 };
const GAP = 0.8;
/** A narrower strip has no chips. The stage's own button leads to the next partition there. */
const MIN_WIDTH_FOR_CHIPS = 46;
const SUMMARY = { minWidth: 17, maxWidth: 34, share: 0.3 };
const BUTTON_PADDING = 1.4;

const CHIP_LOOKS = {
  healthy: 'follower',
  underReplicated: 'diverging',
  underMinIsr: 'stalled',
  noLeader: 'anomalous',
} as const;
const CHIP_SYMBOLS = { healthy: '', underReplicated: SYMBOLS.trouble, underMinIsr: '!!', noLeader: SYMBOLS.noLeader };

/**
 * As many partitions as fit, by their importance and then by their nearness to the open one, and the number of the
 * others.
 */
function chipShapes(frame: Frame, open: readonly string[], area: Rect, type: Typography): Shape[] {
  const { words, board } = frame;
  const { em, small, measure } = type;
  const all = board.partitions.toSorted((a, b) => Number(a.isInternal ?? false) - Number(b.isInternal ?? false));
  const textOf = (partition: PartitionView) => {
    const symbol = CHIP_SYMBOLS[healthOf(partition)] || (isStalled(partition) ? SYMBOLS.stalled : '');
    const number = `-${partition.partition} ${symbol}`.trimEnd();
    return shortenBefore(partition.topic, number, fitsIn(CHIP.maxWidth * em, type, true));
  };
  const widthOf = (text: string) => measure(text, small, true) + CHIP.padding * em;
  const stepOf = (partition: PartitionView) => widthOf(textOf(partition)) + CHIP.gap * em;
  const moreWidth = widthOf(`+${board.partitionCount}`);
  const centre = all.findIndex(({ name }) => name === open[0]);
  const nearestFirst = [...all.entries()].sort(([a], [b]) => Math.abs(a - centre) - Math.abs(b - centre));
  const ranked = byImportance(nearestFirst, ([, { name }]) =>
    open.includes(name) ? Number.MAX_VALUE : importanceOfPartition(frame, name),
  );
  const fitsAll = all.length === board.partitionCount && sum(all.map(stepOf)) <= area.width;
  let room = area.width - (fitsAll ? 0 : moreWidth);
  const kept = ranked.filter(([, partition]) => {
    room -= stepOf(partition);
    return room >= 0;
  });
  const line = { y: area.y + (area.height - CHIP.height * em) / 2, height: CHIP.height * em };
  let { x } = area;
  const chips = kept
    .sort(([a], [b]) => a - b)
    .map(([, partition]): Shape => {
      const { name } = partition;
      const text = textOf(partition);
      const rect = { ...line, x, width: widthOf(text) };
      x += stepOf(partition);
      const isOpen = open.includes(name);
      const tooltip = [name, troubleLabel(words, partition)].filter(Boolean).join(': ');
      return {
        ...chip('tab', rect, isOpen ? 'chosen' : CHIP_LOOKS[healthOf(partition)], text, small),
        key: name,
        attributes: { ...FOCUSABLE, 'aria-label': tooltip, 'aria-pressed': `${isOpen}`, 'data-partition': name },
        interaction: { ...opening(name), entity: { kind: 'partition', name }, tooltip },
      };
    });
  const count = board.partitionCount - chips.length;
  const more = { part: 'omitted', rect: { ...line, x, width: moreWidth }, text: `+${count}`, fontSize: small };
  return count > 0 ? [...chips, { ...more, look: 'quiet', align: 'middle' }] : chips;
}

/** `open` names the partitions whose logs are shown. An export has no buttons, and so leaves no room for one. */
export function stripShapes(frame: Frame, open: readonly string[], width: number, type: Typography, hasButton = true) {
  const { words, board } = frame;
  const { em, small, measure } = type;
  const text = overviewLabels(words).wholeCluster;
  const backWidth = hasButton ? measure(text, small, true) + BUTTON_PADDING * em : 0;
  const back = { x: 0, y: 0, width: backWidth, height: STRIP_HEIGHT };
  const x = hasButton ? right(back) + GAP * em : 0;
  const hasChips = width >= MIN_WIDTH_FOR_CHIPS * em;
  const summaryWidth = hasChips
    ? clamp(SUMMARY.share * width, SUMMARY.minWidth * em, SUMMARY.maxWidth * em)
    : width - x;
  const summary = flow(summaryNotes(words, board), { ...back, x, width: summaryWidth }, type, { isCentred: true });
  const chipsX = Math.max(x, ...summary.shapes.map(({ rect }) => right(rect))) + GAP * em;
  const interaction = { intent: { kind: 'overview', isOn: true } } as const;
  return [
    button('back', back, text, small, { interaction }),
    ...summary.shapes,
    ...(hasChips ? chipShapes(frame, open, { ...back, x: chipsX, width: width - chipsX }, type) : []),
  ];
}
