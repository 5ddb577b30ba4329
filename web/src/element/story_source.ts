// Finds the story that the attributes or the content of a `<highwater-playground>` element ask for.

import { withTimeout } from '../engine/download';
import type { StoryRequest } from '../model/store/story_opener';
import { pageLabels } from '../text/labels/page';
import { type Problem, partMissing, problemText } from '../text/problem';
import { withTranslatedTitles } from '../text/translation';
import type { Words } from '../text/words';
import { inlineStory } from './inline_story';
import { storyAddresses } from './story_address';

type NoStory = { problem: Problem };

const noStory = (message: string, isTransient = false): NoStory => ({
  problem: { kind: 'story-broken', message, ...(isTransient && { isTransient }) },
});

/**
 * The story from the attribute `src`, else from the element's content, else from the attribute `story`. Null without
 * any.
 */
export async function loadOwnStory(words: Words, element: HTMLElement): Promise<StoryRequest | NoStory> {
  const src = element.getAttribute('src');
  if (src) return { ...(await fetchStoryFile(words, src)), isEmbedded: true, isFile: true };
  const inline = inlineStory<Node>(element);
  if (inline !== null) return { text: inline.text, isEmbedded: true };
  const name = element.getAttribute('story');
  return name ? { name } : null;
}

/** The text of the file that `src` names, or why there is none. Never rejects. */
async function fetchStoryFile(words: Words, src: string): Promise<{ text: string } | NoStory> {
  const [, inParentFolder] = storyAddresses(src, location.pathname);
  const fromGivenAddress = await fetchText(words, src);
  if ('text' in fromGivenAddress || inParentFolder === undefined) return fromGivenAddress;
  const fromParentFolder = await fetchText(words, inParentFolder);
  return 'text' in fromParentFolder ? fromParentFolder : fromGivenAddress;
}

async function fetchText(words: Words, address: string): Promise<{ text: string } | NoStory> {
  const labels = pageLabels(words);
  try {
    const [response, { decodeText }] = await withTimeout(
      address,
      Promise.all([fetch(address), import('../text/decode')]),
    );
    const { url, status } = response;
    if (!response.ok) return noStory(labels.httpError({ address: url, status }), /* isTransient */ status >= 500);
    const text = decodeText(new Uint8Array(await withTimeout(address, response.arrayBuffer())));
    // Development servers answer every unknown address with the site's own page.
    return /^\s*</.test(text) ? noStory(labels.foundWebPage({ address: url })) : { text };
  } catch {
    return noStory(labels.unreachable({ address }), /* isTransient */ true);
  }
}

/** The story of a level of the course. Null without a name, or if the course has no story of this name. */
export async function loadLevel(words: Words, name: string | null) {
  if (!name) return null;
  const course = await words.withLabels(import('../engine/course')).catch(() => null);
  if (course === null) return noStory(problemText(words, partMissing(words, 'course')).text, /* isTransient */ true);
  return withTranslatedTitles(words, course.storyOfLevel(name));
}

/** The problem that the course has no level of this name; null if it has, or without a name. */
export async function findUnknownLevel(name: string | null): Promise<Problem | null> {
  if (!name) return null;
  const { chapters } = await import('../engine/course');
  const names = chapters.flatMap(({ levels }) => levels.map((level) => level.name));
  return names.includes(name) ? null : { kind: 'story-unknown', name, names, isLevel: true };
}

/**
 * Calls `onChange` when the element's content becomes another story: frameworks reuse an element from one page to the
 * next.
 */
export function watchInlineStory(element: HTMLElement, onChange: () => void, signal: AbortSignal): void {
  let text = inlineStory<Node>(element)?.text;
  const observer = new MutationObserver(() => {
    const textBefore = text;
    text = inlineStory<Node>(element)?.text;
    // Highlighters and theme switches rebuild the code without changing it.
    if (text !== textBefore) onChange();
  });
  observer.observe(element, { childList: true, characterData: true, subtree: true });
  signal.addEventListener('abort', () => observer.disconnect());
}
