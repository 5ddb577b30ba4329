// Finds the code in a page of Markdown, AsciiDoc or reStructuredText: blocks that hold stories, and all other code,
// because a <highwater-playground> tag inside code is only quoted and must not be checked.

import { fromMarkdown } from 'mdast-util-from-markdown';

export interface CodeSpan {
  /** `start` and `end` are offsets in the page. The span includes the code's delimiters. */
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
export function findCode(path: string, text: string): CodeSpan[] {
  if (/\.(html?|astro|vue|svelte|[jt]sx)$/i.test(path)) return [];
  if (/\.(adoc|asciidoc)$/i.test(path)) return blocksMatching(text, ASCIIDOC);
  if (/\.rst$/i.test(path)) return blocksMatching(text, RESTRUCTURED_TEXT);
  return markdownCode(text);
}

/** Replaces everything but line ends with spaces, so that offsets and line numbers stay as they are. */
export function blankOut(text: string): string {
  return text.replace(/[^\n]/g, ' ');
}

// In both patterns, `head` is everything before the code (with `info`, the language and options), and `body` is the
// code.
/** An optional `[source,LANGUAGE]` line and title, then code between two equal rows of dashes. */
const ASCIIDOC = /^(?<head>(?:\[[^,\n]*, *(?<info>.*)\]\n(?:\..*\n)?)?(?<rule>-{4,})\n)(?<body>[\s\S]*?)^\k<rule>$/gm;
/** A `.. code-block:: LANGUAGE` directive with its `:option:` lines, then the more deeply indented code. */
const RESTRUCTURED_TEXT = new RegExp(
  String.raw`^(?<head>(?<indent> *)\.\. (?:code-block|code|sourcecode):: *(?<info>.*\n(?: +:.*\n)*))` +
    String.raw`(?<body>(?:\n|\k<indent> .*)*)`,
  'gm',
);

function blocksMatching(text: string, pattern: RegExp): CodeSpan[] {
  return [...text.matchAll(pattern)].map(({ 0: whole, index, groups: { head = '', info = '', body = '' } = {} }) => ({
    start: index,
    end: index + whole.length,
    block: { info, text: body, headLines: head.split('\n').length - 1 },
  }));
}

type MarkdownNode = ReturnType<typeof fromMarkdown>['children'][number];

/**
 * Switches off Markdown's rules for indented code and HTML, so that fences are also found inside HTML (as in MDX) and
 * when indented (as in MkDocs' tabs). The key `null` is the parser's convention for "everywhere".
 */
const PARSER_OPTIONS = { extensions: [{ disable: { null: ['codeIndented', 'htmlFlow', 'htmlText'] } }] };

/** `offset` is where `text` begins in the page. */
function markdownCode(text: string, offset = 0): CodeSpan[] {
  const visit = (node: MarkdownNode): CodeSpan[] => {
    if ('children' in node) return node.children.flatMap(visit);
    const from = node.position?.start.offset ?? 0;
    const to = node.position?.end.offset ?? 0;
    const span = { start: offset + from, end: offset + to };
    if (node.type === 'inlineCode') return [span];
    if (node.type !== 'code') return [];
    // MyST, Sphinx's Markdown, writes the language after a directive: ```{code-block} highwater
    const info = `${node.lang ?? ''} ${node.meta ?? ''}`.replace(/^\{(code-block|code|sourcecode)\} */, '');
    // Other MyST directives and Quarto's raw blocks contain Markdown: blank out their fence lines and parse the inside.
    if (/^\{(?!highwater)=?[\w-]+\}/.test(info)) {
      const firstAndLastLine = /^.*|\n.*$/g;
      return markdownCode(text.slice(from, to).replace(firstAndLastLine, blankOut), span.start);
    }
    // MyST's `:option:` lines come before the code.
    const options = /^(:[\w-]+:.*\n)*/.exec(node.value)?.[0] ?? '';
    const block = {
      info: info + options,
      text: node.value.slice(options.length),
      // The opening fence, and one line for each option.
      headLines: options.split('\n').length,
    };
    return [{ ...span, block }];
  };
  return fromMarkdown(text, PARSER_OPTIONS).children.flatMap(visit);
}
