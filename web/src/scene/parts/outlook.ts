// Finds what the engine says about the next election and the next write (crates/explain/src/stage/outlook.rs).

import { isSendingSteadily } from '../../model/playback/free_play';
import type { Acks } from '../../model/subjects/draft';
import { partitionId } from '../../model/subjects/partition_name';
import type { Frame } from '../frame';
import { profileOf } from '../profile';
import { shownNotes, stageOf, worded } from './described';
import type { Note } from './notes';
import type { Prospect } from './plan';
import { sendPartition, sendsByKey, userPartitions } from './selection';
import { isLayerDrawn } from './subjects';

/** The outlook would answer an open question, and makes no sense in a picture without the ISR. */
const showsOutlook = (frame: Frame) =>
  profileOf(frame).hasOutlook && !frame.hidesForecasts && isLayerDrawn(frame, 'isr');

export function prospectOf(frame: Frame, partition: string, broker: number): Prospect | undefined {
  const found = stageOf(frame).prospects?.find((it) => it.partition === partition && it.broker === broker);
  if (found === undefined || !showsOutlook(frame)) return undefined;
  // Where these have no room they are left out, and not counted.
  const uncounted = (note: Note) => ({ ...note, isHeading: true });
  const role = shownNotes(frame, found.role).map((note, index) => (index === 0 ? uncounted(note) : note));
  const handover = shownNotes(frame, [found.handover]).map(uncounted);
  const description = [worded(frame, found.spoken)[0], ...handover.map(({ wordings }) => wordings[0])].join(', ');
  return { isCandidate: found.isCandidate, role, handover, description };
}

/** What becomes of a record that is sent now, if that is the same in every partition to which it may go. */
export function admissionOf(frame: Frame, acks: Acks) {
  const { admissions } = stageOf(frame);
  const first = admissions && sendPartition(frame);
  if (first === undefined || !showsOutlook(frame)) return undefined;
  const topicOf = (name: string) => partitionId(frame.timeline, name)?.topic;
  const isTarget = (name: string) =>
    name === first || isSendingSteadily(frame.board) || (sendsByKey(frame) && topicOf(name) === topicOf(first));
  const ofTargets = userPartitions(frame)
    .filter(isTarget)
    .map((name) => admissions?.find(({ partition }) => partition === name));
  return (['accepted', 'rejected'] as const).find((verdict) => ofTargets.every((it) => it?.[verdict].includes(acks)));
}
