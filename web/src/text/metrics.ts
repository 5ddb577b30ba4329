// The headings and notes around Kafka's metrics.

import { clock } from './quantity';

export const chartWords = {
  title: 'Metrics over time',
  close: 'Close',
  tabs: { alerts: 'Worth an alert', all: 'All metrics' },
  about:
    'Read whenever something happens, and added up over the processes that are running; of MaxLag the largest. A PerSec is the count since its process started. The dashed line is the moment on screen.',
  sampled: 'This run is long, so it was read at intervals: a short peak may be missing.',
  reading: 'Reading the run …',
  peak: (value: number, time: number) => `highest: ${value}, at ${clock(time)} s`,
  changes: (changes: readonly { value: number | null; time: number }[]) =>
    changes.map(({ value, time }) => `${value ?? 'not reported'} from ${clock(time)} s`).join(', '),
} as const;

export const metricWords = {
  title: 'Metrics (JMX)',
  note: 'What this process reports now. Of a PerSec, the count since it started.',
} as const;
