// The page's state. Only the store writes it; every panel reads it.

import type { Question } from '../engine/engine';
import type {
  Answer,
  ExplainedLedger,
  ExplainedMetric,
  Inspected,
  LogLine,
  Narration,
  Printed,
  Suggestion,
} from '../engine/explain';
import type {
  ActMark,
  Board,
  Caption,
  CommandListing,
  ConfigView,
  EventRule,
  Happened,
  Lanes,
  RuleListing,
  StoryError,
  StoryListing,
} from '../engine/view';
import type { Part, Trouble } from '../text/trouble';
import type { Stopped } from './beyond';
import type { Branch } from './branch';
import type { OpenConsole } from './console';
import type { Group } from './grouping';
import type { Brought, Draft, Place, Tab, WhatIfRequest } from './intent';
import type { Rows } from './lanes';
import type { OpenLedger } from './ledger';
import type { Entered } from './menu';
import type { Pace } from './pacing';
import type { Direction } from './playback';
import type { PlaybackPlan } from './playback_plan';
import type { Target } from './target';
import type { Thing } from './thing';

export interface StoryHead {
  /** None for a story written into the page. */
  name: string | null;
  title: string;
  summary: string;
  /** The name of the course's level that it is. */
  level?: string;
  /** The run plays a challenge's solution, so reaching the goal in it does not count. */
  showsSolution?: boolean;
}

/** The run at the position on screen. Absent while loading and when the story is broken. */
export interface Shown extends PlaybackPlan {
  board: Board;
  position: number;
  /** µs, between the time of this position and that of the next. */
  time: number;
  /** Milliseconds along the course. */
  wall: number;
  /** The furthest that was ever shown, along the course. */
  reached: number;
  /** The partitions that the time line shows, and how they fared. */
  rows: Rows;
  lanes: Lanes;
  caption: Pick<Caption, 'headline' | 'text' | 'subjects'> | null;
  /** After a person's own act; its caption is the one shown. */
  narration: Narration | null;
  suggestion: Suggestion | null;
  focus: string[];
  happened: Happened[];
  /** This and the next four are empty while the side panel is closed. */
  log: LogLine[];
  question: Question | null;
  answer: Answer | null;
  /** Of the selection; null until the engine has loaded. */
  inspected: Inspected | null;
  /** Of the selected broker or controller. */
  metrics: ExplainedMetric[];
  /** What the console prints; none while it is closed. */
  printed: Printed[] | null;
  /** None while it is closed. */
  ledger: ExplainedLedger | null;
  /** The partition that the key of the draft leads to; none without a key. */
  aim: number | null;
  next: 'step' | 'story' | 'play-on';
}

/** A menu that is open. */
export interface OpenMenu {
  target: Target;
  at: Place | null;
  /** The entry whose form is shown. */
  offer: string | null;
  error: StoryError | null;
}

/** The tab of the edit dialog, and whose settings it shows. */
export interface Editing {
  tab: 'settings' | 'rules' | 'story';
  of: ConfigOf | null;
}

/** The owner of settings: `b1`, `orders.placed`, `order-service`. An empty topic name means the cluster's default. */
export type ConfigOf = Pick<ConfigView, 'scope' | 'of'>;

export interface State {
  stories: StoryListing[];
  commands: CommandListing[];
  /** The kinds of traffic that a network fault can be limited to. */
  purposes: string[];
  /** The rules that events follow, and those of them that can be switched off. */
  rules: { statement: EventRule[]; switches: RuleListing[] };
  story: StoryHead | null;
  shown: Shown | null;
  trouble: Trouble | null;
  /** A link that reproduces the engine's panic. It is set shortly after the panic is reported. */
  faultLink: string | null;
  playing: Direction | null;
  pace: Pace;
  /** A wait that is being passed over, in µs; or moments that are shown as one. */
  passing: { fold: number | null; crowd: Group | null } | null;
  /** Playing has stopped at the end of the run, because nothing happens for a while. */
  stopped: Stopped | null;
  touched: boolean;
  /** A story of somebody's own was opened where its set-up ends. */
  openedAtSetUp: boolean;
  /** The story on screen was opened by a link. */
  fromLink: boolean;
  selected: Thing | null;
  /** Brokers and controllers selected together with it, to act on all. */
  also: readonly Thing[];
  /** The next process that is chosen on the stage is selected as well, instead of opening its menu. */
  adding: boolean;
  /** The user's question, which replaces the default one. */
  asked: Question | null;
  openPartition: string | null;
  /** The first of the other partitions that is in sight in the time line. */
  firstLane: number;
  /** The details: lanes in the time bar, and the panels beside the picture. */
  lanesOpen: boolean;
  sideOpen: boolean;
  /** Whether the overview of all partitions is shown; null until the person chooses. */
  overview: boolean | null;
  /** The stage's layer of offsets, metadata and single messages. */
  internals: boolean;
  menu: OpenMenu | null;
  /** What was put into menus' forms; it stays when a menu closes. */
  entered: Entered;
  console: OpenConsole | null;
  /** The rule whose popover is open, and its anchor. */
  rule: { name: string; at: Place } | null;
  ledger: OpenLedger | null;
  /** The runs that one can go to, the one on screen among them. */
  branches: Branch[];
  /** The branch on screen; `compared` is the one shown before it. */
  branch: number | null;
  compared: number | null;
  /** The first line of the action that undo takes back. */
  undoes: ActMark | null;
  /** The branch that redo returns to. */
  undone: number | null;
  draft: Draft;
  draftError: StoryError | null;
  tab: Tab;
  helpOpen: boolean;
  metricsOpen: boolean;
  findingLoss: { paste?: string } | null;
  /** The story finder is open. */
  finding: boolean;
  /** The course is open: empty for its list, or the name of a level that is no story. */
  learn: string | null;
  /** "Your cluster" is shown in the place of the stage. */
  clusterOpen: boolean;
  brought: Brought | null;
  /** The run is compared with a changed one, in the place of the stage. */
  whatIf: WhatIfRequest | null;
  /** The dialog with links and exports is open. */
  sharing: boolean;
  /** The dialog that changes the run as a whole is open. */
  editing: Editing | null;
  idleMessages: boolean;
  /** How far each log is flushed is marked on the stage. */
  diskLayer: boolean;
  reducedMotion: boolean;
  /** Something that was asked for waits for the engine. */
  waiting: boolean;
  /** How many of the user's acts are among that. */
  actsWaiting: number;
  /** A part of the page that the user waits for. */
  loading: Part | null;
  /** Percent computed of a long run that is being opened. */
  opening: number | null;
  /** For the live region: changes on step, pause and stop only. */
  spoken: string;
}

export const initialState: State = {
  stories: [],
  commands: [],
  purposes: [],
  rules: { statement: [], switches: [] },
  story: null,
  shown: null,
  trouble: null,
  faultLink: null,
  playing: null,
  pace: { kind: 'event', speed: 1 },
  passing: null,
  stopped: null,
  touched: false,
  openedAtSetUp: false,
  fromLink: false,
  selected: null,
  also: [],
  adding: false,
  asked: null,
  openPartition: null,
  firstLane: 0,
  lanesOpen: false,
  sideOpen: false,
  overview: null,
  internals: false,
  menu: null,
  entered: {},
  console: null,
  rule: null,
  ledger: null,
  branches: [],
  branch: null,
  compared: null,
  undoes: null,
  undone: null,
  draft: { topic: '', key: '', value: '', partition: 'auto', acks: 'all', headers: '', count: '', rate: '' },
  draftError: null,
  tab: 'happened',
  helpOpen: false,
  metricsOpen: false,
  findingLoss: null,
  finding: false,
  learn: null,
  clusterOpen: false,
  brought: null,
  whatIf: null,
  sharing: false,
  editing: null,
  idleMessages: false,
  diskLayer: false,
  reducedMotion: false,
  waiting: false,
  actsWaiting: 0,
  loading: null,
  opening: null,
  spoken: '',
};

/** What a person has opened stays open in the next story. Whether that needs the overview depends on its size. */
export function openedViews({ lanesOpen, sideOpen, internals }: State): Partial<State> {
  return { lanesOpen, sideOpen, internals, overview: null };
}
