// Switches from a reel to the engine. An intent that needs a session stops the clock and waits in a queue, so that the
// engine carries it out at the moment it was pressed. Free play's reel can serve a few acts itself, because it has
// their results precomputed.

import type { Place } from '../../../types/view';
import type { EngineHost } from '../../engine/engine';
import { type PrecomputedAct, precomputedActFor } from '../../engine/reel';
import { ReelRun } from '../run/reel_run';
import { type Draft, produceRequest, singleRecordDraft } from '../subjects/draft';
import type { Intent } from './intent';
import type { State } from './state';
import { hostLists, StorePart } from './store_part';

/** These change the run. They are counted while they wait, and survive a reload. */
const ACTS: readonly Intent['kind'][] = [
  'act',
  'send-record',
  'produce',
  'slow-connection',
  'keep-sending',
  'add-topic',
  'add-broker',
  'remove-partition',
  'free-play',
  'lesson',
  'start-over',
  'undo',
  'redo',
];
const isAct = ({ kind }: Intent) => ACTS.includes(kind);

const MOVES: readonly Intent['kind'][] = ['play', 'step', 'moment', 'back', 'go', 'at', 'scrub', 'start', 'end'];

/** With a suggestion on screen, *Next* is an act. */
export const movesInTime = ({ kind }: Intent, { shownRun }: State): boolean =>
  MOVES.includes(kind) || (kind === 'next' && !shownRun?.suggestion);

export class Handover extends StorePart {
  readonly #queue: Intent[] = [];
  #isReplaying = false;
  /** The engine, from when it has loaded until it takes over. */
  loadedEngine: EngineHost | null = null;

  /**
   * The reel's recording of this act, and the record that it sends. Null if there is none, or an earlier act waits.
   * A recording starts where free play begins, so an act at any other moment needs the engine.
   */
  precomputedActFor(intent: Intent): { act: PrecomputedAct; sent: Draft | null } | null {
    const { run, shownRun, state } = this.presenter;
    if (!(run instanceof ReelRun) || this.hasQueuedAct) return null;
    const isHere = ({ position, time }: Place) => position === shownRun?.position && time === shownRun.time;
    const found = (act: PrecomputedAct | undefined, sent: Draft | null) =>
      act && isHere(act.at) ? { act, sent } : null;
    if (intent.kind === 'act') return found(precomputedActFor(run.reel, intent.line), null);
    if (intent.kind !== 'send-record' || intent.losesAnswer) return null;
    const partition = shownRun?.board.partitions.find(({ name }) => name === intent.partition);
    const sent = partition && singleRecordDraft(state.draft, partition, intent);
    return sent ? found(precomputedActFor(run.reel, produceRequest(sent)), sent) : null;
  }

  /** Whether a new intent comes after an act that has not been carried out yet. */
  get hasQueuedAct(): boolean {
    return !this.#isReplaying && this.#queue.some(isAct);
  }

  /** The queued acts, with the changes of the produce form (`draft` intents) that they depend on. */
  get queuedActs(): Intent[] {
    return this.#queue.filter((intent) => isAct(intent) || intent.kind === 'draft');
  }

  /** Queues an intent, and asks for the engine. */
  defer(intent: Intent): void {
    // The produce form may change while its record waits. Its state is queued too, so that each record is sent as it
    // was meant.
    const { draft } = this.presenter.state;
    if (isAct(intent) && !this.hasQueuedAct) this.#queue.push({ kind: 'draft', change: draft });
    this.#queue.push(intent);
    this.player.suspend();
    this.#showQueue();
    this.awaitEngine();
  }

  /** For an intent that applies at once, and again between the acts that wait. */
  repeatAmongActs(intent: Intent): void {
    if (this.hasQueuedAct) this.#queue.push(intent);
  }

  /** Queues the intents that were waiting when the page was reloaded. */
  restoreQueue(intents: readonly Intent[]): void {
    this.#queue.push(...intents);
  }

  /** If a reel plays, asks for the engine, and says that the page waits for it. */
  awaitEngine(): void {
    this.presenter.requestEngine();
    if (this.presenter.engineHost === null) this.presenter.set({ isWaitingForDownload: true });
  }

  takeQueue(): readonly Intent[] {
    const queued = this.#queue.splice(0);
    this.#showQueue();
    this.#stopWaiting();
    return queued;
  }

  /** Whether a loaded engine should take over now. It waits for playback to pause, unless something needs it. */
  get isTakeOverDue(): boolean {
    const { playing, shownRun, selected, isWaitingForDownload } = this.presenter.state;
    // Free play never pauses, and only the engine can inspect a selection.
    const isNeeded = shownRun?.isFreePlay || selected !== null || isWaitingForDownload || this.#queue.length > 0;
    return playing === null || isNeeded;
  }

  /** Moves the run to the engine, and does the work deferred at this position, if the user is still there. */
  takeOver(): void {
    const { presenter } = this;
    const { host, shownRun, afterHandover: deferred } = presenter;
    this.loadedEngine = presenter.afterHandover = null;
    const run = this.branches.moveToEngine();
    if (shownRun !== null) presenter.replan();
    this.#stopWaiting();
    if (presenter.state.problem?.kind === 'engine-did-not-load') presenter.set({ problem: null });
    presenter.refresh(hostLists(host));
    if (run !== null && deferred?.position === shownRun?.position) deferred?.work(run);
  }

  /**
   * Hands the queued intents to the engine, if it has taken over. It stops at one that is computed in slices, such as
   * another cluster, and the next call after that computation continues.
   */
  replayQueue(handle: (intent: Intent) => void): void {
    if (this.#queue.length === 0 || this.#isReplaying || this.presenter.engineHost === null) return;
    this.#isReplaying = true;
    try {
      while (this.#queue.length > 0 && this.presenter.state.progressPercent === null) {
        handle(this.#queue.shift() as Intent);
        this.#showQueue();
      }
    } finally {
      this.#isReplaying = false;
    }
  }

  #stopWaiting(): void {
    this.player.resume();
    this.presenter.set({ isWaitingForDownload: false });
  }

  /** Lets the switches show what the user has chosen. Another cluster starts with *Keep sending* off. */
  #showQueue(): void {
    const start = this.#queue.findLast((intent) => intent.kind === 'free-play' || intent.kind === 'lesson');
    const sending = this.#queue.findLast(
      ({ kind }) => kind === 'keep-sending' || kind === 'free-play' || kind === 'lesson' || kind === 'start-over',
    );
    this.presenter.set({
      queuedActCount: this.#queue.filter(isAct).length,
      queuedCluster: start ? (start.kind === 'free-play' && start.cluster) || 0 : null,
      queuedSending: sending?.kind === 'keep-sending' ? sending.isOn : null,
    });
  }
}
