// Keeps the branches: the run on screen, and the runs that the user can return to. Acting in the past forks a run, and
// both sides are kept. Switching between them keeps the time on screen, so that they can be compared. Old branches free
// their memory in the engine, and are replayed from their story and acts when needed. Undo makes a temporary branch, a
// prefix, by cutting a copy of the run short. `presenter` holds the run on screen and the page's state.

import type { ActView, Place } from '../../../types/view';
import type { PrecomputedAct } from '../../engine/reel';
import { isFreePlayText } from '../playback/free_play';
import type { Player } from '../playback/player';
import type { BranchFields, SavedBranches } from '../saved/saved_work';
import { inspectedEntity } from '../store/dock';
import type { Presenter } from '../store/presenter';
import type { State } from '../store/state';
import {
  type ForkPoint,
  firstUserActAfter,
  isSameStory,
  isWorthKeeping,
  lastUserAct,
  type StoryMetadata,
  userActsAfter,
} from './branch';
import { type LeftRun, viewOf } from './left_run';
import { type AnyRun, isInEngine, ReelRun } from './reel_run';
import type { PlayedAct, Run } from './run';

/** How many runs, besides the one on screen, stay in the engine's memory. */
const MAX_RUNS_IN_MEMORY = 3;
const MAX_TITLE_LENGTH = 80;

export type BranchRecord = BranchFields & { story: StoryMetadata | null; forkPoint: ForkPoint | null; run: AnyRun };

type BranchState = Pick<
  State,
  'branches' | 'currentBranch' | 'comparedBranch' | 'actToUndo' | 'branchToRedo' | 'freePlayBranch'
>;

/** What to show after switching to a branch. */
export interface Destination extends LeftRun {
  story: StoryMetadata | null;
}

export class Branches {
  /** Includes the run on screen. The most recently shown comes last. */
  #all: BranchRecord[] = [];
  #current: BranchRecord | null = null;
  #lastId = 0;
  /** The ids of the branches whose last action was undone. */
  #redoStack: number[] = [];
  /** The ids of the restored branches that have not been shown yet. Their positions may be those of another version. */
  #unvisited = new Set<number>();
  /** The user's acts that came with the run, as from a link. In a playable embed they are its author's. */
  #givenActs: readonly ActView[] = [];
  /** The branch that stays when it is next left, even if the user hasn't changed it. */
  #kept: BranchRecord | null = null;

  constructor(
    private readonly presenter: Presenter,
    private readonly player: Player,
    private readonly runFromSaved: typeof Run.fromSaved,
  ) {}

  /**
   * Puts a new run on screen, as a new branch. If a branch of the same story without user acts exists, that branch is
   * reused.
   */
  begin(run: AnyRun, story: StoryMetadata | null, options?: { keepsPrevious: boolean }): BranchState {
    this.leave(options);
    if (!options?.keepsPrevious) this.#givenActs = run.timeline.acts.filter(({ isUserAction }) => isUserAction);
    const isDuplicate = (branch: BranchRecord) =>
      isUnchangedStory(branch) && isSameStory(branch.story, story) && branch.run.story === run.story;
    const duplicate = lastUserAct(run.timeline) === undefined ? this.#all.find(isDuplicate) : undefined;
    duplicate?.run.free();
    this.#current = duplicate ?? this.#add(run, story, null);
    this.presenter.run = this.#current.run = run;
    this.presenter.furthest = run.timeline.begin;
    this.presenter.visitedPlace = null;
    this.player.pausesAtSuggestion ||= !options?.keepsPrevious;
    return this.listed();
  }

  /** Keeps the run on screen when the next one opens, which may take a download. */
  keepCurrent(): void {
    this.#kept = this.#current;
  }

  /**
   * Stops the run and takes it off the screen. It is kept if the user has changed it, if another forked from it, or
   * with `keepsPrevious`.
   */
  leave({ keepsPrevious } = { keepsPrevious: this.#kept === this.#current }): void {
    const previous = this.#current;
    this.#kept = null;
    this.#clearRedoStack();
    this.#saveCurrent();
    this.player.halt();
    this.presenter.run = this.#current = null;
    if (previous === null) return;
    const isParent = this.#all.some(({ forkPoint }) => forkPoint?.from === previous.id);
    if (isUnchangedStory(previous) && !isParent && !keepsPrevious) this.#drop(previous);
    previous.isPrefix = false;
    this.#unloadOldRuns();
  }

  /**
   * Adds an act to the run, and keeps its old future as a branch. `left` is the run as it was when the user acted.
   * Returns the new end.
   */
  adoptAct(act: PlayedAct, left: LeftRun): Place {
    const branch = this.#current;
    if (branch === null) throw new Error('There is no run to act in.');
    const { position, time } = left.at;
    const run = this.#inEngine(branch);
    const oldFuture = isWorthKeeping(run.timeline, left.at, left.timeline.furthest) ? run.fork() : null;
    const end = run.adopt(act);
    this.#clearRedoStack();
    branch.isPrefix = false;
    if (oldFuture !== null) {
      // The old future keeps the branch's identity, and the changed run gets a new one.
      branch.run = oldFuture;
      this.#saveCurrent(left);
      this.#markAsLastShown(branch);
      this.#current = this.#add(run, branch.story, { position, time, from: branch.id });
      this.#unloadOldRuns();
    }
    this.presenter.visitedPlace = null;
    this.presenter.set(this.listed());
    return end;
  }

  /** Continues a run on a reel with an act that was recorded for it. */
  adoptPrecomputedAct(act: PrecomputedAct): void {
    const branch = this.#current;
    if (branch === null) return;
    this.presenter.run = branch.run = new ReelRun(act.reel(), branch.run.story);
    this.presenter.visitedPlace = null;
    this.presenter.set(this.listed());
  }

  /** The engine has taken over, so the run on screen leaves its reel. */
  moveToEngine(): Run | null {
    this.presenter.run = this.#current && this.#inEngine(this.#current);
    return this.presenter.liveRun;
  }

  runOffScreen(id: number | null): Run | undefined {
    const branch = id === this.#current?.id ? undefined : this.#find(id);
    return branch && this.#inEngine(branch);
  }

  /** The time up to which a branch must have been played before `goTo`. Zero if it will be shown where it was left. */
  timeNeededIn(id: number): number {
    const target = this.#find(id);
    const time = this.presenter.shownRun?.time ?? 0;
    const isSameStoryShown = target && this.#current && isSameStory(this.#current.story, target.story);
    return isSameStoryShown && target.left?.at.time !== time ? time : 0;
  }

  /** The first act that `undo` removes. A playable embed's reader can't remove those of its author. */
  get actToUndo(): ActView | undefined {
    const run = this.#current?.run;
    const act = run?.actToUndo;
    if (run === undefined || act === undefined || !this.presenter.state.isSelfContained) return act;
    // Positions change when the run is played again with other settings, but the order of the acts stays.
    const given = this.#givenActs[run.timeline.acts.filter(({ isUserAction }) => isUserAction).indexOf(act)];
    return given?.time === act.time && given.line === act.line ? undefined : act;
  }

  /**
   * The id of the parent branch, if the last action is the one that forked from it, so that `undo` returns there. Else
   * null.
   */
  get undoTarget(): number | null {
    if (this.#current?.forkPoint == null) return null;
    const { run, forkPoint } = this.#current;
    const firstAct = firstUserActAfter(run.timeline, forkPoint.position);
    return firstAct !== undefined && firstAct === run.actToUndo ? forkPoint.from : null;
  }

  /**
   * Switches to a branch, as it was left. One of the same story is there to be compared, and so is shown at the time on
   * screen.
   */
  goTo(id: number): Destination | null {
    const target = this.#find(id);
    const previous = this.#current;
    const { shownRun } = this.presenter;
    if (!target?.left || target === previous) return null;
    this.leave();
    const run = this.#inEngine(target);
    const isComparable = previous !== null && shownRun !== null && run.failedLine === null;
    const keepsTime = isComparable && isSameStory(previous.story, target.story);
    if (!keepsTime) return this.#makeCurrent(target, target.left);
    return this.#makeCurrent(target, pausedAt(matchingPlace(run, target, previous, shownRun), target.left, previous));
  }

  /**
   * Goes to just before the last action, or if that has forked the run, back to the parent as it was left. The run with
   * that action is kept as a branch.
   */
  undo(): Destination | null {
    const branch = this.#current;
    const act = this.actToUndo;
    const left = this.#saveCurrent();
    if (branch === null || act === undefined || left === null) return null;
    const parent = this.#find(this.undoTarget);
    this.player.halt();
    this.#redoStack.push(branch.id);
    if (parent?.left && branch.forkPoint) {
      const { position, time } = branch.forkPoint;
      // The user may have been back to the parent since.
      const isLeftThere = parent.left.at.time === time && parent.left.at.position === position;
      return this.#makeCurrent(parent, isLeftThere ? parent.left : pausedAt({ position, time }, parent.left, branch));
    }
    const place = { position: act.position - 1, time: act.time };
    const fork = this.#inEngine(branch).fork();
    const prefix = this.#add(fork, branch.story, branch.forkPoint);
    fork.undoTo(place.position);
    prefix.isPrefix = true;
    const timeline = { ...left.timeline, visited: place, furthest: place };
    return this.#makeCurrent(prefix, { ...left, at: place, movement: null, timeline });
  }

  redo(): Destination | null {
    const target = this.#find(this.#redoStack.pop());
    const act = target && lastUserAct(target.run.timeline);
    const previous = this.#current;
    if (!target?.left || act === undefined || previous === null) return null;
    this.#saveCurrent();
    this.player.halt();
    if (previous.isPrefix) this.#drop(previous);
    return this.#makeCurrent(target, pausedAt({ position: act.position, time: act.time }, target.left, previous));
  }

  rename(id: number, title: string): void {
    const branch = this.#find(id);
    if (branch !== undefined) branch.title = title.trim().slice(0, MAX_TITLE_LENGTH) || null;
    this.presenter.set(this.listed());
  }

  /**
   * All branches in their stored format. A branch's `head` (its story's metadata) and `text` are indexes into `heads`
   * and `texts`.
   */
  toSaved(): SavedBranches | null {
    if (this.#current === null || this.#saveCurrent() === null) return null;
    const heads = [...new Set(this.#all.map(({ story }) => story))];
    const texts = [...new Set(this.#all.map(({ run }) => run.story))];
    const all = this.#all.map(({ run, story, forkPoint, ...fields }) => ({
      ...fields,
      ...run.toSaved(),
      parted: forkPoint,
      head: heads.indexOf(story),
      text: texts.indexOf(run.story),
    }));
    // A shipped story's metadata is its whole entry in the list of stories. The preview picture in it need not be
    // stored.
    const withoutPicture = (story: StoryMetadata | null) =>
      story?.name ? { name: story.name, title: story.title, summary: story.summary } : story;
    return { heads: heads.map(withoutPicture), texts, all, current: this.#current.id, undone: this.#redoStack };
  }

  /** Replaces all branches with those of saved work. */
  restore(all: BranchRecord[], { current, undone }: SavedBranches): Destination {
    this.free();
    this.#all = all;
    this.#lastId = Math.max(...all.map(({ id }) => id));
    this.#redoStack = undone;
    this.#unvisited = new Set(all.map(({ id }) => id));
    const branch = this.#find(current) as BranchRecord;
    return this.#makeCurrent(branch, branch.left as LeftRun);
  }

  /** The engine panicked and lost all sessions. The caller rebuilds the session of the run on screen. */
  dropSessions(): void {
    for (const { run } of this.#offScreen) if (isInEngine(run)) run.dropSession();
  }

  free(): void {
    for (const { run } of this.#all.splice(0)) run.free();
    this.presenter.run = this.#current = null;
  }

  /** The branches as the page's state lists them. Prefixes are left out, unless on screen. */
  listed(): BranchState {
    const current = this.#current;
    if (current !== null) current.acts = userActsAfter(current.run.timeline, current.forkPoint?.position);
    const listed = this.#all.filter((branch) => branch === current || !branch.isPrefix);
    const branches = listed.map(({ id, story, title, forkPoint, run, acts: [firstAct = null, ...laterActs] }) => {
      return { id, story, text: run.story, title, forkPoint, firstAct, laterActCount: laterActs.length };
    });
    const lastOfSameStory = listed.findLast((b) => b !== current && isSameStory(b.story, current?.story ?? null));
    return {
      branches: branches.sort((a, b) => a.id - b.id),
      currentBranch: current?.id ?? null,
      comparedBranch: lastOfSameStory?.id ?? null,
      actToUndo: this.actToUndo ?? null,
      branchToRedo: this.#redoStack.at(-1) ?? null,
      freePlayBranch: listed.findLast((b) => b !== current && isFreePlayText(b.run.story))?.id ?? null,
    };
  }

  get #offScreen(): BranchRecord[] {
    return this.#all.filter((branch) => branch !== this.#current);
  }

  #find(id: number | null | undefined): BranchRecord | undefined {
    return this.#all.find((branch) => branch.id === id);
  }

  /** A branch's run. One that was left on a reel moves to the engine, which must have loaded. */
  #inEngine(branch: BranchRecord): Run {
    const { engine } = this.presenter.host;
    if (isInEngine(branch.run)) return branch.run;
    if (engine === null) throw new Error('A run cannot leave its reel before the engine has loaded.');
    branch.run = this.runFromSaved(engine, branch.run.story, branch.run.toSaved());
    return branch.run;
  }

  #add(run: AnyRun, story: StoryMetadata | null, forkPoint: ForkPoint | null): BranchRecord {
    const acts = userActsAfter(run.timeline, forkPoint?.position);
    const branch = { id: ++this.#lastId, story, title: null, forkPoint, run, acts, left: null, isPrefix: false };
    this.#all.push(branch);
    return branch;
  }

  #markAsLastShown(branch: BranchRecord): void {
    this.#all = [...this.#all.filter((other) => other !== branch), branch];
  }

  #makeCurrent(branch: BranchRecord, left: LeftRun): Destination {
    const run = this.#inEngine(branch);
    const placeOf = this.#unvisited.delete(branch.id) ? run.placeOfStored.bind(run) : (place: Place) => place;
    const { visited, partition, furthest } = left.timeline;
    const timeline = { visited: visited && placeOf(visited), partition, furthest: placeOf(furthest) };
    const movement = left.movement && { ...left.movement, until: left.movement.until && placeOf(left.movement.until) };
    const destination = { ...left, at: placeOf(left.at), timeline, movement, story: branch.story };
    this.#current = branch;
    this.#markAsLastShown(branch);
    this.presenter.run = run;
    this.#unloadOldRuns();
    this.presenter.set(this.listed());
    return destination;
  }

  /** The run on screen, if the user were to leave it now. */
  get asLeft(): LeftRun | null {
    const { state, shownRun, visitedPlace: visited, furthest } = this.presenter;
    if (shownRun === null) return null;
    const { position, time, plannedPartition: partition } = shownRun;
    return {
      at: { position, time },
      movement: this.player.movement,
      pausesAtSuggestion: this.player.pausesAtSuggestion,
      timeline: { visited: visited && { position: visited.position, time: visited.time }, partition, furthest },
      ...viewOf({ ...state, selected: inspectedEntity(state) }),
    };
  }

  /** Records in the current branch how it is left, and which acts it has. */
  #saveCurrent(left = this.asLeft): LeftRun | null {
    const branch = this.#current;
    if (branch === null || left === null) return null;
    branch.left = left;
    branch.acts = userActsAfter(branch.run.timeline, branch.forkPoint?.position);
    return left;
  }

  /** Also drops the prefixes that undo has made. The run with all the actions stays as a branch. */
  #clearRedoStack(): void {
    this.#redoStack = [];
    for (const branch of this.#offScreen) if (branch.isPrefix) this.#drop(branch);
  }

  #drop(branch: BranchRecord): void {
    branch.run.free();
    this.#all = this.#all.filter((other) => other !== branch);
  }

  #unloadOldRuns(): void {
    for (const { run } of this.#offScreen.slice(0, -MAX_RUNS_IN_MEMORY)) if (isInEngine(run)) run.unload();
  }
}

/** Whether the user has neither acted in the branch nor named it. */
function isUnchangedStory({ forkPoint, title, acts }: BranchRecord): boolean {
  return forkPoint === null && title === null && acts.length === 0;
}

/** A run with the timeline it was left with, but paused at another place, and in the previous layout. */
function pausedAt(at: Place, left: LeftRun, previous: BranchRecord): LeftRun {
  const { visited } = left.timeline;
  const timeline = { ...left.timeline, visited: visited && visited.time > at.time ? visited : at };
  return { ...left, at, movement: null, timeline, layout: (previous.left ?? left).layout };
}

/**
 * The place in `target`, whose run is `run`, that matches one in `source`: where `target` was left, if that has
 * the same time; before their fork, the same position; otherwise the last position at that time.
 */
function matchingPlace(run: Run, target: BranchRecord, source: BranchRecord, { position, time }: Place): Place {
  if (target.left?.at.time === time) return target.left.at;
  const isBeforeFork = (child: BranchRecord, parent: BranchRecord) =>
    child.forkPoint?.from === parent.id && position <= child.forkPoint.position;
  run.extendToTime(time);
  if (isBeforeFork(target, source) || isBeforeFork(source, target)) return { position, time };
  return { position: run.positionAtTime(time), time };
}
