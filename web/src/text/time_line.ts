// Texts of the time line. A lane is one of its rows, a band a stretch of a lane with one leader or ISR, and a mark one event
// on a lane. Functions that end in `Said` describe these for screen readers. Times are in µs.

import type { Timeline } from '../engine/timeline';
import type { Band, LaneOffsets } from '../engine/view';
import { idList, formatSeconds, plural } from './quantity';

export const lineWords = {
  isr: 'ISR',
  offsets: 'HW / LEO',
  clients: 'clients',
  acts: 'actions',
  actsAndFindings: 'actions, alerts',
  legend: 'Lane signs',
  legendTitle: 'What the lanes show',
  leaderLane: (partition: string) => `Who leads ${partition}`,
  isrLane: (partition: string) => `Who is in the ISR of ${partition}`,
  clientLane: (partition: string) => `What clients did and were told in ${partition}`,
  actLane: 'Actions, branches and violated invariants',
  otherPartitions: 'Other partitions',
  showInFull: (partition: string) => `Show ${partition} in full`,
} as const;

export interface Interval {
  from: number;
  /** Null if it lasts to the end. */
  to: number | null;
}

function fromTo({ from, to }: Interval): string {
  return `from ${formatSeconds(from)} s ${to === null ? 'on' : `to ${formatSeconds(to)} s`}`;
}

/** On a band: broker 2, epoch 1 */
export function leaderBand(leader: number | null, epoch: number): string {
  return leader === null ? `no leader, epoch ${epoch}` : `broker ${leader}, epoch ${epoch}`;
}

export function leaderSaid(leader: number | null, epoch: number, interval: Interval): string {
  return `${leaderBand(leader, epoch)}${leader === null ? '' : ', leads'} ${fromTo(interval)}.`;
}

export function isrSaid(isr: string, interval: Interval): string {
  return `ISR ${isr}, ${fromTo(interval)}.`;
}

const signs: Record<string, (records: string, count: number) => string> = {
  sent: (records) => `A producer sent ${records}`,
  acknowledged: (records, count) =>
    count === 1 ? 'A producer was told that 1 record is stored' : `A producer was told that ${records} are stored`,
  refused: () => 'A broker refused records; the producer may try again',
  failed: (records) => `A call failed permanently${records === '' ? '' : `, ${records}`}`,
  read: (records) => `A consumer read ${records}`,
};

export function clientSaid(mark: { sign: string; count: number; records: number; time: number }): string {
  const { sign, count, records, time } = mark;
  const said = signs[sign]?.(records === 0 ? 'records' : plural(records, 'record'), records) ?? sign;
  const often = count === 1 ? '' : `, ${count} times from here on`;
  return `${said}${often}, ${formatSeconds(time)} s.`;
}

export function actSaid(line: string, byHand: boolean, time: number): string {
  return `${byHand ? 'Your command' : 'Story command'} at ${formatSeconds(time)} s: ${line}`;
}

export function findingSaid(finding: Timeline['findings'][number]): string {
  return `${finding.invariant} does not hold in ${finding.partition}: ${finding.statement}, ${formatSeconds(finding.time)} s.`;
}

export function forkSaid(name: string, time: number): string {
  return `The run “${name}” branches off at ${formatSeconds(time)} s.`;
}

/** A partition's lane in one sentence, for screen readers. */
export function laneSaid(partition: string, bands: readonly { leader: number | null; time: number }[]): string {
  const changes = bands.filter((band, i) => i > 0 && band.leader !== bands[i - 1]?.leader);
  const who = (leader: number | null) => (leader === null ? 'nobody' : `broker ${leader}`);
  const first = bands[0] === undefined ? '' : `, led by ${who(bands[0].leader)}`;
  const told = changes.slice(0, 3).map(({ leader, time }) => `, from ${formatSeconds(time)} s by ${who(leader)}`);
  const more = changes.length > 3 ? `, and ${plural(changes.length - 3, 'change')} more` : '';
  return `${partition}${first}${told.join('')}${more}`;
}

export function offsetsSaid(points: readonly { highWatermark: number; logEndOffset: number }[]): string {
  const [first, last] = [points[0], points.at(-1)];
  if (first === undefined || last === undefined) return 'No offsets.';
  return `High watermark ${first.highWatermark} to ${last.highWatermark}, log end offset ${first.logEndOffset} to ${last.logEndOffset}.`;
}

/** Under the pointer: 9.204 s · broker 2 leads, epoch 1 · ISR 2, 3 · HW 45 · LEO 46 */
export function readout(time: number, band: Band | undefined, offsets: LaneOffsets | undefined): string {
  const parts = [`${formatSeconds(time)} s`];
  if (band !== undefined) parts.push(leaderBand(band.leader, band.leaderEpoch), `ISR ${idList(band.isr)}`);
  if (offsets !== undefined) parts.push(`HW ${offsets.highWatermark}`, `LEO ${offsets.logEndOffset}`);
  return parts.join(' · ');
}

/** The legend's entries. `sign` selects the symbol beside each. */
export const legend: readonly { sign: string; says: string }[] = [
  { sign: 'leader', says: 'who leads, in the color of its leader epoch' },
  { sign: 'nobody', says: 'no leader' },
  { sign: 'isr', says: 'the in-sync replicas' },
  { sign: 'offsets', says: 'high watermark, and log end offset (dotted) where it is ahead' },
  { sign: 'sent', says: 'records sent' },
  { sign: 'acknowledged', says: 'acknowledged to the producer' },
  { sign: 'read', says: 'records read by a consumer' },
  { sign: 'refused', says: 'refused by a broker' },
  { sign: 'failed', says: 'failed permanently' },
  { sign: 'by-hand', says: 'what you did' },
  { sign: 'told', says: 'what the story did' },
  { sign: 'fork', says: 'another run branches off' },
  { sign: 'finding', says: 'an invariant was violated' },
  { sign: 'shrunk', says: 'another partition, whose ISR has shrunk' },
  { sign: 'wait', says: 'a long wait, which playback shortens' },
];
