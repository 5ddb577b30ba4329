// How long each part of a run is shown. Event pace lingers on events; steady pace is a fixed multiple of model time.
// A segment of playback travels (time advances), holds (stands still) or folds (skips a wait). Model time is in µs, wall time in ms.
// The fixture is `moment(position, time, kind, weight)`; weight is importance, from 1 to 10.

import { describe, expect, it } from 'vitest';
import type { Timeline } from '../../src/engine/timeline';
import { groupMoments } from '../../src/model/grouping';
import { eventSchedule, STEADY_RATES, steadySchedule } from '../../src/model/pacing';
import { pointAt, wallMsAt } from '../../src/model/schedule';
import { caption, moment, timeline } from '../fixtures/moments';

const schedule = (line: Timeline) => eventSchedule(line, line.end, groupMoments(line, line.end));
const modes = (line: Timeline) => schedule(line).segments.map(({ mode }) => mode);
/** [position, wall time in ms] of each hold. */
const holds = (line: Timeline) =>
  schedule(line)
    .segments.filter(({ mode }) => mode === 'hold')
    .map(({ from, startMs: starts, endMs: ends }) => [from.position, Math.round(ends - starts)]);

/** A caption is held for 1.2 s, and 20 ms for each letter. */
const CAPTION_HOLD_MS = 1200 + 20 * 'Headline.Text.'.length;

describe('event pace', () => {
  it('holds longer at more important moments', () => {
    const holdsAtWeight = (weight: number) => holds(timeline([moment(3, 1000, 'appended', weight)]));
    expect([3, 6, 10].map(holdsAtWeight)).toEqual([[], [[3, 600]], [[3, 1200]]]);
  });

  it('folds a long wait and keeps the messages in flight at both ends', () => {
    const line = timeline([moment(3, 1000, 'a', 3), moment(400, 9_001_000, 'b', 3)]);
    expect(modes(line)).toEqual(['travel', 'travel', 'fold', 'travel']);
    expect(schedule(line).durationMs).toBeLessThan(4000);
  });

  it('gives two moments a second at most', () => {
    const line = timeline(Array.from({ length: 20 }, (_, i) => moment(i + 1, (i + 1) * 2000, `kind-${i}`, 3)));
    expect(schedule(line).durationMs).toBeGreaterThanOrEqual(20 * 500);
    const atOnce = timeline(Array.from({ length: 20 }, (_, i) => moment(i + 1, 0, `kind-${i}`, 4)));
    expect(schedule(atOnce).durationMs).toBeGreaterThanOrEqual(20 * 500);
  });

  it('shows a group once, with its count', () => {
    const line = timeline([moment(3, 5000, 'pulled'), moment(4, 5300, 'pulled'), moment(9, 9000, 'appended')]);
    const counts = schedule(line).segments.flatMap(({ mode, group }) => (mode === 'hold' ? [group?.count ?? 1] : []));
    expect(counts).toEqual([2, 1]);
  });

  it('becomes steady above twenty moments in a model second, one segment for all of them', () => {
    const dense = (count: number, gapMicros: number) =>
      timeline(Array.from({ length: count }, (_, i) => moment(i + 1, (i + 1) * gapMicros, `kind-${i}`, 6)));
    expect(modes(dense(1000, 10_000))).toEqual(['travel']);
    expect(schedule(dense(1000, 10_000)).durationMs).toBeCloseTo(40_000, -3);
    // A little fewer are still seen one by one.
    expect(modes(dense(200, 51_000)).filter((mode) => mode === 'hold')).toHaveLength(200);
  });

  it('still holds for a new leader and a caption in a dense stretch', () => {
    const dense = Array.from({ length: 1000 }, (_, i) =>
      moment(i + 1, (i + 1) * 10_000, i === 400 ? 'leader-changed' : `kind-${i}`, i === 400 ? 9 : 6),
    );
    const line = timeline(dense, { captions: [caption(701, 7_010_000)] });
    expect(holds(line)).toEqual([
      [401, 1050],
      [701, CAPTION_HOLD_MS],
    ]);
    expect(modes(line)).toEqual(['travel', 'hold', 'travel', 'hold', 'travel']);
  });

  it('gives a caption the time to be read', () => {
    const line = timeline([moment(3, 1000, 'a', 3)], { captions: [caption(3, 1000)] });
    expect(holds(line)).toEqual([[3, CAPTION_HOLD_MS]]);
  });

  it('never goes back in time, whatever the moments', () => {
    const line = timeline([
      moment(3, 0),
      moment(4, 0, 'b'),
      moment(5, 70_000, 'c', 9),
      moment(6, 70_000, 'd', 4),
      moment(9, 20_000_000, 'e'),
    ]);
    const { segments, durationMs: length } = schedule(line);
    let before = 0;
    for (let wall = 0; wall <= length; wall += 10) {
      const place = pointAt({ segments, durationMs: length }, wall);
      expect(place?.time).toBeGreaterThanOrEqual(before);
      before = place?.time ?? 0;
    }
    expect(before).toBe(20_000_000);
  });
});

describe('steady pace', () => {
  it('keeps one ratio between model time and wall time', () => {
    const line = timeline([moment(9, 2_000_000)]);
    const steady = steadySchedule(line, line.end, 0.1);
    expect(steady.durationMs).toBe(20_000);
    expect(pointAt(steady, 5000)).toMatchObject({ time: 500_000, minPosition: 0, maxPosition: 8 });
    expect(wallMsAt(steady, { position: 4, time: 500_000 })).toBe(5000);
  });

  it('goes from a thousandth to a thousandfold', () => {
    const line = timeline([moment(9, 2_000_000)]);
    const lengths = STEADY_RATES.map((rate) => steadySchedule(line, line.end, rate).durationMs);
    expect(STEADY_RATES.at(0)).toBe(0.001);
    expect(STEADY_RATES.at(-1)).toBe(1000);
    expect([lengths[0], lengths.at(-1)]).toEqual([2_000_000, 2]);
  });
});
