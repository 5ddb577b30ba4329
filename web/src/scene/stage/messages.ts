// Lays out the messages in flight: their routes, symbols and labels. An idle message is routine traffic without news. A `sprite`
// is a message as drawn, and `tone` the index of its epoch's colour.

import type { MessagePartView, MessageView } from '../../engine/view';
import { apiWords, errorOf } from '../../text/api';
import { boardText } from '../../text/board';
import { middle, right } from '../geometry';
import { endpointsOf, type Flight, glyphOf, isResponse } from '../message';
import { type Route, roundedRoute, routeVia, trimRoute } from '../route';
import type { Glyph } from '../symbols';
import type { ArrowScene } from './arrows';
import { type BaseScene, cellRect, findPanel } from './base_scene';
import { MIN_TEXT } from './layout';
import { cellName, type PanelScene } from './replica';

export interface MessageScene extends Flight {
  key: string;
  /** The message's entry for the partition whose column it is drawn in. */
  part: MessagePartView | null;
  glyph: Glyph;
  /** The text on each record that it carries. */
  recordLabels: string[];
  cell: { width: number; height: number; text: number };
  /** Its records must stay left of this x coordinate. */
  edge: number;
  tone: number;
  label: string;
  /** Whether its route is drawn as a dotted line, because it does not follow an arrow. */
  hasTrail: boolean;
}

const MAX_RECORD_LABELS = 3;

/** The messages to draw. Idle ones are hidden unless the user asks for them, except for followers' fetches. */
export function messageScenes(scene: BaseScene, arrows: readonly ArrowScene[]): MessageScene[] {
  const { frame } = scene;
  const messages = frame.board.messages.flatMap((message) => {
    if (!/^(produce|fetch|consumer-fetch)/.test(message.kind)) return controlMessage(scene, message);
    if (message.kind.startsWith('fetch')) return fetchMessages(scene, message, arrows);
    const isRoutine = message.idle || message.kind === 'consumer-fetch';
    return isRoutine && !frame.idleMessages ? [] : message.parts.flatMap((part) => clientMessage(scene, message, part));
  });
  return dedupeLabels(messages);
}

/** Of several messages with the same label, the first keeps it. */
export function dedupeLabels(messages: readonly MessageScene[]): MessageScene[] {
  const labels = messages.map(({ label }) => label);
  return messages.map((sprite, index) => (labels.indexOf(sprite.label) < index ? { ...sprite, label: '' } : sprite));
}

/** A follower's fetch or its response, drawn once on the arrow of each partition that it covers. */
function fetchMessages(scene: BaseScene, message: MessageView, arrows: readonly ArrowScene[]): MessageScene[] {
  const { requester, responder } = endpointsOf(message);
  const matchingArrows = arrows.filter(
    ({ from, to, phase }) => from.broker.node === requester && to.broker.node === responder && phase !== 'resting',
  );
  // A follower may have turned to another leader while the old one's answer is still on its way.
  const withoutArrow = message.parts
    .filter(({ partition }) => !matchingArrows.some(({ from }) => from.partition.name === partition))
    .flatMap((part) => {
      const [from, to] = [requester, responder].map((node) => findPanel(scene.panels, node, part.partition));
      if (from === undefined || to === undefined || !isResponse(message) || message.idle) return [];
      const ends = [from, to].map((end) => ({ x: end.grid.lane, y: middle(cellRect(end, 0)).y }));
      return messageScene(scene, message, part, to, roundedRoute(ends, 0));
    });
  const onArrows = matchingArrows.map((arrow): MessageScene => {
    const part = message.parts.find(({ partition }) => partition === arrow.from.partition.name) ?? null;
    const route = trimRoute(arrow.route, scene.layout.em, 1.5 * scene.layout.em);
    const sprite = { ...messageScene(scene, message, part, arrow.to, route), hasTrail: false };
    // The arrow already shows that the connection is cut.
    if (arrow.link === 'cut' && message.held) sprite.label = '';
    if (sprite.recordLabels.length > 0) return { ...sprite, route: arrow.recordRoute };
    return isResponse(message) && (message.idle || part === null) ? { ...sprite, glyph: 'question' } : sprite;
  });
  return [...onArrows, ...withoutArrow];
}

/** A produce or consumer fetch message, between its client and a cell of the partition's log. */
function clientMessage(scene: BaseScene, message: MessageView, part: MessagePartView): MessageScene[] {
  const { layout, panels, clients } = scene;
  const { requester, responder } = endpointsOf(message);
  const target = findPanel(panels, responder, part.partition);
  if (target === undefined) return [];
  const anchor = clients.anchor(requester);
  const offset = message.kind === 'consumer-fetch-answer' ? part.baseOffset : part.fetchOffset;
  // A route from below arrives along the row of cells, so it must end after the last one.
  const cell = middle(cellRect(target, (layout.shape === 'wide' ? offset : null) ?? target.replica.logEndOffset));
  // The route follows the top edge or the right side of the broker's card, so that it crosses no log.
  const y = target.panel.y - 0.4 * layout.em;
  const x = Math.min(right(target.panel) - 1.2 * layout.em, target.grid.lane + 3 * layout.em);
  const side = anchor.x < cell.x ? layout.body.x - 0.4 * layout.em : anchor.x;
  const [isWide, radius] = [layout.shape === 'wide', 2.5 * layout.em];
  const route = isWide
    ? roundedRoute([anchor, { x: side, y: anchor.y }, { x: side, y }, { x: cell.x, y }, cell], radius)
    : routeVia(anchor, x, cell, radius);
  // A response starts outside the log, so that it is visible in a still picture.
  const trimmedEnd = isResponse(message) && isWide ? target.grid.cellHeight * 0.9 : 0;
  return [messageScene(scene, message, part, target, trimRoute(route, 0, trimmedEnd))];
}

/** Messages about the cluster itself travel along the left edge of the brokers. */
function controlMessage(scene: BaseScene, message: MessageView): MessageScene[] {
  const { frame, layout, clients, cards } = scene;
  const { requester, responder } = endpointsOf(message);
  const isOffStage = (node: string) =>
    /^[bc]\d+$/.test(node) && !cards.has(node) && !clients.clients.some((client) => client.node === node);
  const isRoutine =
    message.idle || message.kind.startsWith('metadata') || (frame.live && message.kind.startsWith('other'));
  if ((isRoutine && !frame.idleMessages) || isOffStage(requester) || isOffStage(responder)) return [];
  const anchorOf = (node: string) => {
    const card = cards.get(node);
    return card === undefined ? clients.anchor(node) : { x: card.x + layout.em, y: card.y + layout.em };
  };
  const x = Math.max(0.3 * layout.em, layout.body.x - 0.5 * layout.em);
  const route = routeVia(anchorOf(requester), x, anchorOf(responder), layout.em);
  const sprite = messageScene(scene, message, message.parts[0] ?? null, null, route);
  const error = errorOf(message);
  const label = message.idle ? '' : (error ?? apiWords(message.api, isResponse(message)));
  return [{ ...sprite, glyph: error === null ? sprite.glyph : 'error', label }];
}

/** A message on a given route. `target` is the replica whose cell size its records take; null if it has no partition. */
export function messageScene(
  { frame, layout }: Pick<BaseScene, 'frame' | 'layout'>,
  message: MessageView,
  part: MessagePartView | null,
  target: PanelScene | null,
  route: Route,
): MessageScene {
  // Records for a consumer are drawn smaller, to tell them from replication.
  const scale = message.kind === 'consumer-fetch-answer' && layout.shape === 'wide' ? 0.7 : 1;
  const glyph = glyphOf(message, part);
  const count = glyph === 'records' ? (part?.records ?? 0) : 0;
  // A record has no offset before a leader has appended it.
  const baseOffset = message.kind === 'produce' ? null : (part?.baseOffset ?? null);
  const recordLabels = Array.from({ length: Math.min(count, MAX_RECORD_LABELS) }, (_, index) => {
    if (index === MAX_RECORD_LABELS - 1 && count > MAX_RECORD_LABELS) return `+${count - index}`;
    const { name } = target === null ? { name: '' } : cellName(part?.names?.[index] ?? '', target.grid, layout.em);
    return name || (baseOffset === null ? '•' : String(baseOffset + index));
  });
  const longest = recordLabels.reduce((one, other) => (other.length > one.length ? other : one), '');
  const size = target === null ? 0 : cellName(longest, target.grid, layout.em).size;
  return {
    key: `${message.key}|${target?.partition.name}`,
    view: message,
    part,
    boardTime: frame.board.time,
    glyph,
    recordLabels,
    cell: {
      width: (target?.grid.cellWidth ?? 0) * (longest.length > 2 ? 1 : scale),
      height: (target?.grid.cellHeight ?? 0) * scale,
      text: Math.max(MIN_TEXT, size * scale),
    },
    tone: target?.records.find(({ offset }) => offset === baseOffset)?.tone ?? target?.tone ?? 0,
    edge: target !== null && message.kind === 'fetch-answer' ? right(target.panel) : layout.width,
    label: part?.error ?? (message.held ? boardText.held : ''),
    hasTrail: true,
    route,
  };
}
