// Draws the quorum, groups, offset marks, racks and gauges of an exported picture. The styles mirror the CSS in render/stage.

import { bottom, middle, right, sum } from '../../scene/geometry';
import type { GroupScene } from '../../scene/stage/extended/groups';
import type { MarkScene } from '../../scene/stage/extended/marks';
import type { QuorumScene, VoterScene } from '../../scene/stage/extended/quorum';
import type { ResourceScene } from '../../scene/stage/resources';
import { HIGHLIGHT, type Pen, recordStyle } from './pen';
import { widthOf, wrapLines } from './text';

export function drawQuorum(pen: Pen, { heading, voters, place }: QuorumScene): void {
  const { rect, title, facts, warns } = heading;
  const rest = { text: facts && ` ${facts}`, fill: warns ? 'warning' : 'quiet' };
  const at = { x: rect.x + 0.8 * pen.small, y: middle(rect).y };
  pen.text(title, at, { fill: 'ink', bold: true, rest, maxWidth: rect.width });
  for (const voter of voters) drawVoter(pen, voter, place);
}

/** Draws one controller: its card, name and role, the batches of its metadata log, its high watermark flag and its note. */
function drawVoter(pen: Pen, voter: VoterScene, place: QuorumScene['place']): void {
  const { controller, member, card, head, isWorking, flagAfter, note } = voter;
  const { em, small } = pen;
  const [tone, isDown, isQuiet] = [`epoch-${voter.tone}`, controller.state === 'down', place === 'quiet'];
  const claimsLeadership = ['leader', 'candidate', 'prospective'].includes(member.role ?? '');
  const radius = (place === 'beside' ? 1 : 0.7) * em;
  if (isWorking && !isQuiet) pen.box(card, radius, { fill: `${tone} 8% card`, stroke: tone, width: 2 });
  else if (isDown) pen.box(card, radius, { stroke: 'wire', width: 1.5, dashed: true });
  else if (claimsLeadership && !isWorking)
    pen.box(card, radius, { fill: 'card', stroke: 'warning', width: 2, dashed: true });
  else pen.box(card, radius, place === 'within' ? { fill: 'raised' } : { fill: 'card', stroke: 'line' });
  if (isDown) pen.hatch(card);
  const [x, y, maxWidth] = [head.x + 0.8 * em, middle(head).y, head.width - em];
  const width = Math.min(maxWidth, Math.max(8.5 * em, widthOf(voter.role, small, { bold: isWorking }) + 0.8 * em));
  const height = Math.min(head.height - 4, 2.5 * em);
  if (voter.highlighted) pen.box({ x: x - 0.4 * em, y: y - height / 2, width, height }, 0.5 * em, { fill: HIGHLIGHT });
  const nameAt = { x, y: isQuiet ? y : y - 0.6 * small };
  pen.processName(voter.name, nameAt, controller.state === 'running', isQuiet ? small : em, maxWidth);
  const fill = voter.warns ? 'warning' : isWorking ? tone : 'quiet';
  pen.text(voter.role, { x, y: y + 0.6 * em }, { fill, bold: isWorking, maxWidth });
  for (const { rect, words, tone, state, doomed } of voter.batches) {
    const style = recordStyle(`epoch-${tone}`, state, doomed);
    pen.box(rect, 0.45 * small, style);
    const line = { size: small, fill: style.ink, maxWidth: rect.width - 4 };
    const rows = words.map((text, row) => ({ ...line, text, bold: row > 0 }));
    pen.stack(rect, rows, 0.15 * small);
    pen.occupied.push(rect);
  }
  const rise = place === 'above' ? 0.4 * em : 0.2 * (flagAfter?.height ?? 0);
  if (flagAfter !== null) pen.flag(right(flagAfter) + 2, flagAfter.y, flagAfter.height, rise);
  if (note === null) return;
  const style = { fill: note.warns ? 'warning' : 'quiet', maxWidth: note.rect.width };
  pen.text(note.words, { x: note.rect.x, y: middle(note.rect).y }, style);
}

export function drawGroup(pen: Pen, { card, head, title, lag, status, warns }: GroupScene, isWide: boolean): void {
  const { small } = pen;
  pen.box(card, small, { fill: 'card', stroke: 'wire' });
  const [x, y, maxWidth] = [head.x + 0.8 * small, head.y + 1.1 * small, head.width - 1.1 * small];
  const rest = { text: isWide ? '' : ` ${lag}`, fill: 'ink' };
  pen.text(title, { x, y }, { fill: 'ink', bold: true, maxWidth, rest });
  const wrapped = status.flatMap((words) => wrapLines(words, maxWidth, small, {}, 2));
  const rows = isWide ? [lag, ...wrapped] : [status.join(' · ')];
  for (const [index, words] of rows.slice(0, 3).entries()) {
    const fill = isWide && index === 0 ? 'ink' : warns ? 'warning' : 'quiet';
    pen.text(words, { x, y: y + (1.45 + 1.2 * index) * small }, { fill, maxWidth });
  }
}

const markColours = { position: 'ink', saved: 'epoch-2', pending: 'epoch-2', stable: 'warning' };

/** Draws the labelled offsets of a log, such as consumer positions. The lines (stems) come first, so that labels cover them. */
export function drawMarks(pen: Pen, marks: readonly MarkScene[]): void {
  for (const { kind, stem } of marks) {
    if (stem === null) continue;
    pen.box(stem, 0, { fill: markColours[kind] });
    if (kind !== 'stable') pen.path(`M${stem.x + 1} ${stem.y - 2}l7 9h-14z`, { fill: markColours[kind] });
  }
  for (const { kind, words, rect } of marks) {
    const [stroke, isFilled] = [markColours[kind], kind === 'saved' || kind === 'stable'];
    pen.box(rect, 4, { fill: isFilled ? stroke : 'card', stroke, width: 2, dashed: kind === 'pending' });
    pen.text(words, middle(rect), { fill: isFilled ? 'on-epoch' : stroke, anchor: 'middle' });
  }
}

/** Draws the headings of racks and network splits, and the gauges. Only a rack has an `area`; a split gets a dashed line. */
export function drawResourceText(pen: Pen, { dividers, gauges }: ResourceScene): void {
  for (const { rect, area, title, state } of dividers) {
    const [{ y }, fill] = [middle(rect), area ? 'ink' : 'error'];
    if (!area) pen.path(`M${rect.x} ${y}h${rect.width}`, { stroke: 'error', width: 2, dashed: true });
    const style = {
      fill,
      bold: true,
      background: area ? 'panel' : 'paper',
      rest: { text: ` ${state}`, fill: 'warning' },
    };
    pen.text(title, { x: rect.x + pen.em, y }, { ...style, maxWidth: rect.width });
  }
  for (const { rect, label, tone, shares } of gauges) {
    const bar = (share: number, fill: string) =>
      pen.box({ ...rect, y: bottom(rect) - 7, width: share * rect.width, height: 4 }, 2, { fill });
    bar(1, 'line');
    bar(sum(shares), tone);
    bar(shares[1] ?? 0, 'epoch-2');
    const style = { fill: tone === 'accent' ? 'ink' : tone, background: 'card', maxWidth: rect.width };
    pen.text(label, { x: rect.x, y: rect.y + 0.6 * pen.small }, style);
  }
}
