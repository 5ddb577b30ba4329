// A frame is the input of rendering: the engine's snapshot of the cluster (the board), a time, and the user's selection and
// options.

import type { Board, TimedEvent } from '../engine/view';
import type { Viewport } from '../engine/viewport';
import type { Entity } from '../model/entity';
import type { Acks } from '../model/intent';
import type { Shown, State } from '../model/state';

export interface Frame {
  /** Compared by identity: it stays the same object until the position or branch changes. */
  board: Board;
  /** Simulated time in µs. It also advances between two positions, so that messages move smoothly. */
  time: number;
  /** The partitions, processes and records (`orders-0@42`) that the caption mentions. */
  focus: string[];
  selected: Entity | null;
  /** The rest of a multiple selection. */
  also: readonly Entity[];
  /** The partition that the user has picked for the stage. */
  openPartition: string | null;
  /** Draw messages at rest, halfway along their route. */
  reducedMotion: boolean;
  /** Whether the Internals layer is shown. */
  internals: boolean;
  /** Whether idle fetches and heartbeats are drawn. */
  idleMessages: boolean;
  /** Whether each log's flushed offset is shown. */
  diskLayer: boolean;
  /** The partitions, captions and acts of the whole run, not only of this position. */
  timeline: Pick<Shown['timeline'], 'partitions' | 'captions' | 'acts'>;
  caption: Shown['caption'];
  /** The latest events, up to this position. */
  happened: readonly TimedEvent[];
  /** True in free play, false in a story. */
  live: boolean;
  /** False with `controls="minimal"`. */
  canAct: boolean;
  acks: Acks;
  /** Whether CSS transitions are on: only while playing, never while scrubbing. */
  animates: boolean;
  /** Whether playback is fast-forwarding through a long wait. */
  skipsWait: boolean;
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
    animates: playing !== null && !reducedMotion,
    skipsWait: state.passing?.fold != null,
  };
}

const filteredBoards = new WeakMap<Board, Board>();

/**
 * At the end of a story's set-up, handshakes and empty fetches are still in flight. An embed's opening picture hides them,
 * because they are not what the story is about. They appear once the reader moves in time.
 */
function withoutSetUpTraffic(board: Board): Board {
  const filtered = filteredBoards.get(board) ?? {
    ...board,
    messages: board.messages.filter(({ parts }) => parts.some(({ records }) => records > 0)),
  };
  filteredBoards.set(board, filtered);
  return filtered;
}

/** The fields that determine a picture, apart from the time and `focus`. */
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
  'animates',
] as const;

/** Whether two frames differ only in their time. */
export function isSamePicture(a: Frame, b: Frame): boolean {
  return inputs.every((name) => a[name] === b[name]) && a.focus.join() === b.focus.join();
}

/** Up to this many partitions, the whole board is requested. */
const WHOLE_BOARD = 40;

/** The part of the board that the stage needs: the logs that it draws, and the selected item. */
export function viewportOf(
  { selected }: Frame,
  drawn: readonly string[],
): Pick<Viewport, 'whole' | 'open' | 'message'> {
  const named = partitionOf(selected);
  return {
    whole: WHOLE_BOARD,
    open: [...new Set(named === null ? drawn : [...drawn, named])],
    message: selected?.kind === 'message' || selected?.kind === 'parked' ? selected.key : null,
  };
}

const partitionOf = (entity: Entity | null): string | null => {
  if (entity?.kind === 'record' || entity?.kind === 'replica') return entity.partition;
  return entity?.kind === 'partition' ? entity.name : null;
};
