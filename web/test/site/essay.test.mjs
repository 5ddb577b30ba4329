// @ts-check
// The essay's figures: a caption is true wherever it is shown, and the last figure keeps the promises of its table.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { afterAll, test } from 'vitest';
import { figureFences } from '../../../extras/site/learn/fences.mjs';
import { course } from '../../../tools/build/course.mjs';
import { share } from '../engine/page_in_node.mjs';
import { startEngine } from '../engine/shipped.mjs';

afterAll(() => share.close());

const engine = startEngine();
const essay = readFileSync('extras/site/learn/essay.en.md', 'utf8');
const fences = figureFences(essay);
/** @param {string} name */
const storyOf = (name) => fences.find((fence) => fence.name === name)?.text ?? assert.fail(name);

/** Each board on a figure's slider, with the id of the caption below it. @param {string} text */
function captionsAlong(text) {
  const run = new share.Run(engine, text);
  const track = share.trackOf(share.words, run);
  return { run, shown: track.segments.map(({ frame }) => ({ ...frame, id: share.trueCaption(track, frame)?.id })) };
}

for (const { name, text } of fences.filter(({ text }) => engine.storyOutline(text).figure === 'slider')) {
  test(`${name}: each caption is shown at its mark, and only where its expectations hold`, () => {
    const { run, shown } = captionsAlong(text);
    const blocks = [...text.matchAll(/^say (\S+).*\n((?:(?:focus|show|expect) .*\n)*)/gm)];
    for (const [, id, lines = ''] of blocks) {
      const positions = new Set(shown.filter((frame) => frame.id === id).map(({ board }) => board.position));
      assert.ok(positions.size > 0, id);
      const facts = lines.match(/^expect .*/gm)?.join('\n');
      for (const position of facts ? positions : []) run.session.startAct(position, `${facts}`).finish().free();
    }
    run.free();
  });
}

test('"Only the leader has it" is never shown while a follower has the record', () => {
  const { run, shown } = captionsAlong(storyOf('acks'));
  const copies = (/** @type {(typeof shown)[number]} */ { board }) =>
    board.partitions[0]?.replicas.filter(({ logEndOffset }) => logEndOffset > 3).length;
  const afterItsMark = shown.filter(({ caption }) => caption?.id === 'told');
  assert.deepEqual(new Set(afterItsMark.filter(({ id }) => id === 'told').map(copies)), new Set([1]));
  assert.ok(afterItsMark.some((frame) => copies(frame) === 3 && frame.id === undefined));
  run.free();
});

test('no verdict of a sweep counts further records, and none is undecided', () => {
  for (const { name, text } of fences) {
    const sweep = engine.startSweep(text);
    while (sweep && !sweep.advance());
    for (const { outcome, count } of sweep?.report().bars.flatMap(({ stretches }) => stretches) ?? [])
      assert.ok(outcome !== 'undecided' && (outcome === 'safe' || count === 1), `${name}: ${count} ${outcome}`);
    sweep?.free();
  }
});

test('the five settings withstand every accident, and each guards against its own', () => {
  const story = storyOf('survives');
  const { verbs, captions, choices } = engine.verbOutline(story) ?? assert.fail();
  const walk = engine.startWalk(story) ?? assert.fail();
  /** By the choices that were changed: the accidents that do harm. @type {Record<string, string[]>} */
  const harm = {};
  for (let run = walk.advance(); run !== null; run = walk.advance()) {
    const labels = run.options.flatMap((option, index) =>
      option === choices[index]?.written ? [] : (choices[index]?.options[option]?.label.headline ?? ''),
    );
    const session = walk.session() ?? assert.fail();
    const headline = captions[session.whenAt(session.timeline(0).end.position) ?? -1]?.headline ?? '';
    session.free();
    const accidents = harm[`${labels}`] ?? [];
    harm[`${labels}`] = /^A is (lost|in the log twice)/.test(headline)
      ? [...accidents, `${verbs[run.presses[0] ?? -1]?.headline}`]
      : accidents;
  }
  walk.free();
  assert.deepEqual(harm[''], []);
  assert.ok(harm['replication factor']?.includes('A disk dies'));
  assert.ok(harm['min.insync.replicas']?.includes('A lone leader’s disk dies'));
  assert.ok(harm['unclean election']?.includes('A stale replica returns'));
  assert.ok(harm['acks,enable.idempotence']?.includes('A crash mid-write'));
  assert.ok(harm['enable.idempotence']?.includes('A response is lost'));
});

test('the levels that lead back to the essay are those that its chapters end with', () => {
  const levels = course().flatMap(({ levels }) => levels.filter(({ endsEssayChapter }) => endsEssayChapter));
  const boxes = [...essay.matchAll(/id="after-(\w+)">\s*.*\?learn=\1\)/g)];
  assert.deepEqual(boxes.map(([, name]) => name).sort(), levels.map(({ name }) => name).sort());
  assert.equal(boxes.length, essay.match(/^## /gm)?.length);
});

test("the course's main route is short, follows the essay, and has a design challenge in its first half", () => {
  const route = course()
    .flatMap(({ levels }) => levels.filter(({ route }) => route))
    .sort((a, b) => Number(a.route) - Number(b.route));
  assert.ok(route.length <= 14 && route.every((level, index) => level.route === index + 1));
  assert.deepEqual(
    route.filter(({ endsEssayChapter }) => endsEssayChapter).map(({ name }) => name),
    [...essay.matchAll(/\?learn=(\w+)\)/g)].map(([, name]) => name),
  );
  assert.ok(route.slice(0, route.length / 2).some(({ kind }) => kind === 'design'));
});
