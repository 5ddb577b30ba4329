// Counts down between two steps of the run: to the end of a broker's session, to a lagging follower's removal from the
// ISR, or to a preferred leader election. The engine says which countdowns there are. Times are in µs.

import type { Countdown, DescribedBoard } from '../../types/explain';
import { clamp } from './geometry';

export const remainingShare = ({ since, until }: Countdown, time: number): number =>
  until <= since ? 0 : clamp((until - time) / (until - since), 0, 1);

export const secondsLeft = ({ until }: Pick<Countdown, 'until'>, time: number): number =>
  Math.max(0, Math.ceil((until - time) / 1e6));

/** The whole seconds that all countdowns of a board show at a time. */
export function countdownSeconds({ stage, tapes }: DescribedBoard, time: number): number[] {
  const ofBrokers = stage?.brokers.flatMap(({ status }) => status) ?? [];
  const ofReplicas = stage?.partitions.flatMap(({ replicas }) => replicas.flatMap(({ lag }) => lag)) ?? [];
  const ofTapes =
    tapes?.partitions.flatMap(({ replicas }) => replicas.flatMap(({ isrExit }) => isrExit?.at ?? [])) ?? [];
  const handovers = stage?.prospects?.flatMap(({ handover }) => handover ?? []) ?? [];
  const ofNotes = [...ofBrokers, ...ofReplicas, ...handovers].flatMap(({ countdown }) => countdown?.until ?? []);
  return [...ofNotes, ...ofTapes].map((until) => secondsLeft({ until }, time));
}
