// Texts about links and of the Share dialog.

import type { ProblemText } from './problem';
import { sentenceCase } from './quantity';

/** An error in a link. The page then offers to play the first story instead. */
const badLink = (title: string, text: string): ProblemText => ({ title, text, recovery: 'first-story' });

/** What is wrong with a link, and what to do about it. */
export const linkProblems = {
  damaged: badLink(
    'This link is damaged.',
    'It was cut off or altered, so it cannot be read. Copy the whole address, from #v1. to its last character.',
  ),
  tooLong: badLink('This link is too long.', 'It exceeds the size limit for a story, and was not read.'),
  newerFormat: (version: number) =>
    badLink(
      'This link is newer than this page.',
      `It has format ${version}, and this page reads format 1. Reload to get the newest page.`,
    ),
  invalidField: (field: string) =>
    badLink(
      'This link cannot be read.',
      `Its field ${field} is invalid. The link was altered, or was not made by Highwater.`,
    ),
  cannotDecompress: badLink(
    'This browser cannot unpack links.',
    'Links are compressed, and this browser lacks DecompressionStream. Use a recent browser.',
  ),
  storyUnknown: (name: string) =>
    badLink(`There is no story called ${name} here.`, 'The link was made with a version that has this story.'),
  storyBroken: (message: string) => badLink('The story of this link cannot be played.', message),
  slowToPlay: (message: string): ProblemText => ({
    title: 'This link takes a long time to play.',
    text: `Its run is large or long. The page may not respond for seconds or minutes while it is computed. ${sentenceCase(message)}.`,
    recovery: 'play-anyway',
  }),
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
  if (made === here && isSameStory && isSameOutcome) return null;
  const facts: string[] = [];
  if (made !== here) facts.push(`It was made with engine ${made}; this is ${here}.`);
  if (!isSameStory) facts.push('The story has been changed since; it is played as it is now.');
  const outcome = isSameOutcome
    ? 'The result at this moment matches the one stored in the link.'
    : 'The result at this moment differs from the one stored in the link, so its author saw something else.';
  const titleIfDifferent =
    made === here
      ? 'This link gives a different result than when it was made.'
      : 'This link is from another version, and gives a different result.';
  const title = isSameOutcome ? 'This link is from another version, and gives the same result.' : titleIfDifferent;
  return { title, text: [...facts, outcome].join(' '), recovery: null, isNotice: isSameOutcome };
}

export const shareWords = {
  title: 'Share',
  tabs: {
    link: 'Link',
    embed: 'Embed',
    story: 'Story',
    picture: 'Picture',
    text: 'Text',
    diagram: 'Sequence',
  },
  introductions: {
    link: 'Opens this story at this moment, with everything you did in it. The link contains the story and your actions; nothing is stored on a server.',
    embed: 'Plays from this moment in your own page. Until it has loaded, readers see its picture.',
    story:
      'The whole run as story text, including your actions. You can edit it, save it, and run it on the command line.',
    picture: 'For a README, a wiki, a chat or a slide: the stage and its caption as a file that needs no script.',
    text: 'The event log between two times.',
    diagram: 'The messages between two times as a Mermaid diagram, which GitHub and many documentation tools render.',
  },
  contentLabels: {
    link: 'The link',
    embed: 'The markup to paste',
    story: 'The story',
    picture: 'The picture as SVG',
    text: 'The text',
    diagram: 'The diagram',
  },
  copyButtons: {
    link: 'Copy link',
    embed: 'Copy embed',
    story: 'Copy story',
    picture: 'Copy SVG',
    text: 'Copy text',
    diagram: 'Copy diagram',
  },
  localFileNote:
    'This link names a file on your computer. The part that begins with # opens in any copy of the playground.',
  copied: 'Copied.',
  notCopied: 'The browser did not allow copying. It is selected: press Ctrl+C, or ⌘C on a Mac.',
  preview: 'What it looks like',
  from: 'From',
  to: 'To',
  seconds: 's',
  wholeRun: 'The whole run',
  sinceCaption: 'Since the caption began',
  includeRoutineTraffic: 'With routine traffic: heartbeats, idle fetches, Metadata, ApiVersions',
  playIt: 'Play it',
  tooLong: 'This run is too long for a link. Its story can be copied instead.',
  emptyInterval: 'Nothing happened between these times.',
  ownStory: 'A story of my own',
  characterCount: (letters: number) => `${letters} characters`,
} as const;

/** The Embed tab of the Share dialog. */
export const embedFormWords = {
  format: 'Format',
  formats: { html: 'HTML', mdx: 'MDX', markdown: 'Markdown fence', iframe: 'iframe' },
  folder: 'Where does your site serve the files?',
  copyFiles: 'To put them into a site: npx highwater-playground copy FOLDER',
  otherOrigin:
    'A page on another site can load them only if this server allows it (CORS). An iframe needs no such permission.',
  onlyLocal: 'This address works only on your computer. Your readers need one on your site, such as /highwater/.',
  minimalControls: 'With the time bar only',
  withScript: 'With the script tag',
} as const;

/** Shown before a run with names from the user's real cluster is shared. */
export const pastedNamesWords = {
  warning: 'This run has the names of your topics and racks. Whoever gets a link, an embed or an export can read them.',
  offer: 'They can be replaced with topic1, rack1 and so on. Broker ids, placement and settings stay.',
  replace: 'Replace the names',
  keep: 'Share with my names',
  title: 'Your cluster, with other names',
};
