// Everything the user can ask the store to do.

import type { Question } from '../engine/question';
import type { ConfigView, StoryListing } from '../engine/view';
import type { OpenConsole } from './console';
import type { Entity } from './entity';
import type { OpenLedger } from './ledger';
import type { Pace } from './pacing';
import type { Direction } from './playback';
import type { Target } from './target';

export type Tab = 'happened' | 'inspector' | 'why' | 'produce';

export type Acks = '0' | '1' | 'all';

/** The record that the produce form is about to send. */
export interface Draft {
  size?: string;
  topic: string;
  key: string;
  value: string;
  /** A number if it was picked from the list; a string if it was typed, which the engine validates. */
  partition: 'auto' | number | string;
  acks: Acks;
  headers: string;
  /** How many records, and how many a second; as entered. */
  count: string;
  rate: string;
}

/** A rectangle on the screen (px). */
export interface ScreenRect {
  left: number;
  top: number;
  right: number;
  bottom: number;
}

/** What was pasted or dropped. An object, so that the same text pasted twice counts twice. */
export interface PastedContent {
  content: string | readonly Blob[];
}

/** The tab of the edit dialog, and whose settings it shows. */
export interface Editing {
  tab: 'settings' | 'rules' | 'story';
  of: ConfigOf | null;
}

/** The owner of settings: `b1`, `orders.placed`, `order-service`. An empty topic name means the cluster's default. */
export type ConfigOf = Pick<ConfigView, 'scope' | 'of'>;

export type Intent =
  | { want: 'play'; direction: Direction }
  /** Continues past the end of what has been computed. */
  | { want: 'play-on' }
  | { want: 'pause' }
  | { want: 'step'; by: 1 | -1 }
  | { want: 'moment'; by: 1 | -1 }
  | { want: 'next' }
  /** To the caption before, or to the moment before. */
  | { want: 'back' }
  | { want: 'go'; position: number; time?: number }
  /** Jumps to a time past the end of what has been computed. */
  | { want: 'go-ahead'; time: number }
  /** A place written as in the element's attribute `at`. */
  | { want: 'at'; at: string }
  /** Jumps to a wall time of the playback schedule. */
  | { want: 'scrub'; wall: number }
  | { want: 'start' }
  | { want: 'end' }
  | { want: 'faster' }
  | { want: 'slower' }
  | { want: 'pace'; pace: Pace }
  /** With `add`, toggles the entity within the current selection. */
  | { want: 'select'; entity: Entity | null; add?: boolean }
  /** The next click adds to the selection, as with Shift. For touch screens. */
  | { want: 'select-more' }
  | { want: 'ask'; question: Question }
  /** Opens an entity's menu beside it; null closes it. */
  | { want: 'menu'; target: Target | null; at?: ScreenRect | null }
  /** Opens the form of a menu entry; null returns to the list. */
  | { want: 'offer'; key: string | null }
  /** Input in a menu's field. */
  | { want: 'enter'; key: string; value: string }
  /** Runs a story line at the current position. */
  | { want: 'act'; line: string }
  /** Runs the story again with another number of controllers. */
  | { want: 'controllers'; count: number; combined: boolean }
  /** Opens the console on a tool. */
  | { want: 'console'; of: OpenConsole }
  | { want: 'console-says'; words: string }
  | { want: 'close-console' }
  | { want: 'ledger'; open: boolean }
  | { want: 'ledger-part'; part: OpenLedger['part'] }
  /** Opens a row and selects its record, if that still exists; null closes the row. */
  | { want: 'ledger-row'; row: { producer: string; n: number } | null; record: Entity | null }
  | { want: 'return-to'; branch: number }
  | { want: 'rename'; branch: number; title: string }
  | { want: 'undo' }
  | { want: 'redo' }
  /** Null closes the row that is open below the overview of all partitions. */
  | { want: 'open-partition'; partition: string | null }
  /** Scrolls the time line's list of partitions, so that row `first` is at the top. */
  | { want: 'lane-rows'; first: number }
  | { want: 'details'; open: boolean }
  /** Shows or hides the grid of all partitions, or the stage's layer of offsets, metadata and single messages. */
  | { want: 'overview' | 'internals'; shown: boolean }
  /** Starts free play from its beginning, or a variant of it. */
  | { want: 'free-play'; text?: string }
  | { want: 'send-record'; partition: string; losesAnswer?: boolean }
  | { want: 'draft'; change: Partial<Draft> }
  | { want: 'produce' }
  | { want: 'produce-to'; partition: string }
  | { want: 'story'; listing: StoryListing }
  | { want: 'tab'; tab: Tab }
  | { want: 'help'; open: boolean }
  | { want: 'metrics'; open: boolean }
  /** Opens "Can my settings lose a record?"; null closes it. */
  | { want: 'find-loss'; request: { paste?: string } | null }
  | { want: 'find-story'; open: boolean }
  | { want: 'your-cluster'; open: boolean; pasted?: PastedContent }
  | { want: 'learn'; page: string | null }
  | { want: 'own-story'; text: string; title: string; level?: string }
  /** Opens the rule of this name beside `at`; null closes it. */
  | { want: 'rule'; rule: { name: string; at: ScreenRect } | null }
  | { want: 'share'; open: boolean }
  /** Null closes the comparison. */
  | { want: 'what-if'; whatIf: WhatIfRequest | null }
  /** Opens the dialog for settings, rules and story text; null closes it. */
  | { want: 'edit'; editing: Editing | null }
  | { want: 'idle-messages'; shown: boolean }
  | { want: 'disk-layer'; shown: boolean }
  | { want: 'dismiss' }
  | { want: 'stop-opening' }
  /** The button of an error message: try again, play anyway, or open another story. */
  | { want: 'recover' };

export interface WhatIfRequest {
  /** Such as `acks=all`; null while the user chooses. */
  change: string | null;
  /** The place in both runs (µs), or that of the run on screen. Null is their end. */
  time: number | 'shown' | null;
}

export type Send = (intent: Intent) => void;
