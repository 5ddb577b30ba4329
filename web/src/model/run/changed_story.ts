import { pageLabels } from '../../text/labels/page';
import type { Words } from '../../text/words';
import type { StoryMetadata } from './branch';

/**
 * The metadata of a story after its text was changed. It is a new object, so that `isSameStory` takes it for another
 * story.
 */
export function metadataOfChangedStory(words: Words, story: StoryMetadata | null): StoryMetadata {
  if (story !== null && story.name === null) return { ...story };
  const labels = pageLabels(words);
  const title = story?.title ? labels.changedStoryTitle({ title: story.title }) : labels.changedUntitledStory;
  return { name: null, title, summary: story?.summary ?? '' };
}
