// Keeps the branches: the run on screen, and the runs that the user can return to. Acting in the past forks a run, and
// both sides are kept. Switching between them keeps the time on screen, so that they can be compared. Old branches free
// their memory in the engine, and are replayed from their story and acts when needed. Undo makes a temporary branch, a
// prefix, by cutting a copy of the run short. `presenter` holds the run on screen and the page's state.

import type { ActView, Place } from '../../../types/view';
import type { PrecomputedAct } from '../../engine/reel';
import { isFreePlayText } from '../playback/free_play';
import type { BranchFields, SavedBranches } from '../saved/saved_work';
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
import { type AnyRun, isInEngine, ReelRun } from './reel_run';
import type { PlayedAct, Run } from './run';

/** How many runs, besides the one on screen, stay in the engine's memory. */
const MAX_RUNS_IN_MEMORY = 3;
const MAX_TITLE_LENGTH = 80;

/**
 * `at` is where the user left the branch, `seen` the furthest position shown, and `acts` what the user did after the
 * fork.
 */
type BranchRecord = BranchFields & { story: StoryMetadata | null; forkPoint: ForkPoint | null; run: AnyRun };

type BranchState = Pick<
  State,
  'branches' | 'currentBranch' | 'comparedBranch' | 'actToUndo' | 'branchToRedo' | 'freePlayBranch'
>;

/** What to show after switching to a branch. */
export interface Destination {
  place: Place;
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
    private readonly runFromSaved: typeof Run.fromSaved,
  ) {}

  /**
   * Puts a new run on screen, as a new branch. If a branch of the same story without user acts exists, that branch is
   * reused.
   */
  begin(run: AnyRun, story: StoryMetadata | null, options?: { keepsPrevious: boolean }): BranchState {
    this.leave(options);
    if (!options?.keepsPrevious) this.#givenActs = run.timeline.acts.filter(({ byHand }) => byHand);
    const isDuplicate = (branch: BranchRecord) =>
      isUnchangedStory(branch) && isSameStory(branch.story, story) && branch.run.story === run.story;
    const duplicate = lastUserAct(run.timeline) === undefined ? this.#all.find(isDuplicate) : undefined;
    duplicate?.run.free();
    this.#current = duplicate ?? this.#add(run, story, null);
    this.presenter.run = this.#current.run = run;
    this.presenter.furthestPosition = 0;
    this.presenter.visitedPlace = null;
    return this.listed();
  }

  /** Keeps the run on screen when the next one opens, which may take a download. */
  keepCurrent(): void {
    this.#kept = this.#current;
  }

  /**
   * Takes the run off the screen. It is kept if the user has changed it, if another forked from it, or with
   * `keepsPrevious`.
   */
  leave({ keepsPrevious } = { keepsPrevious: this.#kept === this.#current }): void {
    const previous = this.#current;
    this.#kept = null;
    this.#clearRedoStack();
    this.#savePlace();
    this.presenter.run = this.#current = null;
    if (previous === null) return;
    const isParent = this.#all.some(({ forkPoint }) => forkPoint?.from === previous.id);
    const hasUserChanges = !previous.isPrefix && !isUnchangedStory(previous);
    if (!hasUserChanges && !isParent && !keepsPrevious) this.#drop(previous);
    previous.isPrefix = false;
    this.#unloadOldRuns();
  }

  /**
   * Adds an act to the run at the position on screen, and keeps the run's old future as a branch. Returns the new end.
   */
  adoptAct(act: PlayedAct): Place {
    const { shownRun, furthestPosition } = this.presenter;
    const branch = this.#current;
    if (branch === null || shownRun === null) throw new Error('There is no run to act in.');
    const { position, time } = shownRun;
    const run = this.#inEngine(branch);
    const oldFuture = isWorthKeeping(run.timeline, position, furthestPosition) ? run.fork() : null;
    const end = run.adopt(act);
    this.#clearRedoStack();
    branch.isPrefix = false;
    if (oldFuture !== null) {
      // The old future keeps the branch's identity, and the changed run gets a new one.
      branch.run = oldFuture;
      this.#savePlace();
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
    return isSameStoryShown && target.at.time !== time ? time : 0;
  }

  /** The first act that `undo` removes. A playable embed's reader can't remove those of its author. */
  get actToUndo(): ActView | undefined {
    const run = this.#current?.run;
    const act = run?.actToUndo;
    if (run === undefined || act === undefined || !this.presenter.state.isSelfContained) return act;
    // Positions change when the run is played again with other settings, but the order of the acts stays.
    const given = this.#givenActs[run.timeline.acts.filter(({ byHand }) => byHand).indexOf(act)];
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
   * Switches to a branch. One of the same story is shown at the time on screen; one of another story, where it was
   * left.
   */
  goTo(id: number): Destination | null {
    const target = this.#find(id);
    const previous = this.#current;
    const { shownRun } = this.presenter;
    if (target === undefined || target === previous) return null;
    this.leave();
    const run = this.#inEngine(target);
    const isComparable = previous !== null && shownRun !== null && run.failedLine === null;
    const keepsTime = isComparable && isSameStory(previous.story, target.story);
    return this.#makeCurrent(target, keepsTime ? matchingPlace(run, target, previous, shownRun) : target.at);
  }

  /** Goes to just before the last action. The run with that action is kept as a branch. */
  undo(): Destination | null {
    const branch = this.#current;
    const act = this.actToUndo;
    if (branch === null || act === undefined) return null;
    const place = { position: act.position - 1, time: act.time };
    const parent = this.#find(this.undoTarget);
    this.#savePlace();
    this.#redoStack.push(branch.id);
    if (parent !== undefined) return this.#makeCurrent(parent, place);
    const fork = this.#inEngine(branch).fork();
    const prefix = this.#add(fork, branch.story, branch.forkPoint);
    fork.undoTo(place.position);
    prefix.isPrefix = true;
    return this.#makeCurrent(prefix, place);
  }

  redo(): Destination | null {
    const target = this.#find(this.#redoStack.pop());
    const act = target && lastUserAct(target.run.timeline);
    if (target === undefined || act === undefined) return null;
    this.#savePlace();
    if (this.#current?.isPrefix) this.#drop(this.#current);
    return this.#makeCurrent(target, act);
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
    if (this.#current === null) return null;
    this.#savePlace();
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

  /** Replaces all branches. `currentRun` is computed already; the others are computed when they are visited. */
  restore({ heads, texts, all, current, undone }: SavedBranches, currentRun: Run): Destination {
    this.free();
    const { engine } = currentRun;
    // The page may be in another language now, so shipped stories get their titles anew.
    const listingOf = (story: StoryMetadata) => engine.stories().find(({ name }) => name === story.name);
    const stories = heads.map((head) => head && { ...head, ...listingOf(head) });
    this.#all = all.map(({ head, text, byHand, played, parted: forkPoint, ...fields }) => ({
      ...fields,
      forkPoint,
      story: stories[head] ?? null,
      run: fields.id === current ? currentRun : this.runFromSaved(engine, texts[text] ?? '', { byHand, played }),
    }));
    this.#lastId = Math.max(...all.map(({ id }) => id));
    this.#redoStack = undone;
    this.#unvisited = new Set(all.map(({ id }) => id));
    const branch = this.#find(current) as BranchRecord;
    return this.#makeCurrent(branch, branch.at);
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
    const branches = listed.map(({ id, story, title, forkPoint, acts: [firstAct = null, ...laterActs] }) => {
      return { id, story, title, forkPoint, firstAct, laterActCount: laterActs.length };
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
    const at = run.timeline.begin;
    const branch = { id: ++this.#lastId, story, title: null, forkPoint, run, acts, at, seen: 0, isPrefix: false };
    this.#all.push(branch);
    return branch;
  }

  #markAsLastShown(branch: BranchRecord): void {
    this.#all = [...this.#all.filter((other) => other !== branch), branch];
  }

  #makeCurrent(branch: BranchRecord, requested: Place): Destination {
    const isFirstVisit = this.#unvisited.delete(branch.id);
    const run = this.#inEngine(branch);
    const place = isFirstVisit ? run.placeOfStored(requested) : requested;
    if (isFirstVisit) branch.seen = Math.min(branch.seen, run.timeline.end.position);
    this.#current = branch;
    this.#markAsLastShown(branch);
    this.presenter.run = run;
    this.presenter.furthestPosition = Math.max(branch.seen, place.position);
    this.presenter.visitedPlace = place;
    this.#unloadOldRuns();
    this.presenter.set(this.listed());
    return { place, story: branch.story };
  }

  /** Records in the current branch where the user is, and which acts it has. */
  #savePlace(): void {
    const branch = this.#current;
    const { shownRun, furthestPosition } = this.presenter;
    if (branch === null || shownRun === null) return;
    branch.at = { position: shownRun.position, time: shownRun.time };
    branch.seen = furthestPosition;
    branch.acts = userActsAfter(branch.run.timeline, branch.forkPoint?.position);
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

/**
 * The place in `target`, whose run is `run`, that matches one in `source`: where `target` was left, if that has
 * the same time; before their fork, the same position; otherwise the last position at that time.
 */
function matchingPlace(run: Run, target: BranchRecord, source: BranchRecord, { position, time }: Place): Place {
  if (target.at.time === time) return target.at;
  const isBeforeFork = (child: BranchRecord, parent: BranchRecord) =>
    child.forkPoint?.from === parent.id && position <= child.forkPoint.position;
  run.extendToTime(time);
  if (isBeforeFork(target, source) || isBeforeFork(source, target)) return { position, time };
  return { position: run.positionAtTime(time), time };
}
