// The problems and notices about links.

import { panelsLabels } from './labels/panels';
import type { ProblemText } from './problem';
import { formatSeconds } from './quantity';
import type { Words } from './words';

/** An error in a link. The page then offers to play the first story instead. */
const badLink = (texts: { title: string; text: string }): ProblemText => ({ ...texts, recovery: 'first-story' });

/** What is wrong with a link, and what to do about it. */
export const linkProblems = {
  damaged: (words: Words) => badLink(panelsLabels(words).damaged),
  tooLong: (words: Words) => badLink(panelsLabels(words).tooLong),
  newerFormat: (words: Words, version: number) => badLink(panelsLabels(words).newerFormat({ version })),
  invalidField: (words: Words, field: string) => badLink(panelsLabels(words).invalidField({ field })),
  cannotDecompress: (words: Words) => badLink(panelsLabels(words).cannotDecompress),
  storyUnknown: (words: Words, name: string) => badLink(panelsLabels(words).storyUnknown({ name })),
  storyBroken: (words: Words, message: string) => badLink({ title: panelsLabels(words).storyBroken, text: message }),
  slowToPlay: (words: Words): ProblemText => ({
    ...panelsLabels(words).slowToPlay,
    recovery: 'play-anyway',
  }),
};

/**
 * Says how a link's story or result differs; null if neither does. `made` is the link's version, `here` this page's.
 */
export function linkDifferenceNotice(
  words: Words,
  link: {
    made: string;
    here: string;
    isSameStory: boolean;
    isSameOutcome: boolean;
  },
): ProblemText | null {
  const labels = panelsLabels(words);
  const { made, here, isSameStory, isSameOutcome } = link;
  const isSameVersion = made === here;
  if (isSameStory && isSameOutcome) return null;
  const sentences: string[] = [];
  if (!isSameVersion) sentences.push(labels.otherVersion({ made, here }));
  if (!isSameStory) sentences.push(labels.storyChanged);
  sentences.push(labels.outcome({ isSameOutcome }));
  const title = isSameOutcome ? labels.sameResult : labels.otherResult({ isSameVersion });
  return { title, text: sentences.join(' '), recovery: null, isNotice: isSameOutcome };
}

/** The run has changed, but it still has the link's result. The times are in µs since the story's begin. */
export function movedMomentNotice(words: Words, before: number, now: number): ProblemText {
  const times = { before: formatSeconds(before), now: formatSeconds(now) };
  return { ...panelsLabels(words).moved(times), recovery: null, isNotice: true };
}
