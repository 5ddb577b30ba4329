// @ts-check
// The site's pages as built, under a sub-path: their links, metadata and text.

import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'vitest';
import { shippedStories } from '../../../tools/build/shipped_stories.mjs';
import { crawl, fileOf } from '../browser/crawl.mjs';
import { serveDist } from '../browser/server.mjs';
import releasedAnchors from '../fixtures/released_manual_anchors.json' with { type: 'json' };
import releasedPages from '../fixtures/released_pages.json' with { type: 'json' };

const { siteAddress: top } = await serveDist();
const { pages, dead } = await crawl(top, ['gallery.html']);

const STORY = 'stories/min_isr_refuses_before_the_append/';
/** @param {string} path */
const sourceOf = (path) => readFileSync(`dist/${path}index.html`, 'utf8');

test('no link or anchor is dead, and links lead to every page', () => {
  assert.deepEqual(dead, []);
  const built = readdirSync('dist', { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.html'));
  const unreached = built.filter((file) => !pages.has(fileOf(top + file)));
  assert.deepEqual(unreached, ['404.html']);
});

test('each page has a title and a description of its own, an icon, and a link to the comparison with Kafka', () => {
  const seen = new Map();
  for (const [address, { title, meta, links, ids }] of pages) {
    for (const text of [`title: ${title}`, `description: ${meta.description ?? ''}`]) {
      assert.match(text, /: \S.{3}/, address);
      assert.equal(seen.get(text), undefined, `${address} repeats the ${text}`);
      seen.set(text, address);
    }
    assert.match(title, /Kafka/, address);
    // The library's example is a file to copy, so it has no part of the site around it.
    const frame = address === `${top}three_logs.html` ? [] : ['assets/icon.svg', 'conformance.html'];
    for (const file of frame) assert.ok(links.includes(top + file), address);
    assert.equal(new Set(ids).size, ids.length, `${address} repeats an id`);
  }
});

test('the translations of a page name each other, and no address is invented', () => {
  assert.deepEqual(pages.get(top + STORY)?.alternates, {
    en: top + STORY,
    es: `${top}es/${STORY}`,
    'zh-Hans': `${top}zh/${STORY}`,
    'x-default': top + STORY,
  });
  for (const [address, { alternates, lang }] of pages) {
    if (Object.keys(alternates).length > 0) assert.equal(alternates[lang], address);
    for (const other of Object.values(alternates)) assert.deepEqual(pages.get(fileOf(other))?.alternates, alternates);
  }
  assert.doesNotMatch(sourceOf(STORY), /canonical|og:url/);
});

test("every story's page has each caption with its picture, in each language", () => {
  for (const { listing, text } of shippedStories()) {
    const ids = [...text.matchAll(/^say (\S+)/gm)].map(([, id]) => id);
    for (const language of ['', 'es/', 'zh/']) {
      const path = `${language}stories/${listing.name}/`;
      const steps = [...sourceOf(path).matchAll(/<li id="step-(.*?)">\s*<h3>.+<\/h3>[\s\S]*?<\/li>/g)];
      const pictured = steps.filter(([step]) => /class="wide".*<rect.*class="narrow".*<rect/.test(step));
      assert.deepEqual(
        pictured.map(([, id]) => id),
        ids,
        path,
      );
    }
  }
});

test("the pages of an error and a setting have Kafka's facts, and a setting that sets a scene has none", () => {
  const text = (/** @type {string} */ path) => sourceOf(path).replace(/<[^>]*>/g, '');
  // Source: Errors in 4.3.1 and 2.5.1; ReplicationConfigs.REPLICA_LAG_TIME_MAX_MS_DEFAULT.
  assert.match(text('errors/NOT_LEADER_OR_FOLLOWER/'), /NotLeaderOrFollowerException.*NotLeaderForPartitionException/s);
  assert.match(text('settings/replica.lag.time.max.ms/'), /default\s+30000 ms.*Why did the ISR shrink\?/s);
  assert.equal(pages.has(`${top}settings/linger.ms/`), false);
});

test('each error has a cause, a remedy and a command, and each setting a recommendation', () => {
  const paths = [...pages.keys()].map((address) => address.slice(top.length));
  for (const path of paths.filter((path) => /(^|\/)errors\/./.test(path)))
    assert.match(sourceOf(path), /id="causes".*<li>.*id="remedy".*<p>.*kafka-[\w-]+\.sh/s, path);
  for (const path of paths.filter((path) => /(^|\/)settings\/./.test(path)))
    assert.match(sourceOf(path), /id="recommendation">.*<\/h2>\s*<p>/, path);
});

test('every address that was released still has its page', () => {
  const missing = releasedPages.filter((path) => !pages.has(fileOf(top + path)));
  assert.deepEqual(missing, []);
});

test('every anchor of the released manual is still a heading, or forwards to one', () => {
  for (const [name, anchors] of Object.entries(releasedAnchors))
    for (const id of anchors.split(' ')) {
      const path = `manual/${name}/`;
      const forward = sourceOf(path).match(new RegExp(`<a class="moved" id="${id}" href="(.*?)"`))?.[1];
      const { href, hash } = new URL(forward ?? `#${id}`, top + path);
      assert.ok(sourceOf(fileOf(href).slice(top.length)).match(`<h[23] id="${hash.slice(1)}"`), `${path}#${id}`);
    }
});

test('each guide is linked from its group of stories', () => {
  const links = pages.get(`${top}stories/`)?.links ?? [];
  for (const file of readdirSync('extras/site/stories/guides'))
    assert.ok(links.includes(`${top}manual/${file.replace('.md', '/')}`), file);
});

/** The ids of the headings in the gallery of 0.3.0. Its other anchors were the names of the stories. */
const GALLERY_GROUPS = `how-a-record-is-copied lost-records duplicates-and-order slow-followers-and-the-isr
  refused-and-stuck-writes what-consumers-see transactions restarts-and-maintenance bandwidth-disks-and-zones
  compaction-several-disks-and-new-topics elections-and-outages the-controller-quorum what-if-kafka-did-not-`;

test("nothing links to the gallery, and each of its anchors leads to that story's code or to that group", () => {
  const gallery = readFileSync('dist/gallery.html', 'utf8');
  const targets = new Map([...gallery.matchAll(/<a id="(.*?)" href="\.\/(.*?)"/g)].map(([, id, href]) => [id, href]));
  const names = releasedPages.flatMap((path) => path.match(/^stories\/(\w+)\/$/)?.[1] ?? []);
  assert.ok(names.length > 100);
  for (const name of names) assert.equal(targets.get(name), `stories/${name}/#embed`);
  for (const id of GALLERY_GROUPS.split(/\s+/)) assert.equal(targets.get(id), `stories/#${id.replace(/-$/, '')}`);
  assert.doesNotMatch(gallery, /<highwater-playground/);
  const linking = [...pages].filter(([, { links }]) => links.some((link) => fileOf(link) === `${top}gallery.html`));
  // Its own skip link is the only one.
  assert.deepEqual(
    linking.map(([address]) => address),
    [`${top}gallery.html`],
  );
});

test('the page for a missing file has links that hold at any depth', () => {
  const links = readFileSync('dist/404.html', 'utf8').match(/(?<= (?:href|src|action)=")[^"#]+/g) ?? [];
  assert.ok(links.some((link) => link === '/search/'));
  assert.deepEqual(
    links.filter((link) => !link.startsWith('/')),
    [],
  );
});

test('stories are under Learn, and a page of the manual lists only those for its own readers', () => {
  const current = (/** @type {string} */ path) => sourceOf(path).match(/aria-current="page">(.*?)</)?.[1];
  assert.deepEqual(['stories/', STORY, 'runbooks/'].map(current), ['Learn', 'Learn', 'Docs']);
  assert.match(sourceOf('learn/'), /class="byline">.*stories\/">Stories</);
  assert.doesNotMatch(sourceOf('runbooks/'), /stories\/">Stories</);
  const listed = (/** @type {string} */ name) => {
    const rail = sourceOf(`manual/${name}/`).match(/<nav class="rail" .*?<\/nav>/s)?.[0] ?? '';
    return ['embedding', 'architecture'].filter((page) => rail.includes(`/${page}/"`));
  };
  assert.deepEqual([listed('playground'), listed('contributing')], [['embedding'], ['architecture']]);
});

test('no page has inline code that the policy in the manual forbids', () => {
  const policy = readFileSync('docs/publishing.md', 'utf8');
  /** @type {(element: string, code: string) => string} */
  const unlessAllowed = (element, code) =>
    policy.includes(`'sha256-${createHash('sha256').update(code).digest('base64')}'`) ? '' : element;
  const withoutAllowed = (/** @type {string} */ html) =>
    html.replace(/<script id="[\w-]+">(.*?)<\/script>/s, unlessAllowed);
  const inline = /<style|<script(?![^>]*(src=|text\/x-highwater))|<[a-z][^<>]* (style|on[a-z]+)="/;
  const files = [...pages.keys()].map((address) => address.slice(top.length).replace(/(^|\/)$/, '$1index.html'));
  assert.deepEqual(
    files.filter((file) => inline.test(withoutAllowed(readFileSync(`dist/${file}`, 'utf8')))),
    [policy.match(/policy blocks only `(.*?)`/)?.[1]],
  );
});
