// Chooses the texts of the expanded time line. A lane is one of its rows, a band a stretch of a lane with one leader or
// ISR, and a mark one event on a lane. Times are in µs.

import type { ActView, Band, LaneOffsets } from '../engine/view';
import { labelFor } from './label_file';
import { laneWords as words } from './labels/lane';
import { idList } from './phrases';
import { formatSeconds } from './quantity';

/** The label of a leader's band: "broker 2, epoch 1". */
export const leaderLabel = ({ leader, leaderEpoch: epoch }: Band): string => words.leaderBand({ leader, epoch });

/** A run's name: the `title` that the user gave it, or else its first action. The original run has no `firstAct`. */
export function runName(run: { title: string | null; firstAct: Pick<ActView, 'label' | 'time'> | null }): string {
  const { title, firstAct } = run;
  return title ?? (firstAct === null ? words.originalRun : `${firstAct.label}, ${formatSeconds(firstAct.time)} s`);
}

/** Without `to`, the interval lasts to the end of the run. */
const intervalText = (from: number, to?: number) => words.interval({ from, to: to ?? null });

const MAX_SPOKEN_LEADER_CHANGES = 3;

/** Descriptions of bands, marks and lanes, for tooltips and screen readers. */
export const describe = {
  leader(band: Band, end?: number) {
    const interval = intervalText(band.time, end);
    return words.leaderDescription({ band: leaderLabel(band), hasLeader: band.leader !== null, interval });
  },
  isr: (isr: string, start: number, end?: number) => words.isrDescription({ isr, interval: intervalText(start, end) }),
  /** One mark stands for `count` events with `records` records in all. `sign` is their kind. */
  clientEvent({ sign, count, records, time }: { sign: string; count: number; records: number; time: number }) {
    return words.clientMark({ event: labelFor(words.clientEvents({ records }), sign) ?? sign, count, time });
  },
  /** Describes the one-line lane of a partition that is not shown in full. */
  thinLane(partition: string, bands: readonly Band[]) {
    if (bands[0] === undefined) return partition;
    const changes = bands.filter((band, i) => i > 0 && band.leader !== bands[i - 1]?.leader);
    let earlier = words.ledBy({ partition, leader: bands[0].leader });
    for (const { leader, time } of changes.slice(0, MAX_SPOKEN_LEADER_CHANGES))
      earlier = words.thenLedBy({ earlier, leader, time });
    const count = changes.length - MAX_SPOKEN_LEADER_CHANGES;
    return count > 0 ? words.moreChanges({ earlier, count }) : earlier;
  },
  offsets(points: readonly LaneOffsets[]) {
    const first = points[0];
    const last = points.at(-1);
    if (first === undefined || last === undefined) return words.noOffsets;
    return words.offsetsDescription({
      firstHw: first.highWatermark,
      lastHw: last.highWatermark,
      firstEnd: first.logEndOffset,
      lastEnd: last.logEndOffset,
    });
  },
};

/** The text for the time under the pointer: 9.204 s · broker 2, epoch 1 · ISR 2, 3 · HW 45 · LEO 46 */
export function hoverReadout(time: number, band: Band | undefined, offsets: LaneOffsets | undefined): string {
  const parts = [`${formatSeconds(time)} s`];
  if (band !== undefined) parts.push(leaderLabel(band), `ISR ${idList(band.isr)}`);
  if (offsets !== undefined) parts.push(`HW ${offsets.highWatermark}`, `LEO ${offsets.logEndOffset}`);
  return parts.join(' · ');
}
