// What the scripts of a translation export. tools/translations/language_files.mjs writes them.

import type { Dictionary } from './dictionary';
import type { LabelFactory } from './label_file';

export interface Language {
  /** The name of its folder in `messages`. */
  code: string;
  /** This and the next two are from its `language.json`. messages/README.md describes them. */
  tag: string;
  terms: Readonly<Record<string, readonly string[]>>;
  search: { fillerWords: string; synonyms: readonly string[] };
  /** By name, the files of labels that the first picture needs. */
  labels: Readonly<Record<string, LabelFactory>>;
  /** What the scripts that load on demand need. */
  loadOtherLabels(): Promise<{ labels: Language['labels']; dictionary: Dictionary }>;
  /** What the engine's answers need. */
  loadSentences(): Promise<{ sentences: string; dictionary: Dictionary }>;
}
