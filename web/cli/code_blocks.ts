// Finds the code in a page of Markdown, AsciiDoc or reStructuredText: blocks that hold stories, and all other code,
// because a <highwater-playground> tag inside code is only quoted and must not be checked.

import { fromMarkdown } from 'mdast-util-from-markdown';

export interface Code {
  /** Offsets in the page, with the delimiters. */
  start: number;
  end: number;
  /** Missing for code inside a sentence. */
  block?: {
    /** The language and options. */
    info: string;
    text: string;
    /** How many lines of delimiters and options come before the text. */
    headLines: number;
  };
}

/** The code blocks and inline code of a page. HTML and component files have neither. */
export function codeIn(path: string, text: string): Code[] {
  if (/\.(html?|astro|vue|svelte|[jt]sx)$/i.test(path)) return [];
  if (/\.(adoc|asciidoc)$/i.test(path)) return matches(text, ASCIIDOC);
  if (/\.rst$/i.test(path)) return matches(text, RESTRUCTURED_TEXT);
  return markdownCode(text);
}

/** Blanks of the same length, so that offsets and line numbers stay as they are. */
export function blanked(text: string): string {
  return text.replace(/[^\n]/g, ' ');
}

const ASCIIDOC = /^(?<head>(?:\[[^,\n]*, *(?<info>.*)\]\n(?:\..*\n)?)?(?<rule>-{4,})\n)(?<body>[\s\S]*?)^\k<rule>$/gm;
const RESTRUCTURED_TEXT =
  /^(?<head>(?<indent> *)\.\. (?:code-block|code|sourcecode):: *(?<info>.*\n(?: +:.*\n)*))(?<body>(?:\n|\k<indent> .*)*)/gm;

function matches(text: string, pattern: RegExp): Code[] {
  return [...text.matchAll(pattern)].map(({ 0: whole, index, groups: { head = '', info = '', body = '' } = {} }) => ({
    start: index,
    end: index + whole.length,
    block: { info, text: body, headLines: head.split('\n').length - 1 },
  }));
}

type MarkdownNode = ReturnType<typeof fromMarkdown>['children'][number];

/** As in MDX, a fence counts inside HTML and at any depth of indentation, where MkDocs has its tabs and admonitions. */
const syntax = { extensions: [{ disable: { null: ['codeIndented', 'htmlFlow', 'htmlText'] } }] };

function markdownCode(text: string, offset = 0): Code[] {
  const visit = (node: MarkdownNode): Code[] => {
    if ('children' in node) return node.children.flatMap(visit);
    const [from, to] = [node.position?.start.offset ?? 0, node.position?.end.offset ?? 0];
    const place = { start: offset + from, end: offset + to };
    if (node.type === 'inlineCode') return [place];
    if (node.type !== 'code') return [];
    const info = `${node.lang ?? ''} ${node.meta ?? ''}`.replace(/^\{(code-block|code|sourcecode)\} */, '');
    // Other MyST directives and Quarto's raw blocks contain Markdown: blank out their fence lines and parse the inside.
    if (/^\{(?!highwater)=?[\w-]+\}/.test(info)) {
      return markdownCode(text.slice(from, to).replace(/^.*|\n.*$/g, blanked), place.start);
    }
    const options = /^(:[\w-]+:.*\n)*/.exec(node.value)?.[0] ?? '';
    const block = {
      info: info + options,
      text: node.value.slice(options.length),
      headLines: options.split('\n').length,
    };
    return [{ ...place, block }];
  };
  return fromMarkdown(text, syntax).children.flatMap(visit);
}
