// Carries out the user's actions: running story lines at the position on screen, undo and redo, and switching to
// another branch (a version of the run that the user can return to). An action is first computed on a copy of the run,
// so that an error changes nothing. A long one is computed in slices, between which the page can draw. `presenter`
// holds the run and the page's state.

import type { ActionRequest, Place, StoryError } from '../../../types/view';
import { type EngineHost, isStoryError } from '../../engine/engine';
import { pageLabels } from '../../text/labels/page';
import type { Problem } from '../../text/problem';
import { brokenLineNotice } from '../../text/stored_lines';
import type { Words } from '../../text/words';
import { isLive } from '../playback/free_play';
import { countUpTo, MIN_STOP_WEIGHT } from '../playback/grouping';
import { PAUSED } from '../playback/player';
import { offeredWaitEnd } from '../playback/waits';
import { isSameStory, type StoryMetadata } from '../run/branch';
import type { Destination } from '../run/branches';
import { metadataOfChangedStory } from '../run/changed_story';
import { type Computation, freeOnFailure, runToEnd } from '../run/computation';
import type { LeftRun } from '../run/left_run';
import { openingPlace } from '../run/opening_place';
import { shownOnlyAt } from '../run/paused_run';
import type { AnyRun } from '../run/reel_run';
import type { PlayedAct, RunSource } from '../run/run';
import { type OpenResult, prepareRun, type SliceRunner } from '../run/slices';
import { upgradedWork } from '../saved/earlier_work';
import { restoredBranches } from '../saved/restored_branches';
import type { SavedBranch, SavedWork } from '../saved/saved_work';
import { type Acks, type Draft, produceRequest, singleRecordDraft } from '../subjects/draft';
import { partitionId, partitionNumbersOf } from '../subjects/partition_name';
import { senderOf } from '../subjects/sender';
import { ActPlayer } from './act_player';
import { isTabOpen, openingTab } from './dock';
import type { Intent } from './intent';
import { select } from './selection';
import type { ShownRun } from './state';
import { hostLists, type StoreCore } from './store_part';

/** *Keep sending* could not be switched, as at a limit of the run. */
const sendingUnchanged = (words: Words, { reason }: StoryError): Problem => ({
  kind: 'link',
  text: { ...pageLabels(words).sendingUnchanged({ reason }), recovery: null, isNotice: true },
});

/**
 * A line that was run on a copy, with the frame in which the user acted and the run as it was then; or its error (null
 * if there is no run).
 */
type ActResult = { played: PlayedAct; actedAt: Place; left: LeftRun } | { error: StoryError | null };
type OnDone = (error: StoryError | null) => void;

/** An admin request takes a few round trips, and is shown from its answer. Anything longer is a wait. */
const LONGEST_REQUEST_MICROS = 500_000;

const userLinesOf = ({ timeline }: AnyRun): string =>
  timeline.acts.flatMap(({ isUserAction, line }) => (isUserAction ? line : [])).join('\n');

export class Actions extends ActPlayer {
  constructor(
    core: StoreCore,
    private readonly sliceRunner: SliceRunner,
  ) {
    super(...core);
  }

  /** Sends one record to a partition, with the produce form's key and value, and by default with its acks. */
  sendRecord(
    { board, suggestion, isFreePlay, timeline }: ShownRun,
    intent: Extract<Intent, { kind: 'send-record' }>,
  ): void {
    const partition = board.partitions.find(({ name }) => name === intent.partition);
    if (partition === undefined) return;
    // Playback has paused for this very record, so it also pauses when the record can be lost.
    if (suggestion?.pauses && suggestion.action.kind === 'send') this.player.pausesAtSuggestion = true;
    const { draft, acksAtTakeOver } = this.presenter.state;
    const own = acksAtTakeOver && { needsLetter: true, ...this.#readersProducer() };
    const record = singleRecordDraft({ ...draft, ...own }, partition, intent);
    // Among several partitions, the key chooses one. A letter fits their narrow cells.
    const needsLetter = isFreePlay && partitionNumbersOf(timeline, partition.topic).length > 1;
    this.produce({ ...record, ...(needsLetter && { needsLetter }) }, intent.losesAnswer);
  }

  /** In a playable embed with a story, the same producer sends for the reader whatever the acks. */
  #readersProducer(): { from: string } | undefined {
    const { shownRun, acksAtTakeOver } = this.presenter.state;
    const sender = shownRun && acksAtTakeOver && senderOf(shownRun.board, shownRun.timeline.clients, acksAtTakeOver);
    return sender ? { from: sender.node } : undefined;
  }

  /**
   * Sends the content of the produce form (`draft`) and plays what follows. An error opens the form.
   */
  produce(draft: Draft, losesAnswer = false): void {
    const { shownRun } = this.presenter;
    if (shownRun === null || draft.topic === '') return;
    const error = this.act(this.linesOf(produceRequest(draft, losesAnswer)) ?? '');
    if (error !== null)
      this.presenter.updatePanels({ ...openingTab(this.presenter.state, 'produce'), draftError: error });
    else this.playAfterSending(draft);
  }

  /** Carries out a request, and plays what follows. It does nothing if the engine has no lines for it. */
  request(request: ActionRequest): void {
    const lines = this.linesOf(request);
    if (lines !== undefined) this.actAndPlay(lines);
  }

  /** Starts or changes steady sending, or with null stops it. A limit of the run may forbid that, and is then named. */
  keepSending(acks: Acks | null, rate?: number): void {
    const { words, shownRun } = this.presenter;
    const topic = shownRun && partitionId(shownRun.timeline, this.presenter.partitionInView() ?? '')?.topic;
    const options = { ...(rate && { rate }), ...(topic && { topic }), ...this.#readersProducer() };
    const lines = this.linesOf({ kind: 'keep-sending', acks, ...options });
    if (lines === undefined) return;
    this.actInSlices(lines, (error) => {
      if (error === null) this.playAfterAct();
      else this.presenter.showProblem(sendingUnchanged(words, error));
    });
  }

  /** The story lines that carry out a request at the position on screen, if any can. */
  linesOf(request: ActionRequest): string | undefined {
    const { liveRun: run, shownRun } = this.presenter;
    return run && shownRun ? run.session.actionLines(shownRun.position, request) : undefined;
  }

  /** Runs a line at the current position. On an error, returns it and changes nothing. */
  act(line: string): StoryError | null {
    this.sliceRunner.cancelAction();
    return this.#applyToRun(runToEnd(this.#runOnCopy(line)));
  }

  /** Like `act`, for a line that may let much time pass. Returns whether it is still being computed. */
  actInSlices(line: string, onDone: OnDone, onStopped?: () => void): boolean {
    return this.#computeInSlices(this.#runOnCopy(line), (result) => onDone(this.#applyToRun(result)), onStopped);
  }

  #computeInSlices<T>(computation: Computation<T>, onDone: (result: T) => void, onStopped?: () => void): boolean {
    const { engineHost } = this.presenter;
    if (engineHost === null) return false;
    this.sliceRunner.cancelAction();
    const isStillRunning = this.sliceRunner.start({ kind: 'action', computation, onDone, onStopped }, engineHost);
    if (isStillRunning) this.player.pause();
    return isStillRunning;
  }

  *#runOnCopy(line: string): Computation<ActResult> {
    this.player.catchUp();
    const { liveRun: run, shownRun } = this.presenter;
    const left = this.branches.asLeft;
    if (run === null || shownRun === null || left === null) return { error: null };
    const micros = timeToAdvanceTo(shownRun);
    try {
      const lines = micros === undefined ? line : `${this.linesOf({ kind: 'wait-until', micros })}\n${line}`;
      const played = yield* run.tryAct(shownRun.position, lines);
      // Yielding 100 % ends the slice, so that `#applyToRun` gets its own. If the user cancels in between, the copy is
      // freed.
      const finalProgressPercent = 100;
      yield* freeOnFailure(played.copy, [finalProgressPercent]);
      return { played, actedAt: shownRun, left };
    } catch (error) {
      if (!isStoryError(error)) throw error;
      return { error };
    }
  }

  /** Makes a line that was run on a copy part of the run on screen, and shows its end. */
  #applyToRun(result: ActResult): StoryError | null {
    if ('error' in result) return result.error;
    const { played, actedAt, left } = result;
    // The user may have moved to another position while the line was computed.
    if (this.presenter.shownRun !== actedAt) this.player.goTo(actedAt);
    const end = this.branches.adoptAct(played, left);
    // Show a newly created topic on the stage, unless it was *+ topic*, which stands in the picture of all partitions.
    const creation = this.presenter.run?.timeline.acts.find((act) => act.position > actedAt.position && act.newTopic);
    if (creation !== undefined && !this.presenter.shownRun?.board.freePlay?.canAddBroker)
      this.presenter.set({ openPartition: `${creation.newTopic}-0` });
    this.showAct(end);
    this.player.dropTarget();
    return null;
  }

  /** Runs a line from a menu or the stage, and plays what follows. An error reopens the menu. */
  actAndPlay(line: string): void {
    const { menu } = this.presenter.state;
    this.presenter.set({ menu: null });
    this.player.catchUp();
    const actedAt = this.presenter.shownRun;
    this.actInSlices(line, (error) => {
      if (error !== null) return this.presenter.refresh({ menu: menu && { ...menu, error } });
      // The menu has selected its one subject. *Why* should now tell of what follows, and not of that subject.
      const isSelectedByMenu = menu !== null && menu.target.kind !== 'several';
      if (isSelectedByMenu && !isTabOpen(this.presenter.state, 'inspector')) select(this.presenter, null);
      if (actedAt !== null) this.#returnToStart(actedAt);
      this.playAfterAct();
    });
  }

  /**
   * An act is shown from the end of its lines. If they wait, as a fix of several steps does, the clock would leap, so
   * they are played from their start. Only idle time before the first step is skipped, which the tour's timed
   * sends rely on.
   */
  #returnToStart(actedAt: Place): void {
    const { run, shownRun } = this.presenter;
    if (run === null || shownRun === null) return;
    const { acts, moments } = run.timeline;
    const steps = acts.filter(({ position }) => position > actedAt.position);
    // A step may have several lines.
    const firstStep = steps.findLast(({ time }) => time === steps[0]?.time);
    if (firstStep === undefined) return;
    const notable = moments.slice(countUpTo(moments, actedAt.position)).find(({ weight }) => weight >= MIN_STOP_WEIGHT);
    const { position, time } = notable && notable.time < firstStep.time ? actedAt : firstStep;
    if (shownRun.time - time > LONGEST_REQUEST_MICROS) this.showAct({ position, time });
  }

  /** Computes the run up to the end of the wait that is on offer, and hurries there. */
  waitOut(): void {
    const { liveRun: run, shownRun } = this.presenter;
    const time = shownRun && offeredWaitEnd(shownRun);
    if (run === null || time === null) return;
    this.#computeInSlices(run.extendInSlices(time), () => this.player.waitOut(run.extendToTime(time)));
  }

  /** Reruns the story with other controllers. Its expectations were written for the old ones, so they are removed. */
  setControllers(count: number, combined: boolean): void {
    const { words, liveRun: run, state } = this.presenter;
    if (run === null) return;
    const text = run.engine.withControllers(run.engine.withoutExpectations(run.story), count, combined);
    const source = { text, userActsText: run.session.userActsText() };
    this.rerun(source, metadataOfChangedStory(words, state.story), 'here', (error) => {
      const { menu, shownRun } = this.presenter.state;
      if (menu !== null) this.presenter.set({ menu: { ...menu, error } });
      else if (shownRun?.isFreePlay) this.player.play('forwards');
    });
  }

  /** Goes to another branch; the one on screen is kept. */
  switchTo(id: number): void {
    this.#switchBranch(id, () => this.branches.goTo(id), this.branches.timeNeededIn(id));
  }

  /** Returns to a run of another story, and closes what covers the stage. */
  backToRun(id: number | null): void {
    if (id === null) return;
    this.presenter.set({ page: null, whatIf: null });
    this.switchTo(id);
  }

  /**
   * Cancels the action under way, or else goes to just before the last one. The run with that action is kept as a
   * branch.
   */
  undo(): void {
    if (this.sliceRunner.cancelAction() || this.branches.actToUndo === undefined) return;
    this.#switchBranch(this.branches.undoTarget, () => this.branches.undo());
  }

  redo(): void {
    this.#switchBranch(this.presenter.state.branchToRedo, () => this.branches.redo());
  }

  /**
   * Computes branch `id` up to `time` if needed, then calls `makeSwitch`, which returns the place and story to show.
   */
  #switchBranch(id: number | null, makeSwitch: () => Destination | null, time = 0): void {
    const switchAndShow = () => {
      this.player.catchUp();
      const destination = makeSwitch();
      if (destination !== null) this.#showDestination(destination);
    };
    const run = this.branches.runOffScreen(id);
    if (run === undefined) switchAndShow();
    else this.#computeInSlices(prepareRun(run, time), switchAndShow);
  }

  /** Runs another text and shows it at the same time or from its beginning. The current run is kept as a branch. */
  rerun({ text, userActsText }: RunSource, story: StoryMetadata, at: 'here' | 'begin', onDone: OnDone): void {
    const timeOnScreen = () => this.presenter.shownRun?.time ?? 0;
    const show = (opened: OpenResult) => {
      if ('error' in opened) return onDone(opened.error);
      const { run } = opened;
      const carriesOn = at === 'here' && this.player.isUnderWay;
      const previous = this.presenter.run;
      if (previous !== null && userLinesOf(previous) === userLinesOf(run)) run.joinActsAs(previous.toSaved());
      this.presenter.set({ ...this.branches.begin(run, story, { keepsPrevious: true }), problem: null });
      const place = at === 'begin' ? openingPlace(run) : run.extendToTime(timeOnScreen());
      const { state } = this.presenter;
      const anew = !isSameStory(story, state.story) && { selected: null, openPartition: null, overview: null };
      this.#showDestination({ ...shownOnlyAt(place, { ...state, ...anew }, this.presenter.partitionInView()), story });
      if (carriesOn) this.player.playAfterInterruption();
      onDone(null);
    };
    const { engineHost } = this.presenter;
    if (engineHost) this.sliceRunner.open(engineHost, [text, userActsText], show, at === 'here' ? timeOnScreen() : 0);
  }

  /** Shows what was saved before a reload. `onDone` is told whether the engine could play it. */
  restore(host: EngineHost, work: SavedWork, onDone: (isRestored: boolean) => void): void {
    const { branches, view } = upgradedWork(work);
    const current = branches.all.find(({ id }) => id === branches.current) as SavedBranch;
    const show = (opened: OpenResult) => {
      if ('error' in opened) return onDone(false);
      if (opened.run.failedLine === null) opened.run.extendToPosition(current.played);
      opened.run.joinActsAs(current);
      const destination = this.branches.restore(restoredBranches(branches, opened.run), branches);
      this.presenter.set({ ...hostLists(host), ...view });
      this.#showDestination(destination);
      onDone(true);
    };
    const time = current.left?.timeline.furthest.time;
    this.sliceRunner.openStored(host, [branches.texts[current.text] ?? '', current.byHand], show, time);
  }

  /** Builds the run again in a fresh engine, at the place that was shown. */
  rebuild(host: EngineHost): void {
    const { liveRun: run, shownRun } = this.presenter;
    this.player.cancel();
    try {
      if (run !== null && shownRun !== null) {
        run.dropSession();
        run.extendToPosition(shownRun.position);
        this.presenter.set({ playing: null, skipNotice: null });
        const position = Math.min(shownRun.position, run.timeline.end.position);
        this.presenter.replanAndShow({ position, time: shownRun.time });
        return;
      }
    } catch (error) {
      if (!host.isPanic(error)) throw error;
      this.presenter.run = null;
    }
    this.replaceRunWith({ kind: 'engine-stopped-for-good' });
  }

  /** Shows the run that was switched to. */
  #showDestination({ story, at, movement, pausesAtSuggestion, timeline, layout, choices }: Destination): void {
    const { presenter, player } = this;
    const isOtherStory = !isSameStory(story, presenter.state.story);
    presenter.set({ story, ...layout, ...PAUSED, menu: null });
    if (isOtherStory) {
      presenter.set({ ...choices, alsoSelected: [], draftError: null });
      if (choices.selected === null && presenter.state.tab === 'inspector') presenter.set({ tab: 'happened' });
    }
    // Undo may have removed the partition that the user was looking at.
    if (!presenter.run?.timeline.partitions.includes(layout.openPartition ?? ''))
      presenter.set({ openPartition: null });
    presenter.furthest = timeline.furthest;
    presenter.replan(timeline.visited, timeline.partition);
    const { draft } = presenter.state;
    presenter.showAt(at);
    // The choice of acks has followed the change from the other story's board.
    if (isOtherStory) presenter.set({ draft });
    presenter.announce();
    player.pausesAtSuggestion = pausesAtSuggestion;
    if (movement !== null) player.play(movement.direction, movement.until);
    const run = presenter.liveRun;
    const notice = run && !run.isChanged && brokenLineNotice(presenter.words, run.brokenLines);
    if (notice) presenter.showProblem({ kind: 'link', text: notice });
  }
}

/**
 * The time to which the run must advance before an act, in µs since the story's `begin` line; undefined if it need not
 * advance. The user expects an act at the time on screen. In a live run and in a challenge, that can be well after the
 * latest step.
 */
export function timeToAdvanceTo(shownRun: ShownRun): number | undefined {
  const { lesson, time, board, timeline } = shownRun;
  const actsBetweenSteps = isLive(shownRun) || lesson === 'challenge';
  const isClockPastLastStep = Math.floor(time) > board.time;
  return actsBetweenSteps && isClockPastLastStep ? Math.floor(time) - timeline.begin.time : undefined;
}
