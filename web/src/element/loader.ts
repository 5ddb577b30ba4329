// Downloads what plays a story. Its host is either its reel, which arrives quickly, or the engine. A shipped
// story's text comes with its reel, or with the script that has all of them. This file also loads the story finder's
// cards, each of which has a story's listing (name and title), a picture and search words.

import type { StoryListing } from '../../types/view';
import { causeOf, loadOnce, withTimeout } from '../engine/download';
import type { EngineHost } from '../engine/engine';
import { hostForReel, type ReelHost } from '../engine/host';
import { loadEngineModule } from '../engine/module_order';
import { parsePrecomputedActs, parseReel, type Reel } from '../engine/reel';
import type { ReelFiles } from '../engine/reel_files';
import { type ShippedStory, withStories } from '../engine/stories';
import { FREE_PLAY_REEL } from '../model/playback/free_play';
import { loadSessionParts } from '../model/store/store';
import type { Problem } from '../text/problem';
import { withTranslatedFiles, withTranslatedTitles } from '../text/translation';
import type { Words } from '../text/words';
import { loadRecording, needsEngine } from './recording';

/** How long to wait for a reel or the cards. The page can do without them. */
const OPTIONAL_FILE_TIMEOUT_MS = 5_000;

/** By file name, the downloads that the custom element started before this script had loaded. */
export type PrefetchedFiles = Record<string, Promise<string | null>>;

interface LoaderCallbacks {
  /** The user has asked for something that needs the engine. */
  requestEngine(): void;
  /** The user has chosen a story that has to be downloaded. Null means the first one. */
  requestStory(name: string | null): void;
  /**
   * The precomputed first acts of free play have arrived, so they need not wait for the engine.
   */
  onPrecomputedActsLoaded(): void;
}

const loadScript = () => import('../engine/start');

/**
 * Starts the engine once per page, for all elements. `withStories` adds `stories` and `storyText`.
 */
const loadEngine = loadOnce(async () => {
  if (typeof WebAssembly !== 'object') throw new Error('this browser has no WebAssembly');
  const [module, { startEngine }] = await Promise.all([loadEngineModule(), loadScript()]);
  return startEngine(module);
});

export class Loader {
  readonly #words: Words;
  readonly #reelFiles: ReelFiles;
  readonly #callbacks: LoaderCallbacks;
  #cards: StoryListing[] = [];
  #allStories: readonly ShippedStory[] | null = null;
  /** By name, the stories whose reels were loaded. `next` is the story that follows in the list. */
  readonly #storiesFromReels = new Map<string, ShippedStory & Pick<Reel, 'next'>>();

  constructor(words: Words, reelFiles: ReelFiles, prefetched: PrefetchedFiles, callbacks: LoaderCallbacks) {
    const fetch = (file: string) => {
      const content = prefetched[file] ?? reelFiles.fetch(file);
      delete prefetched[file];
      return content;
    };
    this.#words = words;
    this.#reelFiles = withTranslatedFiles(words, { ...reelFiles, fetch });
    this.#callbacks = callbacks;
  }

  /**
   * Loads a shipped story's reel; a null name means the first story. Resolves to null if the reel is missing or too
   * slow.
   */
  async loadReel(storyName: string | null): Promise<ReelHost | null> {
    const name = storyName ?? this.#reelFiles.first;
    const parsed = this.#reelFiles.fetch(`${name}.reel`).then((json) => (json === null ? null : parseReel(json)));
    const reel = await withTimeout('a reel', parsed, OPTIONAL_FILE_TIMEOUT_MS).catch(() => null);
    if (reel === null) return null;
    if (name === FREE_PLAY_REEL) void this.#addPrecomputedActs(reel);
    else this.#storiesFromReels.set(name, { listing: reel.listing, text: reel.text, next: reel.next });
    return hostForReel(reel, this.#cards, this.#callbacks);
  }

  /** Loads the recording that an element names for its own story. Resolves to null if there is none to use. */
  async loadRecording(element: HTMLElement, text: string): Promise<ReelHost | null> {
    const recording = needsEngine(text) ? null : await loadRecording(element, text);
    return recording && hostForReel(recording, this.#cards, this.#callbacks);
  }

  /**
   * Resolves to the engine, or to why this attempt failed. Also loads the text of `storyName`; null means the first
   * story.
   */
  async loadEngine(storyName?: string | null): Promise<EngineHost | Problem> {
    const needsText = storyName !== undefined && this.#lacksText(storyName);
    try {
      const [host] = await Promise.all([this.#loadEngineAndMessages(), needsText && this.loadStoryTexts()]);
      return host;
    } catch (error) {
      if (typeof WebAssembly !== 'object') return { kind: 'no-webassembly' };
      return { kind: 'engine-did-not-load', detail: causeOf(error) };
    }
  }

  /** The list of all shipped stories: their cards, or else their plain listings. Null if neither can be loaded. */
  async loadStoryList(): Promise<StoryListing[] | null> {
    const loadCards = async () => {
      const json = await this.#reelFiles.fetch('all.stories');
      if (json !== null) this.#cards = JSON.parse(json);
    };
    if (this.#cards.length === 0) await withTimeout('the cards', loadCards(), OPTIONAL_FILE_TIMEOUT_MS).catch(() => {});
    if (this.#cards.length === 0) await this.loadStoryTexts().catch(() => {});
    return this.#fullList();
  }

  /** Rejects if the download fails; the next call tries again. */
  async loadStoryTexts(): Promise<void> {
    // The translations of the listings come with the engine's sentences.
    const scripts = Promise.all([import('../engine/story_texts'), this.#words.language && this.#words.loadMessages()]);
    const [{ shippedStories }] = await scripts;
    this.#allStories = withTranslatedTitles(this.#words, shippedStories);
  }

  /** If the download fails, the first act waits for the engine like any other. */
  async #addPrecomputedActs(reel: Reel): Promise<void> {
    const json = await this.#reelFiles.fetch(`${FREE_PLAY_REEL}.acts`);
    if (json === null) return;
    reel.precomputedActs = parsePrecomputedActs(json, reel);
    this.#callbacks.onPrecomputedActsLoaded();
  }

  /** The message catalog and the store's session parts load with the engine, which is of no use without them. */
  readonly #loadEngineAndMessages = loadOnce(async (): Promise<EngineHost> => {
    // They are needed last. Asked for at once, they would take bandwidth from free play's first acts.
    const messages = loadScript().then(() => this.#words.loadMessages());
    const parts = loadScript().then(loadSessionParts);
    const [host] = await Promise.all([loadEngine(), messages, parts]);
    const loadedStories = () => [...this.#storiesFromReels.values()];
    const partialList = () => loadedStories().flatMap(({ listing, next }) => (next ? [listing, next] : [listing]));
    const engine = withStories(host.engine, () => this.#allStories ?? loadedStories());
    return {
      ...host,
      engine: { ...engine, stories: () => this.#fullList() ?? partialList() },
      storyLibrary: { needsDownload: (name) => this.#lacksText(name), requestStory: this.#callbacks.requestStory },
    };
  });

  #lacksText(name: string | null): boolean {
    return this.#allStories === null && (name === null || !this.#storiesFromReels.has(name));
  }

  #fullList(): StoryListing[] | null {
    return this.#cards.length > 0 ? this.#cards : (this.#allStories?.map(({ listing }) => listing) ?? null);
  }
}
