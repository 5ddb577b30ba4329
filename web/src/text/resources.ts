// Texts for racks, network splits, bandwidth and disk space on the stage. An array has wordings from the longest to the
// shortest.

import { formatDuration } from './quantity';

/** Bytes with three digits, in powers of ten: 500 KB, 1.25 MB. */
export function formatBytes(bytes: number): string {
  const rounded = Number(bytes.toPrecision(3));
  // The power of 1000: 0 for bytes, up to 4 for terabytes.
  const power = Math.min(4, Math.floor(Math.log10(Math.max(1, rounded)) / 3));
  return `${Number((rounded / 1000 ** power).toPrecision(3))} ${(['B', 'KB', 'MB', 'GB', 'TB'] as const)[power]}`;
}

const wholeSeconds = (micros: number) => formatDuration(Math.max(1, Math.round(micros / 1e6)) * 1e6);

export const resourceText = {
  rackState: { up: '', 'partly-down': 'partly down', down: 'down' },
  isolated: 'cut off',
  controls: { crash: 'Crash', start: 'Start', isolate: 'Cut off', heal: 'Heal' },
  moreActions: 'More actions',
  split: 'split',
  splitDescription: (one: string, other: string) => `Network split between ${one} and ${other}`,

  resources: { networkIn: 'network in', networkOut: 'network out', disk: 'disk speed', both: 'bandwidth' },
  /**
   * `name` is one of `resources`. `limit`, `rate` and `writes` are bytes per second; `replication` and `clients` are %
   * of `limit`.
   */
  idle: (name: string, limit: number) => [`${name} ${formatBytes(limit)}/s, idle`],
  inUse: (name: string, limit: number, replication: number, clients: number) => [
    `${name} ${formatBytes(limit)}/s: replication ${replication} %, clients ${clients} %`,
    `${name} ${formatBytes(limit)}/s: ${replication + clients} % used`,
  ],
  throttle: (rate: number) => [`replication throttled to ${formatBytes(rate)}/s`, `throttle ${formatBytes(rate)}/s`],
  disk: (usage: string) => [`disk ${usage}`],
  halted: (usage: string) => [`halted, disk full: ${usage}`, 'halted: disk full'],
  usage: (used: number, capacity: number) => `${formatBytes(used)} of ${formatBytes(capacity)}`,
  recovery: (bytes: number, micros: number) => [
    `recovering its log: ${formatBytes(bytes)} to read, ${wholeSeconds(micros)} left`,
    `recovering, ${wholeSeconds(micros)} left`,
  ],
  sameFetch: 'same fetch',
  sizeOfEach: (size: string) => `${size} each`,
  behind: (bytes: number) => `${formatBytes(bytes)} behind`,
  catchingUp: (rate: number, micros: number) => [
    `copies ${formatBytes(rate)}/s, ${wholeSeconds(micros)} left`,
    `${formatBytes(rate)}/s, ${wholeSeconds(micros)} left`,
  ],
  notCatchingUp: (rate: number, writes: number) => [
    `not catching up: copies ${formatBytes(rate)}/s, writes add ${formatBytes(writes)}/s`,
    `copies ${formatBytes(rate)}/s, writes ${formatBytes(writes)}/s`,
    'not catching up',
  ],
};
