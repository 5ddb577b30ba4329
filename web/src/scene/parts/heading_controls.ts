// What every picture has above its rows: a partition's ISR, and the buttons that concern the whole stage.

import type { PartitionView } from '../../engine/view';
import { stageLabels } from '../../text/labels/stage';
import type { Words } from '../../text/words';
import { LINE_HEIGHT } from '../../tokens/looks';
import type { Frame } from '../frame';
import { type Rect, right } from '../geometry';
import { profileOf } from '../profile';
import { button, chip, glow, MIN_TARGET, type Shape } from '../shape';
import { fitsIn, shorten, type Typography, wrap } from '../typesetting';
import { describedPartition, shownNotes, worded } from './described';
import { growthActions, growthButtons } from './growth';
import { HEADING_LINE } from './layout';
import type { StageLayout, StagePlan } from './plan';
import { allPartitions } from './selection';
import { isCaptionAbout, isShown } from './subjects';

/** In multiples of the small font size. */
const TOKEN = { size: 1.4, gap: 0.2, padding: 0.5, badgePadding: 0.5 };
/** In em. */
export const MORE_WIDTH = 2.8;
export const INDENT = 0.2;
export const TAKE_OVER_WIDTH = 7;
const BUTTON_PADDING = { min: 0.6, usual: 1.6 };
/**
 * A token for each replica, those in sync first. A bar below the first tokens marks how many min.insync.replicas asks
 * for, so that a shortage shows as an empty token above it.
 */
export function isrShape(
  partition: PartitionView,
  line: Rect,
  frame: Frame,
  type: Typography,
  titles: readonly string[] = stageLabels(frame.words).inSync,
  isr = describedPartition(frame, partition.name)?.isr,
): Shape {
  const { small, measure } = type;
  if (isr === undefined) return { part: 'layer', rect: line };
  const { tokens, needed, isFault, description } = isr;
  const size = Math.max(TOKEN.size * small, line.height - 5);
  const gap = TOKEN.gap * small;
  const widths = tokens.map(({ broker: id }) => Math.max(size, measure(`${id}`, small, true) + TOKEN.padding * small));
  const tokensWidth = widths.reduce((total, width) => total + width + gap, 0);
  const remarks = shownNotes(frame, [isr.remark]).flatMap(({ wordings }) => wordings);
  const remark = remarks.find(fitsIn(line.width - tokensWidth - gap, type, isFault));
  const remarkWidth = remark === undefined ? 0 : measure(remark, small, isFault) + gap + 1;
  const label = titles.find((text) => measure(text, small) + 2 * gap < line.width - tokensWidth - remarkWidth);

  const children: Shape[] = [];
  let x = line.x;
  const add = (shape: Omit<Shape, 'rect'>, width: number) => {
    children.push({ ...shape, rect: { x, y: line.y, width, height: size }, fontSize: small });
    x += width + gap;
  };
  if (label) add({ part: 'isr-title', look: 'quiet', text: label }, measure(label, small) + gap);
  const barX = x;
  let barEnd = x;
  for (const [index, { broker: id, look: exact }] of tokens.entries()) {
    const look = exact === 'eligible' && !isShown(frame, 'knows-elr') ? 'outOfSync' : exact;
    const corners = look === 'eligible' ? 'chip' : 'round';
    add({ part: 'token', look, corners, text: `${id}`, align: 'middle' }, widths[index] ?? size);
    if (index < needed) barEnd = x - gap;
  }
  const bar = { x: barX, y: line.y + size + 2, width: barEnd - barX, height: 2 };
  // Below a single token and without words, the bar would seem to mark the leader.
  if (needed > 1 || (remark && profileOf(frame).hasDetail))
    children.push({ part: 'bar', rect: bar, look: isFault ? 'faultBar' : 'inkBar' });
  x += gap;
  // A fault is a badge if the line has the room.
  const badgeWidth = remarkWidth + TOKEN.badgePadding * small;
  const badgeLook = partition.leader === null ? 'lost' : 'anomalous';
  if (remark && isFault && x + badgeWidth <= right(line)) add(chip('note', line, badgeLook, remark, small), badgeWidth);
  else if (remark) add({ part: 'note', look: isFault ? 'fault' : 'quiet', text: remark }, remarkWidth - gap);
  const rect = { ...line, width: Math.min(line.width, x - line.x - gap) };
  if (isCaptionAbout(frame, 'isr')) children.unshift(glow(rect, 3, 1));
  // Some of the tokens would be a wrong ISR.
  const fits = tokensWidth - gap <= line.width + 1;
  const attributes = { role: 'img', 'aria-label': worded(frame, description)[0] };
  return { part: 'isr', rect, children: fits ? children : [], attributes };
}

/** The button that opens the steppers of a partition's topic. Only free play has them. */
export function topicSettings(frame: Frame, { name, topic, effectiveMinInsyncReplicas: needed }: PartitionView) {
  const labels = stageLabels(frame.words);
  const steppers = frame.board.freePlay?.topics.find((controls) => controls.topic === topic)?.steppers;
  if (steppers === undefined) return undefined;
  const actions = [...growthActions(frame), { label: labels.moreActions, menu: { kind: 'partition', name } } as const];
  const copies = steppers.find((stepper) => stepper.name === 'copies')?.value ?? 0;
  return {
    wordings: labels.topicSettings({ copies, needed }),
    attributes: { 'aria-haspopup': 'dialog' },
    interaction: { popover: { label: labels.topic({ name: topic }), steppers, actions } },
  };
}

/** A link in the corner above the brokers' names. It has the same place beside lettered logs and tapes. */
export const cornerLinkRect = (textWidth: number, { heading, em }: StageLayout): Rect => ({
  x: heading.x + INDENT * em,
  y: heading.y,
  width: textWidth + 1,
  height: Math.max(MIN_TARGET, HEADING_LINE * em),
});

/** The link to a topic's settings. It shows the topic's name if it `namesTopic`, or has no room for other words. */
export function settingsLink(frame: Frame, partition: PartitionView, layout: StageLayout, namesTopic = false): Shape[] {
  const settings = topicSettings(frame, partition);
  if (settings === undefined) return [];
  const { em, small, measure, headerWidth } = layout;
  const { wordings, interaction } = settings;
  const fits = fitsIn(headerWidth - INDENT * em, layout);
  const named = `${shorten(partition.topic, (start) => fits(`${start} ▾`))} ▾`;
  const text = (namesTopic ? undefined : wordings.find(fits)) ?? named;
  const attributes = { ...settings.attributes, 'aria-label': text === named && `${text}: ${wordings.at(-1)}` };
  const rect = cornerLinkRect(measure(text, small), layout);
  return [button('settings', rect, text, small, { look: 'accent', align: 'start', attributes, interaction })];
}

export const takeOverButton = (words: Words): Partial<Shape> => ({
  look: 'strongAccent',
  attributes: { title: stageLabels(words).takeOverHint },
  interaction: { intent: { kind: 'take-over' } },
});

/** Counts the partitions that have no column. A press brings the next of them onto the stage. */
function morePartitionsButton({ frame }: StagePlan, { em, small, heading, columns }: StageLayout): Shape[] {
  const all = allPartitions(frame);
  const hidden = all.filter((name) => !columns.some(({ partition }) => partition.name === name));
  const lastShown = all.indexOf(frame.openPartition ?? columns.at(-1)?.partition.name ?? '');
  const next = hidden.find((name) => all.indexOf(name) > lastShown) ?? hidden[0];
  if (next === undefined) return [];
  const text = stageLabels(frame.words).morePartitions({ count: hidden.length });
  const title = stageLabels(frame.words).showPartition({ name: next });
  const width = MORE_WIDTH * em;
  const rect = { x: right(heading) - width, y: heading.y, width, height: Math.max(MIN_TARGET, HEADING_LINE * em) };
  const attributes = { title, 'aria-label': `${text} ${title}` };
  const interaction = { intent: { kind: 'open-partition', partition: next } } as const;
  return [button('more', rect, text, small, { attributes, interaction })];
}

/** "Take over" is at the right, before `end`, if there is room. Otherwise it is above the brokers' names. */
function takeOverShape({ frame, cards }: StagePlan, layout: StageLayout, end: number): Shape {
  const { em, small, measure, heading, isInline, headerWidth, format } = layout;
  const hasRightColumn = format === 'wide' && right(heading) < layout.width - em && !cards.some((it) => it.isVoter);
  const isAtRight = hasRightColumn || isInline;
  const maxWidth = isAtRight ? TAKE_OVER_WIDTH * em : headerWidth - INDENT * em;
  const lines = wrap(stageLabels(frame.words).takeOver, fitsIn(maxWidth - BUTTON_PADDING.min * em, layout, true));
  const textWidth = Math.max(...lines.map((line) => measure(line, small, true)));
  const width = Math.min(maxWidth, textWidth + BUTTON_PADDING.usual * em);
  const height = Math.max(Math.min(heading.height - 2, 44), lines.length * LINE_HEIGHT * small + 4);
  const rightEdge = hasRightColumn ? layout.width : end;
  const x = isAtRight ? rightEdge - width : heading.x;
  return button('take-over', { x, y: heading.y, width, height }, lines.join('\n'), small, takeOverButton(frame.words));
}

/** The buttons of the heading: free play's, the topic's settings, more partitions, and "Take over" in a story. */
export function headingControls(plan: StagePlan, layout: StageLayout): Shape[] {
  const { frame, hasButtons } = plan;
  const partition = layout.columns.find(({ partition }) => !partition.isInternal && !partition.isDeleted)?.partition;
  const more = morePartitionsButton(plan, layout);
  return [
    ...growthButtons(plan, layout),
    ...(partition && hasButtons ? settingsLink(frame, partition, layout) : []),
    ...more,
    ...(frame.canAct && !hasButtons ? [takeOverShape(plan, layout, more[0]?.rect.x ?? right(layout.heading))] : []),
  ];
}
