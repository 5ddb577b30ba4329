// What goes on between the rows of the stage: each follower's fetch arrow, the messages on their way, and what waits.

import type { Board, LinkState, MessagePartView, MessageView } from '../../engine/view';
import type { Thing } from '../../model/thing';
import { boardText } from '../../text/board';
import { stageText as text } from '../../text/stage';
import type { Frame } from '../frame';
import { bottom, middle, type Point, type Rect, right } from '../geometry';
import { lengthOf } from '../length';
import { endsOf, type Flight, type Glyph, glyphOf, isAnswer, linkState, messageLabel, messageSaid } from '../message';
import { nameOf } from '../name';
import { type Route, route } from '../route';
import { lagRuns, sessionRuns } from '../timer';
import type { ClientsScene } from './clients';
import { type StageLayout, smallText } from './layout';
import type { PanelScene } from './replica';

/** From a follower's label to the column of the leader's log that it asks for. */
export interface ArrowScene {
  key: string;
  from: PanelScene;
  to: PanelScene;
  way: Route;
  /** The same way between the middles of the two cells, for the records that come back. */
  cargoWay: Route;
  label: string;
  labelRect: Rect;
  phase: 'asking' | 'waiting' | 'answered' | 'resting';
  link: LinkState | null;
  thing: Thing;
  said: string;
}

export interface MoverScene extends Flight {
  key: string;
  message: string;
  glyph: Glyph;
  /** What stands on each record that it carries. */
  cargo: string[];
  cell: { width: number; height: number; text: number };
  tone: number;
  committed: boolean;
  label: string;
  /** It has no arrow to travel on, so its way is drawn with it. */
  hasTrail: boolean;
  said: string;
}

/** A ring that runs out. */
export interface WaitScene extends Point {
  key: string;
  kind: 'fetch' | 'produce' | 'timer';
  thing: Thing;
  radius: number;
  since: number;
  until: number;
  /** A timer's seconds follow it. */
  label: string;
  said: string;
}

export interface Setting {
  frame: Frame;
  layout: StageLayout;
  panels: readonly PanelScene[];
  clients: ClientsScene;
  /** The cards of the brokers, by node. */
  cards: ReadonlyMap<string, Rect>;
}

const MOST_CARGO = 3;

function cellOf({ panel, grid }: PanelScene, offset: number): Rect {
  return { x: grid.x(offset), y: panel.y + grid.top, width: grid.cellWidth, height: grid.cellHeight };
}

const panelOf = (panels: readonly PanelScene[], node: string | undefined, partition: string) =>
  panels.find((panel) => panel.broker.node === node && panel.partition.name === partition);

// ── fetch arrows ──

export function arrowsOf({ frame, layout, panels }: Setting): ArrowScene[] {
  const { board } = frame;
  return panels.flatMap((from) => {
    const fetch = fetchOf(board, from, panels);
    const to = panelOf(panels, fetch?.node, from.partition.name);
    if (fetch === null || to === undefined || to === from || to.replica.role === 'offline') return [];
    const link = linkState(board, { hub: to.broker.node, asker: from.broker.node, partition: from.partition.name });
    const label = text.fetch(fetch.offset);
    return {
      key: `${from.partition.name}|${from.broker.node}`,
      from,
      to,
      ...arrowWay(from, to, fetch.offset, Math.max(...panels.map(({ cut }) => cut.length)), layout.em),
      label,
      phase: fetch.phase,
      // Every connection of free play is slow.
      link: frame.live && link === 'slow' ? null : link,
      thing: { kind: 'connection', from: from.broker.node, to: to.broker.node },
      said: `${label}: ${boardText.between(boardText.broker(from.broker.id), boardText.broker(to.broker.id))}`,
    };
  });
}

/** Whom a follower fetches from, at which offset, and how far that fetch has come. */
function fetchOf(
  board: Board,
  { broker, partition, replica }: PanelScene,
  panels: readonly PanelScene[],
): { node: string; offset: number; phase: ArrowScene['phase'] } | null {
  const isOurs = (part: { partition: string }) => part.partition === partition.name;
  const offset = replica.logEndOffset;
  if (replica.role !== 'follower') return null;
  for (const { kind, from, to, parts } of board.messages) {
    const part = parts.find(isOurs);
    if (part === undefined) continue;
    if (kind === 'fetch' && from === broker.node)
      return { node: to, offset: part.fetchOffset ?? offset, phase: 'asking' };
    if (kind === 'fetch-answer' && to === broker.node) return { node: from, offset, phase: 'answered' };
  }
  const parked = board.parked.find(
    ({ kind, from, parts }) => kind === 'fetch' && from === broker.node && parts.some(isOurs),
  );
  const leader = panels.find(
    (panel) =>
      panel.partition === partition && (parked === undefined ? panel.replica.named : panel.broker.id === parked.broker),
  );
  if (leader === undefined) return null;
  const { node } = leader.broker;
  if (parked !== undefined) return { node, offset: parked.parts.find(isOurs)?.offset ?? offset, phase: 'waiting' };
  // An answer without news leaves the partition out (KIP-227).
  const isAnswered = board.messages.some(
    ({ kind, from, to }) => kind === 'fetch-answer' && from === node && to === broker.node,
  );
  return replica.standing === 'follows' ? { node, offset, phase: isAnswered ? 'answered' : 'resting' } : null;
}

/** Straight between neighbouring rows; otherwise round the rows between, because no follower passes records on. */
function arrowWay(
  from: PanelScene,
  to: PanelScene,
  offset: number,
  cut: number,
  em: number,
): Pick<ArrowScene, 'way' | 'cargoWay' | 'labelRect'> {
  const { grid } = from;
  const [own, asked] = [cellOf(from, offset), cellOf(to, offset)];
  const height = Math.max(24, Math.min(own.height, 1.9 * em));
  const afterLog = grid.x(from.replica.logEndOffset) + from.cut.length * own.width + 0.35 * em;
  const labelRect = {
    x: Math.min(afterLog, right(from.panel) - grid.labelWidth),
    y: middle(own).y - height / 2,
    width: grid.labelWidth,
    height,
  };
  const goesUp = to.row < from.row;
  const tip = goesUp ? bottom(asked) + 1 : asked.y - 1;
  const between = goesUp
    ? Math.max(bottom(to.panel) + 0.7 * em, tip + 1.4 * em)
    : Math.min(to.panel.y + 0.3 * em, tip - 1.4 * em);
  if (Math.abs(to.row - from.row) === 1) {
    const x = asked.x + Math.max(asked.width * 0.45, 1.1 * em);
    const start = { x: Math.max(x, labelRect.x + 0.7 * em), y: goesUp ? labelRect.y : bottom(labelRect) };
    const way = route([start, { x: start.x, y: between }, { x, y: between }, { x, y: tip }], em);
    return { labelRect, way, cargoWay: route([middle(own), middle(asked)], 0) };
  }
  const x = asked.x + Math.max(asked.width * 0.8, 2 * em);
  const lane = Math.max(Math.min(grid.lane + cut * own.width, right(from.panel)), right(labelRect) + 0.4 * em);
  const round = [
    { x: lane, y: middle(own).y },
    { x: lane, y: between },
    { x, y: between },
  ];
  return {
    labelRect,
    way: route([{ x: right(labelRect), y: middle(own).y }, ...round, { x, y: tip }], 1.4 * em),
    cargoWay: route([middle(own), ...round, middle(asked)], 2 * em),
  };
}

// ── messages ──

export function moversOf(setting: Setting, arrows: readonly ArrowScene[]): MoverScene[] {
  const { frame } = setting;
  return frame.board.messages.flatMap((message) => {
    if (!/^(produce|fetch|consumer-fetch)/.test(message.kind)) return otherMover(setting, message);
    if (message.kind.startsWith('fetch')) return fetchMovers(setting, message, arrows);
    const isRoutine = message.idle || message.kind === 'consumer-fetch';
    return isRoutine && !frame.idleMessages ? [] : message.parts.flatMap((part) => clientMover(setting, message, part));
  });
}

function fetchMovers(setting: Setting, message: MessageView, arrows: readonly ArrowScene[]): MoverScene[] {
  const { asker, hub } = endsOf(message);
  return arrows
    .filter(({ from, to, phase }) => from.broker.node === asker && to.broker.node === hub && phase !== 'resting')
    .map((arrow) => {
      const part = message.parts.find(({ partition }) => partition === arrow.from.partition.name) ?? null;
      const mover = moverOf(setting, message, part, arrow.to, arrow.way);
      if (mover.cargo.length > 0) return { ...mover, way: arrow.cargoWay };
      return isAnswer(message) && (message.idle || part === null) ? { ...mover, glyph: 'question' } : mover;
    });
}

function clientMover(setting: Setting, message: MessageView, part: MessagePartView): MoverScene[] {
  const { layout, panels, clients } = setting;
  const { asker, hub } = endsOf(message);
  const at = panelOf(panels, hub, part.partition);
  if (at === undefined) return [];
  const door = clients.door(asker);
  const isPlaced = isAnswer(message) && part.error === null;
  const cell = middle(cellOf(at, (isPlaced ? part.baseOffset : part.fetchOffset) ?? at.replica.logEndOffset));
  // Along the edge of the broker's card or up its right side, so that it crosses no log.
  const y = at.panel.y - 0.4 * layout.em;
  const x = Math.min(right(at.panel) - 1.2 * layout.em, at.grid.lane + 3 * layout.em);
  const side = door.x < cell.x ? layout.body.x - 0.4 * layout.em : door.x;
  const corners =
    layout.shape === 'wide'
      ? [
          { x: side, y: door.y },
          { x: side, y },
          { x: cell.x, y },
        ]
      : [
          { x, y: door.y },
          { x, y: cell.y },
        ];
  const isInLine = layout.shape === 'wide' && door.x > cell.x && layout.headings.length === 1;
  return [
    {
      ...moverOf(setting, message, part, at, route([door, ...(isInLine ? [] : corners), cell], 2.5 * layout.em)),
      hasTrail: true,
    },
  ];
}

/** Messages about the cluster itself travel along the left edge of the brokers. */
function otherMover(setting: Setting, message: MessageView): MoverScene[] {
  const { frame, layout, clients, cards } = setting;
  const { asker, hub } = endsOf(message);
  const isHidden = (node: string) =>
    /^[bc]\d+$/.test(node) && !cards.has(node) && !clients.clients.some((client) => client.node === node);
  const isRoutine =
    message.idle || message.kind.startsWith('metadata') || (frame.live && message.kind.startsWith('other'));
  if ((isRoutine && !frame.idleMessages) || isHidden(asker) || isHidden(hub)) return [];
  const doorOf = (node: string) => {
    const card = cards.get(node);
    return card === undefined ? clients.door(node) : { x: card.x + layout.em, y: card.y + layout.em };
  };
  const [from, to] = [doorOf(asker), doorOf(hub)];
  const x = Math.max(0.3 * layout.em, layout.body.x - 0.5 * layout.em);
  const mover = moverOf(
    setting,
    message,
    message.parts[0] ?? null,
    null,
    route([from, { x, y: from.y }, { x, y: to.y }, to], layout.em),
  );
  return [
    { ...mover, hasTrail: true, label: message.idle ? '' : messageLabel(message, message.parts[0] ?? null, 'wide') },
  ];
}

function moverOf(
  { frame }: Setting,
  message: MessageView,
  part: MessagePartView | null,
  at: PanelScene | null,
  way: Route,
): MoverScene {
  const glyph = glyphOf(message.kind, part);
  const count = glyph === 'records' ? (part?.records ?? 0) : 0;
  // A record has no offset before a leader has appended it.
  const base = message.kind === 'produce' ? null : (part?.baseOffset ?? null);
  const cargo = Array.from({ length: Math.min(count, MOST_CARGO) }, (_, index) => {
    if (index === MOST_CARGO - 1 && count > MOST_CARGO) return `+${count - index}`;
    return base === null ? '•' : String(base + index);
  });
  return {
    key: `${message.key}|${at?.partition.name}`,
    message: message.key,
    glyph,
    cargo,
    cell: { width: at?.grid.cellWidth ?? 0, height: at?.grid.cellHeight ?? 0, text: at?.grid.text ?? 0 },
    tone: at?.records.find(({ offset }) => offset === base)?.tone ?? at?.tone ?? 0,
    committed: message.kind === 'consumer-fetch-answer',
    label: part?.error ?? (message.held ? boardText.held : ''),
    hasTrail: false,
    said: messageSaid(frame.board, message, part),
    way,
    back: isAnswer(message),
    held: message.held,
    sentAt: message.sentAt,
    deliverAt: message.deliverAt,
  };
}

// ── what waits ──

export function waitsOf(setting: Setting): WaitScene[] {
  return setting.panels.flatMap((panel) => [...parkedAt(setting, panel), ...timerAt(setting, panel)]);
}

function fitting(words: string, x: number, { panel }: PanelScene, em: number): boolean {
  return x + lengthOf(words, smallText(em)) + em < right(panel);
}

/** Fetches wait as rings where the next record will be; a produce request waits at the corner of its last record. */
function parkedAt({ frame: { board }, layout: { em } }: Setting, at: PanelScene): WaitScene[] {
  const here = board.parked.flatMap((parked) => {
    const part = parked.parts.find(({ partition }) => partition === at.partition.name);
    return part !== undefined && parked.broker === at.broker.id && parked.kind !== 'consumer-fetch'
      ? { parked, part }
      : [];
  });
  const fetches = here.filter(({ parked }) => parked.kind === 'fetch');
  return here.map((one): WaitScene => {
    const { key, since, until, from, kind } = one.parked;
    const { offset } = one.part;
    const cell = cellOf(at, offset);
    const what = kind === 'fetch' ? boardText.waitsForRecord(offset) : boardText.waitsForHighWatermark(offset);
    const wait = {
      key: `${key}|${at.partition.name}`,
      thing: { kind: 'parked', key } as const,
      since,
      until,
      said: boardText.parkedSaid(nameOf(board, from), at.broker.id, what),
    };
    if (kind === 'produce')
      return { ...wait, kind, x: cell.x - 0.3 * em, y: cell.y + 0.2 * em, radius: 0.4 * em, label: '' };
    const index = fetches.indexOf(one);
    const words = text.fetchesWait(fetches.length);
    const radius = cell.height * (0.34 - (0.26 * index) / Math.max(2, fetches.length));
    return {
      ...wait,
      kind: 'fetch',
      ...middle(cell),
      radius,
      label: index === 0 && fitting(words, right(cell), at, em) ? words : '',
    };
  });
}

/** The session of a silent broker, or else the time that a late follower has left in the ISR. */
function timerAt({ frame: { board }, layout: { em }, panels }: Setting, at: PanelScene): WaitScene[] {
  const { broker, replica, grid, partition } = at;
  const isSession = sessionRuns(board, broker);
  const [since, until] = isSession ? [broker.lastHeartbeat, broker.sessionEnds] : [replica.caughtUpAt, replica.lagEnds];
  const isShown = isSession ? panels.find((panel) => panel.broker === broker) === at : lagRuns(board, replica);
  if (!isShown || since === null || until === null) return [];
  const words = isSession ? text.session : text.lagTime;
  const cell = cellOf(at, replica.logEndOffset);
  const x = (replica.named && replica.role === 'offline' ? cell.x : grid.lane) + 1.7 * em;
  const hasRoom = fitting('00 s', x + em, at, em);
  return [
    {
      key: `timer|${broker.node}|${partition.name}`,
      kind: 'timer',
      thing: { kind: 'replica', partition: partition.name, broker: broker.id },
      ...(hasRoom
        ? { x, y: middle(cell).y, radius: Math.min(em, cell.height * 0.4) }
        : { x: right(at.panel) - 3.8 * em, y: at.panel.y + em, radius: 0.5 * em }),
      since,
      until,
      label: fitting(`${words} 00 s`, x + em, at, em) ? words : '',
      said: `${boardText.broker(broker.id)}: ${words} ${text.seconds(until - board.time)}`,
    },
  ];
}
