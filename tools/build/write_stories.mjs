// @ts-check
// Writes what is made from the story files to web/engine: the stories and the course, which the page downloads apart
// from the engine, and their texts for the translations. It runs in a process of its own, because it imports
// the engine that was just built.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root, script } from '../run/command.mjs';
import { courseFiles, outlineOf, storyFiles } from './story_files.mjs';

/** @param {string} file @param {unknown} value */
const write = (file, value) => writeFileSync(join(root, 'web/engine', file), JSON.stringify(value));

/**
 * @param {ReturnType<typeof storyFiles>[number]} story
 * @returns {import('../../web/src/engine/stories').ShippedStory}
 */
const storyForPage = ({ name, title, summary, group, script }) => ({
  listing: { name, title, summary, group },
  text: script,
});

/**
 * @param {ReturnType<typeof courseFiles>[number]} chapter
 * @returns {import('../../web/src/engine/course').Chapter}
 */
function chapterForPage(chapter) {
  const levels = chapter.levels.map(({ outline, ideas: _, ...level }) => {
    const asks = outline?.texts.some(({ kind }) => kind === 'question') ?? false;
    return { ...level, text: outline?.script ?? null, asks };
  });
  return { ...chapter, levels };
}

await script(() => {
  const stories = storyFiles();
  const chapters = courseFiles();
  const levels = chapters.flatMap(({ levels }) => levels);
  // Free play has a caption for each cluster, and one for when it starts again with fewer partitions.
  const freePlay = [
    ...['start', 'partitions', 'racks'].map((name) => outlineOf(`free_play/${name}.story`)),
    outlineOf('free_play/restarted_caption.txt', 'cluster brokers=3\n'),
  ].flatMap(({ texts }) => texts);
  write('stories.json', stories.map(storyForPage));
  write('course.json', chapters.map(chapterForPage));
  write('story_texts.json', {
    stories: { free_play: freePlay, ...Object.fromEntries(stories.map(({ name, texts }) => [name, texts])) },
    levels: Object.fromEntries(levels.map(({ name, outline }) => [name, outline?.texts ?? []])),
  });
});
