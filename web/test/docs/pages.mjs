// @ts-check
// The pages of every test site, as a writer would type them. All Markdown generators get the same Markdown.

import { readFileSync } from 'node:fs';

export const story = readFileSync(new URL('payments.story', import.meta.url), 'utf8').trimEnd();

/**
 * @typedef {object} Dialect
 * @property {string} extension
 * @property {(title: string) => string} head
 * @property {(markup: string) => string} raw How HTML is passed through.
 * @property {(info: string) => string} fence The story as a code block.
 * @property {string} script The story in a script element.
 * @property {(text: string, target: string) => string} link
 */

/** @type {Dialect} */
export const markdown = {
  extension: 'md',
  head: (title) => `# ${title}`,
  raw: (markup) => markup,
  fence: (info) => `\`\`\`${info}\n${story}\n\`\`\``,
  script: `<script type="text/x-highwater">\n${story}\n</script>`,
  link: (text, target) => `[${text}](${target})`,
};

/** @type {(...lines: string[]) => Dialect} */
export const withFrontMatter = (...lines) => ({
  ...markdown,
  head: (title) => ['---', `title: ${title}`, ...lines, '---'].join('\n'),
});

/** @type {Dialect} */
export const mdx = {
  ...withFrontMatter(),
  extension: 'mdx',
  script: `<script type="text/x-highwater">{\`\n${story}\n\`}</script>`,
};

/** Vue compiles a page's scripts as its own code, so a `<pre>` takes the script's place. */
export const vue = {
  ...markdown,
  script: `<pre class="language-highwater">\n${story.replaceAll('&', '&amp;').replaceAll('<', '&lt;')}\n</pre>`,
};

/** @type {Dialect} */
export const asciidoc = {
  extension: 'adoc',
  head: (title) => `= ${title}`,
  raw: (markup) => `++++\n${markup}\n++++`,
  fence: (info) => `[source,${info}]\n----\n${story}\n----`,
  script: `++++\n${markdown.script}\n++++`,
  link: (text, target) => `xref:${target}[${text}]`,
};

/**
 * The ids of the elements on the second page.
 * @param {import('./generators.mjs').Generator} generator
 */
export const formsOf = ({ numbered }) => ['fence', ...(numbered ? ['numbered'] : []), 'script', 'src'];

/**
 * File names and texts.
 * @param {import('./generators.mjs').Generator} generator
 * @param {string} pasted Code from Share.
 */
export function pagesOf(generator, pasted) {
  const { dialect, numbered = '', src = 'payments.story', home = 'index' } = generator;
  const { extension, head, raw, fence, script, link } = dialect;
  const target = generator.target ?? ((page) => `${page}.${extension}`);
  /** @type {(attributes: string, content: string) => string} */
  const element = (attributes, content) =>
    [raw(`<highwater-playground ${attributes} controls="minimal">`), content, raw('</highwater-playground>')].join(
      '\n\n',
    );
  /** @param {string} attributes */
  const withFallback = (attributes) =>
    raw(`<highwater-playground ${attributes} controls="minimal">\nWhat is seen before.\n</highwater-playground>`);
  /** @type {Record<string, string>} */
  const examples = {
    fence: element('id="fence"', fence('highwater')),
    numbered: element('id="numbered"', fence(numbered)),
    script: element('id="script"', script),
    src: withFallback(`id="src" src="${src}"`),
  };
  const pages = {
    [home]: [
      head('First page'),
      `${link('To the examples', target('second'))} ${link('To the pasted code', target('pasted'))}`,
      link('To the playable embed', target('playable')),
      withFallback('id="shipped" story="acks_0_1_and_all_wait_for_different_things"'),
    ],
    second: [
      head('Second page'),
      formsOf(generator)
        .map((form) => examples[form])
        .join('\n\nNext example.\n\n'),
    ],
    pasted: [head('Pasted'), raw(pasted)],
    playable: [
      head('Replication'),
      'Our order service writes to Kafka. Try what the brokers do with each record before you change a producer.',
      raw('<highwater-playground id="playable" controls="play"></highwater-playground>'),
      'The next section lists the settings that we use.',
    ],
  };
  return Object.fromEntries(
    Object.entries(pages).map(([name, blocks]) => [`${name}.${extension}`, `${blocks.join('\n\n')}\n`]),
  );
}

/**
 * The attributes of the elements on guide/page.md, right and wrong. payments.story is where the recipe puts it, and
 * beside.story is beside that page.
 */
export const TRIED_ATTRIBUTES = [
  ...['', '../', '../../', '../../../', '/', '/handbook/', '/other/'].map((path) => `src="${path}payments.story"`),
  ...['', '/guide/', '/handbook/guide/'].map((path) => `src="${path}beside.story"`),
  ...['learn="three_copies"', 'learn="three_copys"', 'story="replication_factor_two"'],
  ...['acks=all', 'ack=all'].map((change) => `story="acks_1_record_is_lost_when_its_leader_dies" what-if="${change}"`),
];

/** @param {import('./generators.mjs').Generator} generator */
export function nestedPage({ dialect }) {
  const element = (/** @type {string} */ attributes) =>
    `<highwater-playground ${attributes} controls="minimal">\nA fallback.\n</highwater-playground>`;
  return `${[dialect.head('Nested page'), ...TRIED_ATTRIBUTES.map(element)].join('\n\n')}\n`;
}
