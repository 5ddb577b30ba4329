// The messages on their way across the stage.

import type { MessagePartView, MessageView } from '../../engine/view';
import { apiWords, errorOf } from '../../text/api';
import { boardText } from '../../text/board';
import { middle, right } from '../geometry';
import { endsOf, type Flight, type Glyph, glyphOf, isAnswer, messageSaid } from '../message';
import { type Route, route, trimmed } from '../route';
import type { ArrowScene } from './arrows';
import { LEAST_TEXT } from './layout';
import { cellName, type PanelScene } from './replica';
import { cellOf, panelOf, type Setting } from './setting';

export interface MoverScene extends Flight {
  key: string;
  message: string;
  glyph: Glyph;
  /** What stands on each record that it carries. */
  cargo: string[];
  names: string[];
  cell: { width: number; height: number; text: number };
  /** Its records stay left of this. */
  edge: number;
  tone: number;
  committed: boolean;
  label: string;
  /** It has no arrow to travel on, so its way is drawn with it. */
  hasTrail: boolean;
  said: string;
}

const MOST_CARGO = 3;

export function moversOf(setting: Setting, arrows: readonly ArrowScene[]): MoverScene[] {
  const { frame } = setting;
  const movers = frame.board.messages.flatMap((message) => {
    if (!/^(produce|fetch|consumer-fetch)/.test(message.kind)) return otherMover(setting, message);
    if (message.kind.startsWith('fetch')) return fetchMovers(setting, message, arrows);
    const isRoutine = message.idle || message.kind === 'consumer-fetch';
    return isRoutine && !frame.idleMessages ? [] : message.parts.flatMap((part) => clientMover(setting, message, part));
  });
  return saidOnce(movers);
}

/** Of several messages with the same label, the first keeps it. */
export function saidOnce(movers: readonly MoverScene[]): MoverScene[] {
  const labels = movers.map(({ label }) => label);
  return movers.map((mover, index) => (labels.indexOf(mover.label) < index ? { ...mover, label: '' } : mover));
}

function fetchMovers(setting: Setting, message: MessageView, arrows: readonly ArrowScene[]): MoverScene[] {
  const { asker, hub } = endsOf(message);
  const own = arrows.filter(
    ({ from, to, phase }) => from.broker.node === asker && to.broker.node === hub && phase !== 'resting',
  );
  // A follower may have turned to another leader while the old one's answer is still on its way.
  const strays = message.parts
    .filter(({ partition }) => !own.some(({ from }) => from.partition.name === partition))
    .flatMap((part) => {
      const [from, to] = [asker, hub].map((node) => panelOf(setting.panels, node, part.partition));
      if (from === undefined || to === undefined || !isAnswer(message) || message.idle) return [];
      const way = route(
        [from, to].map((end) => ({ x: end.grid.lane, y: middle(cellOf(end, 0)).y })),
        0,
      );
      return { ...moverOf(setting, message, part, to, way), hasTrail: true };
    });
  const onArrows = own.map((arrow): MoverScene => {
    const part = message.parts.find(({ partition }) => partition === arrow.from.partition.name) ?? null;
    const mover = moverOf(
      setting,
      message,
      part,
      arrow.to,
      trimmed(arrow.way, setting.layout.em, 1.5 * setting.layout.em),
    );
    // The arrow has a sign for that already.
    if (arrow.link === 'cut' && message.held) mover.label = '';
    if (mover.cargo.length > 0) return { ...mover, way: arrow.cargoWay };
    return isAnswer(message) && (message.idle || part === null) ? { ...mover, glyph: 'question' } : mover;
  });
  return [...onArrows, ...strays];
}

function clientMover(setting: Setting, message: MessageView, part: MessagePartView): MoverScene[] {
  const { layout, panels, clients } = setting;
  const { asker, hub } = endsOf(message);
  const at = panelOf(panels, hub, part.partition);
  if (at === undefined) return [];
  const door = clients.door(asker);
  const offset = message.kind === 'consumer-fetch-answer' ? part.baseOffset : part.fetchOffset;
  // A way from below comes along the line of the cells, and so has to end after the last one.
  const cell = middle(cellOf(at, (layout.shape === 'wide' ? offset : null) ?? at.replica.logEndOffset));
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
  // An answer starts clear of the log, so that a still picture shows it.
  const clear = isAnswer(message) && layout.shape === 'wide' ? at.grid.cellHeight * 0.9 : 0;
  return [
    {
      ...moverOf(setting, message, part, at, trimmed(route([door, ...corners, cell], 2.5 * layout.em), 0, clear)),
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
  const error = errorOf(message);
  const label = message.idle ? '' : (error ?? apiWords(message.api, isAnswer(message)));
  return [{ ...mover, hasTrail: true, glyph: error === null ? mover.glyph : 'error', label }];
}

export function moverOf(
  { layout }: Pick<Setting, 'layout'>,
  message: MessageView,
  part: MessagePartView | null,
  at: PanelScene | null,
  way: Route,
): MoverScene {
  // What a consumer reads is drawn smaller than a copy, which it is not.
  const scale = message.kind === 'consumer-fetch-answer' && layout.shape === 'wide' ? 0.7 : 1;
  const glyph = glyphOf(message.kind, part);
  const count = glyph === 'records' ? (part?.records ?? 0) : 0;
  // A record has no offset before a leader has appended it.
  const base = message.kind === 'produce' ? null : (part?.baseOffset ?? null);
  const cargo = Array.from({ length: Math.min(count, MOST_CARGO) }, (_, index) => {
    if (index === MOST_CARGO - 1 && count > MOST_CARGO) return `+${count - index}`;
    const { name } = at === null ? { name: '' } : cellName(part?.names?.[index] ?? '', at.grid, layout.em);
    return name || (base === null ? '•' : String(base + index));
  });
  const longest = cargo.reduce((one, other) => (other.length > one.length ? other : one), '');
  const size = at === null ? 0 : cellName(longest, at.grid, layout.em).size;
  return {
    key: `${message.key}|${at?.partition.name}`,
    message: message.key,
    glyph,
    cargo,
    names: part?.names ?? [],
    cell: {
      width: (at?.grid.cellWidth ?? 0) * (longest.length > 2 ? 1 : scale),
      height: (at?.grid.cellHeight ?? 0) * scale,
      text: Math.max(LEAST_TEXT, size * scale),
    },
    tone: at?.records.find(({ offset }) => offset === base)?.tone ?? at?.tone ?? 0,
    edge: at !== null && message.kind === 'fetch-answer' ? right(at.panel) : layout.width,
    committed: message.kind === 'consumer-fetch-answer',
    label: part?.error ?? (message.held ? boardText.held : ''),
    hasTrail: false,
    said: messageSaid(message, part),
    way,
    back: isAnswer(message),
    held: message.held,
    sentAt: message.sentAt,
    deliverAt: message.deliverAt,
  };
}
