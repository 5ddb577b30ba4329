// Loads what plays a story: the reel of a shipped story, which is quick, and the engine, which later takes over.
//
// The engine has no story texts. A shipped story's text comes with its reel, or with the script that has all of them.

import { inTime } from '../engine/download';
import type { EngineHost } from '../engine/engine';
import { type EngineLoad, failedLoad, loadEngine } from '../engine/load';
import { hostForReel } from '../engine/recorded';
import { type Reel, readFirstActs, readReel } from '../engine/reel';
import type { ReelFiles } from '../engine/reel_files';
import { type ShippedStory, withStories } from '../engine/stories';
import type { StoryListing } from '../engine/view';
import { FREE_PLAY_REEL } from '../model/free_play';
import type { StoryRequest } from '../model/story_opener';
import { language } from '../text/language';
import { loadMessages } from '../text/messages';
import { translatedEngine, withTranslatedFiles } from '../text/translation';

/** How long (ms) to wait for a reel or the cards (the story finder's descriptions of stories). The page can do without them. */
const OPTIONAL_FILE_MS = 5_000;

/** A reel that the element began to fetch before this script was loaded. */
export interface PrefetchedReel {
  story: string;
  reel: Promise<string | null>;
}

export interface LoaderCallbacks {
  /** An intent is waiting for the engine. */
  engineWanted(): void;
  /** Free play's precomputed first acts have arrived, so those acts need not wait for the engine. */
  recordedActsArrived(): void;
  /** Another story is chosen, and has to be downloaded. Null is the first one. */
  storyWanted(name: string | null): void;
}

export class Loader {
  readonly #reelFiles: ReelFiles;
  readonly #callbacks: LoaderCallbacks;
  #prefetched: PrefetchedReel | null;
  #engine: Promise<EngineLoad> | null = null;
  /** The cards of all shipped stories, once they have arrived. */
  #cards: StoryListing[] = [];
  /** The stories of the reels that were loaded. */
  readonly #fromReels = new Map<string, ShippedStory>();
  /** For each story in `#fromReels` and for free play, the story that follows it in the list. */
  readonly #nextStoryByName = new Map<string, StoryListing>();
  #allStories: readonly ShippedStory[] | null = null;

  constructor(reelFiles: ReelFiles, callbacks: LoaderCallbacks, prefetched: PrefetchedReel | null) {
    this.#reelFiles = language ? withTranslatedFiles(reelFiles, language.code, prefetched) : reelFiles;
    this.#callbacks = callbacks;
    this.#prefetched = language ? null : prefetched;
  }

  /** The reel of a shipped story, by default of the first one. Null if there is none. */
  reel(name: string | null): Promise<EngineHost | null> {
    return inTime('a reel', this.#reel(name ?? this.#reelFiles.first), OPTIONAL_FILE_MS).catch(() => null);
  }

  async #reel(story: string): Promise<EngineHost | null> {
    const prefetched = this.#prefetched?.story === story ? this.#prefetched.reel : null;
    this.#prefetched = null;
    const text = await (prefetched ?? this.#reelFiles.fetch(`${story}.reel`));
    if (text === null) return null;
    const reel = readReel(text);
    if (story === FREE_PLAY_REEL) void this.#addFirstActs(reel);
    else this.#fromReels.set(story, { listing: reel.listing, text: reel.text });
    if (reel.next !== null) this.#nextStoryByName.set(story, reel.next);
    return hostForReel(reel, this.#cards, this.#callbacks);
  }

  /** If the download fails, the first act waits for the engine like any other. */
  async #addFirstActs(reel: Reel): Promise<void> {
    const text = await this.#reelFiles.fetch(`${FREE_PLAY_REEL}.acts`);
    if (text === null) return;
    reel.firstActs = readFirstActs(text, reel);
    this.#callbacks.recordedActsArrived();
  }

  /** The list of all shipped stories: their cards, or without those the plain list. Empty if neither can be loaded. */
  async stories(): Promise<StoryListing[]> {
    const cards = async () => {
      const text = await this.#reelFiles.fetch('all.stories');
      if (text !== null) this.#cards = JSON.parse(text) as StoryListing[];
    };
    if (this.#cards.length === 0) await inTime('the cards', cards(), OPTIONAL_FILE_MS).catch(() => {});
    if (this.#cards.length === 0) await this.storyTexts().catch(() => {});
    return this.#cards.length > 0 || this.#allStories !== null ? this.#listings() : [];
  }

  /** Rejects if the download fails; the next call tries again. */
  async storyTexts(): Promise<void> {
    this.#allStories ??= (await inTime('the texts of the stories', import('../engine/story_texts'))).shippedStories;
  }

  /** The engine; after a failure the next call tries again. */
  engine(): Promise<EngineLoad> {
    this.#engine ??= loadEngineAndMessages().then((load) => {
      if ('host' in load) return { host: this.#withStories(load.host) };
      this.#engine = null;
      return load;
    });
    return this.#engine;
  }

  /** The engine, with the text of this story. */
  async engineFor(request: StoryRequest): Promise<EngineLoad> {
    const lacksText = (request === null || 'name' in request) && this.#lacksText(request?.name ?? null);
    const [load, failure] = await Promise.all([this.engine(), lacksText && this.storyTexts().catch(failedLoad)]);
    return failure || load;
  }

  #withStories(host: EngineHost): EngineHost {
    const shipped = () => this.#allStories ?? [...this.#fromReels.values()];
    return {
      ...host,
      engine: {
        ...withStories(language ? translatedEngine(host.engine) : host.engine, shipped),
        stories: () => this.#listings(),
      },
      library: { lacks: (name) => this.#lacksText(name), storyWanted: this.#callbacks.storyWanted },
    };
  }

  #lacksText(name: string | null): boolean {
    return this.#allStories === null && (name === null || !this.#fromReels.has(name));
  }

  #listings(): StoryListing[] {
    if (this.#cards.length > 0) return this.#cards;
    if (this.#allStories !== null) return this.#allStories.map(({ listing }) => listing);
    return [...this.#fromReels].flatMap(([name, { listing }]) =>
      [listing, this.#nextStoryByName.get(name) ?? []].flat(),
    );
  }
}

/** Loads the engine together with the message catalog, which its answers need. */
async function loadEngineAndMessages(): Promise<EngineLoad> {
  const messages = inTime("the engine's sentences", loadMessages()).then(() => null, failedLoad);
  const load = await loadEngine();
  return 'failed' in load ? load : ((await messages) ?? load);
}
