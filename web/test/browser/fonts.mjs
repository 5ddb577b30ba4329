// @ts-check
// The page uses the system's fonts. These functions give it fonts from npm instead, on any operating system. On Linux,
// fonts.conf also replaces the system's fonts and hinting for the whole browser.

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';

/** @param {string} name */
const dejaVu = (name) => `dejavu-fonts-ttf/ttf/${name}.ttf`;
/** @param {string} weight */
const noto = (weight) => `@expo-google-fonts/noto-sans/${weight}/NotoSans_${weight}.ttf`;

/** A variable font, with all weights in one file. */
export const INTER = '@fontsource-variable/inter/files/inter-latin-opsz-normal.woff2';

/**
 * The regular and the bold file of each. DejaVu is the widest of the common system fonts, and Noto the highest. Inter
 * has optical sizes, like Apple's system font.
 */
const FONTS = {
  DejaVu: [dejaVu('DejaVuSans'), dejaVu('DejaVuSans-Bold')],
  Noto: [noto('400Regular'), noto('700Bold')],
  Inter: [INTER, INTER],
};
const MONO = [dejaVu('DejaVuSansMono'), dejaVu('DejaVuSansMono-Bold')];

/** @typedef {keyof typeof FONTS} Font */
export const fontNames = /** @type {Font[]} */ (Object.keys(FONTS));

/** @param {string} family @param {string[]} files */
function facesOf(family, files) {
  return files.map((file, index) => {
    const base64 = readFileSync(createRequire(import.meta.url).resolve(file), 'base64');
    return { family, weight: index === 0 ? '400' : '700', base64 };
  });
}

/**
 * Call it before the page is loaded. The fonts are passed as bytes, so they are there before any text is measured.
 * @param {import('playwright-core').Page} page
 * @param {Font} font
 * @param {string} [declarations] More CSS for the element.
 */
export function useFont(page, font, declarations = '') {
  const faces = [...facesOf('Bundled Sans', FONTS[font]), ...facesOf('Bundled Mono', MONO)];
  return page.addInitScript(
    ({ faces, declarations }) => {
      for (const { family, weight, base64 } of faces) {
        const text = atob(base64);
        const bytes = new Uint8Array(text.length);
        for (let i = 0; i < text.length; i++) bytes[i] = text.charCodeAt(i);
        document.fonts.add(new FontFace(family, bytes, { weight }));
      }
      const sheet = new CSSStyleSheet();
      sheet.replaceSync(
        `highwater-playground { --hw-font: "Bundled Sans"; --hw-mono: "Bundled Mono"; ${declarations} }`,
      );
      document.adoptedStyleSheets = [sheet];
    },
    { faces, declarations },
  );
}

/**
 * For recorded pictures. With `geometricPrecision`, the words around the stage are equally wide on every system too.
 * @param {import('playwright-core').Page} page
 */
export const useBundledFonts = (page) => useFont(page, 'DejaVu', 'text-rendering: geometricPrecision');
