// @ts-check
// The engine's module as the page downloads it. The module exports `storyText` for other programs, but the page gets
// the stories' texts with their reels, or later. Blanks in their place cost next to nothing once compressed.

import { readFileSync } from 'node:fs';
import { shippedStories } from './shipped_stories.mjs';

export function pageModule() {
  const module = readFileSync(new URL('../web/engine/engine_bg.wasm', import.meta.url));
  for (const { text } of shippedStories()) {
    const bytes = Buffer.from(text.trimEnd());
    const start = module.indexOf(bytes);
    // A story that was edited after the engine was built is not found, and stays.
    if (start >= 0) module.fill(' ', start, start + bytes.length);
  }
  return module;
}
