// Finds the story that an element should play: its `src`, its content, or its `story` attribute, in that order.

import { inTime } from '../engine/download';
import type { StoryRequest } from '../model/story_opener';
import { partMissing, troubleText } from '../text/trouble';
import { inlineStory } from './inline_story';
import { fetchStory } from './story_file';

export class StorySource {
  readonly #host: HTMLElement;
  #text: string | undefined;

  /** `changed` is called when the content is another story: frameworks reuse an element from one page to the next. */
  constructor(host: HTMLElement, changed: () => void, signal: AbortSignal) {
    this.#host = host;
    reclaimContent(host);
    this.#text = inlineStory<Node>(host)?.text;
    const observer = new MutationObserver(() => {
      const text = inlineStory<Node>(host)?.text;
      // Highlighters and theme switches rebuild the code without changing it.
      if (text === this.#text) return;
      this.#text = text;
      changed();
    });
    observer.observe(host, { childList: true, characterData: true, subtree: true });
    signal.addEventListener('abort', () => observer.disconnect());
  }

  async story(): Promise<StoryRequest | { problem: string }> {
    const src = this.#host.getAttribute('src');
    if (src) return fetchStory(src);
    const own = inlineStory<Node>(this.#host);
    if (own !== null) return { text: own.text };
    const name = this.#host.getAttribute('story');
    return name ? { name } : null;
  }

  /** Null if the course has no story of this name. */
  async level(name: string): Promise<StoryRequest | { problem: string }> {
    const course = await inTime('the course', import('../engine/course')).catch(() => null);
    return course === null ? { problem: troubleText(partMissing('course')).text } : course.storyOfLevel(name);
  }

  /** The level that the attribute `learn` names, if `text` is that level's story. The element's link may hold another story. */
  async levelWithText(text: string): Promise<string | undefined> {
    const name = this.#host.getAttribute('learn');
    const level = name ? await this.level(name) : null;
    return level !== null && 'text' in level && level.text === text ? level.level : undefined;
  }
}

/**
 * Some Markdown converters take an unknown tag for inline text and write `<p><highwater-playground></p> code
 * <p></highwater-playground></p>`. Browsers close the element with the first paragraph, which leaves the code outside it and an
 * empty paragraph after the code. This moves the code back in, with the picture that may follow it.
 */
function reclaimContent(host: HTMLElement): void {
  if (!host.matches('p > :last-child:not([story], [link], [src])') || host.innerHTML.trim() !== '') return;
  const code = host.parentElement?.nextElementSibling;
  if (!code?.matches(':is(pre, script, :has(pre)):not(highwater-playground, :has(highwater-playground))')) return;
  const next = code.nextElementSibling;
  const content = next?.querySelector('img') ? [code, next] : [code];
  if (content.at(-1)?.nextElementSibling?.matches('p:empty')) host.append(...content);
}
