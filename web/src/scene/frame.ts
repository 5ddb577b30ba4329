// The input of rendering: a board, a time, and the user's selection and options.

import type { Seen } from '../engine/engine';
import type { Board, Happened } from '../engine/view';
import type { Acks } from '../model/intent';
import type { Shown, State } from '../model/state';
import type { Thing } from '../model/thing';

export interface Frame {
  /** Compared by identity: it stays the same object until the position or branch changes. */
  board: Board;
  /** µs; moves on between two positions, so that messages travel. */
  time: number;
  /** Partitions and processes the caption speaks of. */
  focus: string[];
  selected: Thing | null;
  /** The rest of a multiple selection. */
  also: readonly Thing[];
  /** The partition that the person has picked for the stage. */
  openPartition: string | null;
  /** Draw messages at rest, halfway along their route. */
  reducedMotion: boolean;
  /** The layer of internals is shown. */
  internals: boolean;
  /** Idle fetches and heartbeats are drawn too. */
  idleMessages: boolean;
  /** How far each log is flushed to disk is shown. */
  diskLayer: boolean;
  /** Of the whole run. */
  timeline: Pick<Shown['timeline'], 'partitions' | 'captions' | 'acts'>;
  caption: Shown['caption'];
  /** The latest events, up to this position. */
  happened: readonly Happened[];
  /** Free play. */
  live: boolean;
  /** False with `controls="minimal"`. */
  canAct: boolean;
  acks: Acks;
  /** Signs glide to their new places: only while playing, never while scrubbing. */
  glides: boolean;
  /** A wait is being passed over. */
  rushes: boolean;
}

export function frameOf(state: State, shown: Shown, canAct = true): Frame {
  const { selected, also, openPartition, reducedMotion, idleMessages, diskLayer, playing, internals } = state;
  return {
    board: state.openedAtSetUp && !state.touched ? withoutSetUpTraffic(shown.board) : shown.board,
    time: shown.time,
    focus: shown.focus,
    selected,
    also,
    openPartition,
    reducedMotion,
    internals,
    idleMessages,
    diskLayer,
    timeline: shown.timeline,
    caption: shown.caption,
    happened: shown.happened,
    live: shown.live,
    canAct,
    acks: state.draft.acks,
    glides: playing !== null && !reducedMotion,
    rushes: state.passing?.fold != null,
  };
}

const calmBoards = new WeakMap<Board, Board>();

/**
 * Where a set-up ends, its last handshakes and empty fetches are still under way. The picture on which an embed waits leaves
 * them out, as they are not what the story is about. They appear once the reader moves.
 */
function withoutSetUpTraffic(board: Board): Board {
  const calm = calmBoards.get(board) ?? {
    ...board,
    messages: board.messages.filter(({ parts }) => parts.some(({ records }) => records > 0)),
  };
  calmBoards.set(board, calm);
  return calm;
}

/** Everything else that a picture shows follows from these. */
const inputs = [
  'board',
  'selected',
  'also',
  'openPartition',
  'internals',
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
  return inputs.every((name) => a[name] === b[name]) && a.focus.join() === b.focus.join();
}

/** Up to this many partitions, the whole board is requested. */
const WHOLE_BOARD = 40;

/** What the stage asks of the engine: the logs that it draws, and whatever is selected. */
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
