// URLs of the package's other files. They are in the script's folder, unless a bundler or the one-file build has moved it.

/** In a variable, because bundlers try to resolve every `new URL(…, import.meta.url)` as a module. */
const script = import.meta.url;

export function packageUrl(file: string): string {
  return new URL(file, script).href;
}

/** Whether the script is served from the package's folder, so that the playground's page is there too. */
export const isServedFromPackage = /^https?:.*\/highwater-playground\.(?!inline)\w+\.js(\?|$)/.test(script);

/** Whether an address can be reached only from this computer, such as a local preview of a site. */
export function isLocalAddress(address: string): boolean {
  return /^(file:|https?:\/\/(localhost|127\.0\.0\.1|0\.0\.0\.0|\[::1\])([:/]|$))/i.test(address);
}
