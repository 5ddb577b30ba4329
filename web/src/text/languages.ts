// The translations that the page can switch to. tools/translations/build.mjs fills the list; the one-file script has none.

/** A language on offer. Its name, the offer to switch to it and both answers are written in that language. */
export interface Translation {
  code: string;
  name: string;
  offer: string;
  accept: string;
  decline: string;
}

export const translations: readonly Translation[] = [];
