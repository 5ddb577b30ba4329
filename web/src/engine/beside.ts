// The other files of the package, which lie beside the script unless a bundler or the one-file form has moved it.

/** In a variable, because bundlers try to resolve every `new URL(…, import.meta.url)` as a module. */
const script = import.meta.url;

export function beside(file: string): string {
  return new URL(file, script).href;
}

/** Whether the script is served from the package's folder, so that the playground's page is there too. */
export const hasPageBeside = /^https?:.*\/highwater-playground\.(?!inline)\w+\.js(\?|$)/.test(script);

/** Whether an address can be reached only from this computer, as a writer's preview. */
export function isLocal(address: string): boolean {
  return /^(file:|https?:\/\/(localhost|127\.0\.0\.1|0\.0\.0\.0|\[::1\])([:/]|$))/i.test(address);
}
