// Texts of the expanded time line. A lane is one of its rows, a band a stretch of a lane with one leader or ISR, and a
// mark one event on a lane. Times are in µs.

import type { Timeline } from '../engine/timeline';
import type { ActView, Band, LaneOffsets } from '../engine/view';
import { formatSeconds, idList, plural } from './quantity';

export const laneWords = {
  isr: 'ISR',
  offsets: 'HW / LEO',
  clients: 'clients',
  acts: 'actions',
  actsAndViolations: 'actions, alerts',
  legend: 'Lane symbols',
  legendTitle: 'What the lanes show',
  bandLane: {
    leader: (partition: string) => `Who leads ${partition}`,
    isr: (partition: string) => `Who is in the ISR of ${partition}`,
  },
  clientLane: (partition: string) => `What clients did and were told in ${partition}`,
  originalRun: 'original',
  actLane: 'Actions, branches and violated invariants',
  otherPartitions: 'Other partitions',
  showInFull: (partition: string) => `Show ${partition} in full`,
} as const;

/** The label of a leader's band: "broker 2, epoch 1". */
export function leaderLabel({ leader, leaderEpoch: epoch }: Band): string {
  return leader === null ? `no leader, epoch ${epoch}` : `broker ${leader}, epoch ${epoch}`;
}

/** A run's name: the `title` that the user gave it, or else its first action. The original run has no `firstAct`. */
export function runName(run: { title: string | null; firstAct: Pick<ActView, 'label' | 'time'> | null }): string {
  const { title, firstAct } = run;
  return title ?? (firstAct === null ? laneWords.originalRun : `${firstAct.label}, ${formatSeconds(firstAct.time)} s`);
}

/** Without `to`, the interval lasts to the end of the run. */
const interval = (from: number, to?: number) =>
  `from ${formatSeconds(from)} s ${to === undefined ? 'on' : `to ${formatSeconds(to)} s`}`;

const clientEvents: Record<string, (records: string, count: number) => string> = {
  sent: (records) => `A producer sent ${records}`,
  acknowledged: (records, count) =>
    count === 1 ? 'A producer was told that 1 record is stored' : `A producer was told that ${records} are stored`,
  refused: () => 'A broker refused records; the producer may try again',
  failed: (records) => `A call failed permanently${records === '' ? '' : `, ${records}`}`,
  read: (records) => `A consumer read ${records}`,
};

const MAX_SPOKEN_LEADER_CHANGES = 3;

/** Descriptions of bands, marks and lanes, for tooltips and screen readers. */
export const describe = {
  leader: (band: Band, end?: number) =>
    `${leaderLabel(band)}${band.leader === null ? '' : ', leads'} ${interval(band.time, end)}.`,
  isr: (isr: string, start: number, end?: number) => `ISR ${isr}, ${interval(start, end)}.`,
  /**
   * One mark stands for `count` events with `records` records in all. `sign` is their kind, a key of `clientEvents`.
   */
  clientEvent({ sign, count, records, time }: { sign: string; count: number; records: number; time: number }) {
    const event = clientEvents[sign]?.(records === 0 ? 'records' : plural(records, 'record'), records) ?? sign;
    return `${event}${count === 1 ? '' : `, ${count} times from here on`}, ${formatSeconds(time)} s.`;
  },
  act: ({ line, byHand, time }: ActView) =>
    `${byHand ? 'Your command' : 'Story command'} at ${formatSeconds(time)} s: ${line}`,
  violation: ({ invariant, partition, statement, time }: Timeline['findings'][number]) =>
    `${invariant} does not hold in ${partition}: ${statement}, ${formatSeconds(time)} s.`,
  fork: (name: string, time: number) => `The run “${name}” branches off at ${formatSeconds(time)} s.`,
  /**
   * Describes the one-line lane of a partition that is not shown in full: "orders-1, led by broker 2, from 9.204 s by
   * broker 3".
   */
  thinLane(partition: string, bands: readonly Band[]) {
    const who = (leader: number | null) => (leader === null ? 'nobody' : `broker ${leader}`);
    const first = bands[0] === undefined ? '' : `, led by ${who(bands[0].leader)}`;
    const changes = bands
      .filter((band, i) => i > 0 && band.leader !== bands[i - 1]?.leader)
      .map(({ leader, time }) => `, from ${formatSeconds(time)} s by ${who(leader)}`);
    const omitted = changes.length - MAX_SPOKEN_LEADER_CHANGES;
    const more = omitted > 0 ? `, and ${plural(omitted, 'change')} more` : '';
    return `${partition}${first}${changes.slice(0, MAX_SPOKEN_LEADER_CHANGES).join('')}${more}`;
  },
  offsets(points: readonly LaneOffsets[]) {
    const [first, last] = [points[0], points.at(-1)];
    if (first === undefined || last === undefined) return 'No offsets.';
    return `High watermark ${first.highWatermark} to ${last.highWatermark}, log end offset ${first.logEndOffset} to ${last.logEndOffset}.`;
  },
};

/** The text for the time under the pointer: 9.204 s · broker 2, epoch 1 · ISR 2, 3 · HW 45 · LEO 46 */
export function hoverReadout(time: number, band: Band | undefined, offsets: LaneOffsets | undefined): string {
  const parts = [`${formatSeconds(time)} s`];
  if (band !== undefined) parts.push(leaderLabel(band), `ISR ${idList(band.isr)}`);
  if (offsets !== undefined) parts.push(`HW ${offsets.highWatermark}`, `LEO ${offsets.logEndOffset}`);
  return parts.join(' · ');
}

/** What each symbol means, by the symbol's CSS class. */
export const laneLegend = {
  leader: 'who leads, in the color of its leader epoch',
  nobody: 'no leader',
  isr: 'the in-sync replicas',
  offsets: 'high watermark, and log end offset (dotted) where it is ahead',
  sent: 'records sent',
  acknowledged: 'acknowledged to the producer',
  read: 'records read by a consumer',
  refused: 'refused by a broker',
  failed: 'failed permanently',
  'by-hand': 'what you did',
  told: 'what the story did',
  fork: 'another run branches off',
  finding: 'an invariant was violated',
  shrunk: 'another partition, whose ISR has shrunk',
  wait: 'a long wait, which playback shortens',
};
