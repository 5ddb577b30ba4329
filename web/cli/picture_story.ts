// Finds the story that `picture` draws: a story file, a story in a page, or a shipped story.

import { basename, extname, resolve } from 'node:path';
import type { Engine } from '../src/engine/engine';
import { storyTitle } from '../src/text/page';
import { sentenceCase } from '../src/text/quantity';
import { type Example, findExamples, isComputed } from './examples';
import { isFile } from './files';
import { SourceFile } from './source_file';
import { resolveStorySrc } from './story_src';

export interface PictureStory {
  text: string;
  title: string;
  /** For errors: the file that has the text, and how many of its lines come before it. */
  file: string;
  line: number;
}

/** `name` is a path or a shipped story's name. If it is both, the file is used. `choice` picks a story of a page. */
export function loadStory(engine: Engine, name: string, choice?: string): PictureStory {
  const page = isFile(name) && !/\.story$/i.test(name) ? new SourceFile(name) : null;
  const examples = page === null ? [] : findExamples(page);
  if (examples.length > 0) return storyOfExample(engine, name, choose(examples, name, choice));
  if (choice !== undefined) throw new Error(`--story selects a story in a page, but ${name} is not a page.`);
  if (page !== null && /\.(md|markdown|mdx|qmd|html?|adoc|rst)$/i.test(name) && !/^\s*cluster\b/im.test(page.text))
    throw new Error(`${name} has no story. Expected a \`\`\`highwater fence or a <highwater-playground>.`);
  return isFile(name) ? storyFile(name) : shippedStory(engine, name);
}

function choose(examples: Example[], page: string, choice = examples.length === 1 ? '1' : undefined): Example {
  const withId = examples.find(({ attributes }) => choice !== undefined && attributes.id === choice);
  const chosen = withId ?? examples[Number(choice) - 1];
  if (chosen !== undefined) return chosen;
  const choices = examples.map(({ attributes, line }, index) => `${attributes.id ?? index + 1} (line ${line + 1})`);
  const found = choice === undefined ? `${examples.length} stories` : `no story "${choice}"`;
  throw new Error(`${page} has ${found}. Choose one with --story: ${choices.join(', ')}.`);
}

function storyOfExample(engine: Engine, page: string, example: Example): PictureStory {
  const { attributes, story, line } = example;
  if (attributes.link || attributes.learn || isComputed(example))
    throw new Error(`${page}:${line + 1}: a link, a level, or a remote or computed story cannot be drawn.`);
  if (attributes.src) return storyFile(resolveStorySrc(attributes.src, resolve(page)));
  if (story !== null) return { ...story, title: titleOfFile(page), file: page };
  return shippedStory(engine, attributes.story || (engine.stories()[0]?.name ?? ''));
}

const titleOfFile = (path: string) => sentenceCase(storyTitle(basename(path, extname(path)).replace(/[_-]+/g, ' ')));

const storyFile = (file: string) => ({ text: new SourceFile(file).text, title: titleOfFile(file), file, line: 0 });

function shippedStory(engine: Engine, typed: string): PictureStory {
  const shipped = engine.stories().find(({ name }) => name === typed.toLowerCase().replace(/[- ]/g, '_'));
  if (shipped !== undefined)
    return { text: engine.storyText(shipped.name), title: storyTitle(shipped.title), file: typed, line: 0 };
  const words = typed.toLowerCase().match(/[a-z0-9]+/g) ?? [];
  const countSharedWords = (name: string) => words.filter((word) => name.includes(word)).length;
  const names = engine.stories().map(({ name }) => name);
  const nearest = names.sort((a, b) => countSharedWords(b) - countSharedWords(a)).slice(0, 3);
  throw new Error(`${typed} is neither a file nor the name of a shipped story, such as ${nearest.join(', ')}.`);
}
