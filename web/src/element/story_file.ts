// The story file that the attribute `src` names.

import { storyFileWords as words } from '../text/embedded';
import { decode } from '../text/file_text';

/** The file's text, or why there is none. Never rejects. */
export async function fetchStory(src: string): Promise<{ text: string } | { problem: string }> {
  const direct = await fetchText(src);
  const isAbsolute = /^(\/|\w+:)/.test(src);
  if ('text' in direct || isAbsolute || !/\/(index\.html)?$/.test(location.pathname)) return direct;
  // MkDocs, Hugo and Astro publish `page.md` as `page/`, so a file that the writer put beside it is one folder up.
  const fromParentFolder = await fetchText(`../${src}`);
  return 'text' in fromParentFolder ? fromParentFolder : direct;
}

async function fetchText(address: string): Promise<{ text: string } | { problem: string }> {
  try {
    const response = await fetch(address);
    if (!response.ok) return { problem: words.refused(response.url, response.status) };
    const { text } = decode(new Uint8Array(await response.arrayBuffer()));
    // Development servers answer every unknown address with the site's own page.
    return /^\s*</.test(text) ? { problem: words.isPage(response.url) } : { text };
  } catch {
    return { problem: words.unreachable(address) };
  }
}
