// The changelog is prose for users, and also the source of the corrections that a link's notice lists.

import MarkdownIt from 'markdown-it';
import { expect, it } from 'vitest';
import changelog from '../../../CHANGELOG.md?raw';
import { version } from '../../../package.json';
import { correctionsSince } from '../../src/link/corrections';

/** The sections as a reader sees them, the newest first. */
const releases = new MarkdownIt()
  .render(changelog)
  .split('<h2>')
  .slice(1)
  .map((html) => {
    const table = html.split('<h3>').find((section) => section.startsWith('Corrected runs')) ?? '';
    return { name: html.slice(0, html.indexOf('<')), html, rows: table.match(/<tr>\s*<td>/g)?.length ?? 0 };
  });

it('begins each version with prose, and begins with this version', () => {
  expect(releases[0]?.name).toBe(version);
  for (const { html } of releases) expect(html).toMatch(/^\d+\.\d+\.\d+<\/h2>\n<p>/);
});

it("gives a link's notice every corrected run of the later versions, and no other row", () => {
  const names = [...releases.map(({ name }) => name), '0.1.0'];
  const counts = names.map((_, index) => releases.slice(0, index).reduce((sum, { rows }) => sum + rows, 0));
  expect(names.map((name) => correctionsSince(name).length)).toEqual(counts);
  expect(counts.at(-1)).toBeGreaterThan(0);
  for (const { text } of correctionsSince('0.1.0')) expect(text).not.toMatch(/undefined|\]\(/);
});
