// URLs of the package's other files. They are beside this script, unless a bundler or the build of `highwater.html`
// moved the script.

/** In a variable, because bundlers try to resolve every `new URL(…, import.meta.url)` as a module. */
const scriptUrl = import.meta.url;

export function packageUrl(file: string): string {
  return new URL(file, scriptUrl).href;
}

/**
 * Whether this script is served under its name in the package (not the `inline` build), so that the other files are
 * beside it.
 */
export const isServedFromPackage = /^https?:.*\/highwater-playground\.(?!inline)\w+\.js(\?|$)/.test(scriptUrl);

/** Whether an address can be reached only from this computer, such as a local preview of a site. */
export function isLocalAddress(address: string): boolean {
  return /^(file:|https?:\/\/(localhost|127\.0\.0\.1|0\.0\.0\.0|\[::1\])([:/]|$))/i.test(address);
}
