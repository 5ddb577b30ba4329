// Texts for racks, network splits, bandwidth and disk space on the stage. An array has wordings from the longest to the shortest.

import { duration } from './quantity';

/** Bytes with three digits, in powers of ten: 500 KB, 1.25 MB. */
export function amount(bytes: number): string {
  const rounded = Number(bytes.toPrecision(3));
  const power = Math.min(4, Math.floor(Math.log10(Math.max(1, rounded)) / 3));
  return `${Number((rounded / 1000 ** power).toPrecision(3))} ${(['B', 'KB', 'MB', 'GB', 'TB'] as const)[power]}`;
}

const wholeSeconds = (micros: number) => duration(Math.max(1, Math.round(micros / 1e6)) * 1e6);

export const resourceText = {
  rackState: { up: '', 'partly-down': 'partly down', down: 'down' },
  isolated: 'cut off',
  controls: { crash: 'Crash', start: 'Start', isolate: 'Cut off', heal: 'Heal' },
  more: 'More actions',
  split: 'split',
  splitSaid: (one: string, other: string) => `Network split between ${one} and ${other}`,

  resources: { networkIn: 'network in', networkOut: 'network out', disk: 'disk speed', both: 'bandwidth' },
  idle: (name: string, limit: number) => [`${name} ${amount(limit)}/s, idle`],
  inUse: (name: string, limit: number, replication: number, clients: number) => [
    `${name} ${amount(limit)}/s: replication ${replication} %, clients ${clients} %`,
    `${name} ${amount(limit)}/s: ${replication + clients} % used`,
  ],
  throttle: (rate: number) => [`replication throttled to ${amount(rate)}/s`, `throttle ${amount(rate)}/s`],
  disk: (usage: string) => [`disk ${usage}`],
  halted: (usage: string) => [`halted, disk full: ${usage}`, 'halted: disk full'],
  usage: (used: number, capacity: number) => `${amount(used)} of ${amount(capacity)}`,
  recovery: (bytes: number, micros: number) => [
    `recovering its log: ${amount(bytes)} to read, ${wholeSeconds(micros)} left`,
    `recovering, ${wholeSeconds(micros)} left`,
  ],
  behind: (bytes: number) => `${amount(bytes)} behind`,
  catchingUp: (rate: number, micros: number) => [
    `copies ${amount(rate)}/s, ${wholeSeconds(micros)} left`,
    `${amount(rate)}/s, ${wholeSeconds(micros)} left`,
  ],
  notCatchingUp: (rate: number, writes: number) => [
    `not catching up: copies ${amount(rate)}/s, writes add ${amount(writes)}/s`,
    `copies ${amount(rate)}/s, writes ${amount(writes)}/s`,
    'not catching up',
  ],
};
