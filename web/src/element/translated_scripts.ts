// Loads the main script of a translation, by the language's code. tools/translations/build.mjs fills the table.

export const translatedScripts: Record<string, () => Promise<typeof import('./mounted')>> = {};
