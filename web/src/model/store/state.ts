// The page's state. Only the store writes it, in answer to intents. Every panel reads it.

import type { Callout, HeadlineSubject, Narration, SubjectState, Suggestion } from '../../../types/explain';
import type {
  ActView,
  Board,
  Caption,
  CommandListing,
  EventRule,
  Lanes,
  MenuEntry,
  MenuView,
  MessageView,
  Question,
  RecentEvent,
  RuleListing,
  StoryError,
  StoryListing,
} from '../../../types/view';
import type { LazyPart, Problem } from '../../text/problem';
import { type CaptionText, englishWords, type Words } from '../../text/words';
import type { MomentGroup } from '../playback/grouping';
import type { Pace } from '../playback/pacing';
import type { IdleNotice } from '../playback/play_past_end';
import type { Direction } from '../playback/playback';
import type { PlaybackPlan } from '../playback/playback_plan';
import type { Branch, StoryMetadata } from '../run/branch';
import type { LaneRows } from '../run/lanes';
import type { Acks, Draft } from '../subjects/draft';
import type { Entity } from '../subjects/entity';
import type { FormValues } from '../subjects/form_values';
import type { MenuTarget } from '../subjects/target';
import type { Editing, FailedStory, MapRequest, MenuChoice, ScreenRect, Tab, WhatIfRequest } from './intent';
import type { OpenPage } from './page';

/** Only a generated caption has more than a headline, a text and subjects. */
export interface ShownCaption extends Pick<Caption, 'headline' | 'text' | 'subjects'> {
  id?: string;
  /** The text, split into the engine's sentences. */
  sentences?: string[];
  /** What stays of the text where room is short, if it tells of a loss, a rejection or an outage. */
  shortText?: string;
  /** Where the headline names its record. */
  chip?: { start: number; end: number; state: SubjectState } | undefined;
}

/** The run at the position on screen. Absent while loading and when the story is broken. */
export interface ShownRun extends PlaybackPlan {
  board: Board;
  position: number;
  /** Model time (µs), between the time of this position and that of the next. */
  time: number;
  /** The playback time (ms on screen since the start) of this position, and of the furthest one that has been shown. */
  wallMs: number;
  furthestWallMs: number;
  /** The partitions that the timeline shows, and their lanes (a lane is one partition's history). */
  laneRows: LaneRows;
  lanes: Lanes;
  /** A story's caption has an `id`, and is in English. Show it with `words.caption`. */
  caption: ShownCaption | null;
  /** The engine's account of what the user's act has led to, if any. `caption` is then made from it. */
  narration: Narration | null;
  /** What the narration's headline on screen is about. */
  subject: HeadlineSubject | null;
  /** The callout that belongs to the caption, and the same once it is on the stage. See playback/callout_time.ts. */
  readyCallout: Callout | null;
  callout: Callout | null;
  /** The act that free play offers to try next. */
  suggestion: Suggestion | null;
  /** There is no suggestion, because it would lead beyond the tour of a self-contained embed. */
  isTourOver: boolean;
  /** The partitions that the caption or the user's last act is about. */
  focus: string[];
  recentEvents: RecentEvent[];
  /** The messages that playback has just delivered, which tapes and tiles still have on their way. */
  arrivals: readonly MessageView[];
  /** Null while no menu is open. */
  menu: ShownMenu | null;
  /** What *Next* does: play to the next stop, open the next story, or play past the end. */
  nextAction: 'step' | 'story' | 'play-past-end';
}

/** The content of the open menu. `form` is the entry whose form is shown, and the story line of what it holds. */
export interface ShownMenu extends MenuView {
  form: { entry: MenuEntry; line: string } | null;
}

/** A menu that is open: `target` is what was clicked, and `at` the rectangle that the menu appears beside. */
export interface OpenMenu {
  target: MenuTarget;
  at: ScreenRect | null;
  /** The key of the entry whose form is shown. */
  formKey: string | null;
  error: StoryError | null;
}

/**
 * The initial values are those before any story is open. A state is never changed: the presenter replaces it by a copy.
 */
export class State {
  /** The element's language. It never changes. */
  words: Words = englishWords;
  stories: StoryListing[] = [];
  commands: CommandListing[] = [];
  /** The kinds of traffic that a network fault can be limited to. */
  trafficKinds: string[] = [];
  /**
   * Kafka's rules. `statement` has the text of each rule that an event can cite; `switches` lists the rules that can be
   * switched off.
   */
  rules: { statement: EventRule[]; switches: RuleListing[] } = { statement: [], switches: [] };
  story: StoryMetadata | null = null;
  shownRun: ShownRun | null = null;
  problem: Problem | null = null;
  /** A link that reproduces the engine's panic. It is set shortly after the panic is reported. */
  linkToReproducePanic: string | null = null;
  playing: Direction | null = null;
  /** The time at which playback forwards last began or changed its pace. Whatever had happened by then is at rest. */
  playedFrom: number | null = null;
  pace: Pace = { kind: 'event', speed: 1 };
  /** Tells the user what playback is skipping: a long wait, or a group of moments that are shown as one. */
  skipNotice: { waitMicros: number | null; group: MomentGroup | null } | null = null;
  /** Tells the user that playback has reached the end of the run, and that nothing happens for a while. */
  idleNotice: IdleNotice | null = null;
  /** The user has played or moved in this story. */
  hasInteracted = false;
  /** A story that is not shipped was opened at the end of its setup. */
  isOpenedAtSetup = false;
  isFromLink = false;
  /**
   * An embed with `controls="play"`: a story opens at its end and with the stage's buttons, and nothing leads to
   * another story, cluster or page.
   */
  isSelfContained = false;
  /** An embed with the attribute `quiet` suggests nothing, and has no lessons. */
  isQuiet = false;
  /** The reader has asked for the stage's buttons, which a story hides until then or until the first act. */
  hasTakenOver = false;
  /**
   * In a playable embed with a story: the acks in use when the reader took over. They choose the producer that sends
   * for the reader from then on. Null elsewhere, and in a lesson.
   */
  acksAtTakeOver: Acks | null = null;
  selected: Entity | null = null;
  /** Brokers and controllers selected in addition to `selected`, so that one act applies to all. */
  alsoSelected: readonly Entity[] = [];
  /** The next process that is chosen on the stage is selected as well, instead of opening its menu. */
  isAddingToSelection = false;
  /** The user's question, which replaces the default one. */
  userQuestion: Question | null = null;
  /** While its answer is shown in a popover, the place of the link that asked it. */
  answerAt: ScreenRect | null = null;
  /** The partition that the user chose to look at. */
  openPartition: string | null = null;
  /** How far the timeline's list of partitions is scrolled, in rows. */
  firstLane = 0;
  /** Whether the time bar is expanded to show its lanes, and whether the Inspect dock is open. */
  lanesOpen = false;
  sideOpen = false;
  /** Whether the overview of all partitions is shown; null until the user chooses. */
  overview: boolean | null = null;
  /** Whether the stage shows its layer of offsets, metadata and single messages. */
  internals = false;
  /** The user wants that layer also while its tab is closed. */
  keepsInternals = false;
  menu: OpenMenu | null = null;
  /** What was put into menus' forms; it stays when a menu closes. */
  formValues: FormValues = {};
  /** The rule whose popover is open, and its anchor. */
  rule: { name: string; at: ScreenRect } | null = null;
  /** The versions of the run that the user can return to, including the one on screen. */
  branches: Branch[] = [];
  /** The ids of the branch on screen, and of the one of the same story that was shown before it. */
  currentBranch: number | null = null;
  comparedBranch: number | null = null;
  /** The first act that undo removes. One click may have run several acts, which are undone together. */
  actToUndo: ActView | null = null;
  branchToRedo: number | null = null;
  /** The branch of free play that was left last, to which a story leads back. */
  freePlayBranch: number | null = null;
  /** The record in the produce form. */
  draft: Draft = { topic: '', key: '', value: '', partition: 'auto', acks: 'all', headers: '', count: '', rate: '' };
  /** The headline that was on screen when the user chose another acks. Until it changes, the caption explains that. */
  acksChosenAt: string | null = null;
  draftError: StoryError | null = null;
  tab: Tab = 'happened';
  /** The menu entry that has opened the tab, if one has. */
  tabChoice: MenuChoice | null = null;
  helpOpen = false;
  failedStory: FailedStory | null = null;
  finderOpen = false;
  /** Null while the map of lessons and stories is closed. */
  map: MapRequest | null = null;
  /** The numbers of the tour's lessons that the visitor has seen in this tab. */
  seenLessons: readonly number[] = [];
  /** The page that is shown in the place of the stage. */
  page: OpenPage | null = null;
  /** Set while the run is compared with a changed one, in the place of the stage. */
  whatIf: WhatIfRequest | null = null;
  shareOpen = false;
  /** What the feature that has opened *Share* has to say about what is shared. */
  shareNote = '';
  /** The open dialog for editing the settings or the rules. Null if it is closed. */
  editing: Editing | null = null;
  /** Whether the stage draws heartbeats and empty fetches, and whether it marks how far each log is flushed. */
  idleMessages = false;
  diskLayer = false;
  reducedMotion = false;
  /** An intent is waiting for a download. */
  isWaitingForDownload = false;
  /** How many of the intents that wait for the engine are acts. */
  queuedActCount = 0;
  /** The cluster of free play and the state of *Keep sending* that those acts choose, if they do. */
  queuedCluster: number | null = null;
  queuedSending: boolean | null = null;
  /** The part of the page that is being downloaded while the user waits. */
  loadingPart: LazyPart | null = null;
  /** The progress of a long computation; null if there is none. */
  progressPercent: number | null = null;
  /** The text for screen readers. It changes on a step, a pause and a stop, and with the narration. */
  announcement = '';
  /** The caption that was on screen then. */
  announcedCaption: CaptionText | null = null;
}

export const initialState = new State();

/**
 * Whether a story was opened between two states, be it the same one again. An act or a change of branch does not count.
 */
export const hasOpenedStory = (before: State, after: State): boolean =>
  after.currentBranch !== before.currentBranch && !after.hasInteracted;
