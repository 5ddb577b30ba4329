// The language in which texts are worded at this moment.
//
// The elements of a page share one copy of the scripts, and each may have another language. As with gettext, there is a
// current language, which an element sets whenever its code begins to run: in its events, in each change of its store,
// and in each drawing. Code that words a text after an `await` or in a timer must set it again (`rememberLanguage`).

/** Translations of texts that are written in English outside `messages`, by their `dictionaryKey`. */
export type Dictionary = Record<string, string>;

/** A translation. Its first script exports this; tools/translations/language_files.mjs writes the scripts. */
export interface Language {
  /** The name of its folder in `messages`. */
  code: string;
  /** This and the next three are from its `language.json`. docs/translations.md describes them. */
  tag: string;
  terms: Readonly<Record<string, readonly string[]>>;
  otherSenses: Readonly<Record<string, string>>;
  search: { fillerWords: string; synonyms: readonly string[] };
  /** Each file of labels, compiled. This and `dictionary` grow as its other scripts arrive. */
  labels: Record<string, object>;
  dictionary: Dictionary;
  /** What the scripts that load on demand need. */
  loadOtherLabels(): Promise<{ labels: Record<string, object>; dictionary: Dictionary }>;
  /** What the engine's answers need. */
  loadSentences(): Promise<{ sentences: string; dictionary: Dictionary }>;
}

/** Null for English, whose labels are part of the scripts. */
export let language: Language | null = null;

/** How many calls of `inLanguage` are running. */
let depth = 0;

/** Every kind of event whose handler may word a text. */
const EVENT_TYPES = `beforetoggle change click close contextmenu drop focusin input keydown paste pointerdown
  pointermove pointerover pointerup scroll submit toggle`.split(/\s+/);

export function setLanguage(wanted: Language | null): void {
  language = wanted;
}

/** Sets the language for `work`. If that interrupts the work of another element, this gets its language back. */
export function inLanguage<T>(wanted: Language | null, work: () => T): T {
  const interrupted = language;
  language = wanted;
  depth += 1;
  try {
    return work();
  } finally {
    depth -= 1;
    if (depth > 0) language = interrupted;
  }
}

/** Returns a function that sets the language of this moment again. Call it after an `await`, or in a timer. */
export function rememberLanguage(): () => void {
  const remembered = language;
  return () => setLanguage(remembered);
}

/** Sets an element's language before each handler of an event in its shadow root. */
export function setLanguageOnEvents(root: ShadowRoot, wanted: Language | null, signal: AbortSignal): void {
  for (const type of EVENT_TYPES) root.addEventListener(type, () => setLanguage(wanted), { capture: true, signal });
}

/** Wraps `compute` so that it runs once for each language. */
export function oncePerLanguage<T>(compute: () => T): () => T {
  const results = new Map<Language | null, T>();
  return () => {
    if (!results.has(language)) results.set(language, compute());
    return results.get(language) as T;
  };
}

/** Awaits a script that loads on demand, and the labels of such scripts in the current language. */
export async function withLabels<T>(script: Promise<T>): Promise<T> {
  const [loaded] = await Promise.all([script, loadOtherLabels(language)]);
  return loaded;
}

const completeLanguages = new WeakSet<Language>();

export const hasOtherLabels = (): boolean => language === null || completeLanguages.has(language);

async function loadOtherLabels(wanted: Language | null): Promise<void> {
  if (wanted === null || completeLanguages.has(wanted)) return;
  const { labels, dictionary } = await wanted.loadOtherLabels();
  Object.assign(wanted.labels, labels);
  Object.assign(wanted.dictionary, dictionary);
  completeLanguages.add(wanted);
}
