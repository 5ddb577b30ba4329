// The only writer of the state: it passes each intent to the part that handles it and publishes the new state. If the engine
// panics, it rebuilds the run.

import type { Engine, EngineHost } from '../engine/engine';
import type { Suggestion } from '../engine/explain';
import type { Mark, StoryError } from '../engine/view';
import type { Viewport } from '../engine/viewport';
import type { Trouble, TroubleText } from '../text/trouble';
import { Actions } from './actions';
import type { StoryHead } from './branch';
import { Branches } from './branches';
import type { Comparison } from './comparison';
import { type Download, Downloads } from './downloads';
import { sameEntity } from './entity';
import { FREE_PLAY } from './free_play';
import { Handover } from './handover';
import type { Intent } from './intent';
import type { OpenedLink } from './link_content';
import { LinkOpener } from './link_opener';
import { Menus } from './menus';
import { Player } from './player';
import { Presenter } from './presenter';
import type { EngineCall, Run, RunSource } from './run';
import { hasWork, type SavedWork } from './saved_work';
import { SliceRunner } from './slices';
import type { State } from './state';
import { StoryOpener, type StoryRequest } from './story_opener';
import { noStorage, type TabStorage } from './tab_storage';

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
  readonly #player: Player;
  readonly #branches: Branches;
  readonly #slices: SliceRunner;
  readonly #opener: StoryOpener;
  readonly #links: LinkOpener;
  readonly #actions: Actions;
  readonly #menus: Menus;
  readonly #handover: Handover;
  #stopListening: () => void;
  #tried: EngineCall | null = null;

  constructor(host: EngineHost, show: (state: State) => void, reducedMotion = false, storage = noStorage) {
    this.storage = storage;
    this.#presenter = new Presenter(host, show, reducedMotion);
    this.#downloads = new Downloads(this.#presenter);
    this.download = this.#downloads.download;
    this.#handover = new Handover(this.#presenter);
    this.#player = new Player(
      this.#presenter,
      (work) => this.#withPanicRecovery(work),
      () => this.send({ want: 'play-on' }),
    );
    this.#branches = new Branches(this.#presenter);
    this.#slices = new SliceRunner(
      (opening) => {
        if (opening !== this.state.opening) this.#presenter.set({ opening });
      },
      (work, host) => this.#withPanicRecovery(work, host),
    );
    // Only the full page has a storage.
    this.#opener = new StoryOpener(this.#presenter, this.#player, this.#branches, this.#slices, storage !== noStorage);
    this.#links = new LinkOpener(this.#presenter, this.#player, this.#opener, this.#branches, this.#slices);
    this.#actions = new Actions(this.#presenter, this.#player, this.#branches, this.#slices);
    this.#menus = new Menus(this.#presenter, this.#player, this.#actions);
    this.#stopListening = host.onRestart(() => this.#rebuild());
  }

  get state(): State {
    return this.#presenter.state;
  }

  get digest(): string | null {
    return this.read((run, { shown }) => shown && run.digest(shown.position));
  }

  get storyText(): string | null {
    return this.#withPanicRecovery(() => this.#presenter.run?.text() ?? null) ?? null;
  }

  /** The picture needs another part of the board. */
  setViewport(viewport: Viewport): void {
    if (this.#presenter.viewport === viewport) return;
    this.#presenter.viewport = viewport;
    this.refresh();
  }

  open(wanted: StoryRequest, at: string | null = null): void {
    this.#withPanicRecovery(() => this.#opener.open(wanted, at));
  }

  /** Opens a story on a reel or in the engine. */
  openIn(host: EngineHost, wanted: StoryRequest, at: string | null = null): void {
    this.#switchHost(host);
    this.#withPanicRecovery(() => {
      this.#handover.forget();
      this.#opener.open(wanted, at);
    });
  }

  /** The list of stories arrives after the first picture. */
  set stories(stories: State['stories']) {
    this.#presenter.set({ stories });
  }

  /** Switches to the engine only if the link is valid. Otherwise the current run stays. */
  openLink(host: EngineHost, link: OpenedLink): void {
    const beforeShow = () => {
      this.#switchHost(host);
      this.#handover.forget();
    };
    this.#withPanicRecovery(() => this.#links.open(host, link, beforeShow), host);
  }

  /** Shows a link on its story's reel. If the reel lacks that moment, returns false and changes nothing. */
  openLinkOnReel(host: EngineHost, link: OpenedLink): boolean {
    const beforeShow = () => {
      this.#switchHost(host);
      this.#handover.forget();
    };
    return this.#withPanicRecovery(() => this.#links.openOnReel(host.engine, link, beforeShow), host) ?? false;
  }

  refuseLink(words: TroubleText): void {
    if (this.state.actsWaiting === 0) this.#presenter.set({ waiting: false });
    this.#withPanicRecovery(() => this.#links.refuse(words));
  }

  /** Shows the loading notice, unless the engine has taken over already. */
  awaitEngine(): void {
    if (this.#presenter.host.recorded !== undefined) this.#presenter.set({ waiting: true });
  }

  /** What was asked for could not be downloaded. The run on screen stays. */
  downloadFailed(trouble: Trouble, retry: () => void): void {
    this.#presenter.set({ waiting: false, loading: null });
    this.#downloads.fail(trouble, retry);
  }

  /** Null if nothing would be lost by a reload. */
  savedWork(): SavedWork | null {
    const branches = hasWork(this.state) ? this.#withPanicRecovery(() => this.#branches.saved()) : null;
    if (!branches) return null;
    const { selected, openPartition, pace, idleMessages, diskLayer, draft, whatIf } = this.state;
    const view = { selected, openPartition, pace, idleMessages, diskLayer, draft, whatIf };
    return { format: 1, branches, view, waiting: this.#handover.waitingActs };
  }

  /** Needs the engine. `failed` is called if that cannot play the work any more. */
  restore(work: SavedWork, failed: () => void): void {
    this.#withPanicRecovery(() =>
      this.#actions.restore(work, (isRestored) => {
        if (!isRestored) return failed();
        for (const intent of work.waiting) this.#handle(intent);
      }),
    );
  }

  /** The call during which the engine panicked. */
  get tried(): EngineCall | null {
    return this.#tried;
  }

  set faultLink(faultLink: string) {
    this.#presenter.set({ faultLink });
  }

  /** Queries the current run directly. Null while there is no run or no engine. */
  read<T>(work: (run: Run, state: State) => T): T | null {
    const { run, host, state } = this.#presenter;
    if (run === null || host.recorded !== undefined) return null;
    return this.#withPanicRecovery(() => work(run, state)) ?? null;
  }

  /** Runs a line at the current position. Returns its error, if any. */
  act(line: string): StoryError | null {
    return this.#withPanicRecovery(() => this.#actions.act(line)) ?? null;
  }

  /** Like `act`, for a line that may let much time pass. Returns whether it is still being played. */
  actInSlices(...act: Parameters<Actions['actInSlices']>): boolean {
    return this.#withPanicRecovery(() => this.#actions.actInSlices(...act)) ?? false;
  }

  /** Runs another text and keeps the current run as a branch. Resolves to its error, if any; never, if the user stops it. */
  rerun(written: RunSource, story: StoryHead, at: 'here' | 'begin'): Promise<StoryError | null> {
    return new Promise((resolve) => this.#withPanicRecovery(() => this.#actions.rerun(written, story, at, resolve)));
  }

  get engine(): Engine {
    return this.#presenter.host.engine;
  }

  /** Runs a part of the store that is loaded on demand. */
  drive(work: (presenter: Presenter, player: Player) => void): void {
    this.#withPanicRecovery(() => work(this.#presenter, this.#player));
  }

  send(intent: Intent): void {
    if (this.comparison?.handle(intent) || this.intercept?.(intent)) return;
    if (intent.want === 'recover' && this.#downloads.retry()) return;
    const recorded = this.#placeOfRecorded(intent);
    if (recorded !== null) this.#withPanicRecovery(() => this.#actOnReel(intent, recorded));
    else if (intent.want === 'recover' && this.#links.awaitsConfirmation)
      this.#withPanicRecovery(() => this.#links.playAnyway());
    else if (this.#handover.queueIfEngineNeeded(intent)) this.#takeOver();
    else this.#withPanicRecovery(() => this.#handle(intent));
  }

  setReducedMotion(reducedMotion: boolean): void {
    this.#presenter.set({ reducedMotion });
  }

  /** The engine has loaded. It takes over from the reel when playback pauses. */
  engineLoaded(host: EngineHost): void {
    this.#handover.offer(host);
    this.#takeOver();
  }

  /** The recordings of first acts have loaded. One of them may be what waits. */
  recordedActsLoaded(): void {
    if (this.state.actsWaiting === 0 || !this.state.waiting) return;
    this.#withPanicRecovery(() => {
      for (const intent of this.#handover.takeQueue()) this.send(intent);
    });
  }

  /** The engine could not be loaded; the reel goes on. */
  engineFailed(trouble: Trouble): void {
    this.#handover.refuse(trouble);
  }

  /** Reads the current position from the engine again. */
  refresh(): void {
    this.#withPanicRecovery(() => this.#presenter.refresh());
  }

  close(): void {
    this.#downloads.close();
    this.#slices.stop();
    this.#stopListening();
    this.#player.end();
    this.#branches.free();
  }

  // ── intents ──

  #handle(intent: Intent): void {
    const presenter = this.#presenter;
    const { run, state } = presenter;
    switch (intent.want) {
      case 'play':
        this.#player.play(intent.direction);
        return;
      case 'play-on':
        this.#player.playPastEnd();
        return;
      case 'pause':
        this.#player.pause();
        return;
      case 'step':
        this.#player.step(intent.by);
        return;
      case 'moment':
        this.#player.toMoment(intent.by);
        return;
      case 'next':
        this.#next();
        return;
      case 'back':
        this.#player.back();
        return;
      case 'go':
        this.#player.go({ position: intent.position, time: intent.time ?? presenter.timeOf(intent.position) });
        return;
      case 'go-ahead':
        this.#player.goAhead(intent.time);
        return;
      case 'at':
        this.#opener.goTo(intent.at);
        return;
      case 'scrub':
        this.#player.scrub(intent.wall);
        return;
      case 'start':
        if (run !== null) this.#player.go(run.timeline.begin);
        return;
      case 'end':
        if (state.shown !== null) this.#player.go(state.shown.end);
        return;
      case 'faster':
        this.#player.changePace(1);
        return;
      case 'slower':
        this.#player.changePace(-1);
        return;
      case 'pace':
        this.#player.setPace(intent.pace);
        return;
      case 'select':
        if (intent.entity !== null && !intent.add) presenter.set({ sideOpen: true });
        if (intent.add && intent.entity !== null) presenter.selectAlso(intent.entity);
        else
          presenter.select(sameEntity(intent.entity, state.selected) && state.also.length === 0 ? null : intent.entity);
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
        if (intent.row !== null && !sameEntity(intent.record, state.selected)) presenter.select(intent.record);
        return;
      case 'return-to':
        this.#actions.returnTo(intent.branch);
        return;
      case 'rename':
        this.#branches.rename(intent.branch, intent.title);
        return;
      case 'undo':
        this.#actions.undo();
        return;
      case 'redo':
        this.#actions.redo();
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
        this.#player.waitsForReader = true;
        this.#opener.open({ text: intent.text ?? FREE_PLAY, isFreePlay: true });
        return;
      case 'send-record':
        this.#actions.sendRecord(intent.partition, intent.losesAnswer);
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
        this.#actions.produce();
        return;
      case 'produce-to':
        this.#actions.produceTo(intent.partition);
        return;
      case 'story':
        this.#opener.open({ name: intent.listing.name });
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
        if (intent.open) this.#player.pause();
        presenter.set({ metricsOpen: intent.open });
        return;
      case 'find-loss':
        if (intent.request !== null) this.#player.pause();
        presenter.set({ findingLoss: intent.request });
        return;
      case 'find-story':
        presenter.set({ finding: intent.open });
        return;
      case 'learn':
        presenter.set({ learn: intent.page });
        return;
      case 'your-cluster':
        if (intent.open) this.#player.pause();
        presenter.set({ clusterOpen: intent.open, pasted: intent.pasted ?? null, whatIf: null });
        return;
      case 'own-story':
        this.#opener.open(intent);
        return;
      case 'edit':
        if (intent.editing !== null) this.#player.pause();
        presenter.set({ editing: intent.editing, menu: null });
        return;
      case 'share':
        if (intent.open && state.playing !== null) this.#player.pause();
        presenter.set({ sharing: intent.open, menu: null });
        return;
      case 'what-if':
        if (state.playing !== null) this.#player.pause();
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
        this.#opener.stop();
        return;
      case 'recover':
        this.#opener.recover();
        return;
    }
  }

  #followSuggestion({ action }: Suggestion): void {
    if (action.kind === 'stories') this.send({ want: 'find-story', open: true });
    else if (action.kind === 'line') this.send({ want: 'act', line: action.line });
    else {
      // The suggestion to risk a record is followed by one to crash the leader in time.
      if (action.acks === '1') this.#player.waitsForReader = true;
      this.send({ want: 'draft', change: { acks: action.acks } });
      this.send({ want: 'send-record', partition: action.partition });
    }
  }

  /** *Next*: follows the suggestion if there is one, else plays to the story's next stop, else opens the next story. */
  #next(): void {
    const suggestion = this.state.shown?.suggestion ?? null;
    if (suggestion !== null) {
      this.#followSuggestion(suggestion);
      return;
    }
    if (this.state.shown?.next !== 'story') {
      this.#player.next();
      return;
    }
    const following = this.#presenter.storyAfter();
    if (following !== undefined) this.send({ want: 'story', listing: following });
  }

  #placeOfRecorded(intent: Intent): Mark | null {
    if (this.#presenter.host.recorded === undefined) return null;
    if (intent.want === 'act') return this.#handover.placeOfRecorded(intent.line);
    const line =
      intent.want === 'send-record' && !intent.losesAnswer ? this.#actions.lineToSend(intent.partition) : null;
    return line === null ? null : this.#handover.placeOfRecorded(line);
  }

  /** The act runs where it was recorded, so that the engine later computes the very run that the user has seen. */
  #actOnReel(intent: Intent, place: Mark): void {
    // The reel may have been waiting at its end, from which the act leads away.
    const waiting = this.#handover.takeQueue().filter(({ want }) => want !== 'play-on');
    this.#player.go(place);
    // The idle seconds that were watched beyond this place are no branch.
    this.#presenter.furthestPosition = place.position;
    this.#handle(intent);
    for (const other of waiting) this.send(other);
    this.#presenter.host.recorded?.engineWanted();
  }

  #switchHost(host: EngineHost): void {
    this.#stopListening();
    this.#stopListening = host.onRestart(() => this.#rebuild());
    this.#presenter.host = host;
  }

  #takeOver(): void {
    const host = this.#handover.due;
    if (host === null) return;
    this.#switchHost(host);
    this.#withPanicRecovery(() => {
      const waited = this.#handover.takeOver(host);
      this.#opener.settle();
      this.#links.settle();
      for (const intent of waited) this.#handle(intent);
    });
  }

  // ── panics ──

  /** Runs `work` with one redraw at its end. If the engine panics, restarts it, reports that and returns undefined. */
  #withPanicRecovery<T>(work: () => T, host = this.#presenter.host): T | undefined {
    try {
      const result = this.#presenter.together(work);
      this.#takeOver();
      return result;
    } catch (error) {
      if (!host.isDead(error)) throw error;
      const position = this.state.shown?.position ?? 0;
      this.#tried = this.#presenter.run?.tried ?? null;
      host.restart();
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
    this.#player.end();
    if (run === null || shown === null) {
      this.#opener.broken({ kind: 'engine-stopped-for-good' });
      return;
    }
    try {
      run.rebuild();
      run.reach(shown.position);
      presenter.set({ playing: null, passing: null });
      presenter.replan();
      presenter.place({ position: Math.min(shown.position, run.timeline.end.position), time: shown.time });
    } catch (error) {
      if (!presenter.host.isDead(error)) throw error;
      presenter.run = null;
      this.#opener.broken({ kind: 'engine-stopped-for-good' });
    }
  }
}
