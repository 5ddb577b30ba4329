// Opens a story by its name or from its text. The parameter `at` says where, like the element's attribute of that name:
// a time since the story begins (`3.2s`, `450ms`) or the id of a caption.

import type { Place } from '../../../types/view';
import { catalogOf } from '../../engine/host';
import { captionStop } from '../../engine/timeline';
import { pageLabels } from '../../text/labels/page';
import { FREE_PLAY } from '../playback/free_play';
import { isChallenge } from '../playback/playback_plan';
import { lastUserAct, type StoryMetadata, type TourOrigin } from '../run/branch';
import { openingPlace } from '../run/opening_place';
import { parseMicros } from '../run/parse_time';
import type { ReadableRun } from '../run/readable_run';
import { type AnyRun, ReelRun } from '../run/reel_run';
import type { OpenResult, SliceRunner } from '../run/slices';
import type { FailedStory } from './intent';
import { hostLists, type StoreCore, StorePart } from './store_part';

/** A shipped story or a story's text. Null means the first shipped story. */
export type StoryRequest =
  | { name: string }
  | {
      text: string;
      title?: string;
      level?: string;
      isFreePlay?: true;
      origin?: TourOrigin | undefined;
      isEmbedded?: true;
      isFile?: true;
    }
  | null;

export class StoryOpener extends StorePart {
  /**
   * The full page opens a story where playback pauses for its first caption. An embed opens at `begin`, which host
   * pages rely on.
   */
  isFullPage = false;
  /** Gets a story of the user's that cannot be played. The store sets this. */
  onFailed = (_failed: FailedStory) => {};

  /** `sliceRunner` does long computations a piece at a time. It is null until the engine has loaded. */
  constructor(
    core: StoreCore,
    private readonly sliceRunner: () => SliceRunner | null,
  ) {
    super(...core);
  }

  open(request: StoryRequest, at: string | null = null): void {
    const { words } = this.presenter;
    if (request === null || 'name' in request) {
      this.#openShipped(request?.name ?? null, at);
      return;
    }
    const { text, title = '', level, origin } = request;
    this.presenter.set(hostLists(this.presenter.host));
    if (text === FREE_PLAY || request.isFreePlay) {
      this.#openText(text, { name: null, title: pageLabels(words).freePlay, summary: '', ...origin }, at);
      this.player.play('forwards');
      this.presenter.set({ hasInteracted: false });
    } else {
      const story = { name: null, title, summary: '', ...(level !== undefined && { level }) };
      this.#openText(text, story, at, request);
    }
  }

  #openShipped(name: string | null, at: string | null): void {
    const { host, engineHost } = this.presenter;
    const storyLibrary = engineHost?.storyLibrary;
    if (storyLibrary?.needsDownload(name)) {
      this.presenter.set({ isWaitingForDownload: true, loadingPart: 'story' });
      storyLibrary.requestStory(name);
      return;
    }
    this.presenter.set(hostLists(host));
    const { stories } = this.presenter.state;
    const listing = name === null ? stories[0] : stories.find((story) => story.name === name);
    if (listing !== undefined) this.#openText(catalogOf(host).storyText(listing.name), listing, at);
    else this.replaceRunWith({ kind: 'story-unknown', name: name ?? '', names: stories.map((story) => story.name) });
  }

  #openText(text: string, story: StoryMetadata, at: string | null, { isEmbedded = false, isFile = false } = {}): void {
    const { host } = this.presenter;
    const onOpened = (opened: OpenResult) => {
      if ('run' in opened) return this.#show(opened.run, story, at);
      const problem = { kind: 'story-broken', message: opened.error.message } as const;
      if (isEmbedded) {
        // The element's author has replaced its story, so the earlier one no longer belongs to the page.
        this.branches.leave();
        this.resetState({ ...this.branches.listed(), story });
        return this.replaceRunWith(problem);
      }
      this.presenter.showProblem(problem);
      this.onFailed({ text, error: opened.error });
    };
    const undecoded = isFile && host.engine?.findUndecoded(text);
    if (undecoded) {
      this.sliceRunner()?.stop();
      onOpened({ error: undecoded });
    } else if (host.engine === null) {
      this.sliceRunner()?.stop();
      this.#show(new ReelRun(host.reel, text), story, at);
    } else if (isEmbedded) this.sliceRunner()?.openEmbedded(host, text, onOpened);
    else this.sliceRunner()?.open(host, [text], onOpened);
  }

  #show(run: AnyRun, story: StoryMetadata, at: string | null): void {
    const isOtherFreePlay = run.timeline.isFreePlay && this.presenter.shownRun !== null;
    this.resetState({ ...this.branches.begin(run, story), story });
    this.presenter.replan();
    const requested = (at === null ? null : parsePlace(run, at)) ?? this.#placeToTakeOver(run, story);
    this.presenter.set({ isOpenedAtSetup: requested === null && story.name === null && !run.timeline.isFreePlay });
    this.#showAt(run, requested ?? openingPlace(run, this.isFullPage), at);
    if (isOtherFreePlay) this.presenter.announce();
    this.prefillDraft();
  }

  /** A self-contained embed hands a story over at its end. A level and a challenge are played from their begin. */
  #placeToTakeOver(run: AnyRun, { level }: StoryMetadata): Place | null {
    const { plan, state } = this.presenter;
    if (!state.isSelfContained || plan === null || level || isChallenge(plan)) return null;
    // Until somebody has acted in it, free play has nothing to skip.
    if (plan.isFreePlay && lastUserAct(run.timeline) === undefined) return null;
    return plan.end;
  }

  /** Goes to the place that `at` names in the story on screen. Does nothing if there is no such place. */
  goTo(at: string): void {
    const { run } = this.presenter;
    const place = run && parsePlace(run, at);
    if (run === null || place === null) return;
    this.player.goTo(place);
    this.#showAt(run, place, at);
  }

  /** A reel (a recording) may lack the exact place. The engine then goes there when it takes over. */
  #showAt(run: ReadableRun, place: Place, at: string | null): void {
    this.presenter.showAt(place);
    this.presenter.afterHandover = null;
    const isExact = run.clampTime(place.position, place.time) === place.time;
    if (at === null || isExact) return;
    const showExactly = (run: ReadableRun) => this.presenter.showAt(parsePlace(run, at) ?? place);
    this.presenter.afterHandover = { position: place.position, work: showExactly };
    this.presenter.requestEngine();
  }

  /** Cancels the run that is being computed. What is on screen stays. */
  stop(): void {
    this.sliceRunner()?.stop();
    if (this.presenter.run === null)
      this.replaceRunWith({ kind: 'opening-stopped' }, () => this.sliceRunner()?.reopen());
  }

  /**
   * After an error, opens the first story. If the error is a panic after which the run could not be rebuilt, opens the
   * same story.
   */
  startOver(): void {
    const { problem, story } = this.presenter.state;
    this.#openShipped(problem?.kind === 'engine-stopped-for-good' ? (story?.name ?? null) : null, null);
  }
}

/** The place that `at` names; for a caption, where *Next* stops. Null if it is neither a time nor a caption's id. */
function parsePlace(run: ReadableRun, at: string): Place | null {
  const { begin, end, captions } = run.timeline;
  const caption = captions.find(({ id }) => id === at);
  if (caption !== undefined) return captionStop(caption);
  const time = Math.min(end.time, begin.time + parseMicros(at));
  if (Number.isNaN(time)) return null;
  return { position: run.positionAtTime(time), time };
}
