// The story file that the attribute `src` names.

import { storyFileWords as words } from '../text/embedded';

/** The file's text, or why there is none. Never rejects. */
export async function fetchStory(src: string): Promise<{ text: string } | { problem: string }> {
  const beside = await fetchText(src);
  if ('text' in beside || /^(\/|\w+:)/.test(src) || !/\/(index\.html)?$/.test(location.pathname)) return beside;
  // MkDocs, Hugo and Astro publish `page.md` as `page/`, so a file that the writer put beside it is one folder up.
  const above = await fetchText(`../${src}`);
  return 'text' in above ? above : beside;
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

/** Text in any of the encodings that editors and shells save in, without its byte order mark. */
export function decode(bytes: Uint8Array): { text: string; encoding: string } {
  const as = (encoding: string, fatal = false) => ({
    text: new TextDecoder(encoding, { fatal }).decode(bytes),
    encoding,
  });
  // UTF-16 begins with a byte order mark, or with an ASCII character of which one byte is zero.
  if (bytes[0] === 0xff || bytes[1] === 0) return as('utf-16le');
  if (bytes[0] === 0xfe || bytes[0] === 0) return as('utf-16be');
  try {
    return as('utf-8', true);
  } catch {
    return as('windows-1252');
  }
}
