// Finds the callout's subject and its room among lettered logs, and the note that it replaces.

import type { Callout } from '../../../types/explain';
import { stageLabels } from '../../text/labels/stage';
import { inflate, overlaps, type Rect } from '../geometry';
import { CALLOUT_LOOKS, calloutOf, calloutShapes, linesAt, takenBy } from '../parts/callout';
import { worded } from '../parts/described';
import { type Note, PRIORITY } from '../parts/notes';
import type { Arrow, Panel, PlacedStage } from '../parts/plan';
import { movingShapes, type Sprite } from '../parts/sprites';
import type { Shape } from '../shape';
import { printable } from '../typesetting';
import { slotOf } from './arrows';
import { cellRect, isInSight } from './grid';

/** Changes the notes of a replica, apart from its role. */
export type NoteFilter = (panel: Panel, notes: Note[]) => Note[];

/** In em: what the messages in a lane need on either side of it, and above and below it. */
const LANE = { across: 0.9, down: 0.3 };

function laneRects({ line: { points }, follower: { layout } }: Arrow): Rect[] {
  return points.slice(1).map((to, index) => {
    const from = points[index] ?? to;
    const corner = { x: Math.min(from.x, to.x), y: Math.min(from.y, to.y) };
    const rect = { ...corner, width: Math.abs(to.x - from.x), height: Math.abs(to.y - from.y) };
    return inflate(rect, LANE.across * layout.em, LANE.down * layout.em);
  });
}

function subjectOf({ kind, offset }: Callout, panel: Panel, { stopped }: PlacedStage): Rect | undefined {
  if (kind === 'rejected') return stopped?.broker === panel.broker.id ? stopped.rect : undefined;
  if (!isInSight(panel.grid, offset ?? panel.replica.logEndOffset)) return undefined;
  return offset === null ? slotOf(panel) : cellRect(panel, offset);
}

/** Whether the callout says what this note does. */
function repeats({ offset, error }: Callout, { part, wordings }: Note): boolean {
  if (error !== null) return wordings.some((text) => text.includes(error));
  return part === 'tail' && offset !== null;
}

/** Without room for its box. A rejection's own note stays, since that has the record and the error. */
function asNote(callout: Callout, { plan: { frame }, grid }: Panel): Note {
  const { state, kind, offset, name } = callout;
  const wordings = worded(frame, callout.wording);
  const note = { part: 'callout-note', wordings, look: CALLOUT_LOOKS[state][1], startsLine: true };
  // Beside the rejection's own note it is only a gloss, and so isn't counted if it is left out. Its tersest
  // wording isn't worth another note's place.
  if (kind === 'rejected')
    return { ...note, wordings: wordings.slice(0, -1), priority: PRIORITY.important, isHeading: true };
  if (offset === null) return { ...note, priority: PRIORITY.outcome };
  const named = wordings.map((note) => stageLabels(frame.words).ofRecord({ name: printable(name ?? ''), note }));
  const atRecord = isInSight(grid, offset) && { atRecord: { offset, wordings } };
  return { ...note, priority: PRIORITY.outcome, wordings: named, ...atRecord };
}

/** A record in a phone's margin has no room beside it, so its name and the callout lead the row's notes. */
function withRejection(callout: Callout, { plan: { frame } }: Panel, { stopped }: PlacedStage, notes: Note[]): Note[] {
  const chips = [{ name: stopped?.name ?? '', look: 'refused' } as const];
  const wordings = worded(frame, callout.wording);
  const first: Note = { part: 'callout-note', wordings, chips, look: 'rejectionCallout', priority: PRIORITY.pinned };
  // The error's name follows if it fits, and isn't counted otherwise.
  const glossed = (note: Note) =>
    repeats(callout, note) ? { ...note, priority: PRIORITY.important, isHeading: true } : note;
  return [first, ...notes.map(glossed)];
}

/**
 * The rows and the callout. `rowsWith` draws the rows, and `around` the picture with those rows. The callout takes no
 * notice of its replica's notes, which come and go. Those that don't repeat it stay, unless one is in its way.
 */
export function rowsWithCallout(
  stage: PlacedStage,
  rowsWith: (filter?: NoteFilter) => Shape[],
  around: (rows: Shape[]) => Shape[],
  sprites: readonly Sprite[],
): { rows: Shape[]; callout: Shape[] } {
  const { plan, layout, panels, arrows } = stage;
  const { frame } = plan;
  const callout = calloutOf(frame);
  const own = panels.find((it) => it.partition.name === callout?.partition && it.broker.id === callout.broker);
  if (callout === null || own === undefined) return { rows: rowsWith(), callout: [] };
  const withNotes = (change: (notes: Note[]) => Note[]) =>
    rowsWith((panel, notes) => (panel === own ? change(notes) : notes));
  const unsaid = (notes: Note[], said = callout) => notes.filter((note) => !repeats(said, note));

  const subject = subjectOf(callout, own, stage);
  if (subject !== undefined) {
    const bare = withNotes(() => []);
    const picture = around(bare);
    // Messages that move only pass by. With reduced motion, the scene can't tell whether they do.
    const resting = frame.animates || frame.reducedMotion ? [] : movingShapes(sprites, frame).map(({ rect }) => rect);
    const taken = [...takenBy(picture, stage), ...arrows.flatMap(laneRects), ...resting];
    const whole = { x: 0, y: 0, width: layout.width, height: layout.height };
    const bounds = callout.kind === 'rejected' ? whole : inflate(own.row, -2, layout.rowGap - 1);
    const room = { subject, bounds, taken, avoided: linesAt(own.row, picture) };
    // An error's name that has no room in the callout stays in the row.
    for (const said of callout.error === null ? [callout] : [callout, { ...callout, error: null }]) {
      const shapes = calloutShapes(frame, said, room, layout);
      if (shapes.length === 0) continue;
      const rows = withNotes((notes) => unsaid(notes, said));
      const covered = (all: Shape[]) =>
        takenBy(all, stage).filter((rect) => shapes.some((shape) => overlaps(inflate(shape.rect, -1), rect))).length;
      return { rows: covered(rows) > covered(bare) ? bare : rows, callout: shapes };
    }
  }
  if (callout.kind === 'rejected' && subject !== undefined && layout.format === 'narrow')
    return { rows: withNotes((notes) => withRejection(callout, own, stage, notes)), callout: [] };
  const note = asNote(callout, own);
  const rows = withNotes((notes) => (callout.kind === 'rejected' ? [...notes, note] : [note, ...unsaid(notes)]));
  return { rows, callout: [] };
}
