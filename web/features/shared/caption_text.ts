// A caption in plain text, for a slider's value, a picture's description or its reading time.

import type { CaptionText, Words } from '../../src/text/words';

/** A caption's headline and text as one translated text. */
export function captionAsText(words: Words, caption: CaptionText): string {
  const { headline, text } = words.caption(caption);
  return `${headline} ${text}`;
}
