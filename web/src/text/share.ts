// Texts about links and of the Share dialog.

import { clock, plural, sentenceCase } from './quantity';
import type { TroubleText } from './trouble';

/** What is wrong with a link, and what to do about it. */
export const linkTrouble = {
  damaged: {
    title: 'This link is damaged.',
    text: 'It was cut off or changed on its way, so it cannot be read. Right would be the whole address, from #v1. to its last letter.',
    way: 'first-story',
  },
  tooLong: {
    title: 'This link is too long.',
    text: 'It holds more than a story may have. What it says was not read.',
    way: 'first-story',
  },
  newer: (version: number) => ({
    title: 'This link is newer than this page.',
    text: `It has form ${version}, and this page reads form 1. Loading the page again brings the newest one.`,
    way: 'first-story',
  }),
  unreadable: (field: string) => ({
    title: 'This link cannot be read.',
    text: `Found something else than a link holds in its part ${field}. It was not made by Highwater, or changed since.`,
    way: 'first-story',
  }),
  noUnpacking: {
    title: 'This browser cannot unpack links.',
    text: 'A link is compressed; the browser has no DecompressionStream. One of the last years has.',
    way: 'first-story',
  },
  storyUnknown: (name: string) => ({
    title: `There is no story called ${name} here.`,
    text: 'The link names it. It was made with an engine that has it.',
    way: 'first-story',
  }),
  broken: (message: string) => ({
    title: 'The story of this link cannot be played.',
    text: message,
    way: 'first-story',
  }),
  long: (message: string) => ({
    title: 'This link takes long to play.',
    text: `Its run is large or long, and the page stands still while it is played for the first time: seconds, or minutes. ${sentenceCase(message)}.`,
    way: 'play-anyway',
  }),
} as const satisfies Record<string, TroubleText | ((...of: never[]) => TroubleText)>;

/** A notice about a link's replay, if one is needed. */
export function linkNews(of: {
  made: string;
  here: string;
  isSameStory: boolean;
  isSameOutcome: boolean;
}): TroubleText | null {
  const { made, here, isSameStory, isSameOutcome } = of;
  if (made === here && isSameStory && isSameOutcome) return null;
  const facts: string[] = [];
  if (made !== here) facts.push(`It was made with engine ${made}; this is ${here}.`);
  if (!isSameStory) facts.push('The story has been changed since; it is played as it is now.');
  const outcome = isSameOutcome
    ? 'What came of it by this moment is what the link says.'
    : 'What came of it by this moment is not what the link says: whoever made it saw something else.';
  const title = isSameOutcome ? 'This link is from another version, and comes out the same.' : otherwise(made === here);
  return { title, text: [...facts, outcome].join(' '), way: null, calm: isSameOutcome };
}

function otherwise(isSameEngine: boolean): string {
  return isSameEngine
    ? 'This link does not come out as it says.'
    : 'This link is from another version, and comes out otherwise.';
}

/** Texts of an exported picture. */
export const pictureWords = {
  foot: (story: string, time: number) => `${story} · at ${clock(time)} s · Highwater`,
  title: (story: string, time: number, headline: string | null) =>
    `${story}, at ${clock(time)} s${headline === null ? '' : `: ${headline}`}`,
  many: (partitions: number, brokers: number) => `${partitions} partitions on ${plural(brokers, 'broker')}.`,
} as const;

export const shareWords = {
  title: 'Share',
  close: 'Close',
  tabs: {
    link: 'Link',
    embed: 'Embed',
    story: 'Story',
    picture: 'Picture',
    text: 'Text',
    diagram: 'Sequence',
  },
  about: {
    link: 'Opens this story at this moment, with everything you did in it. It holds the story and your acts, not what came of them: whoever opens it plays the run again. Nothing is stored anywhere but in the link.',
    embed: 'Plays from this moment in your own page. Until it has loaded, readers see its picture.',
    story:
      'The whole run as a story: the lines that happened and what you did. It can be edited, kept in a file, and played by the command line.',
    picture: 'This moment as an SVG that needs nothing beside it.',
    text: 'What happened between two times, as the log tells it.',
    diagram:
      'The messages between two times in the language of Mermaid, which GitHub and many documentation tools draw.',
  },
  content: {
    link: 'The link',
    embed: 'The markup to paste',
    story: 'The story',
    picture: 'The picture as SVG',
    text: 'The text',
    diagram: 'The diagram',
  },
  copy: {
    link: 'Copy link',
    embed: 'Copy embed',
    story: 'Copy story',
    picture: 'Copy SVG',
    text: 'Copy text',
    diagram: 'Copy diagram',
  },
  onDisk: 'This link names a file on your computer. The part that begins with # opens in any copy of the playground.',
  copied: 'Copied.',
  notCopied: 'The browser did not allow copying. It is selected: press Ctrl+C, or ⌘C on a Mac.',
  download: 'Download SVG',
  downloaded: 'Downloaded.',
  fileName: (story: string) =>
    `${
      story
        .toLowerCase()
        .replace(/[^a-z0-9]+/g, '-')
        .replace(/^-|-$/g, '') || 'highwater'
    }.svg`,
  preview: 'What it looks like',
  dark: 'On dark paper',
  from: 'From',
  to: 'To',
  seconds: 's',
  wholeRun: 'The whole run',
  sinceCaption: 'Since the caption began',
  idle: 'With routine traffic: heartbeats, idle fetches, Metadata, ApiVersions',
  playIt: 'Play it',
  tooLong: 'This run is too long for a link. Its story can be copied instead.',
  nothing: 'Nothing happened between these times.',
  ownStory: 'A story of my own',
  length: (letters: number) => `${letters} letters`,
} as const;

export const embedFormWords = {
  format: 'Format',
  formats: { html: 'HTML', mdx: 'MDX', markdown: 'Markdown fence', iframe: 'iframe' },
  folder: 'Where does your site serve the files?',
  copyFiles: 'To put them into a site: npx highwater-playground copy FOLDER',
  otherOrigin:
    'A page on another site can load them only if this server allows it (CORS). An iframe needs no such permission.',
  onlyLocal: 'This address works only on your computer. Your readers need one on your site, such as /highwater/.',
  bare: 'With the time bar only',
  withScript: 'With the script tag',
} as const;

export const pastedNamesWords = {
  warning: 'This run has the names of your topics and racks. Whoever gets a link, an embed or an export can read them.',
  offer: 'They can be replaced with topic1, rack1 and so on. Broker ids, placement and settings stay.',
  replace: 'Replace the names',
  keep: 'Share with my names',
  title: 'Your cluster, with other names',
};
