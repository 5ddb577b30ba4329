// Ranks the site's pages for what people type: a word, a whole question, a setting, or a line from a stack trace.
// MiniSearch scores with BM25, so a rare word counts more than a common one.

import MiniSearch from 'minisearch';
import { searchOptions, termsOf, type Vocabulary, wholeNamesIn } from '../../web/src/lesson/search_terms';

export type { Vocabulary };

export interface SearchDocument {
  kind: 'story' | 'error' | 'setting' | 'essay' | 'manual';
  /** From the site's top. */
  path: string;
  title: string;
  /** Shown below the title. */
  summary: string;
  /** The names of the error or setting that the page is about. A query with one of them has it first. */
  names?: string;
  keywords?: string;
  text?: string;
  isNotKafka?: boolean;
}

export interface SearchData {
  documents: SearchDocument[];
  /** The label of each kind of document. */
  kinds: Record<string, string>;
  vocabulary: Vocabulary;
}

const WEIGHTS = { title: 3, keywords: 2, summary: 1.5, text: 0.5 };
const FIELDS = Object.keys(WEIGHTS) as (keyof typeof WEIGHTS)[];
/** Such a story shows what Kafka does not do. */
const NOT_KAFKA_WEIGHT = 0.4;
/** A page with less than this share of the best score mentions a word only in passing. */
const MIN_SCORE_SHARE = 0.05;
const MAX_RESULTS = 20;

const pageOf = ({ path }: SearchDocument) => path.replace(/#.*/, '');

/**
 * Returns the search. It gives the best match first, one for each page, or null if the query has no word to look for.
 */
export function siteSearch({ documents, vocabulary }: SearchData): (query: string) => SearchDocument[] | null {
  const tokenize = (text: string) => termsOf(text, vocabulary);
  const index = new MiniSearch<SearchDocument & { id: number }>({
    fields: FIELDS,
    tokenize,
    searchOptions: {
      ...searchOptions(documents.map((document) => FIELDS.flatMap((field) => tokenize(document[field] ?? '')))),
      boost: WEIGHTS,
      boostDocument: (id: number) => (documents[id]?.isNotKafka ? NOT_KAFKA_WEIGHT : 1),
    },
  });
  index.addAll(documents.map((document, id) => ({ ...document, id })));
  return (query) => {
    if (tokenize(query).length === 0) return null;
    const hits = index.search(query);
    const minScore = (hits[0]?.score ?? 0) * MIN_SCORE_SHARE;
    const names = wholeNamesIn(query);
    const named = documents.filter((document) => wholeNamesIn(document.names ?? '').some((one) => names.includes(one)));
    const ranked = hits.filter(({ score }) => score >= minScore).flatMap(({ id }) => documents[id] ?? []);
    const found = [...named, ...ranked];
    const pages = found.map(pageOf);
    return found.filter((document, place) => pages.indexOf(pageOf(document)) === place).slice(0, MAX_RESULTS);
  };
}
