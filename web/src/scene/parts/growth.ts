// Free play's *+ topic* and *+ broker*. They stand above the cards beside the brokers. A stage without such a column
// has them only in the popover of the topic's settings.

import { stageLabels } from '../../text/labels/stage';
import type { Frame } from '../frame';
import { right } from '../geometry';
import { button, type Shape } from '../shape';
import type { StageLayout, StagePlan } from './plan';

const MAX_HEIGHT_PX = 44;
const MARGIN_PX = 2;
/** In em. */
const GAP = 0.5;

export function growthActions({ words, board: { freePlay } }: Frame) {
  const labels = stageLabels(words);
  return [
    ...(freePlay?.canAddTopic ? [{ label: labels.addTopic, intent: { kind: 'add-topic' } } as const] : []),
    ...(freePlay?.canAddBroker ? [{ label: labels.addBroker, intent: { kind: 'add-broker' } } as const] : []),
  ];
}

export function growthButtons({ frame, hasButtons, cards }: StagePlan, layout: StageLayout): Shape[] {
  const { em, small, measure, heading, cardAreas, format } = layout;
  const column = cardAreas.find(({ rect }) => rect.x > right(heading))?.rect;
  // The controllers of a quorum have a heading of their own there.
  if (!hasButtons || format !== 'wide' || column === undefined || cards.some(({ isVoter }) => isVoter)) return [];
  const gap = GAP * em;
  const height = Math.min(heading.height - 2 * MARGIN_PX, MAX_HEIGHT_PX);
  // The two share the column's width so that their labels have the same room around them.
  const { addTopic, addBroker } = stageLabels(frame.words);
  const widthOf = (label: string) => measure(label, small, true);
  const padding = (column.width - gap - widthOf(addTopic) - widthOf(addBroker)) / 2;
  return growthActions(frame).map(({ label, intent }) => {
    const width = widthOf(label) + padding;
    const x = intent.kind === 'add-topic' ? column.x : right(column) - width;
    const rect = { x, y: heading.y + MARGIN_PX, width, height };
    return button('add', rect, label, small, { key: intent.kind, interaction: { intent } });
  });
}
