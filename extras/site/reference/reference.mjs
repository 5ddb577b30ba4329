// @ts-check
// The texts about errors and settings. Whatever has a section in errors.en.md or settings.en.md has a page.

import { outlineFile, outlineIn } from '../outline.mjs';
import { ERRORS, figureIn, SETTINGS } from '../runbooks/files.mjs';
import { logLinesOf } from '../runbooks/log_lines.mjs';
import { commonPlaceholdersOf } from '../runbooks/runbooks.mjs';

/** @type {(stem: string, folder: string) => [string, string][]} */
const pathsOf = (stem, folder) => outlineFile(stem, 'en').map(({ title }) => [title, `/${folder}/${title}/`]);

/** The page of each name. */
export const referencePaths = new Map([...pathsOf(ERRORS, 'errors'), ...pathsOf(SETTINGS, 'settings')]);

/** @param {string} stem @param {string} lang */
function pagesIn(stem, lang) {
  return outlineIn(stem, lang).map((section) => ({
    name: section.title,
    lang,
    path: `${referencePaths.get(section.title)}`,
    /** Markdown. */
    meaning: section.parts.lead?.prose ?? '',
    parts: section.parts,
    lines: logLinesOf(section.parts.lines),
    placeholders: commonPlaceholdersOf(Object.values(section.parts).flatMap((part) => part ?? [])),
    figure: figureIn(section)?.name,
  }));
}

/** @param {string} lang */
export const errorTextsIn = (lang) => pagesIn(ERRORS, lang);
/** @param {string} lang */
export const settingTextsIn = (lang) => pagesIn(SETTINGS, lang);
