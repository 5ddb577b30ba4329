// The only writer of the state: it passes each intent to the part that handles it and publishes the new state. If the engine
// panics, it rebuilds the run.

import type { Engine, EngineHost, Seen } from '../engine/engine';
import type { Suggestion } from '../engine/explain';
import type { Mark, StoryError } from '../engine/view';
import type { Trouble, TroubleText } from '../text/trouble';
import { Acting } from './acting';
import { Branches } from './branches';
import type { Comparison } from './comparison';
import { type Download, Downloads } from './downloads';
import { FREE_PLAY } from './free_play';
import { Handover } from './handover';
import type { Intent } from './intent';
import type { OpenedLink } from './linked';
import { Links } from './links';
import { Menus } from './menus';
import { Opening, type Wanted } from './opening';
import { Playing } from './playing';
import { Presenter } from './presenter';
import type { Run, Tried, Written } from './run';
import { hasWork, type SavedWork } from './saved_work';
import { Slices } from './slices';
import type { State, StoryHead } from './state';
import { noStorage, type TabStorage } from './tab_storage';
import { sameThing } from './thing';

export class Store {
  /** For what has to outlive a reload. */
  readonly storage: TabStorage;
  readonly download: Download;
  /** Set while two runs are side by side. It then takes the intents that move in time. */
  comparison: Comparison | null = null;
  /** Sees each intent first, and returns true if it has dealt with it. A lesson changes what some intents mean. */
  intercept: ((intent: Intent) => boolean) | undefined;
  readonly #downloads: Downloads;
  readonly #presenter: Presenter;
  readonly #playing: Playing;
  readonly #branches: Branches;
  readonly #slices: Slices;
  readonly #opening: Opening;
  readonly #links: Links;
  readonly #acting: Acting;
  readonly #menus: Menus;
  readonly #handover: Handover;
  #stopListening: () => void;
  #tried: Tried | null = null;

  constructor(room: EngineHost, show: (state: State) => void, reducedMotion = false, storage = noStorage) {
    this.storage = storage;
    this.#presenter = new Presenter(room, show, reducedMotion);
    this.#downloads = new Downloads(this.#presenter);
    this.download = this.#downloads.download;
    this.#handover = new Handover(this.#presenter);
    this.#playing = new Playing(
      this.#presenter,
      (work) => this.#guarded(work),
      () => this.send({ want: 'play-on' }),
    );
    this.#branches = new Branches(this.#presenter);
    this.#slices = new Slices(
      (opening) => {
        if (opening !== this.state.opening) this.#presenter.set({ opening });
      },
      (work, room) => this.#guarded(work, room),
    );
    // Only the full page has a storage.
    this.#opening = new Opening(this.#presenter, this.#playing, this.#branches, this.#slices, storage !== noStorage);
    this.#links = new Links(this.#presenter, this.#playing, this.#opening, this.#branches, this.#slices);
    this.#acting = new Acting(this.#presenter, this.#playing, this.#branches, this.#slices);
    this.#menus = new Menus(this.#presenter, this.#playing, this.#acting);
    this.#stopListening = room.onRestart(() => this.#rebuild());
  }

  get state(): State {
    return this.#presenter.state;
  }

  get digest(): string | null {
    return this.read((run, { shown }) => shown && run.digest(shown.position));
  }

  get storyText(): string | null {
    return this.#guarded(() => this.#presenter.run?.text() ?? null) ?? null;
  }

  /** The picture needs another part of the board. */
  see(sight: Seen): void {
    if (this.#presenter.sight === sight) return;
    this.#presenter.sight = sight;
    this.refresh();
  }

  open(wanted: Wanted, at: string | null = null): void {
    this.#guarded(() => this.#opening.open(wanted, at));
  }

  /** Opens a story on a reel or in the engine. */
  openIn(room: EngineHost, wanted: Wanted, at: string | null = null): void {
    this.#enter(room);
    this.#guarded(() => {
      this.#handover.forget();
      this.#opening.open(wanted, at);
    });
  }

  /** The list of stories arrives after the first picture. */
  set stories(stories: State['stories']) {
    this.#presenter.set({ stories });
  }

  /** Switches to the engine only if the link is valid. Otherwise the current run stays. */
  openLink(room: EngineHost, link: OpenedLink): void {
    const found = () => {
      this.#enter(room);
      this.#handover.forget();
    };
    this.#guarded(() => this.#links.open(room, link, found), room);
  }

  /** Shows a link on its story's reel. If the reel lacks that moment, returns false and changes nothing. */
  openLinkOnReel(room: EngineHost, link: OpenedLink): boolean {
    const found = () => {
      this.#enter(room);
      this.#handover.forget();
    };
    return this.#guarded(() => this.#links.openOnReel(room.engine, link, found), room) ?? false;
  }

  refuseLink(words: TroubleText): void {
    if (this.state.actsWaiting === 0) this.#presenter.set({ waiting: false });
    this.#guarded(() => this.#links.refuse(words));
  }

  /** Says that the user waits, unless the engine runs already. */
  awaitEngine(): void {
    if (this.#presenter.room.recorded !== undefined) this.#presenter.set({ waiting: true });
  }

  /** What was asked for could not be downloaded. The run on screen stays. */
  downloadFailed(trouble: Trouble, retry: () => void): void {
    this.#presenter.set({ waiting: false, loading: null });
    this.#downloads.fail(trouble, retry);
  }

  /** Null if nothing would be lost by a reload. */
  savedWork(): SavedWork | null {
    const branches = hasWork(this.state) ? this.#guarded(() => this.#branches.saved()) : null;
    if (!branches) return null;
    const { selected, openPartition, pace, idleMessages, diskLayer, draft, whatIf } = this.state;
    const view = { selected, openPartition, pace, idleMessages, diskLayer, draft, whatIf };
    return { format: 1, branches, view, waiting: this.#handover.waitingActs };
  }

  /** Needs the engine. `failed` is called if that cannot play the work any more. */
  restore(work: SavedWork, failed: () => void): void {
    this.#guarded(() =>
      this.#acting.restore(work, (isRestored) => {
        if (!isRestored) return failed();
        for (const intent of work.waiting) this.#handle(intent);
      }),
    );
  }

  /** The call during which the engine panicked. */
  get tried(): Tried | null {
    return this.#tried;
  }

  set faultLink(faultLink: string) {
    this.#presenter.set({ faultLink });
  }

  /** Queries the current run directly. Null while there is no run or no engine. */
  read<T>(work: (run: Run, state: State) => T): T | null {
    const { run, room, state } = this.#presenter;
    if (run === null || room.recorded !== undefined) return null;
    return this.#guarded(() => work(run, state)) ?? null;
  }

  /** Runs a line at the current position. Returns its error, if any. */
  act(line: string): StoryError | null {
    return this.#guarded(() => this.#acting.act(line)) ?? null;
  }

  /** Like `act`, for a line that may let much time pass. Returns whether it is still being played. */
  actInSlices(...act: Parameters<Acting['actInSlices']>): boolean {
    return this.#guarded(() => this.#acting.actInSlices(...act)) ?? false;
  }

  /** Runs another text and keeps the current run as a branch. Resolves to its error, if any; never, if the user stops it. */
  rerun(written: Written, story: StoryHead, at: 'here' | 'begin'): Promise<StoryError | null> {
    return new Promise((resolve) => this.#guarded(() => this.#acting.rerun(written, story, at, resolve)));
  }

  get engine(): Engine {
    return this.#presenter.room.engine;
  }

  /** Runs a part of the store that is loaded on demand. */
  drive(work: (presenter: Presenter, playing: Playing) => void): void {
    this.#guarded(() => work(this.#presenter, this.#playing));
  }

  send(intent: Intent): void {
    if (this.comparison?.handle(intent) || this.intercept?.(intent)) return;
    if (intent.want === 'way-on' && this.#downloads.retry()) return;
    const recorded = this.#placeOfRecorded(intent);
    if (recorded !== null) this.#guarded(() => this.#actOnReel(intent, recorded));
    else if (intent.want === 'way-on' && this.#links.asks) this.#guarded(() => this.#links.playAnyway());
    else if (this.#handover.keeps(intent)) this.#takeOver();
    else this.#guarded(() => this.#handle(intent));
  }

  setReducedMotion(reducedMotion: boolean): void {
    this.#presenter.set({ reducedMotion });
  }

  /** The engine has loaded. It takes over from the reel when playback pauses. */
  engineIsThere(room: EngineHost): void {
    this.#handover.offer(room);
    this.#takeOver();
  }

  /** The recordings of first acts have loaded. One of them may be what waits. */
  recordedActsAreThere(): void {
    if (this.state.actsWaiting === 0 || !this.state.waiting) return;
    this.#guarded(() => {
      for (const intent of this.#handover.takeQueue()) this.send(intent);
    });
  }

  /** The engine could not be loaded; the reel goes on. */
  engineIsMissing(trouble: Trouble): void {
    this.#handover.refuse(trouble);
  }

  /** Reads the current position from the engine again. */
  refresh(): void {
    this.#guarded(() => this.#presenter.refresh());
  }

  close(): void {
    this.#downloads.close();
    this.#slices.stop();
    this.#stopListening();
    this.#playing.end();
    this.#branches.free();
  }

  // ── intents ──

  #handle(intent: Intent): void {
    const presenter = this.#presenter;
    const { run, state } = presenter;
    switch (intent.want) {
      case 'play':
        this.#playing.play(intent.direction);
        return;
      case 'play-on':
        this.#playing.on();
        return;
      case 'pause':
        this.#playing.pause();
        return;
      case 'step':
        this.#playing.step(intent.by);
        return;
      case 'moment':
        this.#playing.toMoment(intent.by);
        return;
      case 'next':
        this.#next();
        return;
      case 'back':
        this.#playing.back();
        return;
      case 'go':
        this.#playing.go({ position: intent.position, time: intent.time ?? presenter.timeOf(intent.position) });
        return;
      case 'go-ahead':
        this.#playing.goAhead(intent.time);
        return;
      case 'at':
        this.#opening.goTo(intent.at);
        return;
      case 'scrub':
        this.#playing.scrub(intent.wall);
        return;
      case 'start':
        if (run !== null) this.#playing.go(run.timeline.begin);
        return;
      case 'end':
        if (state.shown !== null) this.#playing.go(state.shown.end);
        return;
      case 'faster':
        this.#playing.changePace(1);
        return;
      case 'slower':
        this.#playing.changePace(-1);
        return;
      case 'pace':
        this.#playing.setPace(intent.pace);
        return;
      case 'select':
        if (intent.thing !== null && !intent.add) presenter.set({ sideOpen: true });
        if (intent.add && intent.thing !== null) presenter.selectAlso(intent.thing);
        else presenter.select(sameThing(intent.thing, state.selected) && state.also.length === 0 ? null : intent.thing);
        return;
      case 'select-more':
        presenter.set({ adding: true, menu: null });
        return;
      case 'ask':
        presenter.set({ asked: intent.question, tab: 'why', sideOpen: true });
        presenter.ask();
        return;
      case 'menu':
        this.#menus.open(intent);
        return;
      case 'offer':
        this.#menus.offer(intent.key);
        return;
      case 'enter':
        this.#menus.enter(intent);
        return;
      case 'act':
        this.#menus.act(intent.line);
        return;
      case 'controllers':
        this.#menus.setControllers(intent.count, intent.combined);
        return;
      case 'console':
        presenter.set({ console: intent.of, menu: null });
        presenter.refresh();
        return;
      case 'console-says':
        if (state.console !== null) presenter.set({ console: { ...state.console, said: intent.words } });
        return;
      case 'close-console':
        presenter.set({ console: null });
        presenter.refresh();
        return;
      case 'ledger':
        presenter.set({ ledger: intent.open ? { part: 'records', row: null } : null });
        presenter.refresh();
        return;
      case 'ledger-part':
        if (state.ledger !== null) presenter.set({ ledger: { ...state.ledger, part: intent.part } });
        return;
      case 'ledger-row':
        presenter.expandLedgerRow(intent.row);
        if (intent.row !== null && !sameThing(intent.record, state.selected)) presenter.select(intent.record);
        return;
      case 'return-to':
        this.#acting.returnTo(intent.branch);
        return;
      case 'rename':
        this.#branches.rename(intent.branch, intent.title);
        return;
      case 'undo':
        this.#acting.undo();
        return;
      case 'redo':
        this.#acting.redo();
        return;
      case 'lane-rows':
        presenter.set({ firstLane: intent.first });
        presenter.refresh();
        return;
      case 'details':
        presenter.set({ lanesOpen: intent.open, sideOpen: intent.open });
        presenter.ask();
        return;
      case 'overview':
      case 'internals':
        presenter.set({ [intent.want]: intent.shown });
        return;
      case 'free-play':
        this.#playing.waitsForReader = true;
        this.#opening.open({ text: intent.text ?? FREE_PLAY, isFreePlay: true });
        return;
      case 'send-record':
        this.#acting.sendRecord(intent.partition, intent.losesAnswer);
        return;
      case 'open-partition':
        presenter.set({ openPartition: intent.partition });
        presenter.ask();
        return;
      case 'draft':
        presenter.set({ draft: { ...state.draft, ...intent.change }, draftError: null });
        presenter.refresh();
        return;
      case 'produce':
        this.#acting.produce();
        return;
      case 'produce-to':
        this.#acting.produceTo(intent.partition);
        return;
      case 'story':
        this.#opening.open({ name: intent.listing.name });
        return;
      case 'tab':
        presenter.set({ tab: intent.tab, sideOpen: true });
        presenter.ask();
        return;
      case 'rule':
        presenter.set({ rule: intent.rule });
        return;
      case 'help':
        presenter.set({ helpOpen: intent.open });
        return;
      case 'metrics':
        if (intent.open) this.#playing.pause();
        presenter.set({ metricsOpen: intent.open });
        return;
      case 'find-loss':
        if (intent.request !== null) this.#playing.pause();
        presenter.set({ findingLoss: intent.request });
        return;
      case 'find-story':
        presenter.set({ finding: intent.open });
        return;
      case 'learn':
        presenter.set({ learn: intent.page });
        return;
      case 'your-cluster':
        if (intent.open) this.#playing.pause();
        presenter.set({ clusterOpen: intent.open, brought: intent.brought ?? null, whatIf: null });
        return;
      case 'own-story':
        this.#opening.open(intent);
        return;
      case 'edit':
        if (intent.editing !== null) this.#playing.pause();
        presenter.set({ editing: intent.editing, menu: null });
        return;
      case 'share':
        if (intent.open && state.playing !== null) this.#playing.pause();
        presenter.set({ sharing: intent.open, menu: null });
        return;
      case 'what-if':
        if (state.playing !== null) this.#playing.pause();
        presenter.set({ whatIf: intent.whatIf, menu: null, touched: true });
        return;
      case 'idle-messages':
        presenter.set({ idleMessages: intent.shown });
        return;
      case 'disk-layer':
        presenter.set({ diskLayer: intent.shown });
        return;
      case 'dismiss':
        presenter.set({ trouble: null, stopped: null });
        return;
      case 'stop-opening':
        this.#opening.stop();
        return;
      case 'way-on':
        this.#opening.wayOn();
        return;
    }
  }

  #follow({ action }: Suggestion): void {
    if (action.kind === 'stories') this.send({ want: 'find-story', open: true });
    else if (action.kind === 'line') this.send({ want: 'act', line: action.line });
    else {
      // The suggestion to risk a record is followed by one to crash the leader in time.
      if (action.acks === '1') this.#playing.waitsForReader = true;
      this.send({ want: 'draft', change: { acks: action.acks } });
      this.send({ want: 'send-record', partition: action.partition });
    }
  }

  /** On in the story, after its end to the next one, and in free play to what is suggested. */
  #next(): void {
    const suggestion = this.state.shown?.suggestion ?? null;
    if (suggestion !== null) {
      this.#follow(suggestion);
      return;
    }
    if (this.state.shown?.next !== 'story') {
      this.#playing.next();
      return;
    }
    const following = this.#presenter.storyAfter();
    if (following !== undefined) this.send({ want: 'story', listing: following });
  }

  #placeOfRecorded(intent: Intent): Mark | null {
    if (this.#presenter.room.recorded === undefined) return null;
    if (intent.want === 'act') return this.#handover.placeOfRecorded(intent.line);
    const line =
      intent.want === 'send-record' && !intent.losesAnswer ? this.#acting.lineToSend(intent.partition) : null;
    return line === null ? null : this.#handover.placeOfRecorded(line);
  }

  /** The act is done where it was recorded, so that the engine later computes the very run that the user has seen. */
  #actOnReel(intent: Intent, place: Mark): void {
    // The reel may have been waiting at its end, from which the act leads away.
    const waiting = this.#handover.takeQueue().filter(({ want }) => want !== 'play-on');
    this.#playing.go(place);
    // The idle seconds that were watched beyond this place are no branch.
    this.#presenter.seen = place.position;
    this.#handle(intent);
    for (const other of waiting) this.send(other);
    this.#presenter.room.recorded?.engineWanted();
  }

  #enter(room: EngineHost): void {
    this.#stopListening();
    this.#stopListening = room.onRestart(() => this.#rebuild());
    this.#presenter.room = room;
  }

  #takeOver(): void {
    const room = this.#handover.due;
    if (room === null) return;
    this.#enter(room);
    this.#guarded(() => {
      const waited = this.#handover.takeOver(room);
      this.#opening.settle();
      this.#links.settle();
      for (const intent of waited) this.#handle(intent);
    });
  }

  // ── when the engine stops ──

  #guarded<T>(work: () => T, room = this.#presenter.room): T | undefined {
    try {
      const result = this.#presenter.together(work);
      this.#takeOver();
      return result;
    } catch (error) {
      if (!room.isDead(error)) throw error;
      const position = this.state.shown?.position ?? 0;
      this.#tried = this.#presenter.run?.tried ?? null;
      room.restart();
      if (this.state.shown !== null) {
        const { position: rebuilt } = this.state.shown;
        this.#presenter.set({ trouble: { kind: 'engine-stopped', position, rebuilt }, faultLink: null });
      }
      return undefined;
    }
  }

  /** Builds the run again in a fresh engine, at the place that was shown. */
  #rebuild(): void {
    const presenter = this.#presenter;
    const { run } = presenter;
    const { shown } = presenter.state;
    this.#playing.end();
    if (run === null || shown === null) {
      this.#opening.broken({ kind: 'engine-stopped-for-good' });
      return;
    }
    try {
      run.rebuild();
      run.reach(shown.position);
      presenter.set({ playing: null, passing: null });
      presenter.replan();
      presenter.place({ position: Math.min(shown.position, run.timeline.end.position), time: shown.time });
    } catch (error) {
      if (!presenter.room.isDead(error)) throw error;
      presenter.run = null;
      this.#opening.broken({ kind: 'engine-stopped-for-good' });
    }
  }
}
