// The problems and notices about links.

import { linkWords as words } from './labels/link';
import type { ProblemText } from './problem';
import { formatSeconds } from './quantity';

/** An error in a link. The page then offers to play the first story instead. */
const badLink = (texts: { title: string; text: string }): ProblemText => ({ ...texts, recovery: 'first-story' });

/** What is wrong with a link, and what to do about it. */
export const linkProblems = {
  damaged: () => badLink(words.damaged),
  tooLong: () => badLink(words.tooLong),
  newerFormat: (version: number) => badLink(words.newerFormat({ version })),
  invalidField: (field: string) => badLink(words.invalidField({ field })),
  cannotDecompress: () => badLink(words.cannotDecompress),
  storyUnknown: (name: string) => badLink(words.storyUnknown({ name })),
  storyBroken: (message: string) => badLink({ title: words.storyBroken, text: message }),
  slowToPlay: (message: string): ProblemText => ({ ...words.slowToPlay({ message }), recovery: 'play-anyway' }),
};

/**
 * Says how a link's story or result differs; null if neither does. `made` is the link's version, `here` this page's.
 */
export function linkDifferenceNotice(link: {
  made: string;
  here: string;
  isSameStory: boolean;
  isSameOutcome: boolean;
}): ProblemText | null {
  const { made, here, isSameStory, isSameOutcome } = link;
  const isSameVersion = made === here;
  if (isSameStory && isSameOutcome) return null;
  const sentences: string[] = [];
  if (!isSameVersion) sentences.push(words.otherVersion({ made, here }));
  if (!isSameStory) sentences.push(words.storyChanged);
  sentences.push(words.outcome({ isSameOutcome }));
  const title = isSameOutcome ? words.sameResult : words.otherResult({ isSameVersion });
  return { title, text: sentences.join(' '), recovery: null, isNotice: isSameOutcome };
}

/** The run has changed, but it still has the link's result. The times are in µs since the story's begin. */
export function movedMomentNotice(before: number, now: number): ProblemText {
  const times = { before: formatSeconds(before), now: formatSeconds(now) };
  return { ...words.moved(times), recovery: null, isNotice: true };
}
