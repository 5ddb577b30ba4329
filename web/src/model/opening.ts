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
import type { Playing } from './playing';
import type { Presenter } from './presenter';
import type { Opened, Slices } from './slices';
import { initialState, openedViews, type State } from './state';

export type Wanted = { name: string } | { text: string; title?: string; level?: string; isFreePlay?: true } | null;

/** The engine's lists that do not depend on the story. */
export function listsOf(engine: Engine): Pick<State, 'stories' | 'commands' | 'purposes' | 'rules'> {
  return {
    stories: engine.stories(),
    commands: engine.commands(),
    purposes: engine.purposes(),
    rules: { statement: engine.eventRules(), switches: engine.rules() },
  };
}

export class Opening {
  readonly #presenter: Presenter;
  readonly #playing: Playing;
  readonly #branches: Branches;
  readonly #slices: Slices;
  /** The full page opens a story where its first step stops. An embed opens at `begin`, which host pages rely on. */
  readonly #isPage: boolean;
  /** The requested place, while the reel can only show a position near it. */
  #exactly: { at: string; near: number } | null = null;

  constructor(presenter: Presenter, playing: Playing, branches: Branches, slices: Slices, isPage: boolean) {
    this.#presenter = presenter;
    this.#playing = playing;
    this.#branches = branches;
    this.#slices = slices;
    this.#isPage = isPage;
  }

  /** Opens a story by name or text; the first one of the list when nothing is wanted. */
  open(wanted: Wanted, at: string | null = null): void {
    const { engine, library } = this.#presenter.room;
    const text = wanted !== null && 'text' in wanted ? wanted.text : null;
    const name = wanted !== null && 'name' in wanted ? wanted.name : null;
    if (text === null && library?.lacks(name)) {
      this.#presenter.set({ waiting: true, loading: 'story' });
      library.storyWanted(name);
      return;
    }
    this.#presenter.set(listsOf(engine));
    const { stories } = this.#presenter.state;
    const title = (wanted !== null && 'title' in wanted && wanted.title) || '';
    const level = wanted !== null && 'level' in wanted && { level: wanted.level };
    const listing = name === null ? stories[0] : stories.find((story) => story.name === name);
    if (text === null && listing === undefined) {
      this.broken({ kind: 'story-unknown', name: name ?? '', names: stories.map((story) => story.name) });
      return;
    }
    if (text !== null && (text === FREE_PLAY || (wanted !== null && 'isFreePlay' in wanted))) {
      this.#begin(text, { name: null, title: frameWords.freePlay, summary: '' }, at);
      this.#playing.play('forwards');
      this.#presenter.set({ touched: false });
    } else if (text !== null) this.#begin(text, { name: null, title, summary: '', ...level }, at);
    else if (listing !== undefined) this.#begin(engine.storyText(listing.name), listing, at);
  }

  #begin(text: string, head: NonNullable<State['story']>, at: string | null): void {
    this.#slices.open(this.#presenter.room, [text], (opened) => this.#show(opened, head, at));
  }

  #show(opened: Opened, head: NonNullable<State['story']>, at: string | null): void {
    this.#playing.halt();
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
    const asked = at === null ? null : this.#markOf(at, run.timeline);
    this.#presenter.set({ openedAtSetUp: asked === null && head.name === null && !isFreePlay(run.timeline) });
    this.#stand(asked ?? firstPlace(run, this.#isPage), at);
    this.prefill();
  }

  /** Goes to a place written as in `at`; stays where it is when there is no such place. */
  goTo(at: string): void {
    const { run } = this.#presenter;
    const mark = run === null ? null : this.#markOf(at, run.timeline);
    if (mark === null) return;
    this.#playing.go(mark);
    this.#stand(mark, at);
  }

  #stand(mark: Mark, at: string | null): void {
    const { run } = this.#presenter;
    this.#presenter.place(mark);
    const isNear = run !== null && run.within(mark.position, mark.time) < mark.time;
    this.#exactly = at !== null && isNear ? { at, near: mark.position } : null;
    if (this.#exactly !== null) this.#presenter.room.recorded?.engineWanted();
  }

  /** Goes to the exact place once the engine has taken over, unless the user has moved on. */
  settle(): void {
    const { run, state } = this.#presenter;
    const exactly = this.#exactly;
    this.#exactly = null;
    if (exactly === null || run === null || exactly.near !== state.shown?.position) return;
    const mark = this.#markOf(exactly.at, run.timeline);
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

  prefill(): void {
    const { draft, shown } = this.#presenter.state;
    // Without a key, the records of free play are called by letters.
    const [key, acks] = shown?.live ? ['', 'all' as const] : ['ord-1045', acksInUse(shown?.board) ?? 'all'];
    this.#presenter.set({ draft: { ...draft, key, value: 'OrderPlaced', acks } });
  }

  /** Gives up the run that is being computed. What is on screen stays. */
  stop(): void {
    this.#slices.stop();
    if (this.#presenter.run === null) this.broken({ kind: 'opening-stopped' });
  }

  broken(trouble: Trouble): void {
    this.#playing.halt();
    this.#presenter.set({ trouble, shown: null, playing: null });
  }

  wayOn(): void {
    const { trouble, story } = this.#presenter.state;
    if (trouble?.kind === 'opening-stopped') {
      this.#presenter.set({ trouble: null });
      this.#slices.retry();
    } else if (trouble?.kind === 'engine-stopped-for-good' && story?.name != null) this.open({ name: story.name });
    else this.open(null);
  }
}
