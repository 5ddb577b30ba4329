// Finds stories by what people type: a word, a setting, an error's name or a whole question.

import MiniSearch from 'minisearch';
import type { ListedStory } from '../engine/story_card';
import { language } from '../text/language';
import { fillerWords, phrases, synonyms } from '../text/story_finder';
import { normaliseTranslated } from './translated_search';

/** How much a match counts in each field of a story's card. */
const WEIGHTS = { question: 3, title: 2, keywords: 2, group: 2, summary: 1, name: 0.5 };
/** A story that scores less than this share of the best score is dropped: it mentions a word only in passing. */
const MIN_SCORE_SHARE = 0.1;

/**
 * Returns a search function. That function gives the best match first, or null if the query has no word to look for.
 */
export function storySearch(stories: readonly ListedStory[]): (query: string) => ListedStory[] | null {
  const index = new MiniSearch<ListedStory>({
    idField: 'name',
    fields: Object.keys(WEIGHTS),
    tokenize: termsOf,
    searchOptions: {
      boost: WEIGHTS,
      // The last word may be half typed.
      prefix: (_, i, terms) => i === terms.length - 1,
      // A longer word may have one typing error.
      fuzzy: (term) => (term.length > 5 ? 1 : false),
      // Stories named `without_…` switch off one of Kafka's rules and so do not show real Kafka. They get 40 % of their
      // score.
      boostDocument: (name: string) => (name.startsWith('without_') ? 0.4 : 1),
    },
  });
  index.addAll(stories);
  return (query) => {
    if (termsOf(query).length === 0) return null;
    const withAllWords = index.search(query, { combineWith: 'AND' });
    const hits = withAllWords.length > 0 ? withAllWords : index.search(query);
    const minScore = (hits[0]?.score ?? 0) * MIN_SCORE_SHARE;
    // A story whose question is exactly the query comes first, even if others score higher.
    const exactMatch = stories.find(({ question }) => question?.toLowerCase() === query.trim().toLowerCase());
    const found = hits
      .filter(({ score }) => score >= minScore)
      .flatMap(({ id }) => stories.filter(({ name }) => name === id));
    return [...new Set(exactMatch === undefined ? found : [exactMatch, ...found])];
  };
}

/**
 * Splits a text into search terms: filler words are dropped; any other word becomes its first synonym, or else its
 * stem.
 */
function termsOf(text: string): string[] {
  const lowerCase = (language ? normaliseTranslated(text, language.search) : text).toLowerCase();
  const phrasesAsWords = phrases.reduce((text, [phrase, word]) => text.replace(phrase, word), lowerCase);
  const words = phrasesAsWords.match(/[\p{L}\p{N}]+/gu) ?? [];
  return words
    .filter((word) => !fillerWords.has(word))
    .map((word) => synonyms.find((group) => group.includes(word))?.[0] ?? wordStem(word));
}

/** "restarts", "restarted" and "restarting" have one stem. */
const wordStem = (word: string) => word.replace(/^(.{3,}?)(ing|ed|es|e|s)$/, '$1');
