// `highwater-playground/check`: runs the stories in a site's documentation with the packaged engine. An example is a
// <highwater-playground> element or a code block with a story. A story may end with a `---` line and the recorded
// output of its run, which is compared too. Line numbers count from 0 here, except in the engine's errors and in the
// result.

import { dirname, relative, resolve } from 'node:path';
import type { CheckOptions, CheckResult, Problem } from '../package/check';
import { chapters } from '../src/engine/course';
import { isStoryError } from '../src/engine/engine';
import { openLink } from '../src/link/open';
import { FREE_PLAY } from '../src/model/playback/free_play';
import { parseMicros } from '../src/model/run/parse_time';
import { englishWords } from '../src/text/words';
import { attributeMistakes } from './attributes';
import { checkRecording } from './check_recording';
import { checkChange } from './comparison';
import { restartEngine, startEngine } from './engine';
import { type Example, findExamples, isComputed, isFigure, type WrittenStory } from './examples';
import { checkFigureLimits } from './figure_limits';
import { findAllFiles } from './files';
import { generatorsAbove } from './generators';
import { findUnpublishedCopy } from './public_folder';
import { firstDifference, recordingEdit, separatorIndex } from './recorded_output';
import { type Edit, SourceFile } from './source_file';
import { missingFirstRequest, resolveStorySrc } from './story_src';

/** A story that passed with an earlier version can fail after a correction of the model. */
const SEE_CORRECTIONS = 'after an upgrade, see CHANGELOG.md in the package';

export async function check(
  patterns: string | readonly string[],
  { update = false, strict = false, cwd = process.cwd(), base }: CheckOptions = {},
): Promise<CheckResult> {
  const paths = findAllFiles([patterns].flat(), cwd);
  const checker = new Checker(resolve(cwd), update, strict, base);
  for (const path of paths) {
    if (/\.story$/i.test(path)) checker.checkStoryFile(path);
    else await checker.checkPage(path);
  }
  return checker.finish();
}

class Checker {
  readonly #engine = startEngine();
  readonly #result: CheckResult = { files: 0, stories: 0, problems: [], warnings: [], skipped: [], updated: [] };
  /** By path, each checked story file's text, or null if its story fails. Many pages may name the same file. */
  readonly #storyFiles = new Map<string, string | null>();
  readonly #edits = new Map<SourceFile, Edit[]>();
  /** The folders of the sites for which the copy of the playground has been looked for. */
  readonly #siteRoots = new Set<string>();

  constructor(
    readonly cwd: string,
    readonly update: boolean,
    readonly strict: boolean,
    readonly base: string | undefined,
  ) {}

  async checkPage(path: string): Promise<void> {
    const file = this.#readFile(path);
    for (const example of findExamples(file)) {
      try {
        await this.#checkExample(file, example);
      } catch (error) {
        this.#reportProblem(file, example.line, recoverAndDescribe(error));
      }
    }
  }

  /** Returns the file's text, or null if its story fails. */
  checkStoryFile(path: string): string | null {
    if (!this.#storyFiles.has(path)) {
      const file = this.#readFile(path);
      this.#storyFiles.set(path, this.#runStory(file, { text: file.text, line: 0 }, { addsOutput: this.update }));
    }
    return this.#storyFiles.get(path) ?? null;
  }

  finish(): CheckResult {
    for (const [file, edits] of this.#edits) file.write(edits);
    return { ...this.#result, updated: [...this.#edits.keys()].map(({ path }) => relative(this.cwd, path)) };
  }

  async #checkExample(file: SourceFile, example: Example): Promise<void> {
    const { attributes } = example;
    for (const mistake of attributeMistakes(attributes)) this.#reportProblem(file, example.line, mistake);
    const { link, learn, src, at, 'what-if': change } = attributes;
    const warn = (message: string | null) => message !== null && this.#warn(file, example.line, message);
    if (example.offset !== null) warn(this.#checkCopy(file.path));
    if (isComputed(example)) {
      this.#result.skipped.push(this.#problem(file, example.line, 'not checked: the story is remote or computed'));
      return;
    }
    if (link) return this.#checkLink(link);
    const text = this.#checkStoryOf(file, example);
    if (text === null) return;
    if (isFigure(example)) checkFigureLimits(this.#engine, text);
    if (src && !learn) warn(missingFirstRequest('src', src, file.path, this.base));
    warn(checkRecording(example, text, file.path, this.base));
    if (at) this.#checkAtAttribute(text, at, attributes.controls);
    if (change && !change.includes('{')) await this.#checkComparison(text, change);
  }

  /** A warning for the first page of a site that does not publish the playground's files. */
  #checkCopy(page: string): string | null {
    const [site] = generatorsAbove(dirname(page));
    if (site === undefined || this.#siteRoots.has(site.root)) return null;
    this.#siteRoots.add(site.root);
    return findUnpublishedCopy(site, this.cwd);
  }

  /**
   * Picks the story as the element does without a link: from `learn`, else `src`, else the element's content, else the
   * attribute `story`, else free play or the first story. Returns its text, or null if it fails.
   */
  #checkStoryOf(file: SourceFile, { attributes, story }: Example): string | null {
    const { learn, src, story: shippedName } = attributes;
    const levelText = learn ? textOfLevel(learn) : null;
    if (levelText === null && src) return this.checkStoryFile(resolveStorySrc(src, file.path, this.base));
    if (levelText === null && story !== null) return this.#runStory(file, story, { addsOutput: false });
    const isFreePlay =
      attributes.controls === 'play' && !['story', 'learn', 'what-if'].some((name) => name in attributes);
    if (learn || shippedName || isFreePlay) this.#result.stories += 1;
    if (isFreePlay) return FREE_PLAY;
    return levelText ?? this.#engine.storyText(shippedName || (this.#engine.stories()[0]?.name ?? ''));
  }

  async #checkLink(link: string): Promise<void> {
    this.#result.stories += 1;
    const opened = await openLink(englishWords, link, this.#engine);
    if ('trouble' in opened) throw new Error(`${opened.trouble.title} ${opened.trouble.text}`);
    const { byHand: userActsText, whatIf } = opened.content;
    const { text, userActions, failed, changed } = this.#engine.playablePart(opened.text, userActsText);
    if (failed !== null)
      throw new Error(`the link stops at line ${failed.number}, ${failed.text}: ${failed.reason} (${SEE_CORRECTIONS})`);
    if (changed !== null)
      throw new Error(`the link's line ${changed.number} no longer holds: ${changed.reason} (${SEE_CORRECTIONS})`);
    if (whatIf === undefined) return;
    const session = this.#engine.open(text, userActions);
    const runText = session.text();
    session.free();
    await this.#checkComparison(runText, whatIf.change);
  }

  async #checkComparison(text: string, change: string): Promise<void> {
    await englishWords.loadMessages();
    checkChange(this.#engine, text, change);
  }

  #checkAtAttribute(text: string, at: string, controls: string | undefined): void {
    if (at.includes('{')) return;
    const micros = parseMicros(at);
    const sweep = controls === 'figure' ? this.#engine.startSweep(text) : undefined;
    if (sweep !== undefined) {
      const { over } = sweep.report();
      sweep.free();
      if (!(micros <= over)) throw new Error(`found at="${at}"; expected a time in the sweep, up to ${over / 1000}ms`);
      return;
    }
    // A story runs on after its last line, so any time exists.
    if (!Number.isNaN(micros)) return;
    const session = this.#engine.open(text);
    const ids = session.timeline(0).captions.map(({ id }) => id);
    session.free();
    if (!ids.includes(at)) throw new Error(`found at="${at}"; expected ${[...ids, 'a time such as 3.2s'].join(', ')}`);
  }

  /** Returns the story's text if it runs. With `addsOutput`, the output is recorded even if the story has none yet. */
  #runStory(file: SourceFile, story: WrittenStory, { addsOutput = false }): string | null {
    this.#result.stories += 1;
    let errors: unknown[];
    try {
      const undecoded = this.#engine.findUndecoded(story.text);
      errors = undecoded ? [undecoded] : this.#engine.findErrors(story.text);
      if (errors.length === 0) {
        const output = this.#engine.checkStory(story.text);
        const hasRecordedOutput = separatorIndex(story) >= 0;
        if (addsOutput || hasRecordedOutput) this.#compareOutput(file, story, output);
        return story.text;
      }
    } catch (error) {
      errors = [error];
    }
    for (const error of errors) {
      const { line, column } = isStoryError(error) ? error : { line: 1, column: 1 };
      const lineIndex = story.line + line - 1;
      // The story's text is unindented, so add the line's indentation in the file to the column.
      const indent = file.lines[lineIndex]?.indexOf(story.text.split('\n')[line - 1] ?? '') ?? 0;
      this.#reportProblem(file, lineIndex, recoverAndDescribe(error), column + Math.max(0, indent));
    }
    return null;
  }

  /** Reports a difference from the recorded output, or with `--update` notes the edit that records the new one. */
  #compareOutput(file: SourceFile, story: WrittenStory, output: string): void {
    const difference = firstDifference(story, output);
    if (difference === null) return;
    const { line, found, expected } = difference;
    if (!this.update) {
      this.#reportProblem(
        file,
        line,
        `the recorded output differs: found ${found}; expected ${expected} (--update rewrites it; ${SEE_CORRECTIONS})`,
      );
      return;
    }
    const edit = recordingEdit(file, story, output);
    if (!file.isUtf8) this.#reportProblem(file, line, 'cannot write the output; save the file as UTF-8');
    else if (edit === null)
      this.#reportProblem(file, line, 'cannot write the output into generated HTML; update its source');
    else this.#edits.set(file, [...(this.#edits.get(file) ?? []), edit]);
  }

  #readFile(path: string): SourceFile {
    this.#result.files += 1;
    return new SourceFile(path);
  }

  #reportProblem(file: SourceFile, lineIndex: number, message: string, column?: number): void {
    this.#result.problems.push(this.#problem(file, lineIndex, message, column));
  }

  #warn(file: SourceFile, lineIndex: number, message: string): void {
    this.#result[this.strict ? 'problems' : 'warnings'].push(this.#problem(file, lineIndex, message));
  }

  #problem({ path }: SourceFile, lineIndex: number, message: string, column = 1): Problem {
    return { file: relative(this.cwd, path), line: lineIndex + 1, column, message };
  }
}

/** Null for the level that has no story. Throws if the course has no level of this name. */
function textOfLevel(name: string): string | null {
  const levels = chapters.flatMap(({ levels }) => levels);
  const level = levels.find((level) => level.name === name);
  if (level === undefined)
    throw new Error(`found learn="${name}"; expected ${levels.map(({ name }) => name).join(', ')}`);
  return level.text;
}

/** The error's text, without the line and column within the story. Restarts the engine if the error is a panic. */
function recoverAndDescribe(error: unknown): string {
  if (isStoryError(error)) return error.reason;
  if (!(error instanceof WebAssembly.RuntimeError)) return error instanceof Error ? error.message : String(error);
  restartEngine();
  return 'the engine crashed while running this story; this is a bug in Highwater';
}
