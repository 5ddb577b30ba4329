// Opens links. A run that the user acted in is kept as a branch, and a bad link leaves it on screen.

import type { Engine, EngineHost } from '../engine/engine';
import type { Mark } from '../engine/view';
import type { TroubleText } from '../text/trouble';
import type { Branches } from './branches';
import { type Linked, type OpenedLink, placeOf } from './linked';
import { listsOf, type Opening } from './opening';
import type { Playing } from './playing';
import type { Presenter } from './presenter';
import { Run } from './run';
import type { Slices } from './slices';
import { initialState, openedViews } from './state';

/** Units of work that a link may take without asking, since a stranger may have made it: ten minutes of a small cluster. */
export const LINK_WORK = 150_000;

export class Links {
  readonly #presenter: Presenter;
  readonly #playing: Playing;
  readonly #opening: Opening;
  readonly #branches: Branches;
  readonly #slices: Slices;
  /** Opens the link that was refused, however long it takes. */
  #waiting: (() => void) | null = null;
  #unjudged: { link: OpenedLink; place: number } | null = null;

  constructor(presenter: Presenter, playing: Playing, opening: Opening, branches: Branches, slices: Slices) {
    this.#presenter = presenter;
    this.#playing = playing;
    this.#opening = opening;
    this.#branches = branches;
    this.#slices = slices;
  }

  /** Whether the user is being asked to confirm a long run. */
  get asks(): boolean {
    const { trouble } = this.#presenter.state;
    return this.#waiting !== null && trouble?.kind === 'link' && trouble.words.way === 'play-anyway';
  }

  playAnyway(): void {
    this.#presenter.set({ trouble: null });
    this.#waiting?.();
  }

  /** `found` is called before anything changes on screen. */
  open(room: EngineHost, link: OpenedLink, found: () => void, mostWork: number | undefined = LINK_WORK): void {
    const { linked, text, broken } = link;
    this.#waiting = null;
    this.#unjudged = null;
    const { byHand, at } = linked;
    this.#slices.open(room, [text, byHand, at.time, mostWork, 'name' in linked.story], (opened) => {
      if ('run' in opened) {
        found();
        this.#show(opened.run, link);
      } else {
        this.refuse(broken(opened.error));
        this.#waiting = () => this.open(room, link, found, Number.POSITIVE_INFINITY);
      }
    });
  }

  /** Shows a link on a reel; `settle` checks its outcome later. False if the reel lacks that exact moment. */
  openOnReel(engine: Engine, link: OpenedLink, found: () => void): boolean {
    const { linked, text, isAsMade } = link;
    if (!isAsMade || linked.byHand !== '' || linked.whatIf) return false;
    const run = new Run(engine, text);
    const { time } = placeOf(linked, run.timeline, engine.engineVersion());
    // A reel ends with its story. Only the engine knows what happens after that.
    if (time >= run.timeline.end.time) return false;
    const last = run.positionOf(time);
    if (run.within(last, time) < time || !run.holds(last - linked.at.back)) return false;
    found();
    this.#show(run, link);
    this.#unjudged = { link, place: this.#presenter.state.shown?.position ?? 0 };
    return true;
  }

  /** Checks the link's outcome once the engine has taken over, unless the user has moved on. */
  settle(): void {
    const { run, state } = this.#presenter;
    const unjudged = this.#unjudged;
    this.#unjudged = null;
    if (unjudged === null || run === null || state.shown?.position !== unjudged.place) return;
    const words = unjudged.link.judge(run.outcomeAt(state.shown).outcome);
    if (words !== null) this.#presenter.set({ trouble: { kind: 'link', words } });
  }

  #show(run: Run, { linked, head, judge }: OpenedLink): void {
    const { room } = this.#presenter;
    const { pace, reducedMotion } = this.#presenter.state;
    this.#playing.halt();
    const branches = this.#branches.begin(run, head);
    this.#presenter.state = {
      ...initialState,
      ...openedViews(this.#presenter.state),
      ...(linked.selected !== null && { sideOpen: true, tab: 'inspector' as const }),
      ...listsOf(room.engine),
      reducedMotion,
      ...branches,
      story: head,
      fromLink: true,
      selected: linked.selected,
      openPartition: linked.openPartition,
      pace: linked.pace ?? pace,
      idleMessages: linked.idleMessages,
      diskLayer: linked.diskLayer,
      whatIf: linked.whatIf ?? null,
    };
    const place = this.#goTo(run, linked);
    this.#opening.prefill();
    const words = room.recorded === undefined ? judge(run.outcomeAt(place).outcome) : null;
    this.#presenter.set({ trouble: words === null ? null : { kind: 'link', words } });
  }

  /** Reports a bad link, above the current run if there is one. */
  refuse(words: TroubleText): void {
    if (this.#presenter.run === null) {
      this.#presenter.set(listsOf(this.#presenter.room.engine));
      this.#opening.broken({ kind: 'link', words });
      return;
    }
    // Do not offer the first story while a run is on screen.
    const way = words.way === 'first-story' ? null : words.way;
    this.#presenter.set({ trouble: { kind: 'link', words: { ...words, way } } });
  }

  #goTo(run: Run, linked: Linked): Mark {
    const { engine } = this.#presenter.room;
    const { position, time } = placeOf(linked, run.timeline, engine.engineVersion());
    this.#presenter.replan();
    const { begin, end } = run.timeline;
    const last = run.positionAt(time, begin.position, end.position);
    const place = { position: position ?? Math.max(begin.position, last - linked.at.back), time };
    this.#presenter.place(place);
    return place;
  }
}
