// Chooses the texts of the expanded timeline. A lane is one of its rows, a band a stretch of a lane with one leader or
// ISR, and a mark one event on a lane. Times are in µs.

import { isFreePlayText } from '../../src/model/playback/free_play';
import type { Branch } from '../../src/model/run/branch';
import { LESSONS } from '../../src/model/run/tour_lessons';
import type { LaneMark } from '../../src/panel/lane_data';
import { labelFor } from '../../src/text/label_file';
import { inspectLabels } from '../../src/text/labels/inspect';
import { lanesLabels } from '../../src/text/labels/lanes';
import { pageLabels } from '../../src/text/labels/page';
import { formatSeconds } from '../../src/text/quantity';
import { leaderLabel } from '../../src/text/time_line';
import type { Words } from '../../src/text/words';
import type { Band, LaneOffsets } from '../../types/view';

/** The name that the user gave a run, or else how it began: with a lesson, as free play, or with an action. */
export function runName(words: Words, branch: Branch): string {
  const { title, text, forkPoint, firstAct } = branch;
  const labels = inspectLabels(words);
  const number = lessonOf(branch) ?? 0;
  const lesson = LESSONS[number - 1];
  if (title !== null) return title;
  if (forkPoint === null && lesson) return labels.lessonRun({ number, title: pageLabels(words).lessonTitles[lesson] });
  if (forkPoint === null && isFreePlayText(text)) return labels.ownRun;
  return firstAct === null ? labels.originalRun : `${firstAct.label}, ${formatSeconds(firstAct.time)} s`;
}

/** Without `to`, the interval lasts to the end of the run. */
const intervalText = (words: Words, from: number, to?: number) => lanesLabels(words).interval({ from, to: to ?? null });

const MAX_SPOKEN_LEADER_CHANGES = 3;

/** Descriptions of bands, marks and lanes, for tooltips and screen readers. */
export const describe = {
  leader(words: Words, band: Band, end?: number) {
    const interval = intervalText(words, band.time, end);
    return lanesLabels(words).leaderDescription({
      band: leaderLabel(words, band),
      hasLeader: band.leader !== null,
      interval,
    });
  },
  isr: (words: Words, isr: string, start: number, end?: number) =>
    lanesLabels(words).isrDescription({ isr, interval: intervalText(words, start, end) }),
  mark(words: Words, { subject, sign, time }: LaneMark) {
    const labels = lanesLabels(words);
    if ('act' in subject) return labels.act(subject.act);
    if ('violation' in subject) return labels.violation(subject.violation);
    if ('branch' in subject) return labels.fork({ name: runName(words, subject.branch), time });
    // One mark stands for `count` events with `records` records in all.
    const { count, records } = subject.event;
    return labels.clientMark({ event: labelFor(labels.clientEvents({ records }), sign) ?? sign, count, time });
  },
  /** Describes the one-line lane of a partition that is not shown in full. */
  thinLane(words: Words, partition: string, bands: readonly Band[]) {
    const labels = lanesLabels(words);
    if (bands[0] === undefined) return partition;
    const changes = bands.filter((band, i) => i > 0 && band.leader !== bands[i - 1]?.leader);
    let earlier = labels.ledBy({ partition, leader: bands[0].leader });
    for (const { leader, time } of changes.slice(0, MAX_SPOKEN_LEADER_CHANGES))
      earlier = labels.thenLedBy({ earlier, leader, time });
    const count = changes.length - MAX_SPOKEN_LEADER_CHANGES;
    return count > 0 ? labels.moreChanges({ earlier, count }) : earlier;
  },
  offsets(words: Words, points: readonly LaneOffsets[]) {
    const labels = lanesLabels(words);
    const first = points[0];
    const last = points.at(-1);
    if (first === undefined || last === undefined) return labels.noOffsets;
    return labels.offsetsDescription({
      firstHw: first.highWatermark,
      lastHw: last.highWatermark,
      firstEnd: first.logEndOffset,
      lastEnd: last.logEndOffset,
    });
  },
};

/** The lesson of the tour at which a run was opened. One without prepared steps is known only to the map. */
export const lessonOf = ({ firstAct, story }: Branch): number | undefined => firstAct?.preparedFor ?? story?.lesson;
