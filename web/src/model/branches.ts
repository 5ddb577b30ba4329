// Keeps the branches: the run on screen and those left behind. Acting in the past forks a run, and both sides are kept.
// Switching keeps the time, so that branches can be compared. Old branches free their memory in the engine and are replayed
// from their story and actions when needed. A prefix (`isPrefix`) is a temporary branch that undo makes by cutting a run short.

import type { EngineHost } from '../engine/engine';
import type { Mark } from '../engine/view';
import type { StoryHead } from './branch';
import { userActsAfter, type Branch, type ForkPoint, isSameStory, isWorthKeeping, lastUserAct } from './branch';
import type { Presenter } from './presenter';
import { Run } from './run';
import type { BranchFields, SavedBranches } from './saved_work';
import type { State } from './state';

/** How many runs, besides the one on screen, stay in the engine's memory. */
const MAX_RUNS_IN_MEMORY = 3;

type BranchRecord = BranchFields & { story: StoryHead | null; run: Run };

type BranchState = Pick<State, 'branches' | 'currentBranch' | 'comparedBranch' | 'actToUndo' | 'branchToRedo'>;

/** Where to show a run after switching to it. */
export interface Arrival {
  place: Mark;
  story: StoryHead | null;
}

export class Branches {
  readonly #presenter: Presenter;
  /** Includes the run on screen. The most recently shown comes last. */
  #all: BranchRecord[] = [];
  #current: BranchRecord | null = null;
  #lastId = 0;
  /** The redo stack: ids of the runs whose last action was undone. */
  #undone: number[] = [];
  /** A run belongs to the engine it was started in, so each engine is watched for restarts. */
  readonly #unsubscribeByHost = new Map<EngineHost, () => void>();

  constructor(presenter: Presenter) {
    this.#presenter = presenter;
  }

  /** Puts a new run on screen. The previous one is kept if the user acted in it, or if `keepsBefore` is set. */
  begin(run: Run, story: StoryHead | null, keepsBefore = false): BranchState {
    this.leave(keepsBefore);
    const isTheSame = (one: BranchRecord) =>
      isUntouched(one) && isSameStory(one.story, story) && one.run.story === run.story;
    const before = userActsAfter(run.timeline).length === 0 ? this.#all.find(isTheSame) : undefined;
    if (before === undefined) this.#current = this.#add(run, story, null);
    else {
      before.run.free();
      before.run = run;
      this.#current = before;
    }
    this.#presenter.run = run;
    this.#presenter.furthestPosition = 0;
    this.#presenter.visited = null;
    return this.listed();
  }

  /** Takes the run off the screen. */
  leave(isKept = false): void {
    const onScreen = this.#current;
    this.#forgetUndone();
    this.#savePlace();
    this.#current = null;
    this.#presenter.run = null;
    if (onScreen === null) return;
    const isParent = this.#all.some(({ forkPoint: parted }) => parted?.from === onScreen.id);
    if ((onScreen.isPrefix || isUntouched(onScreen)) && !isParent && !isKept) this.#drop(onScreen);
    onScreen.isPrefix = false;
    this.#unloadOldRuns();
  }

  /** Changes the run at the current position, and keeps its old future as a branch. If `change` throws, nothing changes. */
  forkAndChange<T>(change: (run: Run) => T): T {
    const { run, furthestPosition, state } = this.#presenter;
    const onScreen = this.#current;
    if (run === null || onScreen === null || state.shown === null) throw new Error('There is no run to act in.');
    const { position, time } = state.shown;
    const oldFuture = isWorthKeeping(run.timeline, position, furthestPosition) ? run.fork() : null;
    let result: T;
    try {
      result = change(run);
    } catch (error) {
      oldFuture?.free();
      throw error;
    }
    this.#forgetUndone();
    onScreen.isPrefix = false;
    if (oldFuture !== null) {
      // The old future keeps the branch's identity, and the changed run gets a new one.
      onScreen.run = oldFuture;
      this.#savePlace();
      this.#all = [...this.#all.filter((one) => one !== onScreen), onScreen];
      this.#current = this.#add(run, onScreen.story, { position, time, from: onScreen.id });
      this.#unloadOldRuns();
    }
    this.#presenter.visited = null;
    this.#presenter.set(this.listed());
    return result;
  }

  /** The run that `goTo` would show, and the time up to which it must have been played for that. */
  destination(id: number | null): { run: Run; time: number } | null {
    const to = this.#all.find((one) => one.id === id);
    if (to === undefined || to === this.#current) return null;
    const time = this.#presenter.state.shown?.time ?? 0;
    const keepsTime = this.#current !== null && isSameStory(this.#current.story, to.story) && to.at.time !== time;
    return { run: to.run, time: keepsTime ? time : 0 };
  }

  /** The branch that `undo` returns to, if the last action is the one that forked from it. */
  get undoesTo(): number | null {
    if (this.#current?.forkPoint == null) return null;
    const { run, forkPoint: parted } = this.#current;
    const [first] = userActsAfter(run.timeline, parted.position);
    return first !== undefined && first === run.lastAction ? parted.from : null;
  }

  /** Switches to a branch: at the same time, or for another story where it was left. */
  goTo(id: number): Arrival | null {
    const to = this.#all.find((one) => one.id === id);
    const onScreen = this.#current;
    if (to === undefined || to === onScreen) return null;
    const { shown } = this.#presenter.state;
    const isSame = onScreen !== null && isSameStory(onScreen.story, to.story);
    this.leave();
    return this.#makeCurrent(to, isSame && shown !== null ? placeIn(to, onScreen, shown) : to.at);
  }

  /** Goes to just before the last action. The run with that action is kept as a branch. */
  undo(): Arrival | null {
    const onScreen = this.#current;
    const act = onScreen?.run.lastAction;
    if (onScreen === null || act === undefined) return null;
    const { forkPoint: parted } = onScreen;
    const place = { position: act.position - 1, time: act.time };
    const { undoesTo } = this;
    const parent = this.#all.find(({ id }) => id === undoesTo);
    this.#savePlace();
    this.#undone.push(onScreen.id);
    if (parent !== undefined) return this.#makeCurrent(parent, place);
    const before = this.#add(onScreen.run.fork(), onScreen.story, parted);
    before.run.undoTo(place.position);
    before.isPrefix = true;
    return this.#makeCurrent(before, place);
  }

  /** Returns to the action that was undone last. */
  redo(): Arrival | null {
    const id = this.#undone.pop();
    const undoneBranch = this.#all.find((one) => one.id === id);
    const act = undoneBranch === undefined ? undefined : lastUserAct(undoneBranch.run.timeline);
    if (undoneBranch === undefined || act === undefined) return null;
    this.#savePlace();
    const leftBranch = this.#current;
    const arrival = this.#makeCurrent(undoneBranch, act);
    if (leftBranch?.isPrefix) this.#drop(leftBranch);
    this.#presenter.set(this.listed());
    return arrival;
  }

  rename(id: number, title: string): void {
    const named = this.#all.find((one) => one.id === id);
    if (named === undefined) return;
    const trimmed = title.trim().slice(0, 80);
    named.title = trimmed === '' ? null : trimmed;
    this.#presenter.set(this.listed());
  }

  /** Null while no run is on screen. */
  saved(): SavedBranches | null {
    if (this.#current === null) return null;
    this.#savePlace();
    const heads = [...new Set(this.#all.map(({ story }) => story))];
    const texts = [...new Set(this.#all.map(({ run }) => run.story))];
    return {
      // The head of a shipped story is its whole card, with a picture.
      heads: heads.map((head) => (head?.name ? { name: head.name, title: head.title, summary: head.summary } : head)),
      texts,
      all: this.#all.map(({ run, story, ...rest }) => ({
        ...rest,
        ...run.saved(),
        head: heads.indexOf(story),
        text: texts.indexOf(run.story),
      })),
      current: this.#current.id,
      undone: this.#undone,
    };
  }

  /** Replaces all branches. `shown` is the current one, computed; the others are computed when they are visited. */
  restore({ heads, texts, all, current, undone }: SavedBranches, shown: Run): Arrival {
    this.free();
    this.#watchEngineRestarts();
    const { engine } = this.#presenter.host;
    // The page may be in another language now.
    for (const head of heads)
      if (head?.name)
        Object.assign(
          head,
          engine.stories().find(({ name }) => name === head.name),
        );
    this.#all = all.map(({ head, text, byHand, played, ...rest }) => ({
      ...rest,
      story: heads[head] ?? null,
      run: rest.id === current ? shown : Run.unloaded(engine, texts[text] ?? '', { byHand, played }),
    }));
    this.#lastId = Math.max(...all.map(({ id }) => id));
    this.#undone = undone;
    const onScreen = this.#all.find(({ id }) => id === current) as BranchRecord;
    return this.#makeCurrent(onScreen, onScreen.at);
  }

  /** The engine panicked and lost all sessions. The store rebuilds the one on screen. */
  #dropSessions(): void {
    for (const one of this.#all) if (one !== this.#current) one.run.dropSession();
  }

  free(): void {
    for (const stop of this.#unsubscribeByHost.values()) stop();
    this.#unsubscribeByHost.clear();
    for (const { run } of this.#all) run.free();
    this.#all = [];
    this.#current = null;
    this.#presenter.run = null;
  }

  /** The branches as the page's state lists them. Prefixes made by undo are left out, unless on screen. */
  listed(): BranchState {
    const onScreen = this.#current;
    if (onScreen !== null) onScreen.acts = userActsAfter(onScreen.run.timeline, onScreen.forkPoint?.position);
    const shown = this.#all.filter((one) => one === onScreen || !one.isPrefix);
    const branches = shown.map(({ id, story, title, forkPoint: parted, acts: [act = null, ...more] }): Branch => {
      return { id, story, title, forkPoint: parted, firstAct: act, laterActCount: more.length };
    });
    branches.sort((a, b) => a.id - b.id);
    const compared = shown.findLast((one) => one !== onScreen && isSameStory(one.story, onScreen?.story ?? null));
    const actToUndo = onScreen?.run.lastAction ?? null;
    const undone = this.#undone.at(-1) ?? null;
    return { branches, currentBranch: onScreen?.id ?? null, comparedBranch: compared?.id ?? null, actToUndo, branchToRedo: undone };
  }

  #watchEngineRestarts(): void {
    const { host } = this.#presenter;
    if (!this.#unsubscribeByHost.has(host))
      this.#unsubscribeByHost.set(
        host,
        host.onRestart(() => this.#dropSessions()),
      );
  }

  #add(run: Run, story: StoryHead | null, parted: ForkPoint | null): BranchRecord {
    this.#watchEngineRestarts();
    this.#lastId += 1;
    const acts = userActsAfter(run.timeline, parted?.position);
    const at = run.timeline.begin;
    const kept = { id: this.#lastId, story, title: null, forkPoint: parted, run, acts, at, seen: 0, isPrefix: false };
    this.#all.push(kept);
    return kept;
  }

  #makeCurrent(to: BranchRecord, place: Mark): Arrival {
    this.#current = to;
    this.#all = [...this.#all.filter((one) => one !== to), to];
    this.#presenter.run = to.run;
    this.#presenter.furthestPosition = Math.max(to.seen, place.position);
    this.#presenter.visited = place;
    this.#unloadOldRuns();
    this.#presenter.set(this.listed());
    return { place, story: to.story };
  }

  #savePlace(): void {
    const onScreen = this.#current;
    const { shown } = this.#presenter.state;
    if (onScreen === null || shown === null) return;
    onScreen.at = { position: shown.position, time: shown.time };
    onScreen.seen = this.#presenter.furthestPosition;
    onScreen.acts = userActsAfter(onScreen.run.timeline, onScreen.forkPoint?.position);
  }

  /** Clears the redo stack. The run with all the actions stays as a branch. */
  #forgetUndone(): void {
    this.#undone = [];
    for (const one of this.#all.filter(({ isPrefix }) => isPrefix)) if (one !== this.#current) this.#drop(one);
  }

  #drop(one: BranchRecord): void {
    one.run.free();
    this.#all = this.#all.filter((other) => other !== one);
  }

  #unloadOldRuns(): void {
    const others = this.#all.filter((one) => one !== this.#current);
    for (const { run } of others.slice(0, Math.max(0, others.length - MAX_RUNS_IN_MEMORY))) run.unload();
  }
}

/** Whether this is the unchanged story. */
function isUntouched({ forkPoint: parted, title, acts }: BranchRecord): boolean {
  return parted === null && title === null && acts.length === 0;
}

/**
 * The matching place in another branch: where it was left, if that has the same time; before the fork, the same position;
 * otherwise the last position at that time.
 */
function placeIn(to: BranchRecord, onScreen: BranchRecord, { position, time }: Mark): Mark {
  if (to.at.time === time) return to.at;
  const isBefore = (one: BranchRecord, other: BranchRecord) =>
    one.forkPoint?.from === other.id && position <= one.forkPoint.position;
  to.run.extendToTime(time);
  if (isBefore(to, onScreen) || isBefore(onScreen, to)) return { position, time };
  return { position: to.run.positionAtTime(time), time };
}
