// The words that tapes keep from the lettered logs: each replica's role and, beside a single tape, what a follower's
// fetch is doing.

import { stageLabels } from '../../text/labels/stage';
import type { Frame } from '../frame';
import { type Rect, right } from '../geometry';
import { stateNotes } from '../parts/broker_rows';
import { flow, type Note, notesOf, PRIORITY } from '../parts/notes';
import { isLayerDrawn } from '../parts/subjects';
import type { Shape } from '../shape';
import { ROW, type TapeLayout } from './layout';
import type { Cell, PlacedTape } from './placed';
import { markHeight } from './strip';

/** In em: from the trunk to the words, which leaves room for a passing response, and from the line to the words. */
const GAP = { trunk: 1.7, line: 0.4 };

/** Whether a role stands below its broker's name. Otherwise it stands above the marks, if the row is tall enough. */
export const hasRoleInHeader = ({ header, isInline, tapes }: TapeLayout): boolean =>
  tapes.length === 1 && (header === 'lettered' ? isInline : header !== 'id');

/** In px: what the role takes of the top of a cell among several tapes. The water begins below it. */
export const roleHeight = ({ role }: Cell, { tapes, lineHeight }: TapeLayout): number =>
  tapes.length > 1 && role.length > 0 ? lineHeight + 1 : 0;

function fetchNotes(frame: Frame, { broker, replica, fault, isFetching }: Cell): Note[] {
  const fetches = replica.source !== null && broker.state !== 'down' && broker.state !== 'paused';
  if (!fetches || replica.isHeldBack || !isLayerDrawn(frame, 'fetches')) return [];
  const labels = stageLabels(frame.words);
  const style = { part: 'fetching', priority: PRIORITY.aside };
  if (fault !== null) return notesOf([labels.linksBriefly[fault]], { ...style, look: 'fault' });
  return notesOf([isFetching ? labels.fetching : labels.fetchUnanswered.at(-1)], style);
}

/** A broker's state, for a line that also has a role. A paused broker can't act in its role, so that gives way. */
function stateBeforeRole(frame: Frame, { broker }: Cell): Note[] {
  const notes = stateNotes(frame, broker);
  return broker.state === 'paused' ? notes.map((note) => ({ ...note, priority: Number.POSITIVE_INFINITY })) : notes;
}

export function rowWords({ plan: { frame }, layout, column, cells }: PlacedTape): Shape[] {
  const { em, lineHeight: line } = layout;
  if (layout.tapes.length > 1) {
    const x = column.x + GAP.line * em;
    const lineIn = ({ y }: Rect) => ({ x, y: y + 1, width: column.trunk - 2 - x, height: line });
    return cells.flatMap((cell) => {
      const { role, row } = cell;
      // A header with only the id has no room for the broker's state, so the first tape's line says it.
      const saysState = layout.header === 'id' && column === layout.tapes[0] && row.height >= ROW.withRole * em;
      return flow([...(saysState ? stateBeforeRole(frame, cell) : []), ...role], lineIn(row), layout).shapes;
    });
  }
  return cells.flatMap((cell) => {
    const { row, role } = cell;
    const fetch = fetchNotes(frame, cell);
    const isBeside = column.wordsWidth > 0;
    const x = column.trunk + column.lanesWidth + GAP.trunk * em;
    const beside = flow(isBeside ? fetch : [], { ...row, x, width: right(row) - x - 2 }, layout, { isCentred: true });
    const spare = (row.height - markHeight(row, column, em)) / 2 - line;
    const left = column.line + GAP.line * em;
    const top = { x: left, y: row.y + Math.max(2, spare - 2), width: column.end - left - GAP.line * em, height: line };
    // On a phone, the header has no room for the broker's state either.
    const state = layout.header === 'lettered' && layout.format === 'narrow' ? stateBeforeRole(frame, cell) : [];
    const notes = [...state, ...(hasRoleInHeader(layout) ? [] : role), ...(isBeside ? [] : fetch)];
    return [...beside.shapes, ...flow(spare >= 1 ? notes : [], top, layout).shapes];
  });
}
