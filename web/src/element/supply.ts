// Loads what plays a story: the reel of a shipped story, which is quick, and the engine, which later takes over.

import { loadDeferred, PARTS, partsFor, prefetchDeferred } from '../engine/deferred';
import type { Engine, EngineHost } from '../engine/engine';
import { type EngineLoad, failedLoad, loadEngine } from '../engine/load';
import { roomOf } from '../engine/recorded';
import { readReel } from '../engine/reel';
import type { Stored } from '../engine/stored';
import type { StoryListing } from '../engine/view';
import type { Wanted } from '../model/opening';
import { fetchBeyond, needsBeyond } from '../text/beyond';

/** A reel that the element began to fetch before this script was loaded. */
export interface Coming {
  story: string;
  reel: Promise<string | null>;
}

export interface Receiver {
  /** Something waits for the engine. */
  engineWanted(): void;
  /** On a reel, another story is chosen. */
  storyWanted(name: string): void;
}

export class Supply {
  readonly #stored: Stored;
  readonly #receiver: Receiver;
  readonly #coming: Coming | null;
  #engine: Promise<EngineLoad> | null = null;
  /** All shipped stories, once they are known. */
  #stories: StoryListing[] = [];

  constructor(stored: Stored, receiver: Receiver, coming: Coming | null) {
    this.#stored = stored;
    this.#receiver = receiver;
    this.#coming = coming;
  }

  /** The reel of a shipped story, by default of the first one. Null if there is none. */
  async reel(name: string | null): Promise<EngineHost | null> {
    const story = name ?? this.#stored.first;
    const asked = this.#coming?.story === story ? this.#coming.reel : this.#stored.fetch(`${story}.reel`);
    const text = await asked;
    if (text === null) return null;
    const reel = readReel(text);
    // If they do not come, loading the engine tries again and reports the failure.
    const lacksWords = needsBeyond(reel.text) && (await fetchBeyond().catch(() => true));
    return lacksWords ? null : roomOf(reel, this.#stories, this.#receiver);
  }

  /** The cards of all shipped stories; empty if the server does not have them. */
  async stories(): Promise<StoryListing[]> {
    const text = this.#stories.length > 0 ? null : await this.#stored.fetch('all.stories');
    if (text !== null) this.#stories = JSON.parse(text) as StoryListing[];
    return this.#stories;
  }

  /** The engine; after a failure the next call tries again. */
  engine(): Promise<EngineLoad> {
    this.#engine ??= Promise.all([engineAndWords(), this.stories()]).then(([load, stories]) => {
      if ('failed' in load) this.#engine = null;
      if ('failed' in load || stories.length === 0) return load;
      // The engine knows its stories only by their file names. Titles, groups and order come from the cards.
      return { room: { ...load.room, engine: { ...load.room.engine, stories: () => stories } } };
    });
    return this.#engine;
  }

  /** Starts to download what the story on this reel will need. */
  prefetch(reel: EngineHost): void {
    void this.engine();
    prefetchDeferred(partsFor(reel.engine.storyText('')));
  }

  /** The engine, with the deferred parts that this story or the details beside it use. */
  async engineFor(wanted: Wanted, showsDetails = false): Promise<EngineLoad> {
    if (wanted !== null && 'text' in wanted) prefetchDeferred(partsFor(wanted.text));
    const load = await this.engine();
    if ('failed' in load) return load;
    const parts = showsDetails ? PARTS : partsFor(textOf(wanted, load.room.engine));
    return loadDeferred(parts).then(() => load, failedLoad);
  }
}

function textOf(wanted: Wanted, engine: Engine): string {
  if (wanted === null) return '';
  if ('text' in wanted) return wanted.text;
  return engine.stories().some(({ name }) => name === wanted.name) ? engine.storyText(wanted.name) : '';
}

/** Loads the engine together with the sentences for the answers that only it gives. */
async function engineAndWords(): Promise<EngineLoad> {
  const words = fetchBeyond().then(() => null, failedLoad);
  const load = await loadEngine();
  return 'failed' in load ? load : ((await words) ?? load);
}
