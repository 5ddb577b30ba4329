// Lays out the messages in flight: their routes, symbols (glyphs) and labels. An idle message is routine traffic
// without news, and a held one is stopped on its way by a fault. A panel is the box of one replica's log. `em` is the
// font size in px. A message has a part for each partition. Each follower has an arrow to its leader, which is
// `resting` while no fetch is under way.

import type { MessagePartView, MessageView } from '../../engine/view';
import { apiLabel, responseError } from '../../text/api';
import { boardWords } from '../../text/labels/board';
import { stageWords as text } from '../../text/labels/stage';
import type { Frame } from '../frame';
import { middle, right } from '../geometry';
import { endpointsOf, type Flight, glyphOf, isProduceRefusal, isResponse, positionAt } from '../message';
import type { RecordState } from '../replica';
import { pointAlong, type Route, roundedRoute, routeVia, trimRoute } from '../route';
import type { Glyph } from '../symbols';
import type { ArrowScene } from './arrows';
import { type BaseScene, cellRect, findPanel } from './base_scene';
import { clientAnchor } from './clients';
import { MIN_FONT_SIZE } from './layout';
import { chipWidth } from './record_list';
import { cellName, type PanelScene } from './replica';

export interface MessageScene extends Flight {
  key: string;
  /** The message's entry for the partition whose column it is drawn in. */
  part: MessagePartView | null;
  glyph: Glyph;
  /** The text on each record that it carries. `recordState` styles the records as below or above the high watermark. */
  recordLabels: string[];
  recordState: RecordState;
  cell: { width: number; height: number; fontSize: number };
  /** Its records must stay left of this coordinate. */
  maxX: number;
  epochColor: number;
  label: string;
  /** Whether its route is drawn as a dotted line, because it does not follow an arrow. */
  hasTrail: boolean;
}

const MAX_RECORD_LABELS = 3;
/** Records for a consumer are drawn smaller, to tell them from replication. */
const CONSUMER_RECORD_SCALE = 0.7;
/** In em: the height of held records, which are small so that they are not taken for part of a log. */
const CHIP_HEIGHT = 1.5;

const isOfClient = ({ kind }: MessageView) => /^(produce|consumer-fetch)/.test(kind);

export function messagePosition(message: MessageScene, { time, reducedMotion }: Frame) {
  const position = positionAt(message, time, reducedMotion);
  const widthRightOfCentre = Math.max(0, message.recordLabels.length - 0.5) * message.cell.width;
  return { ...position, x: Math.min(position.x, message.maxX - widthRightOfCentre) };
}

/**
 * The arrowheads of dotted routes, which show who refuses whom. That is plain for a client, whose text a head would
 * cross.
 */
export function trailHeads(messages: readonly MessageScene[], em: number) {
  const refusals = messages.filter(({ hasTrail, glyph, view }) => hasTrail && glyph === 'error' && !isOfClient(view));
  const starts = refusals.map(({ route }) => pointAlong(trimRoute(route, em, 0), 0));
  return starts.map((start) => ({ ...start, angle: start.angle + 180 }));
}

/** The messages to draw. Idle ones are hidden unless the user asks for them, except for followers' fetches. */
export function messageScenes(scene: BaseScene, arrows: readonly ArrowScene[]): MessageScene[] {
  const { board, idleMessages } = scene.frame;
  const messages = board.messages.flatMap((message) => {
    if (message.kind.startsWith('fetch')) return fetchMessages(scene, message, arrows);
    if (!isOfClient(message)) return controlMessage(scene, message);
    const isRoutine = message.idle || message.kind === 'consumer-fetch';
    return isRoutine && !idleMessages ? [] : message.parts.flatMap((part) => clientMessage(scene, message, part));
  });
  return dedupeLabels(messages);
}

/**
 * Of several messages with the same label, one keeps it: the latest refusal of a producer, or else the one with the
 * most records. The others have none, or just "refused" in place of an error. Held messages keep one label for each
 * connection.
 */
export function dedupeLabels(messages: readonly MessageScene[]): MessageScene[] {
  const keyOf = ({ label, view }: MessageScene) => (view.held ? `${label}|${view.from}|${view.to}` : label);
  const refusals = messages.filter(({ view }) => isProduceRefusal(view)).sort((a, b) => b.view.sentAt - a.view.sentAt);
  const mostRecordsFirst = messages.toSorted((a, b) => b.recordLabels.length - a.recordLabels.length);
  const ranked = [...refusals, ...mostRecordsFirst];
  return messages.map((message) => {
    const keepsLabel = ranked.find((other) => keyOf(other) === keyOf(message)) === message;
    return keepsLabel ? message : { ...message, label: message.glyph === 'error' ? text.refused : '' };
  });
}

/** A follower's fetch or its response, drawn once on the arrow of each partition that it covers. */
function fetchMessages(scene: BaseScene, message: MessageView, allArrows: readonly ArrowScene[]): MessageScene[] {
  const { requester, responder } = endpointsOf(message);
  const { em } = scene.layout;
  const isAnswer = isResponse(message);
  const arrows = allArrows.filter(
    ({ follower, leader, phase }) =>
      follower.broker.node === requester && leader.broker.node === responder && phase !== 'resting',
  );
  const onArrows = arrows.flatMap(({ follower, leader, route, recordRoute, linkFault, labelRect }): MessageScene[] => {
    // A message held on a cut connection is hidden, because it would look as if it were getting through.
    if (linkFault === 'cut' && message.held && !scene.frame.idleMessages) return [];
    const part = message.parts.find(({ partition }) => partition === follower.partition.name) ?? null;
    const drawn = { ...messageScene(scene, message, part, leader, trimRoute(route, em, 1.5 * em)), hasTrail: false };
    if (isAnswer && (message.idle || part === null)) drawn.glyph = 'hollowDot';
    // A held message waits next to the symbol of the fault, in the row of its follower.
    // Its records wait beyond the first corner of a detour, out of line with the log.
    const toCorner = Math.max(...route.points.map(({ x }) => x)) - right(labelRect);
    const gap = Math.max(2.6 * em, drawn.recordLabels.length > 0 ? toCorner + 1.5 * em : 0);
    if (message.held) return [{ ...drawn, route: trimRoute(route, gap, 0), restingProgress: isAnswer ? 1 : 0 }];
    // The engine adds a slow disk's delay to the response's travel time. The records spend that time at the follower.
    const isAtSlowDisk = follower.broker.slowDisk > 0 && !linkFault && !message.transfer;
    if (drawn.recordLabels.length > 0 && isAtSlowDisk) {
      const x = right(labelRect) + drawn.cell.width / 2 + em / 2;
      const y = middle(labelRect).y;
      const besideLog = [x, x + em].map((x) => ({ x, y }));
      return [{ ...drawn, route: roundedRoute(besideLog, 0), label: text.beingWritten }];
    }
    return [drawn.recordLabels.length > 0 ? { ...drawn, route: recordRoute } : drawn];
  });
  if (!isAnswer || message.idle) return onArrows;
  // A follower may have turned to another leader while the old one's answer is still on its way.
  const withoutArrow = message.parts.flatMap((part) => {
    const [from, to] = [requester, responder].map((node) => findPanel(scene.panels, node, part.partition));
    if (from === undefined || to === undefined || arrows.some(({ follower }) => follower === from)) return [];
    // On a wide stage a refusal or a held answer passes left of the logs, where it cannot be taken for the new
    // leader's.
    const x = (part.error || message.held) && scene.layout.shape === 'wide' ? to.rect.x - em : to.grid.detourX;
    const ends = [from, to].map((end) => ({ x, y: middle(cellRect(end, 0)).y }));
    return messageScene(scene, message, part, to, roundedRoute(ends, 0));
  });
  return [...withoutArrow, ...onArrows];
}

/** A produce or consumer fetch message, between its client and a cell of the partition's log. */
function clientMessage(scene: BaseScene, message: MessageView, part: MessagePartView): MessageScene[] {
  const { requester, responder } = endpointsOf(message);
  const { em, shape, body } = scene.layout;
  const target = findPanel(scene.panels, responder, part.partition);
  if (target === undefined) return [];
  const anchor = clientAnchor(scene, requester);
  const cornerRadius = 2.5 * em;
  const drawAlong = (route: Route) => {
    const drawn = messageScene(scene, message, part, target, route);
    return [message.held ? inQueue(scene, drawn) : drawn];
  };
  if (shape !== 'wide') {
    // The clients are below the brokers. The route follows the right side of the card, and arrives after the last cell.
    const x = Math.min(right(target.rect) - 1.2 * em, target.grid.detourX + 3 * em);
    return drawAlong(routeVia(anchor, x, middle(cellRect(target, target.replica.logEndOffset)), cornerRadius));
  }
  // The clients are beside the brokers. The route follows the top edge of the card.
  const offset = message.kind === 'consumer-fetch-answer' ? part.baseOffset : part.fetchOffset;
  const cell = middle(cellRect(target, offset ?? target.replica.logEndOffset));
  const corner = { x: anchor.x < cell.x ? body.x - 0.4 * em : anchor.x, y: target.rect.y - 0.4 * em };
  // Held records stay outside the panel, and a response starts outside the log, so that a still picture is not misread.
  // So do records for a follower, whose fetch arrow would seem to take them on to the leader.
  if (message.kind === 'produce' && (message.held || target.replica.role === 'follower'))
    return drawAlong(routeVia(anchor, corner.x, { x: target.rect.x, y: target.rect.y + 0.6 * em }, em));
  const corners = [anchor, { ...corner, y: anchor.y }, corner, { ...corner, x: cell.x }, cell];
  const gap = isResponse(message) ? target.grid.cellHeight * 0.9 : 0;
  return drawAlong(trimRoute(roundedRoute(corners, cornerRadius), 0, gap));
}

/** The held messages of a connection queue around the middle of their route with the oldest in front. */
function inQueue({ frame }: BaseScene, message: MessageScene): MessageScene {
  const { view, route, cell } = message;
  const queue = frame.board.messages.filter(({ held, from, to }) => held && from === view.from && to === view.to);
  const fromMiddle = ((queue.length - 1) / 2 - queue.indexOf(view)) * (cell.width + 1);
  return { ...message, restingProgress: 0.5 + fromMiddle / (route.lengths.at(-1) || 1) };
}

/** Messages about the cluster itself travel along the left edge of the brokers. */
function controlMessage(scene: BaseScene, message: MessageView): MessageScene[] {
  const { frame, clients, cards } = scene;
  const { em, body } = scene.layout;
  const { requester, responder } = endpointsOf(message);
  const { idle, kind, api } = message;
  const error = responseError(message);
  const isDrawn = (node: string) => cards.has(node) || clients.some((box) => box.node === node);
  const isOffStage = (node: string) => /^[bc]\d+$/.test(node) && !isDrawn(node);
  // A greeting says nothing, and neither does the plain answer to an operator's tool, which is not drawn.
  const isChatter = api === 'ApiVersions' || (kind === 'other-answer' && !isDrawn(requester) && error === null);
  const isRoutine = idle || isChatter || kind.startsWith('metadata') || (frame.isFreePlay && kind.startsWith('other'));
  if ((isRoutine && !frame.idleMessages) || isOffStage(requester) || isOffStage(responder)) return [];
  const anchorOf = (node: string) => {
    const card = cards.get(node);
    return card === undefined ? clientAnchor(scene, node) : { x: card.x + em, y: card.y + em };
  };
  const route = routeVia(anchorOf(requester), Math.max(0.3 * em, body.x - 0.5 * em), anchorOf(responder), em);
  const drawn = messageScene(scene, message, message.parts[0] ?? null, null, route);
  const label = idle ? '' : (error ?? apiLabel(api, isResponse(message)));
  if (error !== null) return [{ ...drawn, glyph: 'error', label }];
  return [{ ...drawn, label: label && message.held && isResponse(message) ? `${label} · ${boardWords.held}` : label }];
}

function heldLabel(message: MessageView): string {
  if (message.outdated) return text.oldAnswerHeld;
  if (isResponse(message)) return text.answerHeld;
  return message.kind === 'fetch' ? text.fetchHeld : boardWords.held;
}

/**
 * A message on a given route. `target` is the replica whose cell size its records take; null if it has no partition.
 */
export function messageScene(
  { frame, layout }: BaseScene,
  view: MessageView,
  part: MessagePartView | null,
  target: PanelScene | null,
  route: Route,
): MessageScene {
  const isForConsumer = view.kind === 'consumer-fetch-answer';
  const scale = isForConsumer && layout.shape === 'wide' ? CONSUMER_RECORD_SCALE : 1;
  const glyph = glyphOf(view, part);
  const count = glyph === 'records' ? (part?.records ?? 0) : 0;
  // A record has no offset before a leader has appended it.
  const baseOffset = view.kind === 'produce' ? null : (part?.baseOffset ?? null);
  const fitToCell = (name = '') => (target === null ? { name: '', fontSize: 0 } : cellName(name, target));
  const recordLabels = Array.from({ length: Math.min(count, MAX_RECORD_LABELS) }, (_, index) => {
    if (index === MAX_RECORD_LABELS - 1 && count > MAX_RECORD_LABELS) return `+${count - index}`;
    return fitToCell(part?.names?.[index]).name || (baseOffset === null ? '•' : String(baseOffset + index));
  });
  const [longest = ''] = recordLabels.toSorted((a, b) => b.length - a.length);
  const { cellWidth = 0, cellHeight = 0 } = target?.grid ?? {};
  const fontSize = Math.max(MIN_FONT_SIZE, fitToCell(longest).fontSize * scale);
  const cell = { width: cellWidth * (longest.length > 2 ? 1 : scale), height: cellHeight * scale, fontSize };
  const heldWidth = Math.max(CHIP_HEIGHT * layout.em, chipWidth(longest, MIN_FONT_SIZE));
  return {
    key: `${view.key}|${target?.partition.name}`,
    view,
    part,
    boardTime: frame.board.time,
    glyph,
    recordLabels,
    recordState: isForConsumer ? 'below' : 'above',
    cell: view.held ? { width: heldWidth, height: CHIP_HEIGHT * layout.em, fontSize: MIN_FONT_SIZE } : cell,
    epochColor: (target?.records.find(({ offset }) => offset === baseOffset) ?? target)?.epochColor ?? 0,
    maxX: target !== null && view.kind === 'fetch-answer' ? right(target.rect) : layout.width,
    label: part?.error ?? (view.held ? heldLabel(view) : ''),
    hasTrail: true,
    route,
  };
}
