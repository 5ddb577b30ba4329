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

/** An element or a code block to check. `story` is null if no story is written inside it. */
export interface Example {
  line: number;
  attributes: Partial<Record<string, string>>;
  story: WrittenStory | null;
}

type Element = ReturnType<typeof DomUtils.getElementsByTagName>[number];

export function examplesIn({ path, text }: SourceFile): Example[] {
  if (!/highwater/i.test(text)) return [];
  const code = codeIn(path, text);
  const markup = masked(text, code);
  const lineAt = lineFinder(text);

  // By offset, the code blocks that are not commented out. `takeBlock` removes those that belong to an element.
  const blocks = new Map<number | null, { story: WrittenStory; isStory: boolean; isSkipped: boolean }>();
  for (const { start, block } of code) {
    if (block === undefined || markup[start] !== '<') continue;
    blocks.set(start, {
      story: { text: block.text, line: lineAt(start) + block.headLines },
      isStory: /^[{. ]*highwater(?![\w-])/i.test(block.info),
      isSkipped: /\bnocheck\b/.test(block.info),
    });
  }
  // Removes and returns the code block that an element plays. `masked` has marked each block with `<c/>`.
  const takeBlock = (element: Element) => {
    const starts = DomUtils.getElementsByTagName('c', element).map(({ startIndex }) => startIndex);
    const start = starts.find((one) => blocks.get(one)?.isStory) ?? (element.attribs.story ? null : starts[0]) ?? null;
    const block = blocks.get(start);
    blocks.delete(start);
    return block;
  };

  const page = parseDocument(markup, { withStartIndices: true, withEndIndices: true, recognizeSelfClosing: true });
  const examples = DomUtils.getElementsByTagName('highwater-playground', page).flatMap((element): Example[] => {
    const { attribs: attributes, startIndex } = element;
    const story = storyInMarkup(element, text, lineAt);
    const block = story || attributes.src || attributes.link ? undefined : takeBlock(element);
    if (block?.isSkipped || 'data-nocheck' in attributes) return [];
    return [{ line: lineAt(startIndex), attributes, story: block?.story ?? story }];
  });
  for (const { story, isStory, isSkipped } of blocks.values()) {
    if (isStory && !isSkipped) examples.push({ line: story.line, attributes: {}, story });
  }
  return examples.sort((a, b) => a.line - b.line);
}

/** The element's story if it is a script, a `<pre>`, or Markdown's indented code. */
function storyInMarkup(element: Element, page: string, lineAt: (offset: number) => number): WrittenStory | null {
  const inline = inlineStory<MarkupNode>(element);
  const { children, name, startIndex } = (inline?.node ?? element) as Element;
  const start = children[0]?.startIndex ?? startIndex ?? 0;
  // From the page itself: backticks in a script were masked as if they were Markdown.
  const source = page.slice(start, (children.at(-1)?.endIndex ?? start - 1) + 1);
  // What precedes the story's first line: whitespace, tags, the opening of a JSX template, or a fence.
  const leadIn = /^(\s|<[^>]*>|\{\s*`|```.*)*/.exec(source)?.[0] ?? '';
  const line = lineAt(start + leadIn.length);
  if (inline === null) {
    const isIndentedCode = !element.attribs.story && /^\n\n+( {4}|\t)\s*(#|cluster )/.test(source);
    return isIndentedCode ? { text: unindented(source), line } : null;
  }
  // In JSX the story is a template literal in braces.
  const template = /^\s*\{\s*`([\s\S]*)`\s*\}\s*$/.exec(source)?.[1]?.replace(/\\([\\`$])/g, '$1');
  if (template !== undefined) return { text: unindented(template), line, escaping: 'template' };
  return name === 'script' ? { text: unindented(source), line } : { text: inline.text, line, escaping: 'html' };
}

/** The page for the HTML parser: code and comments are blanked out, and `<c/>` marks the start of each code block. */
function masked(text: string, code: Code[]): string {
  const parts = code.map(({ start, end, block }, i) => {
    const mask = (block === undefined ? '' : '<c/>').padEnd(end - start);
    return text.slice(code[i - 1]?.end ?? 0, start) + mask;
  });
  const comment = /<!--[\s\S]*?-->|\{\/\*[\s\S]*?\*\/\}/g;
  // In prose, `a<b` or an unclosed `<title>` would make the parser swallow what follows. Slides keep Markdown in a textarea.
  const notATag = /<!--|<(?=\w[^<>]*<)|<(title|style|xmp|script)>(?![^<]*<\/)|<\/?textarea\b/gi;
  const whole = parts.join('') + text.slice(code.at(-1)?.end ?? 0);
  return whole.replace(comment, blanked).replace(notATag, blanked);
}

function lineFinder(text: string): (offset: number | null) => number {
  const lines = new Uint32Array(text.length + 1);
  for (let i = 0, line = 0; i < text.length; i++) lines[i + 1] = text[i] === '\n' ? ++line : line;
  return (offset) => lines[offset ?? 0] ?? 0;
}
