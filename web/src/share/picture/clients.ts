// Draws the producers, consumers and single controller of an exported picture. A client lists its records as chips,
// which are small boxes with a record's name. The styles mirror render/stage/clients.css. `pen.small` is the small font
// size.

import { middle, type Point, right } from '../../scene/geometry';
import type { ClientScene } from '../../scene/stage/clients';
import { CHIP, chipWidth, RECORD_LINE_HEIGHT, type RecordLine } from '../../scene/stage/record_list';
import { drawProcessLabel } from './figures';
import { HIGHLIGHT, type Pen } from './pen';

/**
 * On a wide stage, clients stand beside the brokers. Otherwise they stand below them, with producers left and consumers
 * right.
 */
export function drawClient(pen: Pen, client: ClientScene, isWideStage: boolean): void {
  const { kind, name, lines, recordLines = [], rect, isHighlighted, variant = '' } = client;
  const isGroupMember = variant.startsWith('member');
  const isDown = variant.endsWith('down');
  const colour = isDown ? 'warning' : 'quiet';
  const [linesBelowName, afterName] = isWideStage ? [lines, ''] : [[], ` ${lines.join(' · ')}`];
  const nameLine = { text: name, colour: 'ink', bold: true, suffix: { text: afterName, colour } };
  const drawContent = (pen: Pen, { x, y }: Point) => {
    const area = { x, y, width: rect.width - pen.gap };
    const textBottom = pen.lines(area, [nameLine, ...linesBelowName.map((text) => ({ text, colour }))]);
    for (const [index, line] of recordLines.entries())
      drawRecordLine(pen, line, { x, y: textBottom + (index + 0.5) * RECORD_LINE_HEIGHT * pen.small });
  };
  const content = pen.measure((measuringPen) => drawContent(measuringPen, rect));
  const width = isWideStage ? rect.width : Math.min(rect.width, content.width + 2 * pen.gap);
  const height = content.height + (isWideStage ? pen.padding : pen.gap);
  const box = isGroupMember ? rect : { ...rect, x: kind === 'consumer' ? right(rect) - width : rect.x, width, height };
  const style = isDown ? { stroke: 'wire', dashed: true } : { fill: isGroupMember ? 'raised' : undefined };
  pen.box(box, 'panel', isHighlighted ? { ...style, fill: HIGHLIGHT } : style);
  drawContent(pen, { x: box.x + pen.gap, y: middle(box).y - content.height / 2 });
}

/**
 * The scene gives a controller `lines` only if it is not running. To fit them, the label is then wider than `rect` on
 * both sides.
 */
export function drawController(pen: Pen, { name, lines, rect, isHighlighted }: ClientScene): void {
  const nameLine = { text: name, size: pen.small, suffix: { text: ` ${lines.join(' ')}`, colour: 'warning' } };
  const process = { name: nameLine, isRunning: lines.length === 0, isHighlighted, outline: 'wire' };
  const x = process.isRunning ? rect.x : rect.x - pen.em;
  drawProcessLabel(pen, { ...rect, x, width: 2 * rect.width }, process);
}

/** Draws a chip for each record, then their common result. An ellipsis marks records that are left out. */
function drawRecordLine(pen: Pen, { records, label, isWarning, ellipsis }: RecordLine, { x, y }: Point): void {
  const labelStyle = { colour: isWarning ? 'error' : 'quiet' };
  const height = CHIP.size * pen.small;
  if (ellipsis === 'before') x += pen.text('…', { x, y }, labelStyle);
  for (const { shortName: text = '', epochColor, mark, isDone } of records) {
    const isGone = mark === 'lost' || mark === 'missed';
    const epochToken = epochColor === null ? 'quiet' : `epoch-${epochColor}`;
    const [stroke, fill] = isGone ? ['error'] : [epochToken, isDone ? epochToken : undefined];
    const width = chipWidth(text, pen.small) - CHIP.margin * pen.small;
    const style = { stroke, fill, strokeWidth: 1.5, dashed: isGone, colour: fill ? 'on-epoch' : stroke };
    pen.badge({ x, y: y - height / 2, width, height }, 'chip', style, { text, mono: true, bold: true });
    x += width + CHIP.margin * pen.small;
  }
  const indent = records.length > 0 ? CHIP.margin * pen.small : 0;
  pen.text(ellipsis === 'after' ? `${label}…` : label, { x, y }, { ...labelStyle, indent });
}
