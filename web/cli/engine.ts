// Starts the packaged engine in Node. `glue` is the script that wasm-bindgen generates for the WebAssembly module.

import { readFileSync } from 'node:fs';
import * as glue from '../engine/glue.js';
import type { Engine } from '../src/engine/engine';
import { packageUrl } from '../src/engine/package_url';
import { withStories } from '../src/engine/stories';
import { shippedStories } from '../src/engine/story_texts';

export type CheckingEngine = Engine & Pick<typeof glue, 'checkStory'>;

/** `withStories` gives the stories the titles and the order that the page has for them. */
export function startEngine(): CheckingEngine {
  glue.initSync({ module: readFileSync(new URL(packageUrl('../highwater-playground.wasm'))) });
  return withStories(glue, () => shippedStories);
}

/** Starts a fresh WebAssembly instance, because a panic leaves the old one unusable. */
export function restartEngine(): void {
  glue.__wbg_reset_state();
}
