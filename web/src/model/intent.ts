// An intent is a request of the user to the store. Times are model time in µs, unless their name says otherwise.

import type { Question } from '../engine/question';
import type { ConfigView, StoryListing } from '../engine/view';
import type { OpenConsole } from './console';
import type { Draft } from './draft';
import type { Entity } from './entity';
import type { OpenLedger } from './ledger';
import type { Pace } from './pacing';
import type { Direction } from './playback';
import type { Target } from './target';

/** The tabs of the side panel; `happened` is the event log. */
export type Tab = 'happened' | 'inspector' | 'why' | 'produce';

/** A rectangle on the screen (px). */
export type ScreenRect = Pick<DOMRect, 'left' | 'top' | 'right' | 'bottom'>;

/** What was pasted or dropped. An object, so that the same text pasted twice counts twice. */
export interface PastedContent {
  content: string | readonly Blob[];
}

/** The tab of the edit dialog, and whose settings it shows. */
export interface Editing {
  tab: 'settings' | 'rules' | 'story';
  owner: ConfigOwner | null;
}

/** The owner of settings. `of` is its name: `b1`, `orders.placed`, `order-service`. An empty topic name means the cluster's default. */
export type ConfigOwner = Pick<ConfigView, 'scope' | 'of'>;

export type Intent =
  | { kind: 'play'; direction: Direction }
  /** Continues past the end of what has been computed. */
  | { kind: 'play-on' }
  | { kind: 'pause' }
  | { kind: 'step' | 'moment'; by: 1 | -1 }
  /** To the next or previous caption, or where there is none, moment. */
  | { kind: 'next' | 'back' }
  | { kind: 'go'; position: number; time?: number }
  /** Jumps to a time past the end of what has been computed. */
  | { kind: 'go-ahead'; time: number }
  /** A place written as in the element's attribute `at`. */
  | { kind: 'at'; at: string }
  /** Jumps to this many ms of playback from the start. */
  | { kind: 'scrub'; wallMs: number }
  | { kind: 'start' | 'end' }
  | { kind: 'faster' | 'slower' }
  | { kind: 'pace'; pace: Pace }
  /** With `add`, toggles the entity within the current selection. */
  | { kind: 'select'; entity: Entity | null; add?: boolean }
  /** The next click adds to the selection, as with Shift. For touch screens. */
  | { kind: 'select-more' }
  | { kind: 'ask'; question: Question }
  /** Opens an entity's menu beside it; null closes it. */
  | { kind: 'menu'; target: Target | null; at?: ScreenRect | null }
  /** Opens the form of a menu entry; null returns to the list. */
  | { kind: 'menu-form'; key: string | null }
  /** Input in a menu's field. */
  | { kind: 'menu-input'; key: string; value: string }
  /** Runs a story line at the current position. */
  | { kind: 'act'; line: string }
  /** Runs the story again with another number of controllers. */
  | { kind: 'controllers'; count: number; combined: boolean }
  /** Opens the console on a tool. */
  | { kind: 'console'; view: OpenConsole }
  | { kind: 'console-status'; words: string }
  | { kind: 'close-console' }
  | { kind: 'ledger'; open: boolean }
  | { kind: 'ledger-part'; part: OpenLedger['part'] }
  /** Opens a row and selects its record, if that still exists; null closes the row. */
  | { kind: 'ledger-row'; row: { producer: string; n: number } | null; record: Entity | null }
  | { kind: 'return-to'; branch: number }
  | { kind: 'rename'; branch: number; title: string }
  | { kind: 'undo' | 'redo' }
  /** Null closes the row that is open below the overview of all partitions. */
  | { kind: 'open-partition'; partition: string | null }
  /** Scrolls the time line's list of partitions, so that row `first` is at the top. */
  | { kind: 'lane-rows'; first: number }
  | { kind: 'details'; open: boolean }
  /** Shows or hides the grid of all partitions, or the stage's layer of offsets, metadata and single messages. */
  | { kind: 'overview' | 'internals'; shown: boolean }
  /** Starts free play from its beginning, or a variant of it. */
  | { kind: 'free-play'; text?: string }
  | { kind: 'send-record'; partition: string; losesAnswer?: boolean }
  /** These three change the produce form, send its record, and open it for a partition. */
  | { kind: 'draft'; change: Partial<Draft> }
  | { kind: 'produce' }
  | { kind: 'produce-to'; partition: string }
  | { kind: 'story'; listing: StoryListing }
  | { kind: 'tab'; tab: Tab }
  | { kind: 'help' | 'metrics' | 'find-story' | 'share'; open: boolean }
  /** Opens "Can my settings lose a record?"; null closes it. */
  | { kind: 'find-loss'; request: { paste?: string } | null }
  | { kind: 'your-cluster'; open: boolean; pasted?: PastedContent }
  /** Opens a page of the course: '' for its list of levels. Null closes it. */
  | { kind: 'learn'; page: string | null }
  | { kind: 'own-story'; text: string; title: string; level?: string }
  /** Opens the rule of this name beside `at`; null closes it. */
  | { kind: 'rule'; rule: { name: string; at: ScreenRect } | null }
  /** Null closes the comparison. */
  | { kind: 'what-if'; whatIf: WhatIfRequest | null }
  /** Opens the dialog for settings, rules and story text; null closes it. */
  | { kind: 'edit'; editing: Editing | null }
  | { kind: 'idle-messages' | 'disk-layer'; shown: boolean }
  /** Closes the message or notice on screen. */
  | { kind: 'dismiss' }
  /** Cancels a long computation. */
  | { kind: 'stop-opening' }
  /** The button of an error message: try again, play anyway, or open another story. */
  | { kind: 'recover' };

export interface WhatIfRequest {
  /** Such as `acks=all`; null while the user chooses. */
  change: string | null;
  /** The place in both runs (µs), or that of the run on screen. Null is their end. */
  time: number | 'shown' | null;
}

export type Send = (intent: Intent) => void;
