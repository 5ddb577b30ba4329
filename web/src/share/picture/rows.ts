// Draws the brokers and their logs for an exported picture. The styles mirror render/stage/rows.css. `tone` is an epoch's colour,
// `flag` the x of the high watermark, and `stable` that of the last stable offset.

import { middle, type Rect } from '../../scene/geometry';
import { round } from '../../scene/route';
import { cellRect } from '../../scene/stage/base_scene';
import type { CellName, PanelScene, RecordScene } from '../../scene/stage/replica';
import type { HeadingScene, RowScene, StageScene } from '../../scene/stage/scene';
import { boardText } from '../../text/board';
import { stageText } from '../../text/stage';
import { drawTile } from './overview';
import { HIGHLIGHT, inset, type Pen, recordStyle } from './pen';
import { widthOf, wrapLines } from './text';

export function drawHeading(pen: Pen, { partition, rect, facts, warns }: HeadingScene, isHighlighted: boolean): void {
  const { small } = pen;
  const at = { x: rect.x + 0.8 * small, y: middle(rect).y };
  const maxWidth = Math.max(4 * small, rect.width - widthOf(facts, small) - 1.7 * small);
  const { width } = pen.text(partition.name, at, { fill: 'ink', mono: true, bold: true, maxWidth });
  const style = { fill: warns ? 'warning' : 'quiet', background: isHighlighted ? HIGHLIGHT : undefined };
  pen.text(facts, { ...at, x: at.x + width + 0.9 * small }, { ...style, maxWidth: rect.width - width - small });
}

/** Draws one broker: its card, its name with its state below, and its logs and tiles. */
export function drawRow(pen: Pen, row: RowScene): void {
  const { broker, card, name, panels, replicas, tiles, state, highlighted } = row;
  const { em, small } = pen;
  const title = boardText.broker(broker.id);
  const isDown = broker.state === 'down';
  pen.box(card, em, isDown ? { stroke: 'wire', width: 1.5, dashed: true } : { fill: 'card', stroke: 'line' });
  const [x, maxWidth, lineHeight] = [name.x + em, name.width - 1.2 * em, 1.3 * small];
  const maxLines = Math.max(1, Math.min(3, Math.floor((name.height - 1.6 * em) / lineHeight)));
  const stateLines = wrapLines(state, maxWidth, small, {}, maxLines);
  const y = middle(name).y - (stateLines.length * lineHeight) / 2;
  const height = 1.6 * em + stateLines.length * lineHeight;
  const width = stateLines.length === 0 ? Math.min(maxWidth, widthOf(title, em, { bold: true }) + 1.75 * em) : maxWidth;
  if (highlighted) pen.box({ x: x - 0.4 * em, y: y - 0.8 * em, width, height }, 0.5 * em, { fill: HIGHLIGHT });
  pen.processName(title, { x, y }, broker.state === 'running', em, maxWidth);
  for (const [index, words] of stateLines.entries())
    pen.text(words, { x, y: y + 0.65 * em + (index + 0.5) * lineHeight }, { fill: 'warning' });
  for (const [column, rect] of panels.entries()) {
    const panel = replicas[column];
    const absent = panel === null ? boardText.noReplica : stageText.noTopic;
    if (panel) drawLog(pen, panel);
    else pen.text(absent, middle(rect), { anchor: 'middle' });
  }
  for (const { tile, rect, lines } of tiles) drawTile(pen, tile, rect, lines);
}

function backgroundOf({ replica: { standing }, tone }: PanelScene): string {
  return standing === 'leads' ? `epoch-${tone} 8% card` : standing === 'offline' ? 'paper' : 'raised';
}

/** Draws one replica: its records, those just truncated (tilted and struck out), the last stable offset and the high watermark. */
function drawLog(pen: Pen, scene: PanelScene): void {
  const { panel, grid, replica, flag, stable } = scene;
  const { em } = pen;
  const [tone, top, height] = [`epoch-${scene.tone}`, panel.y + grid.top, grid.cellHeight];
  const isStaleLeaderOrMoving = replica.standing === 'believes-to-lead' || replica.adding || replica.removing;
  const stroke = isStaleLeaderOrMoving ? 'warning' : replica.standing === 'leads' ? tone : undefined;
  pen.box(panel, 0.7 * em, { fill: backgroundOf(scene), stroke, width: 2, dashed: isStaleLeaderOrMoving });
  if (replica.standing === 'offline') pen.hatch(panel);
  const next = inset(cellRect(scene, replica.logEndOffset), 2);
  if (replica.role === 'leader') pen.box(next, 0.45 * grid.text, { stroke: `${tone} 40% card`, dashed: true });
  for (const record of scene.records) drawRecord(pen, scene, record, cellRect(scene, record.offset));
  for (const [index, record] of scene.cut.entries()) {
    const first = cellRect(scene, scene.cut[0]?.offset ?? 0);
    const cell = inset({ ...first, x: first.x + index * grid.cellWidth }, 0.075 * grid.cellWidth);
    pen.group(`rotate(12 ${round(middle(cell).x)} ${round(middle(cell).y)})`, () => {
      drawRecord(pen, scene, { ...record, doomed: true }, cell);
      pen.path(`M${cell.x + 6} ${middle(cell).y}h${cell.width - 12}`, { stroke: 'error', width: 1.5 });
    });
  }
  if (scene.hasEarlier) pen.text('…', { x: grid.x(grid.first), y: top + height / 2 }, { anchor: 'end', size: 11 });
  if (stable !== null)
    pen.path(`M${stable} ${top - 0.2 * height}v${1.2 * height + 4}`, { stroke: 'warning', width: 3, dashed: true });
  if (flag !== null) pen.flag(flag, top, height, 0.2 * height);
}

type DrawnRecord = CellName & Partial<RecordScene> & { offset: number };

/** Draws one record's cell: its outline by state and transaction, and its name and offset. */
function drawRecord(pen: Pen, { grid }: PanelScene, record: DrawnRecord, cell: Rect): void {
  const { name, size, offset } = record;
  const { nature, mark } = record.view ?? {};
  const isMarker = nature?.endsWith('marker');
  const tone = `epoch-${isMarker ? 4 : (record.tone ?? 0)}`;
  const style = recordStyle(tone, record.state ?? '', record.doomed);
  const [rect, radius] = [inset(cell, 2), (isMarker ? 1 : 0.45) * grid.text];
  const alertColour = nature === 'open' ? 'warning' : mark === 'duplicate' || mark === 'reordered' ? 'error' : null;
  if (nature === 'aborted') Object.assign(style, { fill: `${tone} 8% card`, ink: 'quiet' });
  if (record.highlighted) pen.box(inset(rect, -4), radius + 4, { fill: 'card', stroke: 'accent', width: 2 });
  pen.box(rect, radius, { ...style, stroke: alertColour ?? style.stroke });
  if (alertColour !== null) pen.box(inset(rect, 2.5), radius - 2, { stroke: 'card', width: 2 });
  const slash = `M${rect.x + rect.width - 4} ${rect.y + 4}l${8 - rect.width} ${rect.height - 8}`;
  if (nature === 'aborted') pen.path(slash, { stroke: 'error 55% card', width: 2 });
  pen.occupied.push(rect);
  const digits = { fill: style.ink, mono: true, bold: true };
  const stacked = [
    { ...digits, text: name, size },
    { ...digits, text: String(offset), ...(name === '' ? { size: grid.text } : { size: pen.small, bold: false }) },
  ];
  const inline = { ...digits, text: name, size, rest: { text: ` ${offset}`, fill: style.ink } };
  const word = { text: record.word ?? '', size: 0.93 * pen.small, fill: style.ink };
  pen.stack(rect, [...(grid.isInline && name !== '' ? [inline] : stacked), word], Math.max(0, (cell.height - 37) / 9));
}

/** Draws a log's role, brackets and notes. Call it after the arrows, so that no line crosses the text. */
export function drawLogText(pen: Pen, scene: PanelScene, { highlighted }: StageScene): void {
  const { panel, grid, replica, warns } = scene;
  const { small } = pen;
  const [top, height, leads] = [panel.y + grid.top, grid.cellHeight, replica.standing === 'leads'];
  const [background, below] = [backgroundOf(scene), top + height + 0.65 * small];
  const quiet = warns ? 'warning' : 'quiet';
  const y = panel.y + Math.min(Math.max(0.2 * small, grid.top - 2.8 * small), 0.6 * small) + 0.6 * small;
  const [x, maxWidth] = [panel.x + 0.85 * small + scene.indent, panel.width - 1.2 * small - scene.indent];
  const role = { bold: true, fill: leads ? `epoch-${scene.tone}` : quiet, rest: { text: scene.marks, fill: quiet } };
  pen.text(scene.role, { x, y }, { ...role, maxWidth, background: scene.highlighted ? HIGHLIGHT : background });
  for (const { kind, words, x, width, labelX } of scene.spans) {
    const fill = kind === 'lag' ? 'ink' : kind === 'behind' ? 'warning' : 'error';
    const [from, side] = kind === 'behind' ? [top + 0.88 * height, 0.12 * height] : [top, -4];
    if (width > 0) pen.path(`M${x + 3} ${from}v${side}h${width - 6}v${-side}`, { stroke: fill, width: 2 });
    const at = { x: labelX ?? 0, y: kind === 'behind' ? below : top - 6 - 0.6 * small };
    if (labelX !== null) pen.text(words, at, { fill, bold: kind !== 'behind' });
  }
  for (const { words, x, ends, warns } of scene.notes) {
    const style = { fill: warns ? 'warning' : 'quiet', bold: warns, anchor: ends ? 'end' : null } as const;
    const isHighlighted = leads && highlighted.includes('high-watermark');
    pen.text(
      words,
      { x: x + (ends ? -0.45 : 0.45) * small, y: below },
      { ...style, background: isHighlighted ? HIGHLIGHT : background },
    );
  }
}
