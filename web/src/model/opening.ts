// Opens a story by name or text, at a given moment, and recovers when that fails.

import type { Engine } from '../engine/engine';
import type { Timeline } from '../engine/timeline';
import type { Mark } from '../engine/view';
import { frameWords } from '../text/frame';
import type { Trouble } from '../text/trouble';
import { firstPlace } from './first_place';
import { FREE_PLAY } from './free_play';
import type { Futures } from './futures';
import type { Playing } from './playing';
import type { Showing } from './showing';
import type { Opened, Slices } from './slices';
import { initialState, openedViews, type State } from './state';

export type Wanted = { name: string } | { text: string; title?: string } | null;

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
  readonly #showing: Showing;
  readonly #playing: Playing;
  readonly #futures: Futures;
  readonly #slices: Slices;
  /** The requested place, while the reel can only show a position near it. */
  #exactly: { at: string; near: number } | null = null;

  constructor(showing: Showing, playing: Playing, futures: Futures, slices: Slices) {
    this.#showing = showing;
    this.#playing = playing;
    this.#futures = futures;
    this.#slices = slices;
  }

  /** Opens a story by name or text; the first one of the list when nothing is wanted. */
  open(wanted: Wanted, at: string | null = null): void {
    this.#showing.set(listsOf(this.#showing.room.engine));
    const { stories } = this.#showing.state;
    const text = wanted !== null && 'text' in wanted ? wanted.text : null;
    const title = (wanted !== null && 'title' in wanted && wanted.title) || '';
    const listing = wanted !== null && 'name' in wanted ? stories.find(({ name }) => name === wanted.name) : stories[0];
    if (text === null && listing === undefined) {
      const name = wanted !== null && 'name' in wanted ? wanted.name : '';
      this.broken({ kind: 'story-unknown', name, names: stories.map((story) => story.name) });
      return;
    }
    if (text === FREE_PLAY) {
      this.#begin(text, { name: null, title: frameWords.freePlay, summary: '' }, at);
      this.#playing.play('forwards');
      this.#showing.set({ touched: false });
    } else if (text !== null) this.#begin(text, { name: null, title, summary: '' }, at);
    else if (listing !== undefined) this.#begin(this.#showing.room.engine.storyText(listing.name), listing, at);
  }

  #begin(text: string, head: NonNullable<State['story']>, at: string | null): void {
    this.#slices.open(this.#showing.room, [text], (opened) => this.#show(opened, head, at));
  }

  #show(opened: Opened, head: NonNullable<State['story']>, at: string | null): void {
    this.#playing.halt();
    const { stories, commands, purposes, rules, pace, idleMessages, diskLayer, reducedMotion } = this.#showing.state;
    const ledger = this.#showing.state.ledger && { ...this.#showing.state.ledger, row: null };
    const kept = {
      ...openedViews(this.#showing.state),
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
      const branches = this.#futures.begin(opened.run, head);
      this.#showing.state = { ...initialState, ...kept, ...branches, story: head };
    } else {
      this.#futures.leave();
      this.#showing.state = { ...initialState, ...kept, ...this.#futures.listed(), story: head };
      this.broken({ kind: 'story-broken', message: opened.error.message });
      return;
    }
    this.#showing.retell();
    const { run } = this.#showing;
    if (run === null) return;
    this.#stand((at === null ? null : this.#markOf(at, run.timeline)) ?? firstPlace(run), at);
    this.prefill();
  }

  /** Goes to a place written as in `at`; stays where it is when there is no such place. */
  goTo(at: string): void {
    const { run } = this.#showing;
    const mark = run === null ? null : this.#markOf(at, run.timeline);
    if (mark === null) return;
    this.#playing.go(mark);
    this.#stand(mark, at);
  }

  #stand(mark: Mark, at: string | null): void {
    const { run } = this.#showing;
    this.#showing.place(mark);
    const isNear = run !== null && run.within(mark.position, mark.time) < mark.time;
    this.#exactly = at !== null && isNear ? { at, near: mark.position } : null;
    if (this.#exactly !== null) this.#showing.room.recorded?.engineWanted();
  }

  /** Goes to the exact place once the engine has taken over, unless the user has moved on. */
  settle(): void {
    const { run, state } = this.#showing;
    const exactly = this.#exactly;
    this.#exactly = null;
    if (exactly === null || run === null || exactly.near !== state.shown?.position) return;
    const mark = this.#markOf(exactly.at, run.timeline);
    if (mark !== null) this.#showing.place(mark);
  }

  /** `3.2s`, `450ms`, or the id of a caption. */
  #markOf(at: string, timeline: Timeline): Mark | null {
    const caption = timeline.captions.find(({ id }) => id === at);
    if (caption !== undefined) return caption;
    const [, number, unit] = at.match(/^(\d+(?:\.\d+)?)(µs|us|ms|s)$/) ?? [];
    const micros = { µs: 1, us: 1, ms: 1_000, s: 1_000_000 }[unit ?? ''];
    if (number === undefined || micros === undefined) return null;
    const time = Math.min(timeline.end.time, timeline.begin.time + Number(number) * micros);
    const position = this.#showing.run?.positionAt(time, timeline.begin.position, timeline.end.position);
    return { position: position ?? timeline.begin.position, time };
  }

  prefill(): void {
    this.#showing.set({ draft: { ...this.#showing.state.draft, key: 'ord-1045', value: 'OrderPlaced' } });
  }

  /** Gives up the run that is being computed. What is on screen stays. */
  stop(): void {
    this.#slices.stop();
    if (this.#showing.run === null) this.broken({ kind: 'opening-stopped' });
  }

  broken(trouble: Trouble): void {
    this.#playing.halt();
    this.#showing.set({ trouble, shown: null, playing: null });
  }

  wayOn(): void {
    const { trouble, story } = this.#showing.state;
    if (trouble?.kind === 'opening-stopped') {
      this.#showing.set({ trouble: null });
      this.#slices.retry();
    } else if (trouble?.kind === 'engine-stopped-for-good' && story?.name != null) this.open({ name: story.name });
    else this.open(null);
  }
}
