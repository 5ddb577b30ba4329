// Finds stories by what people type: a word, a setting, an error's name or a whole question.

import MiniSearch from 'minisearch';
import type { ListedStory } from '../../src/engine/story_card';
import type { Words } from '../../src/text/words';
import { searchOptions, termsOf } from './search_terms';

/** How much a match counts in each field of a story's card. */
const WEIGHTS = { question: 3, title: 2, keywords: 2, group: 2, summary: 1, name: 0.5 };
const FIELDS = Object.keys(WEIGHTS) as (keyof typeof WEIGHTS)[];
/** A story that scores less than this share of the best score is dropped: it mentions a word only in passing. */
const MIN_SCORE_SHARE = 0.1;

/**
 * Returns a search function. That function gives the best match first, or null if the query has no word to look for.
 */
export function storySearch(words: Words, stories: readonly ListedStory[]): (query: string) => ListedStory[] | null {
  const tokenize = (text: string) => termsOf(text, words.language?.search ?? null);
  const index = new MiniSearch<ListedStory>({
    idField: 'name',
    fields: FIELDS,
    tokenize,
    searchOptions: {
      boost: WEIGHTS,
      ...searchOptions(stories.map((story) => FIELDS.flatMap((field) => tokenize(story[field] ?? '')))),
      // Stories named `without_…` switch off one of Kafka's rules and so do not show real Kafka. They get 40 % of their
      // score.
      boostDocument: (name: string) => (name.startsWith('without_') ? 0.4 : 1),
    },
  });
  index.addAll(stories);
  return (query) => {
    if (tokenize(query).length === 0) return null;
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
