// The element with `controls="figure"`: a compact stage with a caption, and a slider or verbs. It has no store. It
// takes the story's frames once, from a recording or else from the engine, and then only shows them.

import { html, render, type TemplateResult } from 'lit/html.js';
import type { Host } from '../../src/engine/host';
import { reloadPage } from '../../src/engine/upgrade';
import { withChangedResult } from '../../src/model/run/computation';
import { noticeIfReloadNeeded } from '../../src/model/store/downloads';
import type { Intent } from '../../src/model/store/intent';
import { button } from '../../src/panel/controls';
import { embedFallback, inReservedRoom, loadingNote, notKafkaBanner, versionNote } from '../../src/panel/notices';
import panelStyle from '../../src/panel/panel.css?inline';
import { fitRemTo, sharedStyleSheet } from '../../src/render/sheet';
import type { Frame } from '../../src/scene/frame';
import { pageLabels } from '../../src/text/labels/page';
import { isFailedDownload, type Problem, type ProblemText, partMissing, problemText } from '../../src/text/problem';
import { brokenLineNotice } from '../../src/text/stored_lines';
import type { Words } from '../../src/text/words';
import { tokens } from '../../src/tokens/tokens';
import { type FigureScripts, FigureStage } from '../shared/figure_stage';
import { figureKind, loadSweepScript, loadVerbScript, prepareSlider, prepareSweep } from './controls';
import style from './figure.css?inline';
import type { FigureControls, PreparedFigure } from './prepared';

type Loaded = { text: string; figure: PreparedFigure; extensions: FigureScripts; notice: ProblemText | null };

interface LoadedStory {
  source: Host;
  /** Throws if no story has the requested name. */
  readText(): string;
  /** The limit for a story from a link, which may be a stranger's. */
  maxWorkUnits?: number;
}

/** What the element does for a figure. */
interface FigurePage {
  host: HTMLElement;
  words: Words;
  /** Follows the page's theme, keys and printing, and a story among the element's children, until `signal` aborts. */
  follow(onStoryChange: () => void, signal: AbortSignal): void;
  /** What stands in for the figure while it loads. Null for the element's children. */
  outline(): HTMLElement | null;
  /** Tries a failed download again. `schedule` returns false once it has given up waiting. */
  retries?: { schedule(retry: () => void): boolean; reset(): void };
  /** Loads the story's recording, or else the engine. */
  loadStory(onWaitForEngine: () => void): Promise<LoadedStory | Problem>;
  /** Tells the page around the element. */
  reportProblem(problem: Problem): void;
}

export class MountedFigure {
  position: number | undefined;
  text: string | undefined;
  readonly #host: HTMLElement;
  readonly #root: ShadowRoot;
  readonly #words: Words;
  readonly #page: FigurePage;
  /** Aborting it removes all listeners and observers. */
  readonly #listeners = new AbortController();
  readonly #queuedIntents: Intent[] = [];
  #stage: FigureStage | null = null;
  #controls: FigureControls | null = null;
  /** Aborting it makes the load in progress give up. */
  #loading = new AbortController();

  constructor(page: FigurePage) {
    this.#page = page;
    this.#host = page.host;
    this.#root = page.host.shadowRoot as ShadowRoot;
    this.#words = page.words;
    fitRemTo(this.#root, this.#listeners.signal);
    this.#root.adoptedStyleSheets = [sharedStyleSheet(tokens + panelStyle), sharedStyleSheet(style)];
    page.follow(this.open, this.#listeners.signal);
    this.open();
  }

  get playing() {
    return this.#controls?.playing;
  }

  readonly open = (): void => {
    this.#page.retries?.reset();
    void this.#attempt({ isRetry: false });
  };

  /** A retry in the background leaves the last failure on screen, and doesn't report it again. */
  async #attempt({ isRetry }: { isRetry: boolean }): Promise<void> {
    this.#close();
    this.#loading = new AbortController();
    const { signal } = this.#loading;
    const loaded = await this.#load(signal, isRetry);
    if (signal.aborted) return;
    if (!('kind' in loaded)) return this.#show(loaded);
    const hasDownloadFailed = isFailedDownload(this.#words, loaded);
    if (!isRetry || !hasDownloadFailed) this.#report(loaded);
    if (!hasDownloadFailed) return void render(embedFallback(this.#words, loaded, null), this.#root);
    // Until the last retry, the outline keeps the figure's place, and the reader doesn't get its source.
    const outline = this.#page.retries?.schedule(() => this.#attempt({ isRetry: true })) && this.#page.outline();
    const failure = outline
      ? inReservedRoom(outline, retryNote(this.#words, this.open))
      : embedFallback(this.#words, loaded, this.open);
    render(failure, this.#root);
    const notice = await noticeIfReloadNeeded(this.#words, false, loaded);
    if (!notice || signal.aborted) return;
    this.#page.retries?.reset();
    render(embedFallback(this.#words, notice, reloadPage), this.#root);
  }

  /** Intents are queued until the story is shown. */
  send(intent: Intent): void {
    const controls = this.#controls;
    if (controls === null) this.#queuedIntents.push(intent);
    else if (intent.kind === 'play') controls.play?.(intent.direction);
    else if (intent.kind === 'pause') controls.pause?.();
    else if (intent.kind === 'step') controls.step(intent.by);
    else if (intent.kind === 'go') controls.seek(intent.position);
    else if (intent.kind === 'at') controls.seek(intent.at);
  }

  unmount(): void {
    this.#close();
    this.#page.retries?.reset();
    this.#listeners.abort();
    render(html``, this.#root);
  }

  #close(): void {
    this.#loading.abort();
    this.#controls?.destroy();
    this.#stage?.destroy();
    this.#controls = this.#stage = null;
    this.position = this.text = undefined;
  }

  async #load(signal: AbortSignal, isRetry: boolean): Promise<Loaded | Problem> {
    const outline = this.#page.outline();
    const showWaiting = (note?: unknown) => isRetry || render(inReservedRoom(outline, note), this.#root);
    showWaiting();
    const story = await this.#page.loadStory(() => signal.aborted || showWaiting(loadingNote(this.#words)));
    if ('kind' in story) return story;
    const { source } = story;
    try {
      return await prepare(this.#words, story, signal);
    } catch (error) {
      if (source.engine !== null && source.isPanic(error)) source.restart();
      return { kind: 'story-broken', message: (error as Error).message };
    }
  }

  #show({ text, figure, extensions, notice }: Loaded): void {
    // A still picture among the fallback content is what gets printed. The full page's is of another run.
    const hasStill = this.#host.matches(':not([fragment]):has(img, svg:not(button *))');
    const rulesOff = [...new Set(figure.frames.flatMap(({ board }) => board.rulesOff))];
    const template = html`<div class="figure" lang=${this.#words.tag} ?data-has-still=${hasStill}>
        ${versionNote(this.#words, figure.frames[0]?.board.olderKafka)}
        ${notKafkaBanner(this.#words, rulesOff, true, () => {})}
        ${notice && html`<p class="figure-notice quiet" role="status">${notice.title} ${notice.text}</p>`}
        <div class="figure-stage"></div><div class="figure-controls"></div>
      </div><slot class="figure-still"></slot>`;
    render(template, this.#root);
    const part = (name: string) => this.#root.querySelector(`.figure-${name}`) as HTMLElement;
    const stage = new FigureStage(part('stage'), extensions);
    const show = (frame: Frame) => {
      stage.show(frame);
      this.#announce(frame, figure.beginTime);
    };
    const reserve = (frames: readonly Frame[]) => stage.reserve(frames);
    this.text = text;
    this.#stage = stage;
    this.#controls = figure.mount(part('controls'), { reserve, show }, this.#host.getAttribute('at') ?? '');
    if (notice) this.#report({ kind: 'link', text: notice });
    this.#host.dispatchEvent(new Event('highwater-ready'));
    for (const intent of this.#queuedIntents.splice(0)) this.send(intent);
  }

  /** A sweep and a figure with verbs have many runs, so they have no `beginTime` and no such event. */
  #announce({ board, caption, timeline }: Frame, beginTime: number | undefined): void {
    if (board.position === this.position) return;
    this.position = board.position;
    if (beginTime === undefined) return;
    const id = timeline.captions.find((each) => each === caption)?.id ?? null;
    const detail = { position: board.position, time: board.time - beginTime, caption: id };
    this.#host.dispatchEvent(new CustomEvent('highwater-position', { detail }));
  }

  #report(problem: Problem): void {
    this.#page.reportProblem(problem);
    const { title, text } = problemText(this.#words, problem);
    console.warn(`${title} ${text}`, this.#host);
  }
}

/** A story whose result has changed since it was published plays on, with a notice. */
async function prepare(words: Words, story: LoadedStory, signal: AbortSignal): Promise<Loaded | Problem> {
  const text = story.readText();
  try {
    return await prepareText(words, story, text, signal, null);
  } catch (error) {
    if (story.source.engine === null) throw error;
    const part = withChangedResult(story.source.engine, text, error, story.maxWorkUnits);
    return prepareText(words, story, part.text, signal, brokenLineNotice(words, part));
  }
}

/** Takes all frames from the reel or the engine, and loads the scripts that they need. */
async function prepareText(
  words: Words,
  { source: host, maxWorkUnits }: LoadedStory,
  text: string,
  signal: AbortSignal,
  notice: ProblemText | null,
): Promise<Loaded | Problem> {
  let figure: PreparedFigure;
  // A limit covers one run, whereas sweeps and verbs have many.
  const kind = maxWorkUnits === undefined ? figureKind(host, text) : 'slider';
  if (kind === 'sweep') {
    const script = await loadSweepScript(words).catch(() => null);
    if (script === null) return partMissing(words, 'panel');
    const sweep = host.engine === null ? host.reel.sweep : await script.recordSweepInSlices(host.engine, text, signal);
    if (!sweep) throw new Error('the story has no sweep');
    figure = prepareSweep(words, script, sweep);
  } else if (kind === 'verbs') {
    const script = await loadVerbScript(words).catch(() => null);
    if (script === null) return partMissing(words, 'panel');
    figure = await script.prepareVerbs(words, host, text, signal);
  } else figure = await prepareSlider(words, host, text, signal, maxWorkUnits);
  const extensions = await FigureStage.loadExtensions(figure.frames).catch(() => null);
  return extensions === null ? partMissing(words, 'extension') : { text, figure, extensions, notice };
}

/** For a download that has failed, and is being tried again in the background. */
function retryNote(words: Words, retry: () => void): TemplateResult {
  const { retrying, recoveries } = pageLabels(words);
  return html`<p class="retrying" role="alert">${retrying} ${button(recoveries['try-again'], retry)}</p>`;
}
