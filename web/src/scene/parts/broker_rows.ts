// What a broker's row has in every picture: its outline, its name and its buttons. For screen readers, the rows form a
// table.

import type { BrokerView, Control, ReplicaView } from '../../../types/view';
import { labelFor } from '../../text/label_file';
import { boardLabels } from '../../text/labels/board';
import { stageLabels } from '../../text/labels/stage';
import type { Words } from '../../text/words';
import { type BoxLook, LINE_HEIGHT } from '../../tokens/looks';
import { type Frame, selectable } from '../frame';
import { bottom, inflate, type Rect, right } from '../geometry';
import { modeOf } from '../mode';
import { button, glow, layer, type Shape } from '../shape';
import { fitsIn, shorten, type Typography, widestOf, wrap } from '../typesetting';
import { describedBroker, shownNotes } from './described';
import { flow, type Note } from './notes';
import type { PlacedStage, StageLayout } from './plan';
import { buttonHeight } from './sizes';
import { captionHighlights } from './subjects';

/** In em. */
const BUTTONS = { verb: 5, start: 9 };
export const OTHERS = { usual: { width: 2.75, gap: 0.4 }, narrow: { width: 1.72, gap: 0.2 } };
export type OthersButton = typeof OTHERS.usual;
/** `gap` is between the texts and the buttons. */
const HEADER = { padding: 1, narrowPadding: 0.4, end: 0.15, gap: 0.3 };
const NAME_SIZE = 1.12;
/** A leader is outlined, in amber if too few are in sync. The line is dashed while it and the controller disagree. */
export function outlineLook({ roleStatus, isRecordedLeader }: ReplicaView, isShort: boolean): BoxLook | null {
  if (roleStatus === 'leads') return isShort ? 'shortOfReplicas' : 'leader';
  return roleStatus === 'believes-to-lead' || isRecordedLeader ? 'doubtful' : null;
}

/** What is wrong with a broker's process. A story shows that as a badge, which in free play would be too loud. */
export function stateNotes(frame: Frame, { id, state }: BrokerView): Note[] {
  // Where a list such as "paused, fenced" doesn't fit, the state of the process alone may.
  const brief = state === 'down' || state === 'running' ? [] : [boardLabels(frame.words).state[state]];
  const notes = shownNotes(frame, describedBroker(frame, id)?.state).map((note) => ({
    ...note,
    wordings: [...new Set([...note.wordings, ...brief])],
  }));
  return modeOf(frame).followsCaptions ? notes : notes.map((note) => ({ ...note, look: 'fault', startsLine: true }));
}

/** A button for each of a process's commands, such as Crash. A label that doesn't fit is wrapped, or else shortened. */
export function commandButtons(
  words: Words,
  controls: readonly Control[],
  node: string,
  area: Rect,
  type: Typography,
  mayWrap = true,
): Shape[] {
  const labels = stageLabels(words);
  const width = area.width / controls.length;
  return controls.map(({ command, line }, index) => {
    const verb = labelFor(labels.verbs, command) ?? command;
    const lines = mayWrap ? wrap(verb, fitsIn(width - 6, type, true)) : [verb];
    const fits = fitsIn(width - 2, type, true);
    const short = lines.every(fits) ? null : shorten(labelFor(labels.shortVerbs, command) ?? verb, fits);
    const text = short ?? lines.join('\n');
    // Users of voice control say the text that they see.
    const label = labels.verbOn({ verb, node });
    const attributes = {
      'aria-label': short && !label.includes(short) ? `${short}, ${label}` : label,
      'data-verb': command,
    };
    const rect = { ...area, x: area.x + index * width, width };
    return button('verb', rect, text, type.small, { attributes, interaction: { intent: { kind: 'act', line } } });
  });
}

/** What makes a broker's name select the broker, and open its menu. `label` is for screen readers. */
export function selectableBroker(frame: Frame, { id }: BrokerView, label: string, hasTooltip = false) {
  const attributes = { 'aria-label': label, 'aria-haspopup': frame.canAct && 'dialog' };
  return selectable(frame, { kind: 'broker', id }, attributes, hasTooltip ? label : undefined);
}

/** The buttons of a broker's commands. They are followed by one for its menu, whose sizes `others` has in em. */
export function brokerButtons(
  words: Words,
  broker: BrokerView,
  area: Rect,
  others: OthersButton | null,
  type: Typography,
  mayWrap = true,
): Shape[] {
  const { id, node, state, controls } = broker;
  // The button that starts or resumes a broker needs the whole width.
  if (others === null || state === 'down' || state === 'paused')
    return commandButtons(words, controls, node, area, type, mayWrap);
  const width = others.width * type.em;
  const rest = { ...area, width: area.width - width - others.gap * type.em };
  const verbs = commandButtons(words, controls, node, rest, type, mayWrap);
  // In a wide font, so does any other. The broker's name opens the same menu.
  if (verbs.some(({ text }) => text?.includes('…'))) return commandButtons(words, controls, node, area, type, mayWrap);
  const title = stageLabels(words).others({ node });
  return [
    ...verbs,
    button('others', { ...area, x: right(area) - width, width }, '…', type.small, {
      attributes: { 'aria-label': title, title, 'aria-haspopup': 'dialog' },
      interaction: { entity: { kind: 'broker', id } },
    }),
  ];
}

/** The name, the notes that fit below it, and the buttons. The other notes are returned. */
export function brokerHeader(
  broker: BrokerView,
  row: Rect,
  notes: Note[],
  { plan, layout }: Pick<PlacedStage, 'plan' | 'layout'>,
) {
  const { frame, hasButtons } = plan;
  const { words } = frame;
  const { em, small, measure, format, headerWidth, hasButtonsBeside, rowPadding } = layout;
  const padding = (format === 'narrow' ? HEADER.narrowPadding : HEADER.padding) * em;
  const area = {
    ...row,
    width: headerWidth + padding - HEADER.end * em,
    height: row.height - (layout.diskHeight ?? 0),
  };
  const inner = inflate(area, -padding, -rowPadding);
  const isWidened = broker.state === 'down' && layout.isInline && !hasButtonsBeside;
  const buttonsWidth = Math.min(inner.width, (isWidened ? BUTTONS.start : BUTTONS.verb + OTHERS.usual.width) * em);
  const below = hasButtons && !hasButtonsBeside ? buttonHeight(em) + HEADER.gap * em : 0;
  const textWidth = inner.width - (hasButtons && hasButtonsBeside ? buttonsWidth + HEADER.gap * em : 0);
  const text = boardLabels(words).broker(broker);
  const sizes = format === 'narrow' ? [em, small] : [NAME_SIZE * em, em, small];
  const fontSize = sizes.find((size) => measure(text, size, true) < textWidth) ?? small;
  const wrapped = wrap(text, fitsIn(textWidth, layout, true, fontSize));
  // A long id stands alone if the row is too low for two lines.
  const lines = wrapped.length * LINE_HEIGHT * fontSize > inner.height - below ? wrapped.slice(-1) : wrapped;
  const nameHeight = lines.length * LINE_HEIGHT * fontSize;
  const box = { x: inner.x, y: 0, width: textWidth, height: inner.height - nameHeight - below };
  const { shapes, height, omitted } = flow(notes, box, layout);
  const y = inner.y + (box.height - height) / 2;
  for (const { rect } of shapes) rect.y += y + nameHeight;

  const width = widestOf(lines, layout, fontSize) + 1;
  const name: Shape = {
    part: 'who',
    rect: { x: inner.x, y, width, height: nameHeight },
    look: broker.state === 'down' ? 'faded' : 'strong',
    text: lines.join('\n'),
    fontSize,
    ...selectableBroker(frame, broker, text),
  };
  const buttonsAt = hasButtonsBeside
    ? { x: right(inner) - buttonsWidth, y: row.y + (area.height - buttonHeight(em)) / 2 }
    : { x: inner.x, y: bottom(inner) - buttonHeight(em) };
  const buttonArea = { ...buttonsAt, width: buttonsWidth, height: buttonHeight(em) };
  const others = format === 'narrow' ? OTHERS.narrow : OTHERS.usual;
  const buttons = hasButtons ? brokerButtons(words, broker, buttonArea, others, layout) : [];
  const children = [
    ...(captionHighlights(frame, broker.node) ? [glow(name.rect, 4)] : []),
    name,
    ...shapes,
    ...buttons,
  ];
  const attributes = { role: 'rowheader', 'aria-selected': name.attributes?.['data-selected'] && 'true' };
  const shape: Shape = { part: 'broker', rect: { ...row, width: headerWidth }, children, attributes };
  return { shape, name, omitted };
}

/** The table for screen readers: the columns' headings after the corner above the brokers' names, and then the rows. */
export function tableShape(words: Words, layout: StageLayout, headings: Shape[], rows: Shape[]): Shape {
  const attributes = { role: 'gridcell', 'aria-label': boardLabels(words).brokers };
  const corner: Shape = { part: 'corner', rect: { ...layout.heading, width: layout.headerWidth }, attributes };
  const firstRow = layer(layout, [corner, ...headings], { role: 'row' });
  return layer(layout, [firstRow, ...rows], { role: 'grid', 'aria-label': stageLabels(words).stage });
}
