// The language in which the page's scripts were built. Each translation is a build of its own, in which
// tools/translations/build.mjs replaces this file. In the English build the bundler removes whatever depends on
// `language`.

/** A language's `language.json`. docs/translations.md describes the fields. */
export interface Language {
  /** The name of its folder in `messages`. */
  code: string;
  tag: string;
  terms: Readonly<Record<string, readonly string[]>>;
  otherSenses: Readonly<Record<string, string>>;
  search: { fillerWords: string; synonyms: readonly string[] };
}

/** Null for English. */
export const language: Language | null = null;
