// Draws the brokers and their logs for an exported picture. A panel is the box of one replica's log, and a cell is the
// place of one record in it. The styles mirror render/stage/rows.css. Colours have the page's names, and
// `epoch-0 8% card` is a mix. A record's `nature` is its state in a transaction, and its `mark` a fault such as a
// duplicate. A replica's `standing` compares its own idea of its role with the controller's. A `Pen` collects the SVG
// shapes, and takes named corner radii such as `cell`.

import { bottom, middle, right } from '../../scene/geometry';
import { cellRect } from '../../scene/stage/base_scene';
import type { CellName, PanelScene, RecordScene } from '../../scene/stage/replica';
import { rolePieces } from '../../scene/stage/role';
import { type HeadingScene, noTopicLabel, type RowScene } from '../../scene/stage/scene';
import { boardWords } from '../../text/labels/board';
import { DOOMED_RECORD, DOWN_CARD, drawFlag, drawHatching, drawProcessLabel, FLAG_RISE, recordStyle } from './figures';
import { drawTile } from './overview';
import { HIGHLIGHT, inset, LINE_HEIGHT, type Pen, rotation, TEXT_HEIGHT, type TextLine } from './pen';
import { measureText, wrapLines } from './text';

const MAX_STATE_LINES = 3;
const MIN_PARTITION_NAME_EM = 3.5;
const CELL_MARGIN_PX = 2;
const TRUNCATED_TILT_DEGREES = 12;
/** Transaction markers are grey, whatever their epoch. */
const MARKER_COLOUR = 'epoch-4';
const STRIKE_OUT = { stroke: 'error', strokeWidth: 1.5 };
const FONT_PX = { ellipsis: 11, kindLabel: 13 };

export function drawPartitionHeading(pen: Pen, heading: HeadingScene, isIsrHighlighted: boolean): void {
  const { partition, rect, isrLabel, isWarning } = heading;
  const width = Math.max(MIN_PARTITION_NAME_EM * pen.em, rect.width - measureText(isrLabel, pen.small) - pen.padding);
  const nameStyle = { colour: 'ink', mono: true, bold: true, indent: pen.padding };
  const indent = pen.text(partition.name, { ...rect, width }, nameStyle) + 2 * pen.padding;
  const isrStyle = { colour: isWarning ? 'warning' : 'quiet', background: isIsrHighlighted ? HIGHLIGHT : undefined };
  pen.text(isrLabel, { x: rect.x + indent, y: middle(rect).y }, isrStyle);
}

/**
 * Draws one broker: its card, its name with its state below, its logs, and the tiles of partitions that have no space
 * for a log.
 */
export function drawRow(pen: Pen, row: RowScene): void {
  const { broker, card, header, panels, replicas, tiles, stateLabel, isHighlighted } = row;
  pen.box(card, 'card', broker.state === 'down' ? DOWN_CARD : { fill: 'card', stroke: 'line' });
  const fittingLines = Math.floor((header.height - LINE_HEIGHT * pen.em - pen.gap) / (LINE_HEIGHT * pen.small));
  const maxLines = Math.max(1, Math.min(MAX_STATE_LINES, fittingLines));
  const stateLines = wrapLines(stateLabel, header.width - pen.em, pen.small, {}, maxLines);
  const process = {
    name: { text: boardWords.broker({ id: broker.id }) },
    isRunning: broker.state === 'running',
    isHighlighted,
  };
  drawProcessLabel(pen, header, process, ...stateLines.map((text) => ({ text, colour: 'warning' })));
  for (const [column, rect] of panels.entries()) {
    const panel = replicas[column];
    if (panel) drawLog(pen, panel);
    else pen.text(replicas.length > 0 ? boardWords.noReplica : noTopicLabel(broker), rect, { anchor: 'middle' });
  }
  for (const { tile, rect, lines } of tiles) drawTile(pen, tile, rect, lines);
}

function panelBackground({ replica: { standing }, epochColor }: PanelScene): string {
  if (standing === 'leads') return `epoch-${epochColor} 8% card`;
  return standing === 'offline' ? 'paper' : 'raised';
}

function drawLog(pen: Pen, panel: PanelScene): void {
  const { rect, grid, replica, highWatermarkX, lastStableX } = panel;
  const epoch = `epoch-${panel.epochColor}`;
  const firstCell = cellRect(panel, grid.firstOffset);
  const isStaleLeaderOrMoving = replica.standing === 'believes-to-lead' || replica.adding || replica.removing;
  const leaderStroke = replica.standing === 'leads' ? epoch : undefined;
  const outline = isStaleLeaderOrMoving ? { stroke: 'warning', dashed: true } : { stroke: leaderStroke };
  pen.box(rect, 'panel', { fill: panelBackground(panel), strokeWidth: 2, ...outline });
  if (replica.standing === 'offline') drawHatching(pen, rect);
  const nextCell = inset(cellRect(panel, replica.logEndOffset), CELL_MARGIN_PX);
  if (replica.role === 'leader') pen.box(nextCell, 'cell', { stroke: `${epoch} 40% card`, dashed: true });
  for (const record of panel.records) drawRecord(pen, panel, record);
  // A record that was truncated a moment ago is tilted and struck out.
  for (const record of panel.truncatedRecords) {
    const cell = inset({ ...firstCell, x: record.x }, CELL_MARGIN_PX + pen.gap);
    pen.group(rotation(TRUNCATED_TILT_DEGREES, middle(cell)), () => {
      pen.badge(cell, 'cell', DOOMED_RECORD, ...cellLines(panel, record, 'error'));
      pen.path(`M${cell.x + pen.gap} ${middle(cell).y}H${right(cell) - pen.gap}`, STRIKE_OUT);
    });
  }
  const beforeLog = { x: firstCell.x, y: middle(firstCell).y };
  if (panel.hasHiddenRecords) pen.text('…', beforeLog, { anchor: 'end', size: FONT_PX.ellipsis });
  const stableLine = `M${lastStableX} ${firstCell.y - FLAG_RISE * firstCell.height}V${bottom(firstCell) + pen.gap}`;
  if (lastStableX !== null) pen.path(stableLine, { stroke: 'warning', strokeWidth: 3, dashed: true });
  if (highWatermarkX !== null) drawFlag(pen, { ...firstCell, x: highWatermarkX });
}

/**
 * A duplicate, a reordered record or one of an open transaction gets a double outline. An aborted one is pale and
 * slashed.
 */
function drawRecord(pen: Pen, panel: PanelScene, record: RecordScene): void {
  const { nature, mark } = record.view;
  const isMarker = nature?.endsWith('marker');
  const epoch = isMarker ? MARKER_COLOUR : `epoch-${record.epochColor}`;
  const style = { ...(record.isDoomed ? DOOMED_RECORD : recordStyle(epoch, record.state)) };
  const rect = inset(cellRect(panel, record.offset), CELL_MARGIN_PX);
  const corners = isMarker ? 'card' : 'cell';
  const hasDoubleOutline = nature === 'open' || mark === 'duplicate' || mark === 'reordered';
  if (hasDoubleOutline) style.stroke = nature === 'open' ? 'warning' : 'error';
  if (nature === 'aborted') Object.assign(style, { fill: `${epoch} 8% card`, colour: 'quiet' });
  if (record.isHighlighted) pen.box(inset(rect, -pen.gap), 'panel', { fill: 'card', stroke: 'accent', strokeWidth: 2 });
  const kindLine = { text: record.kindLabel ?? '', size: FONT_PX.kindLabel };
  pen.badge(rect, corners, style, ...cellLines(panel, record, style.colour), kindLine);
  if (hasDoubleOutline) pen.box(inset(rect, style.strokeWidth), corners, { stroke: 'card', strokeWidth: 2 });
  const slash = `M${right(rect) - pen.gap} ${rect.y + pen.gap}L${rect.x + pen.gap} ${bottom(rect) - pen.gap}`;
  if (nature === 'aborted') pen.path(slash, { stroke: 'error 55% card', strokeWidth: 2 });
}

/** A record's name with its offset beside or below it, or only the offset if there is no name. */
function cellLines({ grid }: PanelScene, record: CellName & { offset: number }, colour: string): TextLine[] {
  const name = { text: record.name, size: record.fontSize, mono: true, bold: true };
  const offset = String(record.offset);
  if (record.name === '') return [{ ...name, text: offset, size: grid.fontSize }];
  return grid.isInline ? [{ ...name, suffix: { text: ` ${offset}`, colour } }] : [name, { text: offset, mono: true }];
}

/** Draws a log's role, brackets and notes. Call it after the arrows, so that no line crosses the text. */
export function drawLogText(pen: Pen, panel: PanelScene, isWatermarkHighlighted: boolean): void {
  const { rect, grid, replica } = panel;
  const cell = cellRect(panel, grid.firstOffset);
  const lineHeight = LINE_HEIGHT * pen.small;
  const isLeader = replica.standing === 'leads';
  const background = panelBackground(panel);
  const colour = panel.isWarning ? 'warning' : 'quiet';
  const roleColour = isLeader ? `epoch-${panel.epochColor}` : colour;
  const roleBackground = panel.isHighlighted ? HIGHLIGHT : background;
  for (const { x, y, bold, plain } of rolePieces(panel)) {
    const line = { x: x + pen.gap, y, width: right(rect) - x - 2 * pen.gap, height: TEXT_HEIGHT * pen.small };
    pen.text(bold, line, {
      bold: true,
      colour: roleColour,
      suffix: { text: plain, colour },
      background: roleBackground,
    });
  }
  const aboveCells = cell.y - pen.gap - lineHeight / 2;
  const belowCells = bottom(cell) + lineHeight / 2;
  const bracketAbove = { endsY: cell.y, barY: cell.y - pen.gap, y: aboveCells, bold: true };
  const bracketBelow = { endsY: bottom(cell) - pen.gap, barY: bottom(cell), y: belowCells + pen.gap / 2, bold: false };
  // A span is a bracket over some records. The one that shows how far a follower is behind lies below the cells.
  for (const { kind, label, x, width, labelX } of panel.spans) {
    const stroke = { lag: 'ink', behind: 'warning' }[kind as string] ?? 'error';
    const { endsY, barY, y, bold } = kind === 'behind' ? bracketBelow : bracketAbove;
    if (width > 0)
      pen.path(`M${x + pen.gap} ${endsY}V${barY}H${x + width - pen.gap}V${endsY}`, { stroke, strokeWidth: 2 });
    if (labelX !== null) pen.text(label, { x: labelX, y }, { colour: stroke, bold });
  }
  const noteBackground = isLeader && isWatermarkHighlighted ? HIGHLIGHT : background;
  for (const { label, x, endsAtX, isWarning } of panel.notes) {
    const style = { colour: isWarning ? 'warning' : 'quiet', bold: isWarning, background: noteBackground };
    const indent = (endsAtX ? -pen.padding : pen.padding) / 2;
    pen.text(label, { x, y: belowCells }, { ...style, indent, anchor: endsAtX ? 'end' : 'start' });
  }
}
