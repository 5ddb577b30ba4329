// The page's state. Only the store writes it; every panel reads it.

import type {
  Answer,
  ExplainedLedger,
  ExplainedMetric,
  InspectorContent,
  LogLine,
  Narration,
  Printed,
  Suggestion,
} from '../engine/explain';
import type { Question } from '../engine/question';
import type {
  ActMark,
  Board,
  Caption,
  CommandListing,
  EventRule,
  Lanes,
  RuleListing,
  StoryError,
  StoryListing,
  TimedEvent,
} from '../engine/view';
import type { LazyPart, Problem } from '../text/problem';
import type { Branch, StoryHead } from './branch';
import type { OpenConsole } from './console';
import type { Entity } from './entity';
import type { MomentGroup } from './grouping';
import type { Draft, Editing, PastedContent, ScreenRect, Tab, WhatIfRequest } from './intent';
import type { LaneRows } from './lanes';
import type { OpenLedger } from './ledger';
import type { FormValues } from './menu';
import type { Pace } from './pacing';
import type { IdleStop } from './play_past_end';
import type { Direction } from './playback';
import type { PlaybackPlan } from './playback_plan';
import type { Target } from './target';

/** The run at the position on screen. Absent while loading and when the story is broken. */
export interface ShownRun extends PlaybackPlan {
  board: Board;
  position: number;
  /** µs, between the time of this position and that of the next. */
  time: number;
  /** Milliseconds along the playback schedule. */
  wallMs: number;
  /** The furthest wall time that has been shown. */
  furthestWallMs: number;
  /** The partitions that the time line shows, and their lanes (a lane is one partition's history). */
  laneRows: LaneRows;
  lanes: Lanes;
  caption: Pick<Caption, 'headline' | 'text' | 'subjects'> | null;
  /** Set after an act of the user. `caption` is then made from it. */
  narration: Narration | null;
  suggestion: Suggestion | null;
  /** The partitions that the caption or the user's last act is about. */
  focus: string[];
  recentEvents: TimedEvent[];
  /** This and the next four are empty while the side panel is closed. */
  log: LogLine[];
  question: Question | null;
  answer: Answer | null;
  /** The inspector's content for the selection; null until the engine has loaded. */
  inspectorContent: InspectorContent | null;
  /** The metrics of the selected broker or controller. */
  metrics: ExplainedMetric[];
  /** What the console prints; null while it is closed. */
  consoleOutput: Printed[] | null;
  /** Null while the ledger is closed. */
  ledger: ExplainedLedger | null;
  /** The partition that the produce form's key hashes to; null without a key. */
  keyPartition: number | null;
  /** What *Next* does. */
  nextAction: 'step' | 'story' | 'play-on';
}

/** A menu that is open. */
export interface OpenMenu {
  target: Target;
  at: ScreenRect | null;
  /** The entry whose form is shown. */
  formKey: string | null;
  error: StoryError | null;
}

/** The initial values are those before any story is open. A state is never changed: the presenter replaces it by a copy. */
export class State {
  stories: StoryListing[] = [];
  commands: CommandListing[] = [];
  /** The kinds of traffic that a network fault can be limited to. */
  trafficKinds: string[] = [];
  /** The rules that events follow, and those of them that can be switched off. */
  rules: { statement: EventRule[]; switches: RuleListing[] } = { statement: [], switches: [] };
  story: StoryHead | null = null;
  shown: ShownRun | null = null;
  problem: Problem | null = null;
  /** A link that reproduces the engine's panic. It is set shortly after the panic is reported. */
  panicLink: string | null = null;
  playing: Direction | null = null;
  pace: Pace = { kind: 'event', speed: 1 };
  /** What playback is skipping: a wait of `fold` µs, or a group of moments that are shown as one. */
  skipping: { waitMicros: number | null; group: MomentGroup | null } | null = null;
  /** Playing has stopped at the end of the run, because nothing happens for a while. */
  idleStop: IdleStop | null = null;
  /** The user has played or moved in this story. */
  hasInteracted = false;
  /** A story that is not shipped was opened at the end of its setup. */
  isOpenedAtSetup = false;
  /** The story on screen was opened by a link. */
  isFromLink = false;
  selected: Entity | null = null;
  /** Brokers and controllers selected together with it, to act on all. */
  alsoSelected: readonly Entity[] = [];
  /** The next process that is chosen on the stage is selected as well, instead of opening its menu. */
  isAddingToSelection = false;
  /** The user's question, which replaces the default one. */
  userQuestion: Question | null = null;
  openPartition: string | null = null;
  /** The first of the other partitions that is visible in the time line. */
  firstLane = 0;
  /** The details: lanes in the time bar, and the panels beside the picture. */
  lanesOpen = false;
  sideOpen = false;
  /** Whether the overview of all partitions is shown; null until the user chooses. */
  overview: boolean | null = null;
  /** The stage's layer of offsets, metadata and single messages. */
  internals = false;
  menu: OpenMenu | null = null;
  /** What was put into menus' forms; it stays when a menu closes. */
  formValues: FormValues = {};
  console: OpenConsole | null = null;
  /** The rule whose popover is open, and its anchor. */
  rule: { name: string; at: ScreenRect } | null = null;
  ledger: OpenLedger | null = null;
  /** The runs that one can go to, the one on screen among them. */
  branches: Branch[] = [];
  /** The branch on screen; `compared` is the one shown before it. */
  currentBranch: number | null = null;
  comparedBranch: number | null = null;
  /** The first line of the action that undo takes back. */
  actToUndo: ActMark | null = null;
  /** The branch that redo returns to. */
  branchToRedo: number | null = null;
  draft: Draft = { topic: '', key: '', value: '', partition: 'auto', acks: 'all', headers: '', count: '', rate: '' };
  draftError: StoryError | null = null;
  tab: Tab = 'happened';
  helpOpen = false;
  metricsOpen = false;
  lossSearch: { paste?: string } | null = null;
  /** The story finder is open. */
  finderOpen = false;
  /** The open page of the course: empty for its list, or the name of a level that is not a story. Null if closed. */
  coursePage: string | null = null;
  /** "Your cluster" is shown in the place of the stage. */
  clusterOpen = false;
  pasted: PastedContent | null = null;
  /** The run is compared with a changed one, in the place of the stage. */
  whatIf: WhatIfRequest | null = null;
  /** The dialog with links and exports is open. */
  shareOpen = false;
  /** The dialog that changes the run as a whole is open. */
  editing: Editing | null = null;
  idleMessages = false;
  /** How far each log is flushed is marked on the stage. */
  diskLayer = false;
  reducedMotion = false;
  /** An intent is waiting for a download. */
  isWaitingForDownload = false;
  /** How many of the waiting intents are acts. */
  actsWaiting = 0;
  /** A part of the page that the user waits for. */
  loadingPart: LazyPart | null = null;
  /** Percent computed of a long run that is being opened. */
  progressPercent: number | null = null;
  /** For the live region: changes on step, pause and stop only. */
  announcement = '';
}

export const initialState = new State();
