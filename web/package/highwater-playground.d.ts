// Types of <highwater-playground>. README.md says what everything does.

export interface HighwaterPosition {
  /** Steps applied since the run began. */
  position: number;
  /** µs of model time since the story's begin. */
  time: number;
  /** The id of the latest caption at this position; null before the first one. */
  caption: string | null;
}

/** A failure to load or play a story. */
export interface HighwaterTrouble {
  kind:
    | 'no-webassembly'
    | 'engine-did-not-load'
    | 'story-unknown'
    | 'story-broken'
    | 'opening-stopped'
    | 'engine-stopped'
    | 'engine-stopped-for-good'
    | 'link';
  message: string;
}

export interface HighwaterAnswer {
  /** The name of the course's level; null for a story of your own. */
  level: string | null;
  /** The id in the story's `ask` line. */
  question: string;
  /** Which of the answers was chosen, counted from 0, and its text. */
  index: number;
  text: string;
  isRight: boolean;
}

export interface HighwaterSolved {
  /** The name of the course's level; null for a challenge of your own. */
  level: string | null;
  /** How many moves the player made. */
  moves: number;
  /** How many moves the challenge's own solution has; null if it has none. */
  fewest: number | null;
  /** The player's moves and waits, as story lines. */
  solution: string;
}

export interface HighwaterPlaygroundEventMap extends HTMLElementEventMap {
  'highwater-ready': Event;
  'highwater-position': CustomEvent<HighwaterPosition>;
  'highwater-trouble': CustomEvent<HighwaterTrouble>;
  'highwater-answer': CustomEvent<HighwaterAnswer>;
  'highwater-solved': CustomEvent<HighwaterSolved>;
}

export class HighwaterPlayground extends HTMLElement {
  story: string | null;
  src: string | null;
  at: string | null;
  controls: string | null;
  theme: string | null;
  learn: string | null;
  link: string | null;
  readonly position: number | undefined;
  readonly playing: 'forwards' | 'backwards' | undefined;
  readonly digest: string | undefined;
  readonly text: string | undefined;
  play(direction?: 'forwards' | 'backwards'): void;
  pause(): void;
  step(by?: 1 | -1): void;
  seek(place: number | string): void;
  addEventListener<Name extends keyof HighwaterPlaygroundEventMap>(
    type: Name,
    listener: (this: HighwaterPlayground, event: HighwaterPlaygroundEventMap[Name]) => unknown,
    options?: boolean | AddEventListenerOptions,
  ): void;
  addEventListener(
    type: string,
    listener: EventListenerOrEventListenerObject,
    options?: boolean | AddEventListenerOptions,
  ): void;
  removeEventListener<Name extends keyof HighwaterPlaygroundEventMap>(
    type: Name,
    listener: (this: HighwaterPlayground, event: HighwaterPlaygroundEventMap[Name]) => unknown,
    options?: boolean | EventListenerOptions,
  ): void;
  removeEventListener(
    type: string,
    listener: EventListenerOrEventListenerObject,
    options?: boolean | EventListenerOptions,
  ): void;
}

declare global {
  interface HTMLElementTagNameMap {
    'highwater-playground': HighwaterPlayground;
  }
}

/** The attributes, for the templates of frameworks. */
export interface HighwaterAttributes {
  story?: string | undefined;
  src?: string | undefined;
  at?: string | undefined;
  controls?: 'minimal' | undefined;
  theme?: 'light' | 'dark' | undefined;
  learn?: string | undefined;
  link?: string | undefined;
  'what-if'?: string | undefined;
  lang?: string | undefined;
  fragment?: boolean | '' | undefined;
}

/** A listener for each event, under the name that a framework gives it. */
export type HighwaterListeners<Prefix extends string> = {
  [Name in 'ready' | 'position' | 'trouble' | 'answer' | 'solved' as `${Prefix}${Name}`]?: (
    event: HighwaterPlaygroundEventMap[`highwater-${Name}`],
  ) => void;
};
