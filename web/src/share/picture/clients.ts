// Draws the producers, consumers and single controller of an exported picture. The styles mirror render/stage/clients.css.

import { middle, type Point, right } from '../../scene/geometry';
import type { ClientScene } from '../../scene/stage/clients';
import { RECORD_LINE, type RecordLine } from '../../scene/stage/record_list';
import { HIGHLIGHT, type Pen } from './pen';
import { widthOf } from './text';

export function drawClient(pen: Pen, client: ClientScene, isWide: boolean): void {
  const { kind, name, lines, list = [], rect, highlighted, variant } = client;
  if (kind === 'controller') {
    drawController(pen, client);
    return;
  }
  const { small } = pen;
  const isMember = variant?.startsWith('member') ?? false;
  const [lineHeight, padding, isDown] = [1.3 * small, 0.3 * small, variant?.endsWith('down') ?? false];
  // On a wide stage each line of text gets a row. Otherwise they all follow the name on its line.
  const [rest, rows] = isWide || lines.length === 0 ? ['', lines] : [` ${lines.join(' · ')}`, []];
  const height = (1 + rows.length) * lineHeight + list.length * RECORD_LINE * small + (isWide ? 0.7 * small : 0);
  const neededWidth = Math.max(
    widthOf(name, small, { bold: true }) + widthOf(rest, small),
    ...list.map((line) => lineWidth(line, small)),
  );
  const width = isWide ? rect.width : Math.min(rect.width, neededWidth + 2 * padding);
  const box = isMember ? rect : { ...rect, x: kind === 'consumer' ? right(rect) - width : rect.x, width, height };
  const fill = highlighted ? HIGHLIGHT : variant === 'member' ? 'raised' : undefined;
  if (fill || isDown) pen.box(box, 0.7 * small, { fill, stroke: isDown ? 'wire' : undefined, dashed: isDown });
  const [x, maxWidth, quiet] = [box.x + padding, box.width - padding, isDown ? 'warning' : 'quiet'];
  let y = middle(box).y - height / 2 + (isWide ? 0.35 * small : 0) + lineHeight / 2;
  pen.text(name, { x, y }, { fill: 'ink', bold: true, maxWidth, rest: { text: rest, fill: quiet } });
  for (const words of rows) {
    y += lineHeight;
    pen.text(words, { x, y }, { fill: quiet, maxWidth });
  }
  for (const [index, line] of list.entries())
    drawRecordLine(pen, line, { x, y: y + lineHeight / 2 + (index + 0.5) * RECORD_LINE * small });
}

function drawController(pen: Pen, { name, lines, rect, highlighted }: ClientScene): void {
  const { small } = pen;
  const rest = { text: lines.length === 0 ? '' : ` ${lines.join(' ')}`, fill: 'warning' };
  const width = widthOf(name, small, { bold: true }) + widthOf(rest.text, small) + (rest.text ? 1 : 1.9) * small;
  pen.box({ ...rect, width, height: 1.9 * small }, 0.7 * small, {
    fill: highlighted ? HIGHLIGHT : undefined,
    stroke: 'wire',
  });
  const at = { x: rect.x + 0.5 * small, y: rect.y + 0.95 * small };
  if (rest.text === '') pen.processName(name, at, true, small, Infinity);
  else pen.text(name, at, { fill: 'ink', bold: true, rest });
}

const chipWidth = (name: string, size: number) =>
  Math.max(1.5 * size, widthOf(name, size, { mono: true }) + 0.5 * size);

function lineWidth({ records, words, gap }: RecordLine, size: number): number {
  const text = widthOf(words, size) + (gap ? size : 0);
  return records.reduce((sum, { shown = '' }) => sum + chipWidth(shown, size) + 0.2 * size, text + 0.2 * size);
}

/** Draws a chip (a small labelled box) for each record, then their common result. An ellipsis marks records that are left out. */
function drawRecordLine(pen: Pen, { records, words, warns, gap }: RecordLine, { x: left, y }: Point): void {
  const { small } = pen;
  const fill = warns ? 'error' : 'quiet';
  let x = left + (gap === 'before' ? pen.text('…', { x: left, y }, { fill }).width : 0);
  for (const { shown = '', tone, mark, isDone } of records) {
    const isGone = mark === 'lost' || mark === 'missed';
    const stroke = isGone ? 'error' : tone === null ? 'quiet' : `epoch-${tone}`;
    const chip = { x, y: y - 0.75 * small, width: chipWidth(shown, small), height: 1.5 * small };
    const isFilled = isDone && !isGone;
    pen.box(chip, 0.35 * small, { stroke, fill: isFilled ? stroke : undefined, width: 1.5, dashed: isGone });
    pen.text(shown, middle(chip), { fill: isFilled ? 'on-epoch' : stroke, mono: true, bold: true, anchor: 'middle' });
    x += chip.width + 0.2 * small;
  }
  pen.text(words + (gap === 'after' ? '…' : ''), { x: x + (records.length > 0 ? 0.2 * small : 0), y }, { fill });
}
