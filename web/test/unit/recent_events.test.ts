import { expect, test } from 'vitest';
import type { Timeline } from '../../src/engine/timeline';
import { eventsNeeded, LOG_LINES } from '../../src/model/recent_events';

const moments = [
  { position: 10, time: 1_000_000, kind: 'truncated' },
  { position: 11, time: 1_000_100, kind: 'copied' },
];
const timeline = { moments } as unknown as Timeline;

test.each([
  ['before a truncation', 9, 999_999, false, 1],
  ['at it', 10, 1_000_000, false, LOG_LINES],
  ['while its records are on the stage', 20, 1_250_000, false, LOG_LINES],
  ['once they have gone', 21, 1_250_001, false, 1],
  ['with the running log open', 21, 1_250_001, true, LOG_LINES],
])('events that are read %s', (_, position, time, showsLog, count) => {
  expect(eventsNeeded(timeline, { position, time }, showsLog)).toBe(count);
});
