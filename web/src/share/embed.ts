// Generates the code that embeds a run in another page: HTML, MDX, Markdown or an iframe. Each includes a still picture as fallback.

import { language } from '../text/language';
import { shareWords } from '../text/share';
import { escaped } from './picture/markup';

export const embedFormats = ['html', 'mdx', 'markdown', 'iframe'] as const;
export type EmbedFormat = (typeof embedFormats)[number];

export interface Embed {
  /** Where the site serves the package's files; it ends with a slash. */
  folder: string;
  /** False where the site loads the script in every page already. */
  withScript: boolean;
  /** Show only the minimal controls. */
  bare: boolean;
  /** The fragment that leads to the moment. */
  link: string;
  /** The run as story text, and the moment in it. */
  story: string;
  at: string | null;
  /** The change that the run is compared with. */
  whatIf?: string | null | undefined;
  /** An SVG of the moment, and a sentence or two about it. */
  picture: string;
  words: string;
}

export function embedCode(format: EmbedFormat, embed: Embed): string {
  const { folder, withScript, bare, link, story, at, picture, words } = embed;
  const whatIf = embed.whatIf ? ` what-if="${escapeForTemplates(embed.whatIf)}"` : '';
  const controls = `${bare ? ' controls="minimal"' : ''}${language ? ` lang="${language.code}"` : ''}`;
  const pageLink = (...parameters: string[]) => {
    const query = [...parameters, ...(language ? [`lang=${language.code}`] : [])].join('&');
    return escaped(`${folder}index.html${query && `?${query}`}${link}`);
  };
  const element = `<highwater-playground link="${escaped(link)}"${controls}>`;
  // React runs a script that it renders only if the script is `async`.
  const script = withScript
    ? [`<script type="module" async src="${escaped(folder)}highwater-playground.js"></script>`, '']
    : [];
  const image = `<img alt="${escapeForTemplates(words)}" width="100%" src="${dataUrl(picture)}" />`;
  const lines = {
    // The div makes it a block for Markdown converters that do not know the tag.
    html: [
      ...script,
      '<div>',
      element,
      // Make the SVG full width. This uses an attribute, because a strict content security policy refuses inline style.
      withoutBraces(picture).replace(/ width="[\d.]+" height="[\d.]+" role/, ' width="100%" role'),
      `<p>${escapeForTemplates(words)} <a href="${pageLink()}">${shareWords.playIt}</a></p>`,
      '</highwater-playground>',
      '</div>',
    ],
    mdx: [...script, element, `  ${image}`, '</highwater-playground>'],
    // Jekyll reads Markdown inside a tag only with `markdown="1"`.
    markdown: [
      ...script,
      [
        `<highwater-playground${at === null ? '' : ` at="${escapeForTemplates(at)}"`}${whatIf}${controls} markdown="1">`,
        fenced(story),
        image,
        '</highwater-playground>',
      ].join('\n\n'),
    ],
    iframe: [
      `<iframe src="${bare ? pageLink('controls=minimal') : pageLink()}" title="${escapeForTemplates(words)}" width="100%" height="640" loading="lazy"></iframe>`,
      `<noscript>${image}</noscript>`,
    ],
  };
  return `${lines[format].join('\n')}\n`;
}

/** Turns typed or pasted text into a folder's address: drops quotes, query and file name, and adds `https://` before a bare host. */
export function folderOf(typed: string): string {
  const address = typed.replace(/^[\s"'“‘]+|[\s"'”’]+$/g, '').replaceAll('\\', '/');
  const folder = address.replace(/[?#].*/, '').replace(/[^/]*\.(js|html)$/i, '');
  const withScheme = /^[\w-]+(\.[\w-]+)*\.[a-z]{2,}(\/|$)/i.test(folder) ? `https://${folder}` : folder;
  return withScheme.endsWith('/') ? withScheme : `${withScheme || '.'}/`;
}

function fenced(story: string): string {
  let fence = '```';
  while (story.includes(fence)) fence += '`';
  return `${fence}highwater\n${story.trim()}\n${fence}`;
}

function escapeForTemplates(text: string): string {
  return withoutBraces(escaped(text));
}

/** Braces begin an expression in MDX and in the templates of Jekyll and Hugo. */
function withoutBraces(markup: string): string {
  return markup.replaceAll('{', '&#123;');
}

/** Base64 has no character that Markdown or a template would read. */
function dataUrl(svg: string): string {
  const bytes = Array.from(new TextEncoder().encode(svg), (byte) => String.fromCharCode(byte));
  return `data:image/svg+xml;base64,${btoa(bytes.join(''))}`;
}
