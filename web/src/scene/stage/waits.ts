// Lays out the countdown rings: parked requests, a silent broker's session timeout, and a lagging follower's time left in the ISR.
// A request is parked while a broker holds it for a later answer. A panel is the box that shows one replica and its log.

import type { Entity } from '../../model/entity';
import { boardText } from '../../text/board';
import { nodeName } from '../../text/quantity';
import { stageText as text } from '../../text/stage';
import { bottom, middle, type Point, right } from '../geometry';
import { textWidth } from '../text_width';
import { showsLagTimer, showsSessionTimer } from '../timer';
import { type BaseScene, cellRect } from './base_scene';
import { smallText } from './layout';
import type { PanelScene } from './replica';

/** A ring that empties between the times `since` and `until`. */
export interface WaitScene extends Point {
  key: string;
  kind: 'fetch' | 'produce' | 'timer';
  entity: Entity;
  radius: number;
  since: number;
  until: number;
  /** For a timer, the remaining seconds are appended when it is drawn. */
  label: string;
  description: string;
}

/** In em: the space above a panel's cells beyond which a produce ring gets a label, or on a narrow stage moves up. */
const ROOMY_TOP_EM = 2.6;
/** As fractions of a cell's height: the outermost fetch ring's radius, and the range over which the inner rings shrink. */
const [OUTER_FETCH_RADIUS, FETCH_RADIUS_RANGE] = [0.34, 0.26];
/** In em: how far a timer in a corner is from the edge to its right, and the least gap between it and `afterRoleX`. */
const [CORNER_INSET_EM, ROLE_GAP_EM] = [3.8, 0.4];
/** In em: how far right of `afterRoleX` the arrows must pass for a corner timer to be put left of them. */
const MIN_ROOM_BEFORE_ARROWS_EM = 3.4;

export function waitsOf(scene: BaseScene): WaitScene[] {
  return scene.panels.flatMap((panel) => [...parkedRingsIn(scene, panel), ...timerRingIn(scene, panel)]);
}

function fitsInPanel(label: string, x: number, { panel }: PanelScene, em: number): boolean {
  return x + textWidth(label, smallText(em)) + em < right(panel);
}

/**
 * Parked fetches are concentric rings in the cell of the next record. A parked produce request is a ring at the corner of its
 * last record.
 */
function parkedRingsIn({ frame: { board }, layout: { em, shape } }: BaseScene, panelScene: PanelScene): WaitScene[] {
  // Only the waits of replication get a ring: a follower's fetch and a produce request, but not a consumer's fetch.
  const requests = board.parked.flatMap((parked) => {
    const part = parked.parts.find(({ partition }) => partition === panelScene.partition.name);
    return part !== undefined && parked.broker === panelScene.broker.id && parked.kind !== 'consumer-fetch'
      ? { parked, part }
      : [];
  });
  const fetches = requests.filter(({ parked }) => parked.kind === 'fetch');
  const isCurrentLeader = panelScene.replica.standing === 'leads';
  const hasRoomyTop = panelScene.grid.top > ROOMY_TOP_EM * em;
  // The fetches' label is omitted if a timer, an arrow to a newer leader or a client's message may need the space right of the rings.
  const hasRoomForLabel =
    isCurrentLeader &&
    !showsSessionTimer(board, panelScene.broker) &&
    (shape === 'wide' ||
      !board.messages.some(({ kind, idle }) => !idle && /^(produce|consumer-fetch-answer)/.test(kind)));
  return requests.map((request): WaitScene => {
    const { key, since, until, from, kind } = request.parked;
    const { offset } = request.part;
    const cell = cellRect(panelScene, offset);
    const awaitedText = boardText.waitsFor(kind, offset);
    const parkedText = boardText.parkedSaid(nodeName(from), panelScene.broker.id, awaitedText);
    const wait = {
      key: `${key}|${panelScene.partition.name}`,
      entity: { kind: 'parked', key } as const,
      since,
      until,
      description: `${parkedText}, ${boardText.endsIn(until - board.time)}`,
    };
    // A produce ring's label would cover records anywhere but at the end of the log, and fetch rings if there are any.
    const isAloneAtLogEnd = fetches.length === 0 && panelScene.grid.x(panelScene.replica.logEndOffset) === cell.x;
    if (kind === 'produce')
      return {
        ...wait,
        kind,
        x: cell.x - 0.3 * em,
        // In a small cell the ring would cover the record's name.
        y: cell.y + (shape === 'narrow' && hasRoomyTop ? 0 : 0.2 * em),
        radius: 0.4 * em,
        label:
          isAloneAtLogEnd && hasRoomyTop && fitsInPanel(text.ackWaits, cell.x, panelScene, em) ? text.ackWaits : '',
      };
    const index = fetches.indexOf(request);
    const fetchLabel = text.fetchesWait(fetches.length);
    const radius = cell.height * (OUTER_FETCH_RADIUS - (FETCH_RADIUS_RANGE * index) / Math.max(2, fetches.length));
    return {
      ...wait,
      kind: 'fetch',
      ...middle(cell),
      radius,
      label: index === 0 && hasRoomForLabel && fitsInPanel(fetchLabel, right(cell), panelScene, em) ? fetchLabel : '',
    };
  });
}

/** At most one ring: a silent broker's session timeout (in its first panel only), or else a late follower's time left in the ISR. */
function timerRingIn({ frame: { board }, layout: { em }, panels }: BaseScene, panelScene: PanelScene): WaitScene[] {
  const { broker, replica, grid, partition } = panelScene;
  const isSession = showsSessionTimer(board, broker);
  const [since, until] = isSession ? [broker.lastHeartbeat, broker.sessionEnds] : [replica.caughtUpAt, replica.lagEnds];
  const isShown = isSession
    ? panels.find((panel) => panel.broker === broker) === panelScene
    : showsLagTimer(board, replica);
  if (!isShown || since === null || until === null) return [];
  const timerLabel = isSession ? text.session : text.lagTime;
  const cell = cellRect(panelScene, replica.logEndOffset);
  const { cut: truncatedRecords, marks: textAfterRole } = panelScene;
  // Right of every log and label, where arrows pass this row.
  const arrowsX = grid.lane;
  const x = (replica.role === 'offline' ? cell.x + truncatedRecords.length * cell.width : arrowsX) + 1.7 * em;
  const labelFitsAfterLog = fitsInPanel(`${timerLabel} 00 s`, x + em, panelScene, em);
  // The timer's first choice is after the log. The second is after the role, left of the follower's arrow.
  const afterRoleX =
    panelScene.panel.x +
    panelScene.indent +
    textWidth(panelScene.role + textAfterRole, smallText(em), { bold: true }) +
    2 * em;
  const isAfterRole = !labelFitsAfterLog && afterRoleX + textWidth(`${timerLabel} 00 s`, smallText(em)) + em < cell.x;
  const fitsAfterLog = !isAfterRole && fitsInPanel('00 s', x + em, panelScene, em);
  // The last choice is a corner left of where arrows pass: the upper one, or the lower one if the role is in the way.
  const top = panelScene.panel.y + em;
  const cornerX =
    (replica.role === 'follower' && arrowsX > afterRoleX + MIN_ROOM_BEFORE_ARROWS_EM * em
      ? arrowsX
      : right(panelScene.panel)) -
    CORNER_INSET_EM * em;
  const corner = { x: cornerX, y: cornerX > afterRoleX + ROLE_GAP_EM * em ? top : bottom(panelScene.panel) - em };
  return [
    {
      key: `timer|${broker.node}|${partition.name}`,
      kind: 'timer',
      entity: { kind: 'replica', partition: partition.name, broker: broker.id },
      ...(fitsAfterLog
        ? { x, y: middle(cell).y, radius: Math.min(em, cell.height * 0.4) }
        : { ...(isAfterRole ? { x: afterRoleX, y: top } : corner), radius: 0.5 * em }),
      since,
      until,
      label: labelFitsAfterLog || isAfterRole ? timerLabel : '',
      description: `${boardText.broker(broker.id)}: ${timerLabel} ${text.seconds(until - board.time)}`,
    },
  ];
}
