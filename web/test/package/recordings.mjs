// @ts-check
// `record`, and what `check` says about recordings. package.test.mjs runs these tests.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { story } from '../docs/pages.mjs';
import { releasedRecordings } from '../fixtures/released_recordings.mjs';
import { check, command, element, fence, folderWith } from './project.mjs';

const figure = (text = story, attributes = '') => element(fence(text), `controls="figure"${attributes}`);
/** @type {(cwd: string, file: string) => string} */
const read = (cwd, file) => readFileSync(join(cwd, file), 'utf8');
/** @param {string} cwd */
const reelsIn = (cwd) =>
  readdirSync(cwd, { recursive: true })
    .map(String)
    .filter((name) => name.endsWith('.reel'))
    .sort();
/** Problems and warnings. @type {(cwd: string, base?: string) => Promise<string>} */
const findings = async (cwd, base) =>
  (await check('.', { cwd, base, strict: true })).problems.map(({ message }) => message).join('\n');

test('record writes the file that a page names, and check fails until it has, and once the story changes', async () => {
  const page = (/** @type {string} */ text) => figure(text, ' recording="one.reel"');
  const cwd = folderWith({ 'docs/page.md': page(story).replaceAll('\n', '\r\n') });
  const checked = () => command(cwd, 'check', 'docs');
  assert.match(checked().stdout, /^docs.page\.md:1:1: recording="one\.reel": the site serves no such file/);
  assert.match(command(cwd, 'record', 'docs').stdout, /^docs.one\.reel: \d KB\n$/);
  assert.equal(checked().status, 0);

  folderWith({ 'docs/page.md': page(`# It's new.\n\n${story.replace('\nbegin', '\n  begin   # “now”')}`) }, cwd);
  assert.equal(await findings(cwd), '');
  folderWith({ 'docs/page.md': page(`${story}\nrun 1s`) }, cwd);
  assert.match(checked().stdout, /recording="one\.reel": it is not a recording of this story/);
  folderWith({ 'docs/other.md': page(story) }, cwd);
  assert.match(command(cwd, 'record', 'docs').stderr, /are different stories but share one recording/);
});

test('a # within any kind of quotes is no comment', async () => {
  /** @param {string[]} texts */
  const page = (texts) =>
    ['""', '“”', "''"]
      .map(([open, close], i) => figure(`${story}\nsay last ${open}No. #${texts[i]}${close}`, ` recording="${i}.reel"`))
      .join('\n');
  const cwd = folderWith({ 'page.md': page(['1', '1', '1']) });
  assert.equal(command(cwd, 'record', '.').status, 0);
  folderWith({ 'page.md': page(['2', '2', '2']) }, cwd);
  assert.equal((await findings(cwd)).match(/not a recording of this story/g)?.length, 3);
});

/** Up to 0.6.0, the essay's sweep expected a loss that only the old meaning of a plain `slow` gives. */
const PLAIN_SLOW = /^slow \S+ by=\S+$/gm;
const corrected = releasedRecordings.filter(({ source }) => source.match(PLAIN_SLOW) && /^sweep /m.test(source));
const unchanged = releasedRecordings.filter((recording) => !corrected.includes(recording));

test("a sweep whose result was corrected fails at its expectation, and passes after the changelog's step", async () => {
  const sources = corrected.map(({ source }) => source);
  assert.equal(sources.length, 5);
  const problemsOf = async (/** @type {string[]} */ stories) => {
    const cwd = folderWith(Object.fromEntries(stories.map((text, index) => [`${index}.story`, text])));
    return (await check('.', { cwd })).problems.map(({ message }) => message);
  };
  const problems = await problemsOf(sources);
  assert.equal(problems.filter((message) => message.includes('expected outcomes safe lost safe')).length, 5);
  assert.deepEqual(await problemsOf(sources.map((text) => text.replace(PLAIN_SLOW, '$& where=sender'))), []);
});

test("a release's recordings are warnings, and fail only with --strict or for another story", async () => {
  /** @param {string} addition */
  const pages = (addition) =>
    unchanged.map(({ name, source }) => figure(addition + source, ` recording="${name}"`)).join('\n');
  const files = Object.fromEntries(releasedRecordings.map(({ name, file }) => [name, file]));
  const cwd = folderWith({ ...files, 'page.md': pages('') });
  const { status, stdout } = command(cwd, 'check', '.');
  assert.equal(status, 0);
  assert.match(stdout, /^page\.md:1:1: warning: recording=.* from version 0\.\d+\.0, .*"highwater-playground record"/);
  assert.match(stdout, new RegExp(`0 problems, ${unchanged.length} warnings\n$`));

  const [first] = releasedRecordings;
  folderWith({ 'page.md': figure(first?.source, ` recording="${first?.name}"`) }, cwd);
  assert.equal(command(cwd, 'check', '--strict', '.').status, 1);
  folderWith({ 'page.md': figure(story, ` recording="${first?.name}"`) }, cwd);
  assert.equal((await check('.', { cwd })).problems.length, 1);
});

for (const { name, config, page, base, address, file } of [
  { name: 'plain files', config: {}, page: 'my page.html', address: 'my%20page-1.reel', file: 'my page-1.reel' },
  {
    name: 'MkDocs',
    config: { 'mkdocs.yml': '' },
    page: 'docs/a/b.md',
    address: '../b-1.reel',
    file: 'docs/a/b-1.reel',
  },
  {
    name: "MkDocs' index",
    config: { 'mkdocs.yml': '' },
    page: 'docs/index.md',
    address: 'index-1.reel',
    file: 'docs/index-1.reel',
  },
  {
    name: 'VitePress',
    config: { 'docs/.vitepress/config.ts': "export default { base: '/handbook/' }" },
    page: 'docs/a/b.md',
    address: '/handbook/recordings/b-1.reel',
    file: 'docs/public/recordings/b-1.reel',
  },
  {
    name: 'Astro',
    config: { 'astro.config.mjs': '' },
    page: 'src/pages/b.mdx',
    base: '/',
    address: '/recordings/b-1.reel',
    file: 'public/recordings/b-1.reel',
  },
  {
    name: 'Sphinx',
    config: { 'conf.py': 'html_static_path = ["assets"]' },
    page: 'a/b.md',
    address: '../_static/recordings/b-1.reel',
    file: 'assets/recordings/b-1.reel',
  },
  {
    name: 'Hugo',
    config: { 'hugo.toml': 'baseURL = "https://example.org/handbook/"' },
    page: 'content/b.md',
    address: '/handbook/recordings/b-1.reel',
    file: 'static/recordings/b-1.reel',
  },
  {
    name: 'Quarto',
    config: { '_quarto.yml': '' },
    page: 'a/b.qmd',
    address: '../highwater/recordings/b-1.reel',
    file: 'highwater/recordings/b-1.reel',
  },
  {
    name: 'Antora',
    config: { 'playbook.yml': 'ui:' },
    page: 'modules/ROOT/pages/b.html',
    address: '_attachments/recordings/b-1.reel',
    file: 'modules/ROOT/attachments/recordings/b-1.reel',
  },
  {
    name: 'a post of Jekyll',
    config: { '_config.yml': 'baseurl: ""' },
    page: '_posts/b.md',
    address: '/assets/recordings/b-1.reel',
    file: 'assets/recordings/b-1.reel',
  },
]) {
  test(`record names a recording, and changes nothing else in the page: ${name}`, async () => {
    const text = `\ufeff# Título 🙂\n\n${figure()}\n${element('', 'story="replication_factor_one"')}`.replaceAll(
      '\n',
      '\r\n',
    );
    const cwd = folderWith({ ...config, [page]: page.endsWith('.html') ? text.replace(/```.*/g, '<pre>') : text });
    const before = read(cwd, page);
    assert.equal(command(cwd, 'record', '.', ...(base ? ['--base', base] : [])).status, 0);
    assert.equal(read(cwd, page), before.replace(' controls', ` recording="${address}" controls`));
    assert.deepEqual(reelsIn(cwd), [file]);
    assert.equal(await findings(cwd, base), '');
  });
}

test('record takes no name that is in use, and leaves alone what would not use a recording', () => {
  const challenge = readFileSync('crates/scenario/course/design_on_a_budget.story', 'utf8');
  const large = 'cluster brokers=3\ntopic many partitions=41 replication-factor=1';
  const unused = [
    element(fence(challenge)),
    element(fence(story), 'what-if="acks=1"'),
    element(fence(large)),
    fence(story),
  ];
  const cwd = folderWith({
    'a.md': [figure(), figure(story, ' recording="a-2.reel"'), element('', 'src="b.story"'), ...unused].join('\n'),
    'a-1.reel': 'mine',
    'b.story': story,
  });
  const { status, stdout } = command(cwd, 'record', '.');
  assert.deepEqual([status, read(cwd, 'a-1.reel')], [0, 'mine']);
  assert.deepEqual(read(cwd, 'a.md').match(/(?<=recording=")[^"]+/g), ['a-3.reel', 'a-2.reel', 'b.reel']);
  assert.match(stdout, /^a\.md:\d+: not recorded: .* 40 partitions/m);
});

test('in MkDocs, the address of a file beside the page is corrected by record and reported by check', async () => {
  const page = (/** @type {string} */ address) => figure(story, `\n  title="a > b" RECORDING=${address}`);
  const cwd = folderWith({ 'mkdocs.yml': '', 'docs/page.md': page("'copy.reel'") });
  command(cwd, 'record', 'docs');
  assert.deepEqual([read(cwd, 'docs/page.md'), reelsIn(cwd)], [page('"../copy.reel"'), ['docs/copy.reel']]);
  assert.equal(await findings(cwd), '');

  folderWith({ 'docs/page.md': page('"copy.reel"') + element('', 'src="a.story"'), 'docs/a.story': story }, cwd);
  const { problems, warnings } = await check('docs', { cwd });
  assert.deepEqual(
    [problems, warnings.map(({ message }) => message.replace(/.*; /, ''))],
    [[], ['write recording="../copy.reel"', 'write src="../a.story"']],
  );
});

test('record names the line of a story that fails, rejects one that is too large, and writes the others', () => {
  const large = 'cluster brokers=3\ntopic many partitions=41 replication-factor=1';
  const cwd = folderWith({ 'good.story': story, 'large.story': large, 'wrong.story': story.replace('hw=1', 'hw=2') });
  const { status, stdout } = command(cwd, 'record', '.');
  assert.equal(status, 1);
  assert.match(stdout, /^large\.story:1: .* at most 40 partitions/m);
  assert.match(stdout, /^wrong\.story:\d+: found payments-0 hw=1; expected payments-0 hw=2$/m);
  assert.deepEqual(reelsIn(cwd), ['good.reel']);
});
