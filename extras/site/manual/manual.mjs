// @ts-check
// The manual's pages. docs/README.md groups them by reader and describes each.

import { basename } from 'node:path';
import { cards, storyLinks } from '../built.mjs';
import { markdown, plainText } from '../markdown.mjs';
import { MOVED_ANCHORS, MOVED_TEXTS } from './moved_anchors.mjs';
import { manualFiles, manualText } from './sources.mjs';

/** The manual shows the screenshots that the tests keep up to date. */
const PICTURES = 'web/test/golden/pictures';

/** The guide that belongs to a group of stories, by the group's id. */
const GUIDES = {
  'what-consumers-see': 'groups.md',
  transactions: 'transactions.md',
  'bandwidth-disks-and-zones': 'capacity.md',
  'compaction-several-disks-and-new-topics': 'storage.md',
  'the-controller-quorum': 'quorum.md',
};

/** A shipped story has a page, and any other opens in the playground. @param {string} file */
function pathOfStory(file) {
  const card = cards.find(({ name }) => file === `crates/scenario/stories/${name}.story`);
  return card === undefined ? `/${storyLinks[file]}` : `/stories/${card.name}/`;
}

/**
 * The page for a link in `manualText`; null for a file of the repository, which the site does not have.
 * @param {string} link
 */
function pathOf(link) {
  const [file = '', anchor] = link.split('#');
  const hash = anchor === undefined ? '' : `#${anchor}`;
  if (file === '' || /^\w+:/.test(file)) return link;
  if (file === '../extras/site/learn/essay.en.md') return `/learn/${hash}`;
  if (file === '../extras/conformance/lab/conformance.html') return `/conformance.html${hash}`;
  if (file === '../web/examples/three_logs.html') return '/three_logs.html';
  if (file.endsWith('.story')) return pathOfStory(file.slice('../'.length));
  if (file === 'README.md') return `/manual/${hash}`;
  return manualFiles.includes(file) ? `/manual/${basename(file, '.md').toLowerCase()}/${hash}` : null;
}

/** Code that is just a story's name leads to its page. @param {string} html */
function withStoryLinks(html) {
  return html.replace(/<a .*?<\/a>|<code>(\w+)<\/code>/gs, (match, name) =>
    cards.some((card) => card.name === name) ? `<a href="/stories/${name}/">${match}</a>` : match,
  );
}

/**
 * Puts the playing element after each story, and after each piece of HTML or Markdown that is marked `live`.
 * @param {ReturnType<typeof markdown.parse>} tokens
 */
function withLiveExamples(tokens) {
  return tokens.flatMap((token) => {
    const { type, info, content } = token;
    if (type !== 'fence' || !/^highwater$| live$/.test(info)) return token;
    const element =
      info === 'highwater'
        ? `<highwater-playground controls="minimal">${storyScript(content)}</highwater-playground>`
        : asOnThisSite(content);
    return [
      token,
      Object.assign(Object.create(token), {
        type: 'html_block',
        content: `<figure class="player">${element}</figure>`,
      }),
    ];
  });
}

/** @param {string} story */
const storyScript = (story) => `<script type="text/x-highwater">\n${story}</script>`;

/** An example's element. The page has the script already. @param {string} code */
function asOnThisSite(code) {
  return code
    .replace(/<script type="module".*<\/script>/g, '')
    .replace(/```highwater\n(.*?)```/s, (_, story) => storyScript(story));
}

/** @param {string} source */
function render(source) {
  const tokens = withLiveExamples(markdown.parse(source, {}));
  const html = markdown.renderer
    .render(tokens, markdown.options, {})
    .replace(/<a href="([^"]*)">(.*?)<\/a>/gs, (_, link, text) => {
      const path = pathOf(link);
      return path === null ? text : `<a href="${path}">${text}</a>`;
    });
  return withStoryLinks(html).replaceAll(`<img src="../${PICTURES}/`, '<img loading="lazy" src="/manual/pictures/');
}

const [introduction = '', forUsers = '', forContributors = ''] = manualText('README.md').split(/^## /m);

const firstLine = (/** @type {string} */ text) => text.slice(0, text.indexOf('\n'));

/** @param {string} section */
const groupOf = (section) => ({
  title: firstLine(section),
  entries: [...section.matchAll(/^- \[(.+?)\]\((.+?)\): (.+)/gm)].map(([, title, link = '', about = '']) => ({
    title,
    path: pathOf(link),
    description: plainText(markdown.renderInline(about)).replace(/^./, (letter) => letter.toUpperCase()),
  })),
});

/** One part for each kind of reader. */
const parts = [forUsers, forContributors].map((text) => ({
  title: firstLine(text),
  id: firstLine(text).toLowerCase().replaceAll(' ', '-'),
  isForContributors: text === forContributors,
  groups: text.split(/^### /m).slice(1).map(groupOf),
}));
const groups = parts.flatMap((part) => part.groups);

/** @param {typeof groups} among @param {string} file */
const entryOf = (among, file) => among.flatMap(({ entries }) => entries).find(({ path }) => path === pathOf(file));

const contributorsGroups = parts.flatMap((part) => (part.isForContributors ? part.groups : []));

/** @type {(html: string) => string[]} */
const anchorsIn = (html) => html.match(/(?<=<h[2-6] id=")[^"]+/g) ?? [];

/** The anchors that a page no longer has, each with its new address. @param {string} name @param {string} html */
function movedAnchors(name, html) {
  const heir = MOVED_TEXTS[name];
  const inherited = heir === undefined ? [] : anchorsIn(render(manualText(`${heir}.md`)));
  const targets = { ...Object.fromEntries(inherited.map((id) => [id, `${heir}#${id}`])), ...MOVED_ANCHORS[name] };
  const kept = anchorsIn(html);
  return Object.entries(targets)
    .filter(([id]) => !kept.includes(id))
    .map(([id, target]) => ({ id, path: `/manual/${target.replace('#', '/#')}` }));
}

const pages = manualFiles
  .filter((file) => file !== 'README.md')
  .map((file) => {
    const path = pathOf(file);
    const entry = entryOf(groups, file);
    if (entry === undefined) console.warn(`docs/README.md does not list ${file}, so no page links to it.`);
    const [, heading = file, html = ''] = render(manualText(file)).match(/<h1[^>]*>(.*?)<\/h1>(.*)/s) ?? [];
    const title = plainText(heading);
    const isForContributors = entryOf(contributorsGroups, file) !== undefined;
    const moved = movedAnchors(basename(file, '.md'), html);
    return { path, title, description: entry?.description ?? title, html, isForContributors, moved };
  });

/** The files of the pictures that the pages show. */
export const manualPictures = manualFiles.flatMap(
  (file) => manualText(file).match(new RegExp(`${PICTURES}/[\\w-]+\\.png`, 'g')) ?? [],
);

const guides = Object.fromEntries(Object.entries(GUIDES).map(([group, file]) => [group, entryOf(groups, file)]));

export const manual = { introduction: plainText(render(introduction.replace(/^# .*/, ''))), parts, pages, guides };
