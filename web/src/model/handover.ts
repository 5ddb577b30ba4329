// The switch from reel to engine. A shipped story plays from its reel at once. Intents that need more are queued until the
// engine has loaded and taken over at the current position.

import type { EngineHost } from '../engine/engine';
import type { Trouble } from '../text/trouble';
import type { Intent } from './intent';
import { listsOf } from './opening';
import type { Presenter } from './presenter';

/** Intents that a reel can serve. Questions about a selection are answered once the engine has loaded. */
const ON_REEL: ReadonlySet<Intent['want']> = new Set([
  ...(['play', 'pause', 'moment', 'next', 'at', 'scrub', 'start', 'end', 'faster', 'slower', 'pace'] as const),
  ...([
    'select',
    'ask',
    'open-partition',
    'lane-rows',
    'details',
    'picture',
    'back',
    'draft',
    'produce-to',
    'tab',
    'help',
    'find-story',
    'your-cluster',
    'idle-messages',
    'disk-layer',
    'dismiss',
    'stop-opening',
  ] as const),
]);
/** The reel has only part of what these show. */
const BETTER_WITH_ENGINE: ReadonlySet<Intent['want']> = new Set(['select', 'ask', 'pace', 'idle-messages']);

export class Handover {
  readonly #presenter: Presenter;
  #waiting: Intent[] = [];
  /** The loaded engine, waiting for playback to pause. */
  #next: EngineHost | null = null;

  constructor(presenter: Presenter) {
    this.#presenter = presenter;
  }

  /** Queues an intent that needs the engine, and returns whether it did. */
  keeps(intent: Intent): boolean {
    const { recorded } = this.#presenter.room;
    if (recorded === undefined) return false;
    if (intent.want === 'way-on') {
      this.#presenter.set({ trouble: null });
      recorded.engineWanted();
      return true;
    }
    if (intent.want === 'story') {
      this.#presenter.set({ waiting: true });
      recorded.storyWanted(intent.listing.name);
      return true;
    }
    if (this.#isOnReel(intent)) {
      if (BETTER_WITH_ENGINE.has(intent.want)) recorded.engineWanted();
      return false;
    }
    this.wait(intent);
    return true;
  }

  wait(intent: Intent): void {
    this.#waiting.push(intent);
    this.#presenter.set({ waiting: true });
    this.#presenter.room.recorded?.engineWanted();
  }

  /** The engine has loaded. It becomes `due` when playback pauses or an intent needs it. */
  offer(room: EngineHost): void {
    // Each caller that waited for the engine offers it. A second takeover would drop the acts done after the first.
    if (this.#presenter.room.recorded !== undefined) this.#next = room;
  }

  get due(): EngineHost | null {
    const { playing, shown, selected } = this.#presenter.state;
    // Free play never stands still, and only the engine can inspect a selection.
    return playing === null || selected !== null || shown?.live || this.#waiting.length > 0 ? this.#next : null;
  }

  /** Moves the run to the engine, at the same position. Returns the queued intents. */
  takeOver(room: EngineHost): readonly Intent[] {
    const presenter = this.#presenter;
    const { run } = presenter;
    const { shown } = presenter.state;
    this.#next = null;
    if (run !== null && shown !== null) {
      run.moveTo(room.engine);
      presenter.replan();
    }
    const waited = this.#waiting;
    this.#waiting = [];
    presenter.set({ waiting: false, ...listsOf(room.engine) });
    presenter.refresh();
    return waited;
  }

  /** Drops the queue, because another story was opened. */
  forget(): void {
    this.#waiting = [];
    this.#next = null;
    this.#presenter.set({ waiting: false });
  }

  /** The engine failed to load. Reports that if an intent was waiting; the reel plays on. */
  refuse(trouble: Trouble): void {
    if (this.#presenter.state.waiting) this.#presenter.set({ trouble });
    this.#waiting = [];
    this.#presenter.set({ waiting: false });
  }

  #isOnReel(intent: Intent): boolean {
    const { run, state } = this.#presenter;
    if (intent.want === 'step') return run?.holds((state.shown?.position ?? 0) + intent.by) ?? false;
    if (intent.want === 'go') return run?.holds(intent.position) ?? false;
    return ON_REEL.has(intent.want);
  }
}
