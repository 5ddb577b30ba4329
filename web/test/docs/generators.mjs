// @ts-check
// The site generators that the package is tried in. Each has its configuration in the folder of its name under sites/.

import { asciidoc, markdown, mdx, vue, withFrontMatter } from './pages.mjs';

/**
 * @typedef {object} Generator
 * @property {import('./pages.mjs').Dialect} dialect
 * @property {import('./tools.mjs').Tool} tool What has to be installed.
 * @property {string} build A shell command.
 * @property {string} pages The folder of the pages.
 * @property {string} assets The folder that gets `highwater/`.
 * @property {string} output The folder of the built site.
 * @property {string} [base] The path that the site is published under, if not `/`.
 * @property {boolean} [addsBase] It puts that path in front of a script's address itself.
 * @property {string} [served] Where `highwater/` is in the built site, if not at its top.
 * @property {string} [stories] The folder of payments.story, if the generator does not publish it from beside the page.
 * @property {string} [src]
 * @property {string} [home] The name of the first page.
 * @property {string} [numbered] What follows the backticks of a fence with line numbers.
 * @property {(page: string) => string} [target] How a link names a page, if not by its source file.
 * @property {string[]} [dark] What to click for the dark theme. Without it, the site follows the system.
 * @property {boolean} [clientSide] It changes pages without loading a new document.
 * @property {number} [port] MkDocs navigates on the client only at the address that its configuration names.
 * @property {string} [nested] The address of guide/page.md, if `check` reads this generator's configuration.
 * @property {RegExp} [tolerated] Known errors in the browser's console.
 */

const base = '/handbook/';

/** Where a page is published as a folder, `src` is looked for in that folder first. */
const firstTry = /second\/payments\.story/;

/** @type {Record<string, Generator>} */
export const generators = {
  mkdocs: {
    dialect: markdown,
    tool: 'python',
    build: 'NO_MKDOCS_2_WARNING=true mkdocs build --strict --quiet',
    pages: 'docs',
    assets: 'docs',
    output: 'site',
    base,
    nested: 'guide/page/',
    port: 4380,
    // Instant navigation runs the story's script as JavaScript.
    tolerated: new RegExp(`${firstTry.source}|SyntaxError.*replaceWith`),
    numbered: 'highwater linenums="1"',
    dark: ['label[title=Dark]'],
    clientSide: true,
  },
  sphinx: {
    dialect: markdown,
    tool: 'python',
    build: 'sphinx-build -q -W . _site',
    pages: '.',
    assets: '_static',
    output: '_site',
    served: '_static/highwater',
    numbered: '{code-block} highwater\n:linenos:\n',
    dark: ['.theme-toggle'],
  },
  vitepress: {
    base,
    dialect: vue,
    nested: 'guide/page.html',
    tool: 'vitepress',
    build: 'vitepress build',
    pages: '.',
    assets: 'public',
    stories: 'public',
    output: '.vitepress/dist',
    numbered: 'highwater:line-numbers',
    dark: ['.VPSwitchAppearance'],
    clientSide: true,
  },
  mdbook: {
    dialect: markdown,
    tool: 'conda',
    build: 'mdbook build',
    pages: 'src',
    assets: 'src',
    output: 'book',
    dark: ['#mdbook-theme-toggle', '#mdbook-theme-navy'],
  },
  docusaurus: {
    base,
    dialect: mdx,
    nested: 'guide/page',
    tool: 'docusaurus',
    build: 'docusaurus build',
    pages: 'docs',
    assets: 'static',
    stories: 'static',
    output: 'build',
    numbered: 'highwater showLineNumbers',
    dark: ['[class*=colorModeToggle] button'],
    clientSide: true,
  },
  starlight: {
    base,
    // A click cancels Starlight's prefetch of the page.
    tolerated: new RegExp(`${firstTry.source}|(second|pasted)/ failed`),
    dialect: mdx,
    tool: 'astro',
    build: 'astro build',
    target: (page) => `${base}${page}/`,
    pages: 'src/content/docs',
    assets: 'public',
    stories: 'public',
    output: 'dist',
  },
  astro: {
    base,
    tolerated: firstTry,
    dialect: withFrontMatter('layout: ../Page.astro'),
    tool: 'astro',
    build: 'astro build',
    pages: 'src/pages',
    assets: 'public',
    stories: 'public',
    output: 'dist',
    target: (page) => `${base}${page}/`,
    clientSide: true,
  },
  quarto: {
    base,
    addsBase: true,
    dialect: { ...withFrontMatter(), extension: 'qmd' },
    tool: 'conda',
    build: 'quarto render --quiet',
    pages: '.',
    assets: '.',
    output: '_site',
    numbered: '{.highwater code-line-numbers="true"}',
    dark: ['.quarto-color-scheme-toggle'],
  },
  hugo: {
    base,
    tolerated: firstTry,
    dialect: withFrontMatter(),
    tool: 'conda',
    build: 'hugo',
    target: (page) => `${base}${page}/`,
    pages: 'content',
    assets: 'static',
    output: 'public',
    home: '_index',
    numbered: 'highwater {linenos=table}',
  },
  jekyll: {
    base,
    dialect: withFrontMatter('layout: page'),
    tool: 'jekyll',
    build: 'jekyll build --quiet',
    pages: '.',
    assets: '.',
    output: '_site',
    target: (page) => `${page}.html`,
  },
  antora: {
    dialect: asciidoc,
    tool: 'antora',
    pages: 'modules/ROOT/pages',
    assets: 'supplemental-ui',
    // Antora reads its pages from a repository with at least one commit.
    build:
      'git init -q && git -c user.name=test -c user.email=test@example.org commit -qm site --allow-empty ' +
      '&& antora playbook.yml',
    output: 'build/site',
    served: '_/highwater',
    stories: 'modules/ROOT/attachments',
    src: '_attachments/payments.story',
  },
  reveal: {
    base,
    dialect: markdown,
    tool: 'reveal',
    build: 'cp -R ../node_modules/reveal.js/dist reveal',
    pages: '.',
    assets: '.',
    output: '.',
    numbered: 'highwater [1-2|3]',
    clientSide: true,
  },
};
