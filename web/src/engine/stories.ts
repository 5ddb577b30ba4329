// The shipped stories. Their texts are not part of the WebAssembly module, so an `Engine` is the module's exports plus these.

import type { Engine } from './engine';
import type { StoryError, StoryListing } from './view';

export interface ShippedStory {
  listing: StoryListing;
  text: string;
}

/** What the WebAssembly module implements. */
export type EngineExports = Omit<Engine, 'stories' | 'storyText'>;

/** `shipped` is asked at each call, because the page learns of stories as their files arrive. */
export function withStories<Exports extends EngineExports>(
  exports: Exports,
  shipped: () => readonly ShippedStory[],
): Exports & Engine {
  return {
    ...exports,
    stories: () => shipped().map(({ listing }) => listing),
    storyText(name) {
      const story = shipped().find(({ listing }) => listing.name === name);
      if (story === undefined) throw unknownStory(name, shipped());
      return story.text;
    },
  };
}

function unknownStory(found: string, shipped: readonly ShippedStory[]): StoryError {
  const expected = `stories are ${shipped.map(({ listing }) => listing.name).join(', ')}`;
  const reason = `unknown story ${found}; ${expected}`;
  return { code: 'unknown-story', line: 1, column: 1, found, expected, reason, message: `line 1, column 1: ${reason}` };
}
