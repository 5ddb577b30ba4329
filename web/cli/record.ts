// `highwater-playground record`: writes the recording of each story file, and of each element that has a story of its
// own. If an element names no recording, this chooses a name and adds the attribute to the page.

import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, relative } from 'node:path';
import { isSameStory, needsEngine } from '../src/element/recording';
import { isStoryError } from '../src/engine/engine';
import { englishWords } from '../src/text/words';
import { startEngine } from './engine';
import { type Example, findExamples, isComputed, isFigure, type WrittenStory } from './examples';
import { findAllFiles } from './files';
import { recordingEdits } from './page_edits';
import { recordStory } from './recorder';
import { nameForPage, type RecordingName } from './recording_names';
import { SourceFile } from './source_file';
import { directAddress, isRemoteOrComputed, resolveStorySrc, servedFile } from './story_src';
import { print } from './terminal';

interface Job {
  /** The file that has the story. */
  path: string;
  story: WrittenStory;
  isFigure: boolean;
  /** The writer has not asked for this recording, and the page works without it. */
  isOptional: boolean;
}

/** The attribute `recording` that an element gets once the file is written. */
interface Naming extends RecordingName {
  page: SourceFile;
  offset: number;
}

const STORY_FILE = /\.story$/i;
const storyFile = (path: string) => ({ path, story: { text: new SourceFile(path).text, line: 0 } });
const placeOf = (path: string, lineIndex: number) => `${relative('.', path)}:${lineIndex + 1}`;

/** Resolves to the exit status. */
export async function record(patterns: readonly string[], base?: string): Promise<number> {
  const { jobs, namings, notes } = new Plan(findAllFiles(patterns, process.cwd()), base);
  for (const note of notes) print(note);
  if (jobs.size === 0 && notes.length === 0) {
    print('Expected a .story file, or a <highwater-playground> with a story of its own.');
    return 1;
  }
  const engine = startEngine();
  await englishWords.loadMessages();
  const written = new Set<string>();
  let status = 0;
  for (const [out, { path, story, isFigure, isOptional }] of jobs) {
    let content: Uint8Array;
    try {
      const undecoded = engine.findUndecoded(story.text);
      if (undecoded) throw undecoded;
      content = recordStory(engine, story.text, { isFigure });
    } catch (error) {
      if (error instanceof WebAssembly.RuntimeError) throw error;
      const { line, reason } = isStoryError(error) ? error : { line: 1, reason: (error as Error).message };
      print(`${placeOf(path, story.line + line - 1)}: ${isOptional ? 'not recorded: ' : ''}${reason}`);
      if (!isOptional) status = 1;
      continue;
    }
    mkdirSync(dirname(out), { recursive: true });
    writeFileSync(out, content);
    written.add(out);
    print(`${relative('.', out)}: ${Math.ceil(content.length / 1000)} KB`);
  }
  writeNames(namings.filter(({ file }) => written.has(file)));
  return status;
}

function writeNames(namings: readonly Naming[]): void {
  const byPage = new Map<SourceFile, Map<number, string>>();
  for (const { page, offset, address } of namings)
    byPage.set(page, (byPage.get(page) ?? new Map()).set(offset, address));
  for (const [page, addresses] of byPage) {
    page.write(recordingEdits(page, addresses));
    const attributes = [...addresses.values()].map((address) => `recording="${address}"`);
    print(`${relative('.', page.path)}: set ${attributes.join(', ')}`);
  }
}

/** What to record, and which pages to edit. */
class Plan {
  /** By the file to write. Several elements may share a recording if they have the same story. */
  readonly jobs = new Map<string, Job>();
  readonly namings: Naming[] = [];
  /** Why an element gets no recording. */
  readonly notes: string[] = [];

  constructor(
    paths: readonly string[],
    private readonly base: string | undefined,
  ) {
    const unnamed: [SourceFile, Example][] = [];
    for (const path of paths) {
      if (STORY_FILE.test(path)) {
        this.#add(path.replace(/story$/i, 'reel'), { ...storyFile(path), isFigure: false, isOptional: false });
        continue;
      }
      const page = new SourceFile(path);
      for (const example of findExamples(page)) {
        if (example.attributes.recording) this.#addNamed(page, example);
        else unnamed.push([page, example]);
      }
    }
    // These come last, so that they take no name that another element has.
    for (const [page, example] of unnamed) {
      try {
        this.#addUnnamed(page, example);
      } catch (error) {
        this.notes.push(`${placeOf(page.path, example.line)}: not recorded: ${(error as Error).message}`);
      }
    }
  }

  #addNamed(page: SourceFile, example: Example): void {
    const { recording = '' } = example.attributes;
    const source = isRemoteOrComputed(recording) ? null : this.#storyOf(page, example);
    if (source === null) return;
    const file = servedFile(recording, page.path, this.base);
    this.#add(file, { ...source, isFigure: isFigure(example), isOptional: false });
    const address = directAddress(recording, file, page.path, this.base);
    if (address !== null && example.offset !== null && page.isUtf8)
      this.namings.push({ page, offset: example.offset, file, address });
  }

  #addUnnamed(page: SourceFile, example: Example): void {
    const { attributes, offset } = example;
    // These play another story than the element's own, or need the engine at once.
    const isBypassed = ['link', 'learn', 'what-if', ':recording'].some((name) => name in attributes);
    if (offset === null || isBypassed || isComputed(example)) return;
    const source = this.#storyOf(page, example);
    if (source === null || (!isFigure(example) && needsEngine(source.story.text))) return;
    if (!page.isUtf8) throw new Error('cannot add the recording attribute; save the file as UTF-8');
    const name = this.#nameBesideStory(page, attributes.src, source.path) ?? this.#unusedName(page);
    this.#add(name.file, { ...source, isFigure: isFigure(example), isOptional: true });
    this.namings.push({ page, offset, ...name });
  }

  #storyOf({ path }: SourceFile, { attributes: { src }, story }: Example): Pick<Job, 'path' | 'story'> | null {
    if (!src) return story && { path, story };
    return isRemoteOrComputed(src) ? null : storyFile(resolveStorySrc(src, path, this.base));
  }

  /** Whatever the generator is, it publishes the folder that the story's file is in. */
  #nameBesideStory(page: SourceFile, src: string | undefined, storyPath: string): RecordingName | null {
    if (!src || !STORY_FILE.test(src)) return null;
    const [file = '', address = ''] = [storyPath, src].map((name) => name.replace(/story$/i, 'reel'));
    return { file, address: directAddress(address, file, page.path, this.base) ?? address };
  }

  #unusedName(page: SourceFile): RecordingName {
    for (let count = 1; ; count++) {
      const name = nameForPage(page.path, count, this.base);
      if (!this.jobs.has(name.file) && !existsSync(name.file)) return name;
    }
  }

  #add(out: string, job: Job): void {
    const other = this.jobs.get(out) ?? job;
    if (!isSameStory(other.story.text, job.story.text)) {
      const [first, second] = [other, job].map(({ path, story }) => placeOf(path, story.line));
      throw new Error(
        `${first} and ${second} are different stories but share one recording, ${relative('.', out)}. ` +
          'Remove the attribute from one of them, and it will get a new name.',
      );
    }
    this.jobs.set(out, {
      ...job,
      isFigure: job.isFigure && other.isFigure,
      isOptional: job.isOptional && other.isOptional,
    });
  }
}
