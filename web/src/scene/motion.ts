// Tokens for messages in flight. They are a pure function of the frame's time, so seeking is exact.

import type { Board, MessageKind, MessagePartView, MessageView } from '../engine/view';
import { sameThing } from '../model/thing';
import { boardText as text } from '../text/board';
import { epochTones } from '../tokens/tokens';
import { type DockScene, dockHalf, dockLabel, docksOf, timersOf } from './dock';
import type { Frame } from './frame';
import type { Geometry, Layout, Point } from './geometry';
import { beside, dockSide, type Labelled, type LabelPlace, placeLabels, sideOf } from './label';
import {
  drawnRecords,
  type Ends,
  endsOf,
  type Flight,
  type Glyph,
  glyphOf,
  isAnswer,
  messageLabel,
  messageSaid,
  spot,
} from './message';
import { type Route, route } from './route';
import { drawnRows, routeOf } from './wire';

/** One token. A message that serves several partitions has one in each of their rows, all of the same message. */
export interface TokenScene extends Flight {
  /** Of the token: `message key|partition`. */
  key: string;
  message: string;
  glyph: Glyph;
  /** Record cells it carries; at most `drawnRecords` of them are drawn. */
  records: number;
  tone: number;
  label: string;
  labelShown: boolean;
  place: LabelPlace;
  selected: boolean;

  idle: boolean;
  said: string;
  ends: Ends;
}

export interface MotionScene {
  tokens: TokenScene[];
  docks: DockScene[];
  busy: Ends[];
}

/** More labels than this at once cannot be read. */
const labelled = 12;

export function motionScene(frame: Frame, geometry: Geometry): MotionScene {
  const { board, selected } = frame;
  const ways = new Map<string, Route | null>();
  const rows = new Set(drawnRows(board, geometry).map(({ name }) => name));
  const wayOf = (ends: Ends): Route | null => {
    // On a large board, nearly all messages belong to closed rows.
    if (ends.partition !== null && !rows.has(ends.partition)) return null;
    const key = `${ends.partition}|${ends.asker}|${ends.hub}`;
    const known = ways.get(key);
    if (known !== undefined) return known;
    const way = routeOf(board, geometry, ends);
    ways.set(key, way);
    return way;
  };
  const shown = board.messages.filter(
    (message) => frame.idleMessages || !message.idle || isSelected(frame, message.key),
  );
  const tokens = shown.flatMap((message) => tokensOf(board, message, wayOf, geometry.layout));
  for (const token of tokens) {
    token.selected = isSelected(frame, token.message);
    token.place = beside(sideOf(board, geometry, token.ends, token.way), halfOf(token));
    token.labelShown = token.selected || (frame.labels && !token.idle && tokens.length <= labelled);
  }
  const docks = board.parked.flatMap((parked) => docksOf(board, parked, wayOf, geometry.layout));
  for (const dock of docks) {
    dock.selected = sameThing(selected, dock.thing);
    dock.place = beside(dockSide(board, geometry, dock.ends, dock.way), dockHalf);
    dock.labelShown =
      dock.selected || (frame.labels && docks.length <= labelled && inFocus(frame, dock.ends.partition));
  }
  setLabels(frame, geometry, tokens, docks);
  return {
    tokens,
    docks: [...docks, ...timersOf(board, geometry)],
    busy: [...tokens.map(({ ends }) => ends), ...docks.map(({ ends }) => ends)],
  };
}

/** How many times, from now to the last arrival, are sampled for overlapping labels. */
const looks = 5;

/** Labels messages in flight first; parked requests stay long enough to be read later. */
function setLabels(
  { board, time, reducedMotion }: Frame,
  geometry: Geometry,
  tokens: readonly TokenScene[],
  docks: readonly (DockScene & { ends: Ends; way: Route })[],
): void {
  const last = Math.max(time, ...tokens.map(({ deliverAt }) => deliverAt ?? time));
  const moments = Array.from({ length: looks }, (_, index) => time + ((last - time) * index) / (looks - 1));
  const moving = tokens.map((token): [TokenScene, Labelled] => [
    token,
    {
      label: token.label,
      labelShown: token.labelShown,
      place: token.place,
      half: halfOf(token),
      side: sideOf(board, geometry, token.ends, token.way),
      spots: moments.map((moment) =>
        token.deliverAt !== null && moment > token.deliverAt ? null : spot(token, moment, reducedMotion),
      ),
    },
  ]);
  const waiting = docks.map((dock): [DockScene, Labelled] => [
    dock,
    {
      label: dockLabel(dock, time),
      labelShown: dock.labelShown,
      place: dock.place,
      half: dockHalf,
      side: dockSide(board, geometry, dock.ends, dock.way),
      spots: moments.map((): Point => dock),
    },
  ]);
  const all: [{ place: LabelPlace }, Labelled][] = [...moving, ...waiting];
  const taken = [...[...geometry.replicas.values()].map(({ panel }) => panel), ...geometry.nodes.values()];
  placeLabels(
    all.map(([, item]) => item),
    taken,
    geometry,
  );
  for (const [scene, { place }] of all) scene.place = place;
}

/** Half a token's width in px, at a font size of 13 px. */
export const halfOf = ({ glyph, records }: TokenScene): number =>
  glyph === 'records' ? Math.max(1, Math.min(records, drawnRecords)) * 5 - 1 : 7;

/** If the caption focuses on partitions, only their parked requests are labelled. */
function inFocus({ board, focus }: Frame, partition: string | null): boolean {
  const rows = board.partitions.filter(({ name }) => focus.includes(name));
  return rows.length === 0 || rows.some(({ name }) => name === partition);
}

const isSelected = ({ selected }: Frame, key: string): boolean => selected?.kind === 'message' && selected.key === key;

function tokensOf(
  board: Board,
  message: MessageView,
  wayOf: (ends: Ends) => Route | null,
  layout: Layout,
): TokenScene[] {
  const { hub, asker } = endsOf(message);
  const inRows = message.parts.flatMap((part) => {
    const ends = { hub, asker, partition: part.partition };
    const way = wayOf(ends);
    return way ? [tokenOf(board, message, part, ends, way, layout)] : [];
  });
  if (inRows.length > 0 || (message.parts.length > 0 && carriesRecords(message.kind))) return inRows;
  const ends = { hub, asker, partition: null };
  const way = wayOf(ends);
  return way ? [tokenOf(board, message, message.parts[0] ?? null, ends, way, layout)] : [];
}

/** For a closed row, the tile shows the outcome instead. */
const carriesRecords = (kind: MessageKind): boolean => /^(produce|fetch|consumer-fetch)/.test(kind);

function tokenOf(
  board: Board,
  message: MessageView,
  part: MessagePartView | null,
  ends: Ends,
  way: Route,
  layout: Layout,
): TokenScene {
  const words = messageLabel(message, part, layout);
  const label = message.held ? `${words}, ${text.held}` : words;
  const carries = message.kind === 'produce' || message.kind.endsWith('fetch-answer');
  return {
    key: `${message.key}|${part?.partition ?? ''}`,
    message: message.key,
    glyph: glyphOf(message.kind, part),
    records: carries ? (part?.records ?? 0) : 0,
    tone: Math.max(0, part?.leaderEpoch ?? 0) % epochTones,
    label,
    labelShown: false,
    place: beside('right', 7),
    selected: false,
    held: message.held,
    idle: message.idle,
    said: messageSaid(board, message, part),
    way: railOf(way),
    ends,
    sentAt: message.sentAt,
    deliverAt: message.deliverAt,
    back: isAnswer(message),
  };
}

/** A token travels on the rail only; on the stubs it would cover the endpoints. */
const railOf = ({ corners }: Route): Route => route(corners.slice(1, -1), 0);
