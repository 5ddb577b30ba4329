// What the timeline shows of a run, as one rail or as lanes. An x is a share of the width, from 0 to 1.

import type { ActView, ClientMark, FindingMark, Lane, PartitionId, Place } from '../../types/view';
import { wallMsAt } from '../model/playback/schedule';
import { type Branch, isSameStory } from '../model/run/branch';
import { drawnLanes } from '../model/run/lanes';
import type { ShownRun, State } from '../model/store/state';
import type { StateWithRun } from './controls';

/** A drawn mark. */
export interface LaneMark extends Place {
  /** A share of the lane's width, from 0 to 1. */
  x: number;
  /** A key of `MARK_SHAPES`, and the mark's CSS class. */
  sign: string;
  subject: { event: ClientMark } | { act: ActView } | { violation: FindingMark } | { branch: Branch };
}

export interface LaneData {
  /** The open partition, with its history in `lane`. */
  partition: string;
  id: PartitionId | undefined;
  lane: Lane | undefined;
  clients: readonly LaneMark[];
  acts: readonly LaneMark[];
  otherPartitions: readonly (Pick<LaneData, 'partition' | 'id' | 'lane'> & { row: number })[];
  xOf: (moment: Place) => number;
}

const cache = new WeakMap<ShownRun['lanes'], { inputs: readonly unknown[]; laneData: LaneData }>();

/** Returns the same object while its inputs stay the same, so that playback does not draw the lanes again. */
export function laneDataOf(state: StateWithRun): LaneData {
  const inputs = [state.shownRun.timeline, state.shownRun.schedule, state.branches];
  const cached = cache.get(state.shownRun.lanes);
  if (cached?.inputs.every((input, i) => input === inputs[i])) return cached.laneData;
  const laneData = computeLaneData(state);
  cache.set(state.shownRun.lanes, { inputs, laneData });
  return laneData;
}

function computeLaneData(state: StateWithRun): LaneData {
  const { schedule, timeline, lanes, laneRows } = state.shownRun;
  const xOf = (moment: Place) => (schedule.durationMs === 0 ? 0 : wallMsAt(schedule, moment) / schedule.durationMs);
  const partitionAt = (index: number | null) => ({
    partition: index === null ? '' : (timeline.partitions[index] ?? ''),
    id: index === null ? undefined : timeline.partitionIds[index],
    lane: lanes.lanes.find((lane) => lane.partition === index),
  });
  const mark = (at: Place, sign: string, subject: LaneMark['subject']) => ({ ...at, x: xOf(at), sign, subject });
  const clientEvents = lanes.clients.filter(({ partition }) => partition === null || partition === laneRows.openIndex);
  const actsAfterSetup = timeline.acts.filter((act) => act.position >= timeline.begin.position && !act.isIncidental);
  return {
    ...partitionAt(laneRows.openIndex),
    clients: clientEvents.map((event) => mark(event, event.sign, { event })),
    acts: [
      // The sign 'by-hand' is for the user's acts, 'told' for the story's, and 'finding' for a violated invariant.
      ...actsAfterSetup.map((act) => mark(act, act.isUserAction ? 'by-hand' : 'told', { act })),
      ...timeline.findings.map((violation) => mark(violation, 'finding', { violation })),
      ...forks(state).map(({ point, branch }) => mark(point, 'fork', { branch })),
    ].sort((a, b) => a.x - b.x || a.position - b.position),
    otherPartitions: drawnLanes(laneRows).map(({ index, row }) => ({ ...partitionAt(index), row })),
    xOf,
  };
}

/**
 * The points where other branches of the run fork from this one, and where this one forked. Each comes with the other
 * branch.
 */
function forks({ branches, currentBranch, story }: State): { point: Place; branch: Branch }[] {
  const ofThisStory = branches.filter((branch) => isSameStory(branch.story, story));
  const ownFork = ofThisStory.find(({ id }) => id === currentBranch)?.forkPoint;
  const parent = ofThisStory.find(({ id }) => id === ownFork?.from);
  const children = ofThisStory.flatMap((branch) =>
    branch.forkPoint?.from === currentBranch ? [{ point: branch.forkPoint, branch }] : [],
  );
  return ownFork && parent ? [...children, { point: ownFork, branch: parent }] : children;
}
