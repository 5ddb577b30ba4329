// The engine of the last build, started in Node, with the shipped stories.

import { readFileSync } from 'node:fs';
import * as glue from '../../web/engine/glue.js';
import { shippedStories } from './shipped_stories.mjs';

export function startEngine() {
  glue.initSync({ module: readFileSync(new URL('../../web/engine/engine_bg.wasm', import.meta.url)) });
  const stories = shippedStories();
  return {
    ...glue,
    stories: () => stories.map(({ listing }) => listing),
    storyText(name) {
      const story = stories.find(({ listing }) => listing.name === name);
      if (story === undefined) throw new Error(`There is no story called ${name}.`);
      return story.text;
    },
  };
}
