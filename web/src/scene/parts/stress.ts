// Where playback stops for a caption, the states that it is likely to be about become badges, so that they are not
// read as small print. Each replica and each card has at most one.

import { captionStop } from '../../engine/timeline';
import type { Frame } from '../frame';
import { modeOf } from '../mode';
import { profileOf } from '../profile';
import { badgeLookOf, isBadge, type Note, PRIORITY } from './notes';
import type { Panel } from './plan';
import { isWanted } from './selection';
import { captionHighlights } from './subjects';

/** The index of the caption for which playback has stopped, or -1. */
export const stopIndex = ({ timeline, caption, board }: Frame): number =>
  timeline.captions.findIndex(
    (entry) => captionStop(entry).position === board.position && entry.headline === caption?.headline,
  );

const stresses = (frame: Frame) => profileOf(frame).hasDetail && modeOf(frame).followsCaptions && stopIndex(frame) >= 0;

const withStressOn = (chosen: Note | undefined) => (note: Note) =>
  note === chosen ? { ...note, isStressed: true } : note;

/** Whether the caption is about this replica. If it names no broker, it is about the replicas on all of them. */
function isSubject({ plan: { frame, brokers }, broker, partition, grid }: Panel): boolean {
  const isNamed = captionHighlights(frame, broker.node) || !brokers.some(({ node }) => captionHighlights(frame, node));
  return isNamed && (grid.isMain || isWanted(frame, partition.name));
}

const standsOut = (note: Note) => isBadge(note) || note.isLarge || note.bar !== undefined;

/** Returns a function that stresses the most important of a replica's notes, unless that stands out already. */
export function replicaStress(panel: Panel, notes: readonly Note[]): (note: Note) => Note {
  if (!stresses(panel.plan.frame) || !isSubject(panel)) return withStressOn(undefined);
  // A leader has its outline, and a follower its arrow.
  const isUsual = ({ part, look = 'quiet' }: Note) => look === 'quiet' || (part === 'role' && look !== 'fault');
  const [first] = notes
    .filter((note) => !isUsual(note) && (standsOut(note) || badgeLookOf(note)))
    .sort((a, b) => (b.priority ?? PRIORITY.usual) - (a.priority ?? PRIORITY.usual));
  return withStressOn(first && standsOut(first) ? undefined : first);
}

/** Stresses the newest result of a client that the caption is about. An error's name stands out by itself. */
export function withStressedResult(frame: Frame, notes: Note[]): Note[] {
  const newest = notes.findLast(({ part }) => part === 'result');
  return stresses(frame) && !newest?.isError ? notes.map(withStressOn(newest)) : notes;
}
