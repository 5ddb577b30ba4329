// @ts-check
// The files of runbooks and reference pages, and the figures in them.

import { readdirSync } from 'node:fs';
import { figureFence } from '../learn/fences.mjs';
import { itemsOf, outlineIn } from '../outline.mjs';

/** @import { Section } from '../outline.mjs' */

const FOLDER = 'extras/site/runbooks/texts';
export const SHARED_STEPS = 'extras/site/runbooks/steps';
export const ERRORS = 'extras/site/reference/errors';
export const SETTINGS = 'extras/site/reference/settings';

/** Each runbook's name, which is its address, and its path without `.en.md`. */
export const runbookFiles = readdirSync(FOLDER)
  .flatMap((file) => file.match(/.*(?=\.en\.md$)/) ?? [])
  .map((name) => ({ name, stem: `${FOLDER}/${name}` }));

export const allStems = [...runbookFiles.map(({ stem }) => stem), SHARED_STEPS, ERRORS, SETTINGS];

/** The fence of a section's figure. Without a text, it stands for the essay's figure. @param {Section} section */
export function figureIn({ parts }) {
  return Object.values(parts).flatMap((part) => part?.fences.flatMap((fence) => figureFence(fence) ?? []) ?? [])[0];
}

/**
 * The figures that have their story in these files. `labels` translates a figure's headlines in order, or else the
 * labels of its sweep and its bars; it is empty in English.
 * @param {string} lang
 */
export function figuresOfTexts(lang) {
  return allStems.flatMap((stem) =>
    outlineIn(stem, lang).flatMap((section) => {
      const fence = figureIn(section);
      return fence?.text ? { ...fence, labels: itemsOf(section.parts.captions) } : [];
    }),
  );
}
