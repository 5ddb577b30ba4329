// What a recording holds for a figure with a sweep or with verbs. It is JSON, and has no text that depends on the
// language of the page.

import type { SweepReport } from '../../types/explain';
import type { Board, RecentEvent, VerbOutline, VerbRun } from '../../types/view';
import type { StageTimeline } from './timeline';

export type TimedBoard = [time: number, board: Board];

export interface RecordedSweep {
  report: SweepReport;
  timeline: StageTimeline;
  /** For each bar, a board for time 0 and for each later moment at which the picture changes. */
  boards: TimedBoard[][];
}

/** One board of a run. */
export interface Shot {
  board: Board;
  recentEvents: RecentEvent[];
  /** The index of the first `when` line that holds. */
  when: number | null;
}

/** The option of each choice, and the verbs that were pressed, by their indices. */
export type Path = Pick<VerbRun, 'options' | 'presses'>;

export interface RecordedRun<Content = Shot> extends Path {
  /** From the last press until the run comes to rest. There is at least one. */
  shots: Content[];
}

export interface RecordedVerbs<Content = Shot> {
  outline: VerbOutline;
  timeline: StageTimeline;
  runs: RecordedRun<Content>[];
}

/** In a file, each shot is a delta against the one before. `times` names the fields that hold a model time. */
export type PackedVerbs = RecordedVerbs<[time: number, delta: unknown]> & { times: string[] };
