// The part of the site's build that needs the engine and the page's own drawing code. tools/build/site/build.mjs
// bundles it and runs it as `main.js PART FOLDER INPUT…`, where PART is `content`, `figures`, `examples`, `links` or
// `previews`.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { languageFiles } from '../../../web/src/element/language_files';
import { shippedStories } from '../../../web/src/engine/story_texts';
import { captionStop } from '../../../web/src/engine/timeline';
import { FREE_PLAY } from '../../../web/src/model/playback/free_play';
import { openingPlace } from '../../../web/src/model/run/opening_place';
import { allTerms, definitionOf, formsOf, headingOf } from '../../../web/src/text/glossary';
import { englishWords, type Words, wordsOf } from '../../../web/src/text/words';
import { pageTokens } from '../../../web/src/tokens/page_tokens';
import type { ConfigListing } from '../../../web/types/view';
import type { Content, Definition, PlayedStory, Step } from './content';
import { engine, namesInTraffic, withRun } from './play';
import { stillInColumn, stillOfPlayground } from './stills';

/** The words of all languages, with their labels and sentences. */
function loadLanguages(): Promise<Words[]> {
  const translations = Object.values(languageFiles).map(async (load) => {
    const words = wordsOf((await load()).default);
    await words.withLabels(words.loadMessages());
    return words;
  });
  return Promise.all([englishWords, ...translations]);
}

/** The story runs once, in English. Only the drawing is repeated for each language. */
function playStory(name: string, text: string, languages: Words[]): PlayedStory {
  return withRun(text, (run, frameAt) => {
    const moments = run.timeline.captions.map((caption) => ({ caption, frame: frameAt(captionStop(caption)) }));
    const stepsIn = (words: Words): Step[] =>
      moments.map(({ caption, frame }) => {
        const { headline, text } = words.caption(caption);
        return { id: caption.id, headline, text, still: stillInColumn({ ...frame, words }) };
      });
    const steps = Object.fromEntries(languages.map((words) => [words.code, stepsIn(words)]));
    const { settings: assignments, hasRuleOff: isNotKafka } = engine.storyOutline(text);
    const ownPartitions = run.timeline.partitions.filter((partition) => !partition.startsWith('__'));
    const topics = [...new Set(ownPartitions.map((partition) => partition.replace(/-\d+$/, '')))];
    return { name, text, assignments, isNotKafka, namesInTraffic: namesInTraffic(run), topics, steps };
  });
}

function firstPictureOfFreePlay(): Step {
  return withRun(FREE_PLAY, (run, frameAt) => {
    const frame = frameAt(openingPlace(run));
    const { headline = '', text = '' } = frame.caption ?? {};
    return { id: 'free-play', headline, text, still: stillOfPlayground(frame) };
  });
}

function definitionsIn(words: Words): Definition[] {
  return allTerms.map((term) => ({
    heading: headingOf(words, term),
    forms: formsOf(words, term),
    text: definitionOf(words, term),
  }));
}

/** `kafka` and `client` are choices of the model. They get no page. */
const isKafkaSetting = ({ name }: ConfigListing) => name !== 'kafka' && name !== 'client';

async function writeContent(folder: string): Promise<void> {
  const languages = await loadLanguages();
  const content: Content = {
    tokens: pageTokens,
    settings: engine.configs().filter(isKafkaSetting),
    stories: shippedStories.map(({ listing, text }) => playStory(listing.name, text, languages)),
    glossary: Object.fromEntries(languages.map((words) => [words.code, definitionsIn(words)])),
    freePlay: firstPictureOfFreePlay(),
  };
  writeFileSync(join(folder, 'content.json'), JSON.stringify(content));
}

async function main(part: string | undefined, folder = '.', ...inputs: string[]): Promise<void> {
  await englishWords.loadMessages();
  if (part === 'previews') await (await import('./previews')).writePreviews(folder);
  else if (part === 'figures') (await import('./figures')).writeFigures(folder, await loadLanguages());
  else if (part === 'examples') (await import('./figures')).writeExamples(folder, await loadLanguages());
  else if (part === 'links') await (await import('./story_links')).writeStoryLinks(folder, inputs);
  else await writeContent(folder);
}

// Not awaited: the scripts that load on demand import this one, and would wait for it.
void main(process.argv[2], ...process.argv.slice(3));
