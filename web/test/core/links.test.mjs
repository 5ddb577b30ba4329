// Links on the shipped engine. Published links open at the same moment with the same outcome. Malformed links never
// crash the engine or exceed the work limit.
//
// golden_links.json is append-only: copy a link from the page and note what it shows. If an engine fix changes a link's
// outcome, give its entry `otherwise` with the reason; the link must still open.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { inflateRawSync } from 'node:zlib';
import { afterAll, beforeAll, test } from 'vitest';
import { Mutations } from '../engine/mutations.mjs';
import { chosenCount } from '../engine/seeds.mjs';
import { hostWithoutRestart, loadShare } from '../engine/share.mjs';
import { emptyViewport, startEngine } from '../engine/shipped.mjs';

/** A link's version, checksum and text. The compressed bytes differ between versions of zlib, and so of Node. */
function unpacked(link) {
  const [version, encoded] = link.split('.');
  const bytes = Buffer.from(encoded, 'base64url');
  return [version, bytes.subarray(0, 4).toString('hex'), inflateRawSync(bytes.subarray(4)).toString()];
}

const golden = JSON.parse(readFileSync('web/test/fixtures/golden_links.json', 'utf8'));
let engine;
let share;

beforeAll(async () => {
  engine = startEngine();
  share = await loadShare();
  globalThis.requestAnimationFrame = () => 0;
  globalThis.cancelAnimationFrame = () => {};
});
afterAll(() => share.close());

test('there are golden links of every kind', async () => {
  const read = await Promise.all(golden.map(({ link }) => share.readLink(share.words, link)));
  const all = read.map(({ linked }) => linked);
  assert.ok(all.length >= 12);
  const has = (what, of) => assert.ok(all.some(of), `no golden link with ${what}`);
  has('a shipped story', ({ story }) => 'name' in story);
  has('a story of its own', ({ story }) => 'text' in story);
  has('what was done by hand', ({ byHand }) => byHand !== '');
  has('several acts', ({ byHand }) => byHand.split('\n').length > 4);
  has('a caption', ({ at }) => at.caption !== null);
  has('one of several positions of a microsecond', ({ at }) => at.back > 0);
  has('a selection', ({ selected }) => selected !== null);
  has('view options', (linked) => linked.idleMessages && linked.diskLayer && linked.pace && linked.openPartition);
  has('a non-Latin script', ({ story }) => /\p{Lo}/u.test(story.text ?? ''));
  has('the longest story', ({ story }) => (story.text?.length ?? 0) > 65_000);
});

for (const { about, link, position, corrected, time, outcome, selected = null, otherwise } of golden) {
  test(`still opens: ${about}`, async () => {
    const opened = await share.openLink(share.words, link, engine);
    assert.equal(opened.trouble, undefined);
    const store = new share.Store(share.words, hostWithoutRestart(engine), () => {});
    store.openLink(hostWithoutRestart(engine), opened);
    // A long run opens in slices.
    while (store.state.progressPercent !== null) await new Promise(setImmediate);
    const { shownRun, problem: trouble, selected: seen } = store.state;
    assert.notEqual(shownRun, null, trouble?.words?.text);
    assert.deepEqual(seen, selected);
    const found = store.read((run) => ({
      byHand: run.session.userActsText(),
      story: run.story,
      ...run.outcomeAt(shownRun),
    }));
    assert.equal(found.byHand, opened.content.byHand);
    assert.equal(found.story, opened.text);
    assert.equal(opened.content.outcome, outcome);
    if (otherwise === undefined) {
      assert.deepEqual([shownRun.position, shownRun.time], [corrected?.position ?? position, corrected?.time ?? time]);
      assert.equal(found.outcome, outcome);
      assert.equal(trouble, null);
      if (corrected?.time === undefined) {
        const inThisVersion = await share.writeLink({ ...opened.content, engine: engine.engineVersion() });
        assert.equal(await share.makeLink(store), inThisVersion);
      }
      assert.deepEqual(unpacked(await share.writeLink(opened.content)), unpacked(link), 'it is written as it was');
    } else {
      assert.notEqual(found.outcome, outcome);
      assert.match(trouble.words.title, /different result/);
    }
    store.close();
  });
}

/** `HIGHWATER_LINKS=100000 npx vitest run core/links` is the long run. */
const MUTATED_LINKS = chosenCount('HIGHWATER_LINKS', 5_000);
const processorMs = () => process.cpuUsage().user / 1000;
/** Processor time (ms) for one link, on a slow machine. Most are rejected in a tenth of a millisecond. */
const LONGEST = 15_000;

test(`${MUTATED_LINKS} mutated links neither panic the engine nor exceed the work limit`, async () => {
  const mutations = new Mutations(20_261_130);
  const links = golden.map(({ link }) => link).filter((link) => link.length < 1000);
  const jsons = await Promise.all(links.map(async (link) => (await share.unpack(link.slice(4))).text));
  const stories = [...new Set(engine.stories().map(({ name }) => engine.storyText(name)))].filter(
    (text) => text.length < 2500,
  );
  const lines = [...new Set(stories.flatMap((text) => text.split('\n')))].filter((line) => !/^#|^$/.test(line));
  const packed = async (json) => `#v1.${await share.pack(json)}`;
  const counts = { refused: 0, unreadable: 0, broken: 0, opened: 0, steps: 0, longest: 0 };

  /** A well-formed link with an invalid story. */
  const withStory = () => {
    const of = {
      engine: '0.1.0',
      outcome: '0'.repeat(16),
      at: [mutations.random(4) ? 0 : mutations.random(3_600_000_000)],
    };
    // One line more than the engine's own, whose work is not counted.
    const text = `${mutations.story(mutations.one(stories), lines)}\n`;
    const done =
      `run to ${mutations.random(3000)}ms steps=${mutations.random(5)}\n${mutations.one(lines)}\nrun 10ms\n` +
      `${mutations.one(lines)}`;
    return JSON.stringify({ ...of, text, ...(mutations.random(3) ? {} : { done: mutations.story(done, lines) }) });
  };

  /** @param {number} kind From 0 to 49. */
  const mutatedLink = async (kind) => {
    if (kind < 40) return mutations.letters(mutations.one(links), mutations.one(links));
    if (kind < 47) return packed(mutations.json(mutations.one(jsons), mutations.one(jsons)));
    return packed(withStory());
  };

  let slowest = '';
  const begun = processorMs();
  for (let i = 0; i < MUTATED_LINKS; i++) {
    const link = await mutatedLink(i % 50);
    const from = processorMs();
    const opened = await share.openLink(share.words, link, engine);
    if ('trouble' in opened) counts[/read/.test(opened.trouble.title) ? 'unreadable' : 'refused'] += 1;
    else play(opened, i % 500 === 49 ? engine.linkWorkLimit(opened.text, opened.content.byHand) : 800, counts, link);
    const took = Math.round(processorMs() - from);
    if (took > counts.longest) [counts.longest, slowest] = [took, link];
  }
  console.log(`${JSON.stringify(counts)} in ${Math.round((processorMs() - begun) / 1000)} s`);
  assert.ok(counts.longest < LONGEST, `${counts.longest} ms: ${slowest}`);
  for (const outcome of ['refused', 'unreadable', 'broken', 'opened']) assert.ok(counts[outcome] > 100, outcome);
});

/** Opens the link as the page does, and reads everything that the first picture needs. */
function play({ content: linked, text, noticeForError }, work, counts, link) {
  try {
    const session = engine.open(text, linked.byHand, linked.at.time, work);
    const { end } = session.timeline(0);
    assert.ok(end.position <= 1_000_000);
    session.board(end.position, {
      ...emptyViewport,
      records: 8,
      paginationThreshold: 40,
      pageSize: 40,
      maxFields: 8,
      routineMessages: true,
    });
    session.latestEvents(end.position, 12);
    session.outcomeDigestAt(end.position);
    session.userActsText();
    session.text();
    session.free();
    counts.opened += 1;
    counts.steps += end.position;
  } catch (error) {
    assert.ok(!(error instanceof WebAssembly.RuntimeError), `the engine stopped at ${link}`);
    if (error.code === undefined) throw error;
    assert.notEqual(noticeForError(error).text, '');
    counts.broken += 1;
    if (error.code !== 'too-much-work') openPlayablePart(text, linked.byHand, work);
  }
}

/** Whatever part of a broken run the engine calls playable has to open. */
function openPlayablePart(text, userActions, work) {
  let part;
  try {
    part = engine.playablePart(text, userActions, work);
  } catch (error) {
    if (error.code === undefined) throw error;
    return;
  }
  engine.open(part.text, part.userActions).free();
}
