// Opens links. A run that the user acted in is kept as a branch, and a bad link leaves it on screen.

import type { Engine, EngineHost } from '../engine/engine';
import type { Mark } from '../engine/view';
import type { TroubleText } from '../text/trouble';
import type { Branches } from './branches';
import { type LinkContent, type OpenedLink, placeOf } from './link_content';
import type { Player } from './player';
import type { Presenter } from './presenter';
import { Run } from './run';
import type { SliceRunner } from './slices';
import { initialState, openedViews } from './state';
import { listsOf, type StoryOpener } from './story_opener';

/** Units of work that a link may take without asking, since a stranger may have made it: ten minutes of a small cluster. */
export const LINK_WORK = 150_000;

export class LinkOpener {
  readonly #presenter: Presenter;
  readonly #player: Player;
  readonly #opener: StoryOpener;
  readonly #branches: Branches;
  readonly #slices: SliceRunner;
  /** Opens the link that was refused, however long it takes. */
  #openAnyway: (() => void) | null = null;
  #pendingCheck: { link: OpenedLink; place: number } | null = null;

  constructor(presenter: Presenter, player: Player, opener: StoryOpener, branches: Branches, slices: SliceRunner) {
    this.#presenter = presenter;
    this.#player = player;
    this.#opener = opener;
    this.#branches = branches;
    this.#slices = slices;
  }

  /** Whether the user is being asked to confirm a long run. */
  get awaitsConfirmation(): boolean {
    const { trouble } = this.#presenter.state;
    return this.#openAnyway !== null && trouble?.kind === 'link' && trouble.words.way === 'play-anyway';
  }

  playAnyway(): void {
    this.#presenter.set({ trouble: null });
    this.#openAnyway?.();
  }

  /** `beforeShow` is called before anything changes on screen. */
  open(host: EngineHost, link: OpenedLink, beforeShow: () => void, mostWork: number | undefined = LINK_WORK): void {
    const { linked, text, broken } = link;
    this.#openAnyway = null;
    this.#pendingCheck = null;
    const { byHand, at } = linked;
    this.#slices.open(host, [text, byHand, at.time, mostWork, 'name' in linked.story], (opened) => {
      if ('run' in opened) {
        beforeShow();
        this.#show(opened.run, link);
      } else {
        this.refuse(broken(opened.error));
        this.#openAnyway = () => this.open(host, link, beforeShow, Number.POSITIVE_INFINITY);
      }
    });
  }

  /** Shows a link on a reel; `settle` checks its outcome later. False if the reel lacks that exact moment. */
  openOnReel(engine: Engine, link: OpenedLink, beforeShow: () => void): boolean {
    const { linked, text, isAsMade } = link;
    if (!isAsMade || linked.byHand !== '' || linked.whatIf) return false;
    const run = new Run(engine, text);
    const { time } = placeOf(linked, run.timeline, engine.engineVersion());
    // A reel ends with its story. Only the engine knows what happens after that.
    if (time >= run.timeline.end.time) return false;
    const last = run.positionOf(time);
    if (run.within(last, time) < time || !run.holds(last - linked.at.back)) return false;
    beforeShow();
    this.#show(run, link);
    this.#pendingCheck = { link, place: this.#presenter.state.shown?.position ?? 0 };
    return true;
  }

  /** Checks the link's outcome once the engine has taken over, unless the user has moved on. */
  settle(): void {
    const { run, state } = this.#presenter;
    const pending = this.#pendingCheck;
    this.#pendingCheck = null;
    if (pending === null || run === null || state.shown?.position !== pending.place) return;
    const words = pending.link.judge(run.outcomeAt(state.shown).outcome);
    if (words !== null) this.#presenter.set({ trouble: { kind: 'link', words } });
  }

  #show(run: Run, { linked, head, judge }: OpenedLink): void {
    const { host } = this.#presenter;
    const { pace, reducedMotion } = this.#presenter.state;
    this.#player.halt();
    const branches = this.#branches.begin(run, head);
    this.#presenter.state = {
      ...initialState,
      ...openedViews(this.#presenter.state),
      ...(linked.selected !== null && { sideOpen: true, tab: 'inspector' as const }),
      ...listsOf(host.engine),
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
    this.#opener.prefill();
    const words = host.recorded === undefined ? judge(run.outcomeAt(place).outcome) : null;
    this.#presenter.set({ trouble: words === null ? null : { kind: 'link', words } });
  }

  /** Reports a bad link, above the current run if there is one. */
  refuse(words: TroubleText): void {
    if (this.#presenter.run === null) {
      this.#presenter.set(listsOf(this.#presenter.host.engine));
      this.#opener.broken({ kind: 'link', words });
      return;
    }
    // Do not offer the first story while a run is on screen.
    const way = words.way === 'first-story' ? null : words.way;
    this.#presenter.set({ trouble: { kind: 'link', words: { ...words, way } } });
  }

  #goTo(run: Run, linked: LinkContent): Mark {
    const { engine } = this.#presenter.host;
    const { position, time } = placeOf(linked, run.timeline, engine.engineVersion());
    this.#presenter.replan();
    const { begin, end } = run.timeline;
    const last = run.positionAt(time, begin.position, end.position);
    const place = { position: position ?? Math.max(begin.position, last - linked.at.back), time };
    this.#presenter.place(place);
    return place;
  }
}
