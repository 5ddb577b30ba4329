// Opens links. A run that the user acted in is kept as a branch, and a bad link leaves the current run on screen.

import type { Engine, EngineHost } from '../engine/engine';
import type { Mark } from '../engine/view';
import type { ProblemText } from '../text/problem';
import { type OpenedLink, placeOf } from './link_content';
import { Run } from './run';
import { StorePart } from './store_part';
import { listsOf } from './story_opener';

/** A stranger's link may cost this many units of work (about one per step) without asking: ten minutes of a small cluster. */
export const LINK_WORK = 150_000;

export class LinkOpener extends StorePart {
  /** Opens the link that was refused, however long it takes. */
  #openAnyway: (() => void) | null = null;

  /** Whether the user is being asked to confirm a long run. */
  get awaitsConfirmation(): boolean {
    const { problem: trouble } = this.presenter.state;
    return this.#openAnyway !== null && trouble?.kind === 'link' && trouble.words.recovery === 'play-anyway';
  }

  playAnyway(): void {
    this.presenter.set({ problem: null });
    this.#openAnyway?.();
  }

  /** `beforeShow` is called before anything changes on screen. */
  open(host: EngineHost, link: OpenedLink, beforeShow: () => void, maxWorkUnits: number | undefined = LINK_WORK): void {
    const { content: linked, text, noticeForError: broken } = link;
    this.#openAnyway = null;
    this.presenter.deferred = null;
    const { byHand, at } = linked;
    this.slices.open(host, [text, byHand, at.time, maxWorkUnits, 'name' in linked.story], (opened) => {
      if ('run' in opened) {
        beforeShow();
        this.#show(opened.run, link);
      } else {
        this.refuse(broken(opened.error));
        this.#openAnyway = () => this.open(host, link, beforeShow, Number.POSITIVE_INFINITY);
      }
    });
  }

  /** Shows a link on a reel; the engine checks its outcome later. False if the reel lacks that exact moment. */
  openOnReel(engine: Engine, link: OpenedLink, beforeShow: () => void): boolean {
    const { content: linked, text, isUnchanged: isAsMade } = link;
    if (!isAsMade || linked.byHand !== '' || linked.whatIf) return false;
    const run = new Run(engine, text);
    const { time } = placeOf(linked, run.timeline, engine.engineVersion());
    // A reel ends with its story. Only the engine knows what happens after that.
    if (time >= run.timeline.end.time) return false;
    const last = run.positionAtTime(time);
    if (run.within(last, time) < time || !run.holds(last - linked.at.back)) return false;
    beforeShow();
    const place = this.#show(run, link);
    this.presenter.deferred = { position: place.position, work: (run) => this.#checkOutcome(run, link, place) };
    return true;
  }

  /** Returns the place that it shows. */
  #show(run: Run, link: OpenedLink): Mark {
    const { host } = this.presenter;
    const { selected, openPartition, pace, idleMessages, diskLayer, whatIf = null, at } = link.content;
    this.player.halt();
    this.resetState({
      ...listsOf(host.engine),
      ...this.branches.begin(run, link.head),
      ...(selected !== null && { sideOpen: true, tab: 'inspector' }),
      ...(pace !== null && { pace }),
      story: link.head,
      isFromLink: true,
      selected,
      openPartition,
      idleMessages,
      diskLayer,
      whatIf,
    });
    const { position, time } = placeOf(link.content, run.timeline, host.engine.engineVersion());
    this.presenter.replan();
    const last = run.positionAtTime(time);
    const place = { position: position ?? Math.max(run.timeline.begin.position, last - at.back), time };
    this.presenter.showAt(place);
    this.prefillDraft();
    if (host.reel === undefined) this.#checkOutcome(run, link, place);
    return place;
  }

  #checkOutcome(run: Run, { noticeForOutcome: judge }: OpenedLink, place: Mark): void {
    const words = judge(run.outcomeAt(place).outcome);
    if (words !== null) this.presenter.set({ problem: { kind: 'link', words } });
  }

  /** Reports a bad link, above the current run if there is one. */
  refuse(words: ProblemText): void {
    if (this.presenter.run === null) {
      this.presenter.set(listsOf(this.presenter.host.engine));
      this.broken({ kind: 'link', words });
      return;
    }
    // Do not offer the first story while a run is on screen.
    const way = words.recovery === 'first-story' ? null : words.recovery;
    this.presenter.set({ problem: { kind: 'link', words: { ...words, recovery: way } } });
  }
}
