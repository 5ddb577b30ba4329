// @ts-check
// The page uses the system's fonts. Recorded pictures must not depend on those, so they are taken with DejaVu from npm.

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';

const faces = [
  ['Bundled Sans', '400', 'DejaVuSans'],
  ['Bundled Sans', '700', 'DejaVuSans-Bold'],
  ['Bundled Mono', '400', 'DejaVuSansMono'],
  ['Bundled Mono', '700', 'DejaVuSansMono-Bold'],
].map(([family = '', weight = '', file]) => {
  const path = createRequire(import.meta.url).resolve(`dejavu-fonts-ttf/ttf/${file}.ttf`);
  return { family, weight, base64: readFileSync(path, 'base64') };
});

/**
 * Call it before the page is loaded. The fonts are passed as bytes, so they are there before any text is measured.
 * @param {import('playwright-core').Page} page
 */
export function useBundledFonts(page) {
  return page.addInitScript((faces) => {
    for (const { family, weight, base64 } of faces) {
      const text = atob(base64);
      const bytes = new Uint8Array(text.length);
      for (let i = 0; i < text.length; i++) bytes[i] = text.charCodeAt(i);
      document.fonts.add(new FontFace(family, bytes, { weight }));
    }
    const sheet = new CSSStyleSheet();
    // Without geometricPrecision, the width of a word depends on the system's font hinting.
    sheet.replaceSync(`highwater-playground {
      --hw-font: "Bundled Sans"; --hw-mono: "Bundled Mono"; text-rendering: geometricPrecision;
    }`);
    document.adoptedStyleSheets = [sheet];
  }, faces);
}
