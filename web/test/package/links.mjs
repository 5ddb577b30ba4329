// @ts-check
// Finds the dead links of an installed package, in its Markdown and its HTML.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Parser } from 'htmlparser2';
import { fromMarkdown } from 'mdast-util-from-markdown';

/** @typedef {{ links: string[], anchors: string[] }} Page */
/** @typedef {{ type: string, url?: string, value?: string, children?: MarkdownNode[] }} MarkdownNode */

/** @param {MarkdownNode} node @returns {MarkdownNode[]} */
const withDescendants = (node) => [node, ...(node.children ?? []).flatMap(withDescendants)];

/** A heading's anchor as GitHub and npm make it. @param {MarkdownNode} heading */
function anchorOf(heading) {
  const text = withDescendants(heading).map(({ value }) => value ?? '');
  return text
    .join('')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}_ -]/gu, '')
    .replaceAll(' ', '-');
}

/** @param {string} text @returns {Page} */
function readMarkdown(text) {
  const nodes = withDescendants(fromMarkdown(text));
  return {
    links: nodes.flatMap(({ url }) => url ?? []),
    anchors: nodes.filter(({ type }) => type === 'heading').map(anchorOf),
  };
}

/** @param {string} text @returns {Page} */
function readHtml(text) {
  /** @type {Page} */
  const page = { links: [], anchors: [] };
  /** @type {(name: string, value: string) => void} */
  const onattribute = (name, value) => {
    if (name === 'href' || name === 'src') page.links.push(value);
    if (name === 'id') page.anchors.push(value);
  };
  new Parser({ onattribute }).end(text);
  return page;
}

/** Each relative link of the folder's pages, and whether its file and anchor exist. @param {string} folder */
export function linksOf(folder) {
  const files = readdirSync(folder).filter((file) => /\.(md|html)$/.test(file));
  const pages = new Map(
    files.map((file) => {
      const read = file.endsWith('.md') ? readMarkdown : readHtml;
      return [file, read(readFileSync(join(folder, file), 'utf8'))];
    }),
  );
  return [...pages].flatMap(([file, { links }]) =>
    links
      .filter((link) => !/^\w+:/.test(link))
      .map((link) => {
        const { pathname, hash } = new URL(link, `http://package/${file}`);
        const target = pathname.slice(1) || 'index.html';
        const hasAnchor = hash === '' || pages.get(target)?.anchors.includes(decodeURIComponent(hash.slice(1)));
        return { file, link, isAlive: !link.startsWith('../') && existsSync(join(folder, target)) && hasAnchor };
      }),
  );
}
