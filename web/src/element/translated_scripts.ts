// By language code, a function that loads the page's main script in that language. Empty until
// tools/translations/build.mjs fills it.

export const translatedScripts: Record<string, () => Promise<typeof import('./mounted')>> = {};
