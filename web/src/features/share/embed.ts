// Generates the code that embeds a run in another page: HTML, MDX, Markdown or an iframe. Each includes a still picture
// as fallback.

import { toBase64 } from '../../link/packed';
import { shareLabels } from '../../text/labels/share';
import type { Words } from '../../text/words';
import { escapeMarkup } from './picture/markup';

export const embedFormats = ['html', 'mdx', 'markdown', 'iframe'] as const;
export type EmbedFormat = (typeof embedFormats)[number];

export interface Embed {
  /** Where the site serves the package's files; it ends with a slash. */
  folder: string;
  /** False where the site loads the script in every page already. */
  withScript: boolean;
  hasMinimalControls: boolean;
  /** The URL fragment that leads to the moment. Markdown uses `story`, `at` and `whatIf` instead. */
  link: string;
  /** The run as story text, the moment in it, and the change that *What if …?* compares the run with. */
  story: string;
  at: string | null;
  whatIf?: string | null | undefined;
  /** An SVG of the moment, and a sentence or two about it. */
  picture: string;
  description: string;
}

export function embedCode(words: Words, format: EmbedFormat, embed: Embed): string {
  const { folder, withScript, hasMinimalControls, link, story, at, whatIf, picture, description } = embed;
  const options = attribute('controls', hasMinimalControls && 'minimal') + attribute('lang', words.language?.code);
  const pageLink = (parameter = '') => {
    const query = [parameter, words.language && `lang=${words.language.code}`].filter(Boolean).join('&');
    return escapeMarkup(`${folder}index.html${query && `?${query}`}${link}`);
  };
  // React runs a script that it renders only if the script is `async`.
  const scriptTag = `<script type="module" async src="${escapeMarkup(folder)}highwater-playground.js"></script>\n\n`;
  const script = withScript ? scriptTag : '';
  // Base64 has no character that Markdown or a template would interpret.
  const pictureUrl = `data:image/svg+xml;base64,${toBase64(new TextEncoder().encode(picture))}`;
  const image = `<img alt="${escapeText(description)}" width="100%" src="${pictureUrl}" />`;
  const startTag = `<highwater-playground${attribute('link', link)}${options}>`;
  const endTag = '</highwater-playground>';
  switch (format) {
    case 'html': {
      // The width is an attribute, because a strict content security policy refuses inline style.
      const svg = escapeBraces(picture).replace(/ width="[\d.]+" height="[\d.]+" role/, ' width="100%" role');
      const paragraph = `<p>${escapeText(description)} <a href="${pageLink()}">${shareLabels(words).playIt}</a></p>`;
      // The div makes it a block for Markdown converters that do not know the tag.
      return `${script}<div>\n${startTag}\n${svg}\n${paragraph}\n${endTag}\n</div>\n`;
    }
    case 'mdx':
      return `${script}${startTag}\n  ${image}\n${endTag}\n`;
    case 'markdown': {
      // Jekyll reads Markdown inside a tag only with `markdown="1"`.
      const attributes = `${attribute('at', at)}${attribute('what-if', whatIf)}${options} markdown="1"`;
      return `${script}<highwater-playground${attributes}>\n\n${codeFence(story)}\n\n${image}\n\n${endTag}\n`;
    }
    case 'iframe':
      return (
        `<iframe src="${pageLink(hasMinimalControls ? 'controls=minimal' : '')}" ` +
        `title="${escapeText(description)}" width="100%" height="640" loading="lazy"></iframe>\n` +
        `<noscript>${image}</noscript>\n`
      );
  }
}

/** An attribute with its leading space, or nothing if it has no value. */
export const attribute = (name: string, value?: string | false | null) =>
  value ? ` ${name}="${escapeText(value)}"` : '';

export function codeFence(story: string): string {
  let fence = '```';
  while (story.includes(fence)) fence += '`';
  return `${fence}highwater\n${story.trim()}\n${fence}`;
}

const escapeText = (text: string) => escapeBraces(escapeMarkup(text));

/** Braces begin an expression in MDX and in the templates of Jekyll and Hugo. */
const escapeBraces = (markup: string) => markup.replaceAll('{', '&#123;');
