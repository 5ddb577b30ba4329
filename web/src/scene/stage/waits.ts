// Lays out the waits, each of which is drawn as a countdown ring. A wait is a parked request (one that a broker holds
// in Kafka's purgatory for a later answer) or a timer: a silent broker's session, or a lagging follower's time left in
// the ISR. A panel is the box of one replica's log, and a cell the box of one record. `em` is the font size in px.

import type { Entity } from '../../model/subjects/entity';
import { boardWords } from '../../text/labels/board';
import { stageWords as text } from '../../text/labels/stage';
import { nodeName } from '../../text/phrases';
import { bottom, middle, overlaps, type Point, type Rect, right } from '../geometry';
import { lagCountdown, sessionCountdown } from '../timer';
import { type BaseScene, cellRect } from './base_scene';
import { labelWidth } from './layout';
import type { PanelScene } from './replica';
import { detailsText, SAFETY_FACTOR } from './role';

type Countdown = 'session' | 'lagTime' | 'seconds';

/** A ring that empties between the times `since` and `until`. */
export interface WaitScene extends Point {
  key: string;
  kind: 'fetch' | 'produce' | 'timer';
  entity: Entity;
  radius: number;
  since: number;
  until: number;
  /** For a timer, its widest label. */
  label: string;
  /** The message that labels a timer with the seconds that are left. */
  countdown?: Countdown;
  description: string;
}

/** With more than this many em above the cells, a produce ring may get a label. On a narrow stage it also moves up. */
const MIN_SPACE_ABOVE_CELLS = 2.6;
/** As a fraction of a cell's height: the outermost fetch ring's radius. */
const OUTER_FETCH_RADIUS = 0.34;
/** As a fraction of a cell's height: the range over which the inner rings shrink. */
const FETCH_RADIUS_RANGE = 0.26;
/** In em: how far a timer in a corner is from the edge to its right. */
const CORNER_INSET = 3.8;
/** In em: the gap that a timer in a corner needs between role and arrows. */
const MIN_GAP_BEFORE_ARROWS = 3.4;
const WIDEST_SECONDS = { seconds: '00' };

export const waitsOf = (scene: BaseScene, arrowBoxes: readonly Rect[]): WaitScene[] =>
  scene.panels.flatMap((panel) => [...parkedRingsIn(scene, panel, arrowBoxes), ...timerRingIn(scene, panel)]);

/** A timer's label ends with the seconds that are left at this time. */
export function waitLabel(wait: Pick<WaitScene, 'countdown' | 'label' | 'until'>, time: number): string {
  const { countdown, label, until } = wait;
  if (countdown === undefined) return label;
  if (countdown === 'lagTime' && time >= until) return text.lagTimeOver;
  return text[countdown]({ seconds: Math.max(0, Math.ceil((until - time) / 1e6)) });
}

/** The box around each timer's ring and label. */
export const timerBoxes = (waits: readonly WaitScene[], em: number): Rect[] =>
  waits.flatMap(({ kind, x, y, radius, label }) => {
    const width = 2 * radius + em + labelWidth(label, em);
    return kind === 'timer' ? { x: x - radius, y: y - radius, width, height: 2 * radius } : [];
  });

const fitsAt = (label: string, x: number, { rect, em }: PanelScene) => x + labelWidth(label, em) + em < right(rect);

/**
 * Followers' fetches are concentric rings in the cell of the next record. A produce request is a ring on its last
 * record.
 */
function parkedRingsIn({ frame, layout }: BaseScene, panel: PanelScene, arrowBoxes: readonly Rect[]): WaitScene[] {
  const { board } = frame;
  const { em, shape } = layout;
  const { partition, broker, replica, grid } = panel;
  const requests = board.parked.flatMap((parked) => {
    const part = parked.parts.find((part) => part.partition === partition.name);
    const isDrawn = parked.kind !== 'consumer-fetch' && !part?.abandoned;
    return part && parked.broker === broker.id && isDrawn ? { ...parked, ...part } : [];
  });
  const fetches = requests.filter(({ kind }) => kind === 'fetch');
  const hasSpaceAbove = grid.cellsTop > MIN_SPACE_ABOVE_CELLS * em;
  // The space right of the fetch rings may be needed by an arrow to a newer leader, a timer, or a message from a client
  // below.
  const activeKinds = board.messages.filter(({ idle }) => !idle).map(({ kind }) => kind);
  const hasClientMessage = activeKinds.some((kind) => /^(produce|consumer-fetch-answer)/.test(kind));
  const isRightFree =
    replica.standing === 'leads' && !sessionCountdown(board, broker) && (shape === 'wide' || !hasClientMessage);
  return requests.map((request): WaitScene => {
    const { key, since, until, from, kind, offset } = request;
    const cell = cellRect(panel, offset);
    const parkedText = boardWords.parkedDescription({
      from: nodeName(from),
      broker: broker.id,
      what: boardWords.parkedRequest({ kind, offset }),
    });
    const description = `${parkedText}, ${boardWords.timeLeft({ micros: until - board.time })}`;
    const entity = { kind: 'parked', key } as const;
    const wait = { key: `${key}|${partition.name}`, entity, since, until, description };
    if (kind === 'produce') {
      // Only a lone ring at the end of the log gets a label. Anywhere else the label would cover records or fetch
      // rings.
      const isAloneAtLogEnd = fetches.length === 0 && grid.xOf(replica.logEndOffset) === cell.x;
      const labelBox = { x: cell.x + 0.3 * em, y: cell.y - em, width: labelWidth(text.ackWaits, em), height: em };
      const isFree = fitsAt(text.ackWaits, cell.x, panel) && !arrowBoxes.some((box) => overlaps(box, labelBox));
      const label = isAloneAtLogEnd && hasSpaceAbove && isFree ? text.ackWaits : '';
      // The cells of a narrow stage are small, so the ring moves up to keep the record's name visible.
      const y = cell.y + (shape === 'narrow' && hasSpaceAbove ? 0 : 0.2 * em);
      return { ...wait, kind, x: cell.x - 0.3 * em, y, radius: 0.4 * em, label };
    }
    const index = fetches.indexOf(request);
    const label = text.fetchesWait({ count: fetches.length });
    const radius = cell.height * (OUTER_FETCH_RADIUS - (FETCH_RADIUS_RANGE * index) / Math.max(2, fetches.length));
    const hasLabel = index === 0 && isRightFree && fitsAt(label, right(cell), panel);
    return { ...wait, kind: 'fetch', ...middle(cell), radius, label: hasLabel ? label : '' };
  });
}

/**
 * At most one ring: a silent broker's session timeout (in its first panel only), or else a late follower's time left in
 * the ISR.
 */
function timerRingIn({ frame: { board }, panels }: BaseScene, panel: PanelScene): WaitScene[] {
  const { broker, replica, partition } = panel;
  const session = sessionCountdown(board, broker);
  const times = session ?? lagCountdown(board, replica);
  if (times === null || (session && panels.find((peer) => peer.broker === broker) !== panel)) return [];
  const countdown = session ? 'session' : 'lagTime';
  const entity = { kind: 'replica', partition: partition.name, broker: broker.id } as const;
  const timeLeft = waitLabel({ countdown, label: '', ...times }, board.time);
  const description = `${boardWords.broker({ id: broker.id })}: ${timeLeft}`;
  const key = `timer|${broker.node}|${partition.name}`;
  return [{ key, kind: 'timer', entity, description, ...times, ...placeTimer(panel, countdown) }];
}

/** Tries the places for a timer in turn: with its label after the log or after the role, then without it. */
function placeTimer(
  panel: PanelScene,
  countdown: Countdown,
): Pick<WaitScene, 'x' | 'y' | 'radius' | 'label' | 'countdown'> {
  const { replica, grid, rect, em } = panel;
  const cell = cellRect(panel, replica.logEndOffset);
  const withWords = { countdown, label: text[countdown](WIDEST_SECONDS) };
  const bare = { countdown: 'seconds', label: text.seconds(WIDEST_SECONDS) } as const;
  // The timer follows an offline replica's truncated records, or else `detourX`, where the arrows pass.
  const logEndX = replica.role === 'offline' ? cell.x + panel.truncatedRecords.length * cell.width : grid.detourX;
  const afterLog = { x: logEndX + 1.7 * em, y: middle(cell).y, radius: Math.min(em, cell.height * 0.4) };
  if (fitsAt(withWords.label, afterLog.x + em, panel)) return { ...afterLog, ...withWords };
  const roleWidth = labelWidth(panel.role + detailsText(panel.roleDetails), em) * SAFETY_FACTOR.role;
  const afterRole = { x: rect.x + roleWidth + 2 * em, y: rect.y + em, radius: 0.5 * em };
  if (afterRole.x + labelWidth(withWords.label, em) + em < cell.x) return { ...afterRole, ...withWords };
  if (fitsAt(bare.label, afterLog.x + em, panel)) return { ...afterLog, ...bare };
  // The last choice is a corner left of where arrows pass: the upper one, or the lower one if the role is in the way.
  const fitsBeforeArrows = replica.role === 'follower' && grid.detourX > afterRole.x + MIN_GAP_BEFORE_ARROWS * em;
  const x = (fitsBeforeArrows ? grid.detourX : right(rect)) - CORNER_INSET * em;
  return { ...afterRole, x, y: x > afterRole.x + 0.4 * em ? afterRole.y : bottom(rect) - em, ...bare };
}
