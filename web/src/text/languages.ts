// The translations that the page can switch to. tools/translations/build.mjs fills the list, except in the
// build that packs everything into one script.

/**
 * `offer` asks whether to switch to the language, and `accept` and `decline` answer. These and `name` are in that
 * language.
 */
export interface Translation {
  code: string;
  name: string;
  offer: string;
  accept: string;
  decline: string;
}

export const translations: readonly Translation[] = [];
