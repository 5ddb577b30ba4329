// @ts-check
// The stories, runbooks, errors and settings that have a page, with the links between them. The links come from
// the English texts, so they are the same in every language.
//
// A story is *about* an error or a setting if its question, answer, captions or search words name it. It only *has*
// a setting that its lines set, and an error that is in its traffic.

import { cards, content } from './built.mjs';
import { kafkaError, kafkaErrors } from './errors/errors.mjs';
import { errorTextsIn, referencePaths, settingTextsIn } from './reference/reference.mjs';
import { runbooksIn } from './runbooks/runbooks.mjs';
import { dictionary, hasMessage, say } from './words.mjs';

const RELATED_COUNT = 4;
/** A name in a story's answer counts more than any number of captions with it. */
const ANSWER_WEIGHT = 4;

/** A name without a dot, such as `retries`, is a setting only before `=`. @param {string} name */
function settingPattern(name) {
  const end = name.includes('.') ? '(?!\\.?\\w)' : '(?==)';
  return new RegExp(`(?<![\\w.])${name.replaceAll('.', '\\.')}${end}`);
}

const settingNames = [...new Set(content.settings.map(({ name }) => name))].sort();

const facts = content.stories.flatMap((story) => {
  const card = cards.find(({ name }) => name === story.name);
  if (card === undefined) return [];
  const { name, question = card.title, keywords = '' } = card;
  const answer = hasMessage(name) ? say(name, 'en') : card.summary;
  const captions = (story.steps.en ?? []).map(({ headline, text }) => `${headline} ${text}`);
  /** How much the story is about something: most if its question names it. @param {RegExp} pattern */
  const weight = (pattern) =>
    2 * ANSWER_WEIGHT * Number(pattern.test(question)) +
    ANSWER_WEIGHT * Number(pattern.test(answer)) +
    Math.min(ANSWER_WEIGHT - 1, captions.filter((caption) => pattern.test(caption)).length);
  const errors = kafkaErrors.flatMap(({ name }) => {
    const pattern = new RegExp(`\\b${name}\\b`);
    const about = weight(pattern) + Number(pattern.test(keywords));
    const isThere = about > 0 || story.namesInTraffic.includes(name);
    return isThere ? { name, pattern, about } : [];
  });
  const settings = settingNames.flatMap((name) => {
    const pattern = settingPattern(name);
    const about = weight(pattern) + Number(pattern.test(keywords));
    const values = [...new Set(story.assignments.flatMap(([key, value]) => (key === name ? value : [])))];
    return about > 0 || values.length > 0 ? { name, pattern, about, values } : [];
  });
  return { ...story, card, question, keywords, captions, errors, settings };
});

/** @typedef {(typeof facts)[number]} Facts */

/**
 * The stories that have an error or setting, those about it first.
 * @param {'errors' | 'settings'} kind
 * @param {string} name
 */
function usesOf(kind, name) {
  const uses = facts.flatMap((story) => {
    const { about, pattern } = story[kind].find((one) => one.name === name) ?? {};
    if (about === undefined || (about === 0 && story.isNotKafka)) return [];
    const naming = story.steps.en?.[story.captions.findIndex((caption) => pattern?.test(caption))]?.id;
    // A setting is usually named at the start, before it has any effect.
    const isKeyMoment = kind === 'settings' && about >= ANSWER_WEIGHT;
    const { values = [] } = story.settings.find((one) => one.name === name) ?? {};
    return { story, about, values, stepId: isKeyMoment ? story.card.moment : naming };
  });
  return uses.sort((a, b) => Number(a.story.isNotKafka) - Number(b.story.isNotKafka) || b.about - a.about);
}

/** For each error and setting that has a page. */
const usesByName = new Map(
  [...referencePaths].map(([name, path]) => [name, usesOf(path.startsWith('/errors/') ? 'errors' : 'settings', name)]),
);

/**
 * Stories are related by their group and by the errors and settings that both are about, a rare one counting more.
 * Neighbours in the catalogue win a tie.
 * @param {Facts} story
 */
function relatedTo(story) {
  const subjects = [...usesByName.values()]
    .map((uses) => uses.filter(({ about }) => about > 0).map((use) => use.story))
    .filter((stories) => stories.includes(story));
  /** @param {Facts} other */
  const score = (other) =>
    Number(other.card.group === story.card.group) +
    subjects.reduce((sum, stories) => sum + (stories.includes(other) ? 3 / stories.length : 0), 0) -
    Math.abs(facts.indexOf(other) - facts.indexOf(story) - 0.5) / 1000;
  const others = facts.filter((other) => other !== story).map((other) => ({ name: other.name, score: score(other) }));
  return others.sort((a, b) => b.score - a.score).slice(0, RELATED_COUNT);
}

/** Everything in one language. Pictures are left out, because Eleventy copies its data. @param {string} lang */
export function catalogueIn(lang) {
  const inStories = dictionary(lang);

  /** @param {Facts} story */
  const listing = ({ name, card, question, keywords, topics, steps, isNotKafka }) => ({
    name,
    path: `/stories/${name}/`,
    question: inStories(name, question),
    title: inStories(name, card.title),
    answer: hasMessage(name) ? say(name, lang) : inStories(name, card.summary),
    keywords: [...new Set([inStories(`${name} keywords`, keywords), keywords])].join(' '),
    group: card.group ? inStories('groups', card.group) : say('site-other-stories', lang),
    groupId: (card.group ?? 'more').toLowerCase().match(/\w+/g)?.join('-'),
    minutes: card.minutes ?? 1,
    isNotKafka,
    topics,
    steps: (steps[lang] ?? []).map(({ id, headline, text }) => ({ id, headline, text })),
  });
  const listings = new Map(facts.map((story) => [story.name, listing(story)]));

  /** @param {string} name */
  const storiesOf = (name) => {
    const all = (usesByName.get(name) ?? []).map(({ story, about, values, stepId }) => {
      const listed = listing(story);
      return { ...listed, about, values, step: listed.steps.find(({ id }) => id === stepId) };
    });
    return {
      about: all.filter(({ about }) => about > 0),
      others: all.filter(({ about }) => about === 0),
      example: all.find(({ step }) => step),
    };
  };

  /** Several kinds of process may have a setting. This is the first with a default. @param {string} name */
  const rowOf = (name) => {
    const rows = content.settings.filter((setting) => setting.name === name);
    const row = rows.find((setting) => setting.default !== '') ?? rows[0];
    if (row === undefined) throw new Error(`The model has no setting ${name}.`);
    return { ...row, meaning: say(row.meaningId, lang) };
  };

  const runbooks = runbooksIn(lang);
  /** @param {string} name */
  const linksOf = (name) => ({
    stories: storiesOf(name),
    runbooks: runbooks.filter(({ related }) => related.includes(name)),
  });
  const errors = errorTextsIn(lang).map((text) => ({ ...kafkaError(text.name), ...text, ...linksOf(text.name) }));
  const settings = settingTextsIn(lang).map((text) => {
    const row = rowOf(text.name);
    return { ...text, row, scope: text.parts.scope?.prose ?? row.scope, ...linksOf(text.name) };
  });
  /** @type {(a: { about: number }, b: { about: number }) => number} */
  const byWeight = (a, b) => b.about - a.about;
  const stories = facts.map((story) => ({
    ...listing(story),
    lang,
    related: relatedTo(story).map(({ name }) => listings.get(name)),
    errors: story.errors.toSorted(byWeight).flatMap(({ name }) => errors.find((error) => error.name === name) ?? []),
    settings: story.settings.toSorted(byWeight).map(({ name, values }) => ({
      name,
      values,
      path: referencePaths.get(name),
      row: rowOf(name),
    })),
  }));
  const groups = [...new Set(stories.map(({ groupId }) => groupId))].map((id) => {
    const members = stories.filter(({ groupId }) => groupId === id);
    return { id, title: members[0]?.group, stories: members };
  });
  return { stories, groups, runbooks, errors, settings };
}
