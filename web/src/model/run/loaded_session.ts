// Holds a run's session, which is its instance in the engine, together with the record that rebuilds it. The session is
// replayed when it is first needed, after a panic of the engine, and after it was unloaded to save memory.

import type { Engine, Session } from '../../engine/engine';
import type { BrokenLines } from '../../text/stored_lines';
import { type ActRecord, replayChanges } from './act_record';
import { type Computation, freeOnFailure, freeSession, openPlayablePart, runToEnd } from './computation';
import type { SavedRun } from './readable_run';

export class LoadedSession {
  /** Null while it is unloaded. */
  #session: Session | null;
  /** A replay computes at least up to this position. */
  #replayEnd = 0;
  /** Lets an unloaded run be saved without a replay. Null if the session was lost in a panic instead. */
  #saved: SavedRun | null = null;
  brokenLines: BrokenLines = { failed: null, changed: null };

  constructor(
    private readonly engine: Engine,
    public record: ActRecord,
    session: Session | null,
  ) {
    this.#session = session;
  }

  /** Replays it first if it is unloaded. */
  get current(): Session {
    return this.#session ?? runToEnd(this.load());
  }

  get isLoaded(): boolean {
    return this.#session !== null;
  }

  /** The run as it was when it was unloaded. Null while it is loaded, or if that is unknown. */
  get saved(): SavedRun | null {
    return this.#session === null ? this.#saved : null;
  }

  /** If the replay is cancelled, it stays unloaded. */
  *load(): Computation<Session> {
    if (this.#session !== null) return this.#session;
    const { story, initialActsText } = this.record;
    const { session, text, userActions, ...broken } = yield* openPlayablePart(this.engine, [story, initialActsText]);
    this.record = { ...this.record, story: text, initialActsText: userActions };
    if (broken.failed ?? broken.changed) this.brokenLines = broken;
    if (broken.failed) this.#replayEnd = 0;
    this.#session = yield* freeOnFailure(session, replayChanges(this.record, session, this.#replayEnd));
    return session;
  }

  /** Takes a fork that has come further in place of the session. */
  replaceWith(fork: Session): void {
    this.free();
    this.#session = fork;
  }

  /** Frees the session, which `saved` describes. */
  unload(saved: SavedRun): void {
    this.free();
    this.#session = null;
    [this.#saved, this.#replayEnd] = [saved, saved.played];
  }

  /** Forgets the session without freeing it, as after a panic. */
  drop(): void {
    if (this.#session !== null) this.#saved = null;
    this.#session = null;
  }

  free(): void {
    freeSession(this.#session);
  }
}
