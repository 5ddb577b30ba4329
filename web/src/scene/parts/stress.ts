// Makes what the caption is about stand out.
//
// Where a story stops for a caption, the states that it is likely to be about become badges, so that they are not read
// as small print. Each replica and each card has at most one.
//
// In free play, faults pile up. Colour is kept for the faults themselves, for countdowns, and for records that are at
// risk, rejected or lost. A secondary note, such as "2 behind", is grey and gives way to those (described.ts).

import { captionStop } from '../../engine/timeline';
import type { Frame } from '../frame';
import { modeOf } from '../mode';
import { profileOf } from '../profile';
import { badgeLookOf, isBadge, type Note, PRIORITY } from './notes';
import type { Panel } from './plan';
import { isWanted } from './selection';
import { captionHighlights, isCaptionAbout } from './subjects';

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

/** A replica's role with the details that follow it, and its other notes. */
type ReplicaNotes = Record<'role' | 'notes', Note[]>;

const isRejection = ({ part, look }: Note) => part === 'refusal' || (part === 'speech' && look === 'loss');

/**
 * A rejection becomes a badge, and a fault comes before what follows from it. The replica's place in the ISR is amber
 * while the caption is about that.
 */
function stressedInFreePlay({ plan: { frame }, broker, replica }: Panel, { role, notes }: ReplicaNotes): ReplicaNotes {
  // Membership of the ISR is the first detail after the role. That of the ELR has a chip.
  const membership = role.find(({ isSecondary, part, chips }) => isSecondary && part !== 'role' && !chips);
  const isNews = captionHighlights(frame, broker.node) && isCaptionAbout(frame, 'isr');
  // The row says that the broker is down, and the ISR above the rows that it is out.
  const isRepeated = !isNews && broker.state === 'down' && replica.membership === 'out';
  return {
    role: role
      .filter((note) => note !== membership || !isRepeated)
      .map((note) => (note === membership && isNews ? { ...note, look: 'fault', priority: PRIORITY.important } : note)),
    notes: notes
      .map(withStressOn(notes.find(isRejection)))
      .sort((a, b) => Number(!!a.isSecondary) - Number(!!b.isSecondary)),
  };
}

/** A story stresses the most important of a replica's notes, unless that stands out already. */
export function withReplicaStress(panel: Panel, { role, notes }: ReplicaNotes): ReplicaNotes {
  if (modeOf(panel.plan.frame).mutesSecondary) return stressedInFreePlay(panel, { role, notes });
  if (!stresses(panel.plan.frame) || !isSubject(panel)) return { role, notes };
  // A leader has its outline, and a follower its arrow.
  const isUsual = ({ part, look = 'quiet' }: Note) => look === 'quiet' || (part === 'role' && look !== 'fault');
  const [first] = [...role, ...notes]
    .filter((note) => !isUsual(note) && (standsOut(note) || badgeLookOf(note)))
    .sort((a, b) => (b.priority ?? PRIORITY.usual) - (a.priority ?? PRIORITY.usual));
  const stress = withStressOn(first && standsOut(first) ? undefined : first);
  return { role: role.map(stress), notes: notes.map(stress) };
}

/** Stresses the newest result of a client that the caption is about. An error's name stands out by itself. */
export function withStressedResult(frame: Frame, notes: Note[]): Note[] {
  const newest = notes.findLast(({ part }) => part === 'result');
  return stresses(frame) && !newest?.isError ? notes.map(withStressOn(newest)) : notes;
}
