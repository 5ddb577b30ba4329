// Loads what plays a story: the reel of a shipped story, which is quick, and the engine, which later takes over.
//
// The engine has no story texts. A shipped story's text comes with its reel, or with the script that has all of them.

import { inTime } from '../engine/download';
import type { EngineHost } from '../engine/engine';
import { type EngineLoad, failedLoad, loadEngine } from '../engine/load';
import { roomOf } from '../engine/recorded';
import { type Reel, readFirstActs, readReel } from '../engine/reel';
import type { Stored } from '../engine/stored';
import { type ShippedStory, withStories } from '../engine/stories';
import type { StoryListing } from '../engine/view';
import { FREE_PLAY_REEL } from '../model/free_play';
import type { Wanted } from '../model/opening';
import { language } from '../text/language';
import { loadMessages } from '../text/messages';
import { translatedEngine, withTranslatedFiles } from '../text/translation';

/** How long (ms) to wait for a reel or the cards. The page can do without them. */
const OPTIONAL_FILE_MS = 5_000;

/** A reel that the element began to fetch before this script was loaded. */
export interface Coming {
  story: string;
  reel: Promise<string | null>;
}

export interface Receiver {
  /** Something waits for the engine. */
  engineWanted(): void;
  /** The recordings of free play's first acts can be played now. */
  recordedActsArrived(): void;
  /** Another story is chosen, and has to be downloaded. Null is the first one. */
  storyWanted(name: string | null): void;
}

export class Supply {
  readonly #stored: Stored;
  readonly #receiver: Receiver;
  #coming: Coming | null;
  #engine: Promise<EngineLoad> | null = null;
  /** The cards of all shipped stories, once they have arrived. */
  #cards: StoryListing[] = [];
  /** The stories of the reels that were loaded. */
  readonly #fromReels = new Map<string, ShippedStory>();
  /** What follows each of them in the list. */
  readonly #next = new Map<string, StoryListing>();
  #all: readonly ShippedStory[] | null = null;

  constructor(stored: Stored, receiver: Receiver, coming: Coming | null) {
    this.#stored = language ? withTranslatedFiles(stored, language.code, coming) : stored;
    this.#receiver = receiver;
    this.#coming = language ? null : coming;
  }

  /** The reel of a shipped story, by default of the first one. Null if there is none. */
  reel(name: string | null): Promise<EngineHost | null> {
    return inTime('a reel', this.#reel(name ?? this.#stored.first), OPTIONAL_FILE_MS).catch(() => null);
  }

  async #reel(story: string): Promise<EngineHost | null> {
    const coming = this.#coming?.story === story ? this.#coming.reel : null;
    this.#coming = null;
    const text = await (coming ?? this.#stored.fetch(`${story}.reel`));
    if (text === null) return null;
    const reel = readReel(text);
    if (story === FREE_PLAY_REEL) void this.#addFirstActs(reel);
    else this.#fromReels.set(story, { listing: reel.listing, text: reel.text });
    if (reel.next !== null) this.#next.set(story, reel.next);
    return roomOf(reel, this.#cards, this.#receiver);
  }

  /** If they do not come, the first act waits for the engine like any other. */
  async #addFirstActs(reel: Reel): Promise<void> {
    const text = await this.#stored.fetch(`${FREE_PLAY_REEL}.acts`);
    if (text === null) return;
    reel.firstActs = readFirstActs(text, reel);
    this.#receiver.recordedActsArrived();
  }

  /** The list of all shipped stories: their cards, or without those the plain list. Empty if neither can be loaded. */
  async stories(): Promise<StoryListing[]> {
    const cards = async () => {
      const text = await this.#stored.fetch('all.stories');
      if (text !== null) this.#cards = JSON.parse(text) as StoryListing[];
    };
    if (this.#cards.length === 0) await inTime('the cards', cards(), OPTIONAL_FILE_MS).catch(() => {});
    if (this.#cards.length === 0) await this.storyTexts().catch(() => {});
    return this.#cards.length > 0 || this.#all !== null ? this.#listings() : [];
  }

  /** Rejects if the download fails; the next call tries again. */
  async storyTexts(): Promise<void> {
    this.#all ??= (await inTime('the texts of the stories', import('../engine/story_texts'))).shippedStories;
  }

  /** The engine; after a failure the next call tries again. */
  engine(): Promise<EngineLoad> {
    this.#engine ??= engineAndWords().then((load) => {
      if ('room' in load) return { room: this.#withStories(load.room) };
      this.#engine = null;
      return load;
    });
    return this.#engine;
  }

  /** The engine, with the text of this story. */
  async engineFor(wanted: Wanted): Promise<EngineLoad> {
    const lacksText = (wanted === null || 'name' in wanted) && this.#lacks(wanted?.name ?? null);
    const [load, failure] = await Promise.all([this.engine(), lacksText && this.storyTexts().catch(failedLoad)]);
    return failure || load;
  }

  #withStories(host: EngineHost): EngineHost {
    const shipped = () => this.#all ?? [...this.#fromReels.values()];
    return {
      ...host,
      engine: {
        ...withStories(language ? translatedEngine(host.engine) : host.engine, shipped),
        stories: () => this.#listings(),
      },
      library: { lacks: (name) => this.#lacks(name), storyWanted: this.#receiver.storyWanted },
    };
  }

  #lacks(name: string | null): boolean {
    return this.#all === null && (name === null || !this.#fromReels.has(name));
  }

  #listings(): StoryListing[] {
    if (this.#cards.length > 0) return this.#cards;
    if (this.#all !== null) return this.#all.map(({ listing }) => listing);
    return [...this.#fromReels].flatMap(([name, { listing }]) => [listing, this.#next.get(name) ?? []].flat());
  }
}

/** Loads the engine together with the sentences for the answers that only it gives. */
async function engineAndWords(): Promise<EngineLoad> {
  const words = inTime("the engine's sentences", loadMessages()).then(() => null, failedLoad);
  const load = await loadEngine();
  return 'failed' in load ? load : ((await words) ?? load);
}
