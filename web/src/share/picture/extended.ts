// Draws the parts of an exported picture that only some clusters have: the controller quorum, consumer groups, labelled
// offsets, racks and gauges. The styles mirror the CSS in render/stage. `pen.box` and `pen.badge` take a named corner
// radius, such as `card`. Colours have the page's names: `epoch-2` is the third epoch colour, and `epoch-2 8% card`
// mixes it into `card`.

import { bottom, middle, right, sum } from '../../scene/geometry';
import type { GroupScene } from '../../scene/stage/extended/groups';
import type { MarkScene } from '../../scene/stage/extended/marks';
import type { QuorumScene, VoterScene } from '../../scene/stage/extended/quorum';
import type { ResourceScene } from '../../scene/stage/resources';
import { DOOMED_RECORD, DOWN_CARD, drawFlag, drawHatching, drawProcessLabel, recordStyle } from './figures';
import { type Pen, type ShapeStyle, TEXT_HEIGHT } from './pen';
import { truncate, wrapLines } from './text';

/** The triangle at the top of a mark's stem, as an SVG path from its tip. */
const POINTER = 'l7 9h-14z';
const MARK_COLOURS = { position: 'ink', saved: 'epoch-2', pending: 'epoch-2', stable: 'warning' };
const MAX_STATUS_LINES = 2;
const GAUGE_BAR_PX = 4;

export function drawQuorum(pen: Pen, { heading, voters, placement }: QuorumScene): void {
  const { rect, title, stateLabel, isWarning } = heading;
  const suffix = { text: ` ${stateLabel}`, colour: isWarning ? 'warning' : 'quiet' };
  pen.text(title, rect, { colour: 'ink', bold: true, suffix, indent: pen.padding });
  for (const voter of voters) drawVoter(pen, voter, placement);
}

/**
 * A voter is a controller of the quorum. `collapsed` shows only its name, and `within` puts it into its combined
 * broker's card.
 */
function voterCardStyle(voter: VoterScene, placement: QuorumScene['placement']): ShapeStyle {
  const epoch = `epoch-${voter.epochColor}`;
  const claimsLeadership = ['leader', 'candidate', 'prospective'].includes(voter.member.role ?? '');
  if (voter.isWorking && placement !== 'collapsed') return { fill: `${epoch} 8% card`, stroke: epoch, strokeWidth: 2 };
  if (voter.controller.state === 'down') return DOWN_CARD;
  if (claimsLeadership && !voter.isWorking) return { fill: 'card', stroke: 'warning', strokeWidth: 2, dashed: true };
  return placement === 'within' ? { fill: 'raised' } : { fill: 'card', stroke: 'line' };
}

/** Draws one controller with the batches of its metadata log. It `isWorking` if it is active and reaches a majority. */
function drawVoter(pen: Pen, voter: VoterScene, placement: QuorumScene['placement']): void {
  const { controller, card, isWorking, isHighlighted, lastCommittedCell: cell, note } = voter;
  pen.box(card, placement === 'beside' ? 'card' : 'panel', voterCardStyle(voter, placement));
  if (controller.state === 'down') drawHatching(pen, card);
  const plainColour = isWorking ? `epoch-${voter.epochColor}` : 'quiet';
  const role = { text: voter.role, colour: voter.isWarning ? 'warning' : plainColour, bold: isWorking };
  const name = { text: voter.name, size: placement === 'collapsed' ? pen.small : pen.em };
  const process = { name, isRunning: controller.state === 'running', isHighlighted };
  drawProcessLabel(pen, voter.head, process, ...(role.text ? [role] : []));
  for (const { rect, lines, epochColor, state, isDoomed } of voter.batches) {
    const rows = lines.map((text, row) => ({ text: truncate(text, rect.width - pen.gap, pen.small), bold: row > 0 }));
    pen.badge(rect, 'cell', isDoomed ? DOOMED_RECORD : recordStyle(`epoch-${epochColor}`, state), ...rows);
  }
  if (cell !== null) drawFlag(pen, { ...cell, x: right(cell) + pen.gap / 2 });
  if (note !== null) pen.text(note.label, note.rect, { colour: note.isWarning ? 'warning' : 'quiet' });
}

/** Draws a group's card and heading. Its members are drawn with the other clients. */
export function drawGroup(pen: Pen, { card, head, title, lag, status, isWarning }: GroupScene, isWideStage: boolean) {
  const area = { x: head.x + pen.padding, y: head.y + pen.padding / 2, width: head.width - pen.padding - pen.gap };
  const titleLine = { text: title, colour: 'ink', bold: true };
  const statusLine = (text: string) => ({ text, colour: isWarning ? 'warning' : 'quiet' });
  const wrappedStatus = status.flatMap((text) => wrapLines(text, area.width, pen.small, {}, MAX_STATUS_LINES));
  const lines = isWideStage
    ? [titleLine, { text: lag, colour: 'ink' }, ...wrappedStatus.slice(0, MAX_STATUS_LINES).map(statusLine)]
    : [{ ...titleLine, suffix: { text: ` ${lag}`, colour: 'ink' } }, statusLine(status.join(' · '))];
  pen.box(card, 'card', { fill: 'card', stroke: 'wire' });
  pen.lines(area, lines);
}

/**
 * A mark labels an offset, such as a consumer's position. Its stem is a line to that offset. Stems are drawn first,
 * below all labels.
 */
export function drawMarks(pen: Pen, marks: readonly MarkScene[]): void {
  for (const { kind, stem } of marks) {
    if (stem === null) continue;
    const fill = MARK_COLOURS[kind];
    pen.box(stem, 'square', { fill });
    if (kind !== 'stable') pen.path(`M${middle(stem).x} ${stem.y - stem.width}${POINTER}`, { fill });
  }
  for (const { kind, label, rect } of marks) {
    const stroke = MARK_COLOURS[kind];
    const isFilled = kind === 'saved' || kind === 'stable';
    const style = { fill: isFilled ? stroke : 'card', stroke, strokeWidth: 2, dashed: kind === 'pending' };
    pen.badge(rect, 'chip', style, { text: label, colour: isFilled ? 'on-epoch' : stroke });
  }
}

/** Draws the heading of a rack, which has an `area`, or else the heading and dashed line of a network split. */
export function drawDivider(pen: Pen, { rect, area, title, state }: ResourceScene['dividers'][number]): void {
  if (!area) pen.path(`M${rect.x} ${middle(rect).y}h${rect.width}`, { stroke: 'error', strokeWidth: 2, dashed: true });
  const colours = area ? { colour: 'ink', background: 'panel' } : { colour: 'error', background: 'paper' };
  pen.text(title, rect, { ...colours, bold: true, indent: pen.em, suffix: { text: ` ${state}`, colour: 'warning' } });
}

/**
 * Draws a labelled bar, such as a disk's use. `shares` are its filled fractions; a second one is replication's
 * bandwidth.
 */
export function drawGauge(pen: Pen, { rect, label, indent, color, shares }: ResourceScene['gauges'][number]): void {
  const y = bottom(rect) - GAUGE_BAR_PX - pen.gap;
  const drawBar = (share: number, fill: string) =>
    pen.box({ x: rect.x, y, width: share * rect.width, height: GAUGE_BAR_PX }, 'chip', { fill });
  drawBar(1, 'line');
  drawBar(sum(shares), color);
  drawBar(shares[1] ?? 0, 'epoch-2');
  pen.lines(
    rect,
    [{ text: label, indent, colour: color === 'accent' ? 'ink' : color, background: 'card' }],
    TEXT_HEIGHT,
  );
}
