// Where the element looks for the file that its attribute `src` names. The package's `check` follows the same rule.

/** The addresses to try in turn, relative to a page with this path. */
export function storyAddresses(src: string, pagePath: string): string[] {
  const isAbsolute = /^(\/|\w+:)/.test(src);
  const isPageAFolder = /\/(index\.html)?$/.test(pagePath);
  // MkDocs, Hugo and Astro publish `page.md` as `page/`, so a file that the writer put beside `page.md` is one folder
  // up.
  return isPageAFolder && !isAbsolute ? [src, `../${src}`] : [src];
}
