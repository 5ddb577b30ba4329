// Opens shared links. If the user has acted in the run on screen, it is kept as a branch to return to. A bad link
// leaves it on screen. The methods call `beforeShow` once the link is known to be good, before anything changes on
// screen.

import type { Place } from '../../../types/view';
import type { EngineHost } from '../../engine/engine';
import type { Recording } from '../../engine/reel';
import { pageLabels } from '../../text/labels/page';
import type { ProblemText } from '../../text/problem';
import { brokenLineNotice } from '../../text/stored_lines';
import { placeAtLinkTime, placeOfLink } from '../run/link_place';
import { type AnyRun, ReelRun } from '../run/reel_run';
import type { Run } from '../run/run';
import type { SliceRunner } from '../run/slices';
import type { OpenedLink } from '../saved/link_content';
import { openingTab } from './dock';
import type { FailedStory } from './intent';
import { hostLists, type StoreCore, StorePart } from './store_part';

export class LinkOpener extends StorePart {
  /** Gets a link's own story if none of it can be played. The store sets this. */
  onFailed = (_failed: FailedStory) => {};

  constructor(
    core: StoreCore,
    private readonly sliceRunner: SliceRunner,
  ) {
    super(...core);
  }

  /** A link that needs more work than the engine allows it opens only if the user confirms. */
  open(host: EngineHost, link: OpenedLink, beforeShow: () => void, isConfirmed = false): void {
    const { byHand: userActsText, at, story } = link.content;
    const maxWorkUnits = isConfirmed ? Number.POSITIVE_INFINITY : host.engine.linkWorkLimit(link.text, userActsText);
    const isShipped = 'name' in story;
    const playAnyway = () => this.open(host, link, beforeShow, true);
    this.presenter.afterHandover = null;
    this.sliceRunner.openStored(host, [link.text, userActsText, at.time, maxWorkUnits, isShipped], (opened) => {
      if ('error' in opened) {
        const { error } = opened;
        this.reject(link.noticeForError(error), playAnyway);
        if (!isShipped && error.code !== 'too-much-work') this.onFailed({ text: link.text, error });
        return;
      }
      beforeShow();
      const place = placeOfLink(opened.run, link.content);
      this.#show(opened.run, link, place);
      this.#checkOutcome(opened.run, link, place);
    });
  }

  /**
   * Shows a link on a reel (a recording), or returns false if that lacks it. The outcome is checked when the engine has
   * loaded.
   */
  openOnReel(reel: Recording, link: OpenedLink, beforeShow: () => void): boolean {
    const { byHand: userActsText, at, whatIf } = link.content;
    if (!link.isUnchanged || userActsText !== '' || whatIf) return false;
    const run = new ReelRun(reel, link.text);
    const time = run.timeline.begin.time + at.time;
    // A reel ends with its story. Only the engine knows what happens after that.
    if (time >= run.timeline.end.time) return false;
    const lastPosition = run.positionAtTime(time);
    // A reel has boards only for some positions, so it may not cover this time.
    const isInReelGap = run.clampTime(lastPosition, time) < time;
    if (isInReelGap || !run.frames.hasPosition(lastPosition - at.back)) return false;
    beforeShow();
    const place = placeAtLinkTime(run, link.content);
    this.#show(run, link, place);
    this.presenter.afterHandover = { position: place.position, work: (run) => this.#checkOutcome(run, link, place) };
    return true;
  }

  /** Puts the link's run and view settings on screen. */
  #show(run: AnyRun, { content, metadata: linked }: OpenedLink, place: Place): void {
    const { words, host } = this.presenter;
    // A link holds free play as a story's text, without a name.
    const metadata = run.timeline.isFreePlay ? { ...linked, title: pageLabels(words).freePlay } : linked;
    const { selected, openPartition, pace, idleMessages, diskLayer, whatIf = null } = content;
    const view = { selected, openPartition, idleMessages, diskLayer, whatIf, ...(pace !== null && { pace }) };
    this.resetState({
      ...hostLists(host),
      ...this.branches.begin(run, metadata),
      ...view,
      story: metadata,
    });
    this.presenter.set({ isFromLink: true, ...(selected !== null && openingTab(this.presenter.state, 'inspector')) });
    this.presenter.replan();
    this.presenter.showAt(place);
    this.prefillDraft();
  }

  #checkOutcome(run: Run, link: OpenedLink, place: Place): void {
    const aboutLine = brokenLineNotice(this.presenter.words, run.brokenLines);
    const notice = aboutLine ? link.withCorrections(aboutLine) : link.noticeForOutcome(run.outcomeAt(place).outcome);
    if (notice !== null) this.presenter.showProblem({ kind: 'link', text: notice });
  }

  /**
   * Reports a bad link, above the current run if there is one. `playAnyway` opens a link that exceeded the work limit.
   */
  reject(text: ProblemText, playAnyway?: () => void): void {
    const retry = text.recovery === 'play-anyway' ? playAnyway : undefined;
    if (this.presenter.run === null) {
      this.presenter.set(hostLists(this.presenter.host));
      this.replaceRunWith({ kind: 'link', text }, retry);
    } else this.presenter.showProblem({ kind: 'link', text }, retry);
  }
}
