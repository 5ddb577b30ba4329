// Opens a shared link: finds the story of its URL fragment, and prepares notices in case the story or engine has changed.

import type { Engine } from '../engine/engine';
import type { LinkContent, OpenedLink } from '../model/link_content';
import { frameWords } from '../text/frame';
import { linkNews, linkTrouble } from '../text/share';
import type { TroubleText } from '../text/trouble';
import { type LinkWrong, readLink } from './link';
import { storyHash } from './story_hash';

export async function openLink(fragment: string, engine: Engine): Promise<OpenedLink | { trouble: TroubleText }> {
  if (typeof DecompressionStream === 'undefined') return { trouble: linkTrouble.noUnpacking };
  const read = await readLink(fragment);
  return 'wrong' in read ? { trouble: troubleOf(read.wrong) } : resolveStory(read.linked, engine);
}

/** The shipped story that a link names, if any. Without acts of the user, its reel may be enough. */
export async function linkedStory(fragment: string): Promise<{ name: string; hasActs: boolean } | null> {
  if (typeof DecompressionStream === 'undefined') return null;
  const read = await readLink(fragment);
  if ('wrong' in read) return null;
  const { story, byHand } = read.linked;
  return 'name' in story ? { name: story.name, hasActs: byHand !== '' } : null;
}

function resolveStory(linked: LinkContent, engine: Engine): OpenedLink | { trouble: TroubleText } {
  const { story } = linked;
  const [linkVersion, ownVersion] = [linked.engine, engine.engineVersion()];
  const withNotices = (text: string, head: OpenedLink['head'], isSameStory: boolean): OpenedLink => ({
    linked,
    text,
    head,
    isAsMade: isSameStory && linkVersion === ownVersion,
    judge: (outcome) =>
      linkNews({ made: linkVersion, here: ownVersion, isSameStory, isSameOutcome: outcome === linked.outcome }),
    broken: ({ code, message }) => (code === 'too-much-work' ? linkTrouble.long(message) : linkTrouble.broken(message)),
  });
  if ('text' in story) {
    // Links carry the text of free play as it was when they were made, so it is recognised by its caption's id.
    const title = /^say free-play /m.test(story.text) ? frameWords.freePlay : '';
    return withNotices(story.text, { name: null, title, summary: '' }, true);
  }
  const listing = engine.stories().find(({ name }) => name === story.name);
  if (listing === undefined) return { trouble: linkTrouble.storyUnknown(story.name) };
  const text = engine.storyText(listing.name);
  return withNotices(text, listing, storyHash(text) === story.hash);
}

function troubleOf(wrong: LinkWrong): TroubleText {
  switch (wrong.kind) {
    case 'damaged':
      return linkTrouble.damaged;
    case 'too-long':
      return linkTrouble.tooLong;
    case 'newer':
      return linkTrouble.newer(wrong.version);
    case 'unreadable':
      return linkTrouble.unreadable(wrong.field);
  }
}
