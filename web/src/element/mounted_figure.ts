// The element with `controls="figure"`: a compact stage with one slider and a caption. It has no store. It takes the
// story's frames once, from a recording if it has one and otherwise from the engine, and then only shows them.

import { html, render } from 'lit/html.js';
import { takeOverDownloads } from '../engine/download';
import type { Engine } from '../engine/engine';
import style from '../figure/figure.css?inline';
import { FigureSlider } from '../figure/slider';
import { adjacentValue, type Track, trackOf, valueAt } from '../figure/track';
import type { Intent } from '../model/store/intent';
import { embedFallback, loadingNote } from '../panel/notices';
import panelStyle from '../panel/panel.css?inline';
import { fitRemTo, sharedStyleSheet } from '../render/sheet';
import { FigureStage } from '../render/stage/figure_stage';
import type { Frame } from '../scene/frame';
import type { Extension } from '../scene/stage/plan';
import { type Language, setLanguage } from '../text/language';
import { type Problem, partMissing, problemText } from '../text/problem';
import { tokens } from '../tokens/tokens';
import { containKeys } from './contain_keys';
import { dispatchProblem } from './events';
import { Loader } from './loader';
import type { EntryScript, MountedElement } from './mounted_element';
import { followPageTheme } from './page_theme';
import { fitPaperWhenPrinting } from './printing';
import { loadOwnStory, watchInlineStory } from './story_source';

type Loaded = { text: string; track: Track; extensions: Extension[] };

export class MountedFigure implements MountedElement {
  position: number | undefined;
  text: string | undefined;
  readonly #host: HTMLElement;
  readonly #root: ShadowRoot;
  readonly #language: Language | null;
  readonly #loader: Loader;
  /** Aborting it removes all listeners and observers. */
  readonly #listeners = new AbortController();
  readonly #queuedIntents: Intent[] = [];
  #stage: FigureStage | null = null;
  #slider: FigureSlider | null = null;
  /** The number of the newest load. A load with an older number gives up. */
  #latestLoad = 0;

  constructor(host: HTMLElement, entry: EntryScript, language: Language | null) {
    const { signal } = this.#listeners;
    this.#host = host;
    this.#root = host.shadowRoot as ShadowRoot;
    this.#language = language;
    setLanguage(language);
    takeOverDownloads(entry.startedDownloads);
    // A figure asks its reel for nothing that the reel lacks.
    const callbacks = { requestEngine() {}, requestStory() {}, onPrecomputedActsLoaded() {} };
    this.#loader = new Loader(entry.reelFiles, entry.prefetched, callbacks);
    // Remove the placeholder that showed the fallback content.
    this.#root.querySelector('slot')?.remove();
    fitRemTo(this.#root);
    this.#root.adoptedStyleSheets = [sharedStyleSheet(tokens + panelStyle), sharedStyleSheet(style)];
    followPageTheme(this.#root, signal);
    containKeys(this.#root, signal);
    fitPaperWhenPrinting(this.#root, signal);
    watchInlineStory(host, this.open, signal);
    this.open();
  }

  get playing() {
    return this.#slider?.playing;
  }

  readonly open = async (): Promise<void> => {
    const loadNumber = ++this.#latestLoad;
    this.#close();
    render(html`<slot></slot>`, this.#root);
    const loaded = await this.#load(loadNumber);
    if (loadNumber !== this.#latestLoad) return;
    setLanguage(this.#language);
    if ('kind' in loaded) this.#showProblem(loaded);
    else this.#show(loaded);
  };

  /** Intents are queued until the story is shown. */
  send(intent: Intent): void {
    const slider = this.#slider;
    if (slider === null) this.#queuedIntents.push(intent);
    else if (intent.kind === 'play') slider.play(intent.direction);
    else if (intent.kind === 'pause') slider.pause();
    else if (intent.kind === 'step') slider.goTo(adjacentValue(slider.track, slider.value, intent.by));
    else if (intent.kind === 'go') slider.goTo(valueAt(slider.track, intent.position) ?? slider.value);
    else if (intent.kind === 'at') slider.goTo(valueAt(slider.track, intent.at) ?? slider.value);
  }

  unmount(): void {
    this.#latestLoad += 1;
    this.#close();
    this.#listeners.abort();
    render(html``, this.#root);
  }

  #close(): void {
    this.#slider?.destroy();
    this.#stage?.destroy();
    this.#slider = this.#stage = null;
    this.position = this.text = undefined;
  }

  async #load(loadNumber: number): Promise<Loaded | Problem> {
    setLanguage(this.#language);
    const request = await loadOwnStory(this.#host);
    if (request !== null && 'problem' in request) return { kind: 'story-broken', message: request.problem };
    const ownText = request !== null && 'text' in request ? request.text : null;
    const name = request !== null && 'name' in request ? request.name : null;
    const reel = await (ownText === null
      ? this.#loader.loadReel(name)
      : this.#loader.loadRecording(this.#host, ownText));
    if (reel === null && loadNumber === this.#latestLoad) {
      setLanguage(this.#language);
      render(html`<slot></slot>${loadingNote()}`, this.#root);
    }
    const source = reel ?? (await this.#loader.loadEngine(ownText === null ? name : undefined));
    if ('kind' in source) return source;
    setLanguage(this.#language);
    try {
      return await this.#play(source.engine, ownText ?? shippedText(source.engine, name));
    } catch (error) {
      if (source.isPanic(error)) source.restart();
      return { kind: 'story-broken', message: (error as Error).message };
    }
  }

  async #play(engine: Engine, text: string): Promise<Loaded | Problem> {
    const track = trackOf(engine, text);
    const extensions = await FigureStage.loadExtensions(track.stops).catch(() => null);
    return extensions === null ? partMissing('extension') : { text, track, extensions };
  }

  #show({ text, track, extensions }: Loaded): void {
    // A still picture among the fallback content is what gets printed.
    const hasStill = this.#host.querySelector('img, svg') !== null;
    const figure = html`<div class="figure" lang=${this.#language?.tag ?? 'en'} ?data-has-still=${hasStill}>
        <div class="figure-stage"></div><div class="figure-controls"></div>
      </div><slot class="figure-still"></slot>`;
    render(figure, this.#root);
    const part = (name: string) => this.#root.querySelector(`.figure-${name}`) as HTMLElement;
    this.text = text;
    this.#stage = new FigureStage(part('stage'), extensions);
    this.#slider = new FigureSlider(part('controls'), track, this.#stage, (frame) => this.#announce(frame, track));
    this.#slider.goTo(valueAt(track, this.#host.getAttribute('at') ?? '') ?? 0);
    this.#host.dispatchEvent(new Event('highwater-ready'));
    for (const intent of this.#queuedIntents.splice(0)) this.send(intent);
  }

  #announce({ board, caption }: Frame, { timeline }: Track): void {
    if (board.position === this.position) return;
    this.position = board.position;
    const shown = timeline.captions.find((each) => each === caption);
    const detail = { position: board.position, time: board.time - timeline.begin.time, caption: shown?.id ?? null };
    this.#host.dispatchEvent(new CustomEvent('highwater-position', { detail }));
  }

  #showProblem(problem: Problem): void {
    dispatchProblem(this.#host, problem);
    const { title, text, recovery } = problemText(problem);
    console.warn(`${title} ${text}`, this.#host);
    render(embedFallback(problem, recovery === 'try-again' ? this.open : null), this.#root);
  }
}

/** A null name means the first shipped story. */
const shippedText = (engine: Engine, name: string | null) => engine.storyText(name ?? engine.stories()[0]?.name ?? '');
