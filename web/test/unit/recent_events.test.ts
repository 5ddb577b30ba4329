// How many recent events the stage needs: more than one only while it still shows truncated records (250 ms of model time).

import { expect, test } from 'vitest';
import type { Timeline } from '../../src/engine/timeline';
import { eventsNeeded, LOG_LINES } from '../../src/model/recent_events';

const moments = [
  { position: 10, time: 1_000_000, kind: 'truncated' },
  { position: 11, time: 1_000_100, kind: 'copied' },
];
const timeline = { moments } as unknown as Timeline;

test.each([
  ['before a truncation', 9, 999_999, 1],
  ['at it', 10, 1_000_000, LOG_LINES],
  ['while its records are on the stage', 20, 1_250_000, LOG_LINES],
  ['once they have gone', 21, 1_250_001, 1],
])('the number of events needed %s', (_, position, time, count) => {
  expect(eventsNeeded(timeline, { position, time })).toBe(count);
});
