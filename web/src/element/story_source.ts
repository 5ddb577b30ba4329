// Finds the story that an element's attributes or content ask for.

import { withTimeout } from '../engine/download';
import type { StoryRequest } from '../model/story_opener';
import { storyFileWords as words } from '../text/embedded';
import { decodeText } from '../text/file_text';
import { partMissing, problemText } from '../text/problem';
import { inlineStory } from './inline_story';

/** The story from the attribute `src`, else from the element's content, else from the attribute `story`. Null without any. */
export async function loadOwnStory(host: HTMLElement): Promise<StoryRequest | { problem: string }> {
  const src = host.getAttribute('src');
  if (src) return fetchStoryFile(src);
  const inline = inlineStory<Node>(host);
  if (inline !== null) return { text: inline.text };
  const name = host.getAttribute('story');
  return name ? { name } : null;
}

/** The text of the file that `src` names, or why there is none. Never rejects. */
async function fetchStoryFile(src: string): Promise<{ text: string } | { problem: string }> {
  const direct = await fetchText(src);
  const isAbsolute = /^(\/|\w+:)/.test(src);
  const isPageAFolder = /\/(index\.html)?$/.test(location.pathname);
  if ('text' in direct || isAbsolute || !isPageAFolder) return direct;
  // MkDocs, Hugo and Astro publish `page.md` as `page/`, so a file that the writer put beside it is one folder up.
  const fromParentFolder = await fetchText(`../${src}`);
  return 'text' in fromParentFolder ? fromParentFolder : direct;
}

async function fetchText(address: string): Promise<{ text: string } | { problem: string }> {
  try {
    const response = await fetch(address);
    if (!response.ok) return { problem: words.httpError(response.url, response.status) };
    const { text } = decodeText(new Uint8Array(await response.arrayBuffer()));
    // Development servers answer every unknown address with the site's own page.
    return /^\s*</.test(text) ? { problem: words.foundWebPage(response.url) } : { text };
  } catch {
    return { problem: words.unreachable(address) };
  }
}

/** The story of a level of the course. Null without a name, or if the course has no story of this name. */
export async function loadLevel(name: string | null) {
  if (!name) return null;
  const course = await withTimeout('the course', import('../engine/course')).catch(() => null);
  return course === null ? { problem: problemText(partMissing('course')).text } : course.storyOfLevel(name);
}

/** Calls `onChange` when the element's content becomes another story: frameworks reuse an element from one page to the next. */
export function watchInlineStory(host: HTMLElement, onChange: () => void, signal: AbortSignal): void {
  reclaimContent(host);
  let text = inlineStory<Node>(host)?.text;
  const observer = new MutationObserver(() => {
    const textBefore = text;
    text = inlineStory<Node>(host)?.text;
    // Highlighters and theme switches rebuild the code without changing it.
    if (text !== textBefore) onChange();
  });
  observer.observe(host, { childList: true, characterData: true, subtree: true });
  signal.addEventListener('abort', () => observer.disconnect());
}

/**
 * Some Markdown converters take an unknown tag for inline text and write `<p><highwater-playground></p> code
 * <p></highwater-playground></p>`. Browsers close the element with the first paragraph, which leaves the code outside it and an
 * empty paragraph after the code. This moves the code back in, with the picture that may follow it.
 */
function reclaimContent(host: HTMLElement): void {
  const endsAParagraph = host.matches('p > :last-child:not([story], [link], [src])');
  if (!endsAParagraph || host.innerHTML.trim() !== '') return;
  const code = host.parentElement?.nextElementSibling;
  if (!code?.matches(':is(pre, script, :has(pre)):not(highwater-playground, :has(highwater-playground))')) return;
  const next = code.nextElementSibling;
  const content = next?.querySelector('img') ? [code, next] : [code];
  if (content.at(-1)?.nextElementSibling?.matches('p:empty')) host.append(...content);
}
