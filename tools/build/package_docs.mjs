// @ts-check
// The manual as the npm package has it: all pages in one folder, with the page on embedding as the README.

import { manualFiles, manualText } from '../../extras/site/manual/sources.mjs';

/** The links that lead elsewhere in the package than in the repository. @type {Record<string, string>} */
const MOVED = {
  'README.md': 'manual.md',
  'embedding.md': 'README.md',
  '../extras/conformance/lab/conformance.html': 'conformance.html',
  '../web/examples/three_logs.html': 'three_logs.html',
  '../CHANGELOG.md': 'CHANGELOG.md',
};
const PICTURE = /^!\[.*\n\n/gm;
const RELATIVE_LINK = /\[([^\]]*)\]\((?!\w+:|#)([^)#\s]+)(#[^)]*)?\)/g;

/** Each page's name in the package, and its text. A link to a source file names that file; pictures go. */
export function packageDocs() {
  /** @type {(link: string, text: string, target: string, anchor?: string) => string} */
  const inPackage = (link, text, target, anchor = '') => {
    if (target in MOVED) return `[${text}](${MOVED[target]}${anchor})`;
    return manualFiles.includes(target) ? link : `${text} (\`${target.replace(/^\.\.\//, '')}\`)`;
  };
  return manualFiles.map((page) => ({
    name: MOVED[page] ?? page,
    text: manualText(page).replace(PICTURE, '').replace(RELATIVE_LINK, inPackage),
  }));
}
