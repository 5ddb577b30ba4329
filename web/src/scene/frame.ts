// What the stage is asked to show: a board, a moment of time on it, and what the person looks at.

import type { Seen } from '../engine/engine';
import type { Board, Happened } from '../engine/view';
import type { Acks } from '../model/intent';
import type { Narration } from '../model/narration';
import type { Shown, State } from '../model/state';
import type { Thing } from '../model/thing';

export interface Frame {
  /** The same object until the position (or the branch) changes: only a new one is compared and redrawn. */
  board: Board;
  /** µs; moves on between two positions, so that messages travel. */
  time: number;
  /** Partitions and processes the caption speaks of. */
  focus: string[];
  selected: Thing | null;
  /** Selected together with it, to act on all. */
  also: readonly Thing[];
  /** The partition whose row is open where only one can be; the first one if none. */
  openPartition: string | null;
  /** Messages stand still in the middle of their way. */
  reducedMotion: boolean;
  /** What the last step did; its signs are marked. */
  highlight: Happened[];
  /** Every message has its label: when paused, and at a pace at which one can read. Else on hover only. */
  labels: boolean;
  /** Idle fetches and heartbeats are drawn too. */
  idleMessages: boolean;
  /** How far each log is flushed to disk is shown. */
  diskLayer: boolean;
  /** The names of all partitions of the run. */
  partitions: readonly string[];
  caption: Shown['caption'];
  /** The latest events, up to this position. */
  happened: readonly Happened[];
  /** Free play. */
  live: boolean;
  /** False with `controls="minimal"`. */
  canAct: boolean;
  acks: Acks;
  outcome: Narration['outcome'];
  lost: Narration['lost'];
  /** Signs glide to their new places: only while playing, never while scrubbing. */
  glides: boolean;
  /** A wait is being passed over. */
  rushes: boolean;
}

export function frameOf(state: State, shown: Shown, canAct = true): Frame {
  const { selected, also, openPartition, reducedMotion, idleMessages, diskLayer, playing, pace } = state;
  return {
    board: shown.board,
    time: shown.time,
    focus: shown.focus,
    selected,
    also,
    openPartition,
    reducedMotion,
    highlight: shown.happened.filter(({ position }) => position === shown.position),
    labels: playing === null || (pace.kind === 'event' && pace.speed <= 1),
    idleMessages,
    diskLayer,
    partitions: shown.timeline.partitions,
    caption: shown.caption,
    happened: shown.happened,
    live: shown.live,
    canAct,
    acks: state.draft.acks,
    outcome: shown.narration?.outcome ?? null,
    lost: shown.narration?.lost ?? [],
    glides: playing !== null && !reducedMotion,
    rushes: state.passing?.fold != null,
  };
}

/** Everything else that a picture shows follows from these. */
const inputs = [
  'board',
  'selected',
  'also',
  'openPartition',
  'labels',
  'idleMessages',
  'diskLayer',
  'reducedMotion',
  'caption',
  'canAct',
  'acks',
  'glides',
] as const;

/** Whether only time has passed from one frame to the other. */
export function isSamePicture(a: Frame, b: Frame): boolean {
  const equal = (one: readonly unknown[], other: readonly unknown[]) =>
    one.length === other.length && one.every((item, index) => item === other[index]);
  return inputs.every((name) => a[name] === b[name]) && equal(a.focus, b.focus) && equal(a.highlight, b.highlight);
}

/** A board of at most so many partitions is asked for whole. */
const WHOLE_BOARD = 40;

/** What any picture asks of the engine: the logs that it draws, and whatever is selected. */
export function sightOf({ selected }: Frame, drawn: readonly string[]): Pick<Seen, 'whole' | 'open' | 'message'> {
  const named = partitionOf(selected);
  return {
    whole: WHOLE_BOARD,
    open: [...new Set(named === null ? drawn : [...drawn, named])],
    message: selected?.kind === 'message' || selected?.kind === 'parked' ? selected.key : null,
  };
}

const partitionOf = (thing: Thing | null): string | null => {
  if (thing?.kind === 'record' || thing?.kind === 'replica') return thing.partition;
  return thing?.kind === 'partition' ? thing.name : null;
};
