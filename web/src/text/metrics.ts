// The headings and notes around Kafka's metrics.

import { formatSeconds } from './quantity';

export const chartWords = {
  title: 'Metrics over time',
  tabs: { alerts: 'Worth an alert', all: 'All metrics' },
  introduction:
    'Each chart is the sum over all running processes (MaxLag: the maximum). PerSec metrics are counts since the process started. The dashed line marks the moment on screen.',
  sampled: 'This run is long, so it was sampled at intervals: a short peak may be missing.',
  reading: 'Reading the run …',
  alwaysZero: '0 throughout',
  currentValue: (value: number | null) => `now ${value ?? '–'}`,
  goToPeak: (value: number, time: number) => `Go to the peak: ${value} at ${formatSeconds(time)} s`,
  description: (changes: readonly { value: number | null; time: number }[]) =>
    changes.map(({ value, time }) => `${value ?? 'not reported'} from ${formatSeconds(time)} s`).join(', '),
} as const;

export const metricWords = {
  title: 'Metrics (JMX)',
  note: 'What this process reports now. PerSec metrics are counts since it started.',
} as const;
