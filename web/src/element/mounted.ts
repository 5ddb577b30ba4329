// An element that somebody looks at: its shadow root, store, stage, and the way from one to the other.

import { html, render } from 'lit/html.js';
import { inTime, takeOverDownloads } from '../engine/download';
import type { StartedDownload } from '../engine/early_download';
import type { EngineHost } from '../engine/engine';
import type { Stored } from '../engine/stored';
import { FREE_PLAY, FREE_PLAY_REEL } from '../model/free_play';
import type { Intent } from '../model/intent';
import type { Wanted } from '../model/opening';
import type { SavedWork } from '../model/saved_work';
import type { State } from '../model/state';
import { initialState } from '../model/state';
import { Store } from '../model/store';
import { noStorage, type TabStorage, tabStorage } from '../model/tab_storage';
import { fallback } from '../panel/fallback';
import { clickerKey } from '../panel/keys';
import { fetchPanels, onArrival, onDemand, panelsStyle } from '../panel/on_demand';
import style from '../panel/panel.css?inline';
import { loading, playground } from '../panel/playground';
import { trouble } from '../panel/trouble';
import { fitRemTo, sheet } from '../render/sheet';
import { documentTitle } from '../text/document';
import { language } from '../text/language';
import { partLoading, partMissing, type Trouble, troubleText } from '../text/trouble';
import { tokens } from '../tokens/tokens';
import { containKeys } from './contain_keys';
import { type Dialogs, dialogsOf } from './dialogs';
import { ElementEvents } from './events';
import { type LinkedElement, Linking } from './linking';
import { canOpenInFull, openInFull } from './open_in_full';
import { followPageTheme } from './page_theme';
import { listenForPastes } from './pastes';
import { PictureHost } from './picture_host';
import { rememberDetails, wereDetailsOpen } from './remembered';
import { type Coming, Supply } from './supply';
import { WorkKeeper } from './work_keeper';
import { Written } from './written';

/** What the element has already, and this script therefore does not import. */
export interface Handed {
  stored: Stored;
  startedDownloads: Map<string, StartedDownload>;
  opensFreePlay(host: HTMLElement): boolean;
}

export function mount(host: LinkedElement, handed: Handed, coming: Coming | null): Mounted {
  takeOverDownloads(handed.startedDownloads);
  return new Mounted(host, handed, coming);
}

export class Mounted {
  readonly #host: LinkedElement;
  readonly #root: ShadowRoot;
  readonly #written: Written;
  readonly #opensFreePlay: Handed['opensFreePlay'];
  readonly #supply: Supply;
  readonly #linking: Linking;
  readonly #storage: TabStorage;
  readonly #work: WorkKeeper;
  readonly #dialogs: Dialogs;
  readonly #stopFollowingTheme: () => void;
  readonly #releasePastes: () => void;
  readonly #releaseKeys: () => void;
  readonly #reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');
  #store: Store | null = null;
  #pictureHost: PictureHost | null = null;
  #early: Intent[] = [];
  /** What the element was asked to show is still being computed. */
  #isReadyDue = false;
  #wasFinding = false;
  readonly #events: ElementEvents;
  /** Counts what was loaded, so that what comes too late is let go. */
  #loads = 0;
  readonly #stopListening = onArrival(() => {
    this.#dress();
    this.#redraw();
  });

  constructor(host: LinkedElement, { stored, opensFreePlay }: Handed, coming: Coming | null) {
    this.#written = new Written(host, () => this.#open());
    this.#opensFreePlay = opensFreePlay;
    this.#host = host;
    const receiver = {
      engineWanted: () => void this.#bringEngine(),
      recordedActsArrived: () => this.#store?.recordedActsAreThere(),
      storyWanted: (name: string | null) => void this.#load(name === null ? null : { name }, null),
    };
    this.#supply = new Supply(stored, receiver, coming);
    // The network is idle from now on, and an answer takes a round trip to begin.
    if (this.#isPage && !this.#isBare) void this.#supply.engine();
    this.#events = new ElementEvents(host);
    this.#linking = new Linking(host, () => this.#open());
    // A page in a frame is an embed.
    this.#storage = this.#isPage && !this.#isBare && window === window.top ? tabStorage : noStorage;
    this.#work = new WorkKeeper(this.#storage, this.#linking, () => this.#store);
    this.#root = host.shadowRoot ?? host.attachShadow({ mode: 'open' });
    // The one that stood for all while nobody looked.
    this.#root.querySelector('slot')?.remove();
    fitRemTo(this.#root);
    this.#root.adoptedStyleSheets = [sheet(tokens + style)];
    this.#dress();
    this.#dialogs = dialogsOf(host, this.#root, (link) => this.#linking.keep(link));
    this.#stopFollowingTheme = followPageTheme(this.#root);
    this.#releasePastes = listenForPastes(host, (intent) => this.send(intent));
    this.#releaseKeys = containKeys(this.#root);
    this.#reducedMotion.addEventListener('change', this.#motionChanged);
    host.addEventListener('fullscreenchange', this.#redraw);
    addEventListener('keydown', this.#pageKey);
    if (this.#isPage && !this.#isBare && wereDetailsOpen()) this.#early.push({ want: 'details', open: true });
    if (language && host.matches('[data-free-play]')) {
      document.documentElement.lang = language.tag;
      document.title = documentTitle;
    }
    this.#open();
  }

  get position(): number | undefined {
    return this.#store?.state.shown?.position;
  }

  get digest(): string | undefined {
    return this.#store?.digest ?? undefined;
  }

  get text(): string | undefined {
    return this.#store?.storyText ?? undefined;
  }

  get playing(): 'forwards' | 'backwards' | undefined {
    return this.#store?.state.playing ?? undefined;
  }

  /** Kept while there is no story yet. */
  send(intent: Intent): void {
    if (this.#store === null || this.#isReadyDue) this.#early.push(intent);
    else this.#store.send(intent);
  }

  attributeChanged(name: string): void {
    if (name === 'controls') this.#redraw();
    else this.#open();
  }

  unmount(): void {
    this.#work.end();
    this.#isReadyDue = false;
    this.#loads += 1;
    this.#stopListening();
    this.#reducedMotion.removeEventListener('change', this.#motionChanged);
    this.#pictureHost?.end();
    this.#written.end();
    this.#host.removeEventListener('fullscreenchange', this.#redraw);
    removeEventListener('keydown', this.#pageKey);
    this.#store?.close();
    // A download that arrives later must not make the closed store draw again.
    this.#store = null;
    this.#linking.end();
    this.#stopFollowingTheme();
    this.#releaseKeys();
    this.#releasePastes();
    for (const dialog of this.#dialogs) dialog.end();
    render(html``, this.#root);
  }

  #open(): void {
    this.#linking.isOpening = true;
    const { privateLink, clusterOpen } = this.#linking.remembered;
    const link = this.#host.link ?? privateLink ?? null;
    if (clusterOpen) this.#early.push({ want: 'your-cluster', open: true });
    const change = link === null ? this.#host.getAttribute('what-if') : null;
    const time = this.#host.hasAttribute('at') ? 'shown' : null;
    if (change !== null) this.#early.push({ want: 'what-if', whatIf: { change, time } });
    const work = this.#store === null ? this.#work.find() : null;
    if (work !== null) void this.#loadWork(work);
    else if (link === null) void this.#loadWritten();
    else void this.#loadLink(link);
  }

  /** After a reload. The saved work is newer than the link in the address, and has the other branches too. */
  async #loadWork(work: SavedWork): Promise<void> {
    this.#loads += 1;
    const load = this.#loads;
    render(html`<slot></slot>${loading()}`, this.#root);
    const name = work.branches.heads.find((head) => head?.name)?.name;
    const engine = await (name ? this.#supply.engineFor({ name }) : this.#supply.engine());
    if (load !== this.#loads) return;
    if ('failed' in engine) return this.#refuse(engine.failed, () => this.#open());
    this.#store = this.#makeStore(engine.room);
    this.#store.restore(work, () => {
      this.#work.forget();
      queueMicrotask(() => this.#open());
    });
    this.#ready();
    this.#bringRestSoon(load);
  }

  async #loadWritten(): Promise<void> {
    this.#loads += 1;
    const load = this.#loads;
    // The content it was given stays until there is something to show in its place.
    if (this.#store === null) render(html`<slot></slot>${loading(partLoading('story'))}`, this.#root);
    const page = this.#host.getAttribute('learn');
    const level = page ? await this.#written.level(page) : null;
    const wanted = level ?? (this.#opensFreePlay(this.#host) ? { text: FREE_PLAY } : await this.#written.story());
    if (load !== this.#loads) return;
    if (page !== null && level === null) this.#early.push({ want: 'learn', page });
    if (wanted !== null && 'problem' in wanted)
      this.#fallBack({ kind: 'story-broken', message: wanted.problem }, () => this.#open());
    else await this.#load(wanted, this.#host.getAttribute('at'));
  }

  /** A link is played again, which only the engine can; a moment of a shipped story as it is may be on its reel. */
  async #loadLink(link: string): Promise<void> {
    this.#loads += 1;
    const load = this.#loads;
    if (this.#store === null) render(html`<slot></slot>${loading(partLoading('link'))}`, this.#root);
    const isInAddress = link === location.hash;
    // After a failure the address follows the run on screen again, so another try puts the link back.
    const retry = () => {
      if (isInAddress) this.#linking.keep(link);
      this.#open();
    };
    const share = await this.#linkReader(retry);
    if (load !== this.#loads) return;
    if (share === null) return this.#refuse(partMissing('link'), retry);
    if (this.#store === null) {
      const isShown = await this.#showLinkOnReel(share, link, load);
      if (isShown || load !== this.#loads) return;
      render(html`<slot></slot>${loading()}`, this.#root);
    }
    const story = await share.linkedStory(link);
    if (load === this.#loads) this.#store?.awaitEngine();
    const engine = await (story === null ? this.#supply.engine() : this.#supply.engineFor(story));
    if (load !== this.#loads) return;
    if ('failed' in engine) return this.#refuse(engine.failed, retry);
    const { room } = engine;
    const opened = await share.openLink(link, room.engine);
    const level = 'text' in opened ? await this.#written.levelWithText(opened.text) : undefined;
    if (load !== this.#loads) return;
    this.#store ??= this.#makeStore(room);
    if ('trouble' in opened) this.#store.refuseLink(opened.trouble);
    else this.#store.openLink(room, level ? { ...opened, head: { ...opened.head, level } } : opened);
    this.#ready();
    this.#bringRestSoon(load);
  }

  /** Null if it cannot be loaded. */
  #linkReader(retry: () => void) {
    const coming = import('../share/open');
    return this.#store?.download('link', coming, retry) ?? inTime('the reader of links', coming).catch(() => null);
  }

  async #showLinkOnReel(share: typeof import('../share/open'), link: string, load: number): Promise<boolean> {
    const found = await this.#linking.readOnReel(share, link, (story) => this.#supply.reel(story));
    if (found === null || load !== this.#loads) return false;
    this.#store = this.#makeStore(found.room);
    if (!this.#store.openLinkOnReel(found.room, found.opened)) {
      this.#store.close();
      this.#store = null;
      return false;
    }
    this.#ready();
    this.#bringRestSoon(load);
    return true;
  }

  async #load(wanted: Wanted, at: string | null): Promise<void> {
    this.#loads += 1;
    const load = this.#loads;
    const isOwn = wanted !== null && 'text' in wanted;
    const reel =
      isOwn && wanted.text !== FREE_PLAY
        ? null
        : await this.#supply.reel(isOwn ? FREE_PLAY_REEL : (wanted?.name ?? null));
    if (load !== this.#loads) return;
    if (reel === null) await this.#loadEngine(load, wanted, at);
    else {
      // The first picture has all it needs, so the network is free while it is drawn.
      if (!this.#isBare) void this.#supply.engine();
      this.#begin(reel, wanted, at);
    }
    this.#bringRestSoon(load);
  }

  /** Without a reel there is nothing to show before the engine is there. */
  async #loadEngine(load: number, wanted: Wanted, at: string | null): Promise<void> {
    if (this.#store === null) render(html`<slot></slot>${loading()}`, this.#root);
    const engine = await this.#supply.engineFor(wanted);
    if (load !== this.#loads) return;
    if ('room' in engine) this.#begin(engine.room, wanted, at);
    else this.#refuse(engine.failed, () => void this.#load(wanted, at));
  }

  /** To take over from the reel. Called again after a failure, it tries again. */
  async #bringEngine(): Promise<void> {
    const load = this.#loads;
    const engine = await this.#supply.engine();
    if (load !== this.#loads) return;
    if ('room' in engine) this.#store?.engineIsThere(engine.room);
    else this.#store?.engineIsMissing(engine.failed);
  }

  /** Downloads what may be needed later, the most urgent first, because the files share the line. */
  #bringRestSoon(load: number): void {
    if (this.#isBare || this.#store === null) return;
    whenIdle(async () => {
      if (load === this.#loads) await this.#bringEngine();
      if (load !== this.#loads) return;
      await Promise.all([fetchPanels(), this.#bringStoryList()]);
      if (this.#storage !== noStorage) onDemand('offerLanguage')(false, this.#root);
      // Whoever needs a text asks again, and hears of a failure then.
      await this.#supply.storyTexts().catch(() => {});
    });
  }

  async #bringStoryList(): Promise<void> {
    const stories = await this.#supply.stories();
    if (this.#store !== null && stories.length > 0) this.#store.stories = stories;
  }

  #begin(room: EngineHost, wanted: Wanted, at: string | null): void {
    this.#store ??= this.#makeStore(room);
    this.#store.openIn(room, wanted, at);
    this.#ready();
  }

  #ready(): void {
    this.#isReadyDue = this.#store?.state.opening != null;
    if (this.#isReadyDue) return;
    this.#linking.isOpening = false;
    const { shown, trouble } = this.#store?.state ?? initialState;
    if (shown !== null) this.#events.ready();
    else if (trouble !== null && !this.#isPage && troubleText(trouble).way === 'first-story') this.#fallBack(trouble);
    for (const intent of this.#early.splice(0)) this.send(intent);
  }

  #makeStore(room: EngineHost): Store {
    return new Store(room, (state) => this.#draw(state), this.#reducedMotion.matches, this.#storage);
  }

  /** The style of the panels that come on demand, once they have. */
  #dress(): void {
    const style = panelsStyle();
    if (style === null) return;
    const { adoptedStyleSheets: worn } = this.#root;
    if (!worn.includes(sheet(style))) worn.push(sheet(style));
  }

  /** The writer's story cannot be played, and no other takes its place. */
  #fallBack(what: Trouble, retry: (() => void) | null = null): void {
    if (what !== this.#store?.state.trouble) this.#events.trouble(what);
    const { title, text } = troubleText(what);
    console.warn(`${title} ${text}`, this.#host);
    this.#pictureHost?.end();
    this.#pictureHost = null;
    this.#store?.close();
    this.#store = null;
    render(fallback(what, retry), this.#root);
  }

  /** A download has failed: what happened, and another try. A run that is on screen stays. */
  #refuse(what: Trouble, retry: () => void): void {
    if (this.#store !== null) {
      this.#linking.isOpening = false;
      this.#store.downloadFailed(what, retry);
      return;
    }
    this.#events.trouble(what);
    render(
      html`<div class="main">
        ${trouble(what, retry, null)}
        <slot></slot>
      </div>`,
      this.#root,
    );
  }

  get #isPage(): boolean {
    return this.#host.hasAttribute('fragment');
  }

  get #isBare(): boolean {
    return this.#host.getAttribute('controls') === 'minimal' && document.fullscreenElement !== this.#host;
  }

  /** A challenge has its own buttons for the moves that it allows, and a story of the course is there to be watched. */
  get #canActOnStage(): boolean {
    const { shown, story } = this.#store?.state ?? initialState;
    return !this.#isBare && shown?.lesson !== 'challenge' && !story?.level;
  }

  #draw(state: State): void {
    render(
      playground(
        state,
        this.#isBare,
        (intent) => {
          if (intent.want === 'details' && this.#storage !== noStorage) rememberDetails(intent.open);
          this.#store?.send(intent);
        },
        canOpenInFull(this.#host) ? this.#openInFull : null,
      ),
      this.#root,
    );
    const { shown } = state;
    if (this.#store !== null) {
      this.#linking.shows(state, this.#store);
      for (const dialog of this.#dialogs) dialog.update(state, this.#store);
    }
    this.#events.shows(state);
    const opensFinder = state.finding && !this.#wasFinding;
    this.#wasFinding = state.finding;
    if (opensFinder) void this.#bringStoryList();
    if (this.#isReadyDue && state.opening === null) queueMicrotask(() => this.#isReadyDue && this.#ready());
    if (shown === null || this.#store === null) return;
    this.#pictureHost ??= new PictureHost(this.#root, this.#store, () => this.#canActOnStage);
    this.#pictureHost.draw();
  }

  readonly #redraw = () => {
    if (this.#store !== null) this.#draw(this.#store.state);
  };

  readonly #openInFull = () => {
    if (this.#store !== null) void openInFull(this.#host, this.#store);
  };

  /** On the full page a presenter's clicker works before anything has the focus. */
  readonly #pageKey = (event: KeyboardEvent) => {
    if (this.#isPage && event.target === document.body && this.#store !== null)
      clickerKey(event, this.#store.state, (intent) => this.send(intent));
  };

  readonly #motionChanged = () => this.#store?.setReducedMotion(this.#reducedMotion.matches);
}

/** After what the browser still has to do for the picture. */
function whenIdle(work: () => void): void {
  if ('requestIdleCallback' in globalThis) requestIdleCallback(work, { timeout: 2000 });
  else setTimeout(work, 200);
}
