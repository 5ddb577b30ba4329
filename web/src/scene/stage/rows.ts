// Draws the brokers. Each is a row with a header for its name and buttons, and a panel for each partition. For screen
// readers the rows form a table, in which each panel has a full description.

import type { BrokerView, Control, ReplicaView } from '../../engine/view';
import { movesNaming } from '../../model/subjects/moves';
import { labelFor } from '../../text/label_file';
import { boardLabels } from '../../text/labels/board';
import { stageLabels } from '../../text/labels/stage';
import type { Words } from '../../text/words';
import { type BoxLook, LINE_HEIGHT } from '../../tokens/looks';
import { type Frame, isSelected } from '../frame';
import { bottom, inflate, type Rect, right } from '../geometry';
import { describeReplica } from '../replica';
import { button, FOCUSABLE, glow, layer, type Shape } from '../shape';
import { fitsIn, shorten, type Type, wrap } from '../typesetting';
import type { Arrow } from './arrows';
import { describedBroker, describedPartition, shownNotes } from './described';
import { buttonHeight } from './layout';
import { logDecorations, recordShapes } from './log';
import { flow, type Note, notesOf } from './notes';
import { isWorthMoving, panelTexts, textBox } from './panel_texts';
import type { Grid, Panel, PlacedStage, StageLayout } from './plan';
import { outcomeNotes, roleNotes, statusNotes } from './remarks';
import { replicaStress } from './stress';
import { isHighlighted, isLayerDrawn, isShown } from './subjects';

/** The stage with its fetch arrows. */
export interface StageWithArrows extends PlacedStage {
  arrows: readonly Arrow[];
}

/** In em. */
const BUTTONS = { gap: 0.4, narrowGap: 0.2, verb: 5, more: 2.75, narrowMore: 1.72 };
/** `gap` is between the texts and the buttons. */
const HEADER = { padding: 1, narrowPadding: 0.4, end: 0.15, gap: 0.3 };
const NAME_SIZE = 1.12;
const DELETED_INSET_PX = 3;

/** The part of a row that is in one column, above the disks. */
const columnRect = ({ x, width }: Grid, row: Rect, { diskHeight = 0 }: StageLayout): Rect => ({
  x,
  y: row.y,
  width: width - 2,
  height: row.height - diskHeight,
});

/** The cards behind the rows. Those of brokers that are down go above the water, and the others below it. */
export function rowCards({ plan, layout, panels }: StageWithArrows, areDown: boolean): Shape[] {
  return plan.brokers.flatMap(({ id, state }, index): Shape[] => {
    if ((state === 'down') !== areDown) return [];
    const rect = layout.rows[index] as Rect;
    const standings = panels.flatMap((panel) => (panel.broker.id === id ? standingShapes(panel) : []));
    return [{ part: 'card', key: id, rect, look: areDown ? 'downCard' : 'card', corners: 'card' }, ...standings];
  });
}

/** A leader is outlined, in amber if too few are in sync. The line is dashed while it and the controller disagree. */
export function outlineLook({ standing, named }: ReplicaView, isShort: boolean): BoxLook | null {
  if (standing === 'leads') return isShort ? 'shortOfReplicas' : 'leader';
  return standing === 'believes-to-lead' || named ? 'doubtful' : null;
}

/** The outline of a leader or of an eligible leader replica, and the tint of one that runs but is not in the ISR. */
function standingShapes({ plan: { frame }, layout, broker, partition, replica, row, grid }: Panel): Shape[] {
  const isr = isLayerDrawn(frame, 'isr') ? describedPartition(frame, partition.name)?.isr : undefined;
  const rect = layout.columns.length === 1 ? row : columnRect(grid, row, layout);
  const token = isr?.tokens.find((each) => each.broker === broker.id);
  const isOut = broker.state !== 'down' && token !== undefined && token.look !== 'inSync';
  const shapes: Shape[] = isOut ? [{ part: 'out-of-sync', rect, look: 'outOfSyncTint', corners: 'card' }] : [];
  const mayLead = token?.look === 'eligible' && isShown(frame, 'knows-elr');
  // Its broker runs, so the row does not show that it is offline.
  if (replica.storage?.failedDir && broker.state !== 'down')
    shapes.push({ part: 'offline', rect, look: 'downCard', corners: 'card' });
  const look = outlineLook(replica, isr?.isFault ?? false) ?? (mayLead ? 'mayLead' : null);
  return look === null ? shapes : [...shapes, { part: 'outline', rect, look, corners: 'card' }];
}

/** A button for each of a process's commands, such as Crash. A label that doesn't fit is wrapped, or else shortened. */
export function commandButtons(
  words: Words,
  controls: readonly Control[],
  node: string,
  area: Rect,
  type: Type,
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
  const entity = { kind: 'broker', id } as const;
  const attributes = {
    ...FOCUSABLE,
    'aria-label': label,
    'aria-haspopup': frame.canAct && 'dialog',
    'data-selected': isSelected(frame, entity),
  };
  return { attributes, interaction: { entity, ...(hasTooltip && { tooltip: label }) } };
}

/** Opens the broker's menu. */
export function othersButton(words: Words, { id, node }: BrokerView, rect: Rect, { small }: Type): Shape {
  const title = stageLabels(words).others({ node });
  return button('others', rect, '…', small, {
    attributes: { 'aria-label': title, title, 'aria-haspopup': 'dialog' },
    interaction: { entity: { kind: 'broker', id } },
  });
}

function brokerButtons(words: Words, broker: BrokerView, area: Rect, layout: StageLayout): Shape[] {
  const { em, format } = layout;
  const { node, state, controls } = broker;
  // The button that starts or resumes a broker needs the whole width.
  if (state === 'down' || state === 'paused') return commandButtons(words, controls, node, area, layout);
  const moreWidth = (format === 'narrow' ? BUTTONS.narrowMore : BUTTONS.more) * em;
  const gap = (format === 'narrow' ? BUTTONS.narrowGap : BUTTONS.gap) * em;
  const more = othersButton(words, broker, { ...area, x: right(area) - moreWidth, width: moreWidth }, layout);
  return [...commandButtons(words, controls, node, { ...area, width: area.width - moreWidth - gap }, layout), more];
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
  const buttonsWidth = Math.min(inner.width, (BUTTONS.verb + BUTTONS.more) * em);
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

  const width = Math.max(...lines.map((line) => measure(line, fontSize, true))) + 1;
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
  const hasActs = frame.moves === undefined || movesNaming(frame.moves, broker.node).length > 0;
  const buttons = hasButtons && hasActs ? brokerButtons(words, broker, buttonArea, layout) : [];
  const children = [...(isHighlighted(frame, broker.node) ? [glow(name.rect, 4)] : []), name, ...shapes, ...buttons];
  const attributes = { role: 'rowheader', 'aria-selected': name.attributes?.['data-selected'] && 'true' };
  const shape: Shape = { part: 'broker', rect: { ...row, width: headerWidth }, children, attributes };
  return { shape, name, omitted };
}

function panelShape(panel: Panel, role: Note[], notes: Note[]): Shape {
  const { plan, broker, partition, replica, row, grid } = panel;
  const { frame } = plan;
  const rect = { ...row, x: grid.x, width: grid.width };
  const entity = { kind: 'replica', partition: partition.name, broker: broker.id } as const;
  const description = { role: 'img', 'aria-label': describeReplica(frame, partition, replica, broker).join(' ') };
  const children: Shape[] = [
    { part: 'description', rect, attributes: description, children: logDecorations(panel) },
    ...recordShapes(panel),
    ...panelTexts(panel, role, notes),
  ];
  const attributes = {
    role: 'gridcell',
    tabindex: -1,
    'aria-selected': isSelected(frame, entity) && 'true',
    'data-partition': partition.name,
    'data-standing': replica.standing,
  };
  return { part: 'panel', rect, children, attributes, interaction: { entity } };
}

/** A broker that is down may still have the logs of a deleted topic. */
function emptyLabel(words: Words, { state, ended }: BrokerView, grid: Grid | undefined): string {
  const labels = stageLabels(words);
  if (grid !== undefined && !grid.partition.isDeleted) return boardLabels(words).noReplica;
  if (state === 'down' && ended !== 'disk-lost') return labels.filesStay;
  return grid === undefined ? labels.noTopic : labels.deleted;
}

/** A cell without a replica: `notes` follow the reason. A deleted topic's has a dashed outline. */
function emptyCell(
  { plan, layout }: PlacedStage,
  broker: BrokerView,
  row: Rect,
  grid: Grid | undefined,
  notes: Note[],
) {
  const deleted = grid?.partition.isDeleted ? grid : undefined;
  const box = inflate(textBox(grid, row, layout), deleted ? -DELETED_INSET_PX : 0, 0);
  const reason = notesOf([emptyLabel(plan.frame.words, broker, grid)]);
  const children = flow([...reason, ...notes], box, layout, { isCentred: true }).shapes;
  if (deleted) {
    const rect = inflate(columnRect(deleted, row, layout), -DELETED_INSET_PX);
    children.unshift({ part: 'deleted', rect, look: 'downCard', corners: 'cell' });
  }
  const { x = row.x + layout.headerWidth, width = row.width - layout.headerWidth } = grid ?? {};
  const attributes = { role: 'gridcell', 'data-partition': deleted?.partition.name };
  return { part: 'empty', rect: { ...row, x, width }, children, attributes };
}

/** The table for screen readers: the columns' headings after the corner above the brokers' names, and then the rows. */
export function tableShape(words: Words, layout: StageLayout, headings: Shape[], rows: Shape[]): Shape {
  const attributes = { role: 'gridcell', 'aria-label': boardLabels(words).brokers };
  const corner: Shape = { part: 'corner', rect: { ...layout.heading, width: layout.headerWidth }, attributes };
  const firstRow = layer(layout, [corner, ...headings], { role: 'row' });
  return layer(layout, [firstRow, ...rows], { role: 'grid', 'aria-label': stageLabels(words).stage });
}

export function rowShapes(stage: StageWithArrows): Shape[] {
  const { plan, layout, grids, panels, arrows, speechOf } = stage;
  const { frame, extensions } = plan;
  return plan.brokers.map((broker, index): Shape => {
    const row = layout.rows[index] as Rect;
    const own = panels.filter((panel) => panel.broker === broker);
    const [only] = own;
    const described = describedBroker(frame, broker.id);
    const main = (own.find(({ grid }) => grid.isMain) ?? only)?.grid ?? grids.find(({ isMain }) => isMain);
    const contents = (grids.length > 0 ? grids : [undefined]).map((grid) => {
      const panel = own.find((candidate) => candidate.grid === grid);
      const isMain = grid === main;
      const subject = { broker, described: panel?.described, isMain };
      const ofBroker = [
        ...(isMain ? shownNotes(frame, described?.status) : []),
        ...extensions.flatMap((extension) => extension.notes?.(subject, plan) ?? []),
        ...speechOf(broker.node, grid?.partition.name, isMain),
      ];
      if (panel === undefined) return { grid, panel, role: [], notes: ofBroker };
      const arrow = arrows.find(({ follower }) => follower === panel);
      const role = roleNotes(panel);
      const notes = [...outcomeNotes(panel), ...ofBroker, ...statusNotes(panel, arrow)];
      const stress = replicaStress(panel, [...role, ...notes]);
      return { grid, panel, role: role.map(stress), notes: notes.map(stress) };
    });
    const inlineRole = layout.isInline ? contents.flatMap(({ role }) => role) : [];
    const head = brokerHeader(broker, row, [...shownNotes(frame, described?.state), ...inlineRole], stage);
    const cells = contents.map(({ grid, panel, role, notes: given }): Shape => {
      const fromHeader = grid === main ? head.omitted.filter(isWorthMoving) : [];
      if (panel) return panelShape(panel, layout.isInline ? fromHeader : [...role, ...fromHeader], given);
      return emptyCell(stage, broker, row, grid, [...fromHeader, ...given]);
    });
    const attributes = { role: 'row', 'data-broker': broker.id, 'data-state': broker.state };
    return { part: 'row', key: broker.id, rect: row, children: [head.shape, ...cells], attributes };
  });
}
