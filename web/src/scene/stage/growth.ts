// Free play's *+ topic* and *+ broker*. They stand above the cards beside the brokers. A stage without such a column
// has them only in the popover of the topic's settings.

import { stageLabels } from '../../text/labels/stage';
import type { Frame } from '../frame';
import { right } from '../geometry';
import { button, type Shape } from '../shape';
import type { StageLayout, StagePlan } from './plan';

const MAX_HEIGHT_PX = 44;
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
  const { em, small, heading, cardAreas, format } = layout;
  const column = cardAreas.find(({ rect }) => rect.x > right(heading))?.rect;
  // The controllers of a quorum have a heading of their own there.
  if (!hasButtons || format !== 'wide' || column === undefined || cards.some(({ isVoter }) => isVoter)) return [];
  const gap = GAP * em;
  const size = { width: (column.width - gap) / 2, height: Math.min(heading.height - 2, MAX_HEIGHT_PX) };
  return growthActions(frame).map(({ label, intent }, index) => {
    const rect = { x: column.x + index * (size.width + gap), y: heading.y, ...size };
    return button('add', rect, label, small, { key: intent.kind, interaction: { intent } });
  });
}
