// The problems and notices about links.

import { linkWords as words } from './labels/link';
import type { ProblemText } from './problem';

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
 * Says how a link's engine version, story or result differs; null if none does. `made` is the link's version, `here`
 * this page's.
 */
export function linkDifferenceNotice(link: {
  made: string;
  here: string;
  isSameStory: boolean;
  isSameOutcome: boolean;
}): ProblemText | null {
  const { made, here, isSameStory, isSameOutcome } = link;
  const isSameVersion = made === here;
  if (isSameVersion && isSameStory && isSameOutcome) return null;
  const sentences: string[] = [];
  if (!isSameVersion) sentences.push(words.otherVersion({ made, here }));
  if (!isSameStory) sentences.push(words.storyChanged);
  sentences.push(words.outcome({ isSameOutcome }));
  const title = isSameOutcome ? words.sameResult : words.otherResult({ isSameVersion });
  return { title, text: sentences.join(' '), recovery: null, isNotice: isSameOutcome };
}
