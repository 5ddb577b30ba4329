// A sweep's axis, its recording and its still picture. web/test/features/sweeps.test.mjs tests its outcomes.

import { beforeAll, expect, it } from 'vitest';
import reportSource from '../../../crates/explain/src/sweep.rs?raw';
import ANSWER_LOST from '../../../crates/scenario/tests/sweeps/answer_lost.story?raw';
import LEADER_DIES from '../../../crates/scenario/tests/sweeps/leader_dies.story?raw';
import TOO_FEW_COPIES from '../../../crates/scenario/tests/sweeps/too_few_copies.story?raw';
import ESSAY from '../../../extras/site/learn/essay.en.md?raw';
import { sweepStill } from '../../cli/sweep_still';
import { axisOf, outcomeSpans } from '../../features/figures/sweep/axis';
import { recordSweep, recordSweepInSlices } from '../../features/figures/sweep/record';
import { recordedSource } from '../../features/figures/sweep/recorded';
import { boardTimes, frameAt, liveSource } from '../../features/figures/sweep/source';
import { verdictOf } from '../../features/figures/sweep/words';
import { Pen } from '../../features/share/picture/pen';
import { drawStage } from '../../features/share/picture/stage';
import type { Engine, Sweep } from '../../src/engine/engine';
import type { RecordedSweep } from '../../src/engine/recorded_figures';
import type { Frame } from '../../src/scene/frame';
import { englishWords } from '../../src/text/words';
import type { SweepBar, SweepReport } from '../../types/explain';
// @ts-expect-error: a script without types.
import { startEngine } from '../fixtures/engine_in_node.mjs';

let engine: Engine;
let leaderDies: RecordedSweep;
beforeAll(() => {
  engine = startEngine();
  leaderDies = JSON.parse(JSON.stringify(recordSweep(engine, LEADER_DIES)));
});

function stageMarkup(frame: Frame): string {
  const pen = new Pen('light');
  drawStage(pen, frame, 740, 300);
  return pen.shapes.map(({ markup }) => markup).join('');
}

it('makes an outcome of one microsecond in a minute wide enough to reach', () => {
  const [safe, lost] = (leaderDies.report.bars[1] as SweepBar).stretches;
  const stretches = [safe, { ...lost, from: 5_000 }, { ...safe, from: 5_001 }];
  const bar = { ...leaderDies.report.bars[1], marks: [], stretches } as SweepBar;
  const report: SweepReport = { ...leaderDies.report, over: 60e6, bars: [bar] };
  const { shareAt, timeAt } = axisOf(report);
  for (const { from, to } of outcomeSpans(report, bar)) {
    expect(shareAt(to) - shareAt(from)).toBeGreaterThan(0.08);
    expect(timeAt(shareAt(from))).toBe(from);
    expect(timeAt(shareAt(from) + 0.9 * (shareAt(to) - shareAt(from)))).toBeLessThan(to);
  }
  expect([timeAt(-1), timeAt(0), timeAt(1), timeAt(2)]).toEqual([0, 0, 60e6, 60e6]);
});

it('draws from a recording what it draws from the engine, with fewer boards than moments', () => {
  const text = TOO_FEW_COPIES.replace('compare min.insync.replicas=2', '').replace(/over=.*/, 'over=2500ms');
  const recorded = recordSweep(engine, text) as RecordedSweep;
  const sweep = engine.startSweep(text) as Sweep;
  while (!sweep.advance());
  const live = liveSource(engine, sweep);
  const times = boardTimes(live.report.bars[0] as SweepBar);
  expect(recorded.boards[0]?.length).toBeLessThan(times.length / 3);
  for (const time of times.filter((_, index) => index % 3 === 0)) {
    const place = { bar: 0, time };
    expect(stageMarkup(frameAt(englishWords, recordedSource(recorded), place))).toBe(
      stageMarkup(frameAt(englishWords, live, place)),
    );
  }
  sweep.free();
});

it('shows the moment of the act, or with show=end the end of the run', async () => {
  const logs = (sweep: RecordedSweep, bar: number, time: number) =>
    frameAt(englishWords, recordedSource(sweep), { bar, time }).board.partitions[0]?.replicas.map(
      ({ records }) => records.length,
    );
  expect([10e3, 200e3, 400e3].map((time) => logs(leaderDies, 1, time))).toEqual([
    [3, 3, 3],
    [4, 3, 3],
    [4, 4, 4],
  ]);
  const answerLost = (await recordSweepInSlices(engine, ANSWER_LOST)) as RecordedSweep;
  expect([1, 2].map((bar) => logs(answerLost, bar, 250e3))).toEqual([
    [5, 5, 5],
    [4, 4, 4],
  ]);
});

it("shows the fetches on their way to the essay's dead leader, and then the record on the wire", () => {
  const story = ESSAY.split('figure=leader-dies\n')[1]?.split('```')[0] ?? '';
  const sweep = engine.startSweep(story) as Sweep;
  while (!sweep.advance());
  const source = liveSource(engine, sweep);
  const betweenBrokers = (time: number) =>
    frameAt(englishWords, source, { bar: 1, time })
      .board.messages.filter(({ kind }) => kind.startsWith('fetch'))
      .map(({ from, to, parts }) => `${from}>${to} ${parts[0]?.records}`)
      .sort();
  expect(betweenBrokers(source.report.at)).toEqual(['b2>b1 0', 'b3>b1 0']);
  expect(betweenBrokers(560e3)).toEqual(['b1>b2 1', 'b1>b3 1']);
  sweep.free();
});

it('records nothing for a story without a sweep, and stops when it is told to', async () => {
  expect(recordSweep(engine, 'cluster brokers=1')).toBeNull();
  await expect(recordSweepInSlices(engine, LEADER_DIES, AbortSignal.abort())).rejects.toThrow();
});

it('has a sentence of its own for each reason of the engine', () => {
  const reasons = [...reportSource.matchAll(/Reason::\w+ => "(.+)"/g)].map(([, reason]) => reason as string);
  const stretch = { from: 0, outcome: 'safe', record: 'D', partition: null, count: 1 } as const;
  expect(reasons).toContain('impossible');
  expect(new Set(reasons.map((reason) => verdictOf(englishWords, { ...stretch, reason }).text)).size).toBe(
    reasons.length,
  );
});

it('draws the still picture at the moment and with the settings of the story', () => {
  const { draw, sentences } = sweepStill(englishWords, leaderDies);
  expect(sentences.slice(0, 2)).toEqual(['The leader dies: after 200 ms: the leader has it.', 'Lost.']);
  expect(sentences).toContain(
    'acks=1: safe from 0 µs to 126 ms; lost from 126 ms to 306 ms; safe from 306 ms to 700 ms.',
  );
  const pen = new Pen('dark');
  expect(draw(pen, 740)).toBeLessThan(200);
  expect(pen.shapes.filter(({ markup }) => markup.endsWith('>lost</text>'))).toHaveLength(2);
});
