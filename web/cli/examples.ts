// Finds the examples of a page: each <highwater-playground>, and each code block in the language `highwater`.

import { DomUtils, parseDocument } from 'htmlparser2';
import { inlineStory, type MarkupNode, unindented } from '../src/element/inline_story';
import { blanked, type Code, codeIn } from './code_blocks';
import type { SourceFile } from './source_file';

/** Line `n` of the text is line `line + n` of the file. Lines count from 0. */
export interface WrittenStory {
  text: string;
  line: number;
  /** Whether it is in a `<pre>` or a JavaScript template, where some characters have to be escaped. */
  escaping?: 'html' | 'template';
}

export interface Example {
  line: number;
  attributes: Partial<Record<string, string>>;
  story: WrittenStory | null;
}

type Element = ReturnType<typeof DomUtils.getElementsByTagName>[number];

export function examplesIn({ path, text }: SourceFile): Example[] {
  if (!/highwater/i.test(text)) return [];
  const code = codeIn(path, text);
  // The HTML parser gets the page with its code blanked out, and a tag in the place of each code block. That tells which
  // element a block is in, and hides the blocks that are commented out.
  const options = { withStartIndices: true, withEndIndices: true, recognizeSelfClosing: true };
  const page = parseDocument(masked(text, code), options);
  const lineAt = lineFinder(text);
  const blockAt = new Map(code.map(({ start, block }) => [start, block]));

  const blocksIn = (parent: Element | typeof page) =>
    DomUtils.getElementsByTagName('c', parent).flatMap((node) => {
      const block = blockAt.get(node.startIndex ?? -1);
      if (block === undefined) return [];
      const story = { text: block.text, line: lineAt(node.startIndex) + block.headLines };
      const isStory = /^[{. ]*highwater(?![\w-])/i.test(block.info);
      return [{ node, story, isStory, isSkipped: /\bnocheck\b/.test(block.info) }];
    });

  const inMarkup = (element: Element): WrittenStory | null => {
    const own = inlineStory<MarkupNode>(element);
    if (own === null) return null;
    const { children, name, startIndex } = own.node as Element;
    const start = children[0]?.startIndex ?? startIndex ?? 0;
    // From the page itself: backticks in a script were masked as if they were Markdown.
    const source = text.slice(start, (children.at(-1)?.endIndex ?? start - 1) + 1);
    const before = /^(\s|<[^>]*>|\{\s*`|```.*)*/.exec(source)?.[0] ?? '';
    const line = lineAt(start + before.length);
    const template = /^\s*\{\s*`([\s\S]*)`\s*\}\s*$/.exec(source)?.[1];
    if (template !== undefined)
      return { text: unindented(template.replace(/\\([\\`$])/g, '$1')), line, escaping: 'template' };
    return name === 'script' ? { text: unindented(source), line } : { text: own.text, line, escaping: 'html' };
  };

  const played = new Set<Element>();
  const elements = DomUtils.getElementsByTagName('highwater-playground', page).flatMap((element): Example[] => {
    const { attribs: attributes, startIndex } = element;
    const blocks = attributes.src || attributes.link ? [] : blocksIn(element);
    const story = inMarkup(element);
    const block = story
      ? undefined
      : (blocks.find(({ isStory }) => isStory) ?? (attributes.story ? undefined : blocks[0]));
    if (block !== undefined) played.add(block.node);
    if (block?.isSkipped || 'data-nocheck' in attributes) return [];
    return [{ line: lineAt(startIndex), attributes, story: block?.story ?? story }];
  });
  const alone = blocksIn(page).filter(({ node, isStory, isSkipped }) => isStory && !isSkipped && !played.has(node));
  return [...elements, ...alone.map(({ story }) => ({ line: story.line, attributes: {}, story }))].sort(
    (a, b) => a.line - b.line,
  );
}

function masked(text: string, code: Code[]): string {
  const parts = code.map(({ start, end, block }, i) => {
    const mask = (block === undefined ? '' : '<c/>').padEnd(end - start);
    return text.slice(code[i - 1]?.end ?? 0, start) + mask;
  });
  const mdxComment = /\{\/\*[\s\S]*?\*\/\}/g;
  // In prose, `a<b` or an unclosed `<title>` would make the parser swallow what follows. Slides keep Markdown in a textarea.
  const notATag = /<(?=\w[^<>]*<)|<(title|style|xmp|script)>(?![^<]*<\/)|<\/?textarea\b/gi;
  const whole = parts.join('') + text.slice(code.at(-1)?.end ?? 0);
  return whole.replace(mdxComment, blanked).replace(notATag, blanked);
}

function lineFinder(text: string): (offset: number | null) => number {
  const lines = new Uint32Array(text.length + 1);
  for (let i = 0, line = 0; i < text.length; i++) lines[i + 1] = text[i] === '\n' ? ++line : line;
  return (offset) => lines[offset ?? 0] ?? 0;
}
