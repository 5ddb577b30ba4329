// The user's actions: running a story line at the current position, undo and redo, and switching between branches.

import { isStoryError } from '../engine/engine';
import type { Board, Mark, StoryError } from '../engine/view';
import { produceLine } from '../text/story_line';
import type { StoryHead } from './branch';
import { headOfChangedStory, isSameStory } from './branch';
import type { Arrival } from './branches';
import { nextDraft } from './draft';
import { firstPlace } from './first_place';
import { FREE_PLAY_TOPIC, isFreePlay } from './free_play';
import type { Draft } from './intent';
import { paused } from './player';
import type { PlayedAct, RunSource } from './run';
import type { SavedBranch, SavedWork } from './saved_work';
import { type OpenResult, preparing } from './slices';
import type { ShownRun } from './state';
import { StorePart } from './store_part';
import { listsOf } from './story_opener';
import { freeOnFailure, runToEnd, type Work } from './work';

/** A line that was run on a copy, with the place at which the user acted; or its error. */
type ActResult = { played: PlayedAct; at: Mark } | { error: StoryError | null };

export class Actions extends StorePart {
  /** An action is being computed in slices, between frames. It depends on the current branches, so the next action cancels it. */
  #isBusy = false;

  /** Sends one record to a partition, with the form's key, value and acks. `losesAnswer` drops the leader's response. */
  sendRecord(name: string, losesAnswer = false): void {
    const { shown, draft } = this.presenter.state;
    const single = this.#singleRecordTo(name);
    if (single === null || shown === null) return;
    const leader = shown.board.partitions.find((partition) => partition.name === name)?.leader ?? null;
    const from = chooseProducer(shown.board, draft.acks);
    this.produce(single, losesAnswer && leader !== null && from !== null ? `lose b${leader}>${from}\n` : '');
  }

  /** The line that `sendRecord` would run. */
  lineToSend(name: string): string | null {
    const single = this.#singleRecordTo(name);
    return single && this.#produceLine({ ...this.presenter.state.draft, ...single });
  }

  #singleRecordTo(name: string): Partial<Draft> | null {
    const found = this.presenter.state.shown?.board.partitions.find((partition) => partition.name === name);
    return found ? { topic: found.topic, partition: found.partition, count: '', rate: '', headers: '' } : null;
  }

  #produceLine(draft: Draft): string | null {
    const { shown } = this.presenter.state;
    return shown === null || draft.topic === ''
      ? null
      : produceLine({ ...draft, from: chooseProducer(shown.board, draft.acks) });
  }

  /** A consumer without a group reads only what it is assigned. Returns the lines that assign new partitions to free play's consumer. */
  #assignNewPartitions(topic: string): string {
    const { shown } = this.presenter.state;
    if (shown === null || topic !== FREE_PLAY_TOPIC || !isFreePlay(shown.timeline)) return '';
    const consumer = shown.board.consumers.find(({ node, state }) => node === 'consumer' && state === undefined);
    const isUnread = (name: string) => consumer?.partitions.every(({ partition }) => partition !== name);
    const unread = shown.board.partitions.filter((one) => one.topic === topic && isUnread(one.name));
    return unread.map(({ name }) => `consume ${name}\n`).join('');
  }

  /** Sends the produce form's record. `overrides` replaces fields of the form; `before` is story text that runs first. */
  produce(overrides: Partial<Draft> = {}, before = ''): void {
    const { draft: typed } = this.presenter.state;
    const draft = { ...typed, ...overrides };
    const line = this.#produceLine(draft);
    if (line === null) return;
    const error = this.act(this.#assignNewPartitions(draft.topic) + before + line);
    if (error !== null) {
      this.presenter.updatePanels({ draftError: error, sideOpen: true, tab: 'produce' });
      return;
    }
    this.presenter.set({ draft: { ...typed, key: nextDraft(draft).key }, draftError: null });
    this.player.play('forwards');
  }

  /** Runs a line at the current position. On an error, returns it and changes nothing. */
  act(line: string): StoryError | null {
    if (this.#isBusy) this.slices.stop();
    return this.#adopt(runToEnd(this.#runOnCopy(line)));
  }

  /** Like `act`, for a line that may let much time pass. Returns whether it is still being played. */
  actInSlices(line: string, done: (error: StoryError | null) => void, stopped?: () => void): boolean {
    return this.#inSlices(this.#runOnCopy(line), (result) => done(this.#adopt(result)), stopped);
  }

  #inSlices<T>(work: Work<T>, done: (result: T) => void, stopped?: () => void): boolean {
    if (this.#isBusy) this.slices.stop();
    const isStillRunning = this.slices.start(
      this.presenter.host,
      work,
      (result) => {
        this.#isBusy = false;
        done(result);
      },
      () => {
        this.#isBusy = false;
        stopped?.();
      },
    );
    if (!isStillRunning) return false;
    this.#isBusy = true;
    this.player.pause();
    return true;
  }

  *#runOnCopy(line: string): Work<ActResult> {
    const { run } = this.presenter;
    const { shown } = this.presenter.state;
    if (run === null || shown === null) return { error: null };
    const until = waitBeforeAct(shown);
    const wait = until === undefined ? '' : `run to ${until}us\n`;
    try {
      const played = yield* run.trying(shown.position, wait + line);
      // Pause once more at 100 %, so that adopting the result can get a slice of its own.
      yield* freeOnFailure(played.copy, [100]);
      return { played, at: shown };
    } catch (error) {
      if (!isStoryError(error)) throw error;
      return { error };
    }
  }

  /** Makes a line that was run on a copy part of the run on screen, and shows its end. */
  #adopt(result: ActResult): StoryError | null {
    if ('error' in result) return result.error;
    const { played, at } = result;
    // The user has moved to another position meanwhile.
    if (this.presenter.state.shown !== at) this.player.go(at);
    const end = this.branches.forkAndChange((run) => run.adopt(played));
    // Show a newly created topic on the stage.
    const topic = this.presenter.run?.timeline.acts.find((act) => act.position > at.position && act.newTopic)?.newTopic;
    if (topic !== undefined) this.presenter.set({ openPartition: `${topic}-0` });
    this.presenter.furthestPosition = end.position;
    this.presenter.replan();
    this.presenter.showAt(end);
    return null;
  }

  /** Runs a line from a menu or the stage, and plays what follows. An error reopens the menu. */
  actAndPlay(line: string): void {
    const { menu } = this.presenter.state;
    this.presenter.set({ menu: null });
    this.actInSlices(line, (error) => {
      if (error !== null) return this.presenter.set({ menu: menu && { ...menu, error } });
      this.presenter.set({ menu: null, tab: 'happened', isAddingToSelection: false });
      this.player.play('forwards');
    });
  }

  /** The story's expectations were written for its old text, so they are removed. */
  setControllers(count: number, combined: boolean): void {
    const { run, host, state } = this.presenter;
    if (run === null) return;
    const text = host.engine.withControllers(host.engine.withoutExpectations(run.story), count, combined);
    this.rerun({ text, userActsText: run.userActsText() }, headOfChangedStory(state.story), 'here', (error) => {
      const { menu, shown } = this.presenter.state;
      if (menu !== null) this.presenter.set({ menu: { ...menu, error } });
      else if (shown?.isFreePlay) this.player.play('forwards');
    });
  }

  /** Goes to another run; the one on screen is kept. */
  returnTo(branch: number): void {
    this.#switch(branch, () => this.branches.goTo(branch), true);
  }

  /** Goes to just before the user's last action. The run with that action is kept as a branch. */
  undo(): void {
    if (this.#isBusy) this.slices.stop();
    else this.#switch(this.branches.undoesTo, () => this.branches.undo());
  }

  /** Restores the action that was undone last. */
  redo(): void {
    this.#switch(this.presenter.state.branchToRedo, () => this.branches.redo());
  }

  /** A branch that was left long ago has to be replayed first. Until then the run on screen stays. */
  #switch(branch: number | null, go: () => Arrival | null, keepsTime = false): void {
    const arrive = () => {
      this.player.halt();
      this.#arrive(go());
    };
    const to = this.branches.destination(branch);
    if (to === null) arrive();
    else this.#inSlices(preparing(to.run, keepsTime ? to.time : 0), arrive);
  }

  /**
   * Runs another text and shows it at the same time or from its beginning. The current run is kept as a branch. On an error,
   * returns it and changes nothing.
   */
  rerun(
    { text, userActsText: byHand }: RunSource,
    story: StoryHead,
    at: 'here' | 'begin',
    done: (error: StoryError | null) => void,
  ): void {
    this.slices.open(
      this.presenter.host,
      [text, byHand],
      (opened) => {
        if ('error' in opened) return done(opened.error);
        const { run } = opened;
        this.player.halt();
        const time = this.presenter.state.shown?.time ?? 0;
        this.presenter.set({ ...this.branches.begin(run, story, true), problem: null });
        this.#arrive({ place: at === 'begin' ? firstPlace(run) : run.extendToTime(time), story });
        done(null);
      },
      at === 'here' ? this.presenter.state.shown?.time : 0,
    );
  }

  /** Shows what was saved before a reload. `done` is told whether the engine could play it. */
  restore({ branches, view }: SavedWork, done: (isRestored: boolean) => void): void {
    const { text, byHand, at } = branches.all.find(({ id }) => id === branches.current) as SavedBranch;
    const { host } = this.presenter;
    const show = (opened: OpenResult) => {
      if ('error' in opened) return done(false);
      opened.run.extendToPosition(at.position);
      if (opened.run.timeline.end.position < at.position) return done(false);
      const arrival = this.branches.restore(branches, opened.run);
      this.presenter.set({ ...listsOf(host.engine), ...view, story: arrival.story, sideOpen: view.selected !== null });
      if (view.selected !== null) this.presenter.set({ tab: 'inspector' });
      this.#arrive(arrival);
      done(true);
    };
    this.slices.open(host, [branches.texts[text] ?? '', byHand], show, at.time);
  }

  /** Shows the run that was switched to, paused. If it belongs to another story, the selection is cleared. */
  #arrive(arrival: Arrival | null): void {
    if (arrival === null) return;
    const { place, story } = arrival;
    const { tab } = this.presenter.state;
    const isOtherStory = !isSameStory(story, this.presenter.state.story);
    if (isOtherStory) {
      this.presenter.set({ selected: null, alsoSelected: [], openPartition: null, draftError: null, overview: null });
      if (tab === 'inspector') this.presenter.set({ tab: 'happened' });
    }
    this.presenter.set({ story, ...paused, menu: null, hasInteracted: true });
    this.presenter.replan();
    this.presenter.showAt(place);
    this.presenter.speak();
  }

  /** Opens the produce form for one partition. */
  produceTo(name: string): void {
    const partition = this.presenter.state.shown?.board.partitions.find((partition) => partition.name === name);
    if (partition === undefined) return;
    this.presenter.updatePanels({
      draft: { ...this.presenter.state.draft, topic: partition.topic, partition: partition.partition },
      openPartition: name,
      sideOpen: true,
      tab: 'produce',
      menu: null,
    });
  }
}

/**
 * In the slow motion of free play, and after a wait in a challenge, the last step can lie well before the time on screen. An act
 * then waits until that time.
 */
export function waitBeforeAct({ isFreePlay: live, lesson, time, board, timeline }: ShownRun): number | undefined {
  return (live || lesson === 'challenge') && time >= board.time + 1
    ? Math.floor(time) - timeline.begin.time
    : undefined;
}

/** Reuses a producer of the story, so that no new one appears: one with a transaction open, else one with these acks. */
function chooseProducer({ producers }: Board, acks: string): string | null {
  const running = producers.filter(({ state }) => state === undefined);
  const open = running.find(({ transaction }) => acks === 'all' && transaction?.state === 'in-transaction');
  const plain = running.filter(({ transaction }) => transaction === undefined);
  return (open ?? plain.find((producer) => producer.acks === acks) ?? plain[0])?.node ?? null;
}
