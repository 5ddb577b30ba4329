// Opens a story by name or text, at a given moment, and recovers when that fails.

import type { Engine } from '../engine/engine';
import type { Timeline } from '../engine/timeline';
import type { Mark } from '../engine/view';
import { frameWords } from '../text/frame';
import type { Trouble } from '../text/trouble';
import type { Branches } from './branches';
import { acksInUse } from './draft';
import { firstPlace } from './first_place';
import { FREE_PLAY, isFreePlay } from './free_play';
import type { Player } from './player';
import type { Presenter } from './presenter';
import type { OpenResult, SliceRunner } from './slices';
import { initialState, openedViews, type State } from './state';

export type StoryRequest =
  | { name: string }
  | { text: string; title?: string; level?: string; isFreePlay?: true }
  | null;

/** The engine's lists that do not depend on the story. */
export function listsOf(engine: Engine): Pick<State, 'stories' | 'commands' | 'purposes' | 'rules'> {
  return {
    stories: engine.stories(),
    commands: engine.commands(),
    purposes: engine.purposes(),
    rules: { statement: engine.eventRules(), switches: engine.rules() },
  };
}

export class StoryOpener {
  readonly #presenter: Presenter;
  readonly #player: Player;
  readonly #branches: Branches;
  readonly #slices: SliceRunner;
  /** The full page opens a story where its first step stops. An embed opens at `begin`, which host pages rely on. */
  readonly #isPage: boolean;
  /** The requested place, while the reel can only show a position near it. */
  #pendingPlace: { at: string; near: number } | null = null;

  constructor(presenter: Presenter, player: Player, branches: Branches, slices: SliceRunner, isPage: boolean) {
    this.#presenter = presenter;
    this.#player = player;
    this.#branches = branches;
    this.#slices = slices;
    this.#isPage = isPage;
  }

  /** Opens a story by name or text; with null, the first one of the list. */
  open(request: StoryRequest, at: string | null = null): void {
    const { engine, library } = this.#presenter.host;
    const text = request !== null && 'text' in request ? request.text : null;
    const name = request !== null && 'name' in request ? request.name : null;
    if (text === null && library?.lacks(name)) {
      this.#presenter.set({ waiting: true, loading: 'story' });
      library.storyWanted(name);
      return;
    }
    this.#presenter.set(listsOf(engine));
    const { stories } = this.#presenter.state;
    const title = (request !== null && 'title' in request && request.title) || '';
    const level = request !== null && 'level' in request && { level: request.level };
    const listing = name === null ? stories[0] : stories.find((story) => story.name === name);
    if (text === null && listing === undefined) {
      this.broken({ kind: 'story-unknown', name: name ?? '', names: stories.map((story) => story.name) });
      return;
    }
    if (text !== null && (text === FREE_PLAY || (request !== null && 'isFreePlay' in request))) {
      this.#begin(text, { name: null, title: frameWords.freePlay, summary: '' }, at);
      this.#player.play('forwards');
      this.#presenter.set({ touched: false });
    } else if (text !== null) this.#begin(text, { name: null, title, summary: '', ...level }, at);
    else if (listing !== undefined) this.#begin(engine.storyText(listing.name), listing, at);
  }

  #begin(text: string, head: NonNullable<State['story']>, at: string | null): void {
    this.#slices.open(this.#presenter.host, [text], (opened) => this.#show(opened, head, at));
  }

  #show(opened: OpenResult, head: NonNullable<State['story']>, at: string | null): void {
    this.#player.halt();
    const { stories, commands, purposes, rules, pace, idleMessages, diskLayer, reducedMotion } = this.#presenter.state;
    const ledger = this.#presenter.state.ledger && { ...this.#presenter.state.ledger, row: null };
    const kept = {
      ...openedViews(this.#presenter.state),
      stories,
      commands,
      purposes,
      rules,
      pace,
      idleMessages,
      diskLayer,
      reducedMotion,
      ledger,
    };
    if ('run' in opened) {
      const branches = this.#branches.begin(opened.run, head);
      this.#presenter.state = { ...initialState, ...kept, ...branches, story: head };
    } else {
      this.#branches.leave();
      this.#presenter.state = { ...initialState, ...kept, ...this.#branches.listed(), story: head };
      this.broken({ kind: 'story-broken', message: opened.error.message });
      return;
    }
    this.#presenter.replan();
    const { run } = this.#presenter;
    if (run === null) return;
    const requested = at === null ? null : this.#markOf(at, run.timeline);
    this.#presenter.set({ openedAtSetUp: requested === null && head.name === null && !isFreePlay(run.timeline) });
    this.#showAt(requested ?? firstPlace(run, this.#isPage), at);
    this.prefill();
  }

  /** Goes to a place written as in `at`; stays where it is when there is no such place. */
  goTo(at: string): void {
    const { run } = this.#presenter;
    const mark = run === null ? null : this.#markOf(at, run.timeline);
    if (mark === null) return;
    this.#player.go(mark);
    this.#showAt(mark, at);
  }

  #showAt(mark: Mark, at: string | null): void {
    const { run } = this.#presenter;
    this.#presenter.place(mark);
    const isNear = run !== null && run.within(mark.position, mark.time) < mark.time;
    this.#pendingPlace = at !== null && isNear ? { at, near: mark.position } : null;
    if (this.#pendingPlace !== null) this.#presenter.host.recorded?.engineWanted();
  }

  /** Goes to the exact place once the engine has taken over, unless the user has moved on. */
  settle(): void {
    const { run, state } = this.#presenter;
    const pending = this.#pendingPlace;
    this.#pendingPlace = null;
    if (pending === null || run === null || pending.near !== state.shown?.position) return;
    const mark = this.#markOf(pending.at, run.timeline);
    if (mark !== null) this.#presenter.place(mark);
  }

  /** `3.2s`, `450ms`, or the id of a caption. */
  #markOf(at: string, timeline: Timeline): Mark | null {
    const caption = timeline.captions.find(({ id }) => id === at);
    if (caption !== undefined) return caption;
    const [, number, unit] = at.match(/^(\d+(?:\.\d+)?)(µs|us|ms|s)$/) ?? [];
    const micros = { µs: 1, us: 1, ms: 1_000, s: 1_000_000 }[unit ?? ''];
    if (number === undefined || micros === undefined) return null;
    const time = Math.min(timeline.end.time, timeline.begin.time + Number(number) * micros);
    const position = this.#presenter.run?.positionAt(time, timeline.begin.position, timeline.end.position);
    return { position: position ?? timeline.begin.position, time };
  }

  /** Sets the initial values of the produce form. */
  prefill(): void {
    const { draft, shown } = this.#presenter.state;
    // Without a key, the records of free play are called by letters.
    const [key, acks] = shown?.live ? ['', 'all' as const] : ['ord-1045', acksInUse(shown?.board) ?? 'all'];
    this.#presenter.set({ draft: { ...draft, key, value: 'OrderPlaced', acks } });
  }

  /** Cancels the run that is being computed. What is on screen stays. */
  stop(): void {
    this.#slices.stop();
    if (this.#presenter.run === null) this.broken({ kind: 'opening-stopped' });
  }

  broken(trouble: Trouble): void {
    this.#player.halt();
    this.#presenter.set({ trouble, shown: null, playing: null });
  }

  /** Carries out what the error message on screen offers. */
  recover(): void {
    const { trouble, story } = this.#presenter.state;
    if (trouble?.kind === 'opening-stopped') {
      this.#presenter.set({ trouble: null });
      this.#slices.retry();
    } else if (trouble?.kind === 'engine-stopped-for-good' && story?.name != null) this.open({ name: story.name });
    else this.open(null);
  }
}
