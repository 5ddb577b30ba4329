// Opens a shared link: finds the story of its URL fragment, and prepares notices in case the story or engine has
// changed.

import type { StoryCatalog } from '../engine/host';
import type { OpenedLink } from '../model/saved/link_content';
import type { ProblemText } from '../text/problem';
import { linkProblems, otherOutcomeNotice } from '../text/share';
import type { Words } from '../text/words';
import { correctionsSince } from './corrections';
import { readLink } from './link';
import { linkHash } from './link_hash';

/** Returns the link with its story, or else the error message for the user. */
export async function openLink(
  words: Words,
  fragment: string,
  catalog: StoryCatalog,
): Promise<OpenedLink | { trouble: ProblemText }> {
  const result = await readLink(words, fragment);
  if ('trouble' in result) return result;
  const { story, outcome: linkOutcome, engine: linkVersion } = result.linked;
  const shippedStory = 'name' in story ? catalog.stories().find(({ name }) => name === story.name) : undefined;
  if ('name' in story && shippedStory === undefined) return { trouble: linkProblems.storyUnknown(words, story.name) };
  const text = 'text' in story ? story.text : catalog.storyText(story.name);
  const isSameStory = 'text' in story || linkHash(catalog, text) === story.hash;
  const differences = { made: linkVersion, here: catalog.engineVersion(), isSameStory };
  const withCorrections = (notice: ProblemText) => ({ ...notice, corrections: correctionsSince(linkVersion) });
  return {
    content: result.linked,
    text,
    metadata: shippedStory ?? { name: null, title: '', summary: '' },
    isUnchanged: isSameStory && linkVersion === catalog.engineVersion(),
    noticeForOutcome: (outcome) =>
      outcome === linkOutcome ? null : withCorrections(otherOutcomeNotice(words, differences)),
    withCorrections,
    noticeForError: ({ code, message }) =>
      code === 'too-much-work' ? linkProblems.slowToPlay(words) : linkProblems.storyBroken(words, message),
  };
}

/**
 * The shipped story that a link names, if any. Without acts of the user, the story's recording can show it before the
 * engine loads.
 */
export async function shippedStoryIn(
  words: Words,
  fragment: string,
): Promise<{ name: string; hasActs: boolean } | null> {
  const result = await readLink(words, fragment);
  if ('trouble' in result) return null;
  const { story, byHand: userActsText } = result.linked;
  return 'name' in story ? { name: story.name, hasActs: userActsText !== '' } : null;
}
