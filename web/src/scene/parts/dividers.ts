// Racks and network splits get a divider: a heading above a broker's row, with buttons for the whole rack or split.

import type { BrokerView, Control, RackView, SplitView } from '../../../types/view';
import { labelFor } from '../../text/label_file';
import { boardLabels } from '../../text/labels/board';
import { layersLabels } from '../../text/labels/layers';
import type { Words } from '../../text/words';
import type { Frame } from '../frame';
import { bottom, inflate, type Rect, right } from '../geometry';
import { profileOf } from '../profile';
import { button, MIN_TARGET, type Shape } from '../shape';
import { flow, notesOf, PRIORITY } from './notes';
import type { Extension, PlacedStage, StagePlan } from './plan';
import { DIVIDER_HEIGHT } from './sizes';
import { racksOnStage } from './subjects';

/** In em. `margins` is what a divider's line leaves of its height. */
const LINE = { top: 0.1, margins: 0.6, indent: 0.7, titleRoom: 1.2 };
const BUTTON = { padding: 1.1, gap: 0.3 };

export interface Divider {
  /** Undefined for a split, and for the heading above the brokers that have no rack. */
  rack?: string;
  isSplit?: boolean;
  title: string;
  state: string;
  description: string;
  controls: readonly Control[];
}

/** The heading for the rack that begins with this broker, if one does. Brokers without a rack come last. */
export function rackDivider(
  words: Words,
  racks: readonly RackView[],
  broker: BrokerView,
  previous: BrokerView | undefined,
): Divider[] {
  const labels = layersLabels(words);
  if (racks.length === 0 || broker.rack === previous?.rack) return [];
  const rack = racks.find(({ name }) => name === broker.rack);
  if (rack === undefined) return [{ title: labels.noRack, state: '', description: labels.noRack, controls: [] }];
  const title = boardLabels(words).rack({ rack: rack.name });
  const states = [labels.rackState[rack.state], rack.isolated && labels.isolated].filter(Boolean);
  const description = [title, ...states].join(', ');
  return [{ rack: rack.name, title, state: states.join(', '), controls: rack.controls, description }];
}

/** A rack that is down or cut off stands out more than the partitions that have lost a replica with it. */
export function rackTint({ board }: Frame, name: string | null | undefined, rect: Rect): Shape {
  const rack = board.racks?.find((each) => each.name === name);
  return { part: 'rack', rect, look: rack?.state === 'down' || rack?.isolated ? 'deadRack' : 'rack', corners: 'card' };
}

export function splitDivider(frame: Frame, { sides, heal }: SplitView): Divider {
  const { words } = frame;
  const labels = layersLabels(words);
  const [one = '', other = ''] = sides.map((side) => side.map(words.nodeName).join(', '));
  const state = profileOf(frame).assumesTerms ? sides.map((side) => side.join(' ')).join(' | ') : '';
  const description = labels.splitDescription({ one, other });
  return { isSplit: true, title: labels.split, state, controls: [{ command: 'heal', line: heal }], description };
}

/**
 * The rows whose broker is on the other side than the one above. If there are none, the split is drawn above the first
 * row.
 */
export function rowsBelowSplit(split: SplitView, brokers: BrokerView[]): number[] {
  // A side is 0 or 1, so `1 - side` is the opposite one. -1 means that the broker is on neither side.
  const sides = brokers.map(({ node }) => split.sides.findIndex((side) => side.includes(node)));
  const sideAbove = (row: number) => sides.slice(0, row).findLast((side) => side >= 0);
  const rows = sides.flatMap((side, row) => (side >= 0 && sideAbove(row) === 1 - side ? row : []));
  return rows.length > 0 ? rows : [0];
}

/** The dividers above each row. */
function dividersOf({ frame, brokers }: StagePlan): Divider[][] {
  const { words } = frame;
  const racks = racksOnStage(frame);
  const { splits = [] } = frame.board;
  // A rack's own heading already says that it is cut off.
  const nodesOf = (ids: number[]) => frame.board.brokers.filter(({ id }) => ids.includes(id)).map(({ node }) => node);
  const isWholeRack = (side: string[]) =>
    racks.some((rack) => `${nodesOf(rack.brokers).sort()}` === `${side.toSorted()}`);
  const drawnSplits = splits.filter(({ sides }) => !sides.some(isWholeRack));
  return brokers.map((broker, row) => [
    ...drawnSplits
      .filter((split) => rowsBelowSplit(split, brokers).includes(row))
      .map((split) => splitDivider(frame, split)),
    ...rackDivider(words, racks, broker, brokers[row - 1]),
  ]);
}

/** The title is in the first stretch that no arrow crosses. The buttons fill the stretches from the right. */
function dividerShape(divider: Divider, rect: Rect, stage: PlacedStage): Shape {
  const labels = layersLabels(stage.plan.frame.words);
  const { plan, layout, freeStretches } = stage;
  const { em, small, measure } = layout;
  const { rack, title, state, description, controls } = divider;
  const line = { y: rect.y + LINE.top * em, height: Math.max(MIN_TARGET, rect.height - LINE.margins * em) };
  const [first = rect] = freeStretches;
  const menu = {
    label: '…',
    name: labels.moreActions,
    interaction: { menu: { kind: 'rack', name: rack ?? '' } },
  } as const;
  const commands = controls.map(({ command, line }) => {
    const label = labelFor(labels.controls, command) ?? command;
    return { label, name: label, interaction: { intent: { kind: 'act', line } } as const };
  });
  const titleEnd = first.x + measure(title, small, true) + LINE.titleRoom * em;
  const spaces = freeStretches.map(({ x, width }) => ({
    start: Math.max(x, titleEnd),
    end: x + width - BUTTON.gap * em,
  }));
  const offered = plan.hasButtons && plan.frame.canAct ? [...commands, ...(rack === undefined ? [] : [menu])] : [];
  const buttons = offered.toReversed().flatMap(({ label, name, interaction }): Shape[] => {
    const width = measure(label, small, true) + BUTTON.padding * em;
    const space = spaces.findLast(({ start, end }) => end - width >= start);
    if (space === undefined) return [];
    const place = { ...line, x: space.end - width, width };
    space.end = place.x - BUTTON.gap * em;
    const attributes = { 'aria-label': `${name}: ${title}` };
    return [button('verb', place, label, small, { corners: 'chip', attributes, interaction })];
  });
  const notes = [
    ...notesOf([title], { look: divider.isSplit ? 'fault' : 'strong', priority: PRIORITY.outcome }),
    ...notesOf([state], { look: divider.isSplit ? 'fault' : 'anomalous' }),
  ];
  const left = first.x + LINE.indent * em;
  const box = { ...line, x: left, width: (spaces[0]?.end ?? right(rect)) - left };
  const texts = flow(notes, box, layout, { isCentred: true }).shapes;
  const attributes = { role: 'group', 'aria-label': description, 'data-rack': rack };
  return { part: 'divider', rect, children: [...texts, ...buttons.toReversed()], attributes };
}

export const dividers: Extension = {
  plan: (plan) => ({ ...plan, dividers: dividersOf(plan).map(({ length }) => length) }),

  draw(stage) {
    const { plan, layout } = stage;
    const height = DIVIDER_HEIGHT * layout.em;
    const behind: Shape[] = [];
    const above = dividersOf(plan).flatMap((ofRow, index) =>
      ofRow.map((divider, position) => {
        const row = layout.rows[index] as Rect;
        const rect = { ...row, y: row.y - (ofRow.length - position) * height, height };
        const lastRow = layout.rows[plan.brokers.findLastIndex(({ rack }) => rack === divider.rack)];
        const area = lastRow && inflate({ ...rect, height: bottom(lastRow) - rect.y }, 2);
        if (area) behind.push(rackTint(plan.frame, divider.rack, area));
        const paths = [{ d: `M0 0H${right(rect) - rect.x}`, look: 'faultyWire' } as const];
        if (divider.isSplit) behind.push({ part: 'split', rect: { ...rect, y: rect.y - 1, height: 1 }, paths });
        return dividerShape(divider, rect, stage);
      }),
    );
    return { behind, above };
  },
};
