// Lays out the countdown rings: parked requests, a silent broker's session timeout, and a lagging follower's time left in the ISR.
// A request is parked while a broker holds it for a later answer. `owner` is the replica's panel in which a ring is drawn.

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

export function waitsOf(scene: BaseScene): WaitScene[] {
  return scene.panels.flatMap((panel) => [...parkedAt(scene, panel), ...timerAt(scene, panel)]);
}

function fitsInPanel(words: string, x: number, { panel }: PanelScene, em: number): boolean {
  return x + textWidth(words, smallText(em)) + em < right(panel);
}

/**
 * Parked fetches are concentric rings in the cell of the next record. A parked produce request is a ring at the corner of its
 * last record.
 */
function parkedAt({ frame: { board }, layout: { em, shape } }: BaseScene, owner: PanelScene): WaitScene[] {
  const requests = board.parked.flatMap((parked) => {
    const part = parked.parts.find(({ partition }) => partition === owner.partition.name);
    return part !== undefined && parked.broker === owner.broker.id && parked.kind !== 'consumer-fetch'
      ? { parked, part }
      : [];
  });
  const fetches = requests.filter(({ parked }) => parked.kind === 'fetch');
  // The label is omitted if a timer, an arrow to a newer leader or a client's message may need the space right of the rings.
  const hasRoomForLabel =
    owner.replica.standing === 'leads' &&
    !showsSessionTimer(board, owner.broker) &&
    (shape === 'wide' ||
      !board.messages.some(({ kind, idle }) => !idle && /^(produce|consumer-fetch-answer)/.test(kind)));
  return requests.map((one): WaitScene => {
    const { key, since, until, from, kind } = one.parked;
    const { offset } = one.part;
    const cell = cellRect(owner, offset);
    const what = boardText.waitsFor(kind, offset);
    const wait = {
      key: `${key}|${owner.partition.name}`,
      entity: { kind: 'parked', key } as const,
      since,
      until,
      description: `${boardText.parkedSaid(nodeName(from), owner.broker.id, what)}, ${boardText.endsIn(until - board.time)}`,
    };
    // Anywhere but at the end of the log, the label would cover records.
    const isAtLogEnd = fetches.length === 0 && owner.grid.x(owner.replica.logEndOffset) === cell.x;
    if (kind === 'produce')
      return {
        ...wait,
        kind,
        x: cell.x - 0.3 * em,
        // In a small cell the ring would cover the record's name.
        y: cell.y + (shape === 'narrow' && owner.grid.top > 2.6 * em ? 0 : 0.2 * em),
        radius: 0.4 * em,
        label:
          isAtLogEnd && owner.grid.top > 2.6 * em && fitsInPanel(text.ackWaits, cell.x, owner, em) ? text.ackWaits : '',
      };
    const index = fetches.indexOf(one);
    const words = text.fetchesWait(fetches.length);
    const radius = cell.height * (0.34 - (0.26 * index) / Math.max(2, fetches.length));
    return {
      ...wait,
      kind: 'fetch',
      ...middle(cell),
      radius,
      label: index === 0 && hasRoomForLabel && fitsInPanel(words, right(cell), owner, em) ? words : '',
    };
  });
}

/** The session of a silent broker, or else the time that a late follower has left in the ISR. */
function timerAt({ frame: { board }, layout: { em }, panels }: BaseScene, owner: PanelScene): WaitScene[] {
  const { broker, replica, grid, partition } = owner;
  const isSession = showsSessionTimer(board, broker);
  const [since, until] = isSession ? [broker.lastHeartbeat, broker.sessionEnds] : [replica.caughtUpAt, replica.lagEnds];
  const isShown = isSession ? panels.find((panel) => panel.broker === broker) === owner : showsLagTimer(board, replica);
  if (!isShown || since === null || until === null) return [];
  const words = isSession ? text.session : text.lagTime;
  const cell = cellRect(owner, replica.logEndOffset);
  const x = (replica.role === 'offline' ? cell.x + owner.cut.length * cell.width : grid.lane) + 1.7 * em;
  const isLabelled = fitsInPanel(`${words} 00 s`, x + em, owner, em);
  // The timer's first choice is after the log. The second is after the role, left of the follower's arrow.
  const afterRoleX =
    owner.panel.x + owner.indent + textWidth(owner.role + owner.marks, smallText(em), { bold: true }) + 2 * em;
  const isAfterRole = !isLabelled && afterRoleX + textWidth(`${words} 00 s`, smallText(em)) + em < cell.x;
  const fitsAfterLog = !isAfterRole && fitsInPanel('00 s', x + em, owner, em);
  // The last choice is a corner left of where arrows pass (`grid.lane`): the upper one, or the lower one if the role is in the way.
  const top = owner.panel.y + em;
  const cornerX =
    (replica.role === 'follower' && grid.lane > afterRoleX + 3.4 * em ? grid.lane : right(owner.panel)) - 3.8 * em;
  const corner = { x: cornerX, y: cornerX > afterRoleX + 0.4 * em ? top : bottom(owner.panel) - em };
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
      label: isLabelled || isAfterRole ? words : '',
      description: `${boardText.broker(broker.id)}: ${words} ${text.seconds(until - board.time)}`,
    },
  ];
}
