// @ts-check
// Reads the Markdown of runbooks and reference pages. `#` and `##` begin a section, `### name` a part of it, and
// `#### name` a step of that part. The text before the first part is the part `lead`. A part or a step is prose and
// then fences.
//
// Only the English file has fences, so stories, log lines and commands exist once. A translation has the same
// headings with other prose. What it lacks is English. So is a section whose English has changed since its stamp,
// `<!-- en: 1a2b3c4d -->`, so that corrected advice cannot live on in another language.

import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import MarkdownIt from 'markdown-it';
import { readText } from '../../tools/run/read_text.mjs';

/** @typedef {{ info: string, content: string }} Fence */
/** @typedef {{ prose: string, fences: Fence[] }} Text */
/** @typedef {Text & { name: string }} Step */
/** @typedef {Text & { steps: Step[] }} Part */
/** @typedef {{ title: string, stamp?: string, parts: Partial<Record<string, Part>> }} Section */

const parser = new MarkdownIt();

const STAMP = /^<!-- en: (\w+) -->$/;
/** A change of these does not outdate a translation. */
const UNTRANSLATED_PARTS = ['group', 'lines', 'keywords', 'described', 'related', 'source'];

/** @param {string} source @returns {Section[]} */
export function parseOutline(source) {
  const lines = source.split('\n');
  const tokens = parser.parse(source, {});
  /** @type {Section[]} */
  const sections = [];
  /** @type {Part} */
  let part = { prose: '', fences: [], steps: [] };
  for (const [index, { type, tag, level, map, info, content }] of tokens.entries()) {
    if (level > 0 || map === null) continue;
    const text = part.steps.at(-1) ?? part;
    const block = lines.slice(...map).join('\n');
    const title = tokens[index + 1]?.content ?? '';
    if (type === 'heading_open' && tag === 'h4') part.steps.push({ name: title, prose: '', fences: [] });
    else if (type === 'heading_open') {
      part = { prose: '', fences: [], steps: [] };
      if (tag === 'h3') Object.assign(sections.at(-1)?.parts ?? {}, { [title]: part });
      else sections.push({ title, parts: { lead: part } });
    } else if (type === 'fence') text.fences.push({ info, content });
    else if (STAMP.test(block)) Object.assign(sections.at(-1) ?? {}, { stamp: STAMP.exec(block)?.[1] });
    else text.prose = `${text.prose}\n\n${block}`.trim();
  }
  return sections;
}

/** Empty if there is no such file. @param {string} stem The path without `.en.md`. @param {string} lang */
export function outlineFile(stem, lang) {
  const path = `${stem}.${lang}.md`;
  return existsSync(path) ? parseOutline(readText(path)) : [];
}

/** A hash of what an English section says, with its commands. Of a story only the captions count. @param {Section} _ */
export function stampOf({ title, parts }) {
  /** @param {Fence} fence */
  const shown = ({ info, content }) => (info.startsWith('highwater') ? content.match(/^say .*/gm) : content);
  const texts = Object.entries(parts).flatMap(([name, part]) =>
    part === undefined || UNTRANSLATED_PARTS.includes(name) ? [] : [{ ...part, name }, ...part.steps],
  );
  const said = texts.map(({ name, prose, fences }) => [name, prose, fences.map(shown)]);
  return createHash('sha256')
    .update(JSON.stringify([title, said]))
    .digest('hex')
    .slice(0, 8);
}

/**
 * The translation of each English section, whether or not it is current. It is found by its stamp, by its title if
 * that is a name, or else by its place, unless a section has been added or removed since.
 * @type {(english: Section[], translated: Section[]) => (Section | undefined)[]}
 */
export function counterparts(english, translated) {
  return english.map((section, index) => {
    const current = stampOf(section);
    return (
      translated.find(({ stamp }) => stamp === current) ??
      translated.find(({ title }) => title === section.title) ??
      (translated.length === english.length ? translated[index] : undefined)
    );
  });
}

/**
 * The English sections with the prose of their translations.
 * @type {(english: Section[], translated: Section[]) => Section[]}
 */
export function withTranslation(english, translated) {
  const others = counterparts(english, translated);
  return english.map((section, index) => {
    const other = others[index];
    if (other === undefined || (other.stamp !== undefined && other.stamp !== stampOf(section))) return section;
    const parts = Object.keys({ ...section.parts, ...other.parts }).map((name) => {
      const { prose = '', fences = [], steps = [] } = section.parts[name] ?? {};
      const otherPart = other.parts[name];
      const translatedSteps = steps.map((step) => {
        return { ...step, prose: otherPart?.steps.find(({ name }) => name === step.name)?.prose || step.prose };
      });
      return [name, { prose: otherPart?.prose || prose, fences, steps: translatedSteps }];
    });
    return { title: other.title, parts: Object.fromEntries(parts) };
  });
}

/** @param {string} stem @param {string} lang */
export const outlineIn = (stem, lang) => withTranslation(outlineFile(stem, 'en'), outlineFile(stem, lang));

/** The texts of a part that is a list, one item on each line. @param {Part | undefined} part */
export const itemsOf = (part) => part?.prose.match(/(?<=^- ).*/gm) ?? [];
