// What waits on the stage: parked requests, and the time that a silent or late broker has left.

import type { Thing } from '../../model/thing';
import { boardText } from '../../text/board';
import { nodeName } from '../../text/quantity';
import { stageText as text } from '../../text/stage';
import { bottom, middle, type Point, right } from '../geometry';
import { lengthOf } from '../length';
import { lagRuns, sessionRuns } from '../timer';
import { smallText } from './layout';
import type { PanelScene } from './replica';
import { cellOf, type Setting } from './setting';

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

export function waitsOf(setting: Setting): WaitScene[] {
  return setting.panels.flatMap((panel) => [...parkedAt(setting, panel), ...timerAt(setting, panel)]);
}

function fitting(words: string, x: number, { panel }: PanelScene, em: number): boolean {
  return x + lengthOf(words, smallText(em)) + em < right(panel);
}

/** Fetches wait as rings where the next record will be; a produce request waits at the corner of its last record. */
function parkedAt({ frame: { board }, layout: { em, shape } }: Setting, at: PanelScene): WaitScene[] {
  const here = board.parked.flatMap((parked) => {
    const part = parked.parts.find(({ partition }) => partition === at.partition.name);
    return part !== undefined && parked.broker === at.broker.id && parked.kind !== 'consumer-fetch'
      ? { parked, part }
      : [];
  });
  const fetches = here.filter(({ parked }) => parked.kind === 'fetch');
  // Right of the rings there may be a timer, arrows to a newer leader, or the way of a message for a client below.
  const isLineFree =
    at.replica.standing === 'leads' &&
    !sessionRuns(board, at.broker) &&
    (shape === 'wide' ||
      !board.messages.some(({ kind, idle }) => !idle && /^(produce|consumer-fetch-answer)/.test(kind)));
  return here.map((one): WaitScene => {
    const { key, since, until, from, kind } = one.parked;
    const { offset } = one.part;
    const cell = cellOf(at, offset);
    const what = boardText.waitsFor(kind, offset);
    const wait = {
      key: `${key}|${at.partition.name}`,
      thing: { kind: 'parked', key } as const,
      since,
      until,
      said: boardText.parkedSaid(nodeName(from), at.broker.id, what),
    };
    // Further left its words would lie over records.
    const isLast = fetches.length === 0 && at.grid.x(at.replica.logEndOffset) === cell.x;
    if (kind === 'produce')
      return {
        ...wait,
        kind,
        x: cell.x - 0.3 * em,
        y: cell.y + 0.2 * em,
        radius: 0.4 * em,
        label: isLast && at.grid.top > 2.6 * em && fitting(text.ackWaits, cell.x, at, em) ? text.ackWaits : '',
      };
    const index = fetches.indexOf(one);
    const words = text.fetchesWait(fetches.length);
    const radius = cell.height * (0.34 - (0.26 * index) / Math.max(2, fetches.length));
    return {
      ...wait,
      kind: 'fetch',
      ...middle(cell),
      radius,
      label: index === 0 && isLineFree && fitting(words, right(cell), at, em) ? words : '',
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
  const x = (replica.role === 'offline' ? cell.x + at.cut.length * cell.width : grid.lane) + 1.7 * em;
  const isLabelled = fitting(`${words} 00 s`, x + em, at, em);
  // Its words may still fit after the role, left of the follower's arrow.
  const afterRole = at.panel.x + at.indent + lengthOf(at.role + at.marks, smallText(em), { bold: true }) + 2 * em;
  const isAfterRole = !isLabelled && afterRole + lengthOf(`${words} 00 s`, smallText(em)) + em < cell.x;
  const hasRoom = !isAfterRole && fitting('00 s', x + em, at, em);
  // Otherwise it goes left of the arrows' lane, into the upper corner or, if the role reaches there, into the lower one.
  const top = at.panel.y + em;
  const cornerX =
    (replica.role === 'follower' && grid.lane > afterRole + 3.4 * em ? grid.lane : right(at.panel)) - 3.8 * em;
  const corner = { x: cornerX, y: cornerX > afterRole + 0.4 * em ? top : bottom(at.panel) - em };
  return [
    {
      key: `timer|${broker.node}|${partition.name}`,
      kind: 'timer',
      thing: { kind: 'replica', partition: partition.name, broker: broker.id },
      ...(hasRoom
        ? { x, y: middle(cell).y, radius: Math.min(em, cell.height * 0.4) }
        : { ...(isAfterRole ? { x: afterRole, y: top } : corner), radius: 0.5 * em }),
      since,
      until,
      label: isLabelled || isAfterRole ? words : '',
      said: `${boardText.broker(broker.id)}: ${words} ${text.seconds(until - board.time)}`,
    },
  ];
}
