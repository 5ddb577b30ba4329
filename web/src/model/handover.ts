// The switch from reel to engine. A shipped story plays from its reel at once. Intents that need more are queued until the
// engine has loaded and taken over at the current position. Free play's likeliest first acts are precomputed ("recorded") too.
// `host.reel` is defined only while a reel stands in for the engine.

import type { EngineHost } from '../engine/engine';
import type { Mark } from '../engine/view';
import type { Problem } from '../text/problem';
import type { Intent } from './intent';
import type { Presenter } from './presenter';
import { listsOf } from './story_opener';

/** Intents that a reel can serve. Questions about a selection are answered once the engine has loaded. */
const ON_REEL: ReadonlySet<Intent['kind']> = new Set([
  ...(['play', 'pause', 'moment', 'next', 'at', 'scrub', 'start', 'end', 'faster', 'slower', 'pace'] as const),
  ...([
    'select',
    'ask',
    'open-partition',
    'lane-rows',
    'details',
    'overview',
    'internals',
    'back',
    'draft',
    'produce-to',
    'tab',
    'help',
    'find-story',
    'learn',
    'your-cluster',
    'idle-messages',
    'disk-layer',
    'dismiss',
    'stop-opening',
  ] as const),
]);
/** A reel serves these only in part, so they also ask for the engine. */
const BETTER_WITH_ENGINE: ReadonlySet<Intent['kind']> = new Set(['select', 'ask', 'pace', 'idle-messages']);

const isAct = ({ kind }: Intent) => kind === 'act' || kind === 'send-record' || kind === 'produce';

export class Handover {
  readonly #presenter: Presenter;
  #waiting: Intent[] = [];
  /** The loaded engine, waiting for playback to pause. */
  #loadedEngine: EngineHost | null = null;

  constructor(presenter: Presenter) {
    this.#presenter = presenter;
  }

  /** The place at which the reel has this act precomputed. Null if it has not, or if an earlier act still waits. */
  placeOfRecorded(line: string): Mark | null {
    return this.#waiting.some(isAct) ? null : (this.#presenter.run?.session.recordedActStart?.(line) ?? null);
  }

  /** The acts that wait, in a form that can be sent again. */
  get waitingActs(): Intent[] {
    return this.#waiting.filter((intent) => isAct(intent) || intent.kind === 'draft');
  }

  /** Queues an intent that needs the engine, and returns whether it did. */
  queueIfEngineNeeded(intent: Intent): boolean {
    const { reel: recorded } = this.#presenter.host;
    if (recorded === undefined) return false;
    if (intent.kind === 'recover') {
      this.#presenter.set({ problem: null, isWaitingForDownload: true });
      recorded.requestEngine();
      return true;
    }
    // Closing the message of a failed download drops the intents that waited for it.
    if (intent.kind === 'dismiss' && !this.#presenter.state.isWaitingForDownload) this.takeQueue();
    if (intent.kind === 'draft' && this.#waiting.some(isAct)) this.#waiting.push(intent);
    if (intent.kind === 'story') {
      this.#presenter.set({ isWaitingForDownload: true, loadingPart: 'story' });
      recorded.requestStory(intent.listing.name);
      return true;
    }
    if (this.#isOnReel(intent)) {
      if (BETTER_WITH_ENGINE.has(intent.kind)) recorded.requestEngine();
      return false;
    }
    this.wait(intent);
    return true;
  }

  /** Queues an intent until the engine has loaded, and asks for the engine. */
  wait(intent: Intent): void {
    // The form may change while its record waits. Later changes are queued too, so each record is sent as it was meant.
    if (isAct(intent) && !this.#waiting.some(isAct))
      this.#waiting.push({ kind: 'draft', change: this.#presenter.state.draft });
    this.#waiting.push(intent);
    this.#presenter.set({ isWaitingForDownload: true, actsWaiting: this.#waiting.filter(isAct).length });
    this.#presenter.host.reel?.requestEngine();
  }

  /** Empties the queue, and returns what was in it. */
  takeQueue(): readonly Intent[] {
    this.#presenter.set({ isWaitingForDownload: false, actsWaiting: 0 });
    return this.#waiting.splice(0);
  }

  /** The engine has loaded. It becomes `due` when playback pauses or an intent needs it. */
  offer(host: EngineHost): void {
    // Each caller that waited for the engine offers it. A second takeover would drop the acts done after the first.
    if (this.#presenter.host.reel !== undefined) this.#loadedEngine = host;
  }

  /** The loaded engine if it should take over now, otherwise null. */
  get due(): EngineHost | null {
    const { playing, shown, selected, isWaitingForDownload: waiting } = this.#presenter.state;
    // Free play never pauses, and only the engine can inspect a selection.
    return playing === null || selected !== null || shown?.isFreePlay || waiting || this.#waiting.length > 0
      ? this.#loadedEngine
      : null;
  }

  /** Moves the run to the engine, at the same position. Returns the queued intents. */
  takeOver(host: EngineHost): readonly Intent[] {
    const presenter = this.#presenter;
    const { run } = presenter;
    const { shown } = presenter.state;
    this.#loadedEngine = null;
    if (run !== null && shown !== null) {
      run.moveTo(host.engine);
      presenter.replan();
    }
    const waited = this.takeQueue();
    presenter.set(listsOf(host.engine));
    if (presenter.state.problem?.kind === 'engine-did-not-load') presenter.set({ problem: null });
    presenter.refresh();
    const { deferred } = presenter;
    presenter.deferred = null;
    if (run !== null && deferred?.position === presenter.state.shown?.position) deferred?.work(run);
    return waited;
  }

  /** Drops the queue, because another story was opened. */
  forget(): void {
    this.#loadedEngine = null;
    this.takeQueue();
  }

  /** The engine failed to load. Reports that if the user waits or has acted. The reel plays on, and the queue is kept. */
  refuse(trouble: Problem): void {
    const { state, run } = this.#presenter;
    if (state.isWaitingForDownload || (run?.acts.length ?? 0) > 0) this.#presenter.set({ problem: trouble, isWaitingForDownload: false });
  }

  #isOnReel(intent: Intent): boolean {
    const { run, state } = this.#presenter;
    if (intent.kind === 'step') return run?.holds((state.shown?.position ?? 0) + intent.by) ?? false;
    if (intent.kind === 'go') return run?.holds(intent.position) ?? false;
    return ON_REEL.has(intent.kind);
  }
}
