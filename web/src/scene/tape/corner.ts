// The corner above the brokers' names. It has the topic's settings in free play, "Take over" in a story, or else the
// topic's name. While the network is split, it says so, and offers to heal it.

import { layersLabels } from '../../text/labels/layers';
import { stageLabels } from '../../text/labels/stage';
import { bottom } from '../geometry';
import { button, MIN_TARGET, type Popover, type Shape } from '../shape';
import { splitDivider } from '../stage/dividers';
import { takeOverButton, topicSettings } from '../stage/heading';
import type { StagePlan } from '../stage/plan';
import { fitsIn, shorten } from '../typesetting';
import type { TapeLayout } from './layout';

/** In em. */
const HEIGHT = 1.5;

export function cornerShapes({ frame, partitions, hasButtons }: StagePlan, layout: TapeLayout, namesTopic: boolean) {
  const { heading, headerWidth, headerPadding, rackWidth, small, measure, format } = layout;
  const [partition] = partitions;
  const x = format === 'wide' ? heading.x + headerPadding : heading.x - rackWidth + 2;
  const fits = (isBold = false) => fitsIn(heading.x + headerWidth - x - 2, layout, isBold);
  const height = Math.max(MIN_TARGET, HEIGHT * layout.em);
  const rectOf = (text: string, isBold = false) => ({
    x,
    y: bottom(heading) - height,
    width: measure(text, small, isBold) + 1,
    height,
  });
  const withArrow = (name: string, isBold = false) => `${shorten(name, (it) => fits(isBold)(`${it} ▾`))} ▾`;
  const link = (part: string, text: string, rest: Partial<Shape>, isBold = false): Shape[] => [
    button(part, rectOf(text, isBold), text, small, { look: 'accent', ...rest, align: 'start' }),
  ];
  const settings = partition && hasButtons ? topicSettings(frame, partition) : undefined;

  const [split] = frame.board.splits ?? [];
  if (split && hasButtons) {
    const { title, description } = splitDivider(frame, split);
    const text = withArrow(title, true);
    const heal = { label: layersLabels(frame.words).controls.heal, intent: { kind: 'act', line: split.heal } } as const;
    const popover: Popover = { label: description, actions: [heal, ...(settings?.interaction.popover.actions ?? [])] };
    const attributes = { 'aria-haspopup': 'dialog', 'aria-label': `${text}: ${description}` };
    return link('settings', text, { look: 'fault', attributes, interaction: { popover } }, true);
  }
  if (partition && settings) {
    const named = withArrow(partition.topic);
    const text = (namesTopic ? undefined : settings.wordings.find(fits())) ?? named;
    const label = text === named && { 'aria-label': `${text}: ${settings.wordings.at(-1)}` };
    const attributes = { ...settings.attributes, ...label };
    return link('settings', text, { attributes, interaction: settings.interaction });
  }
  if (frame.canAct && !hasButtons)
    return link('take-over', shorten(stageLabels(frame.words).takeOver, fits(true)), takeOverButton(frame.words), true);
  const text = namesTopic && partition ? shorten(partition.topic, fits(true)) : '';
  const name: Shape = { part: 'note', rect: rectOf(text, true), look: 'strong', text, fontSize: small };
  return text === '' ? [] : [name];
}
